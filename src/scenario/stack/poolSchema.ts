import { z } from "zod";
import { nameSchema } from "../../input/document/nameSchema.js";
import {
  durationSchema,
  memorySizeSchema,
  moneyRateSchema,
  positiveIntegerSchema,
  positiveNumberSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { clusterSchemaFields } from "../clusterSchema.js";
import { platformSectionSchema } from "../platformSchema.js";
import { MAX_HOSTS } from "../prices/hostNotation.js";

export const MAX_POOL_HOSTS = MAX_HOSTS;

/** The number that each named priority stands for. */
export const NAMED_PRIORITIES = { high: 1000, medium: 0, low: -1000, gold: 1000, silver: 0, bronze: -1000 } as const;

const cores = positiveNumberSchema.max(10_000);

/** The keys of a service that runs on a pool. */
export const poolWorkloadFields = {
  pool: nameSchema
    .optional()
    .describe(
      "The pool in stack.pools that runs this service. Use it instead of describing a cluster, or with an architecture for a cluster whose nodes take room on the pool. Optional.",
    ),
  cores: cores
    .optional()
    .describe("The CPU cores that each replica reserves on a pool, such as 8 or 0.5. Default: none."),
  memory: memorySizeSchema
    .optional()
    .describe("The memory that each replica reserves on a pool, such as 64GB. Default: none."),
  priority: z
    .union([z.enum(Object.keys(NAMED_PRIORITIES) as (keyof typeof NAMED_PRIORITIES)[]), z.number()])
    .optional()
    .describe(
      "Restart priority on a pool: high or gold (1000), medium or silver (0), low or bronze (-1000), or a number. Higher numbers get free capacity first. Default: medium.",
    ),
  replicas: positiveIntegerSchema
    .max(MAX_POOL_HOSTS)
    .optional()
    .describe("Number of replicas on a pool. They are spread over the pool's hosts and sites. Default: 1."),
  perHost: positiveIntegerSchema
    .optional()
    .describe(
      "Number of replicas on a pool that run together on the fullest host, if nothing keeps them apart. Default: 1, so that no two ever share a host.",
    ),
  antiAffinity: z
    .array(nameSchema)
    .min(1)
    .max(200)
    .optional()
    .describe(
      "The anti-affinity groups of a service on a pool, such as [sql]. No two services or replicas of a group ever share a host, even after a failure. Default: none.",
    ),
  pinnedTo: z
    .enum(["host", "site"])
    .optional()
    .describe(
      "What a replica on a pool cannot leave, such as its host with a local disk or its site with a zonal one. It waits for that to come back. Default: it can move anywhere.",
    ),
  need: positiveIntegerSchema
    .optional()
    .describe("Number of replicas that must be running for the service to be up. Default: 1."),
};

export const POOL_WORKLOAD_KEYS = Object.keys(poolWorkloadFields) as (keyof typeof poolWorkloadFields)[];

/** The keys of a pool that a workload can override, to restart faster or more slowly than the others. */
export const RECOVERY_KEYS = ["platform", "failover", "restartTime", "startTime"] as const;

const { size, mtbf, node, detection, coverage, manualRecovery, takeoverFailed, mttr, repairContract, crews } =
  clusterSchemaFields;

/** The keys of a cluster that describe a pool's hosts. */
const hostFields = {
  ...{ size, mtbf, node, detection },
  failover: clusterSchemaFields.failover.describe(
    "Time to restart a failed host's workloads on other hosts, such as 3min. Default: the platform's time, or else {operations.takeover}.",
  ),
  restartTime: clusterSchemaFields.restartTime,
  startTime: clusterSchemaFields.startTime,
  ...{ coverage, manualRecovery, takeoverFailed, mttr, repairContract, crews },
  platform: platformSectionSchema.optional(),
};

export const POOL_HOST_KEYS = Object.keys(hostFields) as (keyof typeof hostFields)[];

const hostCount = positiveIntegerSchema.max(MAX_POOL_HOSTS);

const hostGroupSchema = strictObjectSchema({
  count: hostCount.optional().describe("Number of hosts of this size. Default: 1."),
  cores: cores.optional().describe("The CPU cores of each. Default: the pool's."),
  memory: memorySizeSchema.optional().describe("The memory that each has for workloads. Default: the pool's."),
});

/** Schema of one entry of `stack.pools`. */
export const poolSchema = strictObjectSchema({
  hosts: z
    .union([hostCount, z.array(hostGroupSchema).min(1).max(MAX_POOL_HOSTS)])
    .optional()
    .describe(
      "Number of hosts, including spare capacity, or a list of unequal ones such as [{count: 7, memory: 128GB}, {count: 1, memory: 256GB}]. Default: N+1, one more than the services need.",
    ),
  minHosts: hostCount
    .optional()
    .describe(
      "The fewest hosts that hasim may recommend, for a need that the scenario does not describe, such as disks or GPUs. Optional.",
    ),
  cores: cores.optional().describe("The CPU cores of each host, such as 64. Default: not limited."),
  memory: memorySizeSchema
    .optional()
    .describe(
      "The memory that each host has for workloads, such as 512GB. As always for RAM, a GB is a GiB. Default: not limited.",
    ),
  overcommit: z
    .number()
    .min(1)
    .max(100)
    .optional()
    .describe("Virtual cores per physical core, such as 4. Memory is never overcommitted. Default: 1."),
  preemption: z
    .boolean()
    .optional()
    .describe(
      "If true, a workload that finds no room evicts workloads of lower priority, as in Kubernetes. If false, running workloads stay, as in vSphere HA. Default: false.",
    ),
  in: z
    .array(z.string())
    .min(1)
    .max(200)
    .optional()
    .describe("The failure domains from stack.sites over which the hosts are spread evenly. Optional."),
  price: moneyRateSchema
    .optional()
    .describe("What one host costs in all, such as $9k/y. Default: hasim's estimate for a server of that size."),
  dataLoss: strictObjectSchema({
    node: durationSchema.describe(
      "When a host fails: 0s on shared or synchronous storage, or the interval of a periodic replication.",
    ),
    storage: durationSchema.optional().describe("When the storage fails. Optional."),
    zone: durationSchema.optional().describe("When one of the pool's zones is lost. Optional."),
  })
    .optional()
    .describe(
      "The most writes that a service on the pool loses, such as {node: 0s, storage: 26h}. It judges an RPO. Default: a service loses what its backup lacks.",
    ),
  ...hostFields,
}).describe("Hosts that services share, such as a vSphere cluster or the nodes of a Kubernetes cluster.");

export type RawPool = z.output<typeof poolSchema>;

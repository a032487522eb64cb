import { majoritySize } from "../../cluster/quorum/majority.js";
import type { CoordinatorLossEffect } from "../../cluster/quorum/quorumSpec.js";
import type { PlatformName } from "../registry.js";
import type { PlatformSettings } from "../shared/settings/platformDefaults.js";
import { type CoordinatorLayout, USUAL_DESIGNS } from "../usualDesigns.js";
import { getVotingRules } from "./voting.js";

/**
 * The servers besides a cluster's nodes that vote or decide a failover, such as Sentinels or Patroni's etcd. They have
 * no failure rate of their own, and fail only with their places. A platform that stops without them stops at once,
 * whereas a real Patroni primary went on for 11 to 16 s (bench/daemons/README.md).
 */
export interface CoordinatorRules {
  /** Their name within a sentence, such as "the Sentinels". */
  readonly name: string;
  /** The name of one of them, such as "Sentinel". */
  readonly member: string;
  /** The name of the one system that they form, such as "etcd". */
  readonly system?: string;
  /** What the cluster does while too few are up. With `votes`, they vote together with the nodes. */
  readonly whenLost: CoordinatorLossEffect | "votes";
  /** Their number, and the setting that gives it. If absent, there are as many as the scenario places. */
  readonly count?: number;
  readonly setting?: string;
  /** Returns how many of them must be up. Default: a majority. */
  readonly countNeeded?: (count: number) => number;
  /** Where they are unless the scenario places them. */
  readonly assumed: CoordinatorLayout;
  /** True if clients ask one of them for the address of the service. */
  readonly areAskedByClients?: true;
}

/** A row has a layout only where its settings change that of the usual installation. */
type CoordinatorRule<Settings> = (
  settings: Settings,
  nodes: number,
) => (Omit<CoordinatorRules, "assumed"> & Partial<Pick<CoordinatorRules, "assumed">>) | undefined;

const STORE_NAMES = { etcd: "etcd", consul: "Consul", kubernetes: "etcd", zookeeper: "ZooKeeper" } as const;

const controlPlane =
  (name: string): CoordinatorRule<object> =>
  () => ({ name, member: "control plane node", system: "the control plane", whenLost: "noFailover" });

const decideFailovers = (name: string, member: string) => () => ({ name, member, whenLost: "noFailover" as const });

const loadBalancers: CoordinatorRule<object> = () => ({
  name: "the load balancers",
  member: "load balancer",
  whenLost: "stops",
  countNeeded: () => 1,
});

/** A platform without a row has at most the outside votes of `voting.ts`, or is coordinated by its provider. */
const RULES_BY_PLATFORM: { readonly [Name in PlatformName]?: CoordinatorRule<PlatformSettings<Name>> } = {
  // Redis, High availability with Redis Sentinel: the quorum detects a failure, and a majority authorizes the failover.
  sentinel: ({ sentinels, quorum, oneOnMaster }) => ({
    name: "the Sentinels",
    member: "Sentinel",
    whenLost: "noFailover",
    count: sentinels,
    setting: "sentinels",
    countNeeded: (count) => Math.max(majoritySize(count), Math.min(quorum, count)),
    areAskedByClients: true,
    ...(!oneOnMaster && { assumed: "elsewhere" }),
  }),
  // Redis, Scale with Redis Cluster: a node that cannot reach a majority of the masters stops accepting queries.
  "redis-cluster": ({ masters }, nodes) => ({
    name: "the masters",
    member: "master",
    whenLost: "stops",
    count: masters,
    setting: "masters",
    // Fewer nodes are those of one shard.
    ...(nodes < 2 * masters && { assumed: "elsewhere" }),
  }),
  // patroni docs/dcs_failsafe_mode.rst. In that mode, the primary is assumed to reach every other member that is up.
  patroni: ({ store, dcsMembers, failsafeMode }) => ({
    name: "the members of the DCS",
    member: `${STORE_NAMES[store]} member`,
    system: STORE_NAMES[store],
    whenLost: failsafeMode ? "stopsOnNodeLoss" : "stops",
    count: dcsMembers,
    setting: "dcsMembers",
  }),
  // pg_auto_failover docs/fault-tolerance.rst: a primary that reaches neither the monitor nor a secondary stops.
  "pg-auto-failover": () => ({
    name: "the monitor",
    member: "monitor",
    system: "the monitor",
    whenLost: "stopsOnNodeLoss",
    count: 1,
  }),
  // The remaining rows are assumed from what each server does in a failover.
  kafka: ({ struck, controllers }) =>
    struck === "controller"
      ? undefined
      : {
          name: "the controllers",
          member: "controller",
          whenLost: "stopsOnNodeLoss",
          count: controllers,
          setting: "controllers",
        },
  ceph: ({ struck }) =>
    struck === "monitor" ? undefined : { name: "the monitors", member: "monitor", whenLost: "stops" },
  elasticsearch: () => ({ name: "the master-eligible nodes", member: "master-eligible node", whenLost: "stops" }),
  vault: ({ storage }) =>
    storage === "raft" ? undefined : { name: "the Consul servers", member: "Consul server", whenLost: "stops" },
  pacemaker: ({ quorum, fencing }) =>
    quorum !== "majority" && quorum !== "qdevice" && fencing > 0
      ? {
          name: "the fence device",
          member: "fence device",
          system: "the fence device",
          whenLost: "noFailover",
          count: 1,
        }
      : undefined,
  orchestrator: decideFailovers("the Orchestrator servers", "Orchestrator server"),
  cloudnativepg: controlPlane("the servers of the Kubernetes control plane"),
  kubernetes: controlPlane("the servers of the control plane"),
  nomad: decideFailovers("the Nomad servers", "Nomad server"),
  haproxy: loadBalancers,
  nginx: loadBalancers,
};

/** Returns the coordinators of a cluster of `nodes` with these complete settings, or undefined if it has none. */
export function getCoordinatorRules(name: PlatformName, settings: object, nodes: number): CoordinatorRules | undefined {
  const own = (RULES_BY_PLATFORM[name] as CoordinatorRule<object> | undefined)?.(settings, nodes);
  if (own) return { assumed: USUAL_DESIGNS[name].coordinators ?? "elsewhere", ...own };
  const { outside } = getVotingRules(name, settings, nodes);
  return outside?.votes
    ? { name: outside.name, member: "vote", whenLost: "votes", count: outside.votes, assumed: "elsewhere" }
    : undefined;
}

/** Begins a clause on where coordinators run: "etcd runs", "the Sentinels run". */
export const sayTheyRun = ({ name, system }: CoordinatorRules): string => (system ? `${system} runs` : `${name} run`);

// A service on a pool keeps the fields of a cluster of its own, which a drill or a plan of that service needs and which
// findings patch. Its entry in a stack is derived from those, and from its fields below `pool.`.

import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import type { PoolWorkload } from "../../cluster/stack/pools/hostPool.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { groupBy, maxBy, range } from "../../kernel/collections.js";
import {
  createAssumedValue,
  type ImportedPool,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../model/importedService.js";

export const POOL_FIELD_PREFIX = "pool.";
const SETTINGS_PREFIX = "platform.settings.";
export const MEBIBYTE = 1024 * 1024;

/** Formats an amount of memory in scenario notation. */
export const formatMebibytes = (count: number): string => (count % 1024 === 0 ? `${count / 1024}GiB` : `${count}MiB`);

const parseMemory = (text: unknown): number | undefined =>
  typeof text === "string" ? Number.parseInt(text, 10) * MEBIBYTE * (text.endsWith("GiB") ? 1024 : 1) : undefined;

const hasOneNode = ({ design, fields }: ImportedService): boolean =>
  design === "sharesLoad" && fields.nodes?.value === 1;

/** Checks whether a service is replicas that its pool restarts, rather than a cluster that only takes room on it. */
export const isImportedWorkload = (service: ImportedService): boolean =>
  service.pool !== undefined &&
  service.fields["pool.replicas"] !== undefined &&
  (service.design === "placesPods" || hasOneNode(service));

/** Reads a key of `pods`, which a patch may have replaced as a whole. */
function getPodsField({ fields }: ImportedService, key: string): ImportedValueWithOrigin | undefined {
  const value = (fields.pods?.value as Readonly<Record<string, unknown>> | undefined)?.[key];
  return fields[`pods.${key}`] ?? (value === undefined ? undefined : { value, origin: "" });
}

/** Returns the fields of a service's entry in a stack that tie it to its pool: all of them, if it is a workload. */
export function buildPooledFields(service: ImportedService, pool: ImportedPool): ImportedScenarioFields {
  const { fields } = service;
  const room = {
    pool: { value: pool.name, origin: "" },
    cores: fields["pool.cores"],
    memory: fields["pool.memory"],
    antiAffinity: fields["pool.antiAffinity"],
  };
  if (!isImportedWorkload(service)) return room;
  const replicas = getPodsField(service, "count") ?? fields["pool.replicas"]!;
  const count = Number(replicas.value);
  const allowed = hasOneNode(service) ? count : Number(getPodsField(service, "perNode")?.value ?? 1);
  const fewest = Math.ceil(count / Number(pool.fields.hosts!.value));
  const stated = fields["pool.perHost"];
  const perHost = Math.max(fewest, Math.min(allowed, Number(stated?.value ?? 1)));
  const settings = Object.entries(fields).filter(
    ([path, own]) => path.startsWith(SETTINGS_PREFIX) && own && own.value !== pool.fields[path]?.value,
  );
  return {
    ...room,
    // A plan offers another replica only to a service that states its replicas, and data does not replicate by itself.
    replicas: count > 1 || fields.state?.value === "stateless" ? replicas : undefined,
    need: count > 1 ? getPodsField(service, "need") : undefined,
    perHost: perHost > 1 ? { origin: "", ...stated, value: perHost } : undefined,
    pinnedTo: hasOneNode(service) ? { ...fields.nodes!, value: "host" } : fields["pool.pinnedTo"],
    disruptions: fields.disruptions,
    ...(settings.length > 0 && { "platform.name": fields["platform.name"], ...Object.fromEntries(settings) }),
  };
}

/** Counts the hosts that services need while none is down. */
export function countHostsForServices(pool: ImportedPool, services: readonly ImportedService[]): number {
  const readSize = (fields: ImportedScenarioFields) => ({
    cores: fields.cores?.value as number | undefined,
    memory: parseMemory(fields.memory?.value),
  });
  const workloads = services.map((service): PoolWorkload => {
    const fields = buildPooledFields(service, pool);
    const isWorkload = isImportedWorkload(service);
    const replicas = Number((isWorkload ? fields.replicas : service.fields.nodes)?.value ?? 1);
    const perHost = isWorkload ? (fields.perHost?.value as number | undefined) : replicas;
    return { ...readSize(fields), priority: 0, replicas, need: 1, perHost };
  });
  const sites = range(pool.domains?.length ?? 0);
  return countHostsNeeded({ hosts: 0, capacity: readSize(pool.fields), sites, preemption: false, workloads });
}

export const withHosts = (pool: ImportedPool, hosts: ImportedValueWithOrigin<number>): ImportedPool => ({
  ...pool,
  fields: { ...pool.fields, hosts },
});

/** Returns a pool with as many hosts as it takes to hold these services, if it has fewer. */
export function withRoomFor(pool: ImportedPool, services: readonly ImportedService[]): ImportedPool {
  if (pool.isFixed) return pool;
  const hosts = Number(pool.fields.hosts!.value);
  const needed = countHostsForServices(pool, services);
  if (needed <= hosts) return pool;
  const origin = `${needed} nodes, because the pods do not fit on ${formatCountWithNoun(hosts, "node")}`;
  return withRoomFor(withHosts(pool, createAssumedValue(needed, origin)), services);
}

/** Lists the pools of these services. A pool that a patch of one service has changed is changed for all. */
export const listImportedPools = (services: readonly ImportedService[]): ImportedPool[] =>
  [
    ...groupBy(
      services.flatMap(({ pool }) => pool ?? []),
      ({ name }) => name,
    ).values(),
  ].map((versions) => maxBy(versions, ({ revision = 0 }) => revision));

/**
 * Returns a service as a cluster of its own, for the commands that work on a single cluster. A managed service without
 * such a form stays as it is.
 */
export function toStandaloneService(service: ImportedService): ImportedService {
  const { fields, ...rest } = { ...service, ...service.standalone };
  const own = Object.entries(fields).filter(([path]) => !path.startsWith(POOL_FIELD_PREFIX));
  // The effect of a finding patches one form, and does not apply to the other.
  const findings = service.standalone
    ? service.findings?.map(
        (finding) => rest.findings?.find(({ code }) => code === finding.code) ?? { ...finding, effect: undefined },
      )
    : service.findings;
  return { ...rest, findings, fields: Object.fromEntries(own), pool: undefined, standalone: undefined };
}

import type { PlatformName } from "../registry.js";
import type { PlatformSettings } from "../shared/settings/platformDefaults.js";
import { getMongoWriteConcern } from "./grayFailures.js";

/**
 * What a primary does with writes that reach no standby: it `acknowledges` them, or does so for a number of seconds, or
 * it `waits` for a standby.
 */
export type IsolatedWriteRule = "acknowledges" | "waits" | number;

/** The default of Redis's min-replicas-max-lag, in seconds. */
export const REDIS_REPLICA_LAG_LIMIT = 10;

const waitIf = (isSynchronous: boolean): IsolatedWriteRule => (isSynchronous ? "waits" : "acknowledges");

const redis = ({ minReplicas }: { readonly minReplicas: number }): IsolatedWriteRule =>
  minReplicas > 0 ? REDIS_REPLICA_LAG_LIMIT : "acknowledges";

/** The platforms that can replicate asynchronously. A Patroni primary needs the DCS to give up its standby. */
const RULES_BY_PLATFORM: {
  readonly [Name in PlatformName]?: (settings: PlatformSettings<Name>) => IsolatedWriteRule;
} = {
  patroni: ({ synchronousMode, syncStandbys }) => waitIf(synchronousMode || syncStandbys > 0),
  repmgr: ({ syncStandbys }) => waitIf(syncStandbys > 0),
  cloudnativepg: ({ syncStandbys }) => waitIf(syncStandbys > 0),
  orchestrator: ({ syncReplicas = 0 }) => waitIf(syncReplicas > 0),
  mongodb: (settings) => waitIf(getMongoWriteConcern(settings) !== 1),
  sentinel: redis,
  "redis-cluster": redis,
};

/** Returns a platform's rule for a primary that is cut off. Undefined if it has no asynchronous replication. */
export const getIsolatedWriteRule = (name: PlatformName, settings: object): IsolatedWriteRule | undefined =>
  (RULES_BY_PLATFORM[name] as ((settings: object) => IsolatedWriteRule) | undefined)?.(settings);

/** The platforms on which any standbys can acknowledge a write, and not only those that a failover would promote. */
const COPIES_BY_PLATFORM: {
  readonly [Name in PlatformName]?: (settings: PlatformSettings<Name>) => number | "majority";
} = {
  repmgr: ({ syncStandbys }) => 1 + syncStandbys,
  orchestrator: ({ syncReplicas = 0 }) => 1 + syncReplicas,
  mongodb: getMongoWriteConcern,
  sentinel: ({ minReplicas }) => 1 + minReplicas,
  "redis-cluster": ({ minReplicas }) => 1 + minReplicas,
};

/**
 * Returns how many nodes, counting a primary that is cut off, must be on its side for it to go on acknowledging writes.
 * +Infinity if no minority is enough.
 */
export function countCopiesToAcknowledge(name: PlatformName, settings: object): number {
  const copies = (COPIES_BY_PLATFORM[name] as ((settings: object) => number | "majority") | undefined)?.(settings);
  return typeof copies === "number" ? copies : Number.POSITIVE_INFINITY;
}

import type { DisruptionSpec } from "../../cluster/disruption/serviceWideDisruptionSpec.js";

/**
 * Which causes of downtime count, from the narrowest to the widest:
 * - `cluster`: what the scenario itself describes, including the releases of `changes:`;
 * - `infrastructure`: plus the environment's racks, zones, regions, power, network and storage;
 * - `production`: plus releases, config changes, overload and dependencies.
 */
export const SCOPES = ["cluster", "infrastructure", "production"] as const;
export type DowntimeScope = (typeof SCOPES)[number];

/** Checks whether `outer` counts everything that `inner` does. */
export const isWithinScope = (inner: DowntimeScope, outer: DowntimeScope): boolean =>
  SCOPES.indexOf(inner) <= SCOPES.indexOf(outer);

/** Builds a record with one value for each scope. */
export const mapScopes = <Value>(getValue: (scope: DowntimeScope) => Value): Record<DowntimeScope, Value> => ({
  cluster: getValue("cluster"),
  infrastructure: getValue("infrastructure"),
  production: getValue("production"),
});

/** An outage of the whole service, with the narrowest scope that counts it. */
export interface ScopedOutage extends DisruptionSpec {
  readonly scope: DowntimeScope;
}

/** The causes that come from operating a service, and that no hardware prevents. */
export const PRODUCTION_CAUSES: readonly string[] = ["release", "configuration", "overload", "dependency"];

/** Returns the narrowest scope that counts a cause of the environment. */
export const getScopeOfCause = (cause: string): DowntimeScope =>
  PRODUCTION_CAUSES.includes(cause) ? "production" : "infrastructure";

/**
 * Returns the scope that decides: the stated one, else production if an environment is named, else the command's default.
 * With `environment: none`, all scopes are equal.
 */
export const resolveScope = (
  { scope, environment }: { readonly scope?: DowntimeScope | undefined; readonly environment?: string | undefined },
  byDefault: DowntimeScope = "cluster",
): DowntimeScope =>
  scope ?? (environment === undefined ? byDefault : environment === "none" ? "cluster" : "production");

/**
 * Checks whether an RTO and RPO apply to the environment's outages in a scope. In the infrastructure scope they do so
 * only if `covers` says so, because no cluster in one site could meet them.
 */
export const coversEnvironment = (
  { covers }: { readonly covers?: string | undefined },
  scope: DowntimeScope,
): boolean => (covers === undefined ? scope !== "infrastructure" : covers === "all");

/** Explains `scope:` in a scenario that hasim writes. */
export const SCOPE_COMMENT = "the causes of downtime that decide: cluster, infrastructure or production";

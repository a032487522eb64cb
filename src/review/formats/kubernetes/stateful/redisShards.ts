import { range } from "../../../../kernel/collections.js";
import type { ImportedService } from "../../../model/importedService.js";

export const MAX_MODELED_SHARDS = 10;

/**
 * The service of a Redis Cluster models its first shard. Each other shard fails over on its own, and by default
 * (cluster-require-full-coverage) the cluster needs them all, so they become services that the first depends on.
 */
export function addRedisShards(service: ImportedService): ImportedService[] {
  const { name, at, design, fields, domains, pool, timeoutPath, auxiliaryRole, dependsOn = [] } = service;
  if (fields["platform.name"]?.value !== "redis-cluster") return [service];
  const count = Math.min(MAX_MODELED_SHARDS, Number(fields["platform.settings.masters"]?.value));
  const shards = range(count - 1).map((i) => ({
    ...{ at, design, fields, domains, pool, timeoutPath, auxiliaryRole },
    name: `${name} shard ${i + 2}`,
    summary: `a shard of ${name}`,
    // It holds data, but an address of Redis must lead to the first shard.
    engine: "shard",
  }));
  const edges = shards.map((shard) => ({
    name: shard.name,
    at,
    basis: { kind: "member" } as const,
    origin: "Redis Cluster needs every shard",
  }));
  return [{ ...service, dependsOn: [...dependsOn, ...edges] }, ...shards];
}

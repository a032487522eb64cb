import type { ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import type { ConfigFinding, ImportedPool } from "../model/importedService.js";
import { listImportedPools } from "../scenario/pooledServices.js";
import { findEntryPoints } from "./entryPoints.js";

/**
 * Removes each service for Kubernetes nodes that has become the pool of the system's workloads. Its callers then
 * call the workloads that receive the traffic, and the first of those takes over its findings and assumptions. Its own edges
 * are dropped, because a rule or a role that is given to the nodes does not show which of their pods makes use of it.
 */
export function foldNodePools(services: ServiceWithConfigFormat[]): ServiceWithConfigFormat[] {
  return listImportedPools(services).reduce((all, pool) => {
    const nodes = pool.replaces && all.find(({ kubernetesNodes }) => kubernetesNodes === pool.replaces);
    return nodes ? fold(all, pool, nodes) : all;
  }, services);
}

function fold(
  services: readonly ServiceWithConfigFormat[],
  pool: ImportedPool,
  nodes: ServiceWithConfigFormat,
): ServiceWithConfigFormat[] {
  const workloads = services.filter((service) => service.pool === pool);
  const front = findEntryPoints(workloads).map(({ name }) => name);
  const first = front.toSorted()[0] ?? workloads[0]!.name;
  const others = services.filter((service) => service !== nodes);
  return others.map((service) => {
    const redirected = service.dependsOn?.flatMap((edge) =>
      edge.name !== nodes.name
        ? edge
        : service.pool === pool || edge.basis.kind === "runsOn"
          ? []
          : front.map((name) => ({ ...edge, name })),
    );
    return {
      ...service,
      dependsOn: redirected,
      ...(service.name === first && {
        findings: [...(nodes.findings ?? []).map(toPoolFinding), ...(service.findings ?? [])],
        assumptions: [...(nodes.assumptions ?? []), ...(service.assumptions ?? [])],
      }),
    };
  });
}

/** Turns the fix of a finding about the nodes into a change of the pool. */
function toPoolFinding(finding: ConfigFinding): ConfigFinding {
  const { domains, fields } = finding.effect?.fixed ?? {};
  const hosts = fields?.nodes as number | undefined;
  const isKnown = finding.effect?.metric === "downtime" && (domains ?? hosts) !== undefined;
  const before = finding.effect?.conditions?.domains;
  const conditions = before && { conditions: { pool: { domains: before } } };
  return {
    ...finding,
    // The workload that gets the finding may have replicas of its own.
    code: finding.code === "single-replica" ? "one-host" : finding.code,
    effect: isKnown ? { metric: "downtime", ...conditions, fixed: { pool: { hosts, domains } } } : undefined,
  };
}

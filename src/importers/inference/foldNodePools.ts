import type { ServiceWithConfigFormat } from "../catalog/serviceTraits.js";
import { createAssumedEvidence } from "../model/evidence.js";
import type { ConfigFinding, ImportedPool } from "../model/importedService.js";
import { listImportedPools } from "../scenario/pooledServices.js";
import { findEntryPoints } from "./entryPoints.js";

/**
 * Removes each service for Kubernetes nodes that has become the pool of the system's workloads. The workloads that
 * receive the traffic take over its edges, and the first of them its findings and assumptions.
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
  // What the nodes may reach is for the back ends, if any of them receives traffic.
  const backends = front.filter((name) => !/(?:^|-)(?:front-?end|front|fe|ui)(?:-|$)/.test(name));
  const heirs = backends.length > 0 ? backends : front;
  const others = services.filter((service) => service !== nodes);
  // A rule or a role that is given to the nodes does not show which of their pods makes use of it.
  const edges = (nodes.dependsOn ?? []).map((edge) => ({
    ...edge,
    ...createAssumedEvidence("cluster-access", edge.at, "some workload on the cluster uses it"),
  }));
  return others.map((service) => {
    const redirected = service.dependsOn?.flatMap((edge) =>
      edge.name !== nodes.name
        ? edge
        : service.pool === pool || edge.basis.kind === "runsOn"
          ? []
          : front.map((name) => ({ ...edge, name })),
    );
    const inherited = service.pool === pool && heirs.includes(service.name) ? edges : [];
    const known = new Set(redirected?.map(({ name }) => name));
    return {
      ...service,
      dependsOn: [...(redirected ?? []), ...inherited.filter(({ name }) => !known.has(name))],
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

import { groupBy } from "../../kernel/collections.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";

/** The services of a stack that are the same cluster under different names. It is evaluated once for all of them. */
export interface IdenticalClusters {
  readonly cluster: ScenarioWithDesign;
  readonly members: readonly [number, ...number[]];
}

/** Groups the clusters of a stack by their definition, in order of first appearance. */
export function groupIdenticalClusters({ clusters }: ServiceStackWithDesigns): IdenticalClusters[] {
  return [...groupBy(clusters.keys(), (member) => clusters[member])].flatMap(([cluster, members]) =>
    cluster ? [{ cluster, members }] : [],
  );
}

/**
 * Returns a service's cluster with a seed derived from its definition. Its numbers then do not depend on its name, its
 * position, its prices or the other services, and different clusters have independent sampling errors.
 */
export function withSeedFromDefinition(
  { stack, clusters }: ServiceStackWithDesigns,
  member: number,
): ScenarioWithDesign {
  const { scenario, design } = clusters[member]!;
  const { own } = stack.members[member]!;
  const definition: object = own?.kind === "cluster" ? JSON.parse(own.definition) : {};
  const seed = `${scenario.seed}/${JSON.stringify({ ...definition, prices: undefined, defaults: undefined, seed: undefined })}`;
  return { scenario: { ...scenario, seed }, design };
}

import { memoize } from "../../kernel/memoize.js";
import { listNamedCutSets } from "../../metrics/markovSensitivityAnalysis.js";
import type { MarkovSensitivityAnalysis } from "../../results/runResult.js";
import type { SinglePointOfFailure } from "../../results/serviceStackResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { generateMarkovChain, nullIfTooManyStates } from "../../solvers/markov/stateSpace/generateChain.js";
import type { ScenarioWithDesign } from "../evaluateDesign.js";
import type { StackReliabilityDiagram } from "./bddAvailabilityEvaluator.js";
import {
  getStackFailureDomains,
  type ServiceStackWithDesigns,
  withFailuresDisabledInDomains,
} from "./clusterDesignsAndDomains.js";

/**
 * The node faults and the stack's sites that each take a service down alone; null if the service is too large to
 * analyze.
 */
type SingleFaults = { readonly faults: readonly string[]; readonly sites: readonly string[] } | null;

/**
 * Finds the single points of failure of the user-facing services: external services without an alternative, single
 * faults of clusters without an alternative, and sites that take down several mutually redundant services at once.
 * `unchecked` lists the clusters too large to analyze.
 */
export function findSinglePointsOfFailure(
  query: ServiceStackWithDesigns,
  diagram: StackReliabilityDiagram,
): { readonly points: SinglePointOfFailure[]; readonly unchecked: string[] } {
  const { members } = query.stack;
  const cache = new Map<number, SingleFaults>();
  const getSingleFaults = memoize((service: number) => findSingleFaults(query, service), cache);
  const takesStackDown = (services: readonly number[]) => diagram.holdsIfDown(diagram.whole.down, services);
  const points: SinglePointOfFailure[] = [];
  for (const [service, { name, own }] of members.entries()) {
    if (!takesStackDown([service])) continue;
    const faults = Object.values(getSingleFaults(service) ?? {}).flat();
    if (faults.length > 0 || (own?.kind === "external" && own.unavailability > 0))
      points.push({ service: name, faults });
  }
  for (const [site, inside] of getStackFailureDomains(query)) {
    const residents = inside.map(({ service }) => service);
    if (!takesStackDown(residents) || residents.some((service) => takesStackDown([service]))) continue;
    const taken = residents.filter((service) => getSingleFaults(service)?.sites.includes(site));
    if (takesStackDown(taken)) points.push({ site, services: taken.map((service) => members[service]!.name) });
  }
  const unchecked = [...cache].filter(([, faults]) => faults === null).map(([service]) => members[service]!.name);
  return { points, unchecked };
}

function findSingleFaults(query: ServiceStackWithDesigns, service: number): SingleFaults {
  const cluster = query.clusters[service];
  if (!cluster) return { faults: [], sites: [] };
  const sites = [...getStackFailureDomains(query)].flatMap(([name, inside]) =>
    inside.filter((entry) => entry.service === service).map(({ domain }) => ({ name, domain })),
  );
  /** Lists the faults that take the cluster down if only the `failing` site can fail, or none. */
  const faultsWith = (failing?: number) => {
    const others = sites.map(({ domain }) => domain).filter((domain) => domain !== failing);
    return findLastingFaults(others.length > 0 ? withFailuresDisabledInDomains(cluster, others) : cluster);
  };
  const faults = faultsWith();
  if (!faults) return null;
  const taking = sites.filter(({ domain }) => (faultsWith(domain)?.length ?? 0) > faults.length);
  return { faults, sites: taking.map(({ name }) => name) };
}

/**
 * Lists the faults from which a node recovers by itself in place. A process that restarts is not a single point of
 * failure.
 */
function listRestartedModes({ spec }: Scenario): string[] {
  const modes = spec.classes.flatMap((kind) => kind.modes);
  return modes.filter(({ recovery, needsCrew }) => recovery === "in-place" && !needsCrew).map(({ name }) => name);
}

/** The maximum number of states reachable by one fault. */
const MAX_STATES = 20_000;

/**
 * Finds the single faults that take a cluster down until a repair or an operator's action; null if it is too large to
 * analyze.
 */
function findLastingFaults({ scenario, design: { model } }: ScenarioWithDesign): string[] | null {
  const isLasting = ({ faults, outage }: MarkovSensitivityAnalysis["cutSets"][number]) =>
    faults.length === 1 && outage === "lasting";
  const restarted = listRestartedModes(scenario);
  return nullIfTooManyStates(() => {
    const sets = listNamedCutSets(model, generateMarkovChain(model, { maxStates: MAX_STATES, oneFault: true }));
    return sets.filter(isLasting).flatMap(({ faults }) => faults.filter((fault) => !restarted.includes(fault)));
  });
}

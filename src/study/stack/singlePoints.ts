import { remembered } from "../../kernel/remembered.js";
import { faultsOf } from "../../metrics/insight.js";
import type { Insight } from "../../results/result.js";
import type { SinglePoint } from "../../results/stack.js";
import type { Scenario } from "../../scenario/scenario.js";
import { enumerate, orTooLarge } from "../../solvers/markov/stateSpace/enumerate.js";
import type { Question } from "../answer.js";
import type { Combination } from "./combination.js";
import { domainsOf, type StackQuestion, withoutStrikes } from "./stackQuestion.js";

/**
 * The node faults and the stack's sites that each take a service down alone; null if the service is too large to
 * analyze.
 */
type Alone = { readonly faults: readonly string[]; readonly sites: readonly string[] } | null;

/**
 * Finds the single points of failure of the user-facing services: external services without an alternative, single
 * faults of clusters without an alternative, and sites that take down several mutually redundant services at once.
 * `unchecked` lists the clusters too large to analyze.
 */
export function singlePointsOf(
  question: StackQuestion,
  together: Combination,
): { readonly found: SinglePoint[]; readonly untold: string[] } {
  const { members } = question.stack;
  const known = new Map<number, Alone>();
  const aloneIn = remembered((service: number) => aloneOf(question, service), known);
  const takesAll = (services: readonly number[]) => together.followsFrom(together.whole.down, services);
  const found: SinglePoint[] = [];
  for (const [service, { name, own }] of members.entries()) {
    if (!takesAll([service])) continue;
    const faults = Object.values(aloneIn(service) ?? {}).flat();
    if (faults.length > 0 || (own?.kind === "external" && own.unavailability > 0))
      found.push({ service: name, faults });
  }
  for (const [site, inside] of domainsOf(question)) {
    const there = inside.map(({ service }) => service);
    if (!takesAll(there) || there.some((service) => takesAll([service]))) continue;
    const taken = there.filter((service) => aloneIn(service)?.sites.includes(site));
    if (takesAll(taken)) found.push({ site, services: taken.map((service) => members[service]!.name) });
  }
  const untold = [...known].filter(([, alone]) => alone === null).map(([service]) => members[service]!.name);
  return { found, untold };
}

function aloneOf(question: StackQuestion, service: number): Alone {
  const cluster = question.clusters[service];
  if (!cluster) return { faults: [], sites: [] };
  const sites = [...domainsOf(question)].flatMap(([name, inside]) =>
    inside.filter((one) => one.service === service).map(({ domain }) => ({ name, domain })),
  );
  /** Lists the faults that take the cluster down if only the `failing` site can fail, or none. */
  const faultsWith = (failing?: number) => {
    const others = sites.map(({ domain }) => domain).filter((domain) => domain !== failing);
    return lastingFaults(others.length > 0 ? withoutStrikes(cluster, others) : cluster);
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
function restartedInPlace({ spec }: Scenario): string[] {
  const modes = spec.classes.flatMap((kind) => kind.modes);
  return modes.filter(({ recovery, needsCrew }) => recovery === "in-place" && !needsCrew).map(({ name }) => name);
}

/** The maximum number of states reachable by one fault. */
const MOST_STATES = 20_000;

/**
 * Finds the single faults that take a cluster down until a repair or an operator's action; null if it is too large to
 * analyze.
 */
function lastingFaults({ scenario, design: { model } }: Question): string[] | null {
  const isLasting = ({ faults, outage }: Insight["cutSets"][number]) => faults.length === 1 && outage === "lasting";
  const restarted = restartedInPlace(scenario);
  return orTooLarge(() => {
    const sets = faultsOf(model, enumerate(model, { maxStates: MOST_STATES, oneFault: true }));
    return sets.filter(isLasting).flatMap(({ faults }) => faults.filter((fault) => !restarted.includes(fault)));
  });
}

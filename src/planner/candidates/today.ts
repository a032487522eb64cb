import type { Architecture } from "../../architectures/architecture.js";
import { architectureNamed } from "../../architectures/registry.js";
import { sitesWithNodes } from "../../cluster/site/sitesSpec.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { type Problem, quote } from "../../input/diagnostics/problem.js";
import type { CandidateName } from "../../results/plan.js";
import type { Scenario } from "../../scenario/scenario.js";
import type { Terms } from "../evaluation/judge.js";
import type { Asked } from "../question.js";
import { withAnySettings } from "../settings/bettered.js";
import { type Candidate, contractNamed, contractsFor, purchasesOf } from "./candidates.js";
import { dashed } from "./names.js";
import { hostsSeveral } from "./usualServices.js";

/** The cluster that the user runs now (`needs.today`), expressed as a candidate. */
export interface Today {
  readonly name: Omit<CandidateName, "id">;
  /** Null if it cannot run the workload, regardless of the objectives. */
  readonly candidate: Candidate | null;
  /** Why `candidate` is null. */
  readonly why: string | null;
  /** The same design at this size and slightly larger, with every design choice that the needs allow. */
  readonly around: readonly Candidate[];
}

/** Sizes up to this many nodes above the current one are always considered. */
const MOST_MORE = 2;

/**
 * Resolves `needs.today` to a candidate, even if the constraints would exclude it. Returns null if it is not specified.
 */
export function todayOf(asked: Asked, terms: Terms): Today | { readonly problem: Problem } | null {
  const { today } = asked.needs;
  if (!today) return null;
  const architecture = architectureNamed(today.architecture)!;
  const { nodes = architecture.defaultNodes, repairContract: contract, settings } = today;
  const sites = asked.needs.sites && { ...asked.needs.sites, max: undefined };
  const free = { ...asked, needs: { ...asked.needs, sites, constraints: undefined } };
  const contracts = contract === undefined ? contractsFor(asked) : [contractNamed(asked, contract)];
  const tried = purchasesOf(free, architecture, nodes, contracts);
  const fit = tried.filter((one): one is Candidate => typeof one !== "string");
  const known = likeliest(fit, asked.base, settings);
  // Settings that an earlier plan recommended may be in place by now.
  const set = () => fit.flatMap((one) => withAnySettings(free, one, terms));
  const candidate = known ?? (settings === undefined ? undefined : likeliest(set(), asked.base, settings));
  if (fit.length > 0 && !candidate) return { problem: unknownSettings(asked, fit) };
  const copies = hostsSeveral(architecture, asked.base) ? 1 : asked.services;
  const name = { architecture: architecture.name, nodes, copies, repairContract: contract ?? null, settings: null };
  return {
    name: candidate ?? name,
    candidate: candidate ?? null,
    why: candidate ? null : String(tried[0]),
    around: sizesAround(asked, architecture, nodes),
  };
}

/**
 * Finds the candidate that best matches the current setup. By default it has the scenario's placement and replication
 * mode, no extras, and the cheapest contract.
 */
function likeliest(fit: readonly Candidate[], base: Scenario, settings: string | undefined): Candidate | undefined {
  const isIt = ({ settings: own, scenario }: Candidate) =>
    settings === undefined ? standsIn(scenario) === standsIn(base) : dashed(own ?? "") === dashed(settings);
  const copiesAlike = ({ scenario }: Candidate) => !scenario.spec.replication?.lag === !base.spec.replication?.lag;
  const first = fit.filter(copiesAlike).find(isIt) ?? fit.find(isIt) ?? (settings === undefined ? fit[0] : undefined);
  const alike = fit.filter((one) => one.settings === first?.settings);
  return alike.toSorted((a, b) => a.infrastructure - b.infrastructure)[0];
}

const standsIn = ({ spec: { sites = [] } }: Scenario): string =>
  sitesWithNodes(sites)
    .map(({ name }) => name)
    .join();

/**
 * Adds the current setup and its larger neighbors to the candidates, if its design is considered but not at these
 * sizes.
 */
export function withToday(candidates: readonly Candidate[], { name, around }: Today): readonly Candidate[] {
  const sizes = candidates.filter(({ architecture }) => architecture === name.architecture).map(({ nodes }) => nodes);
  const most = Math.max(...sizes);
  return sizes.length === 0 || name.nodes < most
    ? candidates
    : [...candidates, ...around.filter(({ nodes }) => nodes > most)];
}

function sizesAround(asked: Asked, architecture: Architecture, nodes: number): Candidate[] {
  if (asked.question.overrides?.nodes !== undefined) return [];
  const sizes = Array.from({ length: MOST_MORE + 1 }, (_, more) => nodes + more);
  const all = sizes.flatMap((size) => purchasesOf(asked, architecture, size));
  return all.filter((one): one is Candidate => typeof one !== "string");
}

function unknownSettings(asked: Asked, fit: readonly Candidate[]): Problem {
  const known = fit.flatMap(({ settings }) => settings ?? []);
  const settings = asked.needs.today?.settings ?? "";
  const message =
    known.length > 0
      ? `${quote(settings)} is none of the ways to have it: ${known.join("; ")}`
      : "there is only one way to have it here: leave this out";
  return asked.problemAt({ path: ["needs", "today", "settings"], message, suggestion: nearest(settings, known) });
}

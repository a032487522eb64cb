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

/** What there is now, as something that could be bought. */
export interface Today {
  readonly name: Omit<CandidateName, "id">;
  /** Null where it cannot do what has to run, whatever is asked besides. */
  readonly candidate: Candidate | null;
  /** Then in words why. */
  readonly why: string | null;
  /** The same design of this size and somewhat larger, in every way that the needs allow. */
  readonly around: readonly Candidate[];
}

/** Nodes more than there are, to consider in any case. */
const MOST_MORE = 2;

/** What the needs say there is, whether or not a plan may use it; null where they say nothing. */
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
  // What an earlier plan set may be there by now.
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

/** Unless told, what there is stands where the scenario has nodes, copies as it says, has no more than it must, and the cheapest contract. */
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

/** Candidates, and what there is with its larger neighbours, where that design is considered, but in no larger sizes. */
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

import { sitesWithNodes } from "../../cluster/site/sitesSpec.js";
import type { Constraint, Relaxation } from "../../results/plan.js";
import { type Candidate, candidatesFor } from "../candidates/candidates.js";
import { nameOf } from "../candidates/names.js";
import { cheapest, type Market } from "../candidates/search.js";
import { asking, only, type Terms } from "../evaluation/judge.js";
import { newGauge } from "../evaluation/measure.js";
import type { Asked } from "../question.js";
import { shortlist } from "../selection/shortlist.js";
import { settingsOpen } from "../settings/bettered.js";

/**
 * For each constraint, describes what the newly feasible candidate needs to be allowed, and how many sites or nodes
 * that is.
 */
const WORDS: Readonly<Record<Constraint, (found: Candidate) => readonly [words: string, value: number]>> = {
  "sites.max": ({ scenario }) => {
    const sites = sitesWithNodes(scenario.spec.sites ?? []).length;
    return [sites === 2 ? "a second site" : `${sites} sites`, sites];
  },
  "sites.third": () => ["a third place for a vote", 1],
  "constraints.maxNodes": ({ copies, nodes }) => [`${copies * nodes} nodes`, copies * nodes],
  "constraints.repairContracts": () => ["another repair contract", 1],
  "constraints.architectures": () => ["another design", 1],
  "constraints.platforms": () => ["other cluster software", 1],
  "constraints.cloud": () => ["a cloud", 1],
  "constraints.settings": ({ set }) => [set?.words ?? "other settings", 1],
  "constraints.automaticSiteFailover": () => ["a failover between sites that nobody has to declare", 1],
};

/** Finds each constraint whose removal alone makes a candidate feasible. */
export function liftingsOf(asked: Asked, considered: readonly Candidate[], seen: Market, terms: Terms): Relaxation[] {
  const known = new Set(considered.map(({ id }) => id));
  return (Object.keys(WORDS) as Constraint[]).flatMap((constraint): Relaxation[] => {
    const free = without(asked, constraint);
    if (!free || (constraint === "constraints.repairContracts" && isBeyondRepair(seen, terms))) return [];
    // Allowing other settings adds no candidates; it tunes the existing ones.
    const isToBuy = constraint !== "constraints.settings";
    const more = isToBuy ? candidatesFor(free).candidates.filter(({ id }) => !known.has(id)) : considered;
    const { candidates, level } = shortlist(more, terms, () => {});
    const market = { candidates, gauge: newGauge(level), asked: settingsOpen(free) };
    const found = cheapest(market, terms, "thorough")?.candidate;
    if (!found) return [];
    const [words, value] = WORDS[constraint](found);
    return [{ objective: constraint, value, to: found.id, text: `${words}, with ${nameOf(found)}` }];
  });
}

/** Whether no candidate meets both the RPO and the write latency. No repair contract makes a copy newer or nearer. */
const isBeyondRepair = (seen: Market, terms: Terms): boolean =>
  !seen.isShortlist &&
  cheapest(seen, asking(only(terms, "rpo"), "latency", terms.objectives.latency), "thorough") === null;

/** Returns the context without a constraint; null if that constraint is not in force. */
function without(asked: Asked, constraint: Constraint): Asked | null {
  const [block, field] = constraint.split(".") as ["sites" | "constraints", string];
  const stated = (asked.needs[block] ?? {}) as Readonly<Record<string, unknown>>;
  if (stated[field] === undefined || stated[field] === true) return null;
  return { ...asked, needs: { ...asked.needs, [block]: { ...stated, [field]: undefined } } };
}

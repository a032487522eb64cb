import { FIVE_NINES, NO_COMMON_CAUSE } from "../../cluster/node/commonCauseSection.js";
import { nines } from "../../kernel/statistics/estimates.js";
import type { CandidateName, Judged, Obstacle, Option, OptionKind } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { byTotal, LONGEST, type Market, withEveryVariant, withRto } from "../candidates/search.js";
import type { Today } from "../candidates/today.js";
import { formatPractices } from "../environment/practices.js";
import { withPractices } from "../environment/variants.js";
import { heldTo, judge, only, type Terms } from "../evaluation/judge.js";
import type { Gauge } from "../evaluation/measure.js";
import { formatAdditions } from "../safeguards/explainSafeguards.js";

/** The inputs of the search for options, including the plan's results so far. */
interface Search {
  readonly market: Market;
  readonly terms: Terms;
  readonly advice: Candidate | undefined;
  readonly obstacle: Obstacle | null;
  readonly today: Today | null;
}

/**
 * Selects the options to offer, each candidate once with everything that it is best at: the recommendation, the least
 * downtime within the budget, the smallest change from the current setup, and the current setup itself.
 */
export function choicesOf(search: Search): ReadonlyMap<Candidate, readonly OptionKind[]> {
  const found = new Map<Candidate, OptionKind[]>();
  for (const [kind, candidate] of kinds(search)) {
    if (candidate) found.set(candidate, [...(found.get(candidate) ?? []), kind]);
  }
  return found;
}

/** Builds the details that an option has beyond those of every candidate. */
export function optionOf(
  gauge: Gauge,
  candidate: Candidate,
  terms: Terms,
  today: Today | null,
): Omit<Option, keyof Judged | "is"> {
  const { unavailability, phases, origins } = gauge.measure(candidate);
  return {
    changes: today && [...changesFrom(today.name, candidate).texts, ...formatAdditions(candidate.safeguards)],
    objectives: heldTo(gauge, candidate, terms).flatMap((one) => one.held()),
    nines: nines(unavailability),
    downtimeByPhase: phases,
    downtimeByOrigin: origins,
  };
}

function kinds({ market: clusters, terms, advice, obstacle, today }: Search): [OptionKind, Candidate | undefined][] {
  const market = withEveryVariant(clusters);
  const has = terms.objectives.budget !== undefined;
  return [
    ["cheapest", advice],
    ["bestForBudget", has && advice ? steadiest(market, terms) : undefined],
    ["nearestInBudget", has && !advice ? nearestInBudget(market, terms, obstacle) : undefined],
    [
      "leastChange",
      today && advice ? nearestTo(today, [...byTotal(market, terms)]).find(does(market, terms)) : undefined,
    ],
    [
      "today",
      today
        ? (market.candidates.find(({ id }) => id === today.candidate?.id) ??
          (today.candidate ? withPractices(today.candidate) : undefined))
        : undefined,
    ],
  ];
}

const does =
  ({ gauge }: Market, terms: Terms) =>
  (candidate: Candidate): boolean =>
    judge(gauge, candidate, terms, "thorough").feasible;

/** No preset is accurate to 1%, so smaller differences in downtime are ties. */
const SAME = 1.01;

/**
 * Finds the feasible candidate with the lowest upper bound on downtime; among ties, the cheapest in total. Without
 * correlated failures in the model, everything beyond five nines is a tie.
 */
function steadiest(market: Market, terms: Terms): Candidate | undefined {
  const down = (one: Candidate) => {
    const { unavailability, warnings } = market.gauge.measure(one);
    const least = warnings.some(({ code }) => code === NO_COMMON_CAUSE) ? FIVE_NINES : 0;
    return { low: Math.max(least, unavailability.low), high: Math.max(least, unavailability.high) };
  };
  const best = market.candidates.toSorted((a, b) => down(a).high - down(b).high).find(does(market, terms));
  if (!best) return undefined;
  const alike = [...byTotal(market, terms)].filter((one) => down(one).low <= SAME * down(best).high);
  return alike.find(does(market, terms));
}

/**
 * For an infeasible plan, finds the affordable candidate that comes closest, or else the one with the least downtime.
 * With an RTO or RPO it prefers one that can recover at all.
 */
function nearestInBudget(market: Market, terms: Terms, obstacle: Obstacle | null): Candidate | undefined {
  const affordable = market.candidates.filter(({ infrastructure }) => infrastructure <= terms.objectives.budget!);
  const ways = (obstacle?.relaxations ?? []).filter(
    ({ objective, after }) => ![objective, after?.objective].includes("budget"),
  );
  // A relaxation that drops a constraint leads to none of the listed candidates.
  const [nearest] = ways.flatMap(({ to }) => affordable.find(({ id }) => id === to) ?? []);
  const least = only(terms, "budget");
  const { rto, rpo } = terms.objectives;
  const recovering = rto === undefined && rpo === undefined ? least : withRto(least, LONGEST);
  const inBudget = { ...market, candidates: affordable };
  return nearest ?? steadiest(inBudget, recovering) ?? steadiest(inBudget, least);
}

/** Sorts candidates by the number of changes from the current setup. The sort is stable. */
export function nearestTo({ name }: Today, candidates: readonly Candidate[]): Candidate[] {
  const changes = new Map(candidates.map((one) => [one, changesFrom(name, one).count]));
  return candidates.toSorted((a, b) => changes.get(a)! - changes.get(b)!);
}

type Purchase = Omit<CandidateName, "id">;

/** The steps from one setup to another; none if they are the same. */
interface Changes {
  readonly texts: readonly string[];
  /** Each added or removed node counts as one change, and so does each changed design choice. */
  readonly count: number;
}

/**
 * Lists the steps from one setup to another.
 * @param from if its repair contract is null (unspecified), the contract does not count as a change.
 */
function changesFrom(now: Purchase, then: Purchase): Changes {
  const nodes = then.copies * then.nodes - now.copies * now.nodes;
  const [gone, come] = [without(now.settings, then.settings), without(then.settings, now.settings)];
  const isNewDesign = then.architecture !== now.architecture;
  const contracts = [then.repairContract, now.repairContract].flatMap((name) => name ?? []);
  const isNewContract = new Set(contracts).size > 1;
  const { practices = [] } = then;
  const texts = [
    moreNodes(nodes),
    instead(then.architecture, now.architecture),
    instead(come.join(", "), gone.join(", ")),
    isNewContract ? contracts.join(" repair instead of ") : "",
    practices.length > 0 ? `adopt ${formatPractices(practices)}` : "",
  ].filter((text) => text !== "");
  const ways = Math.max(gone.length, come.length);
  return { texts, count: Math.abs(nodes) + Number(isNewDesign) + Number(isNewContract) + ways + practices.length };
}

function moreNodes(nodes: number): string {
  const many = Math.abs(nodes);
  return many === 0 ? "" : `${many === 1 ? "one node" : `${many} nodes`} ${nodes > 0 ? "more" : "fewer"}`;
}

/** Returns the comma-separated settings that `others` lacks. */
function without(settings: string | null, others: string | null): string[] {
  const known = others?.split(", ") ?? [];
  return (settings?.split(", ") ?? []).filter((one) => !known.includes(one));
}

function instead(then: string, now: string): string {
  if (then === now) return "";
  if (then === "") return `without ${now}`;
  return now === "" ? then : `${then} instead of ${now}`;
}

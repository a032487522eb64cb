// What could turn the choice between HA and DR: the price of downtime, and the rate at which sites are lost.

import { formatOnceIn } from "../../../input/format/frequency.js";
import { advice, flag, say, toTypedText } from "../../../input/format/messages/message.js";
import { HOUR, YEAR } from "../../../input/units/timeConstants.js";
import { bisect, geometricMean } from "../../../kernel/math/bisection.js";
import { memoize } from "../../../kernel/memoize.js";
import type { HaDrChoice, NextStep, PriceRange, SiteLossTurn } from "../../../results/planChoiceSchemas.js";
import { findDeliveredChoice, includesDr } from "../../designs/haDrChoice.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { estimateSiteLossCost, findPricedLoss } from "../../judgment/siteLossJudgment.js";
import { findCheapestFeasible } from "../../search/choose.js";
import type { PlanProblem } from "../../search/planProblem.js";
import { recommendRetargeted, withTargetsAndCost } from "../../search/retarget.js";
import { extractCandidateIdentity } from "../explanation/candidateResult.js";
import { describePriceLimit } from "../explanation/describePriceLimit.js";
import { describeRecoveries } from "../recovery/describeRecoveries.js";

/** A plan's recommendation, and the choices that have a design which meets the requirements. */
export interface ChoiceQuery {
  readonly problem: PlanProblem;
  readonly chosen: PlanCandidate;
  readonly feasible: readonly HaDrChoice[];
}

/** A search walks in steps of this factor, and then narrows the last one down to the second. */
const STEP_FACTOR = 4;
const RESOLUTION = 1.01;

/** Finds the value nearest to `from`, on the way to `to`, at which `hasTurned` holds; undefined if there is none. */
function findTurn(from: number, to: number, hasTurned: (value: number) => boolean): number | undefined {
  const step = (value: number): number =>
    to > from ? Math.min(to, value * STEP_FACTOR) : Math.max(to, value / STEP_FACTOR);
  const isNarrow = (a: number, b: number): boolean => Math.max(a / b, b / a) <= RESOLUTION;
  for (let last = from; last !== to; last = step(last))
    if (hasTurned(step(last))) return bisect([last, step(last)], hasTurned, { midpoint: geometricMean, isNarrow }).high;
  return undefined;
}

/** The prices of an hour of downtime that are tried, as multiples of the recommendation's yearly cost. */
const MIN_PRICE_FACTOR = 1e-4;
const MAX_PRICE_FACTOR = 1000;

/** A price of downtime per hour at which the choice changes, and the design that wins there. */
interface Step {
  readonly perHour: number;
  readonly winner: PlanCandidate;
}

/** Returns a function that finds where the choice changes from that of a step, as the price rises or falls. */
function createStepFinder({ problem, chosen, feasible }: ChoiceQuery) {
  const recommendAt = memoize(
    (perHour: number) =>
      recommendRetargeted(problem, withTargetsAndCost(problem.context, {}, perHour / HOUR)).chosen?.candidate ?? chosen,
  );
  const [min, max] = [MIN_PRICE_FACTOR, MAX_PRICE_FACTOR].map((factor) => factor * chosen.infrastructure);
  return ({ perHour, winner }: Step, direction: NextStep["direction"]): Step | undefined => {
    const choice = findDeliveredChoice(winner);
    const isRising = direction === "above";
    if (choice === feasible.at(isRising ? -1 : 0) || (isRising ? perHour >= max : perHour <= min)) return undefined;
    const hasTurned = (price: number): boolean => findDeliveredChoice(recommendAt(price)) !== choice;
    const at = findTurn(Math.max(min, perHour), isRising ? max : min, hasTurned);
    return at === undefined ? undefined : { perHour: at, winner: recommendAt(at) };
  };
}

/** Says what to do to get from one choice to another. */
function describeStep(from: HaDrChoice, to: HaDrChoice): string {
  if (to === "neither") return "You need neither";
  if (from === "neither") return `Add ${{ dr: "DR", ha: "HA", both: "HA and DR" }[to]}`;
  if (to === "both") return `Add ${from === "dr" ? "HA" : "DR"}`;
  return `${to === "dr" ? "DR" : "HA"} alone is cheaper`;
}

/** Finds the price of downtime at which the next step pays, or else the last one stops paying. Undefined without a price. */
export function findNextStep(query: ChoiceQuery): NextStep | undefined {
  const { problem, chosen } = query;
  const own = { perHour: problem.requirements.downtimeCost * HOUR, winner: chosen };
  if (own.perHour === 0) return undefined;
  const findStep = createStepFinder(query);
  const step = findStep(own, "above") ?? findStep(own, "below");
  if (!step) return undefined;
  const choice = findDeliveredChoice(step.winner);
  const direction = step.perHour > own.perHour ? "above" : "below";
  const limit = describePriceLimit(chosen, direction, step.perHour / HOUR);
  const text = `${describeStep(findDeliveredChoice(chosen), choice)} if downtime costs ${limit}.`;
  return { choice, direction, downtimeCostPerHour: step.perHour, text };
}

/** Lists the choice for each range of prices, from a price of zero. */
export function listPriceRanges(query: ChoiceQuery): PriceRange[] {
  const { space, requirements } = query.problem;
  const findStep = createStepFinder(query);
  const ranges: PriceRange[] = [];
  let step: Step | undefined = { perHour: 0, winner: query.chosen };
  while (step) {
    const { perHour, winner } = step;
    const { serverFailure, disasterRecovery } = describeRecoveries(space.evaluator, winner, requirements);
    ranges.push({
      fromCostPerHour: perHour,
      choice: findDeliveredChoice(winner),
      design: extractCandidateIdentity(winner),
      infrastructure: winner.infrastructure,
      serverRecoveryTime: serverFailure.recoveryTime,
      siteRecoveryTime: disasterRecovery.recoveryTime,
      ...(findPricedLoss(winner, requirements) && { yearsBetweenLosses: winner.scenario.siteLoss.mtbf / YEAR }),
    });
    step = findStep(step, "above");
  }
  return ranges;
}

/** The years between losses that are tried. */
const MIN_YEARS = 1;
const MAX_YEARS = 1e6;

/** Finds the rate of lost sites at which DR starts to pay. Undefined unless the totals count that loss and DR is a free choice. */
export function findSiteLossTurn({ problem, chosen, feasible }: ChoiceQuery): SiteLossTurn | undefined {
  const { space, requirements } = problem;
  const isFreeChoice = feasible.some(includesDr) && !feasible.every(includesDr);
  if (!isFreeChoice || estimateSiteLossCost(chosen, requirements) === null) return undefined;
  const assumed = chosen.scenario.siteLoss.mtbf / YEAR;
  const paysAt = (years: number): boolean => {
    const winner = findCheapestFeasible(space, { ...requirements, siteLossFactor: assumed / years })?.candidate;
    return includesDr(findDeliveredChoice(winner ?? chosen));
  };
  const place = findPricedLoss(chosen, requirements);
  const counted = chosen.scenario.siteLoss.isMtbfStated
    ? `(you gave ${formatOnceIn(assumed)})`
    : say`(assumed: ${formatOnceIn(assumed)}${advice`; see ${flag("--site-loss-every")}`})`;
  const toTurn = (yearsBetweenLosses: number | null, claim: string): SiteLossTurn => ({
    yearsBetweenLosses,
    ...toTypedText(say`${claim} ${counted}.`),
  });
  if (!includesDr(findDeliveredChoice(chosen))) {
    const years = assumed > MIN_YEARS ? findTurn(assumed, MIN_YEARS, paysAt) : undefined;
    if (years === undefined) return undefined;
    return toTurn(years, `DR pays if the ${place} is lost more often than ${formatOnceIn(years)}`);
  }
  const years = paysAt(MAX_YEARS) ? undefined : findTurn(assumed, MAX_YEARS, (one) => !paysAt(one));
  return years === undefined
    ? toTurn(null, `DR pays even if the ${place} is never lost`)
    : toTurn(years, `DR pays unless the ${place} is lost less often than ${formatOnceIn(years)}`);
}

import { duration, sum } from "../../input/format/numbers.js";
import { YEAR } from "../../input/units/time.js";
import { plus, times } from "../../kernel/statistics/estimates.js";
import type { CandidateName, Judged } from "../../results/plan.js";
import type { Candidate } from "../candidates/candidates.js";
import { estimateTotal, type Market, priced } from "../candidates/search.js";
import { priceEnvironment } from "../environment/variants.js";
import { type Judgement, priceOf, type Terms } from "../evaluation/judge.js";
import { addSimulatedInterval } from "../evaluation/measure.js";

const TIE = "a tie: what it costs in total cannot be told from the advice";

/** No price is accurate to 1%, so smaller differences are ties. */
const SAME = 1.01;

/**
 * Whether a candidate does not differ significantly from the recommendation in total cost nor, if downtime is not
 * priced, in downtime.
 */
export const tied = (market: Market, chosen: Judgement, other: Judgement, terms: Terms): boolean =>
  costsTheSame(market, chosen, other, terms) && (hasPrice(terms) || isAsUp(chosen, other));

const costsTheSame = (market: Market, chosen: Judgement, other: Judgement, terms: Terms): boolean =>
  priced(market, other.candidate, terms).total.low <=
  SAME * priced(market, chosen.candidate, terms).total.high - (SAME - 1) * priceEnvironment(chosen.candidate, terms);

const hasPrice = ({ downtimeCost, slaCredit }: Terms): boolean => downtimeCost > 0 || slaCredit;

const isAsUp = (chosen: Judgement, other: Judgement): boolean =>
  other.measured.unavailability.low <= SAME * chosen.measured.unavailability.high;

/** Builds the reported result of a candidate, compared with the recommendation if there is one. */
export function judgedOf(market: Market, judgement: Judgement, chosen: Judgement | null, terms: Terms): Judged {
  const { candidate, feasible, unclear, misses, found } = judgement;
  const measured = addSimulatedInterval(judgement.measured);
  const { infrastructure, outage, credits, dataLoss, total } = priceOf(candidate, measured, terms);
  const isTied = chosen !== null && tied(market, chosen, judgement, terms);
  const lost =
    feasible && chosen && chosen !== judgement ? [isTied ? TIE : dearer(market, judgement, chosen, terms)] : [];
  return {
    ...named(candidate),
    strategy: candidate.strategy,
    feasible,
    unclear,
    why: [...misses.map(({ text }) => text), ...lost],
    infrastructure,
    outageCost: terms.downtimeCost > 0 ? outage : null,
    credits,
    dataLossCost: dataLoss,
    total,
    unavailability: measured.unavailability,
    downtimePerYear: times(measured.unavailability, YEAR),
    method: measured.method,
    underLoad: candidate.underLoad,
    rto: found.rto?.verdict ?? null,
    rpo: found.rpo?.verdict ?? null,
    kept: found.rto?.kept ?? null,
    badYear: feasible ? badYearOf(market, candidate, terms, chosen === judgement ? 1 : 0) : null,
    safeguards: candidate.safeguards,
    warnings: measured.warnings,
  };
}

/** The recommendation uses a later stage, with more years, than the other candidates. */
function badYearOf({ gauge }: Market, candidate: Candidate, terms: Terms, look: number): Judged["badYear"] {
  const seen = gauge.badYear(candidate, look);
  if (!seen) return null;
  const { down, cost, years } = seen;
  const outageCost = terms.downtimeCost > 0 || terms.slaCredit ? cost : null;
  return {
    downtime: down,
    outageCost,
    total: outageCost && plus(outageCost, candidate.infrastructure),
    simulatedYears: years,
  };
}

/** Explains why a feasible candidate was not recommended. */
function dearer(market: Market, judgement: Judgement, chosen: Judgement, terms: Terms): string {
  const { candidate, measured } = judgement;
  if (costsTheSame(market, chosen, judgement, terms)) {
    const down = ({ unavailability }: typeof measured) => duration(times(unavailability, YEAR));
    return `costs the same and is down ${down(measured)} a year, the advice ${down(chosen.measured)}`;
  }
  const more = estimateTotal(market, candidate, terms) - estimateTotal(market, chosen.candidate, terms);
  return `costs ${sum(more, candidate.scenario.prices.currency)} a year more`;
}

/** Extracts the identifying fields of a candidate. */
export function named(candidate: CandidateName): CandidateName {
  const { id, architecture, nodes, repairContract, copies, settings, practices } = candidate;
  return { id, architecture, nodes, repairContract, settings, copies, ...(practices && { practices }) };
}

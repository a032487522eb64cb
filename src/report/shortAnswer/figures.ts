// The figures that the answers of several jobs have in common.

import { YEAR } from "../../input/units/timeConstants.js";
import { keepDistinct } from "../../kernel/collections.js";
import { log } from "../../kernel/math/deterministicMath.js";
import type { FailureTableRow } from "../../objectives/failures/failureTable.js";
import { type Assessment, findWorstVerdict } from "../../results/assessmentSchema.js";
import type { AnswerFigures, ShortAnswer } from "../../results/shortAnswerSchema.js";

/** The keys of an answer that apply to a result. */
export type AnswerParts = Partial<ShortAnswer>;

/** Fills in the keys that do not apply, and puts all in the order of the schema. */
export function completeAnswer(parts: AnswerParts, areTargetsMet: boolean): ShortAnswer {
  const { verdict = null, warnings = [] } = parts;
  return {
    // A doubt about the input denies a pass, even one without targets.
    verdict: areTargetsMet || verdict === "missed" ? verdict : "inconclusive",
    design: parts.design ?? null,
    choice: parts.choice ?? null,
    servers: parts.servers ?? null,
    scope: parts.scope ?? null,
    downtimeSecondsPerYear: parts.downtimeSecondsPerYear ?? null,
    availability: parts.availability ?? null,
    nines: parts.nines ?? null,
    serverFails: parts.serverFails ?? null,
    siteIsLost: parts.siteIsLost ?? null,
    currency: parts.currency ?? null,
    priceNow: parts.priceNow ?? null,
    costPerYear: parts.costPerYear ?? null,
    expectedLossPerYear: parts.expectedLossPerYear ?? null,
    totalPerYear: parts.totalPerYear ?? null,
    bill: parts.bill ?? [],
    targets: parts.targets ?? [],
    warnings: keepDistinct(warnings, ({ text }) => text).map(({ code, text }) => ({ code, text })),
    obligations: parts.obligations ?? [],
    rows: parts.rows ?? [],
  };
}

/** @param seconds null if no outage was observed, so that only a bound is known. */
export const toDowntime = (seconds: number | null): AnswerFigures => ({
  downtimeSecondsPerYear: seconds,
  availability: seconds === null ? null : 1 - seconds / YEAR,
  nines: seconds ? log(YEAR / seconds) / Math.LN10 : null,
});

/** Returns the downtime in a scope, by default the one that decides. */
export function selectDowntime(assessment: Assessment, scope = assessment.scope): AnswerFigures {
  const seconds = assessment.downtimePerYear[scope];
  return { scope, ...toDowntime(seconds > 0 || assessment.intervals[scope].high === 0 ? seconds : null) };
}

/** @param loss null if it has no price. */
export const toCosts = (costPerYear: number, loss: number | null): AnswerFigures => ({
  costPerYear,
  expectedLossPerYear: loss,
  totalPerYear: costPerYear + (loss ?? 0),
});

/** @param isPriced whether downtime or lost data has a price. */
export const selectCosts = ({ annualCost, infrastructureCost }: Assessment, isPriced: boolean): AnswerFigures =>
  toCosts(infrastructureCost, isPriced || annualCost > infrastructureCost ? annualCost - infrastructureCost : null);

export const selectVerdict = ({ targets, scope }: Assessment): ShortAnswer["verdict"] =>
  findWorstVerdict(targets, scope) ?? null;

type Recovery = Pick<FailureTableRow, "recoveryTime" | "dataLoss">;

/** Returns the longest of some times. Null stands for an endless or unknown one, and for none. */
export const findLongest = (times: readonly (number | null)[]): number | null =>
  times.length === 0 || times.includes(null) ? null : Math.max(...(times as number[]));

/** Returns the worst time and the worst loss of some failures; null if there are none. */
export function toRecovery(...failures: readonly (Recovery | undefined)[]): ShortAnswer["serverFails"] {
  const known = failures.filter((one) => one !== undefined);
  if (known.length === 0) return null;
  return {
    recoverySeconds: findLongest(known.map(({ recoveryTime }) => recoveryTime)),
    dataLossSeconds: findLongest(known.map(({ dataLoss }) => dataLoss)),
  };
}

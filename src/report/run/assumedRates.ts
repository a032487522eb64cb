// The rates of rare events that a result rests on, if they are defaults.

import { DATA_THREAT_LABELS, DATA_THREAT_NAMES } from "../../cluster/disruption/dataThreatSections.js";
import { formatOnceIn } from "../../input/format/frequency.js";
import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { type Message, say, seeFlag } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { HOUR } from "../../input/units/timeConstants.js";
import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ComparableResult } from "../../results/comparableResult.js";
import { getPricedPlace } from "../../results/disasterRecoverySchema.js";
import type { ReportedAssumption } from "../../results/runResult.js";
import { describeAssumedDataPrice } from "../format/assumedDataPrice.js";
import { describeAssumedNewServers } from "../format/siteLossAssumptions.js";

type Assumptions = readonly Pick<ReportedAssumption, "what" | "value">[];

/** Returns the default time between events, such as "10 years"; undefined if the user stated it, or they are not modeled. */
const findInterval = (assumptions: Assumptions, field: string): string | undefined =>
  assumptions.find(({ what }) => what === field)?.value.match(/^exponential, mean (.+)/)?.[1];

/** Says how seldom hardware fails, if one failure takes hours and longer than the downtime of an average year. */
export function describeRareFailure(
  assumptions: Assumptions,
  recoveryTime: number | null | undefined,
  downtimePerYear: Estimate,
): string | undefined {
  const interval = findInterval(assumptions, "failures.hardware.life");
  return interval && (recoveryTime ?? 0) > Math.max(HOUR, downtimePerYear.high)
    ? `A server's hardware fails once in ${interval}.`
    : undefined;
}

/** States the guessed rates of ransomware and silent corruption; undefined if there are none. */
export function describeGuessedDisasters(assumptions: Assumptions): string | undefined {
  const rates = DATA_THREAT_NAMES.flatMap((name) => {
    const interval = findInterval(assumptions, `${name}.every`);
    return interval ? `${DATA_THREAT_LABELS[name]} once in ${interval}` : [];
  });
  return rates[0] && `This rests on a guess: ${joinWithAnd(rates)}.`;
}

/** The parts of a result that say what its expected losses rest on. */
interface LossBasis {
  readonly cost: Pick<ComparableResult["cost"], "yearsBetweenSiteLosses" | "isDataPriceAssumed">;
  readonly disasterRecovery?: ComparableResult["disasterRecovery"] | undefined;
}

/** States the guesses by which the costs of these results count a lost site; undefined if none does, or if nothing is guessed. */
function describeGuessedSiteLoss(results: readonly LossBasis[]): Message | undefined {
  const counted = results.filter(({ cost }) => cost.yearsBetweenSiteLosses !== undefined);
  const [first] = counted;
  if (!first) return undefined;
  const { disasterRecovery: recovery } = first;
  const place = recovery ? getPricedPlace(recovery) : "site";
  const rate = formatOnceIn(first.cost.yearsBetweenSiteLosses!);
  const guesses = flattenAndDropFalsy<Message>(
    !recovery?.isLossRateStated &&
      say`The expected costs rest on a guess: a lost ${place} ${rate}${seeFlag("--site-loss-every")}.`,
    describeAssumedNewServers(counted.map(({ disasterRecovery }) => disasterRecovery)),
  );
  return guesses.length > 0 ? joinMessages(guesses, " ") : undefined;
}

/** States everything that the expected losses of these results assume: about a lost site, and about the price of lost writes. */
export const describeGuessedLosses = (results: readonly LossBasis[]): Message[] =>
  flattenAndDropFalsy<Message>(
    describeGuessedSiteLoss(results),
    describeAssumedDataPrice(results.find(({ cost }) => cost.isDataPriceAssumed)?.cost),
  );

import { isClusterModel } from "../../../cluster/clusterModel.js";
import { isPlacePrepared } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { formatLinkSpeed, formatRoughMoney } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatJudgedDuration, formatRoughDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { meanOrUpperBound } from "../../../kernel/statistics/estimateArithmetic.js";
import { countToleratedNodes } from "../../../metrics/unseenOutages/predictClusterOutages.js";
import type { ChangedPart, ChangesFromToday, Drawback } from "../../../results/changesFromTodaySchema.js";
import type { ComparedOption } from "../../../results/planResultSchema.js";
import { compareDesignNames, compareDesigns } from "../../designs/compareDesigns.js";
import type { PlanCandidate } from "../../designs/planCandidate.js";
import { shortTimeoutsSetting } from "../../designs/settings/shortPlatformTimeouts.js";
import { failsOverToAsyncSite } from "../../judgment/designRisks.js";
import { toSentence } from "../../judgment/sentences.js";
import type { CurrentDeployment } from "../../search/currentDeployment.js";

/** A candidate with its row in the plan's comparison. */
interface JudgedDesign {
  readonly candidate: PlanCandidate;
  readonly row: ComparedOption;
}

/**
 * Lists what a recommendation adds to the current setup, removes from it, sets differently and makes worse.
 * @param rows the plan's comparison, which has both designs.
 */
export function listChangesFromToday(
  current: CurrentDeployment,
  chosen: PlanCandidate,
  rows: readonly ComparedOption[],
): ChangesFromToday {
  if (!current.candidate) return { ...compareDesignNames(current.name, chosen), worse: [] };
  const judge = (candidate: PlanCandidate): JudgedDesign => ({
    candidate,
    row: rows.find(({ id }) => id === candidate.id)!,
  });
  const today = judge(current.candidate);
  const recommended = judge(chosen);
  const { added, removed, settings } = compareDesigns(current.candidate, chosen);
  return {
    added: [...added, ...listExtraLink(recommended, today)],
    removed: [...removed, ...listExtraLink(today, recommended)],
    settings,
    worse: listDrawbacks(today, recommended),
  };
}

/** Lists the link to a design's place of recovery, unless the other design has the same. */
function listExtraLink(own: JudgedDesign, other: JudgedDesign): ChangedPart[] {
  const [speed, otherSpeed] = [own, other].map(({ candidate, row }) =>
    isPlacePrepared(candidate.scenario.siteLoss.recovery) ? row.disasterRecovery?.link?.bitsPerSecond : undefined,
  );
  return speed && speed !== otherSpeed ? [{ key: "link", text: `a ${formatLinkSpeed(speed)} link` }] : [];
}

/** A figure of a design, of which less is better unless it says otherwise. */
interface Measure {
  readonly key: Drawback["key"];
  /** Returns null if the service or its data never returns, and undefined if the design has no such figure. */
  read(design: JudgedDesign): number | null | undefined;
  format(value: number | null): string;
  describe(after: string, before: string): string;
  readonly isMoreBetter?: boolean;
}

const formatLoss = (seconds: number | null): string =>
  seconds === null ? "all data" : seconds === 0 ? "nothing" : formatJudgedDuration(seconds);

const formatRecoveryTime = (seconds: number | null): string =>
  seconds === null ? "an unlimited time" : formatJudgedDuration(seconds);

/** Counts the nodes of one cluster that wait for a failure. Undefined if its architecture has no standbys. */
const countStandbys = ({ nodes, design: { buys } }: PlanCandidate): number | undefined =>
  buys.servingNodes === undefined ? undefined : nodes - buys.servingNodes;

/** Returns the mean time of the slowest repair, which is the one that the repair contract decides. */
export const findLongestMeanRepair = ({ scenario }: PlanCandidate): number =>
  Math.max(0, ...scenario.spec.classes.flatMap(({ modes }) => modes.map(({ repair }) => repair.mean)));

function listDrawbacks(today: JudgedDesign, chosen: JudgedDesign): Drawback[] {
  const place = chosen.row.disasterRecovery?.lostPlace;
  const compare = ({ key, read, format, describe, isMoreBetter = false }: Measure): Drawback | false => {
    const before = read(today);
    const after = read(chosen);
    // A difference that the rounded figures hide is none for a reader.
    if (before === undefined || after === undefined || format(before) === format(after)) return false;
    const rises = (after ?? Number.POSITIVE_INFINITY) > (before ?? Number.POSITIVE_INFINITY);
    return rises !== isMoreBetter && { key, before, after, text: describe(format(after), format(before)) };
  };
  const gains = (has: (candidate: PlanCandidate) => boolean): boolean => has(chosen.candidate) && !has(today.candidate);
  return flattenAndDropFalsy<Drawback>(
    compare({
      key: "serverDataLoss",
      read: ({ row }) => row.serverFailure?.dataLoss,
      format: formatLoss,
      describe: (after, before) => `A failed server loses ${after} instead of ${before}.`,
    }),
    compare({
      key: "siteDataLoss",
      read: ({ row }) => row.disasterRecovery?.dataLoss,
      format: formatLoss,
      describe: (after, before) => `A lost ${place} loses ${after} instead of ${before}.`,
    }),
    chosen.candidate.safeguards.waived
      .filter(({ name }) => gains(({ safeguards }) => safeguards.waived.some((other) => other.name === name)))
      .map(({ risk }) => ({ key: "waivedSafeguard", text: toSentence(risk) })),
    gains(failsOverToAsyncSite) && {
      key: "asyncFailover",
      text: "The service switches sites by itself, and then loses the last writes.",
    },
    compare({
      key: "downtime",
      read: ({ row }) => meanOrUpperBound(row.downtimePerYear),
      format: (seconds) => formatRoughDuration(seconds!),
      describe: (after, before) => `Downtime rises from ${before} to ${after} a year.`,
    }),
    compare({
      key: "serverRecoveryTime",
      read: ({ row }) => row.serverFailure?.recoveryTime,
      format: formatRecoveryTime,
      describe: (after, before) => `Recovery from a failed server takes ${after} instead of ${before}.`,
    }),
    compare({
      key: "siteRecoveryTime",
      read: ({ row }) => row.disasterRecovery?.recoveryTime,
      format: formatRecoveryTime,
      describe: (after, before) => `Recovery from a lost ${place} takes ${after} instead of ${before}.`,
    }),
    compare({
      key: "toleratedFailures",
      read: ({ candidate: { design } }) =>
        isClusterModel(design.model) ? countToleratedNodes(design.model.cluster) : undefined,
      format: String,
      describe: (after, before) => `The number of servers that may be down at once falls from ${before} to ${after}.`,
      isMoreBetter: true,
    }) ||
      compare({
        key: "standbys",
        read: ({ candidate }) => countStandbys(candidate),
        format: String,
        describe: (after, before) => `The number of standby servers falls from ${before} to ${after}.`,
        isMoreBetter: true,
      }),
    compare({
      key: "repairTime",
      read: ({ candidate }) => findLongestMeanRepair(candidate),
      format: (seconds) => formatRoughDuration(seconds!),
      describe: (after, before) => `A repair takes ${after} on average instead of ${before}.`,
    }),
    gains(({ features }) => features.some(({ kind }) => kind === "shortTimeouts")) && {
      key: "falseFailovers",
      text: shortTimeoutsSetting.drawback!,
    },
    compare({
      key: "writeLatency",
      read: ({ candidate }) => candidate.roundTrip,
      format: (seconds) => formatRoughDuration(seconds!),
      describe: (after, before) => `Each write waits ${after} for a replica instead of ${before}.`,
    }) ||
      (gains(({ scenario }) => scenario.spec.replication?.stall !== undefined) && {
        key: "writeLatency",
        text: "Each write waits for a replica.",
      }),
    compare({
      key: "utilization",
      read: ({ candidate }) => candidate.underLoad?.utilisation,
      format: (share) => formatPercent(share!, 2),
      describe: (after, before) => `Peak utilization rises from ${before} to ${after}.`,
    }),
    compare({
      key: "cost",
      read: ({ row }) => row.infrastructure,
      format: (amount) => formatRoughMoney(amount!, chosen.candidate.scenario.prices.currency),
      describe: (after, before) => `The cost rises from ${before} to ${after} a year.`,
    }),
  );
}

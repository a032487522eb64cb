// What to say about the values that a result does not depend on, and which of its verdicts they put in doubt.

import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { forTerminal, type Message, say, seeFlag, toText } from "../../input/format/messages/message.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { groupBy, sumBy, unique } from "../../kernel/collections.js";
import { getRecoveryTargetForDisruption, listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { nameInput } from "../../scenario/statedInputs.js";
import type { StatedValue } from "../../scenario/statedValues.js";
import { asksAboutSiteLoss } from "../siteLoss/planRecovery.js";
import type { UnusedInput } from "../unusedInputs/findUnusedInputs.js";

/** Returns the key of a value within its cluster, or the id of a default. */
const getKey = ({ path }: StatedValue): string =>
  path
    .slice(path[0] === "stack" ? 3 : Number(path[0] === "defaults"))
    .join(".")
    .replace(/^operations\./, "");

/** The times that are part of the outage after a server fails, and of that after a site is lost. */
const SERVER_OUTAGE_TIME =
  /^(detection|takeover|failover|restartTime|startTime|fencing\.(delay|action)|volume\.(attach|detach))$|failures\.[^.]+\.detection$|failures\.application\.(repair|mttr)$/;
const SITE_OUTAGE_TIME = /^recovery\.(detect|declare|steps\.[^.]+\.takes)$/;
const LAG = /^(replication|recovery)\.lag$/;

const WHOLE_SITE_KEY = /^(recovery\.(people|startRate)|ransomware\.(contain|rebuildFirstTier|check))$/;
const ONLY_FOR_WHOLE_SITE = say`only the plan for a whole site reads it${forTerminal(" (see hasim plan vms.csv --survive site,ransomware)")}`;

export const isServerOutageTime = (value: StatedValue): boolean => SERVER_OUTAGE_TIME.test(getKey(value));

/** Lists the objectives that a stated time would miss by itself, if it applied. */
export function listObjectivesMissedBy(value: StatedValue, { objectives, spec }: Scenario): string[] {
  const key = getKey(value);
  const { data: time } = distributionSchema.safeParse(value.value);
  if (time === undefined) return [];
  const { mean } = buildDistribution(time);
  const exceeds = (limit: number | undefined): boolean => limit !== undefined && mean > limit;
  const { rto, rpo, availability, lostPlaces = [], rtoFrom } = objectives;
  if (LAG.test(key)) return listRtoRpoTargets(rpo).some(({ seconds }) => exceeds(seconds)) ? ["rpo"] : [];
  const isSiteTime = SITE_OUTAGE_TIME.test(key) && lostPlaces.length > 0;
  if (!isSiteTime && !isServerOutageTime(value)) return [];
  const classes = isSiteTime ? (["zone", "region"] as const) : (["node", "application"] as const);
  const isTimed = rtoFrom !== "declaration" || !/(detect|detection|declare)$/.test(key);
  const failuresPerYear = sumBy(spec.classes[0]?.modes ?? [], ({ life }) => YEAR / life.mean);
  const allowed = isSiteTime || availability === undefined ? undefined : ((1 - availability) * YEAR) / failuresPerYear;
  return [
    ...(isTimed && classes.some((of) => exceeds(getRecoveryTargetForDisruption(rto, of))) ? ["rto"] : []),
    ...(exceeds(allowed) ? ["availability"] : []),
  ];
}

/** Returns the usual reason that a value has no effect, if it has one. It completes "because…". */
function findReason(key: string, scenario: Scenario): Message | undefined {
  const { platform, spec, stack } = scenario;
  if (key === "prices.exchange") return "no price in dollars is left to convert";
  if (key === "hosts.powerPrice")
    return say`the power of a server is not stated${forTerminal(" (such as --host power=450W)")}`;
  if (key.startsWith("prices.")) return "that item is not on the bill";
  if (/^(drill|experiment)\./.test(key)) return say`only ${forTerminal("hasim drill", "a drill")} reads it`;
  if (WHOLE_SITE_KEY.test(key)) return ONLY_FOR_WHOLE_SITE;
  if (key === "recovery.leadTime") return "no target or total rests on a wait for new servers";
  if (key.startsWith("recovery.") && !asksAboutSiteLoss(scenario))
    return say`nothing is recovered at another site${seeFlag("--recovery-strategy")}`;
  if (key === "needs.siteLossEvery") return say`no total counts the loss of the site${seeFlag("--downtime-cost")}`;
  if (/^needs\.data\.(dailyChange|link|reduction)$/.test(key) && !asksAboutSiteLoss(scenario))
    return say`no data goes to another site${seeFlag("--survive")}`;
  if (key === "needs.data.dailyChange" && scenario.needs?.data?.writeRate) return "the write rate sizes the link";
  if (key === "minHosts") return "it limits only the number of hosts that hasim chooses";
  if (stack) return undefined;
  if (key === "needs.data.restoreRate") return "no modeled failure needs a restore from backup";
  if (key.endsWith("detection") && platform)
    return say`the settings of ${formatPlatformName(platform.name)} determine the detection time${forTerminal(` (see hasim models platforms.${platform.name})`)}`;
  if (key === "fencing.action" || key === "fencing.delay") return "no failover of a server here waits for it";
  if (key === "mttr" && platform)
    return `${formatPlatformName(platform.name)} brings a server back in its own time. It only selects the price of support`;
  if (key === "failures.os.repair")
    return say`no OS crash takes the default time (${forTerminal("--mtbf", "the stated MTBF")} replaces those crashes)`;
  if (key === "crews") return "no repair has to wait for another";
  if (key === "restartTime" && spec.classes.every(({ modes }) => modes.every(({ name }) => name !== "application")))
    return say`no application crashes are modeled (${forTerminal("--mtbf", "the stated MTBF")} replaces them)`;
  return undefined;
}

/** Returns the scenario of the cluster that a value belongs to, or else the whole one. */
function findCluster({ path }: StatedValue, scenario: Scenario): Scenario {
  const own = path[0] === "stack" && scenario.stack?.members.find(({ name }) => name === path[2])?.own;
  return own && own.kind === "cluster" ? own.scenario : scenario;
}

/** Returns the path that all of these begin with. */
function findCommonPath([first, ...others]: readonly StatedValue[]): readonly string[] {
  const end = first!.path.findIndex((key, i) => others.some(({ path }) => path[i] !== key));
  return end < 0 ? first!.path : first!.path.slice(0, end);
}

const MAX_NAMES = 4;

/**
 * Describes dropped values as unused inputs, one for each section and reason.
 * @param general the reason for those that have none of their own.
 */
export function explainDroppedValues(
  dropped: readonly StatedValue[],
  scenario: Scenario | undefined,
  general: string,
): UnusedInput[] {
  const explain = (value: StatedValue): Message =>
    (scenario && findReason(getKey(value), findCluster(value, scenario))) ?? general;
  return [...groupBy(dropped, (value) => `${value.path[0]} ${toText(explain(value))}`).values()].map((same) => {
    const [first, ...others] = same.map(({ name }) => name);
    const more =
      others.length > MAX_NAMES ? [...others.slice(0, MAX_NAMES - 1), `${others.length - MAX_NAMES + 1} more`] : others;
    return {
      field: findCommonPath(same).join("."),
      name: first!,
      ...(others.length > 0 && { qualifier: say`(like ${joinMessages(more.map(nameInput), ", ")})` }),
      ...(getKey(same[0]) === "mttr" && scenario?.platform && { unaffected: "the downtime" }),
      isProbed: true,
      value: "",
      reason: explain(same[0]),
      target: undefined,
      wouldMiss: unique(same.flatMap((value) => (scenario ? listObjectivesMissedBy(value, scenario) : []))),
    };
  });
}

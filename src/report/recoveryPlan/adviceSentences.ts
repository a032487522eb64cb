// What holds up the recovery of a whole site, what would fix that, and what to measure.

import { qualifyDefault } from "../../cluster/restoreTime.js";
import { formatInteger, formatNumber, formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { HOUR } from "../../input/units/timeConstants.js";
import type { InputToMeasure, RecoveryFix, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { describeDefaultName } from "../format/defaultLabels.js";
import { capitalize } from "../format/labels.js";
import { covers, describeRestoreRate, formatRate, nameTiers } from "./recoveryWords.js";

const BOTTLENECK_NAMES = { restore: "restore speed", link: "the link", starts: "the rate of starts", people: "people" };

const REMEDIES = { restore: "a faster restore", people: "more people", starts: "faster starts" };

/** Whether a tier misses its RTO after an event however far the shared limits are raised. Those are then not the whole cause. */
function missesAtAnyLimit({ tiers, ransomware, fixes = [] }: SiteRecovery, event: RecoveryFix["event"]): boolean {
  const helped = fixes.flatMap((fix) => (fix.event === event ? fix.meets : []));
  const fixed = event === "site" ? ["steps", "dependency"] : ["steps", "containment", "link"];
  return (event === "site" ? tiers : ransomware!.tiers).some(
    ({ name, obstacles }) => !helped.includes(name) && obstacles.some((one) => fixed.includes(one)),
  );
}

const formatPeople = (count: number): string => (count === 1 ? "1 person" : `${formatInteger(count)} people`);
const formatStarts = (perSecond: number): string => `${formatNumber(perSecond * HOUR)} an hour`;

/** Names the limits that a fix raises, and their new values. */
function nameLimits({ restoreRate, people, startRate }: RecoveryFix): Record<"names" | "values", string> {
  const names = flattenAndDropFalsy(
    !!restoreRate && BOTTLENECK_NAMES.restore,
    !!people && BOTTLENECK_NAMES.people,
    !!startRate && BOTTLENECK_NAMES.starts,
  );
  const values = flattenAndDropFalsy(
    !!restoreRate && formatRate(restoreRate),
    !!people && formatPeople(people),
    !!startRate && formatStarts(startRate),
  );
  return { names: joinWithAnd(names), values: joinWithAnd(values) };
}

const describeSaving = ({ currency }: SiteRecovery, { savingPerYear }: RecoveryFix): string =>
  `save ${formatRoughMoney(savingPerYear, currency)} a year, before its own price`;

/** Names a bottleneck with the limits that remove it, and says which RTOs they meet, or else what they save. */
export function describeFix(plan: SiteRecovery, fix: RecoveryFix): string {
  const { event, meets } = fix;
  const { names, values } = nameLimits(fix);
  const lead = plan.survive?.[1] ? `For ${event === "site" ? `the ${plan.lostPlace}` : event}, the` : "The";
  if (!meets[0]) return `${lead} bottleneck is ${names}: ${values} would ${describeSaving(plan, fix)}.`;
  const helped = plan.tiers[1] ? ` of ${nameTiers(meets.map((name) => ({ name })))}` : "";
  return missesAtAnyLimit(plan, event)
    ? `${lead} bottleneck${helped} is ${names}: ${values} would meet ${meets[1] ? "their RTOs" : "its RTO"}.`
    : `${lead} bottleneck is ${names}: ${values} would meet the RTO${helped}.`;
}

/** Describes the fixes that make the plan cheaper. The conclusion has named those that also meet a target. */
export const listSavings = (plan: SiteRecovery): string[] =>
  plan.fixes?.flatMap((fix) => {
    if (!fix.meets[0]) return describeFix(plan, fix);
    return fix.savingPerYear >= 1 ? `Having ${nameLimits(fix).values} would also ${describeSaving(plan, fix)}.` : [];
  }) ?? [];

/** Names the bottleneck of each event that no fix names. */
export function listBottlenecks(plan: SiteRecovery, events = plan.survive ?? []): string[] {
  return events.flatMap((event) => {
    const bottleneck = event === "site" ? plan.bottleneck : plan.ransomware?.bottleneck;
    if (
      !bottleneck ||
      bottleneck === "steps" ||
      bottleneck === "link" ||
      plan.fixes?.some((fix) => fix.event === event)
    )
      return [];
    const limit = {
      restore: describeRestoreRate(plan.restoreRate),
      people: `${formatInteger(plan.people!)} at a time`,
      starts: formatStarts(plan.startRate!),
    }[bottleneck];
    const finding = missesAtAnyLimit(plan, event)
      ? `${REMEDIES[bottleneck]} (today ${limit}) would shorten the recovery, but meet no further RTO.`
      : `the bottleneck is ${BOTTLENECK_NAMES[bottleneck]} (${limit}).`;
    if (event === "ransomware") return `After ransomware, ${finding}`;
    return covers(plan, "ransomware") ? `After a lost ${plan.lostPlace}, ${finding}` : capitalize(finding);
  });
}

/** How to find out the value of a preset, where that is not to measure it. */
const TASKS: Readonly<Record<string, string>> = {
  "backup.restoreRate": "Time a restore",
  "recovery.dailyChange": "Measure the daily change",
  "recovery.people": "Count the people on call",
  "ransomware.contain": "Rehearse containing an attack",
  "ransomware.rebuildFirstTier": "Rehearse rebuilding the directory",
  "ransomware.check": "Time checking a restored system",
  "ransomware.dwell": "Estimate an attacker's dwell time",
  "ransomware.every": "Estimate the time between attacks",
  "ransomware.destroysBackups": "Estimate the chance that an attack destroys the backups",
};

export const nameInput = ({ what, preset }: InputToMeasure): string =>
  preset === "settings.declaration.takes" ? "time to declare by rule" : describeDefaultName(what);

/** Says what an assumed input decides, as the object of that verb. */
export function describeStake({ decides, costPerYear, ends }: InputToMeasure, { currency }: SiteRecovery): string {
  const [first, second] = ends;
  return {
    targets: `${ends.some(({ missed }) => missed === 0) ? "whether the" : "how many"} targets can be met`,
    cost: `${formatRoughMoney(costPerYear, currency)} a year`,
    time: `${formatRoughDuration(Math.abs(first!.recoveryTime - second!.recoveryTime))} of the recovery`,
  }[decides];
}

/** Says what to measure, and why. Default: the input that matters most. */
export function describeWhatToMeasure(plan: SiteRecovery, input = plan.toMeasure?.[0]): string | undefined {
  if (!input) return undefined;
  const isStep = /^(?:recovery\.(?:steps|pilot-light|de|manual)|settings\.|operations\.)/.test(input.preset);
  const task = TASKS[input.preset] ?? (isStep ? "Test a failover" : `Measure the ${nameInput(input)}`);
  return `${task} ${input === plan.toMeasure![0] ? "first" : "too"} (assumed${isStep ? ` ${nameInput(input)}` : ""}: ${input.assumed}${qualifyDefault(input.preset)}): it decides ${describeStake(input, plan)}.`;
}

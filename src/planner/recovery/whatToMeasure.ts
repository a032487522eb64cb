// A one-at-a-time sensitivity analysis of the plan for a whole site.

import { dataRateSchema, eventRateSchema } from "../../input/document/quantityFieldSchemas.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import { isSuccessRate } from "../../input/presets/bestAndWorstCase.js";
import { formatPresetValue, type Preset } from "../../input/presets/catalog.js";
import { getPreset } from "../../input/presets/defaultsTracker.js";
import { summarizePresetValue } from "../../input/presets/summarizePresetValue.js";
import { sumBy } from "../../kernel/collections.js";
import type { InputToMeasure, SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import { listArgumentsForDefault } from "../../scenario/argumentsForDefault.js";
import type { RecoveredSystem, RecoveryTier } from "../../study/siteLoss/tiers/recoveryTier.js";
import { leavesCleanCopy } from "./chooseCleanCopy.js";
import { decideRecovery, type RecoveryDecision, type RecoveryQuestion } from "./decideRecovery.js";
import { judgeTiers } from "./judgeTiers.js";
import type { RecoveryTerms } from "./recoveryTerms.js";

const RESTORE_RATE = "backup.restoreRate";
/** The presets that usually matter most. They are tried first. */
const LIKELIEST = [RESTORE_RATE, "recovery.dailyChange", "recovery.people", "recovery.startRate"];
/** The presets that a recovery from ransomware shares with that from a lost site. */
const SHARED = [...LIKELIEST, "backup.takes"];
/** No further input is tried once the searches have had this many tiers in all. */
const MAX_WORK = 100_000;
/** Setting up a tier counts as this many. */
const WORK_PER_TIER = 50;

/** Gives a tier the defaults of other terms, where it has those of its own. */
function withDefaultsOf(tier: RecoveryTier, own: RecoveryTerms, other: RecoveryTerms): RecoveryTier {
  const { start, backup } = tier;
  const [assumed, dailyChange] = [own, other].map(({ scenario }) => scenario.spec.backup.dailyChange);
  const vary = (system: RecoveredSystem): RecoveredSystem =>
    system.backup && system.backup.dailyChange === assumed
      ? { ...system, backup: { ...system.backup, dailyChange } }
      : system;
  return {
    ...tier,
    systems: assumed === dailyChange ? tier.systems : tier.systems.map(vary),

    start: start.mean === own.scenario.spec.takeover.law.mean ? other.scenario.spec.takeover.law : start,
    backup: backup.takes === own.backup.takes ? { ...backup, takes: other.backup.takes } : backup,
  };
}

/** Plans again with another value for a preset. Returns undefined if that contradicts the question. */
function decideWith(question: RecoveryQuestion, preset: string, value: unknown): RecoveryDecision | undefined {
  // Once it is measured, the rate also replaces the usual spread of a restore.
  if (preset === RESTORE_RATE) return decideRecovery(question, { restoreRate: dataRateSchema.parse(value) });
  const terms = question.terms.withPreset(preset, value);
  if (!terms) return undefined;
  const tiers = question.site.tiers.map((tier) => withDefaultsOf(tier, question.terms, terms));
  return decideRecovery({ ...question, terms, site: { ...question.site, tiers } });
}

function summarize({
  protection,
  ransomware,
  copies,
  cost,
}: RecoveryDecision): Omit<InputToMeasure["ends"][number], "value"> {
  const { simulator, pricing, speed } = protection;
  const ofSite = judgeTiers(simulator, protection, pricing.link, speed).map(({ outcome }) => outcome);
  const attacked = (ransomware.isTarget ? ransomware.tiers : []).map((tier, i) => {
    const { back } = ransomware.simulate({})(i);
    const missed = Number(!back.isWithin(tier.rto)) + Number(!leavesCleanCopy(copies.chosen, tier, tier.rpo));
    return { recoveryTime: back.required, missed };
  });
  return {
    costPerYear: cost,
    missed: ofSite.filter(({ verdict }) => verdict === "missed").length + sumBy(attacked, ({ missed }) => missed),
    recoveryTime: Math.max(...(attacked[0] ? attacked : ofSite).map(({ recoveryTime }) => recoveryTime)),
  };
}

/** Says briefly what is assumed, and how to state it. */
function describeValue(
  input: AssumedDefault,
  { id }: Preset,
  value: unknown,
): Pick<InputToMeasure, "assumed" | "setWith"> {
  const median: unknown = Object(value).lognormal?.p50;
  const written = formatPresetValue(value);
  // The mean of a long tail, and the time between two starts, are not what anyone would measure.
  if (median || eventRateSchema.safeParse(value).success)
    return { assumed: median ? `typically ${median}` : written, setWith: ["--set", `${id}=${written}`] };
  return {
    assumed: summarizePresetValue({ value }) ?? input.value,
    setWith: listArgumentsForDefault(input, value, true),
  };
}

/**
 * Plans again at both ends of each assumed input, and ranks those that change anything: first by whether all targets can be met,
 * then by how many can, by the cost, and by the time of the recovery.
 */
export function findWhatToMeasure(
  question: RecoveryQuestion,
  decision: RecoveryDecision,
  assumptions: readonly AssumedDefault[],
): Required<Pick<SiteRecovery, "toMeasure" | "notVaried">> {
  const { catalog, survive } = question.terms;
  const matters = ({ preset, low }: AssumedDefault): boolean =>
    low !== undefined &&
    // Timing a restore settles its spread too, and the return to a rebuilt site is not planned.
    !/^(?:backup\.restore$|recovery\.failback)/.test(preset) &&
    (preset.startsWith("ransomware.")
      ? survive.includes("ransomware")
      : survive.includes("site") || SHARED.includes(preset));
  const rank = ({ preset }: AssumedDefault): number => [...LIKELIEST, preset].indexOf(preset);
  const inputs = [...new Map(assumptions.filter(matters).map((one) => [one.preset, one])).values()].sort(
    (a, b) => rank(a) - rank(b),
  );
  const work = sumBy(Object.values(decision.byPlace), (one) => one.work) + WORK_PER_TIER * question.site.tiers.length;
  const skipped = inputs.splice(Math.max(1, Math.floor(MAX_WORK / (2 * work))));
  const present = summarize(decision);
  const ranked = inputs.map((input) => {
    const preset = getPreset(catalog, input.preset);
    const ends = [preset.low, preset.high].map((value) => {
      const other = decideWith(question, preset.id, value);
      return { value: formatPresetValue(other ? value : preset.value), ...(other ? summarize(other) : present) };
    });
    const findSpan = (key: keyof typeof present): number => Math.abs(ends[0]![key] - ends[1]![key]);
    const flips = ends.some(({ missed }) => (missed === 0) !== (present.missed === 0));
    const isHighFurther =
      (["missed", "costPerYear", "recoveryTime"] as const)
        .map((key) => Math.abs(ends[1]![key] - present[key]) - Math.abs(ends[0]![key] - present[key]))
        .reduce((first, next) => first || next) > 0;
    const result: InputToMeasure = {
      what: input.what,
      preset: preset.id,
      ...describeValue(input, preset, preset.value),
      tryWith: describeValue(input, preset, isHighFurther ? preset.high : preset.low).setWith,
      decides: flips || findSpan("missed") > 0 ? "targets" : findSpan("costPerYear") >= 1 ? "cost" : "time",
      costPerYear: findSpan("costPerYear"),
      ends,
    };
    return {
      result,
      scores: [
        Number(flips),
        Number(result.decides === "targets"),
        // One test measures a time, but not a success rate.
        isSuccessRate(preset.id) ? 0 : findSpan("missed"),
        Math.floor(result.costPerYear),
        findSpan("recoveryTime"),
      ],
    };
  });
  return {
    toMeasure: ranked
      .filter(({ scores }) => scores.some(Boolean))
      .sort((a, b) => b.scores.map((score, i) => score - a.scores[i]!).find(Boolean) ?? 0)
      .map(({ result }) => result),
    notVaried: skipped.map(({ what }) => what),
  };
}

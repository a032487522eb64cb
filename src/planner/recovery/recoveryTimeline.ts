import { range, sumBy, unique } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";
import type { RecoveryTier } from "../../study/siteLoss/tiers/recoveryTier.js";
import { countSystems, orderByUrgency, sumTierBytes } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { SimulatedTier, TierPortion } from "../../study/siteLoss/tiers/tierSimulator.js";

type GetTier = (tier: number) => SimulatedTier;

/** Lists the systems of a tier with the part of its data, and the number of its systems, up to and including each. */
function accumulate(tier: RecoveryTier) {
  let bytes = 0;
  let systems = 0;
  return tier.systems.map((system) => {
    const from = { part: bytes / sumTierBytes(tier) || 0, systems };
    [bytes, systems] = [bytes + system.count * system.bytes, systems + system.count];
    return { system, from, to: { part: Math.min(1, bytes / sumTierBytes(tier) || 0), systems } };
  });
}

/** The progress of all tiers together has about this many points. */
const PROGRESS_POINTS = 60;
/** The share of losses in which a system is back by its early time. */
const EARLY_SHARE = 0.1;

/** Traces when each number of systems is back. */
export function traceProgress(tiers: readonly RecoveryTier[], getTier: GetTier): SiteRecovery["progress"] {
  const total = sumBy(tiers, countSystems);
  const points = tiers.flatMap((tier, i) => {
    const all = countSystems(tier);
    const rows = accumulate(tier);
    const steps = Math.min(all, Math.ceil((PROGRESS_POINTS * all) / total) + 2);
    return range(steps).map((step) => {
      const [before, systems] = [step, step + 1].map((done) => Math.round((all * done) / steps)) as [number, number];
      const { from, to, system } = rows.find((row) => row.to.systems >= systems)!;
      const part = from.part + ((to.part - from.part) * (systems - from.systems)) / system.count;
      const { back } = systems === all ? getTier(i) : getTier(i).sampleUpTo({ systems, part });
      return { count: systems - before, early: back.getQuantile(EARLY_SHARE), late: back.required };
    });
  });
  const [early, late] = (["early", "late"] as const).map((key) => {
    let systems = 0;
    return points
      .toSorted((a, b) => a[key] - b[key])
      .map((point) => {
        systems += point.count;
        return { systems, time: point[key] };
      });
  });
  const findTime = (curve: typeof early, systems: number) => curve!.find((point) => point.systems >= systems)!.time;
  return unique([...early!, ...late!].map(({ systems }) => systems))
    .sort((a, b) => a - b)
    .map((systems) => ({ systems, early: findTime(early, systems), late: findTime(late, systems) }));
}

/** Mean times are interpolated between two systems if those of the one halfway are within this many seconds. */
const INTERPOLATION_ERROR = 5;
/** The same tolerance, as a share of the time. */
const RELATIVE_ERROR = 1e-4;

/** Finds the mean times of growing portions of a tier. For long stretches they are linear in its data, or in its systems. */
function listMeanTimes(
  { sampleUpTo }: SimulatedTier,
  portions: readonly TierPortion[],
): Record<"loaded" | "back", number[]> {
  const sample = memoize((at: number) => {
    const { loaded, back } = sampleUpTo(portions[at]!);
    return { loaded: loaded.mean, back: back.mean };
  });
  /** Lists the times after `low`, up to and including `high`. */
  const list = (key: "loaded" | "back", low: number, high: number): number[] => {
    const first = sample(low)[key];
    const last = sample(high)[key];
    const middle = (low + high) >> 1;
    if (high - low === 1) return [last];
    const interpolate = (by: keyof TierPortion, at: number): number =>
      first +
      (last - first) * ((portions[at]![by] - portions[low]![by]) / (portions[high]![by] - portions[low]![by]) || 0);
    const linear = (["part", "systems"] as const).find(
      (by) =>
        Math.abs(interpolate(by, middle) - sample(middle)[key]) <=
        Math.max(INTERPOLATION_ERROR, RELATIVE_ERROR * first),
    );
    return linear
      ? range(high - low, low + 1).map((at) => interpolate(linear, at))
      : [...list(key, low, middle), ...list(key, middle, high)];
  };
  const listAll = (key: "loaded" | "back"): number[] => [sample(0)[key], ...list(key, 0, portions.length - 1)];
  return { loaded: listAll("loaded"), back: listAll("back") };
}

/**
 * Lists each system with the mean times at which work on it begins and ends, in that order. Its `priority` puts the most urgent tier
 * first, although the restore of a later one may begin before it. Restored tiers keep the order of their restores.
 */
export function listRunbookSteps(tiers: readonly RecoveryTier[], getTier: GetTier): SiteRecovery["runbook"] {
  const steps = tiers.map((tier, i) => {
    const simulated = getTier(i);
    const rows = accumulate(tier);
    const startTime = simulated.getMeanStartTime();
    const { loaded, back } = listMeanTimes(simulated, [rows[0]!.from, ...rows.map(({ to }) => to)]);
    return rows.map(({ system: { name, count, bytes, maxBytes } }, at) => {
      const end = back[at + 1]!;
      const times = simulated.isRestored
        ? { start: loaded[at]!, loaded: loaded[at + 1]! }
        : { start: tier.failover ? 0 : end - startTime, loaded: null };
      return { tier: tier.name, name, count, bytes, isSizeAssumed: maxBytes !== undefined, ...times, end };
    });
  });
  const restored = range(tiers.length)
    .filter((tier) => getTier(tier).isRestored)
    .sort((a, b) => steps[a]![0]!.start - steps[b]![0]!.start);
  const order = orderByUrgency(tiers).flatMap((tier) => [...restored.slice(0, restored.indexOf(tier) + 1), tier]);
  return unique(order)
    .flatMap((tier) => steps[tier]!)
    .map((step, i) => ({ ...step, priority: i + 1 }))
    .sort((a, b) => a.start - b.start);
}

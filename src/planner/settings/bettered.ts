import { listSubsets } from "../../kernel/collections.js";
import { getOrCompute, remembered } from "../../kernel/remembered.js";
import { type Candidate, withWay } from "../candidates/candidates.js";
import { totalCost } from "../candidates/moreSizes.js";
import { AS_IT_IS, both, type Way } from "../candidates/variants/way.js";
import type { Document } from "../document.js";
import { findCluster } from "../environment/cluster.js";
import { boundTotalCost, choosePractices } from "../environment/variants.js";
import { type Judgement, judge, misfits, priceOf, type Terms, without } from "../evaluation/judge.js";
import { cautious, type Gauge } from "../evaluation/measure.js";
import type { Asked } from "../question.js";
import type { Setting } from "./setting.js";
import { SETTINGS } from "./settings.js";

/**
 * How many of the cheapest candidates that tuning may help are tried. More are tried with an RTO per class, some of
 * which only multi-site designs can meet.
 */
const MOST = { atOnce: 4, byClass: 10 } as const;

/** Returns the context if the constraints allow settings to be tuned, and undefined otherwise. */
export const settingsOpen = (asked: Asked): Asked | undefined =>
  asked.needs.constraints?.settings === false ? undefined : asked;

/** The candidates, with the plan context if settings may be tuned. */
interface Open {
  readonly candidates: readonly Candidate[];
  readonly gauge: Gauge;
  readonly asked?: Asked | undefined;
}

/** The objectives that each kind of setting can help to meet. */
const MENDS = { data: ["rpo"], downtime: ["availability", "rto"] } as const;

/**
 * Returns the best candidate when settings may be tuned. It tries the cheapest few whose cost bound is below the best
 * untuned total and that either miss only objectives that a setting can help, or have outages that cost more than a
 * setting. If a single RTO is missed, a quick assessment must confirm the fix, because a setting that is barely enough
 * is unreliable.
 */
export function bettered({ candidates, gauge, asked }: Open, terms: Terms, best: Judgement | null): Judgement | null {
  if (!asked) return best;
  let found = best;
  const tried = new Set<string>();
  const limit = typeof terms.objectives.rto === "object" ? MOST.byClass : MOST.atOnce;
  const byPrice = candidates
    .filter(({ plain }) => !plain)
    .map((candidate) => ({ candidate, floor: boundTotalCost(candidate, terms) }))
    .sort((a, b) => a.floor - b.floor);
  for (const { candidate, floor } of byPrice) {
    const most = found ? totalCost(found, terms) : Number.POSITIVE_INFINITY;
    if (floor >= most) break;
    // Tuning is always tried on the best candidate, however many cheaper ones were tried.
    const isBest = best !== null && candidate === findCluster(best.candidate);
    if (tried.size >= limit && !isBest) continue;
    // More nodes or another repair contract help only availability.
    const isRepaired = terms.objectives.availability !== undefined;
    const cluster = isRepaired ? candidate.id : `${candidate.architecture} ${candidate.settings}`;
    if (tried.has(cluster) && !isBest) continue;
    const open = worthSetting(asked, candidate, gauge, terms, most);
    if (!open) continue;
    tried.add(cluster);
    const { plain, settings } = open;
    const isTimed =
      typeof terms.objectives.rto === "number" && plain.misses.some(({ objective }) => objective === "rto");
    const judged = (settings: readonly Setting[]) => {
      const one = settled(asked, candidate, terms, settings);
      return one ? judge(gauge, choosePractices(gauge, one, terms), terms, isTimed ? "short" : "thorough") : plain;
    };
    const one = fewest(settings, judged, terms);
    if (one && totalCost(one, terms) < most) found = one;
  }
  return found;
}

/**
 * Returns the untuned assessment and the settings that may fix all its misses for less than `max` per year; undefined
 * if there are none.
 */
function worthSetting(asked: Asked, candidate: Candidate, gauge: Gauge, terms: Terms, most: number) {
  const open = SETTINGS.filter((setting) => settled(asked, candidate, terms, [setting]));
  const costWith = (setting: Setting) => boundTotalCost(settled(asked, candidate, terms, [setting])!, terms);
  if (open.every((setting) => costWith(setting) >= most)) return undefined;
  const all = settled(asked, candidate, terms, open);
  if (!all || !mendAll(open, misfits(candidate, terms))) return undefined;
  const variant = choosePractices(gauge, candidate, terms);
  if (!mendAll(open, judge(gauge, variant, without(terms, "rto"), "thorough").misses)) return undefined;
  // Lower bound: the outage cost with all settings applied, plus the infrastructure cost with none.
  const best = choosePractices(gauge, all, terms);
  const { total: least } = priceOf(best, gauge.measure(best), terms);
  if (cautious(least) - all.infrastructure + candidate.infrastructure >= most) return undefined;
  const plain = judge(gauge, variant, terms, "thorough");
  const helping = open.filter((setting) => mayHelp(setting, plain, terms));
  if (!mendAll(helping, plain.misses)) return undefined;
  const limit = plain.feasible ? Math.min(most, totalCost(plain, terms)) : most;
  const settings = helping.filter((setting) => costWith(setting) < limit);
  return settings.length === 0 ? undefined : { plain, settings };
}

/** Whether every missed objective can be helped by one of these settings. */
function mendAll(settings: readonly Setting[], misses: Judgement["misses"]): boolean {
  const mended: readonly string[] = settings.flatMap(({ helps }) => MENDS[helps]);
  return misses.every(({ objective }) => mended.includes(objective));
}

/**
 * Applies all the settings, then removes those that are not needed, most expensive first (backward elimination).
 * Returns null if all together are not enough.
 */
function fewest(
  settings: readonly Setting[],
  judged: (settings: readonly Setting[]) => Judgement,
  terms: Terms,
): Judgement | null {
  let best = judged(settings);
  let kept = settings;
  if (!best.feasible) return null;
  for (const setting of settings.toReversed()) {
    const others = kept.filter((one) => one !== setting);
    const without = judged(others);
    if (!without.feasible || totalCost(without, terms) > totalCost(best, terms)) continue;
    best = without;
    kept = others;
  }
  return best;
}

/** Whether a setting addresses a missed objective or a priced loss. */
function mayHelp({ helps }: Setting, { misses }: Judgement, terms: Terms): boolean {
  const mends: readonly string[] = MENDS[helps];
  const isPaid = helps === "data" ? terms.dataLossCost !== undefined : terms.downtimeCost > 0 || terms.slaCredit;
  return isPaid || misses.some(({ objective }) => mends.includes(objective));
}

/** Tuned candidates, by untuned candidate and label. */
const known = remembered((_: Candidate) => new Map<string, Candidate | undefined>(), new WeakMap());

/** Returns a candidate with these settings applied; undefined if none of them changes anything. */
function settled(asked: Asked, plain: Candidate, terms: Terms, settings: readonly Setting[]): Candidate | undefined {
  const way = settings.reduce((so, setting): Way => {
    const document: Document = { ...asked.document, ...plain.changes, ...so.changes };
    const more = setting.on({ asked, terms, candidate: plain, document });
    return more ? both(so, more) : so;
  }, AS_IT_IS);
  if (way.words === null) return undefined;
  return getOrCompute(known(plain), way.words, () => withWay(asked, plain, way));
}

/** Returns a candidate with every applicable setting applied; undefined if none applies. */
export const withAllSettings = (asked: Asked, plain: Candidate, terms: Terms): Candidate | undefined =>
  settled(asked, plain, terms, SETTINGS);

/** Returns a candidate with every combination of the applicable settings. */
export function withAnySettings(asked: Asked, plain: Candidate, terms: Terms): Candidate[] {
  const open = SETTINGS.filter((setting) => settled(asked, plain, terms, [setting]));
  return listSubsets(open).flatMap((settings) => settled(asked, plain, terms, settings) ?? []);
}

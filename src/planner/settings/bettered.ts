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
 * So many purchases are tried with other settings, the cheapest of those that these may help; more where times are asked by class, of which
 * some are kept only by designs between sites.
 */
const MOST = { atOnce: 4, byClass: 10 } as const;

/** The question where settings may be changed; undefined where it says that they stay. */
export const settingsOpen = (asked: Asked): Asked | undefined =>
  asked.needs.constraints?.settings === false ? undefined : asked;

/** What can be bought, and the question where settings may be changed as well. */
interface Open {
  readonly candidates: readonly Candidate[];
  readonly gauge: Gauge;
  readonly asked?: Asked | undefined;
}

/** What settings of each kind may mend. */
const MENDS = { data: ["rpo"], downtime: ["availability", "rto"] } as const;

/**
 * The best there is, if settings may be changed as well: of what costs less to have than the best as it stands, the cheapest few that miss
 * nothing but what a setting may mend, or whose outages cost more than one. Where one recovery time for all is missed a short look has
 * to tell: a setting that is only just enough is none to rely on.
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
    // Whether a setting pays on the best purchase is checked however many cheaper ones were tried.
    const isBest = best !== null && candidate === findCluster(best.candidate);
    if (tried.size >= limit && !isBest) continue;
    // More nodes and another repair contract mend nothing but the availability.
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

/** A purchase as it stands, and the settings that may mend all that it misses for less than `most` a year; undefined where none do. */
function worthSetting(asked: Asked, candidate: Candidate, gauge: Gauge, terms: Terms, most: number) {
  const open = SETTINGS.filter((setting) => settled(asked, candidate, terms, [setting]));
  const costWith = (setting: Setting) => boundTotalCost(settled(asked, candidate, terms, [setting])!, terms);
  if (open.every((setting) => costWith(setting) >= most)) return undefined;
  const all = settled(asked, candidate, terms, open);
  if (!all || !mendAll(open, misfits(candidate, terms))) return undefined;
  const variant = choosePractices(gauge, candidate, terms);
  if (!mendAll(open, judge(gauge, variant, without(terms, "rto"), "thorough").misses)) return undefined;
  // With all that can be set its outages cost the least, and without any of it it is cheapest to have.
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

/** Is there a setting among these for each thing that is missed? */
function mendAll(settings: readonly Setting[], misses: Judgement["misses"]): boolean {
  const mended: readonly string[] = settings.flatMap(({ helps }) => MENDS[helps]);
  return misses.every(({ objective }) => mended.includes(objective));
}

/** All that may help; of these whatever can be left out again, the dearest first. Null where all of them together are not enough. */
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

/** Is it for something that is missed, or that costs money? */
function mayHelp({ helps }: Setting, { misses }: Judgement, terms: Terms): boolean {
  const mends: readonly string[] = MENDS[helps];
  const isPaid = helps === "data" ? terms.dataLossCost !== undefined : terms.downtimeCost > 0 || terms.slaCredit;
  return isPaid || misses.some(({ objective }) => mends.includes(objective));
}

/** Purchases with what was set on them, by the words for it. */
const known = remembered((_: Candidate) => new Map<string, Candidate | undefined>(), new WeakMap());

/** A purchase with these settings; undefined where none of them means anything to it, or is not so already. */
function settled(asked: Asked, plain: Candidate, terms: Terms, settings: readonly Setting[]): Candidate | undefined {
  const way = settings.reduce((so, setting): Way => {
    const document: Document = { ...asked.document, ...plain.changes, ...so.changes };
    const more = setting.on({ asked, terms, candidate: plain, document });
    return more ? both(so, more) : so;
  }, AS_IT_IS);
  if (way.words === null) return undefined;
  return getOrCompute(known(plain), way.words, () => withWay(asked, plain, way));
}

/** A purchase with all that could be set on it at once; undefined where nothing could. */
export const withAllSettings = (asked: Asked, plain: Candidate, terms: Terms): Candidate | undefined =>
  settled(asked, plain, terms, SETTINGS);

/** A purchase with all that could be set on it, in every combination. */
export function withAnySettings(asked: Asked, plain: Candidate, terms: Terms): Candidate[] {
  const open = SETTINGS.filter((setting) => settled(asked, plain, terms, [setting]));
  return listSubsets(open).flatMap((settings) => settled(asked, plain, terms, settings) ?? []);
}

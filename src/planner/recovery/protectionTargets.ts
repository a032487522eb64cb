// The options and the deadlines that the targets of some tiers leave. A target that nothing meets is approached as closely as it can be.

import { range } from "../../kernel/collections.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import type { HaDrChoice } from "../../results/planChoiceSchemas.js";
import { includesDr } from "../designs/haDrChoice.js";
import { listFastest, type Problem } from "../portfolio/portfolio.js";
import type { ProtectionOffer } from "./protectionOffer.js";
import { getStatedStrategy } from "./runningStandbys.js";
import { LEVELS, type TierOption } from "./tierOptions.js";

/** The targets of a site at one place. */
export interface PlaceTargets {
  /** The tiers that have any, the tightest RTO first. */
  readonly byUrgency: readonly number[];
  /** For each tier, whether some plan meets its RTO, and its RPO. */
  readonly attainable: readonly (readonly [rto: boolean, rpo: boolean])[];
  /** Returns for each offer the problem in which these tiers keep their targets. */
  pose(kept: readonly number[]): Problem<TierOption>[];
}

const NEVER = Number.POSITIVE_INFINITY;
/** If no design meets a target, those within this factor of the best come as close. */
const AS_CLOSE = 1.05;

/** Returns which of the four choices an option is. */
export function findChoice({ design, recovery }: TierOption): HaDrChoice {
  const hasDr = recovery.level > LEVELS.unprepared || recovery.tier.failover !== undefined;
  return design?.hasFailover ? (hasDr ? "both" : "ha") : hasDr ? "dr" : "neither";
}

/** Lists the options of a tier that have its stated strategy, and all that it has today. */
function listPermitted({ site, terms, pricing, options }: ProtectionOffer, tier: number): readonly TierOption[] {
  const own = pricing.tiers[tier]!;
  const today = site.applications?.today[tier] ?? "neither";
  const isStated =
    site.spanning?.has(own.name) ||
    (getStatedStrategy(own) !== undefined && !own.failover && terms.survive.includes("site"));
  const permitted = options[tier]!.filter(
    (option) =>
      (includesDr(findChoice(option)) || !(isStated || includesDr(today))) &&
      (option.design?.hasFailover || today === "neither" || today === "dr"),
  );
  return permitted.length > 0 ? permitted : options[tier]!;
}

/** Keeps the options whose local design meets a target, or else those that come closest. */
function keepMeeting(options: readonly TierOption[], objective: "rto" | "rpo", seconds: number): readonly TierOption[] {
  if (seconds === NEVER) return options;
  const meeting = options.filter(({ design }) => design!.judge(objective, seconds).verdict === "met");
  if (meeting.length > 0) return meeting;
  const measure = ({ design }: TierOption): number =>
    (objective === "rto" ? design!.findRecoveryTime(undefined) : design!.findDataLoss()) ?? NEVER;
  const least = Math.max(seconds, AS_CLOSE * Math.min(...options.map(measure)));
  return options.filter((option) => measure(option) <= least);
}

/** Keeps the options of a tier that meet its RPO. Unless the plan has the price of today's backups, a target needs a place for them. */
function keepOwnTargets(offer: ProtectionOffer, tier: number): readonly TierOption[] {
  const permitted = listPermitted(offer, tier).filter(({ recovery }) => !recovery.isAllOrNone);
  const least = Math.min(...permitted.map(({ recovery }) => recovery.dataLoss));
  const allowed = Math.max(least, offer.pricing.tiers[tier]!.rpo ?? Number.MAX_VALUE);
  const meeting = permitted.filter(({ recovery }) => recovery.dataLoss <= allowed);
  return keepMeeting(meeting, "rpo", offer.site.applications?.serverTargets[tier]?.rpo ?? NEVER);
}

/** Returns for each tier the tightest RTO for a failed server that it must meet, for itself or for those that depend on it. */
function propagateServerRtos({ site, pricing: { tiers } }: ProtectionOffer, kept: ReadonlySet<number>): number[] {
  const rtos = tiers.map((_, i) => (kept.has(i) ? site.applications?.serverTargets[i]?.rto : undefined) ?? NEVER);
  for (let i = tiers.length - 1; i >= 0; i--)
    for (const other of tiers[i]!.after) rtos[other] = Math.min(rtos[other]!, rtos[i]!);
  return rtos;
}

/**
 * Finds what the targets of a site can have at a place.
 * @param offers from the slowest way to decide to the fastest.
 */
export function resolveTargets(offers: readonly ProtectionOffer[]): PlaceTargets {
  const quickest = offers.at(-1)!;
  const { site, terms, pricing } = quickest;
  const { tiers } = pricing;
  const ofServer = site.applications?.serverTargets;
  // With neither a target nor a price to decide, the cheapest plan would prepare nothing.
  const isUndecided = tiers.every(({ rto, rpo, downtimeCost }) => (rto ?? rpo) === undefined && downtimeCost === 0);
  const needsPlace = (terms.needsPlace || isUndecided) && terms.survive.includes("site") && !site.applications;
  const findRto = (i: number): number => Math.min(tiers[i]!.rto ?? Number.MAX_VALUE, ofServer?.[i]?.rto ?? NEVER);
  const byUrgency = range(tiers.length)
    .filter(
      (i) => needsPlace || (tiers[i]!.rto ?? tiers[i]!.rpo ?? ofServer?.[i]?.rto ?? ofServer?.[i]?.rpo) !== undefined,
    )
    .sort((a, b) => findRto(a) - findRto(b));
  const getKnown = memoize((_: ProtectionOffer) => new Map<string, readonly TierOption[]>());
  const listAllowed = (offer: ProtectionOffer, kept: ReadonlySet<number>): (readonly TierOption[])[] =>
    propagateServerRtos(offer, kept).map((rto, i) =>
      getOrCompute(getKnown(offer), `${i} ${kept.has(i)} ${rto}`, () =>
        keepMeeting(kept.has(i) ? keepOwnTargets(offer, i) : listPermitted(offer, i), "rto", rto),
      ),
    );
  const rtos = tiers.map(({ rto }) => rto);
  const closest = listAllowed(quickest, new Set(byUrgency));
  const soonest = quickest.recover(listFastest(closest), rtos).listRequiredTimes();
  const isMetLocally = (tier: number, objective: "rto" | "rpo", seconds: number | undefined): boolean =>
    seconds === undefined || closest[tier]![0]!.design!.judge(objective, seconds).verdict === "met";
  const attainable = tiers.map(
    ({ rto = NEVER, rpo = NEVER }, i) =>
      [
        soonest[i]! <= rto &&
          [i, ...quickest.applications[i]!.awaited].every((one) => isMetLocally(one, "rto", ofServer?.[i]?.rto)),
        closest[i]![0]!.recovery.dataLoss <= rpo && isMetLocally(i, "rpo", ofServer?.[i]?.rpo),
      ] as const,
  );
  /** A slower way to decide must not come less close to a target for a failed server than the quickest. */
  const comesAsClose = (options: readonly TierOption[], i: number, rto: number): boolean =>
    rto === NEVER || !isMetLocally(i, "rto", rto) || options[0]!.design!.judge("rto", rto).verdict === "met";
  return {
    byUrgency,
    attainable,
    pose(listed) {
      const kept = new Set(listed);
      const deadlines = rtos.map((rto, i) =>
        rto === undefined || !kept.has(i) ? undefined : Math.max(rto, soonest[i]!),
      );
      const serverRtos = propagateServerRtos(quickest, kept);
      return offers
        .map((offer) => ({ portfolio: offer, options: listAllowed(offer, kept), deadlines }))
        .filter(({ options }) => options.every((own, i) => comesAsClose(own, i, serverRtos[i]!)));
    },
  };
}

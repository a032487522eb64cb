import { range, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import type { PurchasePlan, PurchaseSize } from "../../../results/purchaseSchema.js";

/** What a cluster must survive: the loss of its `spares` largest hosts, and that of any one of `zones`, if set. */
export interface Redundancy {
  readonly spares: number;
  readonly zones?: number | undefined;
  /** Asks only that everything runs: hosts may be completely full, and data may stay degraded. */
  readonly mayFill?: boolean;
  /** Lets the data stay degraded, but keeps the ceilings. */
  readonly mayDegrade?: boolean;
}

/** What the hosts of a size cost, and whether a first order for them fits the budget. */
export type SizeCosts = Pick<SizingSubject, "getCost" | "isAffordable">;

/** One size of a cluster, without the figures that follow from the prices of hosts. */
type SizeDowntime = Omit<PurchaseSize, "price" | "costPerYear" | "paysAbovePerMinute">;

/** A demand on one model of host: a load, the services of a pool, or an inventory. A factor is a multiple of today's demand. */
export interface SizingSubject {
  /** The hosts that carry today's demand while none is down. */
  readonly minimumHosts: number;
  /** Returns the fewest hosts for the load, a rule's spares and zones, a quorum and the storage; +Infinity if there is no such size. */
  countFloor(factor: number, rule: Redundancy): number;
  /** Returns the next larger size, if that is not one host more; undefined if there is none. */
  findNext?(hosts: number, factor: number): number | undefined;
  /** Whether a size meets the targets, or comes as close as any. */
  isEnough(hosts: number, factor: number): boolean;
  /** Returns the losses that the RTO and the RPO ask to survive, even if the spare is waived. */
  findRuleForRecovery?(): Redundancy;
  /** Whether a first order for this many hosts fits the budget. */
  isAffordable(hosts: number): boolean;
  /** Gives the downtime at today's demand, with patching. */
  assess(hosts: number): SizeDowntime;
  /** Returns the annual cost of the hosts, and the sampling error of that of downtime. */
  getCost(hosts: number): number;
  getCostError?(hosts: number): number;
  /** Whether the cost of downtime shows all that a spare is worth. */
  readonly isSpareWorthPriced: boolean;
  readonly hasQuorum?: boolean;
  /** The zones that the hosts are in, even if no rule asks to survive one. */
  readonly zones?: number | undefined;
  /** Further sizes to show. */
  readonly alsoShown?: readonly number[];
}

/** The size of a cluster, and its neighbors. */
export interface ChosenSize extends Pick<PurchasePlan, "hosts" | "minimumHosts" | "basis"> {
  readonly hostsForGrowth: number;
  /** The losses that it was chosen to survive. */
  readonly rule: Redundancy;
  /** From the smallest up. One of them has `hosts` hosts. */
  readonly sizes: readonly SizeDowntime[];
  /** Returns the hosts needed, spares and owned hosts included, for a factor. It never decreases. */
  countHosts(factor: number): number;
  /** Whether some hosts can lose one at a factor, if the others may then be full. */
  hasSpare(hosts: number, factor: number): boolean;
  /** What waiving the spare would give, if downtime has a price and that meets the same targets. */
  readonly withoutSpare?: ChosenSize | undefined;
}

/** What the user asks a cluster to survive. */
type RedundancyRequest = { readonly spares?: number | undefined; readonly zones?: number | undefined };

/** The most sizes that a target, or the cost of downtime, can add to a rule. */
const MAX_EXTRA = 30;
/** The search for the lowest cost ends after this many sizes in a row that are no better. A quorum gains from every second host. */
const PATIENCE = 2;

/**
 * Chooses the size of a cluster: enough to lose the largest host and, with zones, any zone, and more if a target needs it.
 * A price of downtime adds the hosts that pay and fit the budget, and never takes the spare away.
 * @param firstFactor the demand that the size must carry until a later order could arrive.
 */
export function chooseSize(subject: SizingSubject, request: RedundancyRequest, firstFactor: number): ChosenSize {
  const chosen = sizeForRule(subject, request, firstFactor);
  const { downtimeCostPerYear, meetsTarget } = findChosenSize(chosen);
  const isAskedFor = request.spares !== undefined || request.zones !== undefined;
  if (downtimeCostPerYear === null || isAskedFor || !subject.isSpareWorthPriced) return chosen;
  const waived = sizeForRule(subject, { spares: 0 }, firstFactor);
  const losesTarget = meetsTarget === true && !findChosenSize(waived).meetsTarget;
  return losesTarget ? chosen : { ...chosen, withoutSpare: waived };
}

/** Returns the figures of the size that was chosen. */
export const findChosenSize = ({ sizes, hosts }: Pick<ChosenSize, "sizes" | "hosts">): SizeDowntime =>
  sizes.find((size) => size.hosts === hosts)!;

function sizeForRule(subject: SizingSubject, request: RedundancyRequest, firstFactor: number): ChosenSize {
  const { countFloor, minimumHosts } = subject;
  const assess = memoize(subject.assess);
  const { spares = 1 } = request;
  const isWaived = spares === 0;
  const forRecovery = isWaived ? subject.findRuleForRecovery?.() : undefined;
  const safe: Redundancy = { spares, zones: isWaived ? undefined : request.zones };
  const findNext = (hosts: number, factor: number) => (subject.findNext ? subject.findNext(hosts, factor) : hosts + 1);
  const addSizes = (hosts: number, count: number, factor: number): number =>
    range(count).reduce((size) => findNext(size, factor) ?? size, hosts);
  const findEnough = (first: number, factor: number): number | undefined => {
    let hosts: number | undefined = first;
    for (let i = 0; i < MAX_EXTRA && hosts !== undefined; i++, hosts = findNext(hosts, factor))
      if (!Number.isFinite(hosts) || subject.isEnough(hosts, factor)) return hosts;
    return undefined;
  };
  const countForTarget = (factor: number, rule: Redundancy, extra = 0): number => {
    const floor = Math.max(countFloor(factor, rule), forRecovery ? countFloor(factor, forRecovery) : 0);
    if (!Number.isFinite(floor)) return floor;
    const first = addSizes(floor, extra, factor);
    // Surviving the loss of a zone takes many more hosts at once.
    const withZones = () => Math.max(first, countFloor(factor, { ...rule, zones: subject.zones }));
    return findEnough(first, factor) ?? findEnough(withZones(), factor) ?? addSizes(withZones(), MAX_EXTRA, factor);
  };
  const getTotal = (hosts: number) => subject.getCost(hosts) + assess(hosts).downtimeCostPerYear!;
  const isCheaper = (hosts: number, other: number): boolean =>
    getTotal(hosts) + (subject.getCostError?.(hosts) ?? 0) + (subject.getCostError?.(other) ?? 0) < getTotal(other);
  const isPriced = assess(countForTarget(1, safe)).downtimeCostPerYear !== null;
  const isAffordable = (rule: Redundancy, extra = 0) => subject.isAffordable(countForTarget(firstFactor, rule, extra));
  const findCheapest = (rule: Redundancy): { rule: Redundancy; extra: number; hosts: number } => {
    let best = { rule, extra: 0, hosts: countForTarget(1, rule) };
    for (let extra = 1, last = best.hosts; isPriced && Number.isFinite(last) && extra <= MAX_EXTRA; extra++) {
      const hosts = countForTarget(1, rule, extra);
      const cannotPay = subject.getCost(hosts) >= getTotal(best.hosts);
      if (cannotPay || hosts > addSizes(best.hosts, PATIENCE, 1)) break;
      const losesTarget = assess(best.hosts).meetsTarget === true && !assess(hosts).meetsTarget;
      if (hosts > last && !losesTarget && isCheaper(hosts, best.hosts) && isAffordable(rule, extra))
        best = { rule, extra, hosts };
      last = hosts;
    }
    return best;
  };
  const paysToSurviveZone = (inZones: Redundancy): boolean => {
    // The ceiling leaves room that would pass for a free spare, so the rules are compared on full hosts.
    const [hosts, without] = [inZones, safe].map((rule) => findCheapest({ ...rule, mayFill: true }).hosts);
    return Number.isFinite(hosts) && isCheaper(hosts!, without!) && isAffordable(inZones);
  };
  const inZones = isPriced && subject.zones && !isWaived && !safe.zones && { spares, zones: subject.zones };
  const { rule, extra, hosts: today } = findCheapest(inZones && paysToSurviveZone(inZones) ? inZones : safe);
  const countHosts = memoize((factor: number) =>
    factor > 1 ? Math.max(today, countForTarget(factor, rule, extra)) : today,
  );
  const grown = countHosts(firstFactor);
  const safeHosts = countFloor(1, safe);
  const hosts = Number.isFinite(grown) ? grown : today;
  const shown = [...range(3).map((count) => countFloor(1, { spares: count, mayFill: true })), safeHosts, today, hosts]
    .concat(subject.alsoShown ?? [])
    .filter(Number.isFinite);
  return {
    ...{ hosts, hostsForGrowth: hosts - today, minimumHosts, rule, countHosts },
    hasSpare: (count, factor) => count >= countFloor(factor, { spares: 1, mayFill: true }),
    basis: today === safeHosts ? explainFloor(subject, safe) : today === countForTarget(1, safe) ? "target" : "cost",
    sizes: unique([...shown, ...(hosts === Math.max(...shown) ? [addSizes(hosts, 1, 1)] : [])])
      .sort((a, b) => a - b)
      .map((size) => assess(size)),
  };
}

/** Says which part of a rule decides the number of hosts. */
function explainFloor({ countFloor, hasQuorum }: SizingSubject, { spares, zones }: Redundancy): ChosenSize["basis"] {
  const hosts = countFloor(1, { spares });
  if (zones && countFloor(1, { spares, zones }) > hosts) return "zone";
  if (hosts > countFloor(1, { spares, mayFill: true })) return "ceiling";
  if (spares === 0) return "waived";
  return hasQuorum && hosts === 2 * spares + 1 && countFloor(1, { spares: 0 }) <= spares ? "quorum" : "spare";
}

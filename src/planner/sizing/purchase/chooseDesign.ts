import { groupBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { RECOVERY_OBJECTIVES } from "../../../objectives/failures/failureRow.js";
import type { BudgetVerdict } from "../../../results/budgetSchema.js";
import type { HostDesign } from "../../../results/hostDesignSchema.js";
import type { PurchasePlan } from "../../../results/purchaseSchema.js";
import { buildPurchase, planOrders, priceHosts, scoreModel } from "./buildPurchase.js";
import { findChosenSize } from "./chooseSize.js";
import { type DesignVerdicts, judgeHostDesign, rankVerdicts } from "./hostFailures.js";
import { chooseWithinBudget } from "./purchaseBudget.js";
import type { PurchaseRequest } from "./purchaseRequest.js";
import { findFirstFactor } from "./scheduleOrders.js";
import type { SizedHosts, SizingContext } from "./sizeDesigns.js";
import { countHostsToRebuild } from "./storageRules.js";

/** A design with its verdicts and its rank. */
export interface JudgedHosts extends SizedHosts, DesignVerdicts, Pick<HostDesign, "isEligible" | "totalCost"> {
  /** Its cost until the horizon, with that of its downtime. */
  readonly score: number;
}

/** Judges a design and adds up its costs, once. */
export const judgeDesign = memoize((design: SizedHosts): JudgedHosts => {
  const { context, sized, kind } = design;
  const verdicts = judgeHostDesign(context, design);
  const meetsBoth =
    verdicts.verdict === "met" &&
    RECOVERY_OBJECTIVES.every((name) => verdicts.targets.some((one) => one.name === name));
  const { meetsTarget } = findChosenSize(sized);
  const isEligible = kind !== "pair" || ((context.request.witness ?? meetsBoth) && meetsTarget !== false);
  const orders = planOrders(sized, sized.terms);
  return { ...design, ...verdicts, isEligible, totalCost: orders.totalCost, score: scoreModel(sized, orders) };
}, new WeakMap());

/** Lower is better: eligible designs first, and of those the ones that miss the fewest targets. */
function rank({ isEligible, targets, sized }: JudgedHosts): number {
  const availability = findChosenSize(sized).meetsTarget === false ? "missed" : "met";
  const verdicts = [...targets.map(({ verdict }) => verdict), availability] as const;
  return rankVerdicts(verdicts) + (isEligible ? 0 : 2 * verdicts.length + 1);
}

/** Whether no design can rank higher, except by its cost. */
export const meetsEveryTarget = (design: JudgedHosts): boolean => rank(design) === 0;

const lacksPrice = ({ kind, arrayPrice }: SizedHosts): boolean => kind === "array" && arrayPrice === null;

const keepFirst = (designs: readonly JudgedHosts[], toKey: (design: JudgedHosts) => string): JudgedHosts[] =>
  [...groupBy(designs, toKey).values()].map(([first]) => first);

/** The design to buy. */
export interface DesignChoice {
  readonly chosen: JudgedHosts;
  readonly purchase: PurchasePlan;
  readonly budget: BudgetVerdict | undefined;
}

/** Chooses the cheapest design that meets the RTO, the RPO and the availability, within any budget. Returns undefined if none is eligible. */
export function chooseDesign(context: SizingContext, sized: readonly SizedHosts[]): DesignChoice | undefined {
  const ranked = sized.map((design) => judgeDesign(design)).sort((a, b) => rank(a) - rank(b) || a.score - b.score);
  if (!ranked[0]?.isEligible) return undefined;
  const best = ranked.filter((design) => rank(design) === rank(ranked[0]!));
  const affordable = chooseWithinBudget([best.map((design) => design.sized)], context.request);
  const chosen = best.find((design) => design.sized === affordable?.models[0]) ?? best[0]!;
  const ofQuotes = keepFirst([chosen, ...ranked.filter(({ isEligible }) => isEligible)], (design) => design.sized.name);
  // A second product is shown only if it does as well on the targets as any design.
  const isShown = (design: JudgedHosts) => design.context.request === context.request || best.includes(design);
  const shown = keepFirst(
    [chosen, ...ranked.filter(isShown)],
    (design) => `${design.kind} ${lacksPrice(design)} ${design.offer.fleet.spec.storage?.product}`,
  );
  const open = shown.filter((design) => best.includes(design));
  const array = open.find(lacksPrice) ?? open.find(({ kind }) => kind === "array");
  const rival = open.find((design) => design !== array);
  const purchase = {
    ...buildPurchase(
      ofQuotes.map((design) => (best.includes(design) ? design.sized : { ...design.sized, missesTargets: true })),
      chosen.sized,
    ),
    designs: shown.map((design) => describeDesign(context.request, design)),
    ...(array &&
      rival && {
        arrayBreakEven: {
          price: (array.arrayPrice ?? 0) + (rival.score - array.score) / array.arrays,
          array: shown.indexOf(array),
          rival: shown.indexOf(rival),
        },
      }),
  };
  return { chosen, purchase, budget: affordable?.verdict };
}

function classifyDiskFailure({ offer: { fleet }, sized, arrays }: SizedHosts): HostDesign["afterDiskFailure"] {
  const { storage } = fleet.spec;
  if (!storage) return arrays > 1 ? "failsOver" : "stops";
  if (storage.width === 1) return "losesData";
  if (storage.profile?.interval) return "failsOver";
  const { storage: share = 0 } = fleet.measureUtilization(sized.hosts, 1).utilization;
  const fewest = fleet.storage ? fleet.countHostsToRebuild() : countHostsToRebuild(storage);
  return sized.hosts >= fewest && share <= (storage.profile?.rebuildsUpTo ?? 1) ? "rebuilds" : "degraded";
}

function describeDesign({ storage, zones = 1 }: PurchaseRequest, design: JudgedHosts): HostDesign {
  const { kind, sized, hasWitness, arrays, arrayPrice, totalCost, verdict, isEligible } = design;
  const { fleet } = design.offer;
  const { hosts, ownedHosts } = sized;
  const countHosts = (mayDegrade: boolean) =>
    fleet.countHosts(findFirstFactor(sized.terms), { ...sized.rule, mayDegrade });
  const fewer = kind === "hosts" && countHosts(false) === hosts ? Math.max(ownedHosts, countHosts(true)) : hosts;
  return {
    kind,
    product: storage === "san" || storage === "nas" ? storage : (fleet.spec.storage?.product ?? null),
    model: sized.name,
    hosts,
    zones,
    hasWitness,
    arrays,
    arrayPrice,
    price: priceHosts(sized, hosts).price,
    totalCost,
    afterDiskFailure: classifyDiskFailure(design),
    ...(fewer < hosts && { withoutRebuild: { hosts: fewer, price: priceHosts(sized, fewer).price } }),
    workloadsPerHost: Math.ceil(fleet.demand.count / Math.max(hosts, ownedHosts)),
    failureTable: design.tabulate(),
    verdict,
    isEligible,
  };
}

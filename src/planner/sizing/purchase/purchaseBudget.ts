import { createInputError } from "../../../input/diagnostics/inputError.js";
import { say } from "../../../input/format/messages/message.js";
import { formatMoneyAmount } from "../../../input/format/numbers.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { unique } from "../../../kernel/collections.js";
import type { Assessment } from "../../../results/assessmentSchema.js";
import type { BudgetVerdict } from "../../../results/budgetSchema.js";
import { mapScopes } from "../../../scenario/environment/scope.js";
import { adviseOneCurrency } from "../../../scenario/prices/exchangeRate.js";
import { type HostPrices, priceHosts, type SizedModel, scoreModel } from "./buildPurchase.js";
import type { SizeCosts } from "./chooseSize.js";
import type { Budget, PurchaseRequest } from "./purchaseRequest.js";
import { isRented } from "./scheduleOrders.js";

type Unpriced = BudgetVerdict["unpriced"][number];

/** Less than a cent. */
const ROUNDING = 0.005;

function findSpending(prices: HostPrices, hosts: number, { isYearly }: Budget): number {
  const { price, costPerYear } = priceHosts(prices, hosts);
  return isYearly ? costPerYear : price;
}

/** Prices the sizes of one model of host, and holds them against any budget. */
export const priceSizes = (prices: HostPrices, { budget }: Pick<PurchaseRequest, "budget">): SizeCosts => ({
  getCost: (hosts) => priceHosts(prices, hosts).costPerYear,
  isAffordable: (hosts) => !budget || findSpending(prices, hosts, budget) <= budget.amount + ROUNDING,
});

/** Lists the costs that a budget has to cover, but that a model's figure leaves out. An estimate includes the running costs. */
function listUnpriced(model: SizedModel, { models, budget, powerPrice }: PurchaseRequest): Unpriced[] {
  const { isYearly } = budget!;
  const quote = models.find(({ name, price }) => name === model.name && price);
  const isRent = isRented(model.items);
  const hasPower = quote?.watts === 0 || powerPrice?.amount === 0 || model.items.some(({ kind }) => kind === "power");
  const lacksRunningCosts = isYearly && quote !== undefined && !isRent;
  return flattenAndDropFalsy<Unpriced>(
    isRent && !isYearly && "rent",
    model.lacksArrayPrice && "array",
    !quote && Boolean(model.host?.gpus) && (isYearly || model.hosts > model.ownedHosts) && "gpus",
    lacksRunningCosts && !hasPower && "power",
    lacksRunningCosts && !quote.supportPerYear && "support",
  );
}

/** One model for each cluster. */
interface Combination {
  readonly models: readonly SizedModel[];
  readonly spending: number;
  readonly score: number;
}

/** Lists the Pareto front of spending and score, from the least spending to the best score. */
function listEfficientCombinations(offers: readonly (readonly SizedModel[])[], budget: Budget): Combination[] {
  let front: Combination[] = [{ models: [], spending: 0, score: 0 }];
  for (const models of offers) {
    const all = models.flatMap((model) => {
      const spending = findSpending(model, model.hosts, budget);
      const score = scoreModel(model);
      return front.map((one) => ({
        models: [...one.models, model],
        spending: one.spending + spending,
        score: one.score + score,
      }));
    });
    front = [];
    for (const one of all.sort((a, b) => a.spending - b.spending || a.score - b.score))
      if (one.score < (front.at(-1)?.score ?? Number.POSITIVE_INFINITY)) front.push(one);
  }
  return front;
}

/** Whether a budget rules out the combination with the lowest total cost. */
export const isLimitedByBudget = (offers: readonly (readonly SizedModel[])[], { budget }: PurchaseRequest): boolean =>
  budget !== undefined && listEfficientCombinations(offers, budget).at(-1)!.spending > budget.amount + ROUNDING;

/** The model to buy for each cluster, and the verdict on all of them together. */
interface BudgetChoice {
  readonly models: readonly SizedModel[];
  readonly verdict: BudgetVerdict;
}

/**
 * Chooses the models with the lowest total cost that are known to fit a budget, or else may fit it, or else come closest.
 * Returns undefined without a budget.
 * @param offers the models that each cluster can have. A model may be there in several sizes.
 * @throws InputError if the budget is in another currency.
 */
export function chooseWithinBudget(
  offers: readonly (readonly SizedModel[])[],
  request: PurchaseRequest,
): BudgetChoice | undefined {
  const { budget } = request;
  if (!budget) return undefined;
  const { amount, currency, isYearly } = budget;
  const other = offers.flat().find((model) => model.currency !== currency)?.currency;
  if (other)
    throw createInputError(
      "--budget",
      say`is in ${currency}, but the hosts are priced in ${other}; ${adviseOneCurrency([currency, other])}`,
    );
  const fits = ({ spending }: Combination): boolean => spending <= amount + ROUNDING;
  const priced = offers.map((models) => models.filter((model) => listUnpriced(model, request).length === 0));
  const all = listEfficientCombinations(offers, budget);
  const chosen = listEfficientCombinations(priced, budget).findLast(fits) ?? all.findLast(fits) ?? all[0]!;
  const unpriced = unique(chosen.models.flatMap((model) => listUnpriced(model, request)));
  return {
    models: chosen.models,
    verdict: {
      limits: isYearly ? "annualCost" : "firstOrder",
      amount,
      currency,
      cost: chosen.spending,
      unpriced,
      verdict: !fits(chosen) ? "missed" : unpriced.length > 0 ? "inconclusive" : "met",
    },
  };
}

function describeCost({ limits, amount, currency, cost, unpriced, verdict }: BudgetVerdict): string {
  const money = (value: number): string => formatMoneyAmount(value, currency);
  const spent = limits === "firstOrder" ? `the first order costs ${money(cost)}` : `${money(cost)} a year at this size`;
  if (verdict !== "inconclusive") return verdict === "met" ? spent : `${spent}, ${money(cost - amount)} over`;
  if (unpriced.includes("rent")) return "rented hosts have no price to buy; add /y to the budget";
  if (unpriced.includes("array")) return `${spent}, without the array; give its price in --array-price`;
  if (unpriced.includes("gpus")) return `${spent}, without the GPUs; give their host's price in --host`;
  const keys = unpriced.map((key) => (key === "power" ? "power=600W" : `support=900${currency}/y`));
  const ofPower = unpriced.includes("power") && currency !== "USD" ? ", and --power-price" : "";
  return `${spent}, without ${joinWithAnd(unpriced)}; give the host yours, as in ${keys.join(",")}${ofPower}`;
}

/** Returns the keys of a result that judge it, with the verdict on its budget if it has one. */
export function addBudgetVerdict(
  assessment: Assessment,
  budget: BudgetVerdict | undefined,
): { assessment: Assessment; budget?: BudgetVerdict } {
  if (!budget) return { assessment };
  const { limits, amount, currency, verdict } = budget;
  const limit = `${formatMoneyAmount(amount, currency)}${limits === "annualCost" ? " a year" : ""}`;
  const row = {
    name: "budget",
    asked: limit,
    limit,
    got: describeCost(budget),
    verdict,
    verdicts: mapScopes(() => verdict),
  };
  // An annual budget replaces that of the scenario.
  const others = assessment.targets.filter(({ name }) => name !== "budget" || limits === "firstOrder");
  return { assessment: { ...assessment, targets: [...others, row] }, budget };
}

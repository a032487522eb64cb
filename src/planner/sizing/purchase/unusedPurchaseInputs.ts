import type { ScenarioWarning } from "../../../cluster/scenarioSection.js";
import { describePriceDoubt } from "../../../importers/inventory/doubtfulPrices.js";
import type { InventoryCluster } from "../../../importers/inventory/inventoryTypes.js";
import {
  forTerminal,
  type Message,
  say,
  seeFlag,
  toText,
  toTypedText,
} from "../../../input/format/messages/message.js";
import { DOUBTFUL_INPUT_CODE, UNCHECKED_REQUIREMENT_CODE } from "../../../results/unusedInputWarnings.js";
import type { ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import { listStatedInputs, type StatedInputs } from "../../../scenario/statedInputs.js";
import { explainUnusedSimulationFields } from "../../../study/stack/stackInputs.js";
import {
  findUnusedInputs,
  type ReasonsForNoEffect,
  type UnusedInput,
} from "../../../study/unusedInputs/findUnusedInputs.js";
import type { HostModel, PurchaseRequest } from "./purchaseRequest.js";

/** The options of a purchase that may be without effect, with their flags. */
const FLAGS = {
  zones: "--zones",
  spares: "--spares",
  owned: "--owned",
  horizon: "--horizon",
  delivery: "--delivery",
  orderEvery: "--order-every",
  powerPrice: "--power-price",
  storage: "--storage",
  arrayPrice: "--array-price",
} as const satisfies Partial<Record<keyof PurchaseRequest, string>>;

/** Lists those options that a request sets, under paths such as `purchase.delivery`. */
export const listPurchaseInputs = (request: PurchaseRequest): StatedInputs =>
  Object.fromEntries(
    Object.entries(FLAGS).flatMap(([key, name]) => {
      const value = request[key as keyof typeof FLAGS];
      return value === undefined
        ? []
        : [[`purchase.${key}`, { name, value: typeof value === "object" ? "" : `${value}` }]];
    }),
  );

/** Explains the options that cannot affect a purchase. */
export function explainUnusedPurchaseOptions({ models }: PurchaseRequest, growth: number): ReasonsForNoEffect {
  const noLaterOrder = growth <= 0 && say`the demand does not grow, so there is no later order${seeFlag("--growth")}`;
  return {
    "purchase.delivery": noLaterOrder,
    "purchase.orderEvery": noLaterOrder,
    "purchase.powerPrice":
      !models.some(({ watts }) => watts) &&
      say`no quote says what a host draws${forTerminal(" (such as power=450W in --host)")}`,
  };
}

/** Explains the price of a server, if each model has its own. */
export function explainUnusedServerPrice({ models }: PurchaseRequest): ReasonsForNoEffect {
  const isQuoted = models.length > 0 && models.every(({ price }) => price) && "the host has its own price";
  return { "prices.server": isQuoted, "prices.instance": isQuoted };
}

/** Lists the inputs that cannot affect the purchase for an inventory. */
export const listUnusedInventoryInputs = (
  overrides: ScenarioOverrides | undefined,
  request: PurchaseRequest,
  { hosts }: InventoryCluster,
): UnusedInput[] =>
  findUnusedInputs(
    { ...listStatedInputs({}, overrides), ...listPurchaseInputs(request) },
    {
      standby: "every host runs workloads, and none stands by",
      "backup.in": "the hosts are sized without a recovery from the loss of their site",
      ...explainUnusedSimulationFields(false),
      ...explainUnusedPurchaseOptions(request, request.growth ?? 0),
      ...explainUnusedServerPrice(request),
      "purchase.owned":
        request.owned === "all" && hosts.length === 0 && "the inventory lists no hosts. Give their number instead",
    },
  );

/**
 * Lists the inputs that cannot affect a result which only says whether the present clusters are N+1.
 * @param reason why it plans no purchase.
 */
export function listInputsUnusedByCheck(
  overrides: ScenarioOverrides | undefined,
  request: PurchaseRequest,
  { hosts }: InventoryCluster,
  reason: Message,
): UnusedInput[] {
  const stated = { ...listStatedInputs({}, overrides), ...listPurchaseInputs(request) };
  const ofBudget = request.budget
    ? [{ field: "purchase.budget", name: "--budget", value: "", reason, target: "budget" }]
    : [];
  return findUnusedInputs(stated, {
    ...Object.fromEntries(
      // The defaults of hosts enter the check too.
      Object.keys(stated).map((field) => [field, !/^defaults\.hosts\b/.test(field) && reason]),
    ),
    "platform.name": false,
    "purchase.storage":
      hosts.every(({ storageBytes }) => !storageBytes) && "the inventory lists no storage in its hosts",
  }).concat(ofBudget);
}

/** Turns the doubts about some files into warnings. A doubted price of a chosen model makes the answer inconclusive. */
export function warnOfTables(
  doubts: readonly Message[],
  models: readonly HostModel[],
  chosen: readonly (string | undefined)[],
): ScenarioWarning[] {
  const { price, priceDoubt } = models.find((model) => model.priceDoubt && chosen.includes(model.name)) ?? {};
  if (!price || !priceDoubt) return warnOfDoubts(doubts);
  return [
    { code: UNCHECKED_REQUIREMENT_CODE, ...toTypedText(describePriceDoubt({ price }, priceDoubt)) },
    ...warnOfDoubts(doubts.filter((text) => toText(text) !== priceDoubt.warning)),
  ];
}

/** Turns what is in doubt about a file into warnings. */
export const warnOfDoubts = (texts: readonly Message[]): ScenarioWarning[] =>
  texts.map((text) => ({ code: DOUBTFUL_INPUT_CODE, ...toTypedText(text) }));

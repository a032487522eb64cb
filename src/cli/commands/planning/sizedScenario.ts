// `--out` of a purchase: the recommended size as a scenario, with the rules that lead to it.

import { stringify } from "yaml";
import { createInputError } from "../../../input/diagnostics/inputError.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatForInput } from "../../../input/units/parseNumber.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { Flags } from "../../../jobs/question/flagValues.js";
import { toFlagName } from "../../../jobs/requests/purchaseOptions.js";
import { omitUndefined, sumBy, unique } from "../../../kernel/collections.js";
import type { BudgetVerdict } from "../../../results/budgetSchema.js";
import type { PurchasePlan } from "../../../results/purchaseSchema.js";
import { isMapping, readBlock, type ScenarioFields } from "../../../scenario/scenarioFields.js";
import { MAX_STACK_SERVICES } from "../../../scenario/stack/stackSchema.js";
import { writeOutputFile } from "../../outputs/outputFiles.js";
import { printWarning } from "../../terminal/inputWarnings.js";

/** The options that still apply to the hosts of each kind of scenario. Those of a pool are written after their overhead. */
const KEPT_OPTIONS = {
  load: ["host", "license", "powerPrice", "budget", "owned", "spares", "zones", "delivery", "orderEvery", "from"],
  pools: ["spares", "maxUtilization", "zones", "delivery", "orderEvery", "from"],
  inventory: ["delivery", "orderEvery", "from"],
};

/** What was asked and answered. */
interface Sizing {
  readonly flags: Flags;
  /** One for each cluster or pool that was sized by itself. */
  readonly purchases: readonly PurchasePlan[];
  readonly budget?: BudgetVerdict | undefined;
  /** The parts of the question that the document lacks. */
  readonly omitted?: readonly string[];
}

const toPercent = (share: number): string => `${Number((100 * share).toPrecision(12))}%`;

/** Writes a scenario for `run`, from which `capacity` gets the same size again, and names what it cannot hold. */
export function writeSizedScenario(
  file: string,
  document: ScenarioFields,
  kind: keyof typeof KEPT_OPTIONS,
  { flags, purchases, budget, omitted = [] }: Sizing,
): void {
  const [purchase] = purchases;
  const ofBudget = budget && kind !== "load" ? exportBudget(budget, purchases) : {};
  const growsElsewhere = kind === "inventory" && purchases.some(growsBeyondPool);
  // Such pools would seem to need no later order. Their minHosts covers the growth until the first could arrive.
  const omitsGrowth =
    growsElsewhere && Object.values(readBlock(document.stack).pools!).every((pool) => readBlock(pool).minHosts);
  const rules = omitUndefined({
    ...(purchase?.growth &&
      !omitsGrowth && { growth: toPercent(purchase.growth), horizon: `${formatForInput(purchase.horizon / YEAR)}y` }),
    ...(kind === "inventory" && findPoolRules(purchases)),
    ...Object.fromEntries(KEPT_OPTIONS[kind].map((name) => [name, flags[toFlagName(name)]])),
    ...ofBudget,
  });
  const whole = { ...document, ...(Object.keys(rules).length > 0 && { purchase: rules }) };
  writeOutputFile(file, stringify(JSON.parse(JSON.stringify(whole))));
  const lacking = flattenAndDropFalsy(
    omitted,
    !ofBudget && "the budget",
    growsElsewhere && "the growth of disks, GPUs or pods",
    kind === "inventory" && averagesWaitingVms(purchases) && "that the availability target is for the average VM",
    kind === "inventory" && listOmittedRtos(document, purchases),
  );
  if (lacking.length > 0)
    printWarning({
      code: "not-exported",
      text: `${file} leaves out ${joinWithAnd(lacking)}; --save keeps the whole question`,
    });
}

/** Names the RTOs that the hosts of an inventory were judged by, and that its stack does not have. */
function listOmittedRtos({ stack }: ScenarioFields, purchases: readonly PurchasePlan[]): string[] {
  const [service] = Object.values(readBlock(stack).services!);
  const { rto = {} } = readBlock(readBlock(service).objectives);
  const isKept = (key: string): boolean => !isMapping(rto) || key in rto || "default" in rto;
  const judged = purchases.flatMap(({ designs }) => designs![0]!.failureTable).filter((row) => row.rto);
  const classes = unique(judged.flatMap((row) => (isKept(row.class) ? [] : row.cause)));
  return classes.length > 0 ? [`the RTO for ${classes.join(", ")}`] : [];
}

/** Without a spare, some VMs wait for a host. An inventory is judged by its average VM, and a pool by each of its services. */
const averagesWaitingVms = (purchases: readonly PurchasePlan[]): boolean =>
  purchases.some(({ spares, sizes }) => spares === 0 && sizes.some(({ meetsTarget }) => meetsTarget !== null));

/** Whether later orders are for a resource that a pool does not have. */
const growsBeyondPool = ({ growth, limit, isLimitedByPods }: PurchasePlan): boolean =>
  growth > 0 && (limit === "storage" || limit === "gpus" || isLimitedByPods === true);

/** Returns the ceiling, the zones and the spares that the hosts of an inventory were sized with. */
const findPoolRules = (purchases: readonly PurchasePlan[]) => {
  const need = purchases.flatMap(({ needs = [] }) => needs).find(({ resource }) => resource !== "storage");
  const { zones } = purchases[0]!.designs![0]!;
  return {
    maxUtilization: need && toPercent(need.maxUtilization),
    zones: zones > 1 ? zones : undefined,
    spares: Math.min(...purchases.map(({ spares = 0 }) => spares)),
  };
};

/**
 * Returns the options that hold a pool to a budget. A pool has only an annual price, so a limit on the first order also needs
 * the price of a host. Returns undefined if the pool would not cost what the budget was judged by.
 */
function exportBudget(
  { limits, amount, currency, verdict }: BudgetVerdict,
  purchases: readonly PurchasePlan[],
): Record<string, string> | undefined {
  if (verdict === "inconclusive") return undefined;
  if (limits === "annualCost") return { budget: `${formatForInput(amount)} ${currency}/y` };
  const [host, other] = unique(purchases.map(priceHost));
  if (other || purchases.some(({ ownedHosts }) => ownedHosts > 0)) return undefined;
  return { budget: `${formatForInput(amount)} ${currency}`, host: host! };
}

/** Spreads the first order and its yearly costs over its hosts, in the notation of `--host`. */
function priceHost({ hosts, billOfMaterials, currency }: PurchasePlan): string {
  const perHost = (isYearly: boolean): string => {
    const lines = billOfMaterials.filter(({ after, years }) => after === 0 && (years !== null) === isYearly);
    const total = sumBy(lines, ({ quantity, unitPrice }) => quantity * unitPrice);
    return `${Math.floor((100 * total) / hosts) / 100} ${currency}`;
  };
  return `price=${perHost(false)},support=${perHost(true)}/y`;
}

/** @throws InputError if the scenario of an inventory has more workloads than a scenario can have. */
export function rejectOversizedStack({ stack }: ScenarioFields): void {
  const services = sumBy(Object.values(readBlock(stack).services ?? {}), (service) => readBlock(service).count ?? 1);
  if (services > MAX_STACK_SERVICES)
    throw createInputError(
      "--out",
      `a scenario holds at most ${MAX_STACK_SERVICES} workloads, not ${services}; remove the flag`,
    );
}

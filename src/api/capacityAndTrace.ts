import type { Inventory, LoadHistory } from "../importers/inventory/inventoryTypes.js";
import { LOAD_PURCHASE_OPTIONS, type LoadPurchaseOptions } from "../jobs/requests/loadOptions.js";
import type { InventoryCapacityOptions } from "../jobs/requests/purchaseOptions.js";
import { PURCHASE_OPTION_NAMES, type PurchaseOptions } from "../jobs/requests/purchaseOptions.js";
import { parseStartDate } from "../jobs/requests/startDate.js";
import { sizeJob } from "../jobs/size.js";
import { isObject } from "../kernel/collections.js";
import { isStackPlanRequest } from "../planner/request/planRequest.js";
import { toAnsweredResult } from "../report/shortAnswer/summarizeOutcome.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { SimulationEventTrace } from "../study/drill/traceTrialOrOutage.js";
import type { CapacityPlanResult, InventoryCapacityResult, PoolCapacityResult } from "./answeredResults.js";
import {
  createArgumentError,
  isBoolean,
  isIntegerFrom,
  isText,
  parseScenarioWithDesign,
  requireStringOverrides,
  type ScenarioInput,
  throwAsScenarioError,
  toPlanRequest,
  toScenarioText,
  type Validator,
  validateOptions,
} from "./argumentValidation.js";
import { loadPresetCatalog } from "./presetCatalog.js";
import { selectStackService } from "./selectStackService.js";
import { selectTrace } from "./selectTrace.js";

/** The options of `capacity` for a single cluster. */
export interface CapacityOptions extends LoadPurchaseOptions {
  /** Spreads the nodes over this many zones, whose outages then count. At least 2. */
  readonly zones?: number;
  /** The start date, such as "2027-01-15". Each step then has a calendar date. */
  readonly from?: string;
}

/**
 * Works out how many nodes a growing demand needs for an availability target, and from when, as `hasim capacity` does.
 * For a stack, it works out how many hosts each pool needs: N+1, N+2 and so on. Only that result has the key `pools`.
 * For an inventory of VMs or pods, use `planPurchase`.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem, including a missing demand.
 * @example
 * const services = [{ demand: "4000/s", capacityPerNode: "500/s", growth: "25%" }];
 * const { steps } = capacity({ needs: { services, horizon: "3y", objectives: { availability: "99.95%" } } });
 */
export function capacity<Scenario extends { readonly stack: object }>(
  scenario: Scenario,
  overrides?: ScenarioOverrides,
  options?: PurchaseOptions,
): PoolCapacityResult;
export function capacity<Scenario extends { readonly needs: object; readonly stack?: undefined }>(
  scenario: Scenario,
  overrides?: ScenarioOverrides,
  options?: CapacityOptions,
): CapacityPlanResult;
export function capacity(
  scenario: ScenarioInput,
  overrides?: ScenarioOverrides,
  options?: CapacityOptions | PurchaseOptions,
): CapacityPlanResult | PoolCapacityResult;
export function capacity(
  scenario: ScenarioInput,
  overrides: ScenarioOverrides = {},
  options: CapacityOptions | PurchaseOptions = {},
): CapacityPlanResult | PoolCapacityResult {
  const isStack = isStackPlanRequest({ ...toPlanRequest({}, {}), text: toScenarioText(scenario) });
  const stated: Record<string, unknown> = {};
  const { unjudgedTargets, ...request } = toPlanRequest(scenario, overrides, "capacity", ({ path, values }) => {
    const name = path.replace(/^purchase\./, "");
    const isOption = (isStack ? PURCHASE_OPTION_NAMES : [...LOAD_PURCHASE_OPTIONS, "zones", "from"]).includes(name);
    if (isOption) stated[name] = name === "host" ? values : name === "zones" ? Number(values[0]) : values[0];
    return isOption;
  });
  if (isStack) {
    const purchase = { ...stated, ...validateOptions(options, PURCHASE_VALIDATORS) };
    return toAnsweredResult(
      throwAsScenarioError(() => sizeJob({ kind: "poolCapacity", scenario: request, purchase, unjudgedTargets })),
    );
  }
  const validators = Object.fromEntries(LOAD_PURCHASE_OPTIONS.map((name) => [name, PURCHASE_VALIDATORS[name]]));
  const all = {
    ...(validators as Record<keyof LoadPurchaseOptions, Validator>),
    zones: isIntegerFrom(2),
    from: isText,
  };
  const { zones, from, ...purchase } = {
    ...validateOptions<CapacityOptions>(stated, all),
    ...validateOptions(options as CapacityOptions, all),
  };
  const dateAfter = from === undefined ? undefined : throwAsScenarioError(() => parseStartDate(from, "options.from"));
  return toAnsweredResult(
    throwAsScenarioError(() =>
      sizeJob({ kind: "capacity", scenario: request, zones, dateAfter, purchase, unjudgedTargets }),
    ),
  );
}

const isScalar = (value: unknown): boolean => typeof value === "string" || typeof value === "number";

const OWN_VALIDATORS: Readonly<Record<string, Validator>> = {
  host: [(value) => [value].flat().every(isText[0]), "a string or a list of strings"],
  quotes: [(value) => Array.isArray(value) && value.every(isObject), "the result of parseQuotesFile"],
  measuredUse: isBoolean,
  from: isText,
};
export const PURCHASE_VALIDATORS = Object.fromEntries(
  PURCHASE_OPTION_NAMES.map((name) => [name, OWN_VALIDATORS[name] ?? [isScalar, "a string or a number"]]),
) as Record<keyof PurchaseOptions, Validator>;

/**
 * Checks whether each cluster of an inventory is N+1, and plans what to buy, as `hasim capacity` does for such a file.
 * @param inventory the result of `parseCapacityFile`.
 * @param overrides scenario fields by path, such as "objectives.availability", "downtimeCost" or "mtbf". Default: none.
 * @throws ScenarioError listing every problem.
 * @example
 * const inventory = await parseCapacityFile({ name: "vms.csv", bytes: readFileSync("vms.csv") });
 * const { purchase } = planPurchase(inventory, {}, { host: "cores=64,memory=1TB,price=$34k", growth: "10%" });
 */
export function planPurchase(
  inventory: Inventory | LoadHistory | undefined,
  overrides: ScenarioOverrides = {},
  options: InventoryCapacityOptions = {},
): InventoryCapacityResult {
  if (inventory?.kind !== "inventory")
    throw createArgumentError("inventory", "must be an inventory from parseCapacityFile");
  const purchase = validateOptions(options, { ...PURCHASE_VALIDATORS, cluster: isText });
  const scenario = { catalog: loadPresetCatalog(), overrides: requireStringOverrides(overrides) };
  return toAnsweredResult(
    throwAsScenarioError(() => sizeJob({ kind: "inventoryCapacity", inventory, scenario, purchase })),
  );
}

/** Selects what `trace` shows. By default, that is the first simulated outage. */
export interface TraceOptions {
  /** The simulation run, or the trial of an experiment, counted from 1. Default: the first with such an outage. */
  readonly run?: number;
  /** The number of the outage within the run, counted from 1, or the longest. */
  readonly outage?: number | "longest";
  /** Considers only outages with this cause, such as "hardware". */
  readonly cause?: string;
  /** For a stack, the cluster to trace. It is simulated without its dependencies. */
  readonly service?: string;
}

/**
 * Returns the event log of one simulated outage of a cluster, or of one trial of its `experiment:`, as
 * `hasim trace --json` does.
 * @param overrides fields of the cluster by path, as text. Default: none.
 * @throws ScenarioError listing every problem, or if there is no such outage.
 * @example
 * const { story } = trace({ architecture: "active-passive" }, {}, { cause: "hardware" });
 */
export function trace(
  scenario: ScenarioInput,
  overrides: ScenarioOverrides = {},
  options: TraceOptions = {},
): SimulationEventTrace {
  const [isCount, count] = isIntegerFrom(1);
  const { run, outage, cause, service } = validateOptions(options, {
    run: [isCount, count],
    outage: [(value) => value === "longest" || isCount(value), `"longest" or ${count}`],
    cause: isText,
    service: isText,
  });
  return throwAsScenarioError(() => {
    const text = toScenarioText(scenario);
    const cluster = service === undefined ? text : selectStackService(text, "scenario", service, "options.service");
    if (cluster === undefined) throw createArgumentError("options.service", "applies only to a stack");
    const query = parseScenarioWithDesign(cluster, overrides, "select one of its clusters with the option service");
    return selectTrace(query, { replication: run, outage, origin: cause, prefersFailover: false }).trace;
  });
}

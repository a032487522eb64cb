import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import { omitUndefined } from "../../kernel/collections.js";
import type { PlanRequest } from "../../planner/request/planRequest.js";
import { isStackPlanRequest } from "../../planner/request/planRequest.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { statesLoad } from "../../scenario/gpuJob/gpuServers.js";
import { withUsualGpus } from "../../scenario/gpuJob/usualGpus.js";
import { withUsualDesign } from "../../scenario/safeguards/namedDesign.js";
import type { PurchaseOptions } from "../requests/purchaseOptions.js";
import { PURCHASE_OPTION_NAMES, toFlagName } from "../requests/purchaseOptions.js";
import { parseStartDate } from "../requests/startDate.js";
import type { SizeRequest } from "../size.js";
import type { Flags } from "./flagValues.js";
import { parseIntegerFlag } from "./flagValues.js";
import type { QuestionTables } from "./questionTables.js";
import { selectModel } from "./selectModel.js";

/**
 * Returns the job that answers for `capacity`, if the subject is a training job. Its size follows from its GPUs, and `run` says how many spares it needs.
 * @param peek returns the contents of the scenario.
 */
export function findJobForTraining(flags: Flags, peek: () => object): "run" | "plan" | undefined {
  if ((flags.demand ?? flags["capacity-per-node"]) !== undefined) return undefined;
  const document = peek();
  const { gpus = flags.gpus } = withUsualGpus(document, { architecture: String(flags.arch ?? "") });
  if ((gpus === undefined && !("gpus" in document)) || statesLoad(document)) return undefined;
  const { budget, growth } = { ...Object(Object(document).purchase), ...omitUndefined(flags) };
  return (budget ?? growth) === undefined ? "run" : "plan";
}

/** @throws InputError if a purchase is asked for more than one region. */
export function rejectSeveralRegions(flags: Flags): void {
  if (flags.regions !== undefined && parseIntegerFlag("--regions", flags.regions, 1) > 1)
    throw createInputError(
      "--regions",
      "hasim capacity sizes the cluster of one region; use --zones, or hasim plan for several regions",
    );
}

/**
 * Chooses what to size: the hosts of an inventory, the pools of a stack, or the nodes for a load.
 * @throws InputError if a flag does not apply to that subject.
 */
export function createSizeRequest(stated: Flags, read: QuestionTables, scenario: PlanRequest): SizeRequest {
  const { flags, tables } = selectModel(stated, read);
  const { inventory, history, account } = tables;
  const common = { account, unjudgedTargets: flags.unjudgedTargets as SizeRequest["unjudgedTargets"] };
  if (inventory) {
    rejectFlags(flags, [...LOAD_FLAGS, "arch", "nodes", "safeguards"], "an inventory");
    return {
      ...common,
      kind: "inventoryCapacity",
      inventory,
      scenario: omitPurchaseFields(scenario, "quorum.witness"),
      purchase: { ...readPurchaseFlags(flags, tables), cluster: flags.cluster as string | undefined },
    };
  }
  if (isStackPlanRequest(scenario)) {
    rejectFlags(
      flags,
      [...LOAD_FLAGS, "safeguards", "regions", "storage", "array-price", "measured-use", "extra-cost"],
      "the pools of a stack",
    );
    return {
      ...common,
      kind: "poolCapacity",
      scenario: omitPurchaseFields(scenario),
      purchase: readPurchaseFlags(flags, tables),
    };
  }
  rejectFlags(flags, ["extra-cost"], "a load");
  const unused = HOST_FLAGS.find((name) => flags[name] !== undefined);
  if (unused)
    throw createInputError(`--${unused}`, "applies only to an inventory or to the pools of a stack; remove it");
  if (!history && flags["load-unit"] !== undefined)
    throw createInputError("--load-unit", "applies only to a file with a history of load; remove it");
  if (history && flags["capacity-per-node"] === undefined)
    throw createInputError("--capacity-per-node", "is required, to turn the load of a history into nodes", "500/s");
  if (flags.scenario === undefined) requireLoad(flags);
  return {
    ...common,
    kind: "capacity",
    scenario:
      flags.scenario === undefined
        ? { ...scenario, overrides: withUsualDesign(scenario.overrides ?? {}, scenario.catalog) }
        : scenario,
    history,
    zones: flags.zones === undefined ? undefined : parseIntegerFlag("--zones", flags.zones, 2),
    dateAfter: flags.from === undefined ? undefined : parseStartDate(String(flags.from), "--from"),
    purchase: readPurchaseFlags({ ...flags, storage: undefined }, tables),
  };
}

/** The fields whose flags are options of the purchase here. */
const PURCHASE_FIELDS = ["service.spares", "service.maxUtilization", "needs.services.0.growth", "horizon"];

const omitPurchaseFields = (request: PlanRequest, ...more: string[]): PlanRequest => ({
  ...request,
  overrides: filterOverrides(request.overrides ?? {}, (path) => ![...PURCHASE_FIELDS, ...more].includes(path)),
});

function rejectFlags(flags: Flags, names: readonly string[], subject: string): void {
  const unused = names.find((name) => flags[name] !== undefined);
  if (unused) throw createInputError(`--${unused}`, `is not supported when sizing ${subject}; remove it`);
}

const LOAD_FLAGS = ["season", "peak", "load-unit", "latency-p99", "request-time"];

/** The flags that apply only to the hosts of an inventory or a pool. */
const HOST_FLAGS = ["overcommit", "memory-overcommit", "host-overhead", "measured-use", "quotes", "array-price"];

/** @throws InputError unless the flags state a load, and what one node takes of it. */
export function requireLoad(flags: Flags): void {
  const missing = Object.entries({ demand: "4000/s", "capacity-per-node": "500/s" }).filter(
    ([flag]) => flags[flag] === undefined,
  );
  const message = "is required to size a cluster for a load";
  if (missing.length > 0)
    throw new InputError(
      missing.map(([flag, value]) => ({ file: `--${flag}`, path: "", message, suggestion: `--${flag} ${value}` })),
    );
}

/** Collects the options of a purchase from the flags and the quotes. */
function readPurchaseFlags(flags: Flags, { quotes }: QuestionTables): PurchaseOptions {
  const given = Object.fromEntries(PURCHASE_OPTION_NAMES.map((name) => [name, flags[toFlagName(name)]]));
  const years = flags.years === undefined ? undefined : String(flags.years).replace(/\d$/, "$&y");
  return { ...given, horizon: given.horizon ?? years, quotes } as PurchaseOptions;
}

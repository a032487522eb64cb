import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { createUnknownNameFinding } from "../../input/diagnostics/undefinedNameCheck.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import {
  moneyRateSchema,
  repairCrewCountSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { listPresetNames, type Preset, type PresetCatalog } from "../../input/presets/catalog.js";
import { getOrCompute } from "../../kernel/memoize.js";

/** The contract that a custom contract is based on by default. */
const DEFAULT_BASE_CONTRACT = "next-business-day";

const customContractSchema = strictObjectSchema({
  like: z
    .string()
    .optional()
    .describe(`The contract it is like but for what follows; ${DEFAULT_BASE_CONTRACT} unless told.`),
  repair: distributionSchema.optional().describe("How long a repair takes from the moment a crew takes it on: 6h."),
  hours: z.enum(["around the clock", "working hours"]).optional().describe("When they work."),
  crews: repairCrewCountSchema.optional().describe("Repairs at a time."),
  price: moneyRateSchema.optional().describe("What it costs: $1500/y."),
  per: z.enum(["node", "cluster"]).optional().describe("What that is paid for; each node unless told."),
});

/** Schema of a scenario's `repairContracts:`. */
export const customRepairContractsSchema = z
  .record(z.string().min(1), customContractSchema)
  .describe(
    "Repair contracts of your own beside the presets, for repairContract and for a plan to choose from: {gold: {repair: 6h, price: $1500/y}}.",
  );

/** Caches one catalog per set of custom contracts: a plan parses the same ones for hundreds of designs. */
const catalogCache = new WeakMap<PresetCatalog, Map<string, PresetCatalog>>();

/**
 * Extends a catalog with the repair contracts that a document defines. Malformed contracts are ignored here; validation
 * reports them.
 */
export function withCustomRepairContracts(catalog: PresetCatalog, data: unknown): PresetCatalog {
  const raw = (data as { repairContracts?: unknown } | undefined)?.repairContracts;
  if (raw === undefined || !customRepairContractsSchema.safeParse(raw).success) return catalog;
  const cache = getOrCompute(catalogCache, catalog, () => new Map<string, PresetCatalog>());
  const contracts = Object.entries(raw as z.input<typeof customRepairContractsSchema>);
  return getOrCompute(cache, JSON.stringify(raw), () => contracts.reduce(withContract, catalog));
}

/** Adds or replaces one contract in a catalog. Fields that it omits come from the contract it is based on (`like`). */
function withContract(
  { presets }: PresetCatalog,
  [name, contract]: [string, z.input<typeof customContractSchema>],
): PresetCatalog {
  const { repair, per = "node", ...others } = contract;
  const like = [contract.like, name].find((base) => presets.has(`repair.${base}.law`)) ?? DEFAULT_BASE_CONTRACT;
  const given: Readonly<Record<string, unknown>> = { ...others, law: repair, working: repair };
  const prefix = `repair.${like}.`;
  const added = [...presets.values()]
    .filter(({ id }) => id.startsWith(prefix))
    .map((preset): Preset => {
      const field = preset.id.slice(prefix.length);
      const id = `repair.${name}.${field}`;
      if (given[field] === undefined) return { ...preset, id };
      return { id, value: given[field], grade: "given", source: "the scenario", ...(field === "price" && { per }) };
    });
  return { presets: new Map([...presets, ...added.map((preset) => [preset.id, preset] as const)]) };
}

/** Finds custom contracts whose `like` names an unknown contract. */
export function checkCustomRepairContracts(
  raw: z.output<typeof customRepairContractsSchema> = {},
  catalog: PresetCatalog,
): ValidationFinding[] {
  const names = listPresetNames(catalog, "repair");
  return Object.entries(raw).flatMap(([name, { like }]) =>
    like === undefined || names.includes(like)
      ? []
      : [createUnknownNameFinding(["repairContracts", name, "like"], like, names)],
  );
}

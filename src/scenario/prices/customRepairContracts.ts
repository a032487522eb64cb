import { z } from "zod";
import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { createUnknownNameFinding } from "../../input/diagnostics/undefinedNameCheck.js";
import { distributionSchema } from "../../input/distributions/notationSchema.js";
import { renameOlderKeys } from "../../input/document/keyAliases.js";
import {
  moneyRateSchema,
  repairCrewCountSchema,
  strictObjectSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { listPresetNames, type Preset, type PresetCatalog } from "../../input/presets/catalog.js";
import { isQuantity } from "../../input/presets/presetBoundsCheck.js";
import { getOrCompute } from "../../kernel/memoize.js";

/** The contract that a custom contract is based on by default. */
const DEFAULT_BASE_CONTRACT = "next-business-day";

const customContractSchema = strictObjectSchema({
  like: z
    .string()
    .optional()
    .describe(`The preset contract that supplies the omitted fields. Default: ${DEFAULT_BASE_CONTRACT}.`),
  mttr: distributionSchema
    .optional()
    .describe("Repair time from when a technician starts, such as 6h. Default: the base contract's."),
  hours: z
    .enum(["around the clock", "working hours"])
    .optional()
    .describe("When the technicians work. Default: as in the base contract."),
  crews: repairCrewCountSchema
    .optional()
    .describe("Number of repairs that can run at once, such as 2. Default: the base contract's."),
  price: moneyRateSchema
    .optional()
    .describe("The price of the contract, such as $1500/y. Default: the base contract's."),
  per: z.enum(["node", "cluster"]).optional().describe("Whether the price is per node or per cluster. Default: node."),
});

/** Schema of a scenario's `repairContracts:`. */
export const customRepairContractsSchema = z
  .record(z.string().min(1), customContractSchema)
  .describe(
    "Your own repair contracts by name, such as {gold: {mttr: 6h, price: $1500/y}}. Select one with repairContract, or let a plan choose. Optional.",
  );

/** Caches one catalog per set of custom contracts: a plan parses the same ones for hundreds of designs. */
const catalogCache = new WeakMap<PresetCatalog, Map<string, PresetCatalog>>();

/**
 * Extends a catalog with the repair contracts that a document defines. Malformed contracts are ignored here; validation
 * reports them.
 */
export function withCustomRepairContracts(catalog: PresetCatalog, data: unknown): PresetCatalog {
  const raw = renameOlderKeys([customRepairContractsSchema], Object(data).repairContracts);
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
  const { mttr, per = "node", ...others } = contract;
  const like = [contract.like, name].find((base) => presets.has(`repair.${base}.law`)) ?? DEFAULT_BASE_CONTRACT;
  const given: Readonly<Record<string, unknown>> = { ...others, law: mttr, working: mttr };
  const prefix = `repair.${like}.`;
  const added = [...presets.values()]
    .filter(({ id }) => id.startsWith(prefix))
    .map((preset): Preset => {
      const field = preset.id.slice(prefix.length);
      const id = `repair.${name}.${field}`;
      if (given[field] === undefined) return { ...preset, id };
      return {
        id,
        value: given[field],
        kind: isQuantity({ value: given[field] }) ? "quantity" : "choice",
        grade: "given",
        source: "the scenario",
        ...(field === "price" && { per }),
      };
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

import { z } from "zod";
import { reportUnknownName } from "../../input/diagnostics/knownName.js";
import type { Finding } from "../../input/diagnostics/problem.js";
import { law } from "../../input/distributions/lawNotation.js";
import { block, crews, moneyRate } from "../../input/document/fields.js";
import { type Catalogue, namesUnder, type Preset } from "../../input/presets/presets.js";
import { getOrCompute } from "../../kernel/remembered.js";

/** The contract that a custom contract is based on by default. */
const USUAL = "next-business-day";

const ownContract = block({
  like: z.string().optional().describe(`The contract it is like but for what follows; ${USUAL} unless told.`),
  repair: law.optional().describe("How long a repair takes from the moment a crew takes it on: 6h."),
  hours: z.enum(["around the clock", "working hours"]).optional().describe("When they work."),
  crews: crews.optional().describe("Repairs at a time."),
  price: moneyRate.optional().describe("What it costs: $1500/y."),
  per: z.enum(["node", "cluster"]).optional().describe("What that is paid for; each node unless told."),
});

/** Schema of a scenario's `repairContracts:`. */
export const ownContracts = z
  .record(z.string().min(1), ownContract)
  .describe(
    "Repair contracts of your own beside the presets, for repairContract and for a plan to choose from: {gold: {repair: 6h, price: $1500/y}}.",
  );

/** Caches one catalog per set of custom contracts: a plan parses the same ones for hundreds of designs. */
const known = new WeakMap<Catalogue, Map<string, Catalogue>>();

/**
 * Extends a catalog with the repair contracts that a document defines. Malformed contracts are ignored here; validation
 * reports them.
 */
export function withOwnContracts(catalogue: Catalogue, data: unknown): Catalogue {
  const written = (data as { repairContracts?: unknown } | undefined)?.repairContracts;
  if (written === undefined || !ownContracts.safeParse(written).success) return catalogue;
  const found = getOrCompute(known, catalogue, () => new Map<string, Catalogue>());
  const contracts = Object.entries(written as z.input<typeof ownContracts>);
  return getOrCompute(found, JSON.stringify(written), () => contracts.reduce(withContract, catalogue));
}

/** Adds or replaces one contract in a catalog. Fields that it omits come from the contract it is based on (`like`). */
function withContract({ presets }: Catalogue, [name, contract]: [string, z.input<typeof ownContract>]): Catalogue {
  const { repair, per = "node", ...others } = contract;
  const like = [contract.like, name].find((one) => presets.has(`repair.${one}.law`)) ?? USUAL;
  const said: Readonly<Record<string, unknown>> = { ...others, law: repair, working: repair };
  const from = `repair.${like}.`;
  const its = [...presets.values()]
    .filter(({ id }) => id.startsWith(from))
    .map((preset): Preset => {
      const field = preset.id.slice(from.length);
      const id = `repair.${name}.${field}`;
      if (said[field] === undefined) return { ...preset, id };
      return { id, value: said[field], grade: "given", source: "the scenario", ...(field === "price" && { per }) };
    });
  return { presets: new Map([...presets, ...its.map((preset) => [preset.id, preset] as const)]) };
}

/** Finds custom contracts whose `like` names an unknown contract. */
export function ownContractFindings(written: z.output<typeof ownContracts> = {}, catalogue: Catalogue): Finding[] {
  const names = namesUnder(catalogue, "repair");
  return Object.entries(written).flatMap(([name, { like }]) =>
    like === undefined || names.includes(like)
      ? []
      : [reportUnknownName(["repairContracts", name, "like"], like, names)],
  );
}

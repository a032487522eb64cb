// The presets that a user replaces, with `defaults:` in a scenario or `--set ID=VALUE`.

import { z } from "zod";
import { isObject, listEntries, unique } from "../../kernel/collections.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { quoteValueForMessage, type ValidationFinding } from "../diagnostics/inputProblem.js";
import { zodIssuesToFindings } from "../diagnostics/zodIssues.js";
import { buildLifetimeDistribution } from "../distributions/buildFromNotation.js";
import { distributionSchema, timeToFailureSchema } from "../distributions/notationSchema.js";
import { foldCaseAndSeparators } from "../document/foldCaseAndSeparators.js";
import { normalizeInputSpelling } from "../document/normalizeSpelling.js";
import { toCurrentKey } from "../document/olderKeys.js";
import {
  distanceSchema,
  durationSchema,
  eventRateSchema,
  fractionSchema,
  moneyRateSchema,
  moneySchema,
  positiveDataRateSchema,
  positiveDataSizeSchema,
  repairCrewCountSchema,
  strictObjectSchema,
} from "../document/quantityFieldSchemas.js";
import { formatPresetValue, type Preset, type PresetCatalog } from "./catalog.js";
import { formatDefaultName } from "./formatDefaultName.js";

/** Folds an id, so that it matches the same id as results print it: `site.zone.mtbf` for `site.zone.life`. */
const foldId = (id: string): string => id.split(".").map(toCurrentKey).map(foldCaseAndSeparators).join(".");

const indexIds = memoize(
  ({ presets }: PresetCatalog) => new Map([...presets.keys()].map((id) => [foldId(id), id])),
  new WeakMap(),
);

/** Finds the id of a preset, however it is spelled. */
export const findPresetId = (catalog: PresetCatalog, name: string): string | undefined =>
  indexIds(catalog).get(foldId(name));

const ABOVE_ZERO = "must be greater than zero";
const IN_DOLLARS = "must be in dollars, or in the currency of --exchange-rate";

/** Matches the ids of the times that cannot be zero. */
const PERIOD =
  /\.(every|test|after|writtenOff|horizon|halfLife|hours|retention|outage|rebuild)$|^training\.(takes|restart)$/;

// No distribution can be built from what the schema itself rejects, such as a bare zero or an empty block.
const lifetimeSchema = timeToFailureSchema.refine(
  (life) => typeof life === "number" || buildLifetimeDistribution(life).mean > 0,
  { message: ABOVE_ZERO, when: ({ issues }) => issues.length === 0 },
);

/** The kinds of quantity, each before any that would accept its values too. */
const QUANTITY_SCHEMAS: readonly z.ZodType[] = [
  durationSchema,
  fractionSchema,
  moneySchema.refine(({ currency }) => currency === "USD", IN_DOLLARS),
  moneyRateSchema.refine(({ currency }) => currency === "USD", IN_DOLLARS),
  positiveDataSizeSchema,
  positiveDataRateSchema,
  distanceSchema,
  eventRateSchema.refine((rate) => rate > 0, ABOVE_ZERO),
  distributionSchema,
];

/** Returns the schema of the values that are of the same kind as a preset's own. */
function inferValueSchema(
  { id, value, low, high }: Omit<Preset, "kind" | "grade" | "source">,
  catalog: PresetCatalog,
): z.ZodType {
  const key = id.slice(id.lastIndexOf("."));
  if (key === ".crews" || key === ".rebuilds") return repairCrewCountSchema;
  if (key === ".life" || /^disruption\..*\.every$/.test(id)) return lifetimeSchema;
  if (typeof value === "boolean") return z.boolean();
  if (typeof value === "number") {
    const number = [value, low ?? 0, high ?? 0].every(Number.isInteger) ? z.int() : z.number();
    return value === 0 || low === 0 ? number.min(0) : number.positive();
  }
  const quantity = QUANTITY_SCHEMAS.find((schema) =>
    [value, low ?? value].every((one) => schema.safeParse(one).success),
  );
  if (quantity && PERIOD.test(id)) return quantity.refine((time) => time !== 0 && time !== "immediate", ABOVE_ZERO);
  if (quantity) return quantity;
  if (isObject(value))
    return strictObjectSchema(
      Object.fromEntries(
        listEntries(value).map(([name, part]) => [name, inferValueSchema({ id, value: part }, catalog)]),
      ),
    );
  const alike = [...catalog.presets.values()].filter((other) => other.id.endsWith(key)).map((other) => other.value);
  const words = [value, low, high, ...alike].filter((word) => typeof word === "string" && !/^\W?\d/.test(word));
  return z.enum(unique([value, ...words]) as string[]);
}

/**
 * Reads a value that is to replace a preset's.
 * @param toDollars converts a price to the currency of presets, and returns any other value unchanged.
 * @param schema default: that of values of the same kind as the preset's own.
 * @returns the value in the notation of presets, and its errors, with paths inside it.
 */
export function readStatedPreset(
  preset: Preset,
  stated: unknown,
  catalog: PresetCatalog,
  toDollars: (value: unknown) => unknown,
  schema: z.ZodType = inferValueSchema(preset, catalog),
): { readonly value: unknown; readonly findings: readonly ValidationFinding[] } {
  const keys = formatDefaultName(preset.id).split(".");
  const { data, findings: ambiguities } = normalizeInputSpelling(schema, stated, {}, undefined, keys);
  if (ambiguities.length > 0) return { value: data, findings: ambiguities };
  const value = toDollars(data);
  const { error } = schema.safeParse(value, { reportInput: true });
  const usual = `the default is ${quoteValueForMessage(formatPresetValue(preset.value))}`;
  const findings = zodIssuesToFindings(error?.issues ?? [], []).map((finding) =>
    finding.suggestion || isObject(preset.value) ? finding : { ...finding, message: `${finding.message}; ${usual}` },
  );
  return { value, findings };
}

/** A plan asks for the same catalog for hundreds of designs. */
const getCatalogCache = memoize((_: PresetCatalog) => new BoundedCache<PresetCatalog>(), new WeakMap());

/** Returns a catalog in which these presets have stated values, and are therefore no assumptions. */
export function withStatedPresets(
  catalog: PresetCatalog,
  values: readonly (readonly [id: string, value: unknown])[],
): PresetCatalog {
  if (values.length === 0) return catalog;
  const key = JSON.stringify(values);
  return getOrCompute(getCatalogCache(catalog), key, () => {
    const presets = new Map(catalog.presets);
    for (const [id, value] of values) {
      const { kind, per } = presets.get(id)!;
      presets.set(id, { id, value, kind, per, grade: "given", source: "the scenario" });
    }
    const stated = { presets };
    getCatalogCache(stated).set(key, stated);
    return stated;
  });
}

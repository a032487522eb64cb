import { z } from "zod";
import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { describeDistribution, describeLifetimeDistribution } from "../distributions/buildFromNotation.js";
import { type DistributionNotation, distributionSchema, timeToFailureSchema } from "../distributions/notationSchema.js";
import {
  dataRateSchema,
  dataSizeSchema,
  distanceSchema,
  durationSchema,
  eventRateSchema,
  fractionSchema,
  repairCrewCountSchema,
} from "../document/quantityFieldSchemas.js";
import { formatYearlyRate } from "../format/numbers.js";
import { formatDuration } from "../units/duration.js";
import { formatPercent } from "../units/fraction.js";
import { HOUR, YEAR } from "../units/timeConstants.js";
import { type AssumedDefault, assumePreset } from "./assumedDefault.js";
import type { Preset, PresetCatalog } from "./catalog.js";

/** Looks up defaults in the preset catalog and records each one used, so that a report can list the assumptions. */
export interface PresetDefaultsTracker {
  readonly assumptions: readonly AssumedDefault[];
  /** Looks up the same presets without recording an assumption. */
  readonly unrecorded: PresetDefaultsTracker;
  has(preset: string): boolean;
  /** Whether the scenario has replaced a preset with a value of its own. */
  isGiven(preset: string): boolean;
  /** In this method and those below, `what` names the field in reports, and `preset` defaults to that name. */
  law(field: string, preset?: string): DistributionNotation;
  life(field: string, preset?: string): DistributionNotation;
  seconds(field: string, preset?: string): number;
  fraction(field: string, preset?: string): number;
  /** Events per second. */
  rate(field: string, preset?: string): number;
  word(field: string, preset?: string): string;
  flag(field: string, preset?: string): boolean;
  /** `data` is in bytes and `dataRate` in bytes per second. */
  data(field: string, preset?: string): number;
  dataRate(field: string, preset?: string): number;
  meters(field: string, preset?: string): number;
  /** An integer ≥ 0. */
  count(field: string, preset?: string): number;
  /**
   * Returns a preset that is a fixed fact, without recording an assumption. Returns undefined if there is no such
   * preset.
   */
  rawValue(preset: string): unknown;
  /** +Infinity when unlimited. */
  crews(field: string, preset?: string): number;
}

const formatRate = (perSecond: number): string =>
  perSecond * HOUR >= 10 ? `${Math.round(perSecond * HOUR)}/h` : formatYearlyRate(perSecond * YEAR);

const wordSchema = z.string();
const flagSchema = z.boolean();
const nonNegativeInt = z.int().min(0);

/**
 * Creates the defaults of a catalog. Its methods throw an Error if a preset is missing or has the wrong type, which
 * means that the preset files are broken.
 */
export function createPresetDefaultsTracker(catalog: PresetCatalog): PresetDefaultsTracker {
  const used = new Map<string, AssumedDefault>();
  const isGiven = (id: string): boolean => catalog.presets.get(id)?.grade === "given";
  const use = <T>(field: string, id: string | undefined, schema: z.ZodType<T>, format: (value: T) => string): T => {
    // Users know a default by its field, so a value that is stated under that name wins over a more specific preset.
    const preset = getPreset(catalog, isGiven(field) ? field : (id ?? field));
    const { value, assumption } = parsePresetCached(preset, schema, format);
    if (assumption) used.set(`${field} ${id ?? field}`, { what: field, ...assumption });
    return value;
  };
  return {
    get assumptions() {
      return [...used.values()];
    },
    get unrecorded() {
      return createPresetDefaultsTracker(catalog);
    },
    has: (id) => catalog.presets.has(id),
    isGiven,
    law: (field, id) => use(field, id, distributionSchema, describeDistribution),
    life: (field, id) => use(field, id, timeToFailureSchema, describeLifetimeDistribution),
    seconds: (field, id) => use(field, id, durationSchema, formatDuration),
    fraction: (field, id) => use(field, id, fractionSchema, formatPercent),
    rate: (field, id) => use(field, id, eventRateSchema, formatRate),
    word: (field, id) => use(field, id, wordSchema, (value) => value),
    flag: (field, id) => use(field, id, flagSchema, String),
    data: (field, id) => use(field, id, dataSizeSchema, (value) => `${value / 1e9} GB`),
    dataRate: (field, id) => use(field, id, dataRateSchema, (value) => `${value / 1e6} MB/s`),
    meters: (field, id) => use(field, id, distanceSchema, (value) => `${value / 1000} km`),
    count: (field, id) => use(field, id, nonNegativeInt, String),
    rawValue: (id) => catalog.presets.get(id)?.value,
    crews: (field, id) =>
      use(field, id, repairCrewCountSchema, (value) =>
        value === Number.POSITIVE_INFINITY ? "unlimited" : String(value),
      ),
  };
}

/**
 * Returns the preset with this id.
 * @throws Error if there is none.
 */
export function getPreset(catalog: PresetCatalog, id: string): Preset {
  const preset = catalog.presets.get(id);
  if (preset === undefined) throw new Error(`there is no preset "${id}"`);
  return preset;
}

/** A preset's parsed value, with the assumption to report for it. */
interface ParsedPreset<T> {
  readonly schema: z.ZodType<T>;
  readonly value: T;
  /** Undefined if the scenario itself specifies the value. */
  readonly assumption: Omit<AssumedDefault, "what"> | undefined;
}

/** Parsed values are cached per preset, because a plan reads the same ones for hundreds of designs. */
const cache = new WeakMap<Preset, ParsedPreset<unknown>>();

function parsePresetCached<T>(preset: Preset, schema: z.ZodType<T>, format: (value: T) => string): ParsedPreset<T> {
  const cached = cache.get(preset);
  if (cached?.schema === schema) return cached as ParsedPreset<T>;
  const value = parsePresetValue(schema, preset, preset.value);
  const formatEnd = (end: unknown) => (end === undefined ? undefined : format(parsePresetValue(schema, preset, end)));
  const shown = { value: format(value), low: formatEnd(preset.low), high: formatEnd(preset.high) };
  const parsed = { schema, value, assumption: assumePreset(preset, shown) };
  cache.set(preset, parsed);
  return parsed;
}

function parsePresetValue<T>(schema: z.ZodType<T>, { id }: Preset, value: unknown): T {
  const parsed = schema.safeParse(value);
  if (!parsed.success)
    throw new Error(`the preset "${id}" cannot be ${quoteValueForMessage(value)}: ${parsed.error.issues[0].message}`);
  return parsed.data;
}

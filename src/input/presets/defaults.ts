import { z } from "zod";
import { quote } from "../diagnostics/problem.js";
import { describeLaw, describeLife } from "../distributions/law.js";
import { type LawNotation, law, life } from "../distributions/lawNotation.js";
import { crews, data, dataRate, duration, rate, share } from "../document/fields.js";
import { formatDuration } from "../units/duration.js";
import { YEAR } from "../units/time.js";
import type { Assumption } from "./assumption.js";
import type { Catalogue, Preset } from "./presets.js";

/** Looks up defaults in the preset catalog and records each one used, so that a report can list the assumptions. */
export interface Defaults {
  readonly assumptions: readonly Assumption[];
  has(preset: string): boolean;
  /** In this method and those below, `what` names the field in reports, and `preset` defaults to that name. */
  law(what: string, preset?: string): LawNotation;
  life(what: string, preset?: string): LawNotation;
  seconds(what: string, preset?: string): number;
  share(what: string, preset?: string): number;
  /** Events per second. */
  rate(what: string, preset?: string): number;
  word(what: string, preset?: string): string;
  flag(what: string, preset?: string): boolean;
  /** `data` is in bytes and `dataRate` in bytes per second. */
  data(what: string, preset?: string): number;
  dataRate(what: string, preset?: string): number;
  /** An integer ≥ 0. */
  count(what: string, preset?: string): number;
  /**
   * Returns a preset that is a fixed fact, without recording an assumption. Returns undefined if there is no such
   * preset.
   */
  nature(preset: string): unknown;
  /** +Infinity when unlimited. */
  crews(what: string, preset?: string): number;
}

const aWord = z.string();
const aFlag = z.boolean();
const aCount = z.int().min(0);

/**
 * Creates the defaults of a catalog. Its methods throw an Error if a preset is missing or has the wrong type, which
 * means that the preset files are broken.
 */
export function defaultsFrom(catalogue: Catalogue): Defaults {
  const given = new Map<string, Assumption>();
  const use = <T>(what: string, id: string | undefined, schema: z.ZodType<T>, words: (value: T) => string): T => {
    const { value, told } = readOnce(presetOf(catalogue, id ?? what), schema, words);
    if (told) given.set(`${what} ${id ?? what}`, { what, ...told });
    return value;
  };
  return {
    get assumptions() {
      return [...given.values()];
    },
    has: (id) => catalogue.presets.has(id),
    law: (what, id) => use(what, id, law, describeLaw),
    life: (what, id) => use(what, id, life, describeLife),
    seconds: (what, id) => use(what, id, duration, formatDuration),
    share: (what, id) => use(what, id, share, (value) => `${Number((100 * value).toPrecision(12))} %`),
    rate: (what, id) => use(what, id, rate, (value) => `${Number((value * YEAR).toPrecision(3))}/y`),
    word: (what, id) => use(what, id, aWord, (value) => value),
    flag: (what, id) => use(what, id, aFlag, String),
    data: (what, id) => use(what, id, data, (value) => `${value / 1e9} GB`),
    dataRate: (what, id) => use(what, id, dataRate, (value) => `${value / 1e6} MB/s`),
    count: (what, id) => use(what, id, aCount, String),
    nature: (id) => catalogue.presets.get(id)?.value,
    crews: (what, id) =>
      use(what, id, crews, (value) => (value === Number.POSITIVE_INFINITY ? "unlimited" : String(value))),
  };
}

/**
 * Returns the preset with this id.
 * @throws Error if there is none.
 */
export function presetOf(catalogue: Catalogue, id: string): Preset {
  const preset = catalogue.presets.get(id);
  if (preset === undefined) throw new Error(`the presets lack "${id}"`);
  return preset;
}

/** A preset's parsed value, with the assumption to report for it. */
interface Read<T> {
  readonly schema: z.ZodType<T>;
  readonly value: T;
  /** Undefined if the scenario itself specifies the value. */
  readonly told: Omit<Assumption, "what"> | undefined;
}

/** Parsed values are cached per preset, because a plan reads the same ones for hundreds of designs. */
const reads = new WeakMap<Preset, Read<unknown>>();

function readOnce<T>(preset: Preset, schema: z.ZodType<T>, words: (value: T) => string): Read<T> {
  const known = reads.get(preset);
  if (known?.schema === schema) return known as Read<T>;
  const { id, grade, source } = preset;
  const value = understood(schema, preset, preset.value);
  const side = (end: unknown) => (end === undefined ? undefined : words(understood(schema, preset, end)));
  const told =
    grade === "given"
      ? undefined
      : { value: words(value), low: side(preset.low), high: side(preset.high), grade, source, preset: id };
  const read = { schema, value, told };
  reads.set(preset, read);
  return read;
}

function understood<T>(schema: z.ZodType<T>, { id }: Preset, value: unknown): T {
  const read = schema.safeParse(value);
  if (!read.success) throw new Error(`the preset "${id}" cannot be ${quote(value)}: ${read.error.issues[0].message}`);
  return read.data;
}

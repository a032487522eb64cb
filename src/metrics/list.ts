import { YEAR } from "../input/units/time.js";
import { complement, type Estimate, nines, times } from "../kernel/statistics/estimates.js";
import { estimate, estimates, spread } from "../kernel/statistics/schemas.js";
import { exceededOnceIn, mission, perService, splitBrain } from "./composed.js";
import { type Basis, following, found, isKnown } from "./figure.js";
import { ownFoundBy } from "./own.js";
import type { Reader } from "./reader.js";

/**
 * Every metric of a result by its key in `--json`, in display order. The schema, the details view, CSV, reports and the
 * glossary are generated from this list. Metrics that only some designs have are in `designSpecificMetrics.ts`.
 */
export const FIGURES = {
  availability: following({
    words: "availability",
    unit: "upTime",
    means: "Share of the time in which the whole is up, planned work included.",
    form: estimate,
    from: ({ unavailability }) => complement(unavailability),
  }),
  nines: following({
    words: "nines",
    unit: "nines",
    means: "−log10 of the unavailability.",
    form: estimate,
    from: ({ unavailability }) => nines(unavailability),
  }),
  unavailability: found({
    means: "Share of the time in which the whole is down.",
    form: estimate,
    find: (by) => by.share("down"),
  }),
  served: found({
    words: "demand served",
    unit: "share",
    means: "Share of the demand served.",
    form: estimate,
    find: (by) => by.served(),
  }),
  downtimePerYear: following({
    words: "down a year",
    unit: "seconds",
    means: "Seconds a year in which the whole is down.",
    form: estimate,
    from: ({ unavailability }) => times(unavailability, YEAR),
  }),
  downtimePerMonth: following({
    words: "  a month",
    unit: "seconds",
    means: "The same in a twelfth of a year.",
    form: estimate,
    from: ({ unavailability }) => times(unavailability, YEAR / 12),
  }),
  outagesPerYear: found({
    words: "outages",
    unit: ["rate", "onceIn"],
    means: "How often a year the whole goes down.",
    form: estimate,
    find: (by) => by.often("outages"),
  }),
  degraded: found({
    words: "degraded",
    unit: "share",
    means: "Share of time up with less than the demand.",
    form: estimate,
    find: (by) => by.share("degraded"),
  }),
  perService,
  downtimeByPhase: found({
    means: "Seconds a year, by what is being done about it.",
    form: estimates,
    find: (by) => by.causes("phase"),
  }),
  downtimeByOrigin: found({
    means: "Seconds a year, by the fault that began it.",
    form: estimates,
    find: (by) => by.causes("origin"),
  }),
  planned: found({
    means: "Seconds a year of downtime that was planned.",
    form: estimate,
    find: (by) => by.planned(),
    rows: (planned) => (isKnown(planned) ? [["  planned", planned, "seconds"]] : []),
  }),
  unplanned: found({
    means: "Seconds a year of any other.",
    form: estimate,
    find: (by) => by.unplanned(),
    rows: (unplanned, { planned }) => (planned && isKnown(planned) ? [["  unplanned", unplanned, "seconds"]] : []),
  }),
  splitBrain,
  figures: found({
    means: "What the architecture declares besides.",
    form: estimates,
    find: ownFoundBy,
  }),
  mttf: found({
    words: "first outage after",
    unit: "seconds",
    means: "Mean seconds from all new to the first outage.",
    form: estimate.nullable(),
    find: (by) => by.first("outages"),
  }),
  mission,
  timeToDetect: found({
    words: "to detect",
    means: "From a fault to its declaration.",
    form: spread,
    find: (by) => by.lasting("detection"),
  }),
  timeToRecover: found({
    words: "to recover",
    means: "From there to the service being back.",
    form: spread,
    find: (by) => by.lasting("recovery"),
  }),
  outageDuration: found({
    words: "outage",
    means: "From the beginning of an outage of a service to its end.",
    form: spread,
    find: (by) => by.lasting("outage"),
  }),
  longestInTenYears: found({
    words: "longest in ten years",
    unit: "seconds",
    means:
      "Seconds that an outage of a service exceeds once in ten years; null where outages are rarer, or no single ones were seen.",
    form: estimate.nullable(),
    ofOne: true,
    compared: true,
    find: (by) => exceededOnceIn(10, by),
  }),
};

/** Metrics that are reported for a cluster, but not for a stack of dependent services. */
const OF_ONE_CLUSTER = [
  "served",
  "perService",
  "downtimeByPhase",
  "downtimeByOrigin",
  "planned",
  "unplanned",
  "splitBrain",
  "figures",
  "timeToDetect",
  "timeToRecover",
] as const;

type List = typeof FIGURES;
type Key = keyof List;
/** The keys of the metrics that are measured rather than derived. */
type FoundKey = { [K in Key]: List[K] extends { find: unknown } ? K : never }[Key];
type Value<K extends Key> = List[K] extends { find(by: Reader): infer Of } ? Of : Estimate;
export type Found = { readonly [K in FoundKey]: Value<K> };
export type Told = { readonly [K in Key]: Value<K> };

const entries = Object.entries(FIGURES);

/** Measures every non-derived metric from a solver's results. */
export const foundBy = (by: Reader): Found =>
  Object.fromEntries(entries.flatMap(([key, one]) => ("find" in one ? [[key, one.find(by)]] : []))) as unknown as Found;

/** Adds the derived metrics to the measured ones, in registry order. */
export const toldOf = (all: Found): Told =>
  Object.fromEntries(
    entries.map(([key, one]) => [key, "from" in one ? one.from(all) : all[key as FoundKey]]),
  ) as unknown as Told;

/** Removes the metrics that do not apply to a stack from a record of values or schemas. */
export const ofStack = <All extends object>(all: All): Omit<All, (typeof OF_ONE_CLUSTER)[number]> =>
  Object.fromEntries(Object.entries(all).filter(([key]) => !OF_ONE_CLUSTER.some((one) => one === key))) as never;

/** Computes the derived metrics for one of several services. */
export const followingFrom = (basis: Basis): Readonly<Record<string, Estimate>> =>
  Object.fromEntries(entries.flatMap(([key, one]) => ("from" in one ? [[key, one.from(basis)]] : [])));

/** The schema of each metric, with its description. */
export const FORMS = Object.fromEntries(
  entries.map(([key, { form, means }]) => [key, form.describe(means)]),
) as unknown as { [K in Key]: List[K]["form"] };

import { classNumber, DISRUPTION_CLASSES } from "../../cluster/disruption/disruptionClass.js";
import { YEAR } from "../../input/units/time.js";
import { type DurationBin, Durations } from "../../kernel/statistics/durations/durations.js";
import { clopperPearson } from "../../kernel/statistics/shares/clopperPearson.js";
import { estimateCompliance } from "../../metrics/compliance.js";
import { estimateOnTime, type Sample, type Struck, struckBy } from "../../metrics/sample.js";
import type { OneTime } from "../../objectives/byClass.js";
import { UNKNOWN_SHARE } from "../../objectives/verdict.js";
import type { Estimate } from "../../results/result.js";
import { accountedFor, type Question } from "../../study/answer.js";
import { Replications } from "../../study/method/replications.js";
import { longestRepair } from "../../study/method/warmup.js";
import { BAD_YEAR } from "../../study/outageCost.js";

/** The service-years simulated by each stage, and the number of events after which the current stage is the last. */
const USUAL = { looks: [300, 3_000, 12_000, 48_000], events: 800_000 };
/** The same number of stages as by default, so that verdicts have the same confidence. */
const THOROUGH = { looks: [300, 3_000, 48_000, 768_000], events: 12_800_000 };
/** The most stages of simulated years that one verdict may use. */
export const MOST_LOOKS = USUAL.looks.length;
/** The stage whose years estimate availability if the chain is too large. */
export const AVAILABILITY_LOOK = 1;
/**
 * A simulated year counts as a year of at most this many services. Services share hosts and sites, so the years of a hundred of them
 * contain far fewer rare failures than as many years of one.
 */
const INDEPENDENT_SERVICES = 6;
/**
 * Every candidate sees at least this many years of the environment, the same ones, so that their bad years are
 * comparable.
 */
const ADDED_YEARS = 3_000;
/** The length of a replication, a whole number of years. */
const HORIZON = 10 * YEAR;

/**
 * A candidate's simulated years, extended on demand in stages of growing size. Only the longest recovery of each year
 * is stored, which gives the compliance with every RTO from the same years. So compliance is monotone in the RTO, and
 * results for different RTOs are consistent.
 */
export class Years {
  private readonly run: Replications;
  private readonly most: typeof USUAL;
  /** The factor by which each stage is enlarged because many services share the same failures. */
  private readonly crowding: number;
  /** Service-years simulated, over all services. */
  private years = 0;
  /**
   * The longest recovery of each year: first over all disruptions, then by class. Years without a recovery are omitted.
   */
  private readonly worst: readonly number[][] = [[], ...DISRUPTION_CLASSES.map(() => [])];
  /** Seconds of downtime and outage cost in each year, averaged over the services. */
  private readonly down: number[] = [];
  private readonly cost: number[] = [];
  readonly looks: Look[] = [];
  /**
   * The first stages, if a task has already computed them. They are simulated here only on the way to a later stage.
   */
  told: readonly Look[] = [];

  constructor(question: Question, level: number) {
    const { design, scenario } = question;
    const observation = { ...accountedFor(scenario, design), horizon: HORIZON, unseenOutage: incidentOf(question) };
    this.most = scenario.needs?.thorough ? THOROUGH : USUAL;
    this.crowding = Math.max(1, design.model.services.count / INDEPENDENT_SERVICES);
    // The run is extended stage by stage, so the planned replication count does not matter.
    const planned = { seed: scenario.seed, replications: LEAST, precision: 1, maxEvents: 0, level, byYear: true };
    this.run = new Replications(design.model, observation, planned);
  }

  /**
   * Estimates the fraction of a stage's years in which no recovery (of the class, if given) exceeded the RTO. Returns
   * null if there is no such stage.
   */
  keptIn({ of, seconds }: OneTime, look: number, level: number): Estimate | null {
    const seen = this.at(look);
    if (!seen) return null;
    const worst = seen.worst[of === undefined ? 0 : 1 + classNumber(of)]!;
    return clopperPearson(seen.years - worst.reduce((late, one) => late + Number(one > seconds), 0), seen.years, level);
  }

  /**
   * Estimates the fraction of a class's disruptions in a stage that met the RTO; without a class, that of the worst
   * class. Returns null if there is no such stage.
   */
  keptAfter({ of, seconds }: OneTime, look: number, level: number): Estimate | null {
    const struck = this.at(look)?.struck;
    if (!struck) return null;
    const onTime = ([kind]: readonly number[]) =>
      estimateOnTime(struck[kind!]!, longerThan(struck[kind!]!.recoveries, seconds), level);
    const classes = of === undefined ? [...DISRUPTION_CLASSES.keys()] : [classNumber(of)];
    const kept = classes.flatMap((one) => estimateCompliance([one], onTime) ?? []);
    return kept.length === 0 ? UNKNOWN_SHARE : kept.reduce((least, one) => (one.low < least.low ? one : least));
  }

  /**
   * Estimates the 95th-percentile year of independent copies from a stage's years, using different years for each copy:
   * its downtime in seconds, averaged over the services, and its outage cost.
   * @param drawAdded samples what the environment adds to a year of all copies.
   */
  badYear(look: number, copies: number, level: number, drawAdded?: () => AddedYear): BadYear {
    const { down, cost } = this.at(look) ?? this.looks.at(-1)!;
    const years = down.length;
    const count = Math.floor(years / copies);
    const added = drawAdded ? Array.from({ length: Math.max(count, ADDED_YEARS) }, drawAdded) : [];
    const at = (values: readonly number[], figure: keyof AddedYear): Estimate => {
      const estimate = (length: number): Estimate => {
        const together = new Durations();
        for (let year = 0; year < length; year++) {
          const first = (year % count) * copies;
          const own = values.slice(first, first + copies).reduce((sum, one) => sum + one) / copies;
          together.add(own + (added[year]?.[figure] ?? 0));
        }
        return together.quantileInterval(BAD_YEAR, level);
      };
      const once = estimate(count);
      if (count === 0 || added.length <= count) return once;
      // Reusing the cluster's years adds no information, so the interval stays at least as wide.
      const reused = estimate(added.length);
      return { ...reused, low: Math.min(once.low, reused.low), high: Math.max(once.high, reused.high) };
    };
    return { down: at(down, "down"), cost: at(cost, "cost"), years };
  }

  /** Returns the whole sample after simulating through the given stage and all imported ones. */
  sample(look: number): Sample {
    this.simulated(Math.max(look, this.told.length - 1));
    return this.run.sample();
  }

  private at(look: number): Look | null {
    return this.told[look] ?? this.simulated(look);
  }

  private simulated(look: number): Look | null {
    while (this.looks.length <= look && !this.isSpent()) this.nextLook();
    return this.looks[look] ?? null;
  }

  private isSpent(): boolean {
    return this.looks.length === MOST_LOOKS || this.run.events >= this.most.events;
  }

  private nextLook(): void {
    const { run, worst } = this;
    const wanted = this.most.looks[this.looks.length]! * this.crowding;
    const forYears = (wanted * DISRUPTION_CLASSES.length) / run.worstOfYears.length;
    const from = Math.max(1, run.done);
    while (run.done < LEAST || (this.years < wanted && run.events < this.most.events)) {
      // The cost of a replication is unknown until the first has run.
      if (run.done === from) run.foresee(Math.ceil(Math.min(forYears, (from * this.most.events) / run.events)));
      run.advance();
      this.note(run.worstOfYears);
      this.down.push(...run.ofYears.down);
      this.cost.push(...run.ofYears.cost);
    }
    const sample = run.sample();
    this.looks.push({
      years: this.years,
      worst: worst.map((list) => list.slice()),
      down: this.down.slice(),
      cost: this.cost.slice(),
      struck: sample.durations.recoveries.map((one, kind) => ({ ...struckBy(sample, [kind]), recoveries: one.bins() })),
    });
  }

  /** The array holds one year after another, each with its longest recovery per class. */
  private note(years: Float64Array): void {
    const classes = DISRUPTION_CLASSES.length;
    for (let year = 0; year < years.length; year += classes) {
      let longest = 0;
      for (let of = 0; of < classes; of++) {
        const seconds = years[year + of]!;
        if (seconds > 0) this.worst[1 + of]!.push(seconds);
        longest = Math.max(longest, seconds);
      }
      if (longest > 0) this.worst[0]!.push(longest);
      this.years++;
    }
  }
}

/** A snapshot after a number of years, with the longest recovery, in seconds, of each year that had one. */
interface Look {
  readonly years: number;
  readonly worst: readonly (readonly number[])[];
  readonly down: readonly number[];
  readonly cost: readonly number[];
  /** For each incident kind, the incident counts and the histogram of recovery times. */
  readonly struck: readonly (Struck & { readonly recoveries: readonly DurationBin[] })[];
}

/** The seconds of downtime that the environment adds to one year, and their cost. */
export interface AddedYear {
  readonly down: number;
  readonly cost: number;
}

/** The 95th percentile of annual downtime and outage cost. */
export interface BadYear {
  /** Downtime in seconds. */
  readonly down: Estimate;
  /** Outage cost; zero if outages are not priced. */
  readonly cost: Estimate;
  /** The number of years simulated. */
  readonly years: number;
}

/** At least two replications are always run. */
const LEAST = 2;

/** Counts the recoveries longer than `seconds`, interpolating linearly within a bin. */
function longerThan(bins: readonly DurationBin[], seconds: number): number {
  let longer = 0;
  for (const { count, min, max, atLeast } of bins) {
    if (min > seconds) longer += count;
    else if (max > seconds) longer += Math.round(((count - atLeast) * (max - seconds)) / (max - min));
  }
  return longer;
}

/**
 * Returns the seconds of downtime assumed for an incident that has not been observed yet: the manual recovery time or,
 * without a standby, the repair time.
 */
export function incidentOf({ design, scenario: { spec } }: Question): number {
  return spec.nodes > design.model.services.count ? spec.takeover.manual.mean : longestRepair(spec);
}

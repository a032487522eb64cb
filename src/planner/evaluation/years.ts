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

/** Years of a service that are there to be looked at, look by look, and activities after which the look that is reached is the last. */
const USUAL = { looks: [300, 3_000, 12_000, 48_000], events: 800_000 };
/** As many looks, so that a verdict is as sure. */
const THOROUGH = { looks: [300, 3_000, 48_000, 768_000], events: 12_800_000 };
export const MOST_LOOKS = USUAL.looks.length;
/** The look whose years tell the availability where the chain is too large. */
export const AVAILABILITY_LOOK = 1;
/**
 * A simulated year counts as a year of at most this many services. Services share hosts and sites, so the years of a hundred of them
 * contain far fewer rare failures than as many years of one.
 */
const INDEPENDENT_SERVICES = 6;
/** Every candidate meets at least this many years of the environment, the same ones, so that their bad years can be compared. */
const ADDED_YEARS = 3_000;
/** Length of a replication, in whole years. */
const HORIZON = 10 * YEAR;

/**
 * Years of a candidate, simulated as far as they are asked for. Of each only the longest recovery is kept: the share of
 * years without a longer one answers for every recovery time at once, and from the same years. So a longer time is never
 * kept in fewer years, and what is said at one time agrees with what is said at another.
 */
export class Years {
  private readonly run: Replications;
  private readonly most: typeof USUAL;
  /** How many times as many years of a service a look takes, because so many services share the same failures. */
  private readonly crowding: number;
  /** Of all services together. */
  private years = 0;
  /** Whatever the disruption was; then of each class. Years without a recovery are left out. */
  private readonly worst: readonly number[][] = [[], ...DISRUPTION_CLASSES.map(() => [])];
  /** Seconds down and money for outages in the same years, averaged over the services. */
  private readonly down: number[] = [];
  private readonly cost: number[] = [];
  readonly looks: Look[] = [];
  /** The first looks, where another has taken them: they are simulated here only on the way to a later one. */
  told: readonly Look[] = [];

  constructor(question: Question, level: number) {
    const { design, scenario } = question;
    const observation = { ...accountedFor(scenario, design), horizon: HORIZON, unseenOutage: incidentOf(question) };
    this.most = scenario.needs?.thorough ? THOROUGH : USUAL;
    this.crowding = Math.max(1, design.model.services.count / INDEPENDENT_SERVICES);
    // Carried further look by look: the number planned does not matter.
    const planned = { seed: scenario.seed, replications: LEAST, precision: 1, maxEvents: 0, level, byYear: true };
    this.run = new Replications(design.model, observation, planned);
  }

  /**
   * Share of the years of this look, from 0, in which no recovery, or none
   * from disruptions of a class, took longer; null: there are no more.
   */
  keptIn({ of, seconds }: OneTime, look: number, level: number): Estimate | null {
    const seen = this.at(look);
    if (!seen) return null;
    const worst = seen.worst[of === undefined ? 0 : 1 + classNumber(of)]!;
    return clopperPearson(seen.years - worst.reduce((late, one) => late + Number(one > seconds), 0), seen.years, level);
  }

  /**
   * Share of the disruptions of a class in the same years after which none did; where none is told, of the class of which that is
   * least. Null: there are no more.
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
   * What the years of this look come to for so many copies that share nothing: of each, others than of the next. Nineteen years of twenty
   * stay within `down` seconds, averaged over the services, and within `cost` for outages.
   * @param drawAdded draws what the environment adds to a year of all copies.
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
      // Using the cluster's years again makes them no more certain, so the interval stays at least as wide.
      const reused = estimate(added.length);
      return { ...reused, low: Math.min(once.low, reused.low), high: Math.max(once.high, reused.high) };
    };
    return { down: at(down, "down"), cost: at(cost, "cost"), years };
  }

  /** All that was seen, here or by another, once as many years as the given look takes have been. */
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
      // Before the first one nobody knows for how many the work will do.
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

  /** Years stand one after another, each with its longest recovery for each class. */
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

/** So many years, and the longest recoveries of those that had any. Seconds. */
interface Look {
  readonly years: number;
  readonly worst: readonly (readonly number[])[];
  readonly down: readonly number[];
  readonly cost: readonly number[];
  /** Of each incident kind the incidents, and how long those recoveries took that there were. */
  readonly struck: readonly (Struck & { readonly recoveries: readonly DurationBin[] })[];
}

/** Seconds of downtime in a year, and their cost, from outside the cluster. */
export interface AddedYear {
  readonly down: number;
  readonly cost: number;
}

/** A year of which one in twenty is worse. */
export interface BadYear {
  /** Seconds. */
  readonly down: Estimate;
  /** Money for outages; nothing where they have no price. */
  readonly cost: Estimate;
  /** Years that were simulated. */
  readonly years: number;
}

/** Two replications are the least. */
const LEAST = 2;

/** How many recoveries took longer; those of a bin that it cuts lie evenly in it. */
function longerThan(bins: readonly DurationBin[], seconds: number): number {
  let longer = 0;
  for (const { count, min, max, atLeast } of bins) {
    if (min > seconds) longer += count;
    else if (max > seconds) longer += Math.round(((count - atLeast) * (max - seconds)) / (max - min));
  }
  return longer;
}

/** Seconds down when something happens that has not been seen yet: a person comes, or, where nothing stands by, the repair takes its time. */
export function incidentOf({ design, scenario: { spec } }: Question): number {
  return spec.nodes > design.model.services.count ? spec.takeover.manual.mean : longestRepair(spec);
}

import type { LossCause } from "../cluster/disruption/dataLoss.js";
import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { Quantiles } from "../kernel/statistics/estimates.js";
import type { Interval } from "../kernel/statistics/interval.js";

export type Verdict = "met" | "missed" | "undecided";

/** Explains a verdict that is inconclusive because an input rests on few measurements. */
export interface FewObservations {
  /** The number of measurements. */
  readonly count: number;
  /** How many would settle the verdict, if they came out like these; null if the result is too close to the target. */
  readonly needed: number | null;
}

/** What disruptions of one class are held to, and how it comes out. */
export interface OfClass {
  readonly objective: number;
  /** False: nothing of that class can happen in the model, so that nothing is decided. */
  readonly inModel: boolean;
  readonly violationsPerYear: Interval;
  readonly yearWithout: Interval;
  /** Share of the incidents that test the objective in which it is met. */
  readonly kept: Interval;
  readonly verdict: Verdict;
  readonly fewObservations?: FewObservations;
}

export interface RtoOfClass extends OfClass {
  readonly withinShare: Interval | null;
}

export interface RpoOfClass extends OfClass {
  readonly lossPerIncident: RpoResult["lossPerIncident"];
  readonly causes: RpoResult["causes"];
}

/** Only where an objective is stated by class: what it states, and the classes that it leaves out. */
interface ByClass<Of> {
  readonly byClass?: Readonly<Partial<Record<DisruptionClass, Of>>>;
  readonly outOfScope?: readonly DisruptionClass[];
}

export interface RtoResult extends ByClass<RtoOfClass> {
  /** Null where it is stated by class. */
  readonly objective: number | null;
  readonly from: "disruption" | "declaration";
  /** Where its clock stops on a platform; null without one, where the takeover is what the scenario says it is. */
  readonly at: "clients" | "server" | null;
  readonly violationsPerYear: Interval;
  readonly yearWithout: Interval;
  readonly withinShare: Interval | null;
  /** Share of the disruptions after which it is kept, of the class for which it is kept least. */
  readonly kept: Interval;
  /** That class, where disruptions of several were seen. */
  readonly least?: DisruptionClass;
  readonly verdict: Verdict;
  readonly fewObservations?: FewObservations;
}

/** A distribution of what is lost, in seconds. */
export interface LossQuantiles extends Omit<Quantiles, "max"> {
  readonly max: number | null;
}

export interface LossByCause {
  readonly from: "copy" | "backup" | "logs" | "snapshot" | "checkpoint" | "nothing";
  readonly perYear: Interval;
  /** Seconds; null = all data. */
  readonly longest: number | null;
  /** Seconds that are lost at worst where no person promotes an older copy; absent = the same. */
  readonly longestByItself?: number | undefined;
}

export interface RpoResult extends ByClass<RpoOfClass> {
  readonly objective: number | null;
  readonly violationsPerYear: Interval;
  readonly yearWithout: Interval;
  /** As of an RTO. */
  readonly kept: Interval;
  readonly least?: DisruptionClass;
  /** Seconds of work; its longest null where nothing may be left to recover from. */
  readonly lossPerIncident: LossQuantiles | null;
  /** What loses data, how often a year, what is gone back to, and what that loses at worst. */
  readonly causes: Readonly<Partial<Record<LossCause, LossByCause>>>;
  readonly verdict: Verdict;
  readonly fewObservations?: FewObservations;
}

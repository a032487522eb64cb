import type { z } from "zod";
import type { Design } from "../architectures/architecture.js";
import type { CountedLoss } from "../cluster/disruption/dataLoss.js";
import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Quantiles } from "../kernel/statistics/estimates.js";
import type { Interval } from "../kernel/statistics/interval.js";
import type { OneTime } from "./byClass.js";
import type { Age } from "./loss/ages.js";
import type { Period } from "./moneyPer.js";
import type { FewObservations, Held, RpoResult, RtoResult, Verdict } from "./results.js";
import type { Compliance } from "./verdict.js";

/**
 * One thing that a design can be held to: how it is asked, judged, relaxed and told. `registry.ts` lists them all, and nothing outside this
 * folder goes by the name of one: schema, flags, verdicts, reasons and ways out follow from what stands here.
 */
interface Whole<Value> {
  /** In a sentence: "the RTO". */
  readonly label: string;
  /** A value that nothing could ever keep, whatever is bought: why, and one that something might. */
  impossible?(value: Value, isAlone: boolean): { readonly message: string; readonly example: string } | undefined;
  /** Fields that are asked of one cluster, and mean nothing to a stack. */
  readonly ofOneCluster?: readonly string[];

  /** What of it a purchase misses whatever happens, though it is judged by more. */
  unfit?(value: Value, purchase: Purchase, asked: object): string | undefined;
  /** How it gives where nothing does all that is asked. */
  readonly gives:
    | Reach<Value>
    /** It asks times, which get longer until something keeps them: "an RTO", of which the time is told. */
    | { readonly to: "search"; readonly text: string }
    /** By how much is not told. */
    | { readonly to: "drop"; readonly text: string };
  /** In a race of many purchases, of which ten years are seen at a time: how far beyond it one is. */
  limits?(value: Value, asked: Common): Limit[];
  /** Where no race tells: purchases that differ in this run apart. */
  apart?(purchase: Purchase): string;
}

/** Asked under `objectives:`, of answers and of plans. */
interface AskedOfAll<Value> {
  /** What may stand there, each field with its help; under its own name stands the value. */
  readonly fields: Readonly<Record<string, z.ZodType>>;
  /** Of each field the flag's help. */
  readonly flags: Readonly<Record<string, string>>;
  /** How an answer keeps it; nothing where nobody keeps account of it. */
  held(value: Value, answer: Answer, asked: Common & object, spec: ClusterSpec): Held[];
  readonly elsewhere?: never;
}

/** Asked elsewhere in a scenario, or only among the needs of a plan: there stand its field, and its flag with this help. */
interface AskedElsewhere<Value> extends Partial<Pick<AskedOfAll<Value>, "held">> {
  elsewhere(question: Question): Value | undefined;
  readonly flags?: never;
  readonly field?: z.ZodType;
  readonly flag?: string;
}

/** What a plan has to know to judge it: the purchase alone, its figures, or single years of it, which take the longest. */
interface ByPurchase<Value> {
  readonly by: "purchase";
  judge(value: Value, purchase: Purchase, asked: Common): Judged;
}

interface ByWhatItDoes<Value> {
  readonly by: "figures" | "years";
  judge(value: Value, known: Known, asked: Common): Judged;
}

export type Objective<Value> = Whole<Value> &
  (AskedOfAll<Value> | AskedElsewhere<Value>) &
  (ByPurchase<Value> | ByWhatItDoes<Value>);

/** What all are judged by. */
export interface Common {
  readonly compliance: Compliance;
}

/** What is not kept, in a sentence; unclear: it is too close to tell. */
export interface Miss {
  readonly text: string;
  readonly unclear?: boolean;
}

/** What a plan finds of one objective; told only when somebody asks. */
export interface Judged {
  /** Null where there is nothing to judge. */
  readonly verdict: Verdict | null;
  readonly misses: readonly Miss[];
  held(): Held[];
  /** Why it speaks for the advice, in sentences. */
  reasons(): string[];
  /** Share of disruptions, or of years, after which it is kept, where that is what counts. */
  readonly kept?: Interval | null;
  /** Whether single years had to be simulated for it. */
  readonly isSimulated?: boolean;
}

/** What was found of a design, in an answer or for a plan. Rates are a year; null where nobody followed single outages. */
export interface Figures {
  /** Of one service. */
  readonly perService: { readonly unavailability: Interval; readonly outagesPerYear: Interval };
  /** Shares of time up with less than the demand, and of the demand that is served. */
  readonly degraded: Interval;
  readonly served: Interval;
  readonly mttf: Interval | null;
  readonly outageDuration: Quantiles | null;
  /** Seconds. */
  readonly longestInTenYears: Interval | null;
  /** Whatever else there is, by name. */
  readonly figures: Readonly<Record<string, Interval>>;
}

/** The same with what follows for recoveries and lost data. */
export interface Answer extends Figures {
  readonly rto: RtoResult | null;
  readonly rpo: RpoResult | null;
  /** The specifications that the figures were computed from, if not just that of one cluster: the members of a stack. */
  readonly inputs?: object;
}

/** What else is asked, beside `objectives:`. */
export interface Question {
  /** `needs:` of a scenario. */
  readonly needs: object;
  readonly spec: ClusterSpec;
}

/** Something to buy, before anything has happened to it. */
export interface Purchase {
  readonly design: Design;
  readonly scenario: {
    readonly spec: ClusterSpec;
    readonly state: "stateless" | "stateful";
    readonly prices: { readonly currency: string };
    readonly needs?: { readonly safeguards?: { readonly required?: boolean | undefined } | undefined } | undefined;
  };
  /** Money a year. */
  readonly infrastructure: number;
  /** The times by which the question counts money, and so its answer; undefined where it names none. */
  readonly askedBy: Readonly<Record<"budget" | "downtimeCost", Period | undefined>>;
  /** Seconds that a write waits for its copy. */
  readonly roundTrip: number;
  /** Null where nothing is said of the demand. */
  readonly underLoad: { readonly utilisation: number; readonly latencyP99: number | null } | null;
}

/** The same with all that was found out of it. */
export interface Known extends Purchase {
  readonly figures: Figures;
  /** How often it loses data, a year: in single incidents, and because two wrote; of a job, how much of it an interruption undoes. */
  readonly losing: Losing;
  /** How often a recovery is as quick as asked, looked at until that tells. */
  recovery(time: OneTime, compliance: Compliance): Recovery;
  /** The same for people: a bound may be enough for a verdict where some years say more. */
  keptAsTold(recovery: Recovery, compliance: Compliance): Interval;
  /** Figures of the work that is done, by more years each time; `looks` times at the most. */
  work(look: number): Readonly<Record<string, Interval>>;
  readonly looks: number;
}

export interface Losing {
  /** How often a disruption of a class strikes what a service runs on, a year. */
  incidents(of: DisruptionClass): Interval;
  dataLosses(cause?: CountedLoss, of?: DisruptionClass): Interval;
  /** Unknown where the model cannot say. */
  readonly splits: Interval;
  readonly interrupted?: Age | undefined;
}

/** One recovery time, and the share of disruptions after which a service keeps it, or of years, as it is asked. */
export interface Recovery {
  readonly time: OneTime;
  readonly kept: Interval;
  readonly verdict: Verdict;
  readonly fewObservations?: FewObservations;
}

/** It gives as far as the best of all purchases surely reaches. */
export interface Reach<Value> {
  readonly to: "reach";
  /** What a purchase surely keeps; the less, the better. Infinite: nothing. */
  reach(known: Known): number;
  /** Where more is asked by a larger value: from one to the other, both ways. */
  turned?(value: number): number;
  /** What would be asked then, in words. */
  text(value: number, known: Known, asked: Value): string;
  /** Beside the value, in the answer. */
  more?(asked: Value): { readonly distance: number };
}

/** A limit in a race: a share of the time, or of the years. */
export interface Limit {
  /** A distance to it that does not matter. */
  readonly zone: number;
  /** What one incident that has not been seen yet may come to: shares of ten years, and one year of them. */
  unseen(incident: { readonly down: number; readonly degraded: number; readonly year: number }): number;
  /** Whether it takes an account of the work. */
  readonly ofWork?: boolean;
  /** How far beyond it ten years are; kept where the mean is not above 0. */
  beyond(seen: Decade): number;
}

/** Of a limit so much does not matter: of the time allowed a twentieth, and one year in fifty. */
export const NEAR = { time: 0.05, years: 0.02 } as const;

/** Ten years of a purchase: shares of the time, and of the years. */
export interface Decade {
  readonly down: number;
  readonly degraded: number;
  /** With a recovery that took longer. */
  late(time: OneTime): number;
  /** By how much more of the disruptions than this share a recovery took longer. */
  lateBeyond(time: OneTime, share: number): number;
  /** In which work was done, or caught up with, in time. */
  inTime(): number;
}

import type { z } from "zod";
import type { ClusterDesign } from "../architectures/architecture.js";
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import type { DataLossCounterCause } from "../cluster/disruption/dataLossCauses.js";
import type { FailureCause } from "../cluster/disruption/failureCause.js";
import type { RecoveryStrategySpec } from "../cluster/siteRecovery/recoveryStrategy.js";
import type { ConfidenceInterval } from "../kernel/statistics/confidenceInterval.js";
import type { DurationQuantiles } from "../kernel/statistics/estimateArithmetic.js";
import type { RecoveryPointAge } from "./dataLoss/recoveryPointAge.js";
import type { Failures } from "./failures/failureRow.js";
import type { JudgingRule } from "./failures/judgeFailures.js";
import type { MoneyPeriod } from "./moneyRatePeriod.js";
import type { ObjectiveRow, ObjectiveVerdict, RpoResult, RtoResult } from "./objectiveResultSchemas.js";
import type { ObjectiveComplianceOptions, ObjectiveShortfall, RtoRpoComplianceTarget } from "./verdict.js";

/**
 * The definition of one objective: how it is specified, judged, relaxed and reported. `registry.ts` lists all of them,
 * and a new one needs no change outside this folder. Schema, flags, verdicts, reasons and relaxations all derive
 * from it.
 */
interface ObjectiveBase<Value> {
  /** Its name in a sentence: "the RTO". */
  readonly label: string;
  /** Detects a target that no design could meet, and returns the reason and an attainable example. */
  impossible?(value: Value, isAlone: boolean): { readonly message: string; readonly example: string } | undefined;
  /** Fields that apply to a single cluster and not to a stack. */
  readonly clusterOnlyFields?: readonly string[];

  /** Explains why a candidate misses it by construction, before anything is solved or simulated. */
  explainStaticMiss?(value: Value, candidate: PricedDesign, options: object): string | undefined;
  /** How it is relaxed if no candidate is feasible. */
  readonly relaxation:
    | BestAttainableRelaxationRule<Value>
    /** Its times are lengthened until a candidate meets them. `text` names it: "an RTO". */
    | { readonly to: "search"; readonly text: string }
    /** It is dropped entirely, without saying by how much it is missed. */
    | { readonly to: "drop"; readonly text: string };
}

/** An objective that is stated under `objectives:`, for both results and plans. */
interface StatedInObjectives<Value> {
  /** Its fields, each with its help text. The field with the objective's own name holds the target. */
  readonly fields: Readonly<Record<string, z.ZodType>>;
  /** The help text of each field's flag. */
  readonly flags: Readonly<Record<string, string>>;
  /** Returns the rows that report it in a result; none if the model does not track it. */
  rows(
    value: Value,
    result: MetricsWithRtoRpoResults,
    options: ObjectiveComplianceOptions & object,
    spec: ClusterSpec,
  ): ObjectiveRow[];
  readonly readTarget?: never;
}

/**
 * An objective that is stated elsewhere in a scenario, or only in the needs of a plan. `field` is its schema there, and
 * `flag` the help text of its flag.
 */
interface StatedElsewhere<Value> extends Partial<Pick<StatedInObjectives<Value>, "rows">> {
  readTarget(source: ObjectiveTargetSources): Value | undefined;
  readonly flags?: never;
  readonly field?: z.ZodType;
  readonly flag?: string;
}

/**
 * What a plan needs to judge it: only the priced design (`purchase`), its metrics (`figures`), or single recoveries
 * and years (`years`), which may take a simulation.
 */
interface JudgedStatically<Value> {
  readonly basis: "purchase";
  judge(value: Value, candidate: PricedDesign, options: ObjectiveComplianceOptions): ObjectiveAssessment;
}

interface JudgedByBehavior<Value> {
  readonly basis: "figures" | "years";
  judge(value: Value, evidence: CandidateWithMetrics, options: ObjectiveComplianceOptions): ObjectiveAssessment;
}

export type ObjectiveDefinition<Value> = ObjectiveBase<Value> &
  (StatedInObjectives<Value> | StatedElsewhere<Value>) &
  (JudgedStatically<Value> | JudgedByBehavior<Value>);

/** A plan's assessment of one objective for one candidate. Its texts are produced on demand. */
export interface ObjectiveAssessment {
  /** Null if there is nothing to judge. */
  readonly verdict: ObjectiveVerdict | null;
  readonly misses: readonly ObjectiveShortfall[];
  rows(): ObjectiveRow[];
  /** Returns sentences on how it supports the recommendation. */
  reasons(): string[];
  /** The fraction of disruptions or years in which it is met, if it is judged that way. */
  readonly kept?: ConfidenceInterval | null;
}

/**
 * The metrics of a design that objectives can refer to. Rates are per year. A metric is null if individual outages were
 * not tracked.
 */
export interface ObjectiveMetrics {
  /** Metrics of one service. */
  readonly perService: { readonly unavailability: ConfidenceInterval; readonly outagesPerYear: ConfidenceInterval };
  /** The fraction of time up with less than the demand served; `served` is the fraction of the demand served. */
  readonly degraded: ConfidenceInterval;
  readonly served: ConfidenceInterval;
  readonly mttf: ConfidenceInterval | null;
  readonly outageDuration: DurationQuantiles | null;
  /** The longest outage in ten years, in seconds. */
  readonly longestInTenYears: ConfidenceInterval | null;
  /** All other metrics, by name. */
  readonly figures: Readonly<Record<string, ConfidenceInterval>>;
}

/** The metrics of a result together with its RTO and RPO outcomes. */
export interface MetricsWithRtoRpoResults extends ObjectiveMetrics {
  readonly rto: RtoResult | null;
  readonly rpo: RpoResult | null;
  /** Absent if the evaluator does not count split brains. */
  readonly splitBrain?: { readonly incidentsPerYear: ConfidenceInterval };
  /** True if the latency rests on a time for a request that cannot be assumed. */
  readonly isLatencyUnknown?: boolean;
  /**
   * The specifications that the metrics were computed from, if not just that of one cluster: the members of a stack.
   */
  readonly inputs?: object;
}

/** The places other than `objectives:` where a target may be stated. */
export interface ObjectiveTargetSources {
  /** The `needs:` section of a scenario. */
  readonly needs: object;
  readonly spec: ClusterSpec;
}

/** A candidate's design and price: what is known without solving or simulating it. */
export interface PricedDesign {
  readonly design: ClusterDesign;
  readonly scenario: {
    readonly spec: ClusterSpec;
    readonly gpusPerServer?: number;
    readonly state: "stateless" | "stateful";
    readonly objectives: Pick<ObjectiveComplianceOptions, "compliance">;
    readonly siteLoss: { readonly recovery: Pick<RecoveryStrategySpec, "strategy" | "place"> };
    readonly prices: { readonly currency: string };
    readonly needs?: { readonly safeguards?: { readonly required?: boolean | undefined } | undefined } | undefined;
  };
  /** Annual infrastructure cost. */
  readonly infrastructure: number;
  /** The periods in which the request quotes money, which the result uses too; undefined if it names none. */
  readonly inputPeriods: Readonly<Record<"budget" | "downtimeCost", MoneyPeriod | undefined>>;
  /** Seconds that a write waits for its replica. */
  readonly roundTrip: number;
  /** Null if no demand is specified. */
  readonly underLoad: { readonly utilisation: number; readonly latencyP99: number | null } | null;
}

/** A candidate with its metrics, and access to its simulated years. */
export interface CandidateWithMetrics extends PricedDesign {
  readonly figures: ObjectiveMetrics;
  /**
   * How often per year it loses data, in incidents and by split brain; for a job, how much work an interruption undoes.
   */
  readonly lossRates: DataLossRates;
  /** Lists its failures, with the rule by which a plan judges them. */
  listFailures(compliance: RtoRpoComplianceTarget): Failures & { readonly rule: JudgingRule };
  /** Returns the workload metrics of its simulated years. */
  workloadMetrics(): Readonly<Record<string, ConfidenceInterval>>;
}

export interface DataLossRates {
  /** Returns the annual rate of the incidents of a cause. */
  incidents(of: FailureCause): ConfidenceInterval;
  dataLosses(cause?: DataLossCounterCause, of?: FailureCause): ConfidenceInterval;
  /** Split-brain incidents per year; unknown if the model cannot tell. */
  readonly splitBrains: ConfidenceInterval;
  /** The seconds a year with two writers. */
  readonly splitBrainSeconds: ConfidenceInterval;
  readonly lostWork?: RecoveryPointAge | undefined;
}

/** Relaxes an objective to the best value that any candidate is known to attain. */
export interface BestAttainableRelaxationRule<Value> {
  readonly to: "reach";
  /** Returns the value that a candidate is known to attain; lower is better. Infinite if there is none. */
  reach(evidence: CandidateWithMetrics): number;
  /** If a larger target is stricter, converts between the target and the attained value, in both directions. */
  toMinimized?(value: number): number;
  /** Describes the relaxed target. */
  text(value: number, evidence: CandidateWithMetrics, options: Value): string;
  /** Returns additional fields for the relaxation in the result. */
  extraFields?(options: Value): { readonly distance: number };
}

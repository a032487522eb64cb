import type { Estimate } from "../../kernel/statistics/estimateArithmetic.js";
import type { ObjectiveRow, RtoResult } from "../../objectives/objectiveResultSchemas.js";
import type { Objectives } from "../../objectives/objectivesSchema.js";
import type { AnnualCosts } from "../../results/assessmentSchema.js";
import type { HostingEnvironment } from "../../scenario/environment/hostingEnvironment.js";
import type { UnavailabilityByCause } from "../environment/environmentOutages.js";
import type { SiteLossSubject } from "../siteLoss/planRecovery.js";

/** What a solver, a fault tree or a plan found out about a system, in the scope of its environment. */
export interface EvaluatedSystem {
  readonly environment: HostingEnvironment;
  /** One service of a cluster, or a stack as its users see it. */
  readonly whole: EvaluatedService;
  /** The services of a stack that have targets of their own. */
  readonly services?: readonly EvaluatedService[];
  readonly cost: AnnualCosts;
}

/** A service with its targets, as the objectives have judged them. */
export interface EvaluatedService {
  /** Absent for the whole system. */
  readonly service?: string;
  readonly objectives: Objectives;
  readonly rows: readonly ObjectiveRow[];
  readonly unavailability: Estimate;
  /** The unavailability within service hours, if the targets have any. */
  readonly unavailabilityInHours?: Estimate | undefined;
  /** The unavailability without the environment and `changes:`, if it is known better than by subtracting them. */
  readonly ownUnavailability?: Estimate | undefined;
  /** The environment's causes whose effect depends on the design. They count from the infrastructure scope on. */
  readonly simulatedCauses?: readonly UnavailabilityByCause[];
  /** The specifications behind the figures, in which measured durations are looked for. */
  readonly inputs: object;
  readonly rto?: RtoResult | null;
  /** The design, if it is one cluster. A wider scope can extend its targets to the loss of its place. */
  readonly cluster?: SiteLossSubject;
  /** Whether it, or a cluster of its stack, can have split brain. */
  canSplit?(): boolean;
  /** Judges the RTO and the RPO on the cluster's own failures. It may simulate, so it is called only if needed. */
  judgeClusterAlone?(): readonly ObjectiveRow[];
}

import type { Architecture } from "../architectures/architecture.js";
import type { DisruptionClass } from "../cluster/disruption/disruptionClass.js";
import type { Held } from "../objectives/objective.js";
import type { ObjectiveName } from "../objectives/registry.js";
import type { Verdict } from "../objectives/results.js";
import type { EnvironmentSummary, Measures, NotCovered } from "../results/planEnvironment.js";
import type { Estimate, Insight, Method, Result } from "../results/result.js";
import type { Safeguards } from "../results/safeguards.js";
import type { Safeguard } from "../scenario/prices/safeguardsSchema.js";

/** A purchase by name: replay one copy of it with `run --arch … --nodes … --repair-contract …`. */
export interface CandidateName {
  readonly id: string;
  readonly architecture: string;
  /** Nodes of one copy. */
  readonly nodes: number;
  /** Null: the scenario gives its own repairs. */
  readonly repairContract: string | null;
  /** How it differs from others of the size: where nodes stand, how data is copied, who decides; null = as usual. */
  readonly settings: string | null;
  /** So many of it are bought, each for its own services. */
  readonly copies: number;
  /** The practices that the team adopts beyond today's; absent if the plan counts no outages from outside the cluster. */
  readonly practices?: readonly string[];
}

type Strategy = Architecture["strategy"];
/** How the nodes that serve one service do at the most demand that a plan is for. */
interface Busy {
  /** Share of what they can answer; above 1 they are overloaded. */
  readonly utilisation: number;
  /** Seconds within which 99 of 100 requests are answered; null: the queue only grows. */
  readonly latencyP99: number | null;
}

/** With all nodes, and with one lost, once what it served is taken over; null: nobody is left. */
export interface UnderLoad extends Busy {
  readonly oneLost: Busy | null;
}

/** What a plan may not use, by its place in the needs. */
export type Constraint =
  | "sites.max"
  | "sites.third"
  | "constraints.maxNodes"
  | "constraints.repairContracts"
  | "constraints.architectures"
  | "constraints.platforms"
  | "constraints.cloud"
  | "constraints.settings"
  | "constraints.automaticSiteFailover";

/** What makes the advice what it is. */
export interface Decider {
  /**
   * The objective, downtimeCost or slaCredit without which something else would be advised; cost: nothing else costs less; settings: what
   * those of the advice are good for; or what a larger design waits for, so that it is down longer: manualRecovery.
   */
  readonly decides: string;
  /** What would be advised instead; null: nothing costs less. */
  readonly instead: string | null;
  readonly text: string;
}

/** An input at which the advice flips, the others held. */
export interface Flip {
  readonly input:
    | "downtimeCost"
    | "availability"
    | "rto"
    | "takeoversThatFail"
    | "repairTime"
    | "nodeLife"
    | "placeLife"
    | "serverPrice"
    | "instancePrice";
  /** The advice changes when the input goes above or below `value`. */
  readonly direction: "above" | "below";
  /** Money a second, seconds, a share, or what a server or a year of an instance costs; null: as soon as any is stated. */
  readonly value: number | null;
  /** Where what is advised beyond it was confirmed; between the two it may be too close to tell. Null with `value`. */
  readonly surelyAt: number | null;
  /** What is advised then; null: nothing considered would surely do. */
  readonly to: string | null;
  readonly text: string;
}

/** The least change of one objective with which something is feasible, the others held; or a constraint without which something is. */
export interface Relaxation {
  readonly objective: ObjectiveName | Constraint;
  /** Of an objective by class: whose time has to give. */
  readonly of?: DisruptionClass;
  /** A share, seconds, or money a year; of a constraint the sites or nodes that it takes, 1 where it has no number. */
  readonly value: number;
  /** Of latency: metres within which a copy would be near enough. */
  readonly distance?: number;
  /** Without a constraint none of the candidates listed, which keep them all. */
  readonly to: string;
  readonly text: string;
  /** What has to give before, where no single objective is enough. */
  readonly after?: Relaxation;
}

/** Why nothing is feasible. */
export interface Obstacle {
  /** Candidates that each objective excludes by itself, and those of which that is too close to tell. */
  readonly excludes: readonly {
    readonly objective: ObjectiveName;
    readonly candidates: number;
    readonly unclear: number;
  }[];
  /** Objectives that could give, nearest first; then constraints that could go. */
  readonly relaxations: readonly Relaxation[];
  /** What would meet the requirements if a safeguard that a constraint rules out were waived. */
  readonly waiver?: { readonly safeguard: Safeguard; readonly to: string; readonly text: string };
  /** Where the search for more nodes ended; null where their number was given. */
  readonly searchEnd: string | null;
  readonly text: string;
}

/** A candidate as judged. Money a year for all copies, seconds a year for one service. */
export interface Judged extends CandidateName {
  readonly strategy: Strategy;
  readonly feasible: boolean;
  /** True when it is not feasible only because something is too close to tell. */
  readonly unclear: boolean;
  /** Why it lost, or what it misses; empty for the one recommended. */
  readonly why: readonly string[];
  readonly infrastructure: number;
  readonly outageCost: Estimate | null;
  /** What customers are paid back for downtime; null where nothing is promised. */
  readonly credits: Estimate | null;
  readonly dataLossCost: number | null;
  readonly total: Estimate;
  /** Of one service. */
  readonly unavailability: Estimate;
  readonly downtimePerYear: Estimate;
  readonly method: Method;
  /** Null where nothing is said of the demand. */
  readonly underLoad: UnderLoad | null;
  /** Null where no such objective is stated, or the candidate was out before it was looked at. */
  readonly rto: Verdict | null;
  readonly rpo: Verdict | null;
  /** How often one service keeps the RTO, after disruptions or in years, simulated or bounded; null where the verdict is. */
  readonly kept: Estimate | null;
  /**
   * The 95th percentile of simulated years: one in twenty is worse. Seconds down, averaged over the services; money for outages, with
   * what customers are paid back, and with the infrastructure, null where downtime has no price. Null for what does not do what is asked.
   */
  readonly badYear: {
    readonly downtime: Estimate;
    readonly outageCost: Estimate | null;
    readonly total: Estimate | null;
    readonly simulatedYears: number;
  } | null;
  /** Absent in plans that an earlier release saved. */
  readonly safeguards?: Safeguards;
  /** What people get wrong. */
  readonly warnings: Result["warnings"];
}

/** What an option is best for; `nearestInBudget`: where nothing does what is asked; `today`: what there is. */
export type OptionKind = "cheapest" | "bestForBudget" | "nearestInBudget" | "leastChange" | "today";

/** Something to choose, with all that speaks for it and against it. */
export interface Option extends Judged {
  readonly is: readonly OptionKind[];
  /** What to do to what there is, in words; null where nobody said what that is. */
  readonly changes: readonly string[] | null;
  readonly objectives: readonly Held[];
  readonly nines: Estimate;
  /** Seconds a year of all its services, by what they wait for and by what began it. */
  readonly downtimeByPhase: Readonly<Record<string, Estimate>>;
  readonly downtimeByOrigin: Readonly<Record<string, Estimate>>;
}

/** Something to buy, for all copies. */
export interface Purchase {
  readonly what: string;
  readonly quantity: number;
  /** Money for one of it. */
  readonly each: number;
  /** Seconds until the same is due again: a year for what is paid as it runs. */
  readonly every: number;
  /** One for each node, which need not be bought before the node has to be there. */
  readonly perNode: boolean;
}

/** Nodes that have to be there as the demand grows, in all copies. */
export interface Growing {
  readonly steps: readonly {
    /** Seconds from now. */
    readonly after: number;
    readonly nodes: number;
  }[];
  /** Seconds over which it is counted. */
  readonly horizon: number;
  /** Money over the horizon when each node is bought as it is needed, and when all are bought at once; what lasts is written off. */
  readonly asNeeded: number;
  readonly atOnce: number;
}

/** How many candidates were searched: a race on common storms. Nobody's figures come from these. */
export interface Search {
  readonly candidates: number;
  /** Those of which it was sure enough that they are not the best. */
  readonly excluded: number;
  /** Those that cannot be told from the best and were not looked at closely, as too many are left. */
  readonly untold: number;
  /**
   * Probability that nobody is excluded wrongly, however many there are
   * and whenever the race ends, and that the verdicts on those left hold.
   */
  readonly confidence: number;
  /** Of all candidates together, and the years simulated in them. */
  readonly replications: number;
  readonly years: number;
}

/** The answer of `plan`, as printed by `--json`. */
export interface PlanResult {
  readonly formatVersion: "1.0";
  readonly scenario: string;
  readonly seed: string;
  readonly currency: string;
  readonly services: number;
  /** The question as it was read, with what flags said. */
  readonly asked: Readonly<Record<string, unknown>>;
  readonly recommendation: {
    readonly candidate: CandidateName;
    /** One copy of it as a scenario, which `run` accepts. */
    readonly scenario: Readonly<Record<string, unknown>>;
    /** What it takes for granted beside what is bought: a vote at a third site, a person who declares, what was set. */
    readonly takesForGranted: readonly string[];
    /** Its fencing or witness, storage or replica, and backup. Absent in plans that an earlier release saved. */
    readonly safeguards?: Safeguards;
    /** What all copies take. */
    readonly purchases: readonly Purchase[];
    /** Null where the demand takes as many nodes now as at the end. */
    readonly growing: Growing | null;
    readonly strategy: Strategy;
    /** Of a job: seconds of work from one checkpoint to the next; null where nothing is saved so. */
    readonly checkpointEvery: number | null;
    readonly reasons: readonly string[];
    /** The reasons that matter, in figures. */
    readonly because: readonly Decider[];
    readonly warnings: Result["warnings"];
    readonly wouldChangeIf: readonly Flip[];
    /** What moves its downtime most, as elasticities, and what takes a service down; null where its chain is too large to say. */
    readonly insight: Insight | null;
    /** Candidates whose total cannot be told from it. */
    readonly ties: readonly string[];
  } | null;
  /** The environment that is assumed, or what a typical one would add. Absent without candidates, and in plans of earlier releases. */
  readonly environment?: EnvironmentSummary;
  /** What each practice, more zones and more nodes cost and save. Absent without an environment or a recommendation. */
  readonly measures?: Measures;
  /** What an RTO or RPO without a class does not cover. Absent if there is no such objective, or no recommendation. */
  readonly notCovered?: readonly NotCovered[];
  /** What to choose from, the advice first, each candidate once; what there is comes last. */
  readonly options: readonly Option[];
  /** Why what there is cannot do what has to run, and is no option; null where it can, and where nobody said what it is. */
  readonly todayUnfit: string | null;
  /** Only where nothing is feasible. */
  readonly obstacle: Obstacle | null;
  readonly candidates: readonly Judged[];
  /** Null where there were few enough to look at all of them closely. */
  readonly search: Search | null;
  /** Ids for which nothing is both cheaper to buy and less down. */
  readonly pareto: readonly string[];
  /** Architectures that were not considered. */
  readonly unfit: readonly { readonly architecture: string; readonly why: string }[];
  readonly notes: readonly string[];
  /** How many of the defaults nobody has measured, in words; null where all are measured or given. */
  readonly assumed: string | null;
  /** Defaults behind what is recommended; of the question where nothing is. */
  readonly assumptions: Result["assumptions"];
}

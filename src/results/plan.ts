import { z } from "zod";
import { DISRUPTION_CLASSES } from "../cluster/disruption/disruptionClass.js";
import { estimate, type Filled, number, text, texts } from "../kernel/statistics/schemas.js";
import { OBJECTIVE_NAMES } from "../objectives/registry.js";
import { objectiveRow, verdict } from "../objectives/results.js";
import { SAFEGUARDS } from "../scenario/prices/safeguardsSchema.js";
import { environmentSummarySchema, measuresSchema, notCoveredSchema } from "./planEnvironment.js";
import { resultSchema } from "./result.js";
import { safeguardsSchema } from "./safeguards.js";

const named = {
  id: text,
  architecture: text,
  nodes: number.describe("Nodes of one copy."),
  repairContract: text.nullable().describe("Null: the scenario gives its own repairs."),
  settings: text
    .nullable()
    .describe("How it differs from others of the size: where nodes stand, how data is copied; null: as usual."),
  copies: number.describe("So many of it are bought, each for its own services."),
  practices: texts
    .exactOptional()
    .describe(
      "Practices to adopt beyond today's, which infrastructure pays for: canary, fast-rollback, on-call, overload-protection, dependency-fallbacks.",
    ),
};
const candidateName = z.object(named);
const strategy = z.enum(["none", "dr", "ha", "ha+dr"]);
const objective = z.enum(OBJECTIVE_NAMES);

const decider = z.object({
  decides: text.describe(
    "The objective, downtimeCost or slaCredit without which something else would be advised; cost: nothing else costs less; settings: what " +
      "those of the advice are good for; or what a larger design waits for, so that it is down longer: manualRecovery.",
  ),
  instead: text.nullable().describe("What would be advised then; null: nothing costs less."),
  text,
});

const flip = z.object({
  input: z.enum([
    "downtimeCost",
    "availability",
    "rto",
    "takeoversThatFail",
    "repairTime",
    "nodeLife",
    "placeLife",
    "serverPrice",
    "instancePrice",
  ]),
  direction: z.enum(["above", "below"]),
  value: number
    .nullable()
    .describe(
      "Money a second, seconds, a share, or what a server or a year of an instance costs; null: as soon as any is stated.",
    ),
  surelyAt: number
    .nullable()
    .describe("Where what is advised beyond it was confirmed; between the two it may be too close to tell."),
  to: text.nullable().describe("What is advised then; null: nothing considered would surely do."),
  text,
});

const constraint = z.enum([
  "sites.max",
  "sites.third",
  "constraints.maxNodes",
  "constraints.repairContracts",
  "constraints.architectures",
  "constraints.platforms",
  "constraints.cloud",
  "constraints.settings",
  "constraints.automaticSiteFailover",
]);

const relaxation = z
  .object({
    objective: z.enum([...objective.options, ...constraint.options]),
    of: z.enum(DISRUPTION_CLASSES).exactOptional().describe("Of an objective by class: whose time has to give."),
    value: number.describe(
      "A share, seconds, or money a year; of a constraint the sites or nodes that it takes, 1 where it has no number.",
    ),
    distance: number.exactOptional().describe("Of latency: metres within which a copy would be near enough."),
    to: text.describe("Without a constraint none of the candidates listed, which keep them all."),
    text,
    get after() {
      return relaxation.exactOptional();
    },
  })
  .meta({
    id: "Relaxation",
    description:
      "The least change of one objective with which something is feasible, or a constraint without which something is.",
  });

const document = z.record(text, z.unknown());

const purchase = z.object({
  what: text,
  quantity: number,
  each: number.describe("Money for one of it."),
  every: number.describe("Seconds until the same is due again: a year for what is paid as it runs."),
  perNode: z.boolean().describe("One for each node, which need not be bought before the node has to be there."),
});

const growing = z.object({
  steps: z.array(z.object({ after: number.describe("Seconds from now."), nodes: number })),
  horizon: number.describe("Seconds over which it is counted."),
  asNeeded: number.describe(
    "Money over the horizon when each node is bought as it is needed; what lasts is written off.",
  ),
  atOnce: number.describe("The same when all are bought at once."),
});

const busy = z.object({
  utilisation: number.describe(
    "Share of what the nodes that serve can answer at the most demand that the plan is for.",
  ),
  latencyP99: number.nullable().describe("Seconds, of a steady queue (M/M/c); null: it only grows."),
});

const judged = z.object({
  ...named,
  strategy,
  feasible: z.boolean(),
  unclear: z.boolean().describe("True when it is not feasible only because something is too close to tell."),
  why: texts.describe("Why it lost, or what it misses; empty for the one recommended."),
  infrastructure: number,
  outageCost: estimate.nullable(),
  credits: estimate.nullable().describe("What customers are paid back for downtime; null where nothing is promised."),
  dataLossCost: number.nullable(),
  total: estimate,
  unavailability: estimate.describe("Of one service."),
  downtimePerYear: estimate,
  method: z.enum(["exact", "crude", "accelerated"]),
  underLoad: busy
    .extend({ oneLost: busy.nullable().describe("With one node lost and its work taken over; null: nobody is left.") })
    .nullable()
    .describe("Null where nothing is said of the demand."),
  rto: verdict.nullable(),
  rpo: verdict.nullable(),
  kept: estimate
    .nullable()
    .describe(
      "How often one service keeps the RTO, after disruptions or in years, simulated or bounded; null where the verdict is.",
    ),
  badYear: z
    .object({
      downtime: estimate.describe("Seconds, averaged over the services."),
      outageCost: estimate.nullable(),
      total: estimate.nullable().describe("With the infrastructure; without what lost data costs."),
      simulatedYears: number,
    })
    .nullable()
    .describe("The 95th percentile of simulated years: one in twenty is worse. Null for what is not feasible."),
  safeguards: safeguardsSchema.exactOptional(),
  warnings: resultSchema.shape.warnings,
});

const option = judged.extend({
  is: z
    .array(z.enum(["cheapest", "bestForBudget", "nearestInBudget", "leastChange", "today"]))
    .describe("What it is best for; nearestInBudget: where nothing does what is asked; today: what there is."),
  changes: texts.nullable().describe("What to do to what there is; null where nobody said what that is."),
  objectives: z.array(objectiveRow),
  nines: estimate,
  downtimeByPhase: z.record(text, estimate).describe("Seconds a year of all its services."),
  downtimeByOrigin: z.record(text, estimate),
});

const search = z.object({
  candidates: number,
  excluded: number.describe("Those of which it was sure enough that they are not the best."),
  untold: number.describe(
    "Those that cannot be told from the best and were not looked at closely, as too many are left.",
  ),
  confidence: number.describe(
    "Probability that the best is not among the excluded, however many there are and whenever the race ends, and that the verdicts on those left hold.",
  ),
  replications: number.describe("Of all candidates together."),
  years: number.describe("Simulated in these; the figures of candidates are solved, or come from fresh seeds."),
});

/** The schema of the `--json` output of `hasim plan`. */
export const planSchema = z
  .object({
    formatVersion: z.literal("1.0"),
    scenario: text,
    seed: text,
    currency: text,
    services: number,
    asked: document.describe("The question as it was read, with what flags said."),
    recommendation: z
      .object({
        candidate: candidateName,
        scenario: document.describe("One copy of it as a scenario, which run accepts."),
        takesForGranted: texts.describe(
          "What it takes for granted beside what is bought: a vote at a third site, a person who declares, what was set.",
        ),
        safeguards: safeguardsSchema.exactOptional(),
        purchases: z.array(purchase).describe("What all copies take."),
        growing: growing
          .nullable()
          .describe("Nodes to have as the demand grows; null where it takes as many now as at the end."),
        strategy,
        checkpointEvery: number
          .nullable()
          .describe("Of a job: seconds of work from one checkpoint to the next; null where nothing is saved so."),
        reasons: texts,
        because: z.array(decider).describe("The reasons that matter, in figures."),
        warnings: resultSchema.shape.warnings,
        wouldChangeIf: z.array(flip),
        insight: resultSchema.shape.insight,
        ties: texts.describe("Candidates whose total cannot be told from it."),
      })
      .nullable(),
    environment: environmentSummarySchema
      .exactOptional()
      .describe("The environment that is assumed, or what a typical one would add."),
    measures: measuresSchema.exactOptional().describe("What each practice, more zones and more nodes cost and save."),
    notCovered: z
      .array(notCoveredSchema)
      .exactOptional()
      .describe("What an RTO or RPO without a class does not cover, and what covering it would cost."),
    options: z
      .array(option)
      .describe("What to choose from, the advice first, each candidate once; what there is comes last."),
    todayUnfit: text
      .nullable()
      .describe("Why what there is cannot do what has to run; null where it can, and where nobody said what it is."),
    obstacle: z
      .object({
        excludes: z.array(
          z.object({
            objective,
            candidates: number.describe("Those it excludes by itself."),
            unclear: number.describe("Those of which that is too close to tell."),
          }),
        ),
        relaxations: z
          .array(relaxation)
          .describe("Objectives that could give, nearest first; then constraints that could go."),
        waiver: z
          .object({ safeguard: z.enum(SAFEGUARDS), to: text, text })
          .exactOptional()
          .describe("What would meet the requirements if a safeguard that a constraint rules out were waived."),
        searchEnd: text
          .nullable()
          .describe("Where the search for more nodes ended; null where their number was given."),
        text,
      })
      .nullable()
      .describe("Only where nothing is feasible."),
    candidates: z.array(judged),
    search: search
      .nullable()
      .describe("The race by which many candidates were searched; null where all were few enough to look at closely."),
    pareto: texts.describe("Ids for which nothing is both cheaper to buy and less down."),
    unfit: z
      .array(z.object({ architecture: text, why: text }))
      .describe("Architectures, or some ways to have them, that were not considered."),
    notes: texts,
    assumed: text.nullable().describe("How many of the defaults nobody has measured; null where none is assumed."),
    assumptions: resultSchema.shape.assumptions.describe(
      "Defaults behind what is recommended; of the question where nothing is.",
    ),
  })
  .describe("Money a year for all copies, seconds a year for one service.");

/** The result of `hasim plan`, as printed by `--json`. */
export interface PlanResult extends Filled<typeof planSchema> {}
/** Identifies a candidate. One copy of it can be reproduced with `run --arch … --nodes … --repair-contract …`. */
export interface CandidateName extends Filled<typeof candidateName> {}
/** An assessed candidate. Costs are per year for all copies; downtime is in seconds per year for one service. */
export interface Judged extends Filled<typeof judged> {}
/**
 * Utilization and latency at peak demand with all nodes up, and in `oneLost` after one node has failed over (null if no
 * node is left to serve).
 */
export type UnderLoad = NonNullable<Judged["underLoad"]>;
/** An option that a plan offers, with the details needed to compare it with the others. */
export interface Option extends Filled<typeof option> {}
/** Why an option is offered. `nearestInBudget` appears only if nothing is feasible; `today` is the current setup. */
export type OptionKind = Option["is"][number];
/** A restriction on what a plan may use, identified by its path under `needs:`. */
export type Constraint = Filled<typeof constraint>;
/** A factor that determines the recommendation. */
export interface Decider extends Filled<typeof decider> {}
/** The value of one input at which the recommendation changes, all other inputs held constant. */
export interface Flip extends Filled<typeof flip> {}
/** The smallest change to one objective, or the removal of one constraint, that makes a candidate feasible. */
export interface Relaxation extends Filled<typeof relaxation> {}
/** Explains why no candidate is feasible. */
export type Obstacle = NonNullable<PlanResult["obstacle"]>;
/** One line of the bill of materials, for all copies. */
export interface Purchase extends Filled<typeof purchase> {}
/** When nodes must be added as demand grows, over all copies. */
export interface Growing extends Filled<typeof growing> {}
/**
 * Statistics of the race, with common random numbers, that shortlisted the candidates. No reported metric comes from
 * the race.
 */
export interface Search extends Filled<typeof search> {}

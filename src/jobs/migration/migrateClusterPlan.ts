import { formatDuration } from "../../input/units/duration.js";
import { unique } from "../../kernel/collections.js";
import type { ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { combineVerdicts } from "../../objectives/verdict.js";
import { doubtOption } from "../../planner/advice/explanation/unusedPlanInputs.js";
import type { CurrentSetup } from "../../results/currentSetupSchema.js";
import type { HaDrChoice } from "../../results/planChoiceSchemas.js";
import type { UncoveredDisruption } from "../../results/planEnvironmentSchemas.js";
import type {
  CandidateResult,
  ComparedOption,
  InfeasibilityReport,
  OfferedPlanOption,
  PlanResult,
} from "../../results/planResultSchema.js";
import { migratePurchases } from "./migrateBills.js";
import { renameOlderScenarioKeys } from "./renameOlderScenarioKeys.js";
import { addDefaultCounts, addSolver, fillIn } from "./storedKeys.js";

/** What a design had before 0.9.0, in place of its choice and its verdict. */
interface OlderKeys {
  readonly strategy?: keyof typeof CHOICE_OF_STRATEGY;
  readonly feasible?: boolean;
  readonly unclear?: boolean;
}

const CHOICE_OF_STRATEGY = { none: "neither", dr: "dr", ha: "ha", "ha+dr": "both" } as const;

/** Migrates the plan for a cluster. Before 0.8.0, its options had no verdict on all targets together, and no choice. */
export function migrateClusterPlan(stored: PlanResult): PlanResult {
  // Before 0.4.0, a plan had no assessment, and counted either all causes or only the cluster.
  const scope = stored.environment?.isIncluded ? "production" : "cluster";
  const plan = addDefaultCounts(fillIn(stored, { scope, assessment: null, warnings: [] }));
  const { recommendation, obstacle, comparison, notCovered, map } = plan;
  const options = plan.options.map((option) => judgeCandidate(option, plan));
  const today = options.find(({ is }) => is.includes("today"));
  const rows = comparison?.rows.map((row) => addChoice(judgeRow(row, plan))) ?? [];
  return {
    ...plan,
    asked: renameOlderScenarioKeys(plan.asked),
    recommendation: recommendation && migrateRecommendation(recommendation, rows),
    obstacle: obstacle && migrateObstacle(obstacle),
    candidates: plan.candidates.map((candidate) => judgeCandidate(candidate, plan)),
    options,
    ...(today && { currentSetup: plan.currentSetup ?? describeCurrentSetup(today) }),
    ...(comparison && { comparison: { ...comparison, rows } }),
    ...(notCovered && { notCovered: notCovered.map((gap) => migrateGap(gap, plan)) }),
    ...(map && { map: { ...map, designs: map.designs.map(addChoice) } }),
  };
}

type Recommendation = NonNullable<PlanResult["recommendation"]>;

/** Before 0.9.0, the rate of lost sites at which another option wins had a key of its own. It becomes a reason. */
function migrateRecommendation(stored: Recommendation, rows: readonly ComparedOption[]): Recommendation {
  const { ifRarer }: { readonly ifRarer?: { readonly text: string } } = Object(stored.disasterRecovery);
  const choice = rows.find(({ id }) => id === stored.candidate.id)?.choice ?? addChoice(stored).choice;
  return {
    ...fillIn(stored, { takesForGranted: [], choice }),
    purchases: migratePurchases(stored.purchases),
    reasons: ifRarer && !stored.siteLossTurn ? unique([...stored.reasons, ifRarer.text]) : stored.reasons,
  };
}

const migrateObstacle = (stored: InfeasibilityReport): InfeasibilityReport => ({
  ...fillIn(stored, { searchEnd: null }),
  excludes: stored.excludes.map((one) => fillIn(one, { inconclusive: Object(one).unclear })),
});

/** Gives an option without a verdict this one, unless a requirement of the plan was not checked. */
const addVerdict = <Option extends { readonly verdict: ObjectiveVerdict }>(
  option: Option,
  verdict: ObjectiveVerdict,
  plan: PlanResult,
): Option => (option.verdict ? option : doubtOption({ ...option, verdict }, plan));

/** A plan recommends a close call only if no option is sure to meet the targets. */
const getVerdictOfFeasible = ({ recommendation }: PlanResult): ObjectiveVerdict =>
  recommendation?.closeCall?.verdict ?? "met";

function judgeCandidate<Option extends CandidateResult & OlderKeys>(stored: Option, plan: PlanResult): Option {
  const option = addSolver(stored);
  if (option.feasible) return addVerdict(option, getVerdictOfFeasible(plan), plan);
  return addVerdict(option, option.unclear ? "inconclusive" : "missed", plan);
}

function judgeRow<Row extends Pick<ComparedOption, "verdict" | "verdicts">>(row: Row, plan: PlanResult): Row {
  const verdicts = Object.values(row.verdicts).map((verdict) => verdict ?? "inconclusive");
  return addVerdict(row, combineVerdicts(verdicts), plan);
}

/** Names the choice of a design by its strategy, which counts zones within one site as DR. */
function addChoice<Design extends OlderKeys & { readonly choice: HaDrChoice }>(design: Design): Design {
  if (design.choice) return design;
  const { strategy = "ha+dr", disasterRecovery }: OlderKeys & Partial<ComparedOption> = Object(design);
  const isInOneSite = strategy === "ha+dr" && disasterRecovery?.place === "new-hardware";
  return { ...design, choice: isInOneSite ? "ha" : CHOICE_OF_STRATEGY[strategy] };
}

/** Completes the design that would cover a lost place. It was chosen to meet every target, whatever the budget, and with a longer RTO if necessary. */
function migrateGap(gap: UncoveredDisruption, plan: PlanResult): UncoveredDisruption {
  const { design, label, extraCostPerYear } = gap;
  if (!design) return gap;
  const needsLongerRto = extraCostPerYear === null;
  const judge = (objective: string): ObjectiveVerdict | null => {
    if (objective === "budget") return null;
    return objective === "rto" && needsLongerRto ? "missed" : getVerdictOfFeasible(plan);
  };
  const targets = plan.comparison?.targets ?? [];
  const within = needsLongerRto && design.rto !== null ? ` within ${formatDuration(design.rto)}` : "";
  const completed = fillIn(design, {
    title: `${design.name.replace(/^an? /, "")}, covers ${label}${within}`,
    verdicts: Object.fromEntries(targets.map(({ objective }) => [objective, judge(objective)])),
  });
  return { ...gap, design: addChoice(judgeRow(completed, plan)) };
}

/**
 * Describes the current setup from its option. Before 0.8.0, a plan judged and priced it only with the safeguards that it
 * added. So the setup as stated is inconclusive if there are any, and that one price is the lowest that the plan knows.
 */
function describeCurrentSetup(today: OfferedPlanOption): CurrentSetup {
  const { verdict, safeguards, infrastructure, outageCost, total, siteLossCost = 0 } = today;
  const assumedSafeguards = (safeguards?.included ?? []).flatMap(({ added, text }) => (added ? text : []));
  return {
    verdict: verdict === "met" && assumedSafeguards.length > 0 ? "inconclusive" : verdict,
    why: verdict === "met" ? [] : today.why,
    assumedSafeguards,
    isContractAssumed: false,
    slowerContract: null,
    lowestCost: infrastructure,
    lowestCostWithDowntime: outageCost && total.mean !== null ? total.mean - siteLossCost : null,
  };
}

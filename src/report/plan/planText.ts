import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, flag, type Message, say, setFlag } from "../../input/format/messages/message.js";
import { formatRoughMoney } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { PlanResult, RequirementRelaxation } from "../../results/planResultSchema.js";
import type { PlanSummary } from "../../results/planSummary.js";
import { toSummarizedPlan } from "../../results/planSummary.js";
import { listPlanConclusions } from "../answer/planConclusion.js";
import { buildScopeTable } from "../assessment/assessmentText.js";
import { fail, headline, list, muted, paragraph, type Section, titledSection } from "../format/document.js";
import { listOtherWarnings } from "../format/uncheckedRequirements.js";
import { describeAcceptedFaults } from "./acceptedFaults.js";
import { describeExcludingConstraint, findRecommendedResult, UNCOVERED_RISKS_TITLE } from "./decision.js";
import { listEvaluatedOptions } from "./evaluatedOptions.js";
import { adviseThorough, describeInconclusive } from "./inconclusiveText.js";
import { describeAnnualCost } from "./planCosts.js";
import { describeRecommendedRecovery } from "./recoveryText.js";
import { describeConstraintRelaxations, describeSafeguardsAndPractices } from "./safeguardsText.js";
import { listDecidingReasons } from "./strategyReason.js";
import { listTurningFigures } from "./turningFigures.js";

const toParagraphs = (sentences: readonly Message[]): Section => sentences.map((text) => paragraph(text, { hang: 2 }));

/** Builds the opening of a plan: the decision with its cost and contents, or else the obstacle. */
export function buildDecisionSection(plan: PlanResult): Section {
  const own = findRecommendedResult(plan);
  const [decision, ...rest] = listPlanConclusions(plan, toSummarizedPlan(plan).lookups);
  const crossCheck = plan.recommendation?.crossCheck;
  return [
    headline(own ? decision! : fail(decision!)),
    ...rest.map((text) => paragraph(text)),
    ...toParagraphs(
      flattenAndDropFalsy(
        describeInconclusive(plan, plan.recommendation?.nearMiss?.measure, adviseThorough(plan)),
        describeExcludingConstraint(plan),
        own && `In total: ${describeAnnualCost(own, plan.currency)}.`,
        listTurningFigures(plan),
        describeSafeguardsAndPractices(plan.recommendation),
        plan.hazards,
        describeRecommendedRecovery(plan),
        crossCheck?.agrees && crossCheck.text,
      ),
    ),
  ];
}

/** Lists the ways to meet the requirements of an infeasible plan, with the flags for a waiver or a target by cause. */
export function listRelaxationsWithFlags({ obstacle }: PlanSummary): Message[] {
  const texts = describeConstraintRelaxations(obstacle);
  return texts.map((text, i) =>
    obstacle?.waiver && i === texts.length - 1
      ? say`${text}${advice` ${setFlag("--waive", obstacle.waiver.safeguard, "Use")}.`}`
      : say`${text}${adviseFlags(obstacle!.relaxations[i]!)}`,
  );
}

/** Names the flag that consents to a failover, or those that relax an RTO or RPO only for the causes that miss it. */
function adviseFlags(relaxation: RequirementRelaxation): Message {
  if (relaxation.objective === "constraints.automaticSiteFailover")
    return advice` ${setFlag("--automatic-site-failover", "true", "Use")}.`;
  const [first, second] = relaxation.narrowed?.targets ?? [];
  if (!first) return "";
  const other = second ? say` ${flag(`--${second.objective}`, second.notation)}` : "";
  return advice` ${setFlag(`--${first.objective}`, first.notation, "Use")}${other}${changesMore(relaxation) ? " along with the other changes" : ""}.`;
}

/** Whether a relaxation, with those before it, changes anything but the RTO and the RPO. */
const changesMore = ({ objective, after }: RequirementRelaxation): boolean =>
  (objective !== "rto" && objective !== "rpo") || (after !== undefined && changesMore(after));

/** Builds the section with those ways. */
export function buildRelaxationsSection(plan: PlanResult): Section {
  const texts = listRelaxationsWithFlags(plan);
  return titledSection(
    texts.length > 1 ? "Any one of these changes would be enough" : "This change would be enough",
    list(texts),
  );
}

/** Builds the reasons that decide a plan, in brief. */
export const buildDecidingReasonsSection = (plan: PlanResult): Section => toParagraphs(listDecidingReasons(plan));

/** Builds the list of what would change the recommendation. Its title says how many of `total` points are shown. */
export const buildBreakEvenList = (shown: readonly string[], total: number): Section =>
  titledSection(
    `What would change the recommendation${total > shown.length ? ` (${shown.length} of ${total})` : ""}`,
    list(shown),
  );

/** Builds the table of a recommendation's downtime and verdicts in each scope or, without one, names the scope. */
export const buildPlanScopeTable = (
  plan: Pick<PlanResult, "assessment" | "scope">,
  own = "the design's failures",
): Section =>
  plan.assessment
    ? buildScopeTable(plan.assessment, { subject: "Recommended", own, decides: "the plan" })
    : [paragraph(muted(`Downtime and verdicts are in the ${plan.scope} scope (--scope).`), { indent: 2 })];

/** Names what the RTO and RPO leave out, with the estimated cost of covering it where there is one. */
export function describeUncoveredRisks({ notCovered = [], currency, recommendation }: PlanResult): string[] {
  const risks = notCovered.map(({ label, extraCostPerYear: cost }) =>
    cost !== null && cost >= 1 ? `${label} (about ${formatRoughMoney(cost, currency)}/year to cover)` : label,
  );
  return flattenAndDropFalsy(
    describeAcceptedFaults(recommendation?.acceptedFaults),
    risks.length > 0 && `${UNCOVERED_RISKS_TITLE}: ${joinWithAnd(risks)}.`,
  );
}

/** The keys of a scenario that a plan decides by itself. */
const DECIDED_KEYS = ["architecture", "nodes", "replication.mode"];

/** Says that the plan has ignored the design in its scenario, unless it compares that as the current setup. */
export function describeIgnoredDesign(plan: PlanSummary): Message[] {
  const warnings = listOtherWarnings(plan);
  const decided = DECIDED_KEYS.filter((key) => warnings.some(({ field }) => field === key));
  const hasToday = plan.todayUnfit !== null || plan.options.some(({ is }) => is.includes("today"));
  const ignored = say`The plan chooses the design, so it ignores the scenario's ${joinWithAnd(decided)}.${advice` Use ${flag("--today")} to compare with your current setup.`}`;
  return decided.length > 0 && !hasToday ? [ignored] : [];
}

/** Lists the warnings about the other inputs that had no effect. */
export const listInputWarnings = (plan: PlanSummary): ScenarioWarning[] =>
  listOtherWarnings(plan).filter(({ field }) => !DECIDED_KEYS.includes(field!));

/** Says how many options were compared, and how many of the defaults are estimates. It has no final period. */
export function describeSearch(plan: PlanResult): string {
  const { search, recommendation, assumed } = plan;
  const count = listEvaluatedOptions(plan).length;
  const compared = `Compared ${formatCountWithNoun(count, "option")}`;
  const tied = search && recommendation ? recommendation.ties.length : 0;
  const ties = tied > 0 ? `; ${tied} ${tied === 1 ? "costs" : "cost"} about the same as the recommendation` : "";
  return `${compared}${ties}${assumed ? `. ${assumed}` : ""}`;
}

import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { formatOperatingPractices } from "../../planner/request/environment/operatingPractices.js";
import type { InfeasibilityReport, PlanResult } from "../../results/planResultSchema.js";

type Recommendation = Pick<NonNullable<PlanResult["recommendation"]>, "candidate" | "safeguards">;

/** Says in sentences which safeguards and practices a recommendation includes, and the risks of those it waives. */
export function describeSafeguardsAndPractices(recommendation: Recommendation | null): string[] {
  const { required = false, included = [], waived = [] } = recommendation?.safeguards ?? {};
  const { practices = [] } = recommendation?.candidate ?? {};
  return flattenAndDropFalsy(
    required && included.length > 0 && `Includes: ${joinWithAnd(included.map(({ text }) => text))}.`,
    practices.length > 0 && `New practices: ${formatOperatingPractices(practices)}.`,
    waived.length > 0 && `Waived: ${waived.map(({ name, risk }) => `${name} (${risk})`).join(", ")}.`,
  );
}

/** Lists the ways to make an infeasible plan feasible as sentences, a waiver last. */
export function describeConstraintRelaxations(obstacle: InfeasibilityReport | null): string[] {
  return [...(obstacle?.relaxations ?? []), ...(obstacle?.waiver ? [obstacle.waiver] : [])].map(({ text }) => text);
}

/** Names each safeguard that a recommendation waives, with its risk. */
export const describeWaivers = (recommendation: Recommendation | null): string[] =>
  recommendation?.safeguards?.waived.map(({ name, risk }) => `Waived: ${name} (${risk}).`) ?? [];

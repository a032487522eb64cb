import type { PlanResult } from "../../results/planResultSchema.js";
import { list, paragraph, type Section, strong } from "../format/document.js";

const ROBUSTNESS_TITLE = "How sure is this?";

/** Lists the defaults that could overturn the advice, each with its break-even value and how to measure it. */
export const listDecisiveDefaults = ({ recommendation }: PlanResult): string[] =>
  recommendation?.robustness?.decisive.map(({ text, measure }) => `${text} ${measure}`) ?? [];

/** Builds the section on how far the advice depends on defaults, naming at most `max` of them. */
export function buildRobustnessSection(plan: PlanResult, max = Number.POSITIVE_INFINITY): Section {
  const text = plan.recommendation?.robustness?.text;
  if (!text) return [];
  return [
    paragraph([strong(ROBUSTNESS_TITLE), ` ${text}`], { hang: 2 }),
    list(listDecisiveDefaults(plan).slice(0, max)),
  ];
}

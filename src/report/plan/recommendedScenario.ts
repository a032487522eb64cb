import { formatCommentedYaml } from "../../input/yaml/commentedYaml.js";
import { formatCandidate } from "../../planner/candidates/candidateNames.js";
import type { PlanResult } from "../../results/planResultSchema.js";
import { formatKeptAndWaivedSafeguards } from "./safeguardsText.js";

const COMMENTS: Readonly<Record<string, string>> = {
  architecture: "the advice",
  nodes: "spares included",
  repairContract: "the advice",
  objectives: "what was asked for",
};

/** The parts of a plan that its scenario is written from. */
interface PlanExcerpt extends Pick<PlanResult, "scenario"> {
  readonly recommendation: Pick<
    NonNullable<PlanResult["recommendation"]>,
    "candidate" | "scenario" | "takesForGranted" | "safeguards"
  > | null;
}

/** Formats the recommendation as a YAML scenario that `run` accepts; null if there is none. */
export function formatRecommendedScenario({ scenario, recommendation }: PlanExcerpt): string | null {
  if (!recommendation) return null;
  const { candidate } = recommendation;
  const { copies } = candidate;
  const heading = [
    `What hasim plan advises for: ${scenario}`,
    `${formatCandidate(candidate)}.`,
    ...(copies > 1 ? [`This is one of the ${copies}: each is for its own service.`] : []),
    ...formatKeptAndWaivedSafeguards(recommendation.safeguards).map((line) => `${line}.`),
    ...recommendation.takesForGranted.map((what) => `It takes for granted: ${what}.`),
    "Held against the same needs by: hasim run, with this file.",
  ];
  const fields = Object.entries(recommendation.scenario).map(([name, value]) => ({
    path: [name],
    value,
    comment: COMMENTS[name],
  }));
  return formatCommentedYaml(fields, heading);
}

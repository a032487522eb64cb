import type { RunResult } from "../../results/runResult.js";
import { listAddedCauses, summarizeAssessment } from "../assessment/assessmentText.js";
import type { ForecastableResult } from "../forecast/phrases.js";
import type { Span } from "../format/document.js";
import { formatSloTarget } from "../sloNumberFormat.js";
import { summarizeSloVerdict } from "../sloSections.js";

/** Returns the verdict for the headline: that of the targets or, if there are none, that of the SLO. */
export function getHeadlineVerdict(result: ForecastableResult): Span {
  const { assessment, slo } = result;
  return (assessment.targets.length === 0 && slo && summarizeSloVerdict(slo)) || summarizeAssessment(assessment);
}

/** States in one sentence whether the SLO is safe to promise. Returns undefined if there is no SLO target. */
export function describeSloVerdict({ slo }: RunResult): string | undefined {
  const tone = slo && summarizeSloVerdict(slo)?.tone;
  if (!tone || slo.target === null) return undefined;
  const verdict = tone === "warning" ? "borderline" : `${tone === "fail" ? "not " : ""}safe to promise`;
  return `The ${formatSloTarget(slo.target)} SLO is ${verdict}.`;
}

/** Names the smallest failure domain that the environment puts around all nodes, if its outages are listed. */
export const findEnclosure = (assessment: RunResult["assessment"]): string | undefined =>
  ["rack", "zone", "room"].find((name) => listAddedCauses(assessment, "infrastructure").includes(name));

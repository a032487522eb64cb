// Says in plain words what a downtime counts, for readers who do not know the scopes.

import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { Assessment } from "../../results/assessmentSchema.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { type ForecastableResult, hasOnlyNodeFailures } from "../forecast/phrases.js";
import { listAddedCauses, type PlanAssessment } from "./assessmentText.js";

export const SERVER_FAILURES = "server failures";
export const SERVICE_FAILURES = "service failures";
const DESIGN_FAILURES = "the design's own failures";

/** Names the failures that these results count without their environment. */
export function nameOwnFailures(results: readonly ForecastableResult[]): string {
  if (results.every(hasOnlyNodeFailures)) return SERVER_FAILURES;
  return results.every((result) => "services" in result) ? SERVICE_FAILURES : DESIGN_FAILURES;
}

const MAX_NAMED_CAUSES = 3;

/** Lists the largest causes that a scope adds. To a reader, a partition is a network outage. */
function listLargestCauses(assessments: readonly Assessment[], scope: DowntimeScope): string[] {
  const causes = assessments.flatMap((one) => listAddedCauses(one, scope));
  return unique(causes.map((cause) => (cause === "partitions" ? "network" : cause))).slice(0, MAX_NAMED_CAUSES);
}

/**
 * Names what a scope counts: "server failures", "with rack, network and site", "with releases and overload".
 * @param own the failures that the narrowest scope counts.
 */
export function nameCountedCauses(
  assessments: readonly Assessment[],
  scope: DowntimeScope,
  own = DESIGN_FAILURES,
): string {
  const causes = listLargestCauses(assessments, scope);
  if (scope === "cluster") return joinWithAnd([own, ...causes]);
  if (scope === "infrastructure") return `with ${joinWithAnd(causes) || "the infrastructure"}`;
  const familiar = causes.filter((cause) => cause === "releases" || cause === "overload");
  return `with ${joinWithAnd(familiar.length > 0 ? familiar : causes) || "all other causes"}`;
}

function describeScope(assessments: readonly Assessment[], scope: DowntimeScope, own?: string): string {
  if (scope === "cluster") return `Counts only ${nameCountedCauses(assessments, scope, own)}`;
  if (scope === "production") return "Counts all causes, including releases";
  if (assessments.length === 0) return "Includes the outages of the infrastructure";
  const isCloud = assessments.every(({ environment }) => environment === "cloud");
  return `Includes ${isCloud ? "network, zone and region" : "rack, network and site"} outages`;
}

/** Says what the downtime of some assessments counts, without a period; undefined if none has an environment. */
export function describeCountedCauses(assessments: readonly Assessment[], own?: string): string | undefined {
  const placed = assessments.filter(({ environment }) => environment !== "none");
  const [scope, other] = unique(placed.map((assessment) => assessment.scope));
  return other ? "The designs count different causes" : scope && describeScope(placed, scope, own);
}

/** Says what the downtime of these results counts, without a period. */
export const describeResultCauses = (results: readonly ForecastableResult[]): string | undefined =>
  describeCountedCauses(
    results.map(({ assessment }) => assessment),
    nameOwnFailures(results),
  );

/** Says what the downtime of a plan counts. Without an assessment, it names the scope. */
export const describePlanCauses = ({ scope, assessment }: PlanAssessment, own?: string): string | undefined =>
  assessment ? describeCountedCauses([assessment], own) : describeScope([], scope, own);

import type { InvalidInputResult } from "../../../input/diagnostics/inputProblem.js";
import { maxBy, sumBy } from "../../../kernel/collections.js";
import type { Assessment } from "../../../results/assessmentSchema.js";
import { isWithinScope } from "../../../scenario/environment/scope.js";

/** The zones in which a target that is out of reach is tried again. */
export const USUAL_ZONES = 3;

export const TWO_ZONES_LOSE_QUORUM: InvalidInputResult = {
  problems: [
    {
      file: "--zones",
      path: "",
      message: "2 zones lose the quorum of their hosts with the larger zone",
      suggestion: "3",
    },
  ],
};

/**
 * Finds the largest cause of a workload's downtime that spare hosts do not prevent.
 * @param total that downtime per year, and `restarts` the part of it after failures of its hosts.
 */
export function findMainCause({ causes, scope }: Assessment, total: number, restarts: number) {
  const outside = causes.filter((cause) => isWithinScope(cause.scope, scope));
  const own = [
    { cause: "restarts", downtimePerYear: restarts },
    { cause: "other", downtimePerYear: total - restarts - sumBy(outside, (cause) => cause.downtimePerYear) },
  ];
  const { cause, downtimePerYear } = maxBy([...outside, ...own], (one) => one.downtimePerYear);
  return { cause, downtimePerYear };
}

import { catchInputProblems } from "../../src/input/diagnostics/inputError.js";
import { sizeJob } from "../../src/jobs/size.js";
import type { PlanRequest } from "../../src/planner/request/planRequest.js";

/** Sizes a cluster for a load. Returns the result, or the problems of the request. */
export const sizeLoad = (scenario: PlanRequest, options: { zones?: number } = {}) =>
  catchInputProblems(() => sizeJob({ kind: "capacity", scenario, purchase: {}, ...options }).result);

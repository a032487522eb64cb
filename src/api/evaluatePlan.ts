import { createDesignCache, createPlanJudge, type JudgedDesign } from "../jobs/plan/planJudge.js";
import { planJob } from "../jobs/plan.js";
import { toAnsweredResult } from "../report/shortAnswer/summarizeOutcome.js";
import type { ScenarioOverrides } from "../scenario/commandLineOverrides.js";
import type { PlanResult } from "./answeredResults.js";
import {
  type ScenarioInput,
  throwAsScenarioError,
  toPlanRequest,
  type Validator,
  validateOptions,
} from "./argumentValidation.js";

/** Targets and prices that replace a scenario's, as text in the notation of a scenario file. */
export interface PlanChanges {
  /** "15m", or "{node: 1m, region: 4h}". */
  readonly rto?: string | undefined;
  /** "5m", or one for each failure class. */
  readonly rpo?: string | undefined;
  /** "99.99%". */
  readonly availability?: string | undefined;
  /** "$50k/y". */
  readonly budget?: string | undefined;
  /** "$5000/h". */
  readonly downtimeCost?: string | undefined;
  /** The cost of lost writes: "$1000/min". */
  readonly dataLossCost?: string | undefined;
  /** A price list: "cloud", or "{like: own-hardware, server: $9000}". */
  readonly prices?: string | undefined;
}

/** A scenario whose designs keep their figures. Each call starts from that scenario, not from the previous call. */
export interface EvaluatedPlan {
  /**
   * Returns the design that `plan` would recommend with these changes; null if none meets the requirements.
   * @throws ScenarioError listing every problem.
   */
  judge(changes?: PlanChanges): JudgedDesign | null;
  /**
   * Returns the whole plan with these changes, and with its decision map, which `charts` and `report` then include. It
   * is much slower than `judge`.
   * @throws ScenarioError listing every problem.
   */
  plan(changes?: PlanChanges): PlanResult;
}

const PATHS: Readonly<Record<keyof PlanChanges, string>> = {
  rto: "objectives.rto",
  rpo: "objectives.rpo",
  availability: "objectives.availability",
  budget: "needs.budget",
  downtimeCost: "downtimeCost",
  dataLossCost: "needs.dataLossCost",
  prices: "prices",
};

const isTextLike = (example: string): Validator => [(x) => typeof x === "string", `a string such as "${example}"`];

const VALIDATORS: Readonly<Record<keyof PlanChanges, Validator>> = {
  rto: isTextLike("15m"),
  rpo: isTextLike("5m"),
  availability: isTextLike("99.99%"),
  budget: isTextLike("$50k/y"),
  downtimeCost: isTextLike("$5000/h"),
  dataLossCost: isTextLike("$1000/min"),
  prices: isTextLike("cloud"),
};

const toOverrides = (changes: PlanChanges): ScenarioOverrides =>
  Object.fromEntries(
    Object.entries(validateOptions(changes, VALIDATORS)).map(([name, text]) => [
      PATHS[name as keyof PlanChanges],
      text,
    ]),
  );

/**
 * Evaluates the designs for the `needs:` of a single cluster, so that they can be judged again under other targets and
 * prices in milliseconds. A design that no earlier answer depended on is evaluated when one first does. For a single
 * answer, use `plan`. Other `prices`, a target for another failure class or a downtime cost that is not flat take
 * longer: the designs are built again, and only their solved failure episodes are reused.
 * @param overrides scenario fields by path, as text. Default: none.
 * @throws ScenarioError listing every problem.
 * @example
 * const shop = evaluatePlan({ needs: { objectives: { rto: "2d" } } });
 * const name = shop.judge({ rto: "15m", downtimeCost: "$5000/h" })?.name;
 */
export function evaluatePlan(scenario: ScenarioInput, overrides: ScenarioOverrides = {}): EvaluatedPlan {
  const request = toPlanRequest(scenario, overrides);
  const cache = createDesignCache();
  const judge = createPlanJudge(request, cache);
  throwAsScenarioError(() => judge({}));
  return {
    judge: (changes = {}) => throwAsScenarioError(() => judge(toOverrides(changes))),
    plan(changes = {}) {
      const changed = { ...request, overrides: { ...overrides, ...toOverrides(changes) } };
      return toAnsweredResult(
        throwAsScenarioError(() => planJob({ kind: "plan", scenario: changed }, { map: "ifPossible", cache })),
      );
    },
  };
}

// The plan for a table of applications, each of which has servers of its own.

import type { PresetCatalog } from "../../input/presets/catalog.js";
import { BoundedCache, getOrCompute, memoize } from "../../kernel/memoize.js";
import { askApplicationPlan, resolveApplicationTerms } from "../../planner/applications/applicationTiers.js";
import { planRecoveryOfSite } from "../../planner/recovery/createRecoveryPlan.js";
import {
  findSiteProtections,
  type RecoveryQuestion,
  type SiteProtections,
} from "../../planner/recovery/decideRecovery.js";
import type { RecoveryPlanResult } from "../../results/recoveryPlanResultSchema.js";
import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { type PlanInputs, parseRecoveryOptions } from "./siteRecovery.js";

/** The part of a plan that holds for any budget. */
interface PreparedApplications {
  readonly question: RecoveryQuestion;
  readonly protections: SiteProtections;
}

/** The latest tables that were planned, by the content of their inputs. */
export type ApplicationCache = BoundedCache<PreparedApplications>;

/** A plan may be repeated for the other reading of its table, and for other values of its flags. Each holds many samples. */
const MAX_KEPT_TABLES = 4;

export const createApplicationCache = (): ApplicationCache => new BoundedCache(MAX_KEPT_TABLES);

/** JSON would write every number that is not finite as null. */
const keepInfinity = (_: string, value: unknown): unknown =>
  typeof value === "number" && !Number.isFinite(value) ? `${value}` : value;

const describeCatalog = memoize(
  ({ presets }: PresetCatalog) => JSON.stringify([...presets], keepInfinity),
  new WeakMap(),
);

/** Returns the same text for inputs that differ only in their budget. */
function describeInputs({ scenario: { catalog, overrides = {}, ...file }, recovery }: PlanInputs): string {
  const others = filterOverrides(overrides, (path) => path !== "needs.budget");
  return JSON.stringify([file, others, recovery], keepInfinity) + describeCatalog(catalog);
}

/**
 * Chooses the servers and the recovery of all applications together.
 * @param cache makes a plan for another budget quick. The result is the same without it.
 * @throws InputError
 */
export function planApplications(inputs: PlanInputs, cache?: ApplicationCache): RecoveryPlanResult {
  const { request, read } = parseRecoveryOptions(inputs);
  const terms = resolveApplicationTerms(inputs.scenario);
  const prepare = (): PreparedApplications => {
    const question = askApplicationPlan(inputs.scenario, terms, request.tiers!, request);
    return { question, protections: findSiteProtections(question) };
  };
  const { question, protections } = cache ? getOrCompute(cache, describeInputs(inputs), prepare) : prepare();
  return { ...planRecoveryOfSite({ ...question, terms }, protections), read };
}

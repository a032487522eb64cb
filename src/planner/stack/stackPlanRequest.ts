import type { FailureDomainSpec } from "../../cluster/failureDomains/failureDomainSpec.js";
import { FACILITY_DOMAIN_KINDS } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { InvalidInputResult, Problem, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { omitUndefined, sumBy } from "../../kernel/collections.js";
import { resolveWeighedScope } from "../../scenario/environment/hazards.js";
import { buildFromDocument, parseAndCompleteScenario, parseScenario } from "../../scenario/parseScenario.js";
import type { PlanRequirementsSection } from "../../scenario/prices/planRequirementsSchema.js";
import type { Purchase, Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { readBlock, type ScenarioFields, toScenarioFields } from "../../scenario/scenarioFields.js";
import { annualize } from "../../study/cost/annualCost.js";
import { buildStackClusterDesigns } from "../../study/stack/buildStackClusterDesigns.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { listStackCosts } from "../../study/stack/stackCost.js";
import { hasTargetForSiteLoss } from "../../study/stack/stackSiteLoss.js";
import type { PlanRequest } from "../request/planRequest.js";

/** A parsed request to plan a stack: what exists today, and what may be spent on changing it. */
export interface ParsedStackPlanRequest {
  readonly request: PlanRequest;
  /**
   * Today's scenario document, normalized and with flags applied. The targets and prices under `needs:` have moved to
   * its top level, where `run` reads them.
   */
  readonly document: ScenarioFields;
  /** That document with all that the request states, and without the scope that the planner has chosen. */
  readonly asked: ScenarioFields;
  /** Today's stack. */
  readonly today: ServiceStackWithDesigns;
  readonly needs: PlanRequirementsSection;
  /** The most that the changes may add to the annual infrastructure cost. */
  readonly budget: number | undefined;
  /** True if the recovery from a lost site is planned too. */
  readonly hasRecovery?: boolean;
  /** The place whose loss that recovery covers. */
  readonly survived?: LostPlace | undefined;
  /** Today's stack without the backups that its recovery adds, if a service has no other copy. */
  readonly unprotected?: ServiceStackWithDesigns;
  /** The services of `today` that get their backup from the recovery. */
  readonly addedBackups?: readonly string[];
  /** Locates a finding in the source text. */
  readonly problemAt: (finding: ValidationFinding) => Problem;
}

/** Whether the recovery from a lost site pays for an item, so that no local change adds or saves it. */
export const isPaidByRecovery = ({ hasRecovery }: ParsedStackPlanRequest, { name }: Purchase): boolean =>
  hasRecovery === true && name === "backupStorage";

/** Returns the annual cost of a stack, without what the recovery from a lost site pays for. */
export const sumLocalCost = (request: ParsedStackPlanRequest, query: ServiceStackWithDesigns): number =>
  sumBy(
    listStackCosts(query),
    ({ perYear, items }) => perYear - sumBy(items, (item) => (isPaidByRecovery(request, item) ? annualize(item) : 0)),
  );

/** Whether a limit on sites counts a failure domain. It counts no rack or room. */
export const isSite = ({ kind }: FailureDomainSpec): boolean => FACILITY_DOMAIN_KINDS.includes(kind);

/** Whether the author of a stack has described more than one site. */
export const describesSeveralSites = (document: ScenarioFields, { stack }: ServiceStackWithDesigns): boolean =>
  document.stack?.sites !== undefined && stack.sites.filter(isSite).length > 1;

/**
 * Parses a request to plan a stack, or returns all problems in its text.
 * @param select returns the part of the scenario to plan for. It may be given a malformed one.
 */
export function parseStackPlanRequest(
  request: PlanRequest,
  select: (document: ScenarioFields) => ScenarioFields = (document) => document,
  survived?: LostPlace,
): ParsedStackPlanRequest | InvalidInputResult {
  const { text, fileName, catalog, overrides = {} } = request;
  const normalized = parseAndCompleteScenario(text, fileName, catalog, overrides);
  const written = toScenarioFields(normalized.data);
  const data = written.stack === undefined ? normalized.data : select(written);
  const stated = buildFromDocument({ ...normalized, data }, { text, fileName, catalog });
  if ("problems" in stated) return stated;
  const { toProblem: problemAt } = stated;
  if (!stated.scenario.stack) {
    const message = "is missing; to plan a single cluster, use plan()";
    return { problems: [problemAt({ path: ["stack"], message, example: "stack: {services: {web: {…}}}" })] };
  }
  const asked = moveNeedsToTopLevel(written, request);
  const document = {
    ...moveNeedsToTopLevel(toScenarioFields(stated.sections), request),
    scope: resolveWeighedScope(asked),
  };
  const parsed = parseScenario(JSON.stringify(document), fileName, catalog);
  // The file is valid as written, so only what has moved can be at fault.
  if ("problems" in parsed)
    return {
      problems: parsed.problems.map(({ path, message }) => problemAt({ path: ["needs", ...path.split(".")], message })),
    };
  const scenario: Scenario = { ...parsed.scenario, inputWarnings: stated.scenario.inputWarnings };
  const today = buildStackClusterDesigns(scenario, scenario.stack!, survived);
  if ("validationErrors" in today) {
    const locate = ({ path, service, message, suggestion }: (typeof today.validationErrors)[number]): Problem =>
      problemAt({ path: ["stack", "services", service!, ...path.split(".")], message, suggestion });
    return { problems: today.validationErrors.map(locate) };
  }
  const needs = scenario.needs ?? {};
  const impliesLoss =
    (needs.sites?.max ?? 1) > 1 && !describesSeveralSites(document, today) && hasTargetForSiteLoss(today);
  if (impliesLoss && !needs.survive)
    return parseStackPlanRequest({ ...request, overrides: { ...overrides, "needs.survive": "site" } }, select);
  return {
    request,
    document,
    asked,
    survived,
    today,
    needs,
    budget: needs.budget && needs.budget.perSecond * YEAR,
    problemAt,
  };
}

/** Moves the targets and the price of downtime out of `needs:`. They override the top level, except where flags set it. */
function moveNeedsToTopLevel(document: ScenarioFields, { overrides = {} }: PlanRequest): ScenarioFields {
  const { objectives, downtimeCost, slaCredit = document.slaCredit, ...needs } = readBlock(document.needs);
  if ((objectives ?? downtimeCost ?? slaCredit) === undefined) return document;
  const fromFile = Object.entries(readBlock(objectives)).filter(([key]) => !(`objectives.${key}` in overrides));
  return omitUndefined<ScenarioFields>({
    ...document,
    needs,
    slaCredit,
    ...(fromFile.length > 0 && {
      objectives: { ...document.objectives, ...Object.fromEntries(fromFile) },
    }),
    downtimeCost: "downtimeCost" in overrides ? document.downtimeCost : (downtimeCost ?? document.downtimeCost),
  });
}

// Which requests to plan a stack get the recovery of its site, alone or beside local changes.

import { filterOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import type { PlanRequest } from "../request/planRequest.js";
import type { RawScenarioFields } from "../request/rawScenarioFields.js";
import { asMappingOrEmpty } from "../request/rawScenarioFields.js";
import { describesSeveralSites, parseStackPlanRequest } from "../stack/stackPlanRequest.js";
import { resolveSetFlags } from "./recoveryTerms.js";

const readNeeds = ({ text, fileName, catalog, overrides }: PlanRequest): RawScenarioFields =>
  asMappingOrEmpty(asMappingOrEmpty(parseAndNormalizeScenario(text, fileName, catalog, overrides).data).needs);

export const statesPlaceToSurvive = (request: PlanRequest): boolean =>
  (readNeeds(request).survive ?? "none") !== "none";

/** Returns a request without the flags that only the recovery of its site takes. */
export const omitSiteWideFlags = (request: PlanRequest): PlanRequest => ({
  ...request,
  overrides: filterOverrides(
    resolveSetFlags(request.overrides),
    (path) => !/^(?:recovery\.|needs\.(?:data|backup)\.)/.test(path),
  ),
});

/** Whether a stack must survive the loss of a site, or may use a second one that it does not describe. */
export function allowsRecoverySite(request: PlanRequest): boolean {
  const { survive, sites } = readNeeds(request);
  if (survive !== undefined || !(Number(asMappingOrEmpty(sites).max) > 1)) return statesPlaceToSurvive(request);
  const parsed = parseStackPlanRequest(omitSiteWideFlags(request));
  return "problems" in parsed || !describesSeveralSites(parsed.document, parsed.today);
}

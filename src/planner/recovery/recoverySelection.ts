// Which requests to plan a stack get the recovery of its site beside their local changes.

import { LOST_PLACES, type LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { readTargetsByClass, type TargetFieldsByClass } from "../../objectives/rtoRpoTargets.js";
import { resolveWeighedScope } from "../../scenario/environment/hazards.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import type { ScenarioFields } from "../../scenario/scenarioFields.js";
import { readBlock, toScenarioFields } from "../../scenario/scenarioFields.js";
import { findPricedPlace } from "../../study/siteLoss/pricedLoss.js";
import { modelsLossOfSite } from "../../study/stack/unpricedSiteLoss.js";
import type { PlanRequest } from "../request/planRequest.js";
import { getServiceFields } from "../stack/applyStackPatches.js";
import { describesSeveralSites, parseStackPlanRequest } from "../stack/stackPlanRequest.js";
import { omitSiteWideFlags, parseLocalRequest } from "./splitStackRequest.js";

/** Returns the normalized scenario of a request, with its flags. It need not be valid. */
export const readDocument = ({ text, fileName, catalog, overrides }: PlanRequest): ScenarioFields =>
  toScenarioFields(parseAndNormalizeScenario(text, fileName, catalog, overrides).data);

/** Whether a request says that its targets must hold after ransomware. */
export const mustSurviveRansomware = (request: PlanRequest): boolean =>
  readDocument(request).needs?.surviveRansomware === true;

export const statesDisasterToSurvive = (request: PlanRequest): boolean =>
  (readDocument(request).needs?.survive ?? "none") !== "none" || mustSurviveRansomware(request);

/**
 * Returns the place whose loss a stack must recover from, if any. Besides `needs.survive`, a target for that place asks for
 * this, and so does allowing a second site that the stack does not describe.
 */
export function findPlaceToRecover(request: PlanRequest): LostPlace | undefined {
  const document = readDocument(request);
  const needs = readBlock(document.needs);
  if (needs.survive !== undefined) return LOST_PLACES.find((place) => place === needs.survive);
  const parts = [document, needs, ...Object.values(getServiceFields(document))].map(readBlock);
  const hasTarget = (key: "rto" | "rpo", of: keyof TargetFieldsByClass): boolean =>
    parts.some(({ objectives }) => of in readTargetsByClass(objectives?.[key]));
  const isWide = hasTarget("rto", "region") || hasTarget("rpo", "region");
  if (!isWide && hasTarget("rto", "zone")) return "zone";
  if (!isWide && !(Number(needs.sites?.max) > 1)) return undefined;
  const parsed = parseLocalRequest(request, "site");
  if ("problems" in parsed) return "site";
  if (describesSeveralSites(parsed.document, parsed.today) && !hasTarget("rto", "region")) return undefined;
  return isWide && parsed.today.scenario.prices.name === "cloud" ? "region" : "site";
}

/** Whether a request prices downtime and leaves open what to survive, so that the price alone decides on a recovery. */
export function isSiteOnlyPriced(request: PlanRequest): boolean {
  const document = readDocument(request);
  const needs = readBlock(document.needs);
  const parts = [document, needs, ...Object.values(getServiceFields(document))].map(readBlock);
  return (
    parts.some(({ downtimeCost }) => downtimeCost !== undefined) &&
    needs.survive === undefined &&
    needs.countSiteLoss !== false &&
    document.environment !== "none" &&
    resolveWeighedScope(document) !== "cluster" &&
    !mustSurviveRansomware(request) &&
    findPlaceToRecover(request) === undefined
  );
}

/** Returns the place whose loss only the price of a stack's downtime weighs. A site that fails at a rate of its own is in the stack's model. */
export function findOnlyPricedPlace(request: PlanRequest): LostPlace | undefined {
  const parsed = isSiteOnlyPriced(request) ? parseStackPlanRequest(omitSiteWideFlags(request)) : undefined;
  if (!parsed || "problems" in parsed) return undefined;
  return modelsLossOfSite(parsed.today) ? undefined : findPricedPlace(parsed.today.scenario);
}

// The price of a stack's lost site depends on the order of its recovery, which only a plan works out.

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { countsLostSite } from "../../scenario/environment/hazards.js";
import { hasOwnLossRate } from "../siteLoss/expectedLoss.js";
import { findPricedPlace } from "../siteLoss/pricedLoss.js";
import type { ServiceStackWithDesigns } from "./clusterDesignsAndDomains.js";

/** Whether a site of a stack, or of one of its clusters, fails at a rate of its own, so that its loss is part of the downtime. */
export const modelsLossOfSite = ({ stack, clusters }: ServiceStackWithDesigns): boolean =>
  hasOwnLossRate([...stack.sites, ...clusters.flatMap((cluster) => cluster?.scenario.spec.sites ?? [])]);

/** Says that the expected losses of a stack leave out the lost site that its plan would count. */
export function warnOfUnpricedSiteLoss(query: ServiceStackWithDesigns): ScenarioWarning[] {
  const { scenario } = query;
  if (!countsLostSite({ scope: scenario.environment.scope, needs: scenario.needs }) || modelsLossOfSite(query))
    return [];
  const text = `the expected losses leave out a lost ${findPricedPlace(scenario)}, which hasim plan prices`;
  return [{ code: "assumed-no-site-loss", text }];
}

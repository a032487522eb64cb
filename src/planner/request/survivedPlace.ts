import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import type { FailureDomainKind } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { LostPlace } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { listLostPlaces } from "../../objectives/siteLoss/siteLossTargets.js";
import { countsLostSite } from "../../scenario/environment/hazards.js";
import { getPriceListName } from "../../scenario/prices/priceLists.js";
import type { ParsedPlanRequest } from "./planRequest.js";

/** Whether the workload is a training job, by its kind or by the scenario's architecture. */
export const isTrainingJob = ({ needs: { services = [] }, base }: ParsedPlanRequest): boolean =>
  services.some(({ kind }) => kind === "training") ||
  runsSingleJob(createArchitectureTraitsLookup(base.architecture).design);

/** Lists the names of the price lists that a plan chooses from. */
export const listPriceListNames = ({ needs, base }: ParsedPlanRequest): (string | undefined)[] =>
  needs.prices?.map(getPriceListName) ?? [base.prices.name];

/** Returns the request with targets that must also hold after the loss of a place. */
export function withSurvivedPlace(context: ParsedPlanRequest, survive: LostPlace): ParsedPlanRequest {
  const { needs, base } = context;
  const objectives = { ...base.objectives, lostPlaces: listLostPlaces(survive, base.objectives) };
  return { ...context, needs: { ...needs, survive }, base: { ...base, objectives } };
}

/** Returns the name of the widest place that a request can lose: a region in a cloud, and otherwise a site. */
const nameWidestPlace = (context: ParsedPlanRequest): "region" | "site" =>
  listPriceListNames(context).every((list) => list === "cloud") ? "region" : "site";

/**
 * Applies what a request implies if it does not say which loss to survive. Allowing several sites, or setting a target
 * for a zone or region, asks to survive the loss of one, unless the scenario describes such places and their failures.
 */
export function withImpliedSurvival(context: ParsedPlanRequest): ParsedPlanRequest {
  const { needs, base, document } = context;
  if (needs.survive !== undefined || isTrainingJob(context)) return context;
  const described = document.sites ? (base.spec.sites ?? []).map(({ kind }) => kind) : [];
  const describes = (...kinds: FailureDomainKind[]): boolean => kinds.some((kind) => described.includes(kind));
  const targeted = [base.objectives.rto, base.objectives.rpo].flatMap(listRtoRpoTargets).map(({ of }) => of);
  const widest = nameWidestPlace(context);
  if (targeted.includes("region") && !describes("region")) return withSurvivedPlace(context, widest);
  const { max = 1, distances } = needs.sites ?? {};
  const allowsSites = (max > 1 || distances !== undefined) && !describes("region", "site", "zone");
  // In a cloud, the sites that the request allows are the zones that its target names.
  if (targeted.includes("zone") && described.length === 0 && (widest === "region" || !allowsSites))
    return withSurvivedPlace(context, "zone");
  return allowsSites ? withSurvivedPlace(context, widest) : context;
}

/** Whether the targets cover the loss of the whole site or region, and not just that of a zone. */
export const coversWholeSite = ({ base }: ParsedPlanRequest): boolean =>
  (base.objectives.lostPlaces ?? []).some((place) => place !== "zone");

/** Lists the places whose loss a plan designs for, the widest first: those that its targets cover, and the one that its totals count. */
export function listCountedLosses(context: ParsedPlanRequest): readonly LostPlace[] {
  const { lostPlaces = [] } = context.base.objectives;
  return context.needs.countSiteLoss && !coversWholeSite(context)
    ? [nameWidestPlace(context), ...lostPlaces]
    : lostPlaces;
}

/** Returns the request with the expected loss of its site in each total, and with designs that outlive the site, if it counts that loss. */
export function withCountedSiteLoss(context: ParsedPlanRequest): ParsedPlanRequest {
  const { needs, document } = context;
  const isSettled = needs.countSiteLoss !== undefined || coversWholeSite(context);
  if (isSettled || isTrainingJob(context) || !countsLostSite({ ...document, needs })) return context;
  return { ...context, needs: { ...needs, countSiteLoss: true } };
}

import type { Architecture } from "../../architectures/architecture.js";
import { findArchitecture } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { say, seeFlag, toTypedText } from "../../input/format/messages/message.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { hasUsualZones } from "../../scenario/usualZones.js";
import { resolveHostingEnvironment } from "../request/environment/assumedHostingEnvironment.js";
import type { ParsedPlanRequest } from "../request/planRequest.js";
import { listNodeCountsSurvivingDomainLoss } from "./initialNodeCounts.js";
import type { PlanCandidate } from "./planCandidate.js";
import { dropRefusals, isRefusal, type Refusal } from "./refusal.js";

const isInCloud = (context: ParsedPlanRequest, { scenario }: PlanCandidate): boolean =>
  resolveHostingEnvironment(context, scenario.prices.name) === "cloud";

/**
 * Refuses the clusters of one size that are in a single cloud zone, if the request allows the same design in several: at this
 * size, or at one that survives the loss of a zone. Today's design keeps its placement.
 */
export function refuseSingleZones(
  context: ParsedPlanRequest,
  architecture: Architecture,
  attempts: readonly (PlanCandidate | Refusal)[],
): (PlanCandidate | Refusal)[] {
  const { document, needs, spreadsWide } = context;
  const isFree = spreadsWide && !document.sites && findArchitecture(needs.today?.architecture ?? "") !== architecture;
  const rented = isFree
    ? dropRefusals(attempts).filter((candidate) => candidate.nodes > 1 && isInCloud(context, candidate))
    : [];
  const spread = rented.filter(isInZones);
  const canSpread = (candidate: PlanCandidate): boolean =>
    spread.some(({ scenario }) => scenario.platform?.name === candidate.scenario.platform?.name) ||
    mayGrowIntoZones(context, architecture, candidate);
  const refused = new Set<object>(rented.filter((candidate) => !candidate.scenario.spec.sites && canSpread(candidate)));
  return attempts.map((attempt) => (refused.has(attempt) ? ONE_ZONE : attempt));
}

/**
 * Refuses the clusters of one size that are not in the zones which their platform spreads them over, unless the request has
 * failure domains of its own. A candidate without a placement is in those zones, and gives way to one that names them.
 */
export function refuseOutsideUsualZones(
  { document, needs }: ParsedPlanRequest,
  architecture: Architecture,
  attempts: readonly (PlanCandidate | Refusal)[],
): readonly (PlanCandidate | Refusal)[] {
  if ((document.sites ?? document.network?.racks) || isMultiSiteArchitecture(architecture)) return attempts;
  const named = dropRefusals(attempts).filter((one) => one.changes.sites && isInZones(one));
  return attempts.flatMap<PlanCandidate | Refusal>((attempt) => {
    if (isRefusal(attempt) || attempt.nodes === 1 || !hasUsualZones(attempt.scenario)) return attempt;
    const { name } = attempt.scenario.platform!;
    const why = `${formatPlatformName(name)} runs its instances in separate zones, and only one site is allowed`;
    if (needs.sites?.max === 1) return { kind: "platform", why };
    return !attempt.changes.sites && named.some(({ scenario }) => scenario.platform?.name === name) ? [] : attempt;
  });
}

const isInZones = ({ scenario }: PlanCandidate): boolean => scenario.spec.sites?.[0]?.kind === "zone";

const ONE_ZONE: Refusal = {
  kind: "singleZone",
  why: say`a cluster in a cloud is spread over zones, so one zone is not considered${seeFlag("--max-sites", "1")}`,
};

function mayGrowIntoZones(context: ParsedPlanRequest, architecture: Architecture, { copies }: PlanCandidate): boolean {
  const { base, request, needs } = context;
  if (base.state !== "stateless" || request.overrides?.nodes !== undefined) return false;
  const { maxNodes = Number.POSITIVE_INFINITY } = needs.constraints ?? {};
  return listNodeCountsSurvivingDomainLoss(context, architecture).some(({ nodes }) => copies * nodes <= maxNodes);
}

/**
 * Says that a recommendation has nodes for the loss of a zone, although the request does not ask to survive that.
 * @param refusals why designs were left out.
 */
export function warnOfNodesForZoneLoss(
  context: ParsedPlanRequest,
  { architecture, scenario }: PlanCandidate,
  refusals: readonly Pick<Refusal, "kind">[],
): ScenarioWarning[] {
  const isUnasked = !context.needs.survive && refusals.some(({ kind }) => kind === "singleZone");
  const isLarger =
    isUnasked &&
    scenario.spec.sites?.[0]?.kind === "zone" &&
    listNodeCountsSurvivingDomainLoss(context, findArchitecture(architecture)!).some(
      ({ nodes, domainCount = nodes }) => nodes > domainCount && domainCount === scenario.spec.sites!.length,
    );
  const text = say`sized to lose a zone; one zone needs fewer nodes${seeFlag("--max-sites", "1")}`;
  return isLarger ? [{ code: "assumed-zones", ...toTypedText(text) }] : [];
}

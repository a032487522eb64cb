import type { Architecture } from "../../../architectures/architecture.js";
import { isMultiSiteArchitecture } from "../../../cluster/architectureTraits.js";
import { FIVE_NINES_UNAVAILABILITY } from "../../../cluster/node/commonCauseSection.js";
import { range, unique } from "../../../kernel/collections.js";
import { USUAL_SPREAD_DOMAIN_COUNT } from "../../designs/choices/nodePlacement.js";
import {
  createNodeCountFilter,
  estimateNodeCounts,
  listNodeCountsSurvivingDomainLoss,
} from "../../designs/initialNodeCounts.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { ServiceAlone } from "./serviceAlone.js";

/** A node count, and the fewest failure domains that it is meant for. */
export interface DesignSize {
  readonly nodes: number;
  readonly domainCount?: number | undefined;
}

/**
 * Lists the few sizes of a design that are worth evaluating in a stack, smallest first: the next one up, those that the
 * queueing model expects for the targets and for five nines, and those that survive the loss of a failure domain.
 * Sizes below today's, and those without a spare, are listed only if downgrades are allowed.
 */
export function listDesignSizes(
  service: ServiceAlone,
  context: ParsedPlanRequest,
  architecture: Architecture,
): DesignSize[] {
  const today = architecture === service.architecture ? service.today.nodes : undefined;
  const { downgrades = false } = service.stack.needs.constraints ?? {};
  if (architecture.defaultNodes === 1) return [{ nodes: 1 }];
  const { min, likely } = estimateNodeCounts(context, architecture);
  const isSensible = createNodeCountFilter(context, architecture);
  const roundUp = (nodes: number): number => (isSensible(nodes) ? nodes : nodes + 1);
  const step = isMultiSiteArchitecture(architecture) ? 2 : 1;
  const next = roundUp(today === undefined ? min + countFirstSpares(architecture) : today + step);
  const forFiveNines = estimateNodeCounts(withFiveNines(context), architecture).likely;
  // The model ignores failovers and other repair contracts, so the best size may be one more or less.
  const estimated = [likely - 1, likely, Math.min(likely + 1, forFiveNines), forFiveNines].map(roundUp);
  const smaller = [min, min + 1, ...estimated, (today ?? 0) - 1].filter((nodes) => nodes >= Math.max(2, min));
  const counts = [
    ...(today === undefined ? [] : [today]),
    next,
    ...estimated.filter((nodes) => nodes > next),
    ...(downgrades ? smaller.filter(isSensible) : []),
  ];
  const surviving = listSizesSurvivingDomainLoss(service, context, architecture).filter(
    ({ nodes }) => downgrades || nodes >= (today ?? 0),
  );
  return [...unique(counts).map((nodes) => ({ nodes })), ...surviving].toSorted((a, b) => a.nodes - b.nodes);
}

function listSizesSurvivingDomainLoss(
  { isSpreadByDefault }: ServiceAlone,
  context: ParsedPlanRequest,
  architecture: Architecture,
): DesignSize[] {
  if (!isSpreadByDefault) return listNodeCountsSurvivingDomainLoss(context, architecture);
  const sites = range(USUAL_SPREAD_DOMAIN_COUNT).map((zone) => ({ name: `${zone}`, kind: "zone" as const }));
  const inZones = { ...context, document: { ...context.document, sites } };
  return listNodeCountsSurvivingDomainLoss(inZones, architecture)
    .slice(-1)
    .map(({ nodes }) => ({ nodes }));
}

/** Counts the spares of a design at its smallest. Two sites already have a spare for every node. */
function countFirstSpares(architecture: Architecture): number {
  if (isMultiSiteArchitecture(architecture)) return 0;
  return architecture.namesWithSpares ? 2 : 1;
}

/** A service must do better than the stack that it is part of, and a budget may buy more than any target asks for. */
function withFiveNines(context: ParsedPlanRequest): ParsedPlanRequest {
  const { objectives } = context.base;
  const allowed = Math.min(FIVE_NINES_UNAVAILABILITY, (1 - (objectives.availability ?? 0)) / 10);
  return { ...context, base: { ...context.base, objectives: { ...objectives, availability: 1 - allowed } } };
}

import { buildDistribution, buildLifetimeDistribution } from "../../../input/distributions/buildFromNotation.js";
import type { AssumedDefault } from "../../../input/presets/assumedDefault.js";
import { buildBestAndWorstCasePresets } from "../../../input/presets/bestAndWorstCase.js";
import type { PresetCatalog } from "../../../input/presets/catalog.js";
import { createPresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { ValueWithPresetBounds, ZoneLossHeadroomAnalysis } from "../../../results/capacityResultSchema.js";
import { minNodesToSurviveZoneLoss } from "../../designs/kOutOfN.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import type { DesignSizingModel } from "./unavailabilityByNodeCount.js";

/** The analysis, and the defaults behind it. */
interface ZoneLossResult {
  readonly zoneLoss: ZoneLossHeadroomAnalysis;
  readonly assumptions: readonly AssumedDefault[];
}

/**
 * Compares headroom for a zone outage with launching replacement nodes, which may be refused. Nodes are spread evenly
 * over the zones.
 */
export function analyzeZoneLossHeadroom(
  context: ParsedPlanRequest,
  sizes: DesignSizingModel,
  need: number,
  nodes: number,
  zones: number,
): ZoneLossResult {
  const left = nodes - Math.ceil(nodes / zones);
  const launches = Math.max(0, need - left);
  const enough = Math.max(nodes, minNodesToSurviveZoneLoss(need, zones));
  const { typical, good, bad, assumptions } = estimateZoneOutages(context, zones);
  const range = (select: (outages: ZoneOutages) => number): ValueWithPresetBounds => ({
    value: select(typical),
    low: select(good),
    high: select(bad),
  });
  const short = (seconds: (outages: ZoneOutages) => number) =>
    range((outages) => (launches === 0 ? 0 : outages.perYear * seconds(outages)));
  const zoneLoss: ZoneLossHeadroomAnalysis = {
    zones,
    lossesPerYear: range(({ perYear }) => perYear),
    launches,
    shortPerYear: { launched: short(({ launch }) => launch), refused: short(({ repair }) => repair) },
    extraNodes: enough - nodes,
    extraCost: sizes.infrastructure(need, enough - need) - sizes.infrastructure(need, nodes - need),
  };
  return { zoneLoss, assumptions };
}

/** Zone outages per year, and the seconds until nodes are launched elsewhere or the zone is back. */
interface ZoneOutages {
  readonly perYear: number;
  readonly launch: number;
  readonly repair: number;
}

/**
 * Estimates zone outages from the presets: at their typical values, and at the favorable and unfavorable ends of their
 * ranges.
 */
function estimateZoneOutages({ request, base }: ParsedPlanRequest, zones: number) {
  const given = base.spec.autoscaling?.launch;
  const readPresets = (catalog: PresetCatalog) => {
    const defaults = createPresetDefaultsTracker(catalog);
    const outages: ZoneOutages = {
      perYear: (zones * YEAR) / buildLifetimeDistribution(defaults.life("zone.life", "site.zone.life")).mean,
      launch: (given ?? buildDistribution(defaults.law("autoscaling.launch", "operations.autoscaling.launch"))).mean,
      repair: buildDistribution(defaults.law("zone.repair", "site.zone.repair")).mean,
    };
    return { outages, assumptions: defaults.assumptions };
  };
  const { outages: typical, assumptions } = readPresets(request.catalog);
  const { best, worst } = buildBestAndWorstCasePresets(request.catalog, assumptions);
  return { typical, good: readPresets(best).outages, bad: readPresets(worst).outages, assumptions };
}

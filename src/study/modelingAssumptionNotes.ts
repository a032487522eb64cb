import type { ClusterDesign } from "../architectures/architecture.js";
import { createArchitectureTraitsLookup, listArchitectureNames } from "../architectures/registry.js";
import { isMultiSiteArchitecture } from "../cluster/architectureTraits.js";
import { isClusterModel } from "../cluster/clusterModel.js";
import { hasVaryingWorkSlotDemand } from "../cluster/service/demandCycle.js";
import { COST_WEIGHTED_DOWNTIME_REWARD } from "../cluster/workload/downtimeCostProfile.js";
import { flattenAndDropFalsy } from "../input/format/wordingHelpers.js";
import { formatDuration } from "../input/units/duration.js";
import type { Distribution } from "../kernel/distributions/distribution.js";
import type { ModelMetrics } from "../metrics/solverMetricsResult.js";
import { resolveServiceHours } from "../objectives/availability.js";
import type { Scenario } from "../scenario/resolvedScenarioTypes.js";
import { repairsOnlyInWorkingHours } from "./workload/serviceHoursDowntime.js";

/** Notes on the data that a node failure loses, by where else the data is kept. */
const NODE_LOSS_NOTES: Readonly<Partial<Record<ClusterDesign["recoveryPoint"], string>>> = {
  shared: "recovery point: the data is assumed to be on storage that all nodes reach, so a node failure loses none",
  replicas: "recovery point: another member has every write that counts, so a node failure loses none",
  copy: "recovery point: each takeover loses what the copy that takes over lags behind",
};

/** Lists notes on a result: the modeling assumptions behind its metrics, other than defaults. */
export function listModelingAssumptionNotes(
  scenario: Scenario,
  { recoveryPoint, model }: ClusterDesign,
  metrics: ModelMetrics,
): string[] {
  const { state, spec, platform } = scenario;
  return flattenAndDropFalsy(
    platform?.notes ?? [],
    explainVolumeRecovery(scenario),
    metrics.mttf === null && metrics.method === "crude" && "mttf: too few replications reached a first outage",
    state === "stateless" && "stateless: nothing is lost with a node, so there is no recovery point",
    state !== "stateless" &&
      (recoveryPoint === "none" ? explainSingleServerLoss(spec) : NODE_LOSS_NOTES[recoveryPoint]),
    recoveryPoint === "checkpoint" && "recovery point: an interruption undoes what was done since the last checkpoint",
    model.services.count > 1 &&
      "objectives are judged per service; the cost of downtime is that of all services being down",
    spec.batch &&
      !spec.batch.startsOver &&
      "batch: what an outage interrupts goes on where it was; if it has to begin anew: startsOver: true",
    explainServiceHours(scenario),
    explainDowntimePricing(scenario, model, metrics),
    spec.load && !model.services.marked && explainRequestModel(spec),
    isClusterModel(model) && hasVaryingWorkSlotDemand(model.cluster) && explainDemandPattern(scenario, metrics),
    listUnmodeledMetrics(model),
  );
}

/** Returns notes on when downtime is priced higher, and on what else is priced like downtime. */
export function explainDowntimePricing(
  { downtimeCost, spec }: Scenario,
  model: ClusterDesign["model"],
  { work }: ModelMetrics,
): string[] {
  const isHourly = model.levels.includes(COST_WEIGHTED_DOWNTIME_REWARD);
  return flattenAndDropFalsy(
    isHourly &&
      spec.workingHours?.prices &&
      "downtime is priced at the hour when it happens: busy hours and staff hours start with the repair crews' working day, from Monday on, and include holidays",
    isHourly &&
      spec.pattern &&
      "downtime is priced at the hour when it happens: busy hours and months are those of the highest demand, revenue and orders follow demand, and staff start at 08:00",
    downtimeCost &&
      work?.effectiveTime &&
      (work.effectiveTime.mean === null
        ? "the cost of outages leaves out lost work and checkpoints, which need a simulation (hasim run)"
        : "the cost of outages includes lost work and checkpoints, priced like downtime"),
  );
}

/** Returns notes on how the metrics account for service hours. */
function explainServiceHours(scenario: Scenario): string[] {
  const { objectives, spec } = scenario;
  if (!resolveServiceHours(objectives)) return [];
  const isDeferred = spec.maintenance?.some(({ inQuietHours }) => inQuietHours);
  return flattenAndDropFalsy(
    repairsOnlyInWorkingHours(scenario)
      ? "service hours: those who repair begin their day at 08:00, on Monday first; only a simulation tells what of an outage falls into the hours that count"
      : "service hours: outages come and end at any hour alike, so that each hour is down for the same share of the time",
    isDeferred && "service hours: planned work that waits for quiet hours counts as if it came at any hour",
  );
}

/** The architectures that rebuild a server after losing its disk. */
const DR_ARCHITECTURES = listArchitectureNames(({ strategy }) => strategy === "dr").join(", ");

/** Explains what a lost disk means for a single server that is repaired and resumes. */
const explainSingleServerLoss = ({ backup }: Scenario["spec"]): string =>
  backup.isKept
    ? `recovery point: the last backup; how many failures take the disk along is not known, at most those that somebody has to mend, and a restore after these is not in the downtime (architecture: ${DR_ARCHITECTURES})`
    : "recovery point: there is no copy of the data; a lost disk is lost data";

/** Returns notes on how a demand pattern affects the metrics. */
function explainDemandPattern({ spec, architecture, downtimeCost }: Scenario, { method }: ModelMetrics): string[] {
  // The result is not exact if failures depend on the hour: when nodes stop failing during an outage, another site
  // takes over, or maintenance waits for quiet hours.
  const waits = spec.maintenance?.some(({ inQuietHours }) => inQuietHours);
  const isExact =
    method === "exact" &&
    spec.survivorsFailWhileDown &&
    !isMultiSiteArchitecture(createArchitectureTraitsLookup(architecture).design) &&
    !waits;
  return flattenAndDropFalsy(
    isExact &&
      "pattern: failures meet any hour and month alike, so that downtime and outages a year are exact whatever law stands in for how long these last",
    downtimeCost &&
      !downtimeCost.profile &&
      "pattern: a minute of downtime costs the same at any hour; outages for lack of nodes come in busy hours, and may cost more (downtimeCost.busy, downtimeCost.revenue)",
  );
}

/** Describes how the model serves a service's requests. */
function explainRequestModel({ requests, stream, pattern }: Scenario["spec"]): string {
  if (requests) {
    const counted = requests.p99 === undefined ? "are not in it" : "only count as above what is asked";
    return `p99 latency${pattern ? ", in the busiest hour" : ""}: of requests that queue for the nodes which serve; those sent to a node that is lost and not yet missed ${counted}`;
  }
  if (stream) return "what comes in waits, and is worked off evenly: its order, and chance, are left out";
  return "capacity counts as served evenly; nothing queues";
}

/** Returns a note on metrics that every result has but this model does not cover. */
function listUnmodeledMetrics({ levels, plans }: ClusterDesign["model"]): string[] {
  const missing = [...(plans ? [] : ["planned downtime"]), ...(levels.includes("twoWriters") ? [] : ["split-brain"])];
  if (missing.length === 0) return [];
  if (missing.length === 1) return [`${missing[0]} is not modelled: its figure is unknown, not zero`];
  return [`${missing.join(" and ")} are not modelled: their figures are unknown, not zero`];
}

/** Explains the steps before a stateful service serves again: "of 95 s: 30 s start, 20 s attach, 45 s replay". */
function explainVolumeRecovery({ spec: { volume, takeover, nodes }, platform }: Scenario): string[] {
  if (!volume) return [];
  const steps = Object.entries({ ...(platform ? {} : { start: takeover.law }), ...volume }).filter(
    ([, { mean }]) => mean > 0,
  );
  const breakdown = steps.map(([name, { mean }]) => `${formatDuration(mean)} ${name}`).join(", ");
  const total = formatDuration(steps.reduce((sum, [, { mean }]) => sum + mean, 0));
  const replayNote =
    volume.replay.mean > 0 ? `; a restart in place replays too, ${formatMaximum(volume.replay)} at most` : "";
  if (nodes === 1)
    return [`volume: a server that comes back serves after ${total} on average, of which ${breakdown}${replayNote}`];
  const after = platform
    ? `the data takes ${total} on average after a takeover by ${platform.name}`
    : `a takeover takes ${total} on average`;
  return [`volume: ${after}: ${breakdown}${replayNote}`];
}

const formatMaximum = (distribution: Distribution): string =>
  formatDuration(distribution.inverseHazard(Number.POSITIVE_INFINITY));

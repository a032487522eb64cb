import type { Design } from "../architectures/architecture.js";
import { designsFor, designsThat } from "../architectures/registry.js";
import { PRICED_DOWN } from "../cluster/demands/priceProfile.js";
import { isClusterModel } from "../cluster/model.js";
import { spansSites } from "../cluster/traits.js";
import { demandTurns } from "../cluster/work/demandTurns.js";
import { said } from "../input/format/said.js";
import { formatDuration } from "../input/units/duration.js";
import type { Law } from "../kernel/distributions/law.js";
import type { Figures } from "../metrics/figures.js";
import { serviceHoursOf } from "../objectives/availability.js";
import type { Scenario } from "../scenario/scenario.js";
import { goesByHours } from "./work/serviceHours.js";

/** Notes on the data that a node failure loses, by where else the data is kept. */
const WITH_A_NODE: Readonly<Partial<Record<Design["recoveryPoint"], string>>> = {
  shared: "recovery point: the data is assumed to be on storage that all nodes reach, so a node failure loses none",
  replicas: "recovery point: another member has every write that counts, so a node failure loses none",
  copy: "recovery point: each takeover loses what the copy that takes over lags behind",
};

/** Lists notes on a result: the modeling assumptions behind its metrics, other than defaults. */
export function notesOf(scenario: Scenario, { recoveryPoint, model }: Design, figures: Figures): string[] {
  const { state, spec, platform } = scenario;
  return said(
    platform?.notes ?? [],
    untilServingNote(scenario),
    figures.mttf === null && figures.method === "crude" && "mttf: too few replications reached a first outage",
    state === "stateless" && "stateless: nothing is lost with a node, so there is no recovery point",
    state !== "stateless" && (recoveryPoint === "none" ? alone(spec) : WITH_A_NODE[recoveryPoint]),
    recoveryPoint === "checkpoint" && "recovery point: an interruption undoes what was done since the last checkpoint",
    model.services.count > 1 &&
      "objectives are judged per service; the cost of downtime is that of all services being down",
    spec.batch &&
      !spec.batch.startsOver &&
      "batch: what an outage interrupts goes on where it was; if it has to begin anew: startsOver: true",
    inServiceHours(scenario),
    explainPricing(scenario, model, figures),
    spec.load && !model.services.marked && servedHow(spec),
    isClusterModel(model) && demandTurns(model.cluster) && byTheHour(scenario, figures),
    unmodelled(model),
  );
}

/** Returns notes on when downtime is priced higher, and on what else is priced like downtime. */
export function explainPricing({ downtimeCost, spec }: Scenario, model: Design["model"], { work }: Figures): string[] {
  const isHourly = model.levels.includes(PRICED_DOWN);
  return said(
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
function inServiceHours(scenario: Scenario): string[] {
  const { objectives, spec } = scenario;
  if (!serviceHoursOf(objectives)) return [];
  const isPutOff = spec.maintenance?.some(({ inQuietHours }) => inQuietHours);
  return said(
    goesByHours(scenario)
      ? "service hours: those who repair begin their day at 08:00, on Monday first; only a simulation tells what of an outage falls into the hours that count"
      : "service hours: outages come and end at any hour alike, so that each hour is down for the same share of the time",
    isPutOff && "service hours: planned work that waits for quiet hours counts as if it came at any hour",
  );
}

/** The architectures that rebuild a server after losing its disk. */
const REBUILT = designsThat(({ strategy }) => strategy === "dr").join(", ");

/** Explains what a lost disk means for a single server that is repaired and resumes. */
const alone = ({ backup }: Scenario["spec"]): string =>
  backup.isKept
    ? `recovery point: the last backup; how many failures take the disk along is not known, at most those that somebody has to mend, and a restore after these is not in the downtime (architecture: ${REBUILT})`
    : "recovery point: there is no copy of the data; a lost disk is lost data";

/** Returns notes on how a demand pattern affects the metrics. */
function byTheHour({ spec, architecture, downtimeCost }: Scenario, { method }: Figures): string[] {
  // The result is not exact if failures depend on the hour: when nodes stop failing during an outage, another site
  // takes over, or maintenance waits for quiet hours.
  const waits = spec.maintenance?.some(({ inQuietHours }) => inQuietHours);
  const isExact =
    method === "exact" && spec.survivorsFailWhileDown && !spansSites(designsFor(architecture).design) && !waits;
  return said(
    isExact &&
      "pattern: failures meet any hour and month alike, so that downtime and outages a year are exact whatever law stands in for how long these last",
    downtimeCost &&
      !downtimeCost.profile &&
      "pattern: a minute of downtime costs the same at any hour; outages for lack of nodes come in busy hours, and may cost more (downtimeCost.busy, downtimeCost.revenue)",
  );
}

/** Describes how the model serves a service's requests. */
function servedHow({ requests, stream, pattern }: Scenario["spec"]): string {
  if (requests) {
    const counted = requests.p99 === undefined ? "are not in it" : "only count as above what is asked";
    return `p99 latency${pattern ? ", in the busiest hour" : ""}: of requests that queue for the nodes which serve; those sent to a node that is lost and not yet missed ${counted}`;
  }
  if (stream) return "what comes in waits, and is worked off evenly: its order, and chance, are left out";
  return "capacity counts as served evenly; nothing queues";
}

/** Returns a note on metrics that every result has but this model does not cover. */
function unmodelled({ levels, plans }: Design["model"]): string[] {
  const missing = [...(plans ? [] : ["planned downtime"]), ...(levels.includes("twoWriters") ? [] : ["split-brain"])];
  if (missing.length === 0) return [];
  if (missing.length === 1) return [`${missing[0]} is not modelled: its figure is unknown, not zero`];
  return [`${missing.join(" and ")} are not modelled: their figures are unknown, not zero`];
}

/** Explains the steps before a stateful service serves again: "of 95 s: 30 s start, 20 s attach, 45 s replay". */
function untilServingNote({ spec: { volume, takeover, nodes }, platform }: Scenario): string[] {
  if (!volume) return [];
  const steps = Object.entries({ ...(platform ? {} : { start: takeover.law }), ...volume }).filter(
    ([, { mean }]) => mean > 0,
  );
  const each = steps.map(([name, { mean }]) => `${formatDuration(mean)} ${name}`).join(", ");
  const whole = formatDuration(steps.reduce((sum, [, { mean }]) => sum + mean, 0));
  const again = volume.replay.mean > 0 ? `; a restart in place replays too, ${most(volume.replay)} at most` : "";
  if (nodes === 1)
    return [`volume: a server that comes back serves after ${whole} on average, of which ${each}${again}`];
  const after = platform
    ? `the data takes ${whole} on average after a takeover by ${platform.name}`
    : `a takeover takes ${whole} on average`;
  return [`volume: ${after}: ${each}${again}`];
}

const most = (law: Law): string => formatDuration(law.inverseHazard(Number.POSITIVE_INFINITY));

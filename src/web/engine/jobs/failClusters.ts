import { formatNodeName } from "../../../cluster/trace/traceEvent.js";
import { formatDuration } from "../../../input/units/duration.js";
import { MINUTE } from "../../../input/units/timeConstants.js";
import { range } from "../../../kernel/collections.js";
import { serializeScenario } from "../../../scenario/serializeScenario.js";
import { prepareChaosExperiment } from "../../../study/drill/prepareExperiment.js";
import type { PlaybackScenarioAndFaults, ScheduledFault } from "../../shareLink.js";
import { buildExperiment, type ExperimentPlayback, simulateExperimentPlayback } from "../experimentPlayback.js";
import { parseScenarioOrThrow, parseScenarioUnvalidated } from "../parseScenarioText.js";
import { describeSiteLoss, FAULT_AT, FAULT_SECONDS } from "../siteLossFault.js";
import type { ComparedCluster } from "./compare.js";

/** What fails in every design at once. */
export type SharedFault = "server" | "site";

export interface FailedCluster extends ComparedCluster {
  readonly play: ExperimentPlayback;
  /** The second at which the fault ends, which is not played. */
  readonly repairAt: number;
  /** The second at which the service is back. Null if it waits for the repair. */
  readonly backAt: number | null;
  readonly outcome: string;
}

const describeFault = (scenario: string, fault: SharedFault): ScheduledFault =>
  fault === "site"
    ? describeSiteLoss(parseScenarioOrThrow(scenario).scenario, parseScenarioUnvalidated(scenario))
    : { at: `${FAULT_AT}s`, kind: "shutdown", target: formatNodeName(0), for: `${FAULT_SECONDS}s` };

const TRIALS = 9;

/** How long a playback goes on after the recovery. */
const AFTERMATH_SECONDS = 10 * MINUTE;

/**
 * Plays the trial with the median time to recover, because any one can be far off. Every heartbeat is an event, so no trial
 * runs to the end of the fault unless the service waits for that.
 */
function playMedianTrial(text: string, fault: ScheduledFault): ExperimentPlayback {
  const fields = parseScenarioUnvalidated(text);
  const play = (seed: number, recoverySeconds: number) =>
    simulateExperimentPlayback(
      { scenario: serializeScenario({ ...fields, seed }, text), faults: [fault] },
      fault.for ? Math.ceil(FAULT_AT + recoverySeconds + AFTERMATH_SECONDS) : undefined,
    )!;
  const first = play(1, 0);
  const firstSeconds = first.result.faults[0].recoveredAfter ?? FAULT_SECONDS;
  // Whether a design can recover at all does not depend on the trial.
  if (firstSeconds >= FAULT_SECONDS) return first;
  const { scenario, design } = buildExperiment(fields, { scenario: text, faults: [fault] }, FAULT_AT + MINUTE);
  const others = range(TRIALS - 1, 2).map((seed) => {
    const { solver } = prepareChaosExperiment({ ...scenario, seed: String(seed) }, design, scenario.experiment!);
    const [{ at, recovered }] = solver.runTrial(0).faults;
    return { seed, seconds: Math.min(recovered - at, FAULT_SECONDS) };
  });
  const trials = [{ seed: 1, seconds: firstSeconds }, ...others].sort((a, b) => a.seconds - b.seconds);
  const { seed, seconds } = trials[TRIALS >> 1];
  return play(seed, seconds);
}

/** Counts the requests of a design's other clusters too, so that a failing share means the same for every design. */
function addHealthyCopies(play: ExperimentPlayback, { copies = 1 }: ComparedCluster): ExperimentPlayback {
  const requests = play.result.requests.map((interval) => ({ ...interval, offered: copies * interval.offered }));
  return { ...play, result: { ...play.result, requests } };
}

/** Sets up a typical trial of a design: the loss of its site if its targets cover that, and otherwise that of a server. */
export function setUpFailure({ name, scenario }: ComparedCluster): PlaybackScenarioAndFaults {
  const fault = parseScenarioOrThrow(scenario).scenario.objectives.lostPlaces?.length ? "site" : "server";
  const titled = serializeScenario({ title: `Recommended: ${name}`, ...parseScenarioUnvalidated(scenario) }, scenario);
  // Single requests take too long to simulate for days, so such a design keeps the usual, brief fault.
  if (simulateExperimentPlayback({ scenario })!.result.overload) return { scenario: titled };
  return playMedianTrial(titled, describeFault(scenario, fault)).setting;
}

/**
 * Plays a typical trial of the same fault in each cluster.
 * @throws Error if one cannot have it.
 */
export function failClusters(clusters: readonly ComparedCluster[], fault: SharedFault): FailedCluster[] {
  return clusters.map((cluster) => {
    const injected = describeFault(cluster.scenario, fault);
    const play = playMedianTrial(cluster.scenario, injected);
    // A playback replaces a fault that does not fit its cluster.
    if (play.faults[0].fault !== injected)
      throw new Error(`The loss of a ${fault} cannot be played for ${cluster.name}.`);
    const [{ recoveredAfter }] = play.result.faults;
    const common = {
      ...cluster,
      play: fault === "server" ? addHealthyCopies(play, cluster) : play,
      repairAt: FAULT_AT + FAULT_SECONDS,
    };
    if (recoveredAfter === null || recoveredAfter >= FAULT_SECONDS)
      return {
        ...common,
        backAt: null,
        outcome: `Down until the ${fault} is ${fault === "site" ? "rebuilt" : "repaired"}`,
      };
    const outcome = recoveredAfter === 0 ? "Stays up" : `Back after ${formatDuration(recoveredAfter)}`;
    return { ...common, backAt: FAULT_AT + recoveredAfter, outcome };
  });
}

import { batch, signal } from "@preact/signals";
import { formatForInput } from "../../input/units/parseNumber.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { FirstScreen } from "../engine/firstScreen.js";
import type { ComparedCluster } from "../engine/jobs/compare.js";
import { EngineError, EngineWorker } from "../engineWorker.js";
import { EXAMPLES } from "../examples.js";
import type { PlaybackScenarioAndFaults, ScheduledFault, ShareLinkState } from "../shareLink.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { openNeeds } from "./decideState.js";
import { ignoreQuickEstimateFailure, metricsByScenario, storeScenarioMetrics } from "./longRunMetrics.js";
import {
  currentPlayback,
  playbackTime,
  playbackTimeScale,
  previousPlayback,
  seekPlayback,
  startPlaybackAt,
} from "./playbackState.js";

export const DEFAULT_PLAYBACK_SCENARIO: PlaybackScenarioAndFaults = EXAMPLES[0].setting;

/** The worker for calls that return at once. Long computations have their own workers. */
export const quickCallEngineWorker = new EngineWorker();

/** Control values that the playback does not reflect yet. */
export const pendingDesignControlValues = signal<Readonly<Record<string, string | undefined>>>({});
export const pendingScenarioEditCount = signal(0);

/** With more clusters, even the first estimate of a stack would hold up the quick calls, and is left to another worker. */
const MAX_QUICK_CLUSTERS = 8;

let queue = Promise.resolve();

function showError({ message }: Error): void {
  userNoticeMessage.value = message;
}

/**
 * Queues a change, so that each starts from the state the previous one left. A change that fails leaves the state
 * untouched.
 */
function enqueue(change: () => Promise<void>): Promise<void> {
  pendingScenarioEditCount.value++;
  userNoticeMessage.value = "";
  queue = queue
    .then(change)
    .catch(showError)
    .finally(() => pendingScenarioEditCount.value--);
  return queue;
}

/** Displays a setup next to another playback, and plays it from `from` or else from shortly before its last fault. */
async function loadSetup(
  setting: PlaybackScenarioAndFaults,
  other: ExperimentPlayback | undefined,
  from?: number,
): Promise<void> {
  const play = await quickCallEngineWorker.call("simulateExperimentPlayback", setting);
  if (!play) return handOverToDecide(setting.scenario);
  batch(() => {
    currentPlayback.value = play;
    previousPlayback.value = other;
    startPlaybackAt(
      from ?? playbackTimeScale.value.toMoment(playbackTimeScale.value.toPosition(play.faults.at(-1)!.at) - 0.5),
    );
  });
  const { scenario } = play.setting;
  if (metricsByScenario.value.has(scenario) || play.services.length > MAX_QUICK_CLUSTERS) return;
  quickCallEngineWorker
    .call("computeQuickMetrics", scenario)
    .then((metrics) => storeScenarioMetrics(scenario, metrics), ignoreQuickEstimateFailure);
}

/** Displays the results that the build computed, and then starts the engine, which completes the playback. */
export function showFirstScreen({ play, metrics }: FirstScreen): void {
  storeScenarioMetrics(play.setting.scenario, metrics);
  currentPlayback.value = play;
  startPlaybackAt(0);
  // Start the worker once the page is drawn, so that it is ready for the first change.
  setTimeout(() => quickCallEngineWorker.call("ping").catch(showError));
}

/** Opens a scenario that has needs but no design in Decide. */
async function handOverToDecide(needs: string): Promise<void> {
  // A link to another tab takes precedence over the scenario that the page was written with.
  if (activeTab.value === "simulate") openNeeds(needs);
  if (!currentPlayback.value) await loadSetup(DEFAULT_PLAYBACK_SCENARIO, undefined, 0);
}

/** Plays a setup, and shows it in Simulate once it is ready. */
export async function openInSimulate(setting: PlaybackScenarioAndFaults): Promise<void> {
  await playScenarioFromStart(setting);
  activeTab.value = "simulate";
  scrollTo(0, 0);
}

/** Shows in Simulate the worst failure that a recommended design is meant to survive. */
export async function watchFailure(design: ComparedCluster): Promise<void> {
  await quickCallEngineWorker.call("setUpFailure", design).then(openInSimulate, showError);
  // On a phone, the diagram is below the first screen.
  requestAnimationFrame(() => document.querySelector(".theatre .stage")?.scrollIntoView({ block: "nearest" }));
}

/** Counts the setups that have replaced the one before, as opposed to changing it. */
export const openedSetupCount = signal(0);

/** Plays a setup from the start, with nothing to compare it to. */
export const playScenarioFromStart = (setting: PlaybackScenarioAndFaults): Promise<void> =>
  enqueue(async () => {
    await loadSetup(setting, undefined, 0);
    openedSetupCount.value++;
  });

/** Plays from the start what `change` makes of the setup that is current when its turn comes. */
export const changeSetupAndReplay = (
  change: (setting: PlaybackScenarioAndFaults) => PlaybackScenarioAndFaults,
): Promise<void> => enqueue(() => loadSetup(change(currentPlayback.value!.setting), undefined, 0));

/** Applies a hand-edited scenario. Faults in the text take precedence over those injected on the page. */
export const applyScenarioText = (scenario: string): Promise<void> =>
  enqueue(() => {
    const { service, faults, outage } = currentPlayback.value!.setting;
    return loadSetup(
      { scenario, service, outage, faults: /\bexperiment"?:/i.test(scenario) ? undefined : faults },
      currentPlayback.value,
      0,
    );
  });

/** Plays the scenario that `write` returns, if any, beside the present one and with the same faults. */
export const rewriteScenario = (write: () => Promise<string | undefined>): Promise<void> =>
  enqueue(async () => {
    const scenario = await write();
    if (scenario) await loadSetup({ ...currentPlayback.value!.setting, scenario }, currentPlayback.value);
  });

/** Injects a fault at the current playback time, replacing all later faults. */
export function injectFaultNow(fault: Omit<ScheduledFault, "at">): Promise<void> {
  // Use the next millisecond, so that what has just happened stays in the past.
  const at = Math.floor(playbackTime.value * 1000 + 1.5) / 1000;
  return enqueue(() => {
    const { setting, faults } = currentPlayback.value!;
    const past = faults.filter((entry) => entry.at <= at).map((entry) => entry.fault);
    return loadSetup(
      { ...setting, faults: [...past, { at: `${formatForInput(at)}s`, ...fault }] },
      currentPlayback.value,
      at,
    );
  });
}

/**
 * Sets a control and plays the changed design. While a slider moves, only its latest value is played, and compared with
 * the `baseline` it started from.
 */
export function changeDesignControlAndReplay(
  name: string,
  value: string,
  baseline?: ExperimentPlayback,
  onProblem: (error: EngineError) => void = showError,
): Promise<void> {
  pendingDesignControlValues.value = { ...pendingDesignControlValues.value, [name]: value };
  const isLatest = () => pendingDesignControlValues.value[name] === value;
  return enqueue(async () => {
    if (!isLatest()) return;
    try {
      const { setting, drill } = currentPlayback.value!;
      const { scenario, dropped } = await quickCallEngineWorker.call(
        "applyControlToScenarioText",
        setting.scenario,
        setting.service,
        drill,
        name,
        value,
      );
      await loadSetup({ ...setting, scenario }, baseline ?? currentPlayback.value);
      userNoticeMessage.value =
        dropped.length > 0 ? `Removed settings that do not apply to this design: ${dropped.join(", ")}.` : "";
    } catch (error) {
      onProblem(error as EngineError);
    } finally {
      if (isLatest()) pendingDesignControlValues.value = { ...pendingDesignControlValues.value, [name]: undefined };
    }
  });
}

export function swapWithPreviousPlayback(): void {
  batch(() => {
    [currentPlayback.value, previousPlayback.value] = [previousPlayback.value, currentPlayback.value];
  });
}

export const captureSimulation = (): ShareLinkState => ({
  setting: currentPlayback.value!.setting,
  before: previousPlayback.value?.setting,
  moment: playbackTime.value,
});

/** The setup of a link whose scenario has an error, such as a value that is ambiguous. */
export const refusedSetup = signal<{ readonly setting: PlaybackScenarioAndFaults; readonly message: string }>();

/** Plays a link's setup from the start, or keeps it for the user to correct. */
async function loadOrKeepSetup(setting: PlaybackScenarioAndFaults, other?: ExperimentPlayback): Promise<void> {
  try {
    await loadSetup(setting, other, 0);
    refusedSetup.value = undefined;
  } catch (error) {
    if (!(error instanceof EngineError && error.problems.length > 0)) throw error;
    refusedSetup.value = { setting, message: error.message };
  }
}

export function correctRefusedSetup(): Promise<void> {
  const { setting } = refusedSetup.value!;
  return enqueue(() => loadOrKeepSetup(setting));
}

/** Restores the playback that a link has, if any. If nothing is displayed after that, it plays `fallback`. */
export const restoreSimulation = (
  load: () => Promise<ShareLinkState>,
  fallback: PlaybackScenarioAndFaults,
): Promise<void> =>
  enqueue(async () => {
    try {
      const { setting, before, moment } = await load();
      if (!setting) return;
      // An error in the earlier setup only costs the comparison with it.
      const other = before && (await quickCallEngineWorker.call("simulateExperimentPlayback", before).catch(showError));
      await loadOrKeepSetup(setting, other ?? undefined);
      if (moment !== undefined && !refusedSetup.value) seekPlayback(moment);
    } finally {
      if (!currentPlayback.value) await loadSetup(fallback, undefined, 0);
    }
  });

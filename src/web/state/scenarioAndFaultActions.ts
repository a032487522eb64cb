// The user's actions in Simulate. Each is a queued change.
import { signal } from "@preact/signals";
import { formatForInput } from "../../input/units/parseNumber.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { ComparedCluster } from "../engine/jobs/compare.js";
import type { EngineError } from "../engineWorker.js";
import type { PlaybackScenarioAndFaults, ScheduledFault } from "../shareLink.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { enqueueAction, quickCallEngineWorker, showError } from "./changeQueue.js";
import { currentPlayback, playbackTime, previousPlayback, seekPlayback } from "./playbackState.js";
import { changeDesign, display, isPlayed, load, loadOrRefuse, openedSetupCount, simulate } from "./playedDesign.js";

/** Control values that the playback does not reflect yet. */
export const pendingDesignControlValues = signal<Readonly<Record<string, string | undefined>>>({});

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

/** Plays a setup from the start, with nothing to compare it to. Another scenario than the one on display is a preview. */
export const playScenarioFromStart = (setting: PlaybackScenarioAndFaults): Promise<void> =>
  enqueueAction(async () => {
    const { scenario, ...faults } = setting;
    if (isPlayed(scenario)) display(await simulate(setting), undefined, 0);
    else await load(scenario, faults);
    openedSetupCount.value++;
  });

export const playOwnDesign = (): Promise<void> =>
  enqueueAction(async () => {
    await loadOrRefuse(undefined, {});
    openedSetupCount.value++;
  });

/**
 * Makes a scenario from the user's files the design of the question.
 * @param isChange true to play it next to the one on display.
 */
export const adoptScenario = (scenario: string, isChange = false): Promise<void> =>
  enqueueAction(async () => {
    const other = isChange ? currentPlayback.value : undefined;
    await changeDesign({ ...other?.setting, scenario }, other, 0, { scenario, preview: scenario });
    openedSetupCount.value++;
  });

/** Plays from the start what `change` makes of the faults that are current when its turn comes. */
export const changeSetupAndReplay = (
  change: (setting: PlaybackScenarioAndFaults) => PlaybackScenarioAndFaults,
): Promise<void> =>
  enqueueAction(async () => display(await simulate(change(currentPlayback.value!.setting)), undefined, 0));

/** Applies a hand-edited scenario. Faults in the text take precedence over those injected on the page. */
export const applyScenarioText = (scenario: string): Promise<void> =>
  enqueueAction(() => {
    const { service, faults, outage } = currentPlayback.value!.setting;
    return changeDesign(
      { scenario, service, outage, faults: /\bexperiment"?:/i.test(scenario) ? undefined : faults },
      currentPlayback.value,
      0,
    );
  });

/** Injects a fault at the current playback time, replacing all later faults. */
export function injectFaultNow(fault: Omit<ScheduledFault, "at">): Promise<void> {
  // Use the next millisecond, so that what has just happened stays in the past.
  const at = Math.floor(playbackTime.value * 1000 + 1.5) / 1000;
  return enqueueAction(async () => {
    const { setting, faults } = currentPlayback.value!;
    const past = faults.filter((entry) => entry.at <= at).map((entry) => entry.fault);
    const injected = { at: `${formatForInput(at)}s`, ...fault };
    display(await simulate({ ...setting, faults: [...past, injected] }), currentPlayback.value, at);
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
  return enqueueAction(async () => {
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
      await changeDesign({ ...setting, scenario }, baseline ?? currentPlayback.value);
      userNoticeMessage.value =
        dropped.length > 0 ? `Removed settings that do not apply to this design: ${dropped.join(", ")}.` : "";
    } catch (error) {
      onProblem(error as EngineError);
    } finally {
      if (isLatest()) pendingDesignControlValues.value = { ...pendingDesignControlValues.value, [name]: undefined };
    }
  });
}

/** Goes back to the setup before the last change, which then stands beside it. */
export const swapWithPreviousPlayback = (): Promise<void> =>
  enqueueAction(async () => {
    const now = currentPlayback.value!;
    const old = previousPlayback.value!;
    const moment = playbackTime.value;
    if (old.setting.scenario === now.setting.scenario) display(old, now);
    else await changeDesign(old.setting, now);
    seekPlayback(moment);
  });

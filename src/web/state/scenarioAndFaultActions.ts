// What Simulate plays. A change of its design is a change of the question.
import { batch, effect, signal, untracked } from "@preact/signals";
import { formatForInput } from "../../input/units/parseNumber.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { FirstScreen } from "../engine/firstScreen.js";
import type { ComparedCluster } from "../engine/jobs/compare.js";
import { EngineError } from "../engineWorker.js";
import { isExampleScenario } from "../examples.js";
import type { PlaybackScenarioAndFaults, ScheduledFault, ShareLinkState } from "../shareLink.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { enqueue, enqueueAction, quickCallEngineWorker, showError } from "./changeQueue.js";
import { ignoreQuickEstimateFailure, metricsByScenario, storeScenarioMetrics } from "./longRunMetrics.js";
import {
  currentPlayback,
  playbackTime,
  playbackTimeScale,
  previousPlayback,
  seekPlayback,
  startPlaybackAt,
} from "./playbackState.js";
import { commit, commitText, question } from "./question.js";
import { refusedText } from "./refusedText.js";

/** The scenario that is played in place of the question's design, such as an example. Changing it makes it that design. */
export const preview = signal<string>();
/** The preview that the user has asked for. Without one, an example is played only until the question has a design. */
let chosenPreview: string | undefined;
/** The scenario that was last given to play, before it got the question's targets and prices. */
export const givenScenario = signal<string>();
export const hasOwnDesign = signal(false);

/** The question that the playback is for. */
let playedQuestion: string | undefined;

/** Control values that the playback does not reflect yet. */
export const pendingDesignControlValues = signal<Readonly<Record<string, string | undefined>>>({});

/** With more clusters, even the first estimate of a stack would hold up the quick calls, and is left to another worker. */
const MAX_QUICK_CLUSTERS = 8;

/** @throws EngineError */
async function simulate(setting: PlaybackScenarioAndFaults): Promise<ExperimentPlayback> {
  const play = await quickCallEngineWorker.call("simulateExperimentPlayback", setting);
  if (!play)
    throw new EngineError("This scenario has no design to simulate. Enter it under Question and command in Decide.");
  return play;
}

/** Displays a playback next to another, and plays it from `from` or else from shortly before its last fault. */
function display(play: ExperimentPlayback, other: ExperimentPlayback | undefined, from?: number): void {
  if (refusedText.value?.isOfDesign) refusedText.value = undefined;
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

type Faults = Omit<PlaybackScenarioAndFaults, "scenario">;

/**
 * Plays another scenario with the question's targets and prices or, without one, the question's design.
 * @param played the text to keep for that design.
 */
async function load(
  shown: string | undefined,
  faults: Faults,
  other?: ExperimentPlayback,
  played?: string,
): Promise<void> {
  const text = question.value;
  const found = await quickCallEngineWorker.call("findPlayed", text, shown, played);
  const hasOwn = found.preview === undefined || (await quickCallEngineWorker.call("hasDesign", text));
  const play = await simulate({ ...faults, scenario: found.scenario });
  playedQuestion = text;
  chosenPreview = shown;
  batch(() => {
    preview.value = found.preview;
    givenScenario.value = shown ?? found.scenario;
    hasOwnDesign.value = hasOwn;
    display(play, other, 0);
  });
}

/** Does the same, or offers the text that has an error for correction. */
async function loadOrRefuse(...args: Parameters<typeof load>): Promise<void> {
  const [shown, faults, other] = args;
  try {
    await load(...args);
  } catch (error) {
    if (!(error instanceof EngineError)) throw error;
    playedQuestion = question.value;
    chosenPreview = shown;
    const isOfPreview = shown !== undefined && !(await simulate({ scenario: shown }).catch(() => false));
    refusedText.value = {
      text: isOfPreview ? shown : question.value,
      message: error.message,
      isOfDesign: true,
      async retry(text) {
        if (!isOfPreview) await commitText(text);
        await loadOrRefuse(isOfPreview ? text : shown, faults, other);
      },
    };
  }
}

// Simulate follows what other tabs have changed once it is shown, since it plays every change.
effect(() => {
  const text = question.value;
  if (activeTab.value !== "simulate" || playedQuestion === undefined || text === playedQuestion) return;
  untracked(() =>
    enqueue(async () => {
      if (question.value === playedQuestion) return;
      const { scenario, ...faults } = currentPlayback.value?.setting ?? {};
      await loadOrRefuse(chosenPreview, faults, undefined, scenario);
    }),
  );
});

/**
 * Writes a changed design into the question, and plays it next to another playback.
 * @param before the scenario that the change was made to.
 * @throws EngineError
 */
async function changeDesign(
  { scenario: after, ...faults }: PlaybackScenarioAndFaults,
  other: ExperimentPlayback | undefined,
  from?: number,
  before = { scenario: currentPlayback.value!.setting.scenario, preview: preview.value },
): Promise<void> {
  // The errors of a text are reported at its own lines.
  const given = await simulate({ ...faults, scenario: after });
  const change = { before: before.scenario, after, preview: before.preview };
  const written = await quickCallEngineWorker.call("writeDesign", question.value, change);
  const play = written.scenario === after ? given : await simulate({ ...faults, scenario: written.scenario });
  playedQuestion = written.question;
  chosenPreview = undefined;
  await commit(written);
  batch(() => {
    preview.value = undefined;
    givenScenario.value = after;
    hasOwnDesign.value = true;
    display(play, other, from);
  });
}

/** Displays the results that the build computed, and then starts the engine, which completes the playback. */
export function showFirstScreen({ play, metrics }: FirstScreen): void {
  storeScenarioMetrics(play.setting.scenario, metrics);
  currentPlayback.value = play;
  preview.value = play.setting.scenario;
  playedQuestion = "";
  startPlaybackAt(0);
  // Start the worker once the page is drawn, so that it is ready for the first change.
  setTimeout(() => quickCallEngineWorker.call("ping").catch(showError));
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

/** Plays a setup from the start, with nothing to compare it to. Another scenario than the one on display is a preview. */
export const playScenarioFromStart = (setting: PlaybackScenarioAndFaults): Promise<void> =>
  enqueueAction(async () => {
    const { scenario, ...faults } = setting;
    const isShown = scenario === currentPlayback.value?.setting.scenario && playedQuestion === question.value;
    if (isShown && !refusedText.value) display(await simulate(setting), undefined, 0);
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

/** Plays the scenario that `write` returns, if any, beside the present one and with the same faults. */
export const rewriteScenario = (write: () => Promise<string | undefined>): Promise<void> =>
  enqueueAction(async () => {
    const scenario = await write();
    if (scenario) await changeDesign({ ...currentPlayback.value!.setting, scenario }, currentPlayback.value);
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
    const { scenario, ...faults } = old.setting;
    if (scenario === now.setting.scenario) display(old, now);
    else if (isExampleScenario(scenario)) await load(scenario, faults, now);
    else await changeDesign(old.setting, now);
    seekPlayback(moment);
  });

type SimulationState = Pick<ShareLinkState, "setting" | "before" | "moment">;

export function captureSimulation(): SimulationState {
  const setting = currentPlayback.value?.setting;
  if (!setting) return {};
  // Another tab has changed the question, which then decides what is played.
  if (playedQuestion !== question.value && chosenPreview === undefined) return {};
  return {
    setting: { ...setting, scenario: preview.value ?? setting.scenario },
    before: previousPlayback.value?.setting,
    moment: playbackTime.value,
  };
}

/** Plays what was on display for the present question, or else its design. Only a queued change may call it. */
export async function restoreSimulation({ setting, before, moment }: SimulationState): Promise<void> {
  const { scenario, ...faults } = setting ?? {};
  const isOwn = scenario === undefined || (await quickCallEngineWorker.call("isDesignOf", question.value, scenario));
  // An error in the earlier setup only costs the comparison with it.
  const other = before && (await simulate(before).catch(showError));
  await loadOrRefuse(isOwn ? undefined : scenario, faults, other ?? undefined, scenario);
  openedSetupCount.value++;
  if (moment !== undefined && !refusedText.value) seekPlayback(moment);
}

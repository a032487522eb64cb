// What Simulate plays: the question's design, or a preview. A change of the design is a change of the question.
import { batch, effect, signal, untracked } from "@preact/signals";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { FirstScreen } from "../engine/firstScreen.js";
import { EngineError } from "../engineWorker.js";
import { isExampleScenario } from "../examples.js";
import type { PlaybackScenarioAndFaults, ShareLinkState } from "../shareLink.js";
import { activeTab } from "./activeTab.js";
import { enqueue, quickCallEngineWorker, showError } from "./changeQueue.js";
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

/** Counts the setups that have replaced the one before, as opposed to changing it. */
export const openedSetupCount = signal(0);

/** With more clusters, even the first estimate of a stack would hold up the quick calls, and is left to another worker. */
const MAX_QUICK_CLUSTERS = 8;

/** @throws EngineError */
export async function simulate(setting: PlaybackScenarioAndFaults): Promise<ExperimentPlayback> {
  const play = await quickCallEngineWorker.call("simulateExperimentPlayback", setting);
  if (!play)
    throw new EngineError("This scenario has no design to simulate. Enter it under Question and command in Decide.");
  return play;
}

/** Displays a playback next to another, and plays it from `from` or else from shortly before its last fault. */
export function display(play: ExperimentPlayback, other: ExperimentPlayback | undefined, from?: number): void {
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
export async function load(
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
export async function loadOrRefuse(...args: Parameters<typeof load>): Promise<void> {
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

/** A change drops the targets and the price of an example, so it is compared with the example without them. */
async function omitExampleTargets(play: ExperimentPlayback): Promise<ExperimentPlayback> {
  const { scenario } = play.setting;
  if (!isExampleScenario(scenario)) return play;
  const bare = await quickCallEngineWorker.call("writeDesign", "", {
    before: scenario,
    after: scenario,
    preview: scenario,
  });
  return simulate({ ...play.setting, scenario: bare.scenario });
}

/**
 * Writes a changed design into the question, and plays it next to another playback.
 * @param before the scenario that the change was made to.
 * @throws EngineError
 */
export async function changeDesign(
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
  const beside = other && (await omitExampleTargets(other));
  playedQuestion = written.question;
  chosenPreview = undefined;
  await commit(written);
  batch(() => {
    preview.value = undefined;
    givenScenario.value = after;
    hasOwnDesign.value = true;
    display(play, beside, from);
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

/** Whether a scenario is the one on display, for the present question. */
export const isPlayed = (scenario: string): boolean =>
  scenario === currentPlayback.value?.setting.scenario && playedQuestion === question.value && !refusedText.value;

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

// The user's own values for the defaults that Simulate's answer names. They are written into its scenario.
import { computed, effect, signal } from "@preact/signals";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import type { EngineError } from "../engineWorker.js";
import type { EditableForm, Form } from "../forms/field.js";
import { enqueueAction, quickCallEngineWorker, toProblems } from "./changeQueue.js";
import { currentPlayback } from "./playbackState.js";
import { changeDesign, givenScenario, preview } from "./playedDesign.js";

const values = signal<Form>({});
export const simulatedDefaults: EditableForm = {
  get value() {
    return values.value;
  },
  edit(entered) {
    values.value = { ...values.value, ...entered };
  },
};
export const simulatedDefaultProblems = signal<readonly Problem[]>([]);
/** The scenario without those values, so that clearing a field brings its default back. */
export const baseScenario = signal("");
/** The preview that it was, if any. */
let basePreview: string | undefined;
let writtenScenario: string | undefined;

const playedScenario = computed(() => currentPlayback.value?.setting.scenario ?? "");

// After any other change, the values are simply part of the scenario.
effect(() => {
  const scenario = playedScenario.value;
  if (writtenScenario !== undefined && givenScenario.peek() === writtenScenario) return;
  writtenScenario = undefined;
  baseScenario.value = scenario;
  basePreview = preview.peek();
  values.value = {};
  simulatedDefaultProblems.value = [];
});

export const applySimulatedDefaults = (): Promise<void> =>
  enqueueAction(async () => {
    simulatedDefaultProblems.value = [];
    const before = { scenario: writtenScenario ?? baseScenario.value, preview: basePreview };
    try {
      writtenScenario = await quickCallEngineWorker.call("writeStatedDefaults", baseScenario.value, values.value);
      const play = currentPlayback.value!;
      await changeDesign({ ...play.setting, scenario: writtenScenario }, play, undefined, before);
    } catch (error) {
      simulatedDefaultProblems.value = toProblems(error as EngineError);
    }
  });

// The user's own values for the defaults that Simulate's answer names. They are written into its scenario.
import { effect, signal } from "@preact/signals";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import type { EngineError } from "../engineWorker.js";
import type { Form } from "../forms/field.js";
import { currentPlayback } from "./playbackState.js";
import { quickCallEngineWorker, rewriteScenario } from "./scenarioAndFaultActions.js";

export const simulatedDefaults = signal<Form>({});
export const simulatedDefaultProblems = signal<readonly Problem[]>([]);
/** The scenario without those values, so that clearing a field brings its default back. */
export const baseScenario = signal("");
let writtenScenario: string | undefined;

// After any other change, the values are simply part of the scenario.
effect(() => {
  const scenario = currentPlayback.value?.setting.scenario ?? "";
  if (scenario === writtenScenario) return;
  writtenScenario = scenario;
  baseScenario.value = scenario;
  simulatedDefaults.value = {};
  simulatedDefaultProblems.value = [];
});

export const applySimulatedDefaults = (): Promise<void> =>
  rewriteScenario(async () => {
    simulatedDefaultProblems.value = [];
    try {
      writtenScenario = await quickCallEngineWorker.call(
        "writeStatedDefaults",
        baseScenario.value,
        simulatedDefaults.value,
      );
      return writtenScenario;
    } catch (error) {
      const { problems, message } = error as EngineError;
      simulatedDefaultProblems.value = problems?.length ? problems : [{ file: "", path: "", message }];
      return undefined;
    }
  });

// The build runs this module, so that the page shows its first example without waiting for the engine to start.
import { EXAMPLES } from "../examples.js";
import { computeDisplayedMetrics, QUICK_ESTIMATE_RUN_OPTIONS } from "./availabilityMetrics.js";
import { simulateExperimentPlayback } from "./experimentPlayback.js";

/** Computes the playback and the first estimate of the example that the page starts with. */
export function computeFirstScreen() {
  const { setting } = EXAMPLES[0];
  return {
    play: simulateExperimentPlayback(setting)!,
    metrics: computeDisplayedMetrics(setting.scenario, QUICK_ESTIMATE_RUN_OPTIONS),
  };
}

export type FirstScreen = ReturnType<typeof computeFirstScreen>;

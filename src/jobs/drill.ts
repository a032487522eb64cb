// Injects one fault into a cluster or a platform: `hasim drill`, and the library's `ask`.

import { createInputError } from "../input/diagnostics/inputError.js";
import type { ChaosExperimentResult, PlatformDrillResult } from "../results/drillResult.js";
import type { Scenario } from "../scenario/resolvedScenarioTypes.js";
import { simulateChaosExperiment } from "../study/drill/simulateExperiment.js";
import { simulatePlatformDrill } from "../study/drill/simulatePlatformDrill.js";
import type { ProgressCallback } from "../study/method/solverRunOptions.js";
import type { JobOutcome } from "./jobOutcome.js";
import type { DrillRequest } from "./question/drillRequest.js";
import { parsePlatformDrill } from "./question/drillRequest.js";
import { resolveDrilledCluster } from "./question/statedScenario.js";

/** What the front ends do differently. */
interface DrillJobOptions {
  readonly progress?: ProgressCallback;
  /** Sees the scenario of a platform before it is drilled. */
  readonly inspect?: (scenario: Scenario) => void;
}

/**
 * Simulates a drill. Its targets are met if its thresholds pass.
 * @throws InputError
 */
export function drillJob(
  request: DrillRequest,
  options: DrillJobOptions = {},
): JobOutcome<"drill", ChaosExperimentResult | PlatformDrillResult> {
  const result = (request.onCluster ? drillCluster : drillPlatform)(request, options);
  return { kind: "drill", result, areTargetsMet: result.passed };
}

function drillCluster(request: DrillRequest, { progress }: DrillJobOptions): ChaosExperimentResult {
  const { scenario, design } = resolveDrilledCluster(request.scenario, request.overrides);
  return simulateChaosExperiment(scenario, design, scenario.experiment!, undefined, progress);
}

function drillPlatform(request: DrillRequest, { progress, inspect }: DrillJobOptions): PlatformDrillResult {
  const { file } = request.scenario;
  const scenario = parsePlatformDrill(request);
  if (!scenario.drill)
    throw createInputError(
      file ?? "drill",
      "has nothing to drill; add a `drill`, `experiment` or `platform` section",
      "drill: {platform: etcd, fault: kill}",
    );
  inspect?.(scenario);
  try {
    return simulatePlatformDrill(scenario, scenario.drill, undefined, progress);
  } catch (error) {
    if (error instanceof RangeError) throw createInputError(file ?? "--set", error.message);
    throw error;
  }
}

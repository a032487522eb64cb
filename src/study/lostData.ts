import type { Design } from "../architectures/architecture.js";
import type { Figures } from "../metrics/figures.js";
import { rpoResult } from "../objectives/loss/rpoResult.js";
import type { Losing } from "../objectives/objective.js";
import type { RpoResult } from "../objectives/results.js";
import { classesIn } from "../objectives/verdict.js";
import type { Scenario } from "../scenario/scenario.js";
import { checkpointAge } from "./work/checkpoints/interrupted.js";

/** Collects how often a design loses data and, for a job, how much. */
const losingOf = (
  { spec }: Pick<Scenario, "spec">,
  { model }: Design,
  { incidents, dataLosses, splitBrain }: Pick<Figures, "incidents" | "dataLosses" | "splitBrain">,
): Losing => ({
  incidents,
  dataLosses,
  splits: splitBrain.incidentsPerYear,
  interrupted: checkpointAge(spec.checkpoints, model),
});

/** Evaluates the recovery point (RPO) of a design from its metrics. */
export const rpoOf = (scenario: Scenario, design: Design, figures: Figures, onlyVerdict = false): RpoResult | null =>
  rpoResult(
    { ...scenario, onlyVerdict },
    design.recoveryPoint,
    losingOf(scenario, design, figures),
    classesIn(design.model),
  );

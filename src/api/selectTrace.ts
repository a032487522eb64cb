import { findClosestMatch } from "../input/diagnostics/didYouMean.js";
import { createInputError } from "../input/diagnostics/inputError.js";
import type { TraceSelection } from "../report/drill/traceText.js";
import type { ScenarioWithDesign } from "../study/design/scenarioWithDesign.js";
import {
  findFirstFailover,
  listModelOutageCauses,
  type OutageTraceSelector,
  type SimulationEventTrace,
  traceExperimentTrial,
  traceOutage,
} from "../study/drill/traceTrialOrOutage.js";

/** The outage or trial that a user asks for. */
interface TraceRequest extends Omit<OutageTraceSelector, "outage"> {
  readonly outage?: OutageTraceSelector["outage"] | undefined;
  /** If nothing is selected, whether to trace the first failover instead of the first outage. */
  readonly prefersFailover: boolean;
}

/**
 * Traces a trial of a scenario's experiment or, if it has none, one simulated outage.
 * @throws InputError if there is no such outage.
 */
export function selectTrace(
  { scenario, design }: ScenarioWithDesign,
  { replication, outage, origin, prefersFailover }: TraceRequest,
): { trace: SimulationEventTrace; selection?: TraceSelection } {
  if (scenario.experiment) {
    if (outage !== undefined)
      throw createInputError(
        "--outage",
        "does not apply to an experiment, which is traced in full; select a trial instead",
        "--run 2",
      );
    return { trace: traceExperimentTrial(scenario, design, scenario.experiment, replication) };
  }
  const origins = listModelOutageCauses(design.model);
  if (origin !== undefined && !origins.includes(origin))
    throw createInputError(
      "--cause",
      `"${origin}" is not one of ${origins.join(", ")}`,
      findClosestMatch(origin, origins),
    );
  const isSelected = (replication ?? outage ?? origin) !== undefined;
  const failover = prefersFailover && !isSelected ? findFirstFailover(scenario, design) : null;
  const trace = traceOutage(scenario, design, failover ?? { replication, outage: outage ?? 1, origin });
  if (trace) return { trace, selection: { isFirstFailover: failover !== null, origin, origins } };
  const where = replication === undefined ? "in any run that was searched" : `in run ${replication}`;
  const which = outage === "longest" ? "" : ` ${outage ?? 1}`;
  throw createInputError(
    "--outage",
    `there is no outage${which} ${where}; choose an earlier outage or --outage longest, or simulate a longer period`,
    "--years 100",
  );
}

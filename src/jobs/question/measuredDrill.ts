import type { LoadTestLog } from "../../importers/loadTests/logReader.js";
import { catchUnparsable, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { createInputError, InputError } from "../../input/diagnostics/inputError.js";
import type { ChaosExperimentResult } from "../../results/drillResult.js";
import { compareDrillWithLog } from "../../study/measuredDrill/compareWithPrediction.js";
import type { ProgressCallback } from "../../study/method/solverRunOptions.js";
import type { DrillRequest } from "./drillRequest.js";
import type { Flags } from "./flagValues.js";
import { listRepeatedFlagValues } from "./flagValues.js";
import { resolveDrilledCluster } from "./statedScenario.js";

/** The flags that describe the request log of a real drill. */
export const MEASURED_FLAG_NAMES = ["measured", "fault-at", "time-unit", "latency-unit"];

/** An experiment that waits for the request log of a real drill. */
interface MeasuredDrill {
  readonly logFile: string;
  /** The roles of the log's columns, as in `--columns`. */
  readonly columns: string;
  /** @throws InputError */
  judge(log: LoadTestLog, progress?: ProgressCallback): ChaosExperimentResult;
}

/**
 * Checks an experiment before its log is read, which may take long. Returns undefined if the flags name no log.
 * @throws InputError
 */
export function prepareMeasuredDrill(request: DrillRequest, flags: Flags): MeasuredDrill | undefined {
  const given = MEASURED_FLAG_NAMES.find((name) => flags[name] !== undefined);
  if (given === undefined) return undefined;
  const [logFile, faultAt, timeUnit, latencyUnit] = MEASURED_FLAG_NAMES.map((name) =>
    listRepeatedFlagValues(flags[name]).at(-1),
  );
  if (!logFile) throw createInputError(`--${given}`, "needs the request log of a real drill", "--measured log.csv");
  if (listRepeatedFlagValues(flags.measured).length > 1)
    throw createInputError("--measured", "takes one file; join logs of the same format with cat");
  if (!request.hasExperiment || request.scenario.file === undefined)
    throw createInputError(
      "--measured",
      "needs a scenario with an experiment section, which says when the fault happened",
      "experiment: {lasts: 5min, faults: [{at: 30s, kind: shutdown, for: 1min}]}",
    );
  const { scenario, design } = resolveDrilledCluster(request.scenario, request.overrides);
  return {
    logFile,
    columns: listRepeatedFlagValues(flags.columns).join(),
    judge(log, progress) {
      const result = catchUnparsable(() =>
        compareDrillWithLog(scenario, design, scenario.experiment!, log, { faultAt, timeUnit, latencyUnit }, progress),
      );
      if (result instanceof UnparsableFileError) throw new InputError([result.problem]);
      return result;
    },
  };
}

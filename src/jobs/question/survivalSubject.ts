import { createInputError } from "../../input/diagnostics/inputError.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { inferDesign } from "../../scenario/impliedDesign.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import type { DrillQuestion } from "./drillRequest.js";
import type { Flags } from "./flagValues.js";
import { listRepeatedFlagValues } from "./flagValues.js";
import type { StatedScenario } from "./statedScenario.js";
import { peekStatedScenario, resolveDrilledCluster } from "./statedScenario.js";

/** Whether the flags ask for every fault. */
export const drillsAllFaults = ({ fault }: Flags): boolean =>
  listRepeatedFlagValues(fault).some((name) => /^all$/i.test(name.trim()));

const ONE_FAULT_FLAGS = ["for", "trials", "threshold", "measured", "junit", "evidence", "history", "shard", "report"];

/**
 * Builds the cluster that is put through every fault.
 * @throws InputError
 */
export function resolveSurvivalSubject({ scenario, flags, readOverrides }: DrillQuestion): ScenarioWithDesign {
  const stray = ONE_FAULT_FLAGS.find((flag) => flags[flag] !== undefined);
  if (stray)
    throw createInputError(
      `--${stray}`,
      `applies to the drill of one fault, and not to --fault all; remove it${stray === "report" ? ", or draw the table with --chart" : ""}`,
    );
  if (listRepeatedFlagValues(flags.fault).length > 1)
    throw createInputError("--fault", "all cannot be combined with another fault; keep one of them");
  return resolveDrilledCluster(scenario, { ...inferDrilledDesign(scenario), ...readOverrides() });
}

/** Gives a scenario that has only a `drill:` section the usual cluster of its platform. */
function inferDrilledDesign(scenario: StatedScenario): ScenarioOverrides {
  const { drill, architecture, stack, nodes } = Object(peekStatedScenario(scenario));
  if (drill?.platform === undefined || (architecture ?? stack) !== undefined) return {};
  const platform = { name: drill.platform, settings: drill.settings };
  return { platform: JSON.stringify(platform), ...inferDesign({ platform, nodes }, () => undefined) };
}

import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { flagValueToYaml } from "../../scenario/overrides/flagNotation.js";
import type { Flags } from "./flagValues.js";
import { camelCase, listRepeatedFlagValues, parseSetFlagOverrides } from "./flagValues.js";

/** The scenario field that each flag of a platform drill sets. */
export const PLATFORM_DRILL_FIELDS: Readonly<Record<string, string>> = {
  platform: "drill.platform",
  for: "drill.for",
  nodes: "nodes",
  rto: "objectives.rto",
  rpo: "objectives.rpo",
  compliance: "objectives.compliance",
  "rto-at": "objectives.rtoAt",
  seed: "seed",
  "failover-time": "failover",
  "failover-success": "coverage",
  "start-time": "startTime",
  "restart-time": "restartTime",
};

/**
 * Converts the flags of the drill of a platform to overrides.
 * @throws InputError
 */
export function readPlatformDrillOverrides(flags: Flags): ScenarioOverrides {
  const overrides: Record<string, string> = {};
  for (const [flag, field] of Object.entries(PLATFORM_DRILL_FIELDS)) {
    const value = listRepeatedFlagValues(flags[flag]).at(-1);
    if (value !== undefined) overrides[field] = flagValueToYaml(field, value);
  }
  Object.assign(overrides, faultOverrides(listRepeatedFlagValues(flags.fault)));
  return { ...overrides, ...parseSetFlagOverrides(flags.set, "drill.settings"), ...readTrialOverrides(flags, "drill") };
}

/**
 * Converts `--fault` values to overrides. Later faults can target members: `kill:sentinel-3@10s+90s` starts at 10 s and
 * lasts 90 s.
 */
function faultOverrides(specs: readonly string[]): Record<string, string> {
  const [only, ...more] = specs;
  if (only === undefined) return {};
  // Fault names use dashes on the command line: dcs-cut.
  if (more.length === 0 && !/[:@+]/.test(only)) return { "drill.fault": camelCase(only) };
  return { "drill.faults": JSON.stringify(specs.map(parseFault)) };
}

function parseFault(text: string): Record<string, string> {
  const parts = /^([\w-]+)(?::([\w-]+))?(?:@([^+@]+))?(?:\+([^+@]+))?$/.exec(text);
  if (!parts)
    throw createInputError(
      "--fault",
      `${quoteValueForMessage(text)} is not a fault; write KIND[:MEMBER][@START][+DURATION]`,
      "kill:sentinel-3@10s+90s",
    );
  const [, kind, target, at, lasts] = parts;
  return {
    kind: camelCase(kind!),
    ...(target !== undefined && { target }),
    ...(at !== undefined && { at }),
    ...(lasts !== undefined && { for: lasts }),
  };
}

/** Converts `--trials` and `--threshold` to overrides, for a platform drill or a cluster experiment. */
export function readTrialOverrides(flags: Flags, block: "drill" | "experiment"): ScenarioOverrides {
  const trials = listRepeatedFlagValues(flags.trials).at(-1);
  const thresholds = listRepeatedFlagValues(flags.threshold);
  return {
    ...(trials !== undefined && { [`${block}.trials`]: trials }),
    ...(thresholds.length > 0 && { [`${block}.thresholds`]: JSON.stringify(thresholds) }),
  };
}

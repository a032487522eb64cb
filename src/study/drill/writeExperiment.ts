import { formatNodeName } from "../../cluster/trace/traceEvent.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { DAY, HOUR, MINUTE } from "../../input/units/timeConstants.js";
import type { SurvivalRow } from "../../results/survivalResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { SingleFault } from "./prepareSingleFault.js";

const LEAD_TIME = MINUTE;

const MARGIN = 10 * MINUTE;

/** Returns the seconds from the first fault until the last one has ended, and the cluster has had time to react. */
export function findExperimentLength(faults: readonly SingleFault[]): number {
  const { at = 0, lasts = 0 } = faults.at(-1)!;
  return at + lasts + MARGIN;
}

/** Writes faults as the `experiment:` section of a scenario. */
export function writeExperiment(
  { spec }: Scenario,
  faults: readonly SingleFault[],
): NonNullable<SurvivalRow["experiment"]> {
  const write = (seconds: number): string =>
    seconds % DAY === 0
      ? `${seconds / DAY}d`
      : seconds > HOUR && seconds < DAY && seconds % MINUTE === 0
        ? formatDuration(seconds)
        : seconds % MINUTE === 0
          ? `${seconds / MINUTE}min`
          : `${formatForInput(seconds)}s`;
  return {
    faults: faults.map(
      ({ at = 0, kind, whom, part, cutDomains, domains = cutDomains, lasts, clients, unplugged, destroys }) => ({
        at: write(LEAD_TIME + at),
        kind,
        target:
          part ??
          (domains
            ? `zone:${spec.sites![domains[0]!]!.name}`
            : typeof whom === "string"
              ? whom
              : whom.map(formatNodeName)),
        ...(lasts !== undefined && { for: write(lasts) }),
        ...(clients && { clients }),
        ...(unplugged && { unplugged }),
        ...(destroys && { destroys }),
      }),
    ),
    lasts: write(LEAD_TIME + findExperimentLength(faults)),
  };
}

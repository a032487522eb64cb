import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatInteger, formatNumber } from "../../input/format/numbers.js";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/timeConstants.js";
import type { Estimate, RunResult } from "../../results/runResult.js";
import { heading, paragraph, type Section, table } from "../format/document.js";
import { POINT_FORMATTERS } from "../format/metricRows.js";

const formatLongTime = (seconds: number): string =>
  seconds < 2 * YEAR ? formatRoughDuration(seconds) : `${formatNumber(seconds / YEAR, 2)} years`;

/** Builds the chance of data loss and the MTTDL of a scenario with `storage.count`: in any group, and in one. */
export function buildStorageGroupsSection({ storageGroups, figures }: RunResult): Section {
  if (!storageGroups || !(figures.missionDataLoss ?? figures.timeToDataLoss)) return [];
  const { count, horizon, each } = storageGroups;
  const row = (label: string, key: keyof typeof each, format: (estimate: Estimate) => string, suffix = "") => {
    const any = figures[key];
    const one = each[key];
    return any ? [[label, format(any) + suffix + (count > 1 && one ? ` (${format(one)} for one group)` : "")]] : [];
  };
  const groups = formatInteger(count);
  return [
    heading(count === 1 ? "Data loss in storage" : `Data loss in any of ${groups} storage groups`),
    table([
      ...row("Chance", "missionDataLoss", POINT_FORMATTERS.chance, ` in ${formatDuration(horizon)}`),
      ...row("Mean time (MTTDL)", "timeToDataLoss", (time) => formatPointEstimate(time, formatLongTime)),
    ]),
    ...(count === 1
      ? []
      : [
          paragraph(
            `The groups are assumed to fail independently. The service counts as down while any of the ${groups} is unavailable.`,
            { indent: 2 },
          ),
        ]),
  ];
}

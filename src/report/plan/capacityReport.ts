import { formatAvailabilityEstimate } from "../../input/format/estimates.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import type { CapacityPlanResult } from "../../results/capacityResultSchema.js";
import {
  buildAssumptionsTable,
  createReportListBlocks,
  createReportTableBlock,
  type ReportDocument,
} from "../html/reportDocument.js";
import {
  describeZoneLossOptions,
  formatCapacityHeadline,
  LOAD_SHARING_EXPLANATIONS,
  listCapacityGrowthRows,
} from "./capacityText.js";

/** Builds the report document for `hasim capacity`. */
export function buildCapacityReport(result: CapacityPlanResult): ReportDocument {
  const { architecture, steps, unavailability, zoneLoss, spread, growth, horizon, assumptions } = result;
  const [now, last] = [steps[0]!, steps.at(-1)!];
  return {
    title: "How many nodes, and when?",
    verdict: { status: "open", text: formatCapacityHeadline(result) },
    facts: [
      ["nodes now", `${now.nodes}`],
      ["at the end", `${last.nodes}, ${last.need} of which must serve`],
      ["available then", formatAvailabilityEstimate(unavailability)],
    ],
    warnings: [],
    sections: {
      objectives: createReportTableBlock([
        ["availability", formatPercent(result.availability)],
        [
          "demand at its busiest",
          `${Number(now.demand.toPrecision(4))}/s now, ${formatPercent(growth)} more each year`,
        ],
        ["horizon", formatDuration(horizon)],
      ]),
      architecture: [
        `Nodes of ${architecture}. ${LOAD_SHARING_EXPLANATIONS[spread] ?? "Every node serves, and any can take what another served."}`,
        { chart: "growth" },
        ...createReportTableBlock(listCapacityGrowthRows(steps), true),
        ...createReportListBlocks("When a zone is lost:", zoneLoss ? describeZoneLossOptions(zoneLoss, result) : []),
      ],

      trust: [
        "The availability is simulated or solved for the sizes at which a further spare becomes necessary; 'k of n up' is the closed form for nodes that fail independently, with nothing lost to detection and takeover.",
        ...(zoneLoss && zoneLoss.launches > 0
          ? [
              "What the loss of a zone costs in time is reckoned from the presets below and their ranges, not simulated.",
            ]
          : []),
        ...result.notes.map((note) => `Note: ${note}.`),
      ],
      assumptions: buildAssumptionsTable(assumptions),
    },
  };
}

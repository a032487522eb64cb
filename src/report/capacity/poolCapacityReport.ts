import { joinMessages } from "../../input/format/messages/combineMessages.js";
import { roundEstimatedCost } from "../../planner/advice/explanation/roundedTotals.js";
import type { PoolCapacityResult, PoolSizing } from "../../results/poolCapacityResultSchema.js";
import { groupForReport } from "../answer/conclusion.js";
import { SERVICE_FAILURES } from "../assessment/countedCauses.js";
import { nameDemandChart } from "../charts/chartsByCommand.js";
import { heading, list, paragraph, titledSection } from "../format/document.js";
import { buildDowntimeSection } from "../html/downtimeTables.js";
import { appendix, chart, type ReportDocument } from "../html/reportDocument.js";
import {
  buildLimitsSection,
  buildMergedAssumptionSections,
  COSTS_NOTE,
  createReportTitle,
  describeRelianceOnDefaults,
  listWarningSentences,
} from "../html/sharedReportParts.js";
import { concludePools } from "./poolCapacityConclusion.js";
import {
  buildPoolTables,
  buildPurchaseSections,
  compareNeighboringSizes,
  describePoolLoad,
} from "./poolCapacityText.js";
import { roundPurchaseEstimates } from "./purchaseReport.js";

/** Builds the report of `capacity` for a stack with pools. */
export function buildPoolCapacityReport(result: PoolCapacityResult): ReportDocument {
  const { assessment, warnings, notes, assumptions } = result;
  const pools = result.pools.map(roundPoolCosts);
  return {
    kind: "Capacity plan",
    title: createReportTitle(result.scenario, "How many spare hosts do we need?"),
    conclusion: {
      tone: undefined,
      sentences: groupForReport(concludePools(result)),
    },
    firstPage: [
      ...pools.flatMap((pool, i) => [
        heading(`Pool ${pool.name}`),
        paragraph(joinMessages([describePoolLoad(pool), ...compareNeighboringSizes(result, pool)])),
        ...[...buildPoolTables(result, pool), ...buildPurchaseSections(pool)].flat(),
        ...(pool.purchase?.growth ? [chart(nameDemandChart(i))] : []),
      ]),
      ...buildDowntimeSection(assessment, {
        title: "Downtime of the whole stack",
        own: SERVICE_FAILURES,
        decides: "the size",
      }),
      ...buildLimitsSection(listWarningSentences(warnings), COSTS_NOTE, describeRelianceOnDefaults(assumptions)),
    ],
    appendices: [
      appendix(
        "Assumptions",
        titledSection("Notes", list([...listWarningSentences(warnings), ...notes])),
        buildMergedAssumptionSections([result]),
      ),
    ],
  };
}

const roundPoolCosts = (pool: PoolSizing): PoolSizing => ({
  ...pool,
  ...(pool.purchase && { purchase: roundPurchaseEstimates(pool.purchase) }),
  sizes: pool.sizes.map(({ cost, ...size }) => ({
    ...size,
    cost: { ...cost, hosts: roundEstimatedCost(cost.hosts), total: roundEstimatedCost(cost.total) },
  })),
});

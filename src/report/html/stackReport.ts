import type { StackResult } from "../../results/serviceStackResult.js";
import { groupForReport } from "../answer/conclusion.js";
import { buildStackAnswer, listFurtherStackFindings } from "../answer/stackAnswer.js";
import { createDependencyChart } from "../charts/dependencyChart.js";
import { buildIntervalLegend } from "../comparison/detailsText.js";
import { buildWarningsSection } from "../format/verdictBlocks.js";
import { buildStackAppendixSections } from "../serviceStackOutput.js";
import { buildSloSections } from "../sloSections.js";
import { buildManagedServicesSection } from "../stack/managedServicesTable.js";
import { buildPoolSections } from "../stack/poolsTable.js";
import { buildServicesSection } from "../stack/servicesTable.js";
import { appendix, chart, printedAppendix, type ReportDocument } from "./reportDocument.js";
import {
  buildKeyFigures,
  buildReportScopeTable,
  buildReportTargets,
  buildResultLimits,
  getVerdictTone,
} from "./runResultReport.js";
import { createReportTitle } from "./sharedReportParts.js";

/** A taller picture, in pixels, would be unreadable on the first page, which then lists `MAX_SERVICES` instead. */
const MAX_PICTURE_HEIGHT = 480;
const MAX_SERVICES = 6;

/** Builds the report of `run` and `solve` for a stack of dependent services. */
export function buildServiceStackReport(result: StackResult): ReportDocument {
  const fits = Number(createDependencyChart(result).height ?? 0) <= MAX_PICTURE_HEIGHT;
  const overview = fits ? [chart("services")] : buildServicesSection(result, MAX_SERVICES);
  return {
    kind: "Availability report",
    title: createReportTitle(result.scenario, "End-to-end availability of the service stack"),
    conclusion: {
      tone: getVerdictTone(result),
      sentences: groupForReport(buildStackAnswer(result).conclusion, listFurtherStackFindings(result)),
    },
    firstPage: [
      buildKeyFigures(result),
      ...buildReportScopeTable(result),
      ...buildReportTargets(result),
      ...overview,
      ...buildResultLimits(result),
    ],
    appendices: [
      printedAppendix("The system", fits ? [] : chart("services")),
      appendix(
        "Services",
        buildServicesSection(result),
        buildManagedServicesSection(result),
        ...buildPoolSections(result),
      ),
      appendix("Service level objective", ...buildSloSections(result)),
      printedAppendix("Charts", ["forecast", "outages", "years"].map(chart)),
      appendix(
        "Results and assumptions",
        buildWarningsSection(result.warnings),
        buildIntervalLegend(),
        ...buildStackAppendixSections(result),
      ),
    ],
  };
}

import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import type { Message } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, listSome } from "../../input/format/wordingHelpers.js";
import { FIGURE_BY_OBJECTIVE, isDisaster } from "../../objectives/failures/failureRow.js";
import type { StackResult } from "../../results/serviceStackResult.js";
import { formatScopeAvailability } from "../assessment/assessmentText.js";
import { SERVICE_FAILURES } from "../assessment/countedCauses.js";
import { getScenarioTitle } from "../charts/scenarioTitle.js";
import { dropWarningsCoveredByForecast } from "../forecast/phrases.js";
import { describeAssumedDataPrice } from "../format/assumedDataPrice.js";
import { table } from "../format/document.js";
import { capitalize } from "../format/labels.js";
import { describeTotalDataLossRisk } from "../run/dataThreatsText.js";
import { buildHistorySections } from "../run/keyFacts.js";
import { buildSloSections } from "../sloSections.js";
import { buildServicesSection, isPortfolio } from "../stack/servicesTable.js";
import { listSinglePointNames } from "../stack/singlePoints.js";
import { describeServiceVerdicts, describeWorstServices, listPortfolioConclusions } from "../stack/stackConclusions.js";
import { type Answer, createAnswerFormatter, essential } from "./answer.js";
import {
  describeTargetsAtRisk,
  describeWiderScope,
  findWidestCountedScope,
  formatExpectedDowntime,
  labelVerdict,
  nameAddedOutages,
} from "./downtimeByScope.js";
import { describeMissedFailures, describeUncoveredFailures } from "./failureCaveats.js";
import { describeDefaults, describeVerdict } from "./runAnswer.js";
import { buildCostRow, listTargetRows } from "./targetRows.js";
import { listWarningCaveats } from "./warningCaveats.js";

/** The most services that an answer lists, of one application and of a portfolio. */
const MAX_SERVICES = 4;
const MAX_APPLICATIONS = 6;
/** The most targets that it lists, unless more are not met. */
const MAX_TARGETS = 4;

/** Builds the answer of `run` and `solve` for a stack. */
export function buildStackAnswer(result: StackResult): Answer {
  const { assessment } = result;
  const isSeparate = isPortfolio(result);
  const singlePoints = listSinglePointNames(result);
  const unmet = assessment.targets.filter(({ verdict }) => verdict !== "met");
  const costs = assessment.annualCost > 0 ? [buildCostRow(assessment)] : [];
  return {
    title: getScenarioTitle(result.scenario),
    verdict: labelVerdict(assessment),
    conclusion: isSeparate ? listPortfolioConclusions(result) : listConclusions(result),
    tables: [
      buildServicesSection(result, isSeparate ? MAX_APPLICATIONS : MAX_SERVICES, true),
      [table([...listTargetRows(assessment.targets.length > MAX_TARGETS ? unmet : assessment.targets), ...costs])],
      ...buildSloSections(result),
      ...buildHistorySections(result),
    ],
    caveats: [
      ...describeMissedFailures(
        result.failureTable,
        (row, name) => isDisaster(row) || row[FIGURE_BY_OBJECTIVE[name]] === null,
      ),
      ...describeUncoveredFailures(result.failureTable),
      ...essential(
        Object.entries(result.services)
          .flatMap(([name, { dataThreats }]) =>
            flattenAndDropFalsy(describeTotalDataLossRisk(dataThreats)).map((text) => `${name}: ${text}`),
          )
          .slice(0, MAX_APPLICATIONS),
      ),
      ...essential(
        !isSeparate && singlePoints.length > 0 && `Single points of failure: ${listSome(singlePoints, MAX_SERVICES)}.`,
      ),
      ...listWarningCaveats(
        dropWarningsCoveredByForecast(result).filter((warning) => isSeparate || !isObstacle(warning)),
        true,
      ),
      ...essential((result.cost.dataLoss ?? 0) >= 1 && describeAssumedDataPrice(result.cost)),
      ...describeWiderScope(assessment).filter(({ isEssential }) => isEssential || !isSeparate),
      ...describeDefaults(result),
    ],
  };
}

export const formatStackAnswer = createAnswerFormatter(buildStackAnswer);

/** Lists what the details and the report add to the conclusion, where the answer has no room for it. */
export const listFurtherStackFindings = (result: StackResult): string[] =>
  isPortfolio(result) || result.assessment.targets.length === 0
    ? []
    : flattenAndDropFalsy(describeTargetsAtRisk(result.assessment), describeWorstServices(result));

/** This warning says why no redundancy meets the target, which belongs in the conclusion. */
const isObstacle = ({ code }: ScenarioWarning): boolean => code === "out-of-reach";

function listConclusions(result: StackResult): Message[] {
  const { assessment, unmodeled } = result;
  const { scope } = assessment;
  const counted = findWidestCountedScope(assessment);
  const causes = counted
    ? nameAddedOutages(assessment, counted)
    : `from failures of its services${result.singlePoints.some((point) => "site" in point) ? " and sites" : ""}`;
  return flattenAndDropFalsy(
    describeVerdict(
      { ...assessment, targets: assessment.targets.filter(({ service }) => service === undefined) },
      "The application",
      SERVICE_FAILURES,
    ),
    describeServiceVerdicts(result),
    result.warnings.filter(isObstacle).map(({ text }) => `${capitalize(text)}.`),
    `The application is down ${formatExpectedDowntime(assessment, scope)} a year (${formatScopeAvailability(assessment, scope)}) ${causes}.`,
    unmodeled && `That is not counting ${listSome(unmodeled, MAX_SERVICES)} (needed, but not modeled).`,
    assessment.targets.length === 0 && describeWorstServices(result),
  );
}

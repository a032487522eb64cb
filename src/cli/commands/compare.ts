import type { Argv } from "yargs";
import { findArchitecture } from "../../architectures/registry.js";
import {
  createInputError,
  runStepsCollectingProblems,
  runStepsCollectingProblemsAsync,
} from "../../input/diagnostics/inputError.js";
import { createRequestForUsualDesigns } from "../../jobs/compare/usualDesigns.js";
import type { CompareRequest } from "../../jobs/compare.js";
import {
  compareJob,
  createRequestForArchitectures,
  createRequestForDesigns,
  createRequestForOneService,
  MAX_COMPARED_SERVICES,
} from "../../jobs/compare.js";
import { resolveDesignOrThrow, withTitleOfDesign } from "../../jobs/requests/resolveScenarioDesigns.js";
import { addSurvival } from "../../jobs/survive.js";
import { findProduct } from "../../platforms/products.js";
import { formatComparisonAnswer } from "../../report/answer/comparisonAnswer.js";
import { formatComparisonDetails } from "../../report/comparison/detailsText.js";
import { formatResultsCsv } from "../../report/csv.js";
import { stackComparisonResultSchema } from "../../results/comparisonResultSchema.js";
import { createJsonFormatter } from "../../results/json.js";
import { filterOverrides, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { REMOVED } from "../../scenario/overrides/flaggedFields.js";
import type { ComparedScenario } from "../../study/compare/comparedScenario.js";
import type { ComparisonExtent } from "../../study/compare/comparisonExtent.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { parseChartAndReportFlags, writeChartAndReportFiles } from "../chartAndReportFiles.js";
import { parseEvaluationMethodFlags, withEvaluationMethodFlags } from "../flags/evaluationMethodFlags.js";
import { type Flags, listRepeatedFlagValues, parseIntegerFlag, stringFlag } from "../flags/flagHelpers.js";
import { readOverridesWithHost, withHostFlag } from "../flags/hostFlag.js";
import { choosePlatform } from "../flags/interpretFlags.js";
import { EXPLAIN_FLAG, withOutputFlags } from "../flags/outputFlags.js";
import { withScenarioFlags } from "../flags/scenarioFlags.js";
import { withSloFlags } from "../flags/sloFlags.js";
import { warnOfUnusedMethodFlags } from "../flags/unusedFlags.js";
import { writeFileAtomically } from "../outputs/atomicWrite.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import {
  formatCommandOutput,
  isJsonWanted,
  printExplanation,
  writeFilesAndPrint,
} from "../outputs/writeFilesAndPrint.js";
import {
  loadComparedScenario,
  loadScenarioAndClusterDesign,
  peekDocument,
  peekScenarioDesign,
  readDesignScenario,
  readScenarioSource,
} from "../scenarioLoading.js";
import { toExitCode } from "../terminal/exitCodes.js";
import { clearProgressLine } from "../terminal/progressLine.js";

export const command = "compare [scenario] [others..]";
export const job = "compare";
export const isLong = true;
export const listFlags = ["arch", "platform", "nodes", "spares"];

const SERVICES_HELP =
  "Number of services that every design must run. Default: 5 if you name no design; otherwise 1, or one fewer than --nodes if n+1 or n+m is listed.";

export const builder = (yargs: Argv): Argv =>
  withOutputFlags(withEvaluationMethodFlags(withSloFlags(withHostFlag(withScenarioFlags(yargs)))), [
    "overview",
    "downtime",
    "cost",
    "forecast",
    "failures",
    "useful",
    "checkpoints",
  ])
    .option("explain", EXPLAIN_FLAG)
    .option("services", stringFlag("Load:", SERVICES_HELP))
    .positional("others", { type: "string", array: true, describe: "More scenarios to compare it with." });

export const parseCommandInputs = (flags: Flags) =>
  runStepsCollectingProblemsAsync(
    () => readCompareRequest(flags),
    () => parseEvaluationMethodFlags(flags),
    () => validateOutputPathFlag(flags, "csv", [".csv"]),
    () => parseChartAndReportFlags(flags),
  );

/** Compares the designs and reports which differences are statistically significant. */
export async function handler(flags: Flags): Promise<number> {
  const [request, options, csv, visuals] = await parseCommandInputs(flags);
  const outcome = compareJob(request, options, chooseExtent(flags));
  const showsFailures = visuals.report !== undefined || visuals.chart?.name === "failures";
  const comparison = showsFailures ? addSurvival(outcome.result, request) : outcome.result;
  clearProgressLine();
  warnOfUnusedMethodFlags(flags, comparison.results);
  const origin = { scenarios: listScenarioFiles(flags) };
  await writeFilesAndPrint(
    [
      csv && (() => writeFileAtomically(csv, formatResultsCsv(comparison.results))),
      () => writeChartAndReportFiles(visuals, "comparison", comparison, origin),
    ],
    () =>
      formatCommandOutput(
        flags,
        comparison,
        createJsonFormatter(stackComparisonResultSchema),
        flags.details ? formatComparisonDetails : formatComparisonAnswer,
      ),
  );
  await printExplanation(flags, outcome);
  return toExitCode(outcome);
}

/** Finds how much of the comparison the requested outputs show. */
function chooseExtent(flags: Flags): ComparisonExtent {
  if (isJsonWanted(flags) || flags.details || flags.csv || flags.report) return "all";
  return flags.chart ? "charts" : "answer";
}

/** Lists the scenario files on the command line. */
const listScenarioFiles = (flags: Flags): string[] => [
  ...listRepeatedFlagValues(flags.scenario),
  ...listRepeatedFlagValues(flags.others),
];

/**
 * Reads the designs to compare and their common workload.
 * @throws InputError
 */
function readCompareRequest(flags: Flags): CompareRequest {
  const overrides = readOverridesWithHost(flags);
  const files = listScenarioFiles(flags);
  const names = overrides.architecture?.split(",").map((name) => name.trim());
  const services = parseServiceCount(flags.services);
  const variants = files.length > 1 ? [] : listVariants(overrides);
  if (variants.length > 1) {
    const contenders = runStepsCollectingProblems(...variants.map((variant) => () => loadVariant(files[0], variant)));
    const isSized =
      variants.some(({ nodes, gpus }) => nodes ?? gpus) || (files[0] && peekScenarioDesign(files[0]).nodes);
    return isSized || services
      ? createRequestForDesigns(contenders, files, services)
      : createRequestForOneService(contenders);
  }
  if (files.length > 1) return createRequestForDesigns(readFiles(files, names, overrides), files, services);
  const [file] = files;
  if (names === undefined || names.length === 1)
    return createRequestForUsualDesigns(
      { ...readScenarioSource(file, "the scenario", overrides), hasFile: file !== undefined, services },
      chooseExtent(flags),
    );
  const { nodes, architecture: _, ...others } = overrides;
  const stated = file === undefined ? {} : peekScenarioDesign(file);
  const workload = { services, nodes: nodes ?? stated.nodes?.toString(), architecture: stated.architecture };
  const ofOneNode = filterOverrides(others, (path) => !OF_PEERS.includes(path.split(".")[0]!));
  const statedOfPeers = OF_PEERS.filter((key) => file !== undefined && key in peekDocument(file));
  const build = (sizing: ScenarioOverrides) =>
    loadVariant(file, {
      ...(findArchitecture(sizing.architecture!)?.defaultNodes === 1
        ? { ...ofOneNode, ...Object.fromEntries(statedOfPeers.map((key) => [key, REMOVED])) }
        : others),
      ...sizing,
    });
  return createRequestForArchitectures(names, workload, build, chooseExtent(flags));
}

/** The sections that only a design with several nodes can have. */
const OF_PEERS = ["network", "quorum", "fencing"];

/** Reads one of the designs that flags make of a scenario. It is named after that design, unless the scenario has its own. */
function loadVariant(file: string | undefined, overrides: ScenarioOverrides): ScenarioWithDesign {
  const parsed = readDesignScenario(file, overrides);
  const keepsTitle = file === undefined || (peekScenarioDesign(file).architecture && !("platform.name" in overrides));
  return resolveDesignOrThrow(keepsTitle ? parsed : withTitleOfDesign(parsed, overrides));
}

/**
 * Lists the designs that several platforms, products, sizes or numbers of spares ask for, in every combination. Returns none for a list of
 * architectures alone, which are sized for the same work.
 */
function listVariants({
  architecture,
  "platform.name": platform,
  nodes,
  "service.spares": spares,
  ...shared
}: ScenarioOverrides): ScenarioOverrides[] {
  const split = (list?: string): string[] => list?.split(",").map((item) => item.trim()) ?? [];
  // A comma before three digits separates thousands.
  const sizes = /^\d+(, ?\d{1,2})+$/.test(nodes ?? "") ? split(nodes) : nodes === undefined ? [] : [nodes];
  const [designs, platforms] = [split(architecture), split(platform)];
  if (!designs.some(findProduct) && platforms.length < 2 && sizes.length < 2 && split(spares).length < 2) return [];
  const axes: ScenarioOverrides[][] = [
    designs.map((name) => (findProduct(name) ? { "platform.name": choosePlatform(name)! } : { architecture: name })),
    platforms.map((name) => ({ "platform.name": choosePlatform(name) ?? name })),
    sizes.map((size) => ({ nodes: size })),
    split(spares).map((count) => ({ "service.spares": count })),
  ];
  return axes
    .filter((axis) => axis.length > 0)
    .reduce((all, axis) => all.flatMap((variant) => axis.map((value) => ({ ...value, ...variant }))), [shared]);
}

function parseServiceCount(text: unknown): number | undefined {
  if (text === undefined) return undefined;
  const services = parseIntegerFlag("--services", text, 1);
  if (services > MAX_COMPARED_SERVICES)
    throw createInputError(
      "--services",
      `${services} is more than the limit of ${MAX_COMPARED_SERVICES}`,
      `${MAX_COMPARED_SERVICES}`,
    );
  return services;
}

/** Reads each file, once for each of the architectures if there are any. */
const readFiles = (
  files: readonly string[],
  names: readonly string[] | undefined,
  overrides: ScenarioOverrides,
): readonly ComparedScenario[] =>
  names
    ? names.flatMap((architecture) =>
        files.map((file) => loadScenarioAndClusterDesign(file, { ...overrides, architecture })),
      )
    : files.map((file) => loadComparedScenario(file, overrides));

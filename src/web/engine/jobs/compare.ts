import { loadPresetCatalog } from "../../../api/presetCatalog.js";
import {
  catchInputProblems,
  createInputError,
  unwrapOrThrowInputError,
} from "../../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../../input/diagnostics/inputProblem.js";
import { resolveClusterOrStackOrThrow, resolveDesignOrThrow } from "../../../jobs/requests/resolveScenarioDesigns.js";
import { formatPurchaseName, listComparedDesigns } from "../../../report/comparison/comparedDesigns.js";
import { formatResultsCsv } from "../../../report/csv.js";
import type { ScenarioOverrides } from "../../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../../scenario/parseScenario.js";
import { serializeScenario } from "../../../scenario/serializeScenario.js";
import { createCachingEvaluator } from "../../../study/compare/cachingEvaluator.js";
import { countCopiesForEqualWorkload } from "../../../study/compare/clusterCountForWorkload.js";
import { compareDesigns } from "../../../study/compare/compareDesigns.js";
import { type ComparedScenario, isCluster, withDistinctTitles } from "../../../study/compare/comparedScenario.js";
import { addCostOrder } from "../../../study/compare/costOrder.js";
import { type SizedDesigns, sizeForEqualWorkload } from "../../../study/compare/sizeForEqualWorkload.js";
import { EPISODE_FALLBACK_WARNING_CODE } from "../../../study/method/episodeMethod.js";
import type { SolverRunOptions } from "../../../study/method/solverRunOptions.js";
import { DEFAULT_RUN_OPTIONS } from "../../../study/method/solverRunOptions.js";
import { type Form, toArguments, toOverrides } from "../../forms/field.js";
import { ARCHITECTURES_FIELD, COMPARE_FIELDS, WORK_FIELDS } from "../../forms/jobFields.js";
import { displayAnswer, type JobAnswer } from "./jobAnswer.js";

/** A cluster of a comparison, which can be played. */
export interface ComparedCluster {
  readonly name: string;
  readonly scenario: string;
}

export interface ComparisonAnswer extends JobAnswer {
  /** Stacks are left out. */
  readonly clusters: readonly ComparedCluster[];
}

/** The most services, as on the command line. */
const MAX_SERVICES = 1000;

function parseServices(text = ""): number | undefined {
  if (text.trim() === "") return undefined;
  const services = Number(text);
  if (Number.isInteger(services) && services >= 1 && services <= MAX_SERVICES) return services;
  throw createInputError(
    "--services",
    `${quoteValueForMessage(text)} is not a whole number from 1 to ${MAX_SERVICES}`,
    "5",
  );
}

/**
 * An estimate takes a fraction of a second. A live answer reads like the command's, and a complete one also has the details
 * that only a download shows.
 */
export type ComparisonEffort = "estimate" | "live" | "complete";

/** The event budget is for the designs that episodes cannot solve. */
const ESTIMATE_OPTIONS: SolverRunOptions = {
  ...DEFAULT_RUN_OPTIONS,
  method: "episodes",
  maxEvents: 100_000,
  mttfEvents: 1,
};

/**
 * Compares the ticked architectures or, if there are any, these scenarios.
 * @throws InputError
 */
export function answerComparison(
  form: Form,
  scenarios?: readonly string[],
  effort: ComparisonEffort = "complete",
): ComparisonAnswer {
  const catalog = loadPresetCatalog();
  const isComplete = effort === "complete";
  const fields = scenarios ? COMPARE_FIELDS : [ARCHITECTURES_FIELD, ...WORK_FIELDS, ...COMPARE_FIELDS];
  const files = (scenarios ?? []).map((text, i) => ({ name: `design-${i + 1}.yaml`, text }));
  const stated = toOverrides(fields, form);
  const parse = (name: string, text: string, overrides: ScenarioOverrides) =>
    unwrapOrThrowInputError(parseScenario(text, name, catalog, overrides));
  const write = (text: string, overrides: ScenarioOverrides) =>
    serializeScenario(parseAndNormalizeScenario(text, "", catalog, overrides).data, text);

  function readScenarios() {
    if (files.length < 2) throw createInputError("--scenarios", "add a second design in Simulate");
    const parsed = files.map(({ name, text }) => resolveClusterOrStackOrThrow(parse(name, text, stated)));
    const contenders = withDistinctTitles(
      parsed,
      files.map(({ name }) => name),
    );
    return {
      contenders,
      work: countCopiesForEqualWorkload(contenders),
      texts: files.map(({ text }) => write(text, stated)),
    };
  }

  function sizeArchitectures() {
    const names = form.arch?.split(",").filter(Boolean) ?? [];
    if (names.length < 2) throw createInputError("--arch", "tick at least two");
    const sizings = new Map<ComparedScenario, ScenarioOverrides>();
    const resolve = (sizing: ScenarioOverrides) =>
      catchInputProblems(() => {
        const query = resolveDesignOrThrow(parse("the scenario", "{}", { ...stated, ...sizing }));
        sizings.set(query, sizing);
        return query;
      });
    const sized = unwrapOrThrowInputError<SizedDesigns>(
      sizeForEqualWorkload(names, { services: parseServices(form.services) }, resolve),
    );
    const texts = sized.contenders.map((query) => write("{}", { ...sizings.get(query), ...stated }));
    return { ...(isComplete ? addCostOrder(sized, resolve) : sized), texts };
  }

  const { contenders, work, texts } = scenarios ? readScenarios() : sizeArchitectures();
  const options = effort === "estimate" ? ESTIMATE_OPTIONS : DEFAULT_RUN_OPTIONS;
  const result = compareDesigns(contenders, options, work, createCachingEvaluator(isComplete));
  const answer = displayAnswer({ kind: "comparison", result }, fields);
  return {
    ...answer,
    // The user has not asked for a method.
    caveats: answer.caveats.filter(({ warningCode }) => warningCode !== EPISODE_FALLBACK_WARNING_CODE),
    ...(isComplete && { csv: formatResultsCsv(result.results) }),
    command: ["compare", ...files.map(({ name }) => name), ...toArguments(fields, form)],
    files,
    clusters: listComparedDesigns(result).flatMap((design) => {
      const index = design.purchase.design;
      return isCluster(contenders[index]) ? { name: formatPurchaseName(design), scenario: texts[index] } : [];
    }),
  };
}

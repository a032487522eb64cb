// The comparison for a user who names one design or none: hasim adds the usual architectures.

import { USUAL_ARCHITECTURES, USUAL_SERVICE_COUNT } from "../../architectures/commonChoices.js";
import { findArchitecture } from "../../architectures/registry.js";
import { runsSingleJob } from "../../cluster/architectureTraits.js";
import {
  catchInputProblems,
  createInputError,
  InputError,
  unwrapOrThrowInputError,
} from "../../input/diagnostics/inputError.js";
import { minBy } from "../../kernel/collections.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { toScenarioFields } from "../../scenario/scenarioFields.js";
import { countCopiesForEqualWorkload, countNeededNodes } from "../../study/compare/clusterCountForWorkload.js";
import { isCluster } from "../../study/compare/comparedScenario.js";
import type { ComparisonExtent } from "../../study/compare/comparisonExtent.js";
import { addCostOrder } from "../../study/compare/costOrder.js";
import {
  type SizedDesigns,
  sizeForEqualWorkload,
  type WorkloadRequest,
  withNodes,
} from "../../study/compare/sizeForEqualWorkload.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { createRequestForArchitectures } from "../compare.js";
import { resolveClusterOrStackOrThrow, withTitleOfDesign } from "../requests/resolveScenarioDesigns.js";
import {
  type AlternativeBuilder,
  buildVariant,
  createAlternativeBuilder,
  FAILURE_KEYS,
  type ScenarioSource,
} from "./alternativeBuilder.js";

export interface UsualDesignsRequest extends ScenarioSource {
  /** False if the scenario is made of flags alone. */
  readonly hasFile: boolean;
  readonly services?: number | undefined;
}

export interface UsualDesigns extends SizedDesigns {
  /** For each design that hasim has added, the overrides that make it of the scenario's text. */
  readonly overrides: readonly ScenarioOverrides[];
}

/** The keys that name a design, or imply one. */
const NAMING_KEYS = ["architecture", "platform", "gpus", "stack"];

/**
 * Sizes the usual architectures for the work of the scenario's design, which comes first and is taken as it is. Without a
 * design, they are sized for the work that the scenario describes.
 * @throws InputError
 */
export function createRequestForUsualDesigns(
  request: UsualDesignsRequest,
  extent: ComparisonExtent = "all",
): UsualDesigns {
  const normalized = parseAndNormalizeScenario(request.text, request.fileName, request.catalog, request.overrides);
  const document = toScenarioFields(normalized.stated?.after);
  const own = NAMING_KEYS.some((key) => key in document) ? sizeOwnDesign(request) : undefined;
  const builder = createAlternativeBuilder({ ...request, overrides: normalized.overrides }, document, own);
  if (!own) checkInput(request, builder);
  const workload = own
    ? { services: own.work.unit.services }
    : { services: request.services, nodes: document.nodes?.toString(), usualServices: USUAL_SERVICE_COUNT };
  const wanted = USUAL_ARCHITECTURES.filter((name) => !isUsualDesign(own?.contenders[0], name));
  const able = wanted.filter((name) => canCompete(name, workload, builder));
  if (able.length + (own ? 1 : 0) < 2) {
    // Without a design of the user's, a problem of all architectures is one of the input.
    if (!own) unwrapOrThrowInputError(sizeForEqualWorkload(wanted, workload, builder.resolve));
    const message = "needs designs to compare, because the usual ones do not fit this scenario";
    throw createInputError("compare", message, "two scenario files");
  }
  const sized = unwrapOrThrowInputError<SizedDesigns>(sizeForEqualWorkload(able, workload, builder.resolve));
  const { work } = extent === "all" ? addCostOrder(sized, builder.resolve) : sized;
  const recipes = sized.contenders.map(builder.getRecipe);
  const leftOut = wanted.filter((name) => !able.includes(name));
  const first = own?.contenders.length ?? 0;
  const added = work.bought.map((count) => ({
    ...count,
    design: first + count.design,
    suggested: { without: recipes[count.design]!.without },
  }));
  return {
    contenders: [...(own?.contenders ?? []), ...sized.contenders],
    work: {
      ...work,
      unit: { ...work.unit, because: (own?.work ?? work).unit.because },
      bought: [...(own?.work.bought ?? []), ...added],
      ...(leftOut.length > 0 && { leftOut }),
    },
    overrides: recipes.map(({ overrides }) => overrides),
  };
}

/**
 * Takes the user's design as it is, for the services that it carries or else for a stated number.
 * @throws InputError also for a stack or a training job, which the usual designs cannot replace.
 */
function sizeOwnDesign(request: UsualDesignsRequest): SizedDesigns {
  const { text, fileName, catalog, overrides, hasFile } = request;
  const parsed = unwrapOrThrowInputError(parseScenario(text, fileName, catalog, overrides));
  const own = resolveClusterOrStackOrThrow(hasFile ? parsed : withTitleOfDesign(parsed, overrides));
  if (!isCluster(own))
    throw createInputError(
      "compare",
      "needs a second scenario file; to compare values of one key of a stack, use hasim sweep with --vary SERVICE.KEY=VALUES",
    );
  if (runsSingleJob(findArchitecture(own.scenario.architecture)!))
    throw createInputError("compare", "needs at least two designs", "--spares 4,8,12");
  const { architecture, nodes } = overrides;
  // An architecture alone is sized for the work, as it is in a list.
  if (request.services && architecture && !hasFile && nodes === undefined) {
    const build = (sizing: ScenarioOverrides) => buildVariant(request, { ...overrides, ...sizing });
    return createRequestForArchitectures([architecture], { services: request.services }, build, "answer");
  }
  const services = request.services ?? (own.scenario.spec.load ? 1 : countNeededNodes(own.design.model));
  const { bought } = countCopiesForEqualWorkload([own], services);
  const because = request.services ? "as requested" : "the capacity of your design";
  return { contenders: [own], work: { unit: { services, because }, bought } };
}

/**
 * Checks that some usual design accepts each part of the input, so that none is left out of all of them unnoticed.
 * @throws InputError with the problems that the input causes in a cluster.
 */
function checkInput(request: UsualDesignsRequest, { resolve, optional, getRecipe }: AlternativeBuilder): void {
  if (optional.length === 0 && Object.keys(request.overrides).length === 0) return;
  const attempts = USUAL_ARCHITECTURES.map((architecture) =>
    catchInputProblems(() => buildVariant(request, { ...request.overrides, architecture })),
  );
  const problems = attempts.flatMap((one) => ("problems" in one ? [one.problems] : []));
  if (problems.length < attempts.length) return;
  const recipes = USUAL_ARCHITECTURES.flatMap((name) => {
    const design = withNodes(name, undefined, resolve);
    return "problems" in design ? [] : getRecipe(design);
  });
  const isAccepted = (key: string): boolean => recipes.some(({ without }) => !without.includes(key));
  const { problems: unreadable } = parseAndNormalizeScenario(
    request.text,
    request.fileName,
    request.catalog,
    request.overrides,
  );
  if (unreadable.length > 0 || !optional.every(isAccepted))
    throw new InputError(minBy(problems, ({ length }) => length));
}

/** Whether the user's design is the one that hasim would build for an architecture. */
function isUsualDesign(own: ScenarioWithDesign | undefined, name: string): boolean {
  const { architecture, hasUsualSafeguards, state } = own?.scenario ?? {};
  return architecture === name && (hasUsualSafeguards === true || state === "stateless");
}

/**
 * Whether an architecture can do the work, and would not be judged or priced without a stated cause of failure. One server
 * has no peers to be cut off from.
 */
function canCompete(name: string, workload: WorkloadRequest, builder: AlternativeBuilder): boolean {
  const sized = sizeForEqualWorkload([name], workload, builder.resolve);
  if ("problems" in sized) return false;
  const design = sized.contenders[0]!;
  const { objectives, downtimeCost, spec } = design.scenario;
  const isJudged = (objectives.availability ?? objectives.rto ?? objectives.rpo ?? downtimeCost) !== undefined;
  const { without } = builder.getRecipe(design);
  return !isJudged || !without.some((key) => FAILURE_KEYS.includes(key) && (key !== "network" || spec.nodes > 1));
}

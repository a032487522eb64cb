// The designs that lists of platforms, sizes, spares and places ask for, each named by what tells it apart.

import { USUAL_IN_PLACES } from "../../architectures/commonChoices.js";
import { findArchitecture } from "../../architectures/registry.js";
import {
  catchInputProblems,
  createInputError,
  runStepsCollectingProblems,
} from "../../input/diagnostics/inputError.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { findProduct } from "../../platforms/products.js";
import type { DesignPlaces } from "../../results/comparisonResultSchema.js";
import { filterOverrides, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { toScenarioFields } from "../../scenario/scenarioFields.js";
import { nameOverride } from "../../scenario/statedInputs.js";
import { countCopiesForEqualWorkload } from "../../study/compare/clusterCountForWorkload.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { leadToSameResult } from "../../study/droppedValues/leadToSameResult.js";
import { listPlacements, placeDesign } from "../compare/placements.js";
import { type CompareRequest, createRequestForArchitectures, createRequestForOneService } from "../compare.js";
import { resolveDesignOrThrow, withTitleOfDesign } from "../requests/resolveScenarioDesigns.js";
import { parseStatedDesign, peekStatedDesign, peekStatedScenario, type StatedScenario } from "./statedScenario.js";

/** Returns the one spelling of a platform or a product. */
export type ChoosePlatformFn = (name: string) => string | undefined;

/** One of the designs that the lists ask for. */
interface Variant {
  readonly overrides: ScenarioOverrides;
  readonly placement?: string;
  readonly places?: DesignPlaces;
}

const split = (list?: string): string[] => list?.split(",").map((item) => item.trim()) ?? [];

/** A comma before three digits separates thousands. */
const isListOfSizes = (nodes = ""): boolean => /^\d+(, ?\d{1,2})+$/.test(nodes);

/** The fields besides the architecture and the nodes that may list the variants of one scenario. */
const LISTED_FIELDS = ["platform.name", "service.spares", "regions", "siteCount", "zones"];

/** @throws InputError if the overrides list variants, which several scenarios cannot have. */
export function rejectVariantsOfSeveralScenarios(overrides: ScenarioOverrides): void {
  const listed = isListOfSizes(overrides.nodes)
    ? "nodes"
    : LISTED_FIELDS.find((path) => overrides[path]?.includes(","));
  if (listed)
    throw createInputError(
      nameOverride(listed),
      "a list compares the variants of one scenario, and there are several scenarios; give one value, or one file",
    );
}

/** Builds one of the designs that flags make of a scenario. It is named after that design, unless the scenario has its own. */
export function resolveVariant(scenario: StatedScenario, overrides: ScenarioOverrides): ScenarioWithDesign {
  const parsed = parseStatedDesign(scenario, overrides);
  const keepsTitle =
    scenario.file === undefined || (peekStatedDesign(scenario).architecture && !("platform.name" in overrides));
  return resolveDesignOrThrow(keepsTitle ? parsed : withTitleOfDesign(parsed, overrides));
}

/**
 * Builds the variants that the lists ask for, in every combination. Returns undefined without a list, or for a list of
 * architectures alone.
 * @throws InputError
 */
export function createRequestForVariants(
  scenario: StatedScenario,
  stated: ScenarioOverrides,
  services: number | undefined,
  choosePlatform: ChoosePlatformFn,
): CompareRequest | undefined {
  const placements = listPlacements(stated);
  const designs = listDesigns(stated, choosePlatform);
  const areArchitectures = designs.every(({ architecture }) => architecture !== undefined);
  if (placements.length === 0 && designs.length <= (areArchitectures ? split(stated.architecture).length : 1))
    return undefined;
  const document = toScenarioFields(peekStatedScenario(scenario));
  const place = (overrides: ScenarioOverrides): Variant[] =>
    placements.length === 0
      ? [{ overrides }]
      : placements.flatMap((placement) => {
          const placed = placeDesign(overrides, document, placement);
          return placed ? { ...placed, placement: placement.name } : [];
        });
  const isSized = designs.some(({ nodes, gpus }) => nodes ?? gpus) || document.nodes !== undefined;
  const isGiven = designs.some((one) => "platform.name" in one) || "platform" in document || "stack" in document;
  const hasDesign = isGiven || areArchitectures || "architecture" in document;
  const build = (variants: readonly Variant[]): CompareRequest => {
    if (variants.length < 2)
      throw createInputError(
        "--arch",
        "fits fewer than two of these placements; remove it, or add another architecture",
      );
    if (!isSized && !isGiven && placements.length > 0)
      return nameVariants(sizeVariants(scenario, variants, services), variants);
    const resolved = runStepsCollectingProblems(
      ...variants.map((one) => () => resolveVariant(scenario, one.overrides)),
    );
    const [contenders, kept] = mergeSingleServers(resolved, variants);
    return nameVariants(
      isSized || services
        ? { contenders, work: countCopiesForEqualWorkload(contenders, services) }
        : createRequestForOneService(contenders),
      kept,
    );
  };
  if (hasDesign || placements.length === 0) return build(designs.flatMap(place));
  const isStateless = (stated.state ?? document.state) === "stateless";
  // A design that hasim chooses has its safeguards, also beside a file.
  const safeguards = scenario.file !== undefined &&
    !isStateless &&
    !("safeguards" in document) && { safeguards: "true" };
  const buildAs = (architecture: string): CompareRequest =>
    build(designs.flatMap((one) => place({ ...safeguards, ...one, architecture })));
  if (isStateless) return buildAs(USUAL_IN_PLACES.shared);
  // One active node may be too few for the load.
  const withStandby = catchInputProblems(() => buildAs(USUAL_IN_PLACES.withStandby));
  return "problems" in withStandby ? buildAs(USUAL_IN_PLACES.shared) : withStandby;
}

/** Lists every combination of the architectures, products, platforms, sizes and numbers of spares. */
function listDesigns(
  { architecture, "platform.name": platform, nodes, "service.spares": spares, ...shared }: ScenarioOverrides,
  choosePlatform: ChoosePlatformFn,
): ScenarioOverrides[] {
  const sizes = isListOfSizes(nodes) ? split(nodes) : nodes === undefined ? [] : [nodes];
  const designs = split(architecture);
  const product = designs.find(findProduct);
  if (product && platform !== undefined)
    throw createInputError(
      "--platform",
      `cannot apply to ${product}, which is a platform itself; list all of them in --platform`,
    );
  const axes: ScenarioOverrides[][] = [
    designs.map((name) => (findProduct(name) ? { "platform.name": choosePlatform(name)! } : { architecture: name })),
    split(platform).map((name) => ({ "platform.name": choosePlatform(name) ?? name })),
    sizes.map((size) => ({ nodes: size })),
    split(spares).map((count) => ({ "service.spares": count })),
  ];
  const all = axes
    .filter((axis) => axis.length > 0)
    .reduce((some, axis) => some.flatMap((variant) => axis.map((value) => ({ ...value, ...variant }))), [shared]);
  if (designs.length < 2) return all;
  return [...groupBy(all.map(omitSizeOfOneServer), (one) => JSON.stringify(one)).values()].map(([first]) => first!);
}

/** The sizes and the spares of a list are for the designs that can have them. */
const omitSizeOfOneServer = (design: ScenarioOverrides): ScenarioOverrides =>
  findArchitecture(design.architecture ?? "")?.defaultNodes === 1
    ? filterOverrides(design, (path) => path !== "nodes" && path !== "service.spares")
    : design;

/** Sizes each variant for the same work, with a server in each of its places, and to survive the loss of one of those. */
function sizeVariants(scenario: StatedScenario, variants: readonly Variant[], services = 1): CompareRequest {
  const sized = runStepsCollectingProblems(
    ...variants.map(({ overrides }) => () => {
      const places = Math.max(...["regions", "siteCount", "zones"].map((path) => Number(overrides[path] ?? 1)));
      const architecture = overrides.architecture ?? peekStatedDesign(scenario).architecture!;
      const build = (sizing: ScenarioOverrides) => resolveVariant(scenario, { ...overrides, ...sizing });
      const size = (nodes?: string) =>
        createRequestForArchitectures([architecture], { services, nodes }, build, "answer");
      const smallest = size();
      return smallest.contenders[0]!.scenario.spec.nodes < places ? size(`${places}`) : smallest;
    }),
  );
  const { unit } = sized[0]!.work;
  return {
    contenders: sized.flatMap(({ contenders }) => contenders),
    work: {
      unit: services === 1 ? { ...unit, because: "each design runs one service" } : unit,
      bought: sized.map(({ work }, design) => ({ ...work.bought[0]!, design })),
    },
  };
}

/** Whether two designs are single servers that differ in nothing but the name of their platform. */
const isSameServer = (one: ScenarioWithDesign, other: ScenarioWithDesign): boolean =>
  [one, other].every(({ scenario }) => scenario.spec.nodes === 1) &&
  leadToSameResult(one, { ...other, scenario: { ...other.scenario, platform: one.scenario.platform } }, false);

const listValues = (variants: readonly Variant[], path: string): (string | undefined)[] =>
  unique(variants.map(({ overrides }) => overrides[path]));

const listPlatforms = (variants: readonly Variant[]): string[] =>
  listValues(variants, "platform.name").flatMap((name) => name ?? []);

/**
 * Keeps one of the single servers that are the same on several platforms. Its variant then has all of those, or none if it stands for
 * every platform.
 * @throws InputError if that leaves nothing to compare.
 */
function mergeSingleServers(
  designs: readonly ScenarioWithDesign[],
  variants: readonly Variant[],
): [ScenarioWithDesign[], Variant[]] {
  const platforms = listPlatforms(variants);
  if (platforms.length < 2) return [[...designs], [...variants]];
  const kept = designs.filter((design, i) => !designs.slice(0, i).some((earlier) => isSameServer(earlier, design)));
  if (kept.length < 2)
    throw createInputError(
      "--platform",
      `${joinWithAnd(platforms)} are the same on one server, which has no failover; compare them on several nodes`,
    );
  const merge = (design: ScenarioWithDesign): Variant => {
    const same = variants.filter((_, i) => designs[i] === design || isSameServer(design, designs[i]!));
    const { "platform.name": _, ...overrides } = same[0]!.overrides;
    const names = listPlatforms(same);
    const isOnSome = names.length > 0 && names.length < platforms.length;
    return { ...same[0]!, overrides: isOnSome ? { ...overrides, "platform.name": names.join(" or ") } : overrides };
  };
  return [kept, kept.map(merge)];
}

/** Names the variants if they differ in their platforms or places. Others go by their architectures and sizes. */
function nameVariants(request: CompareRequest, variants: readonly Variant[]): CompareRequest {
  const differ = (path: string): boolean => listValues(variants, path).length > 1;
  if (!differ("platform.name") && !variants.some(({ placement }) => placement)) return request;
  const names = variants.map(({ overrides, placement }, i) => {
    const { "platform.name": platform, nodes, "service.spares": spares } = overrides;
    const { architecture } = (request.contenders[i] as ScenarioWithDesign).scenario;
    const design = flattenAndDropFalsy(
      (differ("architecture") || differ("platform.name")) &&
        (platform === undefined || (differ("architecture") && "architecture" in overrides)) &&
        (overrides.architecture ?? architecture),
      differ("platform.name") && platform,
    );
    const sized = flattenAndDropFalsy(
      design.join(" on "),
      differ("nodes") && nodes !== undefined && formatCountWithNoun(Number(nodes), "node"),
      differ("service.spares") && spares !== undefined && formatCountWithNoun(Number(spares), "spare"),
    ).join(", ");
    return flattenAndDropFalsy(sized, placement).join(" in ");
  });
  return {
    contenders: request.contenders.map(
      (one, i) => ({ ...one, scenario: { ...one.scenario, title: names[i]! } }) as typeof one,
    ),
    work: {
      ...request.work,
      bought: request.work.bought.map((count) => {
        const { places } = variants[count.design]!;
        const name = names[count.design]!;
        return { ...count, ...(unique(names).length === names.length && { name }), ...(places && { places }) };
      }),
    },
  };
}

// Builds one of the usual designs from a user's scenario: with its failures, prices and targets, and the usual safeguards.

import { findArchitecture } from "../../architectures/registry.js";
import { sharesStorageAcrossSites } from "../../cluster/quorum/section/placementWarnings.js";
import { catchInputProblems, createInputError, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { formatForInput } from "../../input/units/parseNumber.js";
import { unique } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { filterOverrides, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { REMOVED } from "../../scenario/overrides/flaggedFields.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import { readBlock, type ScenarioFields } from "../../scenario/scenarioFields.js";
import type { DesignFromOverridesFn, SizedDesigns } from "../../study/compare/sizeForEqualWorkload.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { resolveDesignOrThrow, withTitleOfDesign } from "../requests/resolveScenarioDesigns.js";
import { spreadNodes } from "./spreadNodes.js";

/** A scenario's text, and the flags over it. */
export interface ScenarioSource {
  readonly text: string;
  readonly fileName: string;
  readonly catalog: PresetCatalog;
  readonly overrides: ScenarioOverrides;
}

/** How a design was built from the source. */
interface Recipe {
  /** The overrides in place of the source's own. */
  readonly overrides: ScenarioOverrides;
  /** The stated keys that the design cannot have. */
  readonly without: readonly string[];
}

export interface AlternativeBuilder {
  readonly resolve: DesignFromOverridesFn;
  /** The stated keys that a design gets only if it can have them. */
  readonly optional: readonly string[];
  /** Returns the recipe of a design that `resolve` has built. */
  getRecipe(design: ScenarioWithDesign): Recipe;
}

/** The keys that state causes of failure, and where the nodes are. */
export const FAILURE_KEYS: readonly string[] = ["sites", "zones", "regions", "siteCount", "nodeClasses", "network"];

/** The keys that say how a design is built. If the user has one, they belong to it alone. */
const DESIGN_KEYS =
  "standby pods autoscaling quorum fencing storage volume replication recovery pattern service.spares".split(" ");

const getKey = (path: string): string => (path === "service.spares" ? path : path.split(".")[0]!);

/**
 * Builds a scenario with the overrides, and titles it by its architecture.
 * @throws InputError
 */
export const buildVariant = (
  { text, fileName, catalog }: ScenarioSource,
  overrides: ScenarioOverrides,
): ScenarioWithDesign =>
  resolveDesignOrThrow(
    withTitleOfDesign(unwrapOrThrowInputError(parseScenario(text, fileName, catalog, overrides)), overrides),
  );

/** Restates what each service of the user's design is, which its platform or its size may only imply. */
function describeWork({ contenders, work }: SizedDesigns): ScenarioOverrides {
  const { state, spec } = contenders[0]!.scenario;
  if (!spec.load) return { state };
  const { demand, capacityPerNode, minimum } = spec.load;
  return {
    state,
    "service.demand": `${formatForInput(work.unit.demand ?? demand)}/s`,
    "service.capacityPerNode": `${formatForInput(capacityPerNode)}/s`,
    ...(minimum < 1 && { "service.minimum": `${100 * minimum}%` }),
    ...(spec.utilizationLimit?.isStated && { "service.maxUtilization": `${100 * spec.utilizationLimit.max}%` }),
  };
}

/** Without a platform, a recovery ends at the server, and the key that says so is an error. */
function omitRecoveryAtServer(overrides: ScenarioOverrides, document: ScenarioFields): ScenarioOverrides {
  const { rtoAt, ...objectives } = readBlock(document.objectives);
  if (rtoAt !== "server") return overrides;
  return {
    ...filterOverrides(overrides, (path) => getKey(path) !== "objectives"),
    objectives: JSON.stringify(objectives),
  };
}

/**
 * Returns the builder of the designs that hasim compares by itself.
 * @param source its overrides have their full paths.
 * @param document its normalized text, with those overrides.
 * @param own the user's design, if the source describes one.
 */
export function createAlternativeBuilder(
  source: ScenarioSource,
  document: ScenarioFields,
  own?: SizedDesigns,
): AlternativeBuilder {
  const stated = unique([...Object.keys(document), ...Object.keys(source.overrides).map(getKey)]);
  const selectStated = (keys: readonly string[]): string[] => keys.filter((key) => stated.includes(key));
  const optional = selectStated([...FAILURE_KEYS, "partitionClients", ...(own ? [] : DESIGN_KEYS)]);
  const removed = selectStated(own ? [...DESIGN_KEYS, "platform", "nodes", "service", "safeguards"] : ["nodes"]);
  const addsSafeguards = own !== undefined || !stated.includes("safeguards");
  const recipes = new Map<ScenarioWithDesign, Recipe>();

  function attempt(sizing: ScenarioOverrides, without: readonly string[]): ReturnType<DesignFromOverridesFn> {
    const gone = [...removed, ...without];
    const isKept = (path: string): boolean => !gone.includes(getKey(path)) && !gone.includes(path.split(".")[0]!);
    const bare = {
      ...filterOverrides(omitRecoveryAtServer(source.overrides, document), isKept),
      ...Object.fromEntries(gone.filter((key) => key in document).map((key) => [key, REMOVED])),
      ...(own && describeWork(own)),
      ...(sizing.nodes && filterOverrides(spreadNodes(document, Number(sizing.nodes)), isKept)),
      ...sizing,
    };
    return catchInputProblems(() => {
      const unguarded = buildVariant(source, bare);
      const isGuarded = addsSafeguards && unguarded.scenario.state === "stateful";
      const overrides = isGuarded ? { ...bare, safeguards: "true" } : bare;
      const design = isGuarded ? buildVariant(source, overrides) : unguarded;
      const { spec, state, architecture } = design.scenario;
      if (state === "stateful" && sharesStorageAcrossSites(spec, findArchitecture(architecture)!))
        throw createInputError("--sites", `${architecture} cannot share its storage between sites`);
      recipes.set(design, { overrides, without });
      return design;
    });
  }

  /** Builds a design without the optional keys, and then adds all of them or, failing that, each that it can have. */
  const build: DesignFromOverridesFn = (given) => {
    let without = optional;
    let best = attempt(given, without);
    if (optional.length === 0) return best;
    // The sites and the racks need to know the number of nodes.
    const sizing = "problems" in best ? given : { nodes: `${best.scenario.spec.nodes}`, ...given };
    const whole = attempt(sizing, []);
    if (!("problems" in whole)) return whole;
    for (const key of optional) {
      const fewer = without.filter((other) => other !== key);
      const next = attempt(sizing, fewer);
      if ("problems" in next) continue;
      best = next;
      without = fewer;
    }
    return best;
  };
  const built = new Map<string, ReturnType<DesignFromOverridesFn>>();
  const resolve: DesignFromOverridesFn = (sizing) => getOrCompute(built, JSON.stringify(sizing), () => build(sizing));
  return { resolve, optional, getRecipe: (design) => recipes.get(design)! };
}

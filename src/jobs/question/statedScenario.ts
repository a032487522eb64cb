import { createInputError, unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import type { ScenarioSource } from "../compare/alternativeBuilder.js";
import type { ParsedValidScenario } from "../requests/resolveScenarioDesigns.js";
import { resolveDesignOrThrow, withStatedScope, withTitleOfDesign } from "../requests/resolveScenarioDesigns.js";

/** The scenario of a question, which a job may parse several times with other overrides. */
export interface StatedScenario {
  /** Undefined if flags alone describe it. */
  readonly file: string | undefined;
  /**
   * Returns its text, with these overrides over its own.
   * @param name what messages call it if it has no file.
   */
  read(name: string, overrides: ScenarioOverrides): ScenarioSource;
  /** Is told the warnings about the input each time that the scenario is parsed. */
  warn?(warnings: readonly Problem[] | undefined): void;
}

/**
 * Reads a scenario from a file, from flags alone, or from both.
 * @throws InputError listing every problem.
 */
export function parseStatedDesign(stated: StatedScenario, overrides: ScenarioOverrides): ParsedValidScenario {
  const { file } = stated;
  const { architecture, gpus, "platform.name": platform } = overrides;
  const isPool = overrides["service.demand"] !== undefined && /\bgpus\s*=\s*[1-9]/i.test(overrides.host ?? "");
  if (file === undefined && (architecture ?? platform ?? gpus) === undefined && !isPool) {
    throw createInputError(
      "--arch",
      "no design was given; pass a scenario file, config files, an architecture or a platform",
      "--arch n+1",
    );
  }
  const parsed = parseStatedScenario(
    stated,
    architecture ?? platform ?? (gpus ? `${gpus} GPUs` : "GPU servers"),
    overrides,
  );
  return file === undefined ? withTitleOfDesign(parsed, overrides) : parsed;
}

/**
 * Parses a scenario that need not have a design.
 * @throws InputError listing every problem.
 */
export function parseStatedScenario(
  stated: StatedScenario,
  name: string,
  overrides: ScenarioOverrides,
): ParsedValidScenario {
  const source = stated.read(name, overrides);
  const parsed = unwrapOrThrowInputError(parseScenario(source.text, source.fileName, source.catalog, source.overrides));
  stated.warn?.(parsed.scenario.inputWarnings);
  return parsed;
}

/**
 * Parses a scenario and resolves its single cluster.
 * @throws InputError listing every problem, including settings that do not fit the design.
 */
export const resolveStatedCluster = (stated: StatedScenario, overrides: ScenarioOverrides): ScenarioWithDesign =>
  resolveDesignOrThrow(parseStatedDesign(stated, overrides));

/**
 * Does the same for a drill.
 * @throws InputError
 */
export const resolveDrilledCluster = (stated: StatedScenario, overrides: ScenarioOverrides): ScenarioWithDesign =>
  resolveDesignOrThrow(withStatedScope(parseStatedDesign(stated, overrides)));

/** The contents of a scenario, with normalized keys. Nothing in them is validated. */
export interface PeekedFields {
  readonly architecture?: unknown;
  readonly nodes?: unknown;
  readonly needs?: { readonly survive?: unknown };
  readonly drill?: unknown;
  readonly platform?: { readonly name?: unknown; readonly settings?: unknown };
}

/** Returns the contents of a scenario, or an empty object if it has no file or cannot be parsed. */
export function peekStatedScenario(stated: StatedScenario): PeekedFields {
  if (stated.file === undefined) return {};
  const { text, fileName, catalog } = stated.read(stated.file, {});
  const { data } = parseAndNormalizeScenario(text, fileName, catalog);
  return typeof data === "object" && data !== null ? data : {};
}

/** Returns the architecture and the node count that a scenario states, without validating it. */
export function peekStatedDesign(stated: StatedScenario): {
  architecture?: string | undefined;
  nodes?: number | undefined;
} {
  const { architecture, nodes } = peekStatedScenario(stated);
  return {
    architecture: typeof architecture === "string" ? architecture : undefined,
    nodes: typeof nodes === "number" ? nodes : undefined,
  };
}

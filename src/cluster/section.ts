import type { z } from "zod";
import type { Finding } from "../input/diagnostics/problem.js";
import type { LawNotation } from "../input/distributions/lawNotation.js";
import type { Defaults } from "../input/presets/defaults.js";
import type { Law } from "../kernel/distributions/law.js";
import type { Watching } from "./detectors/suspicionCycle.js";
import type { RepairSpec } from "./node/repairSpec.js";
import type { Designs } from "./traits.js";

/**
 * One section of a scenario, defined next to the mechanism that reads it. Each function's parameter type names only the
 * fields of the document or specification that it uses. `scenarioSectionRegistry.ts` lists all sections.
 */
export interface Section<Schema extends z.ZodType, Document, Spec, Whole> {
  /** The allowed fields, each with its help text. */
  readonly schema: Schema;
  /**
   * Other fields that the checks read. The checks are skipped while one of these is malformed, since they would only
   * report follow-on errors.
   */
  readonly reads?: readonly string[];
  /** Resolves the section, filling in every default. Returns undefined if the cluster does not use it. */
  spec(document: Document, ground: Ground): Spec;
  /** Returns errors in values that are well formed but impossible. */
  findings?(document: Document, about: About): Finding[];
  /** Returns warnings about common mistakes, which are shown before the metrics. */
  warnings?(spec: Whole, asked: Asked): Warning[];
  /**
   * Returns the durations of the section's processes, such as repairs, rebuilds and manual work. A run warms up for
   * many multiples of the longest.
   */
  delays?(spec: Whole): readonly Law[];
  /** Returns how many seconds of the past affect the section's state, for example through unsaved work. */
  remembers?(spec: Whole): number;
  /**
   * Returns the lifetimes of the section's components other than nodes. The warm-up also covers those that are not
   * memoryless.
   */
  lives?(spec: Whole): readonly Law[];
  /** Describes what a run does not model, either because the section is absent or despite its presence. */
  leavesOut?(spec: Whole): string[];
}

/** The values from which a section fills in its defaults. */
export interface Ground extends Pick<Designs, "design"> {
  readonly nodes: number;
  readonly defaults: Defaults;
  /**
   * Returns the time from a failure to its detection over the scenario's network: `own` if given, else the scenario's.
   */
  detection(own: LawNotation | undefined): Law;
  /** Returns the repair by a crew: `own` if given, else the scenario's. */
  repair(own: LawNotation | undefined): RepairSpec;
  /** Returns the time an operator needs to finish what did not work automatically. */
  manual(): Law;
  /** Returns the heartbeat settings that detect dead nodes, or undefined if detection does not use heartbeats. */
  watching(): Watching | undefined;
}

/** What a section's checks know about the document as a whole. */
export interface About extends Designs {
  /** The total number of nodes, or undefined if the document does not determine it. */
  readonly nodes: number | undefined;
  /** The names of the nodes' failure modes. */
  readonly modes: readonly string[];
  /** The defaults for values that the document omits. */
  readonly defaults: Defaults;
}

/** The facts about a run that a section's warnings may depend on. */
export interface Asked extends Designs {
  readonly architecture: string;
  readonly state: "stateless" | "stateful";
  readonly onPlatform: boolean;
  /** True if the metrics are solved exactly rather than simulated. */
  readonly isSolved: boolean;
  /** The unavailability of one service, or a bound on it. */
  readonly unavailability: number;
}

export interface Warning {
  readonly code: string;
  readonly text: string;
}

/** Returns its argument unchanged. It exists to infer a section's type parameters. */
export const section = <Schema extends z.ZodType, Document, Spec, Whole>(
  given: Section<Schema, Document, Spec, Whole>,
): Section<Schema, Document, Spec, Whole> => given;

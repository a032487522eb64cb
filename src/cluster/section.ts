import type { z } from "zod";
import type { Finding } from "../input/diagnostics/problem.js";
import type { LawNotation } from "../input/distributions/lawNotation.js";
import type { Defaults } from "../input/presets/defaults.js";
import type { Law } from "../kernel/distributions/law.js";
import type { Watching } from "./detectors/suspicionCycle.js";
import type { RepairSpec } from "./node/repairSpec.js";
import type { Designs } from "./traits.js";

/**
 * A section of a scenario, beside the part of the cluster that reads it. Each function names of the document, or of the
 * specification, only what it looks at. `sections.ts` lists them all.
 */
export interface Section<Schema extends z.ZodType, Document, Spec, Whole> {
  /** What may stand in it, each field with its help. */
  readonly schema: Schema;
  /** Other fields that its checks read: while one of those is malformed, what they find would only be its echo. */
  readonly reads?: readonly string[];
  /** What the section comes to, every default filled; undefined where the cluster does without it. */
  spec(document: Document, ground: Ground): Spec;
  /** What of it is well formed and still cannot be. */
  findings?(document: Document, about: About): Finding[];
  /** What people get wrong with it, said before the figures. */
  warnings?(spec: Whole, asked: Asked): Warning[];
  /** How long what it describes takes to pass: repairs, rebuilds, what people do. A run warms up for many of the longest. */
  delays?(spec: Whole): readonly Law[];
  /** Seconds of the past that count in what it describes, such as work not yet saved. */
  remembers?(spec: Whole): number;
  /** Lives of what it describes beside the nodes: those that remember their age are waited for as well. */
  lives?(spec: Whole): readonly Law[];
  /** What a run leaves out because the section is absent, or though it is there; in words. */
  leavesOut?(spec: Whole): string[];
}

/** What a section's silence is filled from. */
export interface Ground extends Pick<Designs, "design"> {
  readonly nodes: number;
  readonly defaults: Defaults;
  /** From a failure to its declaration: what the section says itself, else as the scenario has it; over its network. */
  detection(own: LawNotation | undefined): Law;
  /** A repair by a crew, as the section says itself, else as the scenario has it. */
  repair(own: LawNotation | undefined): RepairSpec;
  /** A person finishes what did not work by itself. */
  manual(): Law;
  /** By which heartbeats nodes are found dead; undefined when detection is no matter of heartbeats. */
  watching(): Watching | undefined;
}

/** What checks know of a document as a whole. */
export interface About extends Designs {
  /** All nodes; undefined when nothing tells how many there are. */
  readonly nodes: number | undefined;
  /** How nodes fail, by name. */
  readonly modes: readonly string[];
  /** What is taken where the document is silent. */
  readonly defaults: Defaults;
}

/** What is asked of a cluster, as far as a warning may depend on it. */
export interface Asked extends Designs {
  readonly architecture: string;
  readonly state: "stateless" | "stateful";
  readonly onPlatform: boolean;
  /** Are the figures solved, and not simulated? */
  readonly isSolved: boolean;
  /** Of a service: its unavailability, or a bound of it. */
  readonly unavailability: number;
}

export interface Warning {
  readonly code: string;
  readonly text: string;
}

/** The section as it is given; only its types are found. */
export const section = <Schema extends z.ZodType, Document, Spec, Whole>(
  given: Section<Schema, Document, Spec, Whole>,
): Section<Schema, Document, Spec, Whole> => given;

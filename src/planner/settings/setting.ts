import type { Candidate } from "../candidates/candidates.js";
import type { Way } from "../candidates/variants/way.js";
import type { Document } from "../document.js";
import type { Terms } from "../evaluation/judge.js";
import type { Asked } from "../question.js";

/** The candidate that a setting is tried on, with its context. */
export interface Settable {
  readonly asked: Asked;
  readonly terms: Terms;
  /** The untuned candidate. */
  readonly candidate: Candidate;
  /** Its raw scenario, including the settings applied so far. */
  readonly document: Document;
}

/** A configuration change or inexpensive add-on that a plan tries before buying more hardware. */
export interface Setting {
  /** What is varied and what it costs, for a row in the docs. */
  readonly varies: string;
  readonly costs: string;
  /** What it can improve: the recovery point or the downtime. */
  readonly helps: "data" | "downtime";
  /** Returns the change to make; undefined if the setting does not apply or is already in effect. */
  on(to: Settable): Way | undefined;
}

/** Returns the change that adds staff hours per year to those already in a document. */
export const withHours = ({ staffHours = 0 }: Document, more: number): Document => ({
  staffHours: Number((Number(staffHours) + more).toPrecision(4)),
});

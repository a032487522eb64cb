import type { Candidate } from "../candidates/candidates.js";
import type { Way } from "../candidates/variants/way.js";
import type { Document } from "../document.js";
import type { Terms } from "../evaluation/judge.js";
import type { Asked } from "../question.js";

/** What a setting is tried on. */
export interface Settable {
  readonly asked: Asked;
  readonly terms: Terms;
  /** A purchase as one would have it anyway. */
  readonly candidate: Candidate;
  /** Its scenario as it is written, with all that has been set before. */
  readonly document: Document;
}

/** Something that can be set, or had for little, on what is bought. A plan looks at it before it buys more. */
export interface Setting {
  /** What is varied, and what that costs: a row in the docs. */
  readonly varies: string;
  readonly costs: string;
  /** What it may mend: how old the data is that is gone back to, or how long one is down. */
  readonly helps: "data" | "downtime";
  /** How it would be set; undefined where it means nothing, or is so already. */
  on(to: Settable): Way | undefined;
}

/** Hours a year that people spend on a setting, on top of those that others take. */
export const withHours = ({ staffHours = 0 }: Document, more: number): Document => ({
  staffHours: Number((Number(staffHours) + more).toPrecision(4)),
});

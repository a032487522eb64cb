import type { Architecture } from "../../architectures/architecture.js";
import type { Document } from "../document.js";
import type { Asked } from "../question.js";

/** A candidate before its safeguards are added. */
export interface Draft {
  readonly asked: Asked;
  readonly architecture: Architecture;
  readonly nodes: number;
  /** The user's scenario with the candidate's changes. */
  readonly document: Document;
}

// What a comparison says about designs that are open to split brain.

import { flagAside, type Message, say } from "../../input/format/messages/message.js";
import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import type { DesignSplitBrain } from "../../results/comparisonResultSchema.js";

const SAFEGUARD_NAMES: Readonly<Record<DesignSplitBrain["lacks"][number], string>> = {
  quorum: "a quorum",
  fencing: "fencing",
  "majority-writes": "majority writes",
};

/** A design's number of nodes in one cluster, and how it is open to split brain. */
export interface SplitBrainSubject {
  readonly nodes?: number | undefined;
  readonly splitBrain?: DesignSplitBrain | undefined;
}

/** Returns the end of the sentence that recommends a design, which says that it can split; empty if it cannot. */
export function qualifyBySplitBrain(risk: DesignSplitBrain | undefined, subject = "it"): Message {
  if (!risk) return "";
  if (risk.lacks.length === 0) return `, but ${subject} can have split brain`;
  const names = joinWithAnd(risk.lacks.map((name) => SAFEGUARD_NAMES[name]));
  return say`, but ${subject} needs ${names} against split brain${flagAside("--safeguards")}`;
}

/** Says that all designs with several nodes, if there are two or more, can split for want of the same safeguards. It has no period. */
export function describeCommonSplitBrain(designs: readonly SplitBrainSubject[]): string | undefined {
  const clusters = designs.filter(({ nodes }) => nodes !== 1);
  const lacks = (name: DesignSplitBrain["lacks"][number]): boolean =>
    clusters.length > 1 && clusters.every(({ splitBrain }) => splitBrain?.lacks.includes(name));
  const missing = lacks("quorum") ? "a quorum or fencing" : lacks("fencing") ? "fencing" : undefined;
  return (
    missing && `None has ${missing}, so each ${clusters.length < designs.length ? "cluster " : ""}can have split brain`
  );
}

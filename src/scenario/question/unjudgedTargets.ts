import { parseYesOrNo } from "../../input/document/coerceScalar.js";
import type { StatedKey } from "./statedKeys.js";

/** A target for a disaster that `capacity` leaves to `plan`. */
export interface UnjudgedTarget {
  /** The key that states it. */
  readonly field: string;
  /** That key, or the table on the command line that stands for it. */
  readonly name: string;
  /** The disasters to survive, if the key lists them. A plain RTO or RPO then covers those too. */
  readonly disasters?: readonly string[];
}

/** The key of the table that holds the targets of each tier. */
export const TIERS_FIELD = "tables.tiers";

const TARGET_FOR_CLASS = /\bobjectives\.(rto|rpo)\.\w+$/;

/** Selects the targets among the keys that a purchase does not use. */
export const listUnjudgedTargets = (unused: readonly StatedKey[]): UnjudgedTarget[] =>
  unused.flatMap(({ path, values, yaml }): UnjudgedTarget[] => {
    const target = { field: path, name: path };
    if (path === "needs.survive") return /^none$/i.test(yaml) ? [] : [{ ...target, disasters: values }];
    if (path === "needs.surviveRansomware") return parseYesOrNo(yaml) ? [{ ...target, disasters: ["ransomware"] }] : [];
    return path === TIERS_FIELD || TARGET_FOR_CLASS.test(path) ? [target] : [];
  });

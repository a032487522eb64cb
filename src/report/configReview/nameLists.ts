import { formatDistinctNames } from "../../importers/shared/replicaZonesAndFindings.js";
import { unique } from "../../kernel/collections.js";

/** Joins distinct names. Without `--details`, a long list ends with a count. */
export const formatNames = (names: readonly string[], isDetailed: boolean): string =>
  isDetailed ? unique(names).join(", ") : formatDistinctNames(names);

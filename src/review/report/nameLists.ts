import { formatDistinctNames, joinDistinctNames } from "../model/listHelpers.js";

/** Joins distinct names. Without `--details`, a long list ends with a count. */
export const formatNames = (names: readonly string[], isDetailed: boolean): string =>
  isDetailed ? joinDistinctNames(names) : formatDistinctNames(names);

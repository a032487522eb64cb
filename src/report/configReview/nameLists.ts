import { formatDistinctNames, joinDistinctNames } from "../../importers/model/listHelpers.js";

/** Joins distinct names. Without `--details`, a long list ends with a count. */
export const formatNames = (names: readonly string[], isDetailed: boolean): string =>
  isDetailed ? joinDistinctNames(names) : formatDistinctNames(names);

/** Shortens each list of more than twelve names in a text. */
export const abridgeNameLists = (text: string): string =>
  text.replace(/(?<!\S)(?:(?:the \S+ )?[^\s,]+, ){12,}(?!because |which )(?:the \S+ )?[^\s,]*[^\s,.]/g, (names) =>
    formatDistinctNames(names.split(", ")),
  );

import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { list, type Section, titledSection } from "../../report/format/document.js";
import type { TerminalStyle } from "../../report/format/renderDocument.js";
import type { ConfigImportSummary } from "../../results/configImportAndReviewSchemas.js";
import type { RepositoryReview } from "../../results/systemReviewSchemas.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { getFolder } from "../model/paths.js";
import { markCodeSpans } from "./findingText.js";

/** Names a few files, or counts many and names their folders. */
const nameFiles = (items: readonly { readonly file: string }[], isComplete: boolean): string =>
  isComplete || items.length <= 3
    ? unique(items.map(({ file }) => file)).join(", ")
    : `${formatCountWithNoun(items.length, "file")} in ${formatDistinctNames(items.map(({ file }) => `${getFolder(file)}/`))}`;

/**
 * Builds the lists of the files that were read and of those that were not.
 * @param isComplete whether to name every file.
 */
export function buildRepositoryFileSections(
  { files, repository }: ConfigImportSummary,
  style: TerminalStyle,
  isComplete = false,
): Section[] {
  if (!repository) return [];
  const byReason = (items: RepositoryReview["skipped"]) =>
    [...groupBy(items, ({ reason }) => reason)].map(([reason, group]) => [
      `${nameFiles(group, isComplete)}${group.length > 1 ? " (each)" : ""}: `,
      ...markCodeSpans(reason, style),
    ]);
  const read = [...groupBy(files, ({ format }) => format)].map(
    ([format, group]) => `${format}: ${nameFiles(group, isComplete)}`,
  );
  return [
    titledSection("Read", list(read)),
    titledSection("Not read, so the system may be incomplete", list(byReason(repository.unsupported))),
    titledSection("Skipped", list(byReason(repository.skipped))),
  ];
}

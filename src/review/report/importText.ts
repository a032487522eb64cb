import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { quoteShellWord } from "../../report/format/assumptionsAndProvenance.js";
import { code, headline, list, paragraph, table } from "../../report/format/document.js";
import { renderDocument, type TerminalStyle } from "../../report/format/renderDocument.js";
import type { ConfigImportSummary } from "../../results/configImportAndReviewSchemas.js";
import type { ConfigFinding } from "../model/importedService.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { countFindings, getRuleTitle, markCodeSpans } from "./findingText.js";
import { buildRepositoryFileSections } from "./repositoryFilesText.js";
import {
  buildImportLimitSections,
  describeDevelopmentCompose,
  describeImportedSystem,
  listAssumptions,
  nameConfigFiles,
} from "./reviewText.js";

/** Names the first error among the findings, so that nobody trusts the results for a broken config. */
function describeFirstError(findings: readonly ConfigFinding[]): string | undefined {
  const error = findings.find(({ severity }) => severity === "error");
  return error && `Config error at ${formatSourceLocation(error.at)}: ${getRuleTitle(error.code)}.`;
}

/**
 * Formats the few lines that precede a command's output when its input is config files.
 * @param others the services in the files that the output does not cover.
 * @param overrides the settings given with `--set`.
 * @param unmodeled the needed services that could not be modeled.
 * @param isPlan whether the output is a plan for one of the services.
 */
export function formatConfigImportHeader(
  imported: ConfigImportSummary,
  findings: readonly ConfigFinding[],
  {
    others,
    overrides,
    isPlan,
    unmodeled,
    down,
  }: Readonly<Record<"others" | "overrides" | "unmodeled" | "down", readonly string[]>> & { readonly isPlan?: boolean },
  style: TerminalStyle,
): string {
  const assumptions = listAssumptions(imported);
  const { environment, unreadable = [], unsupported = [] } = imported.repository ?? {};
  const unread = [...unreadable, ...unsupported];
  const isOnlyAssumption = assumptions.length === 1;
  const details = flattenAndDropFalsy(
    findings.length > 0 && formatCountWithNoun(findings.length, "finding"),
    assumptions.length > 1 && formatCountWithNoun(assumptions.length, "assumption"),
    imported.leftOut.length > 0 && "what is not modeled",
  );
  const notes = flattenAndDropFalsy(
    describeDevelopmentCompose(imported),
    environment && `Environment: ${environment.name}, because ${environment.why}.`,
    overrides.length > 0 && `Overridden with --set: ${overrides.join(", ")}.`,
    describeFirstError(findings),
    down.length > 0 && `The figures hold only once this is fixed: ${down.join("; ")}.`,
    unmodeled.length > 0 && `Needed, but not modeled: ${formatDistinctNames(unmodeled)}.`,
    unread.length > 0 && `Not read: ${formatDistinctNames(unread.map(({ file }) => file))}.`,
    others.length > 0 &&
      `Showing only ${imported.services[0]!.name}. For another service, add --service ${quoteShellWord(others[0]!)}.${others.length > 1 ? ` The others are ${formatDistinctNames(others)}.` : ""}`,
    isPlan === true &&
      others.length > 0 &&
      "To plan all services together, save them with `hasim import --out app.yaml` and plan that file.",
    isOnlyAssumption && `Assumed: ${assumptions[0]}.`,
    details.length > 0 && `Run \`hasim check\` to see ${joinWithAnd(details)}.`,
  ).map((text) => markCodeSpans(text, style));
  const subject = paragraph(`${nameConfigFiles(imported)}: ${describeImportedSystem(imported)}`, { hang: 4 });
  return renderDocument([[subject, list(notes)]], style);
}

/** The scenario file that `import` wrote, and the hosting environment in it. */
interface WrittenScenario {
  readonly file: string;
  readonly environment: string;
  readonly findings: readonly ConfigFinding[];
}

/** Formats what `import --out` prints. */
export function formatImportSummary(
  imported: ConfigImportSummary,
  { file, environment, findings }: WrittenScenario,
  style: TerminalStyle,
): string {
  const rows = [
    ["Imported", describeImportedSystem(imported)],
    ...(imported.repository?.environment
      ? [["Deployment", `${imported.repository.environment.name}. Change it with --env.`]]
      : []),
    ["Environment", environment],
  ];
  const check = `The files have ${countFindings(findings)}. Run \`hasim check\` on them for details.`;
  return renderDocument(
    [
      [headline(`Wrote ${file} from ${nameConfigFiles(imported)}.`), table(rows)],
      findings.length > 0 ? [paragraph(markCodeSpans(check, style))] : [],
      ...buildImportLimitSections(imported, style),
      ...buildRepositoryFileSections(imported, style),
      [paragraph(["Next: ", code(`hasim run ${quoteShellWord(file)}`)])],
    ],
    style,
  );
}

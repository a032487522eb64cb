import { UnparsableFileError } from "../input/configFiles/configFileText.js";
import type { InvalidInputResult, Problem } from "../input/diagnostics/inputProblem.js";
import { formatCountWithNoun } from "../input/format/wordingHelpers.js";
import { groupBy } from "../kernel/collections.js";
import type { HelmRenderer } from "../review/formats/helm/renderer.js";
import { isTerraformSourceFile } from "../review/formats/terraform/source/terraformFormat.js";
import type { SkippedFile } from "../review/model/project.js";
import { type FileTree, openRepository, RepositoryLimitError } from "../review/model/walkTree.js";
import type { ImportedRepository, RepositoryImportOptions } from "../review/repository/importRepository.js";
import { listProjectFormats } from "../review/repository/projectFormats.js";
import {
  importRepositoryWithSettings,
  readRepositorySettings,
  type SettingsTolerance,
} from "../review/repository/repositorySettings.js";
import { listUnknownApplications } from "../review/repository/unknownApplications.js";
import type { RepositorySettings } from "../review/settings/parseSettings.js";
import { loadHclParser } from "./hclParser.js";
import { loadPresetCatalog } from "./presetCatalog.js";

export interface FileTreeImportOptions extends Pick<RepositoryImportOptions, "environment" | "otherFiles"> {
  readonly helmRenderer?: HelmRenderer | undefined;
  /** Which errors in hasim.yaml to go past. Default: none. */
  readonly tolerance?: SettingsTolerance;
  /** Replaces the settings that the folders hold. */
  readonly replaceSettings?: ((own?: RepositorySettings) => RepositorySettings | undefined) | undefined;
  /** Writes how the caller selects an environment, for a message's suggestion. */
  formatEnvironmentOption(name: string): string;
}

/** Imports the system in folders, or returns why it cannot. The system may have no services. */
export async function importFileTrees(
  trees: readonly FileTree[],
  {
    helmRenderer,
    tolerance = "none",
    formatEnvironmentOption,
    replaceSettings = (own) => own,
    ...options
  }: FileTreeImportOptions,
): Promise<ImportedRepository | InvalidInputResult> {
  try {
    const parsed = readRepositorySettings(trees);
    if (parsed && "problems" in parsed && tolerance !== "all") return parsed;
    const settings = replaceSettings(parsed && "problems" in parsed ? undefined : parsed);
    const repository = openRepository(trees, settings?.values.ignore);
    const hclParser = repository.files.paths.some(isTerraformSourceFile) ? await loadHclParser() : undefined;
    const formats = listProjectFormats({ hclParser, helmRenderer });
    const imported = importRepositoryWithSettings(
      repository,
      loadPresetCatalog(),
      { ...options, settings, formats },
      tolerance,
    );
    if (!("message" in imported)) return imported;
    const suggestion = imported.suggestion && formatEnvironmentOption(imported.suggestion);
    return { problems: [{ file: repository.roots.join(", "), path: "", message: imported.message, suggestion }] };
  } catch (error) {
    if (error instanceof RepositoryLimitError)
      return { problems: [{ file: error.root, path: "", message: error.message }] };
    if (error instanceof UnparsableFileError) return { problems: [error.problem] };
    throw error;
  }
}

/** The maximum number of files that an error lists. */
const MAX_LISTED_FILES = 5;

/** Whether a repository has nothing to review. One whose application is defined elsewhere still has a diagram. */
export const isEmptyRepository = (system: ImportedRepository): boolean =>
  system.services.length === 0 && listUnknownApplications(system).length === 0;

/** Explains why a repository has no service, and says what it holds instead. */
export function explainEmptyRepository({ repository, files, omissions }: ImportedRepository): Problem[] {
  const { roots, scenarios, unsupported, unreadable, skipped, environment } = repository;
  const folder = { file: roots.join(", "), path: "" };
  if (scenarios[0] && files.length === 0)
    return [{ ...folder, message: "is a folder of scenarios; pass one of them", suggestion: scenarios[0] }];
  const listSkipped = (cause?: SkippedFile["kind"]): Problem[] =>
    [
      ...groupBy(
        skipped.filter(({ kind }) => !cause || kind === cause),
        ({ reason }) => reason,
      ).values(),
    ]
      .slice(0, cause ? 1 : MAX_LISTED_FILES)
      .map(([{ file, reason }]) => ({ file, path: "", message: `skipped: ${reason}` }));
  const causes = [
    ...listSkipped("ignoredValues"),
    ...unreadable.map(({ kind, ...problem }) =>
      kind === "placeholder"
        ? { ...problem, message: "is a template placeholder; give it a value under variables in hasim.yaml" }
        : problem,
    ),
    ...[...groupBy(unsupported, ({ reason }) => reason)].map(([reason, [{ file }, ...alike]]) => ({
      file,
      path: "",
      message:
        alike.length > 0 ? `${reason} The same applies to ${formatCountWithNoun(alike.length, "other file")}.` : reason,
    })),
    ...listSkipped("secondaryCompose"),
    ...listSkipped("sideFolder"),
    ...omissions.map(({ at, text }) => ({ ...at, path: "", message: `not modeled: ${text}` })),
  ].slice(0, MAX_LISTED_FILES);
  const where = environment?.others[0]
    ? ` in the environment ${environment.name} (others, for --env: ${environment.others.join(", ")})`
    : "";
  const message =
    causes.length + files.length + skipped.length > 0
      ? `has no service that hasim can model${where}`
      : "has no Terraform, Kubernetes, CloudFormation, Compose or cluster config files";
  const others = [
    ...files.map(({ file }) => ({ file, path: "", message: "defines nothing that runs" })).slice(0, MAX_LISTED_FILES),
    ...listSkipped(),
  ];
  return [{ ...folder, message }, ...(causes[0] ? causes : others)];
}

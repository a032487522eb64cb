import type { ImportedTextFile } from "../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import type { ImportDiagnostics, UnmodeledConfigItem } from "./configValueReader.js";

/** The files of a folder or a git revision that hasim may read. Paths are normalized and use forward slashes. */
export interface RepositoryFiles {
  /** All paths, sorted. Ignored files and links that leave the folder are not among them. */
  readonly paths: readonly string[];
  /** The values that hasim.yaml gives to variables and parameters. `read` fills in their placeholders. */
  readonly variables?: YamlConfigNode;
  has(path: string): boolean;
  /** Whether nothing exists at a path, although it is inside the folder and no ignore rule explains that. */
  isMissing?(path: string): boolean;
  /**
   * Returns the decoded text with LF line endings and its templates intact, or undefined if there is no such file.
   * @param mode "verbatim" leaves the placeholders of `variables` as they are, for a format that has its own `${…}`.
   * @throws UnparsableFileError if it cannot be read or is too large.
   */
  read(path: string, mode?: "verbatim"): string | undefined;
  /** Like `read`, for a file that is not text. */
  readBytes(path: string): Uint8Array | undefined;
}

/**
 * Files that a tool turns into one deployment: a Terraform root module with its variable files, a Kustomize overlay
 * with its bases, a Helm chart with its values.
 */
export interface Project {
  /** The folder or file that stands for it. */
  readonly path: string;
  /**
   * The file or folder that makes it one of several variants of the same code: `prod.tfvars`, `overlays/eu`. Its name is
   * an environment's, even if it is an unusual one. Without it, an environment is inferred from `path`.
   */
  readonly variant?: string | undefined;
  /** Its environment, if the name of its variant says more than that. */
  readonly environment?: string | undefined;
  /** Set if its variant only adds optional services. It is then read only if `--env` names it. */
  readonly isAddOn?: boolean | undefined;
  /** Set if an Argo CD Application or a Flux Kustomization in the repository names it or a part of it. */
  readonly isGitOps?: boolean | undefined;
  /**
   * Evaluates it. Is called only if its environment is selected. The files read through `files` are listed as read.
   * A problem in one file goes into `notes.problems`, and the rest is still returned.
   * @throws UnparsableFileError if nothing can be evaluated.
   */
  render(files: RepositoryFiles, notes: ImportDiagnostics): ImportedTextFile[];
}

/** A file or folder that was not read. */
export interface SkippedFile {
  readonly file: string;
  /** Is only displayed. */
  readonly reason: string;
  /** The same with FILE for its path, for a list of several such files. */
  readonly generalReason?: string | undefined;
  /** Set for the reasons that a result depends on. */
  readonly kind?: "sideFolder" | "secondaryCompose" | "ignoredValues" | "unlistedIngress" | "unrenderedChart";
}

/** What a format found in a repository. */
export interface FoundProjects {
  readonly projects: readonly Project[];
  /** The files that belong to any of its projects, in any environment. They are never imported on their own. */
  readonly claimed: readonly string[];
  /** Projects that cannot be evaluated, each with one sentence on what to do. */
  readonly skipped?: readonly SkippedFile[];
  /** What a limit kept it from following. Each is reported if its file is read. */
  readonly omissions?: readonly UnmodeledConfigItem[];
  /** Claimed files that no project deploys, each with a phrase that says why. */
  readonly unused?: readonly SkippedFile[];
}

/** A format whose files mean something only together. */
export interface ProjectFormat {
  readonly name: string;
  /** Must be quick, and must not throw because of a file's content. */
  find(files: RepositoryFiles): FoundProjects;
}

/** What a file begins with while git-crypt has it locked, and why it is then skipped. */
export const GIT_CRYPT_HEADER = "\0GITCRYPT";
export const GIT_CRYPT_REASON = "encrypted with git-crypt";

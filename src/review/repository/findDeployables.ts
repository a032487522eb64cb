import {
  createImportedTextFile,
  type ImportedTextFile,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { groupBy } from "../../kernel/collections.js";
import { memoize } from "../../kernel/memoize.js";
import {
  CLOUD,
  type Deployable,
  findEnvironmentsOwner,
  findSideFolder,
  inferEnvironment,
  isForDevelopers,
  stripEnvironmentFromPath,
} from "../catalog/environments.js";
import { cloudFormationImporter } from "../formats/cloudformation/importer.js";
import { isForLocalTesting } from "../formats/cloudformation/template.js";
import { composeImporter } from "../formats/compose/importer.js";
import { kubernetesImporter } from "../formats/kubernetes/importer.js";
import { outageHistoryFileDetector } from "../formats/recognized/detectHistoryFile.js";
import { holdsOnlyComments, recognizeUnsupportedFile } from "../formats/recognized/unsupportedFiles.js";
import { terraformImporter } from "../formats/terraform/importer.js";
import type { UnmodeledConfigItem } from "../model/configValueReader.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import { getFileName, getFolder, isInFolder, joinPath } from "../model/paths.js";
import {
  GIT_CRYPT_HEADER,
  GIT_CRYPT_REASON,
  type Project,
  type ProjectFormat,
  type RepositoryFiles,
  type SkippedFile,
} from "../model/project.js";
import { isConfigFileName, type Repository } from "../model/walkTree.js";
import { mentionsSloFormat } from "../slo/detectSloFormat.js";
import { detectImporter } from "./importSystem.js";
import { findRenderedTemplates } from "./renderedTemplates.js";

/** A project, or a file that is read on its own. */
export interface RepositoryDeployable extends Deployable, Pick<Project, "render"> {
  /** What stands for it in a list of files. */
  readonly file: string;
  /** The name of the folder of examples, tests or docs that it is in, if any. */
  readonly sideFolder: string | undefined;
}

/** What a repository holds. */
export interface RepositoryContents {
  readonly deployables: readonly RepositoryDeployable[];
  /** Files that describe infrastructure in a form that is not read, each with what to do. */
  readonly unsupported: readonly (SkippedFile & Pick<RepositoryDeployable, "environment" | "sideFolder">)[];
  /** Files that belong to a tool's project but that it does not deploy. */
  readonly unused: readonly SkippedFile[];
  readonly omissions: readonly UnmodeledConfigItem[];
  readonly unreadable: readonly Problem[];
  /** hasim's own scenario files. */
  readonly scenarios: readonly string[];
}

/** Finds the projects of a repository and the files that an importer recognizes. */
export function findDeployables({ roots, files }: Repository, formats: readonly ProjectFormat[]): RepositoryContents {
  const findAddOnFolder = createAddOnFolderFinder(files);
  const toRelative = (whole: string): string => {
    const root = roots.find((folder) => whole === folder || isInFolder(whole, folder)) ?? ".";
    return root === "." ? whole : whole.slice(root.length + 1);
  };
  const owners = new Set(files.paths.flatMap((path) => findEnvironmentsOwner(toRelative(path)) ?? []));
  /** Says where a file or folder stands in the repository. */
  const locate = (path: string, variant?: string, format?: string) => {
    const folders = toRelative(path).split("/");
    const fileName = files.has(path) ? folders.pop() : undefined;
    const isDeployed = (folder: string, i: number): boolean =>
      (format === cloudFormationImporter.name && /^templates?$/i.test(folder)) ||
      (variant === path && i === folders.length - 1);
    // `test-runner` is an application if it has environments of its own.
    const stages = folders.map((name, i) => (owners.has(folders.slice(0, i + 1).join("/")) ? "" : name));
    return {
      environment: inferEnvironment(stages, fileName, variant && toRelative(variant)),
      sideFolder:
        findSideFolder(folders, isDeployed) ??
        (/^(?:Kubernetes|Kustomize)$/.test(format ?? "")
          ? findAddOnFolder(path, folders.length + Number(!!fileName))
          : undefined),
    };
  };
  const deployables: RepositoryDeployable[] = [];
  const unsupported: RepositoryContents["unsupported"][number][] = [];
  const unreadable: Problem[] = [];
  const scenarios: string[] = [];
  const unused: SkippedFile[] = [];
  const omissions: UnmodeledConfigItem[] = [];
  // A workflow's `services` only look like those of a Compose file.
  const claimed = new Set(files.paths.filter((path) => /(?:^|\/)\.github\/workflows\/[^/]+$/.test(path)));
  for (const { name: format, find } of formats) {
    const found = find({ ...files, paths: files.paths.filter((path) => !claimed.has(path)) });
    for (const path of found.claimed) claimed.add(path);
    for (const { path, variant, environment, isAddOn, isGitOps, render } of found.projects)
      deployables.push({
        format,
        origin: path,
        file: variant ?? path,
        render,
        isAddOn,
        isGitOps,
        ...locate(path, variant, format),
        ...(environment && { environment }),
      });
    for (const item of found.unused ?? []) unused.push(item);
    for (const item of found.omissions ?? []) omissions.push(item);
    for (const item of found.skipped ?? []) unsupported.push({ ...item, ...locate(item.file) });
  }
  for (const file of files.paths) {
    const isTemplate = MANIFEST_TEMPLATE.test(file);
    if (!claimed.has(file) && isUnrenderedJinja(file, files))
      unsupported.push({ file, reason: JINJA_REASON, ...locate(file) });
    if (claimed.has(file) || !(isConfigFileName(file) || isTemplate) || isSettingsFile(file)) continue;
    try {
      const source = createImportedTextFile(file, files.read(file)!);
      if (source.text.startsWith(GIT_CRYPT_HEADER)) {
        unused.push({ file, reason: GIT_CRYPT_REASON });
        continue;
      }
      if (holdsOnlyComments(source.text)) continue;
      const format = recognizeFormat(source);
      if (isTemplate && (format !== kubernetesImporter.name || /\$‹|\{%|%\{/.test(source.text))) continue;
      if (format === kubernetesImporter.name && isSkeleton(source)) {
        unused.push({ file, reason: "a skeleton for new manifests" });
        continue;
      }
      if (format) {
        // A manifest for one environment may be a patch, so it does not replace the file of the same name.
        const origin = format === kubernetesImporter.name ? file : stripEnvironmentFromPath(file);
        const render: Project["render"] = (tracked) => (tracked.read(file) === undefined ? [] : [source]);
        const isLocal = format === cloudFormationImporter.name && isForLocalTesting(source.text);
        deployables.push({
          format,
          origin,
          file,
          render,
          ...locate(file, undefined, format),
          ...(isLocal && { environment: "local" }),
        });
        continue;
      }
      const known = recognizeUnsupportedFile(source);
      const reason = `It is ${known?.kind}. ${known?.advice}`;
      const generalReason = `It is ${known?.kind}. ${known?.generalAdvice}`;
      if (known?.isReport) unused.push({ file, reason });
      else if (known) unsupported.push({ file, reason, generalReason, ...locate(file) });
      else if (/\.ya?ml$/.test(file) && SCENARIO_KEY.test(source.text)) scenarios.push(file);
      else if (source.text.includes("\0")) throw new UnparsableFileError({ file }, "is not text");
    } catch (error) {
      if (!(error instanceof UnparsableFileError)) throw error;
      if (!locate(file).sideFolder) unreadable.push(error.problem);
    }
  }
  const templates = findRenderedTemplates(
    deployables.flatMap(({ format, file }) => (format === kubernetesImporter.name ? file : [])),
    files,
  );
  for (const [file, rendered] of templates) unused.push({ file, reason: `a template, rendered as ${rendered}` });
  const deployed = assignCloudFolders(
    dropAccidentalEnvironments(
      includeNestedStacks(deployables, files).filter(({ file }) => !templates.has(file)),
      toRelative,
    ),
  );
  return { deployables: deployed, unsupported, unused, omissions, unreadable, scenarios };
}

/**
 * If `aws` is an environment, the loose manifests in any folder of that name belong to it. Beside an environment on
 * premises, so does the cloud code there.
 */
function assignCloudFolders(deployables: readonly RepositoryDeployable[]): RepositoryDeployable[] {
  const clouds = new Set(deployables.flatMap(({ environment = "" }) => (CLOUD.test(environment) ? environment : [])));
  const names = deployables.flatMap(({ environment = "" }) => (isForDevelopers(environment) ? [] : environment || []));
  const isOnPremises = names.length > 0 && names.every((name) => /^(?:home-?lab|on-?prem\w*|bare-?metal)$/.test(name));
  return deployables.map((item) => {
    const isOwnFolder = (folder: string): boolean =>
      item.format === kubernetesImporter.name
        ? clouds.has(folder)
        : isOnPremises && item.format === terraformImporter.name && CLOUD.test(folder);
    return { ...item, environment: item.environment ?? item.file.split("/").findLast(isOwnFolder)?.toLowerCase() };
  });
}

/**
 * Words such as `qa` also name services. In the name of a manifest, they are an environment only if a folder or project
 * has that environment too, or if the file has a variant or a sibling for another stage. `sandbox`, `preview` and `demo`
 * name services so often that a sibling is not enough.
 */
function dropAccidentalEnvironments(
  deployables: readonly RepositoryDeployable[],
  toRelative: (path: string) => string,
): RepositoryDeployable[] {
  const variants = groupBy(deployables, ({ file }) => stripEnvironmentFromPath(file));
  const siblings = groupBy(
    deployables.filter(({ environment }) => environment),
    ({ file }) => getFolder(file),
  );
  const isDoubtful = ({ format, file, environment = "" }: RepositoryDeployable): boolean =>
    format === kubernetesImporter.name &&
    environment !== "" &&
    !inferEnvironment(toRelative(file).split("/").slice(0, -1)) &&
    (/^(?:sandbox|preview|demo)$/.test(environment) ||
      siblings.get(getFolder(file))!.every((other) => other.environment === environment)) &&
    variants.get(stripEnvironmentFromPath(file))!.length === 1;
  const real = new Set(deployables.filter((item) => !isDoubtful(item)).map(({ environment }) => environment));
  return deployables.map((item) => (real.has(item.environment) ? item : { ...item, environment: undefined }));
}

/** Returns a function that finds, among the last parts of a path, a folder of options beside a base with workloads. */
function createAddOnFolderFinder(files: RepositoryFiles): (path: string, depth: number) => string | undefined {
  const inBases = groupBy(files.paths, (path) => /^(.*\/|)bases?\/.*\.ya?ml$/.exec(path)?.[1]);
  const hasBase = memoize((parent: string) =>
    (inBases.get(parent) ?? []).some((path) =>
      /^kind: *["']?(?:Deployment|StatefulSet)\b/m.test(ignoreUnparsable(() => files.read(path)) ?? ""),
    ),
  );
  return (path, depth) =>
    path
      .split("/")
      .find(
        (folder, i, parts) =>
          i >= parts.length - depth &&
          /^(?:configure|add-?ons?|components|optional)$/i.test(folder) &&
          hasBase([...parts.slice(0, i), ""].join("/")),
      );
}

/** Files that are read if they are manifests in which a pipeline only substitutes words, as with `envsubst`. */
const MANIFEST_TEMPLATE = /\.(tmpl|tpl|envsubst)$/;

const JINJA_REASON = "It is a Jinja template. Render it as your pipeline does, and pass the result to `hasim check`.";

/** Whether a file is a Jinja template of CloudFormation, manifests or a Compose file, without a rendered copy beside it. */
function isUnrenderedJinja(file: string, { has, read }: RepositoryFiles): boolean {
  const rendered = /^(.*\.(?:ya?ml|json))\.(?:j2|jinja2?)$/.exec(file)?.[1];
  const text = rendered && !has(rendered) && ignoreUnparsable(() => read(file));
  return /\bAWSTemplateFormatVersion\b|^kind: *(?:Deployment|StatefulSet)\b|^services:/m.test(text || "");
}

/** Whether a manifest is there to be copied: it is called a template, and even its objects' names are left blank. */
const isSkeleton = ({ file, text }: ImportedTextFile): boolean =>
  /template|skeleton|scaffold/i.test(getFileName(file)) && /^ {1,4}name: *["']?<[\w -]+>["']?$/m.test(text);

/** Takes the templates that another one deploys as nested stacks out of their side folders, such as `docs/`. */
function includeNestedStacks(
  deployables: readonly RepositoryDeployable[],
  files: RepositoryFiles,
): RepositoryDeployable[] {
  const nested = new Set(
    deployables
      .filter(({ format, sideFolder }) => format === cloudFormationImporter.name && !sideFolder)
      .flatMap(({ origin }) =>
        [...(files.read(origin) ?? "").matchAll(/\b(?:Location|TemplateURL)"?: *["']?([\w./-]{1,200})/g)].map(
          ([, path]) => joinPath(getFolder(origin), path!),
        ),
      ),
  );
  return deployables.map((item) => (nested.has(item.origin) ? { ...item, sideFolder: undefined } : item));
}

const SCENARIO_KEY = /^(architecture|stack|needs|drill|experiment):/m;

/** Whether all objects of a file are settings for a tool, which are never applied to a cluster. */
const isLocalConfig = (text: string): boolean =>
  text.includes("local-config") &&
  text.match(/config\.kubernetes\.io\/local-config: *["']?true/g)?.length === (text.match(/^kind:/gm)?.length ?? 0);

export const isSettingsFile = (path: string): boolean => /^hasim\.ya?ml$/.test(getFileName(path));

function recognizeFormat(source: ImportedTextFile): string | undefined {
  if (SCENARIO_KEY.test(source.text) || isLocalConfig(source.text)) return undefined;
  const importer = detectImporter(source);
  // Packer templates and the files that Terragrunt includes only look like Terraform.
  if (importer === terraformImporter && source.file.endsWith(".hcl")) return undefined;
  // Other JSON files list services with images too.
  if (importer === composeImporter && /^(?!.*compose).*\.json$/.test(getFileName(source.file))) return undefined;
  // A message, an API response or a tool's settings may have an `apiVersion` and a `kind` too, but a Kubernetes
  // object also has metadata.
  const mayBeOther =
    source.file.endsWith(".json") || /^apiVersion: *["']?[\w-]+\.[\w.-]+(?<!k8s\.io)\//m.test(source.text);
  if (importer === kubernetesImporter && mayBeOther && !/\bmetadata["']? *:|ubeletVersion"/.test(source.text))
    return undefined;
  if (importer) return importer === outageHistoryFileDetector ? undefined : importer.name;
  return mentionsSloFormat(source.text) ? "SLO" : undefined;
}

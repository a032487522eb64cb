import ignore, { type Ignore } from "ignore";
import { catchUnparsable, normalizeLineEnds, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { decodeText } from "../../input/configFiles/decodeText.js";
import { formatInteger } from "../../input/format/numbers.js";
import { memoize } from "../../kernel/memoize.js";
import { getFileName, getFolder, joinPath } from "./paths.js";
import type { RepositoryFiles, SkippedFile } from "./project.js";

/** A folder on disk, in a git revision or in memory. Paths are relative to it, and it is itself ".". */
export interface FileTree {
  /** The folder as the user named it. Reported paths begin with it. */
  readonly root: string;
  /** @throws UnparsableFileError */
  list(folder: string): readonly TreeEntry[];
  /** @throws UnparsableFileError */
  readBytes(path: string): Uint8Array;
  readLink(path: string): string;
  /** The `.gitignore` files above it in its git repository, each with the path from there down to the root. */
  readonly outerIgnoreFiles?: readonly { readonly text: string; readonly prefix: string }[];
  /** Whether git tracks a file, or one in a folder. As in git, `.gitignore` does not apply to it then. */
  isTracked?(path: string): boolean;
}

export interface TreeEntry {
  readonly name: string;
  /** `other` is a device, a pipe or a socket. */
  readonly kind: "file" | "folder" | "link" | "submodule" | "other";
  /** Returns the size of a file in bytes. */
  getSize(): number;
}

/** The readable files of one or more folders. */
export interface Repository {
  readonly roots: readonly string[];
  readonly files: RepositoryFiles;
  readonly skipped: readonly SkippedFile[];
}

export const MAX_REPOSITORY_ENTRIES = 200_000;
export const MAX_REPOSITORY_BYTES = 128 * 1024 * 1024;
const MAX_FOLDER_DEPTH = 40;
/** JSON is parsed much faster than the other formats, and a Terraform plan can be large. */
const MAX_JSON_BYTES = 64 * 1024 * 1024;
const MAX_TEXT_BYTES = 8 * 1024 * 1024;

/** Folders that tools fill with other people's code. */
const TOOL_FOLDER = /^(\.git|\.hg|\.svn|node_modules|\.terraform|\.terragrunt-cache|\.venv|venv|__pycache__)$/;

/** Thrown if a repository exceeds a limit. Unlike a problem in one file, it ends the import. */
export class RepositoryLimitError extends Error {
  constructor(
    readonly root: string,
    excess: string,
  ) {
    super(`has ${excess}; pass the folder that holds your infrastructure, or list the rest under ignore in hasim.yaml`);
  }
}

/** The ignore rules of one file, and how a path of the tree is spelled relative to that file. */
interface IgnoreScope {
  readonly rules: Ignore;
  toRelative(path: string): string;
}

/** The time to match a pattern grows exponentially with the number of `**` in it. A pattern with more is left out. */
const MAX_GLOBSTARS = 4;

const parseIgnoreRules = (text: string): Ignore =>
  ignore({ ignorecase: false, allowRelativePaths: true }).add(
    text.split(/\r?\n/).filter((pattern) => pattern.split("**").length - 1 <= MAX_GLOBSTARS),
  );

/** As in git, the innermost file that has an opinion on a path decides. */
function isIgnored(scopes: readonly IgnoreScope[], path: string): boolean {
  const verdicts = scopes.map(({ rules, toRelative }) => rules.test(toRelative(path)));
  return verdicts.findLast(({ ignored, unignored }) => ignored || unignored)?.ignored === true;
}

/**
 * Lists the files of folders, honoring `.gitignore` and never leaving them. Files are read only when they are asked for.
 * @param patterns further ignore patterns, relative to each root.
 * @throws RepositoryLimitError
 */
export function openRepository(trees: readonly FileTree[], patterns: readonly string[] = []): Repository {
  const found = new Map<string, () => Uint8Array>();
  const skipped: SkippedFile[] = [];
  const missingTests: ((path: string) => boolean)[] = [];
  let bytes = 0;
  let expectedBytes = 0;
  for (const tree of trees) {
    const checkTotal = (total: number): void => {
      if (total > MAX_REPOSITORY_BYTES)
        throw new RepositoryLimitError(tree.root, `more than ${toMebibytes(MAX_REPOSITORY_BYTES)} of config files`);
    };
    const walk = walkTree(tree, parseIgnoreRules(patterns.join("\n")));
    const prefix = joinPath(tree.root, "x").slice(0, -1);
    missingTests.push((path) => path.startsWith(prefix) && walk.isMissing(path.slice(prefix.length)));
    for (const item of walk.skipped) skipped.push({ ...item, file: joinPath(tree.root, item.file) });
    for (const [path, { target, entry }] of walk.files) {
      const file = joinPath(tree.root, path);
      const max = /\.(json|tfstate|tgz)$/.test(path) ? MAX_JSON_BYTES : MAX_TEXT_BYTES;
      // These files will be read, so too much is refused before the first one is.
      const expected = isConfigFileName(path) && catchUnparsable(() => entry.getSize());
      if (typeof expected === "number" && expected <= max) expectedBytes += expected;
      checkTotal(expectedBytes);
      found.set(file, () => {
        const size = entry.getSize();
        if (size > max)
          throw new UnparsableFileError({ file }, `is ${toMebibytes(size)} long; the limit is ${toMebibytes(max)}`);
        bytes += size;
        checkTotal(bytes);
        return tree.readBytes(target);
      });
    }
  }
  const readBytes = (path: string): Uint8Array | undefined => found.get(path)?.();
  const read = memoize((path: string) => {
    const content = readBytes(path);
    return content && normalizeLineEnds(decodeText(content));
  });
  const files: RepositoryFiles = {
    paths: [...found.keys()].sort(),
    has: (path) => found.has(path),
    isMissing: (path) => missingTests.some((test) => test(path)),
    read,
    readBytes,
  };
  return { roots: trees.map(({ root }) => joinPath(root, ".")), files, skipped };
}

const toMebibytes = (bytes: number): string => `${Math.ceil(bytes / 1024 / 1024)} MiB`;

const IGNORED_VALUES_REASON =
  "ignored by .gitignore and not tracked by git, so its chart has no default values; check a git checkout that tracks it, or remove it from .gitignore";

function walkTree(tree: FileTree, extraRules: Ignore) {
  const files = new Map<string, { readonly target: string; readonly entry: TreeEntry }>();
  const links: string[] = [];
  const skipped: SkippedFile[] = [];
  const visited = new Map<
    string,
    { readonly entries: readonly TreeEntry[]; readonly scopes: readonly IgnoreScope[] }
  >();
  let count = 0;
  const visit = (folder: string, outer: readonly IgnoreScope[], depth: number): void => {
    const entries = tree.list(folder).toSorted((a, b) => (a.name < b.name ? -1 : 1));
    count += entries.length;
    if (count > MAX_REPOSITORY_ENTRIES)
      throw new RepositoryLimitError(tree.root, `more than ${formatInteger(MAX_REPOSITORY_ENTRIES)} files and folders`);
    const own = entries.find(({ name, kind }) => name === ".gitignore" && kind === "file");
    const isChart = entries.some(({ name }) => name === "Chart.yaml");
    const scopes = [...outer];
    if (own && own.getSize() <= MAX_TEXT_BYTES)
      scopes.push({
        rules: parseIgnoreRules(decodeText(tree.readBytes(joinPath(folder, own.name)))),
        toRelative: (path) => (folder === "." ? path : path.slice(folder.length + 1)),
      });
    visited.set(folder, { entries, scopes });
    for (const entry of entries) {
      if (TOOL_FOLDER.test(entry.name)) continue;
      const file = folder === "." ? entry.name : `${folder}/${entry.name}`;
      const pattern = entry.kind === "folder" ? `${file}/` : file;
      const skip = (reason: string, kind?: SkippedFile["kind"]): void => {
        if (entry.kind !== "file" || isConfigFileName(file)) skipped.push({ file, reason, ...(kind && { kind }) });
      };
      const isGitIgnored = isIgnored(scopes, pattern) && !tree.isTracked?.(file);
      if (isGitIgnored && isChart && entry.name === "values.yaml") skip(IGNORED_VALUES_REASON, "ignoredValues");
      else if (isGitIgnored) skip("ignored by .gitignore");
      else if (extraRules.ignores(pattern)) skip("ignored by hasim.yaml");
      else if (entry.kind === "file") files.set(file, { target: file, entry });
      else if (entry.kind === "link") links.push(file);
      else if (entry.kind === "submodule") skip("another git repository; check it separately");
      else if (entry.kind === "other") skip("not a regular file");
      else if (depth >= MAX_FOLDER_DEPTH) skip(`more than ${MAX_FOLDER_DEPTH} folders deep`);
      else
        try {
          visit(file, scopes, depth + 1);
        } catch (error) {
          if (!(error instanceof UnparsableFileError)) throw error;
          skip(error.message);
        }
    }
  };
  // If the root is itself ignored, the user still wants it read.
  const outerScopes = (tree.outerIgnoreFiles ?? [])
    .map(({ text, prefix }) => ({ rules: parseIgnoreRules(text), toRelative: (path: string) => `${prefix}/${path}` }))
    .filter(({ rules, toRelative }) => !rules.ignores(toRelative("")));
  visit(".", outerScopes, 0);
  for (const link of links) {
    const target = files.get(joinPath(getFolder(link), tree.readLink(link)));
    if (target) files.set(link, target);
    else if (isConfigFileName(link) || !getFileName(link).includes("."))
      skipped.push({ file: link, reason: "a link to a folder, or to a file that is outside or ignored" });
  }
  const isMissing = (path: string): boolean => {
    if (/^(?:\.\.?(?:\/|$)|\/|$)/.test(path)) return false;
    let outermost = path;
    while (!visited.has(getFolder(outermost))) outermost = getFolder(outermost);
    const { entries, scopes } = visited.get(getFolder(outermost))!;
    const isExplained = (one: string): boolean => isIgnored(scopes, one) || extraRules.ignores(one);
    return !entries.some(({ name }) => name === getFileName(outermost)) && ![path, `${path}/`].some(isExplained);
  };
  return { files, skipped, isMissing };
}

const CONFIG_EXTENSION =
  /\.(ya?ml|json|tf|tofu|tfvars|tfstate|hcl|nomad|conf|cfg|cnf|properties|template|bicep|jsonnet|dhall|xml|service)$/i;

/** Files with such an extension that are known to describe no infrastructure. */
const UNRELATED_NAME =
  /^(\..*|package\.json|.*(-lock|\.lock)\.(json|ya?ml|hcl)|[tj]sconfig.*|(composer|renovate|angular|pom|mkdocs|codecov|swagger|openapi)\..*|.*\.schema\.json)$/i;

/** Whether a file's name allows that it describes infrastructure. Other files are read only if one of these refers to them. */
export function isConfigFileName(path: string): boolean {
  const name = getFileName(path);
  // An Ansible inventory says how large the clusters are.
  if (/^(hosts|inventory)(\.ini)?$/.test(name)) return true;
  if (/^(fly|netlify|railway|wrangler)\.toml$|^wrangler\.jsonc$/.test(name)) return true;
  if (!CONFIG_EXTENSION.test(name) || UNRELATED_NAME.test(name)) return false;
  if (/\.xml$/i.test(name)) return /cib|pacemaker|cluster/i.test(path);
  return !/\.service$/i.test(name) || /etcd/i.test(path);
}

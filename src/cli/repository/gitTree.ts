import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { indexByFolder } from "../../review/model/memoryTree.js";
import { type FileTree, isConfigFileName, type TreeEntry } from "../../review/model/walkTree.js";
import { toPortablePath } from "./diskTree.js";
import { runGit } from "./runGit.js";

const readGitLine = (folder: string, ...args: string[]): string | undefined => runGit(folder, args)?.toString().trim();

/**
 * Finds the commit to compare with: where the current branch left `revision`, so that later changes there do not count
 * as this branch's. Without a common ancestor, as in a shallow clone, it is `revision` itself.
 * @throws InputError
 */
export function resolveBaseCommit(folder: string, revision: string): string {
  if (readGitLine(folder, "rev-parse", "--is-inside-work-tree") !== "true")
    throw createInputError(
      "--base",
      !runGit(folder, ["--version"])
        ? "needs git, which is not installed; install it, or compare with --save and --diff"
        : `needs a git repository, but git finds none that it may use at ${folder}; run git status there to see why, or compare with --save and --diff`,
    );
  const resolve = (name: string): string | undefined =>
    name.startsWith("-") ? undefined : readGitLine(folder, "rev-parse", "--verify", "--quiet", `${name}^{commit}`);
  const commit = resolve(revision) ?? resolve(`origin/${revision}`);
  if (commit) return readGitLine(folder, "merge-base", commit, "HEAD") ?? commit;
  const names = readGitLine(folder, "for-each-ref", "--format=%(refname:short)")?.split("\n") ?? [];
  if (readGitLine(folder, "rev-parse", "--is-shallow-repository") === "true")
    throw createInputError(
      "--base",
      `${quoteValueForMessage(revision)} is not in this shallow clone; fetch it with its history first (in GitHub Actions, set fetch-depth: 0)`,
      "git fetch --unshallow origin '+refs/heads/*:refs/remotes/origin/*'",
    );
  const closest =
    findClosestMatch(revision, names) ?? names.find((name) => /^(origin\/)?(main|master|trunk)$/.test(name));
  throw createInputError(
    "--base",
    `${quoteValueForMessage(revision)} is not a branch, tag or commit in this clone`,
    closest,
  );
}

const KINDS_BY_MODE: Readonly<Record<string, TreeEntry["kind"]>> = { 160000: "submodule", 120000: "link" };

interface GitBlob {
  readonly id: string;
  readonly size: number;
}

/** Files up to this size that are likely to be read are all read by one process. */
const MAX_PREFETCHED_BYTES = 1024 * 1024;

/**
 * Opens a folder as it is in a commit, without checking it out. A folder that the commit lacks is empty.
 * @throws InputError
 */
export function openGitTree(root: string, commit: string): FileTree {
  const listing = runGit(root, ["ls-tree", "-r", "-l", "-z", commit]);
  if (!listing) throw createInputError("--base", `git cannot list the files of ${commit}; fetch that commit in full`);
  const entries = [...listing.toString().matchAll(/(\d+) \w+ (\w+) +(\S+)\t([^\0]+)\0/g)]
    .map(([, mode, id, size, path]) => ({
      path: path!,
      id: id!,
      size: Number(size),
      kind: KINDS_BY_MODE[mode!] ?? "file",
    }))
    .filter(({ path }) => path !== "./");
  const blobs = new Map<string, GitBlob>(entries.map((entry) => [entry.path, entry]));
  const isLikelyRead = ([path, { size }]: [string, GitBlob]): boolean =>
    size <= MAX_PREFETCHED_BYTES && (isConfigFileName(path) || /\.(gitignore|tpl|tftpl|env)$/.test(path));
  const prefetched = readBlobs(
    root,
    [...blobs].filter(isLikelyRead).map(([, { id }]) => id),
  );
  const readBytes = (path: string): Uint8Array => {
    const { id } = blobs.get(path)!;
    const bytes = prefetched.get(id) ?? readBlobs(root, [id]).get(id);
    if (bytes) return bytes;
    throw new UnparsableFileError({ file: path }, "is missing from this partial clone; fetch the base commit in full");
  };
  return {
    root: toPortablePath(root),
    list: indexByFolder(entries),
    readBytes,
    readLink: (path) => new TextDecoder().decode(readBytes(path)),
    isTracked: () => true,
  };
}

/** Reads blobs by id. Those that the clone lacks are left out. */
function readBlobs(folder: string, ids: readonly string[]): Map<string, Uint8Array> {
  const output = runGit(folder, ["cat-file", "--batch"], ids.map((id) => `${id}\n`).join("")) ?? Buffer.alloc(0);
  const contents = new Map<string, Uint8Array>();
  for (let offset = 0; offset < output.length; ) {
    const start = output.indexOf("\n", offset) + 1;
    const [id, , size] = output.toString("latin1", offset, start - 1).split(" ");
    offset = size === undefined ? start : start + Number(size) + 1;
    if (size !== undefined) contents.set(id!, output.subarray(start, offset - 1));
  }
  return contents;
}

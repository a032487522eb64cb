import { explainEmptyRepository, isEmptyRepository } from "../api/importFileTrees.js";
import { loadPresetCatalog } from "../api/presetCatalog.js";
import { createInputError, InputError } from "../input/diagnostics/inputError.js";
import { parseDuration } from "../input/units/duration.js";
import type { Flags } from "../jobs/question/flagValues.js";
import type { ConfigReview, RevisionComparison } from "../results/configImportAndReviewSchemas.js";
import type { ImportedSystem } from "../review/repository/importSystem.js";
import { compareRevisions } from "../review/study/compareRevisions.js";
import { reviewImportedSystem } from "../review/study/reviewSystem.js";
import { withDefaultScope } from "../review/study/systemScope.js";
import { readSystemFromConfigFiles, restrictToService } from "./configImport.js";
import { applyBackendLoadFlags, BACKEND_LOAD_FLAGS } from "./flags/backendLoadFlags.js";
import { readScopeFlags } from "./flags/scopeFlag.js";
import { applyOverridesToSystem } from "./importOverrides.js";
import { openGitTree, resolveBaseCommit } from "./repository/gitTree.js";
import { readRevisions } from "./repository/readBaseRevision.js";
import { listFolders, readRepository } from "./repository/readRepository.js";
import { printWarning } from "./terminal/inputWarnings.js";
import { clearProgressLine, createProgressLine } from "./terminal/progressLine.js";

/** The review of a system and, with `--base`, its differences from that revision. */
export interface SystemReview {
  readonly review: ConfigReview;
  readonly comparison?: RevisionComparison;
}

/**
 * Reviews the system that folders and config files describe together. If the folders hold only scenarios, it returns
 * their paths instead.
 * @throws InputError
 */
export async function reviewConfigFiles(
  paths: readonly string[],
  flags: Flags,
): Promise<SystemReview | { readonly scenarios: readonly string[] }> {
  const catalog = loadPresetCatalog();
  const rto = parseRtoFlag(flags);
  const progress = createProgressLine("services");
  const [folder] = listFolders(paths);
  const given = readScopeFlags(flags);
  if (rto !== undefined && folder !== undefined)
    printWarning({
      code: "target-not-judged",
      text: "--rto checks only each failover, and not the whole system. To judge that, set objectives.rto in hasim.yaml, or use hasim run",
    });
  const review = (system: ImportedSystem): SystemReview => ({
    review: reviewImportedSystem(
      withDefaultScope(applyBackendLoadFlags(applyOverridesToSystem(system, flags), flags), given),
      catalog,
      rto,
      progress,
    ),
  });
  try {
    if (folder === undefined) return review(await readSystemFromConfigFiles(paths, flags));
    const commit = flags.base === undefined ? undefined : resolveBaseCommit(folder, String(flags.base));
    const system = await readRepository(paths, flags, undefined, commit ? "names" : "none");
    const isEmpty = isEmptyRepository(system);
    if (isEmpty && !commit && system.files.length === 0 && system.repository.scenarios.length > 0)
      return system.repository;
    const { base: before, strict } =
      commit === undefined ? {} : await readRevisions(paths, flags, system, (root) => openGitTree(root, commit));
    if (isEmpty && !(strict?.base ?? before)?.services.length) throw new InputError(explainEmptyRepository(system));
    if (!before) return review(restrictToService(system, flags.service));
    const unusable = ["service", "nodes", "set", ...Object.keys(BACKEND_LOAD_FLAGS)].find(
      (flag) => flags[flag] !== undefined,
    );
    if (unusable)
      throw createInputError(
        `--${unusable}`,
        "cannot be used with --base, which compares whole systems; put corrections in hasim.yaml",
      );
    return compareRevisions(
      { base: { name: nameRevision(String(flags.base)), commit: commit!, system: before }, current: system, strict },
      given,
      catalog,
      rto,
      progress,
    );
  } finally {
    clearProgressLine();
  }
}

/** Shortens a full commit id, as CI systems pass it. */
const nameRevision = (revision: string): string => revision.replace(/^([\da-f]{7})[\da-f]{33,57}$/, "$1");

function parseRtoFlag({ rto }: Flags): number | undefined {
  if (rto === undefined) return undefined;
  const parsed = parseDuration(String(rto));
  if ("value" in parsed) return parsed.value;
  throw createInputError("--rto", parsed.message, parsed.suggestion);
}

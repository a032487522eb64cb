import { createImportedTextFile } from "../input/configFiles/configFileText.js";
import { quoteValueForMessage } from "../input/diagnostics/inputProblem.js";
import { parseDuration } from "../input/units/duration.js";
import type { ConfigReview, ImportResult } from "../results/configImportAndReviewSchemas.js";
import { openMemoryTree } from "../review/model/memoryTree.js";
import { type ImportedSystem, importSystemFromFiles } from "../review/repository/importSystem.js";
import { reviewImportedSystem } from "../review/study/reviewSystem.js";
import { withDefaultScope } from "../review/study/systemScope.js";
import { convertSystemToScenario } from "../review/study/systemToScenario.js";
import { HOSTING_ENVIRONMENT_NAMES, type HostingEnvironmentName } from "../scenario/environment/environmentSchema.js";
import { createArgumentError, unwrapOrThrowScenarioError, validateFileTextsArgument } from "./argumentValidation.js";
import { explainEmptyRepository, importFileTrees, isEmptyRepository } from "./importFileTrees.js";
import { loadPresetCatalog } from "./presetCatalog.js";

/** The text of each file, by file name: `{ "patroni.yml": text }`. */
export type FileTextsByName = Readonly<Record<string, string>>;

/**
 * Converts config files, manifests or plans into a scenario, as `hasim import` does. Returns the scenario's text and a
 * description of what was recognized.
 * @param options.environment the scenario's `environment`. Default: "cloud" if the files indicate one, otherwise
 * "datacenter".
 * @throws ScenarioError if a file is invalid or of an unknown format.
 * @example
 * const { scenario } = importFiles({ "patroni.yml": readFileSync("patroni.yml", "utf8") });
 * const { availability } = simulate(scenario);
 */
export function importFiles(
  files: FileTextsByName,
  options?: { readonly environment?: HostingEnvironmentName },
): ImportResult {
  const environment = options?.environment;
  if (environment !== undefined && !HOSTING_ENVIRONMENT_NAMES.includes(environment))
    throw createArgumentError(
      "environment",
      `${quoteValueForMessage(environment)} is not one of ${HOSTING_ENVIRONMENT_NAMES.join(", ")}`,
    );
  return convertSystemToScenario(parseSystem(files), { environment });
}

/**
 * Reviews config files, manifests or plans for availability risks, as `hasim check` does. Findings come with their
 * computed effect.
 * @param rto a duration; a slower failover is reported as a finding. Default: no limit.
 * @throws ScenarioError if a file or `rto` is invalid.
 * @example
 * const { findings } = reviewFiles({ "patroni.yml": readFileSync("patroni.yml", "utf8") }, "30s");
 */
export function reviewFiles(files: FileTextsByName, rto?: string): ConfigReview {
  const parsed = rto === undefined ? { value: undefined } : parseDuration(String(rto));
  if (!("value" in parsed)) throw createArgumentError("rto", parsed.message, parsed.suggestion);
  return reviewImportedSystem(parseSystem(files), loadPresetCatalog(), parsed.value);
}

/**
 * Reviews a whole repository, as `hasim check .` does: what users depend on, its downtime and cost, and the findings.
 * Unlike `reviewFiles`, it reads Terraform source, Kustomize overlays and hasim.yaml, and goes on past unreadable files.
 * @param files the text of each file, by its path in the repository.
 * @param options.env the environment to read. Default: the production one.
 * @throws ScenarioError if no environment can be selected, hasim.yaml is invalid, or there is no service.
 * @example
 * const { endToEnd } = await reviewRepository({ "infra/main.tf": readFileSync("infra/main.tf", "utf8") });
 */
export async function reviewRepository(
  files: FileTextsByName,
  options?: { readonly env?: string },
): Promise<ConfigReview> {
  const imported = await importFileTrees([openMemoryTree(listFileTexts(files))], {
    environment: options?.env === undefined ? undefined : { name: String(options.env), by: "the env option" },
    formatEnvironmentOption: (name) => `{ env: ${JSON.stringify(name)} }`,
  });
  const isEmpty = "services" in imported && isEmptyRepository(imported);
  const system = unwrapOrThrowScenarioError(isEmpty ? { problems: explainEmptyRepository(imported) } : imported);
  return reviewImportedSystem(withDefaultScope(system), loadPresetCatalog());
}

const listFileTexts = (files: FileTextsByName): ReturnType<typeof validateFileTextsArgument> =>
  validateFileTextsArgument(
    files,
    "files",
    'must be an object that maps file names to their contents (such as { "patroni.yml": text })',
  );

function parseSystem(files: FileTextsByName): ImportedSystem {
  const sources = listFileTexts(files).map(([file, text]) => createImportedTextFile(file, text));
  return unwrapOrThrowScenarioError(importSystemFromFiles(sources, loadPresetCatalog()));
}

import { type System, systemIn } from "../importers/system.js";
import { quote } from "../input/diagnostics/problem.js";
import { sourceOf } from "../input/source/source.js";
import { parseDuration } from "../input/units/duration.js";
import type { Imported, Review } from "../results/review.js";
import { ENVIRONMENTS, type EnvironmentName } from "../scenario/environment/environmentSchema.js";
import { importSystem } from "../study/review/imported.js";
import { review } from "../study/review/review.js";
import { loadCatalogue } from "./catalogue.js";
import { listFiles, requireAccepted, wrongArgument } from "./given.js";

/** The texts of a system's own files by their names: `{ "patroni.yml": text }`. */
export type Files = Readonly<Record<string, string>>;

/**
 * The scenario that settings, manifests or plans describe, and what was understood of them.
 * @param options.environment the scenario's `environment`. Default: cloud where the files show one, otherwise datacenter.
 * @throws ScenarioError
 */
export function importFiles(files: Files, options?: { readonly environment?: EnvironmentName }): Imported {
  const environment = options?.environment;
  if (environment !== undefined && !ENVIRONMENTS.includes(environment))
    throw wrongArgument("environment", `${quote(environment)} is not one of ${ENVIRONMENTS.join(", ")}`);
  return importSystem(systemFrom(files), environment);
}

/** Their findings, each with its computed effect. @param rto a failover that takes longer is one: "30s". @throws ScenarioError */
export function reviewFiles(files: Files, rto?: string): Review {
  const read = rto === undefined ? { value: undefined } : parseDuration(String(rto));
  if (!("value" in read)) throw wrongArgument("rto", read.message, read.suggestion);
  return review(systemFrom(files), loadCatalogue(), read.value);
}

function systemFrom(files: Files): System {
  const given = listFiles(files, "files", 'give the text of each by its name (such as { "patroni.yml": text })');
  const sources = given.map(([file, text]) => sourceOf(file, text));
  return requireAccepted(systemIn(sources, loadCatalogue()));
}

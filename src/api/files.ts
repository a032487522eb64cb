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

/** The text of each file, by file name: `{ "patroni.yml": text }`. */
export type Files = Readonly<Record<string, string>>;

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
export function importFiles(files: Files, options?: { readonly environment?: EnvironmentName }): Imported {
  const environment = options?.environment;
  if (environment !== undefined && !ENVIRONMENTS.includes(environment))
    throw wrongArgument("environment", `${quote(environment)} is not one of ${ENVIRONMENTS.join(", ")}`);
  return importSystem(systemFrom(files), environment);
}

/**
 * Reviews config files, manifests or plans for availability risks, as `hasim check` does. Findings come with their
 * computed effect.
 * @param rto a duration; a slower failover is reported as a finding. Default: no limit.
 * @throws ScenarioError if a file or `rto` is invalid.
 * @example
 * const { findings } = reviewFiles({ "patroni.yml": readFileSync("patroni.yml", "utf8") }, "30s");
 */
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

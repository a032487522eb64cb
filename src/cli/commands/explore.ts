import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { isDeepStrictEqual } from "node:util";
import type { Argv } from "yargs";
import { loadPresetCatalog, packageRootDir } from "../../api/presetCatalog.js";
import { reviewForPage } from "../../api/reviewForPage.js";
import { createInputError } from "../../input/diagnostics/inputError.js";
import { parseDuration } from "../../input/units/duration.js";
import { resolveDesignOrThrow, resolveStackDesignsOrThrow } from "../../jobs/requests/resolveScenarioDesigns.js";
import { undefinedIfThrows } from "../../kernel/undefinedIfThrows.js";
import { withDefaultScope } from "../../review/study/systemScope.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseAndCompleteScenario } from "../../scenario/parseScenario.js";
import { serializeScenario } from "../../scenario/serializeScenario.js";
import { type Flags, stringFlag } from "../flags/flagHelpers.js";
import { readScenarioOverrides, withScenarioFlags } from "../flags/scenarioFlags.js";
import { readScopeFlags } from "../flags/scopeFlag.js";
import { applyOverridesToSystem } from "../importOverrides.js";
import { getImportedSystem, readInputText } from "../inputFiles.js";
import { writeFileAtomically } from "../outputs/atomicWrite.js";
import { validateOutputPathFlag } from "../outputs/outputPathValidation.js";
import { loadScenarioAndClusterDesign, readScenarioWithFlags } from "../scenarioLoading.js";
import { ExitCode } from "../terminal/exitCodes.js";

export const command = "explore [scenario]";
export const scope = "stack";

const DEFAULT_FILE = "hasim.html";
/** The tag in the page that holds its initial state. */
const INITIAL_STATE_TAG = '<script type="application/json" id="given">';

export const builder = (yargs: Argv): Argv =>
  withScenarioFlags(yargs).option(
    "out",
    stringFlag("Output:", `Write the page to this .html file. Default: ${DEFAULT_FILE}.`),
  );

/** Writes the page and prints its URL. */
export async function handler(flags: Flags): Promise<number> {
  const out = validateOutputPathFlag({ ...flags, out: flags.out ?? DEFAULT_FILE }, "out", [".html"])!;
  if (flags.out === undefined && isFile(out) && !readFileSync(out, "utf8").includes(INITIAL_STATE_TAG))
    throw createInputError(
      out,
      "already exists and was not written by hasim explore, so it is not overwritten",
      "--out another.html",
    );
  const scenario = readScenarioText(flags.scenario as string | undefined, readScenarioOverrides(flags));
  const state = JSON.stringify(scenario === undefined ? null : buildInitialState(scenario, flags)).replaceAll(
    "<",
    "\\u003c",
  );
  const template = readFileSync(join(packageRootDir, "dist/page/hasim.html"), "utf8");
  writeFileAtomically(
    out,
    template.replace(`${INITIAL_STATE_TAG}null`, () => INITIAL_STATE_TAG + state),
  );
  // Nothing may follow a page that is written to a pipe.
  if (out.endsWith(".html")) process.stdout.write(`Wrote the page. Open it in a browser:\n\n  ${pathToFileURL(out)}\n`);
  return ExitCode.DONE;
}

/** Returns the scenario to play and, if it comes from a folder or config files, their review. */
function buildInitialState(scenario: string, flags: Flags) {
  const read = flags.scenario === undefined ? undefined : getImportedSystem(String(flags.scenario));
  if (!read) return { setting: { scenario } };
  const { scope, environment, ...design } = normalizeScenario(scenario);
  const given = readScopeFlags({ scope: flags.scope && scope, environment: flags.environment && environment });
  // This command accepts values of `--nodes`, `--set` and `--rto` that `check` does not. They change only the scenario.
  const system = undefinedIfThrows(() => applyOverridesToSystem(read, flags)) ?? read;
  const rto = parseDuration(String(flags.rto));
  const review = reviewForPage(withDefaultScope(system, given), "value" in rto ? rto.value : undefined);
  const isReviewed = isDeepStrictEqual(
    { ...normalizeScenario(review.scenario), scope, environment },
    { ...design, scope, environment },
  );
  return { setting: { scenario: isReviewed ? review.scenario : scenario }, review };
}

const normalizeScenario = (text: string) =>
  parseAndNormalizeScenario(text, "", loadPresetCatalog()).data as Record<string, unknown>;

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/**
 * Returns the scenario file and flags merged into one text, or undefined if there are neither.
 * @throws InputError
 */
function readScenarioText(file: string | undefined, overrides: ScenarioOverrides): string | undefined {
  const hasOverrides = Object.keys(overrides).length > 0;
  if (file !== undefined) {
    const parsed = readScenarioWithFlags(file, file, overrides);
    if (!resolveStackDesignsOrThrow(parsed) && !parsed.isForPlan && !parsed.scenario.drill?.alone)
      resolveDesignOrThrow(parsed);
  } else if (hasOverrides) loadScenarioAndClusterDesign(file, overrides);
  else return undefined;
  const text = file === undefined ? "{}" : readInputText(file);
  return hasOverrides
    ? serializeScenario(parseAndCompleteScenario(text, "", loadPresetCatalog(), overrides).data, text)
    : text;
}

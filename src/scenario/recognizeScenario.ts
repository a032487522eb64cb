import { findClosestMatch } from "../input/diagnostics/didYouMean.js";
import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import type { PresetCatalog } from "../input/presets/catalog.js";
import { parseAndNormalizeScenario } from "./parseNormalizedDocument.js";
import { QUESTION_FIELDS } from "./question/questionSchema.js";
import { scenarioSchema } from "./schema.js";
import { findSchemaPathsForKey } from "./schemaKeyPaths.js";

const SCENARIO_KEY = /(^|^\{\s*)["']?(architecture|needs|stack|drill|experiment|title)["']?\s*:/m;
/** The section of a job, with a key that other programs do not have there. */
const JOB_SECTION = /^(?:run|plan|compare):.{0,2000}?\b(?:architecture|stack|subject|budget|designs):/ms;

/** The maximum number of lines and keys to examine. */
const SAMPLE_SIZE = 2000;

/** Checks, without parsing, whether a text has a top-level key that marks it as a scenario. */
export const textHasScenarioMarkerKey = (text: string): boolean => SCENARIO_KEY.test(text) || JOB_SECTION.test(text);

/**
 * Checks whether a text is meant as a scenario, valid or not: it is empty, has a key that marks a scenario, or at least
 * a third of its top-level keys are scenario keys. One or two lines also pass if every key is a misspelled or misplaced
 * scenario key.
 */
export function resemblesScenario(text: string, fileName: string, catalog: PresetCatalog): boolean {
  if (textHasScenarioMarkerKey(text)) return true;
  const { data } = parseAndNormalizeScenario(text, fileName, catalog);
  const lines = text.split("\n", SAMPLE_SIZE).filter((line) => /^\s*[^\s#]/.test(line));
  const keys = (data instanceof Object ? Object.keys(data) : findOutermostKeys(lines))
    .slice(0, SAMPLE_SIZE)
    .map(foldCaseAndSeparators);
  const isShort = lines.length <= 2;
  // For a short text without keys, a syntax error is more helpful, and it quotes none of the text.
  if (keys.length === 0) return data === undefined ? isShort : data instanceof Object;
  // Every package manifest has a license, and many config files have a host, a run or a plan.
  const topLevel = Object.keys({ ...scenarioSchema.shape, ...QUESTION_FIELDS })
    .filter((key) => !["license", "host", "run", "plan"].includes(key))
    .map(foldCaseAndSeparators);
  const isMisspelled = (key: string) => findClosestMatch(key, topLevel) !== undefined;
  const known = keys.filter((key) => topLevel.includes(key) || (key.length > 6 && isMisspelled(key)));
  if (3 * known.length >= keys.length) return true;
  return isShort && keys.every((key) => isMisspelled(key) || findSchemaPathsForKey(key).length > 0);
}

/** Returns the least indented keys of a text that is not a YAML mapping. */
function findOutermostKeys(lines: readonly string[]): string[] {
  const entries = lines.flatMap((line) => {
    const indent = line.search(/[^\s{"']/);
    const key = /^([\w -]{1,40})[\w.]{0,200}["']?\s{0,200}[:=]/.exec(line.slice(indent))?.[1];
    return key === undefined ? [] : [{ indent, key }];
  });
  const min = Math.min(...entries.map(({ indent }) => indent));
  return entries.filter(({ indent }) => indent === min).map(({ key }) => key);
}

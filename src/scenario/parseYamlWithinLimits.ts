import { createFailedYamlParse, type ParsedYaml, parseYaml } from "../input/yaml/parseYaml.js";
import { SCENARIO_YAML_SIZE_LIMITS, type YamlSizeLimits } from "../input/yaml/sizeLimits.js";
import { formatTooManyServicesError, MAX_STACK_SERVICES } from "./stack/stackSchema.js";

const MAX_EXPECTATIONS = 100_000;
const TOO_MANY = "has more than 100,000 expectations; split them into several files and pass them all to hasim verify";

/** The additional characters and tokens allowed for each expectation. */
const PER_EXPECTATION = { length: 320, tokens: 50 };
/** The additional characters and tokens allowed for each service of a stack. `hasim import` writes about half as much, most of it comments. */
const PER_SERVICE = { length: 4_000, tokens: 400 };

/** Matches comments, which are skipped, and the two keys that every expectation has. */
const EXPECTATION_KEYS = /^ *#.*|\b(?:(figure)|(value|equals|between))["']? ?:/gim;

/** The length in characters above which parsing takes noticeable time. */
const LONG_TEXT_LENGTH = 20_000;

/** Weakly caches the last long text parsed, because a command parses the same one several times. */
let lastParsed: WeakRef<ParsedYaml & { readonly text: string; readonly file: string }> | undefined;

/** Parses a scenario's YAML, or rejects it if it is too large. */
export function parseScenarioYaml(text: string, file: string): ParsedYaml {
  if (text.length < LONG_TEXT_LENGTH) return parseYaml(text, file);
  const cached = lastParsed?.deref();
  if (cached?.text === text && cached.file === file) return cached;
  const expectations = countExpectations(text);
  if (expectations > MAX_EXPECTATIONS) return createFailedYamlParse([{ file, path: "expect", message: TOO_MANY }]);
  const services = countServices(text);
  if (services > MAX_STACK_SERVICES)
    return createFailedYamlParse([{ file, path: "stack.services", message: formatTooManyServicesError(services) }]);
  const parsed = { ...parseYaml(text, file, getSizeLimits(expectations, services)), text, file };
  lastParsed = new WeakRef(parsed);
  return parsed;
}

/** Counts expectations without parsing, which takes seconds if there are very many. Tolerates one misspelled key. */
function countExpectations(text: string): number {
  if (!/\bexpect/i.test(text)) return 0;
  let figures = 0;
  let values = 0;
  for (const [, figure, value] of text.matchAll(EXPECTATION_KEYS)) {
    if (figure) figures++;
    if (value) values++;
    if (figures > MAX_EXPECTATIONS) return figures;
  }
  return Math.max(figures, Math.min(values, MAX_EXPECTATIONS));
}

/** Counts a stack's services without parsing, if each starts a line. Other layouts are counted after parsing. */
function countServices(text: string): number {
  const stack = text.search(/^stack:/m);
  const first = stack < 0 ? null : /^( +)services: *\r?\n(?=(\1 +)["'\w])/m.exec(text.slice(stack));
  if (!first) return 0;
  const column = first[2]!.length;
  let count = 0;
  for (const [, indent = ""] of text.slice(stack + first.index + first[0].length).matchAll(/^( *)["'\w]/gm)) {
    if (indent.length < column) break;
    if (indent.length === column) count++;
  }
  return count;
}

/**
 * Returns the size limits of a scenario's text. They grow with the number of expectations and services, which programs
 * generate by the thousand.
 */
function getSizeLimits(expectations: number, services: number): YamlSizeLimits {
  if (expectations + services === 0) return SCENARIO_YAML_SIZE_LIMITS;
  const getLimit = (what: "length" | "tokens"): number =>
    SCENARIO_YAML_SIZE_LIMITS[what] + PER_EXPECTATION[what] * expectations + PER_SERVICE[what] * services;
  return {
    ...SCENARIO_YAML_SIZE_LIMITS,
    length: getLimit("length"),
    tokens: getLimit("tokens"),
    tooLongMessage:
      expectations > services
        ? `is larger than 1 MiB plus ${PER_EXPECTATION.length} characters per expectation; split the expectations into several files`
        : `is larger than 1 MiB plus ${PER_SERVICE.length} characters per service; remove comments, or write identical services once with count`,
  };
}

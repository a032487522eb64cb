import { type Limits, OF_A_SCENARIO } from "../input/yaml/yamlScan.js";
import { readYaml, refused, type YamlText } from "../input/yaml/yamlText.js";
import { MOST_SERVICES, tooManyServices } from "./stack/stackSchema.js";

const MOST_EXPECTATIONS = 100_000;
const TOO_MANY =
  "has more than 100,000 expectations; divide them among several files, which hasim verify takes at once";

/** The additional characters and tokens allowed for each expectation. */
const EACH = { length: 320, tokens: 50 };

/** Matches comments, which are skipped, and the two keys that every expectation has. */
const KEYS = /^ *#.*|\b(?:(figure)|(value|equals|between))["']? ?:/gim;

/** The length in characters above which parsing takes noticeable time. */
const LONG = 20_000;

/** Weakly caches the last long text parsed, because a command parses the same one several times. */
let last: WeakRef<YamlText & { readonly text: string; readonly file: string }> | undefined;

/** Parses a scenario's YAML, or rejects it if it is too large. */
export function yamlOfScenario(text: string, file: string): YamlText {
  if (text.length < LONG) return readYaml(text, file);
  const known = last?.deref();
  if (known?.text === text && known.file === file) return known;
  const expectations = expectationsIn(text);
  if (expectations > MOST_EXPECTATIONS) return refused([{ file, path: "expect", message: TOO_MANY }]);
  const services = servicesIn(text);
  if (services > MOST_SERVICES) return refused([{ file, path: "stack.services", message: tooManyServices(services) }]);
  const read = { ...readYaml(text, file, limitsWith(expectations)), text, file };
  last = new WeakRef(read);
  return read;
}

/** Counts expectations without parsing, which takes seconds if there are very many. Tolerates one misspelled key. */
function expectationsIn(text: string): number {
  if (!/\bexpect/i.test(text)) return 0;
  let [figures, values] = [0, 0];
  for (const [, figure, value] of text.matchAll(KEYS)) {
    if (figure) figures++;
    if (value) values++;
    if (figures > MOST_EXPECTATIONS) return figures;
  }
  return Math.max(figures, Math.min(values, MOST_EXPECTATIONS));
}

/** Counts a stack's services without parsing, if each starts a line. Other layouts are counted after parsing. */
function servicesIn(text: string): number {
  const stack = text.search(/^stack:/m);
  const first = stack < 0 ? null : /^( +)services: *\r?\n(?=(\1 +)\w)/m.exec(text.slice(stack));
  if (!first) return 0;
  const column = first[2]!.length;
  let count = 0;
  for (const [, indent = ""] of text.slice(stack + first.index + first[0].length).matchAll(/^( *)\w/gm)) {
    if (indent.length < column) break;
    if (indent.length === column) count++;
  }
  return count;
}

/**
 * Returns the size limits of a scenario's text. They grow with the number of expectations, which programs generate by
 * the thousand.
 */
function limitsWith(expectations: number): Limits {
  if (expectations === 0) return OF_A_SCENARIO;
  return {
    ...OF_A_SCENARIO,
    length: OF_A_SCENARIO.length + EACH.length * expectations,
    tokens: OF_A_SCENARIO.tokens + EACH.tokens * expectations,
    tooLong: `is larger than 1 MiB and ${EACH.length} characters for each expectation; divide them among several files`,
  };
}

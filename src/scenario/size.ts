import { type Limits, OF_A_SCENARIO } from "../input/yaml/yamlScan.js";
import { readYaml, refused, type YamlText } from "../input/yaml/yamlText.js";
import { MOST_SERVICES, tooManyServices } from "./stack/stackSchema.js";

const MOST_EXPECTATIONS = 100_000;
const TOO_MANY =
  "has more than 100,000 expectations; divide them among several files, which hasim verify takes at once";

/** What a text may hold more for each expectation in it. */
const EACH = { length: 320, tokens: 50 };

/** Comments, which do not count, and the two keys that every expectation has. */
const KEYS = /^ *#.*|\b(?:(figure)|(value|equals|between))["']? ?:/gim;

/** Characters from which on it takes a while to parse a text. */
const LONG = 20_000;

/** The long text that was read last, while memory is to spare: a command asks for the same one several times. */
let last: WeakRef<YamlText & { readonly text: string; readonly file: string }> | undefined;

/** The YAML of a scenario, if it is not too large. */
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

/** How many expectations a text has, told without parsing it, which takes seconds for very many. One of the keys may be misspelt. */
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

/** The same of the services of a stack, where each begins a line; others are counted once they are parsed. */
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

/** How much the text of a scenario may hold: programs write expectations by the thousand, and nothing else. */
function limitsWith(expectations: number): Limits {
  if (expectations === 0) return OF_A_SCENARIO;
  return {
    ...OF_A_SCENARIO,
    length: OF_A_SCENARIO.length + EACH.length * expectations,
    tokens: OF_A_SCENARIO.tokens + EACH.tokens * expectations,
    tooLong: `is larger than 1 MiB and ${EACH.length} characters for each expectation; divide them among several files`,
  };
}

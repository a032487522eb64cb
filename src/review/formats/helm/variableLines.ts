import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../../kernel/collections.js";

/** Matches a line that names an environment variable: `- name: DB_HOST`, or `DB_HOST:` as a key. */
const VARIABLE_LINE = /^[ -]{0,40}(?:name: *["']?([A-Z][A-Z\d_]{2,99})["']? *$|([A-Z][A-Z\d_]{2,99}):)/;
/** The lines that follow the name of a variable in a container. */
const VALUE_LINE = /^ {0,60}(?:value|valueFrom|\w{1,20}Ref|name|key|optional):/;
/** Values are searched up to this number. Aliases can make a small file describe a vast tree. */
const MAX_SEARCHED_VALUES = 20_000;

const findVariable = (line: string): string | undefined => VARIABLE_LINE.exec(line)?.slice(1).find(Boolean);

/** Returns, for each line of a rendered manifest, the environment variable that it belongs to. */
export function listVariablesByLine(lines: readonly string[]): (string | undefined)[] {
  let current: string | undefined;
  return lines.map((line) => {
    current = findVariable(line) ?? (VALUE_LINE.test(line) ? current : undefined);
    return current;
  });
}

interface Definition {
  readonly name: string | undefined;
  readonly at: SourceLocation;
}

function listInValues(values: YamlConfigNode): Definition[] {
  const nodes = [values];
  for (const node of nodes) {
    if (nodes.length >= MAX_SEARCHED_VALUES) break;
    nodes.push(...[...node.entries, ...node.items].slice(0, MAX_SEARCHED_VALUES - nodes.length));
  }
  return nodes.map(({ key, text, at }) => ({ name: findVariable(key === "name" ? `name: ${text}` : `${key}:`), at }));
}

/**
 * Finds where a chart defines each environment variable that a template takes from its values or from a helper. A variable
 * that one source defines several times has no location.
 * @param values those that win come first.
 */
export function indexVariables(
  values: readonly YamlConfigNode[],
  helpers: readonly { readonly file: string; readonly text: string }[],
): Map<string | undefined, SourceLocation | undefined> {
  const inHelpers = helpers.flatMap(({ file, text }) =>
    text.split("\n").map((line, i) => ({ name: findVariable(line), at: { file, line: i + 1 } })),
  );
  return new Map(
    [inHelpers, ...values.map(listInValues).reverse()].flatMap((definitions) =>
      [...groupBy(definitions, ({ name }) => name)].map(([name, [first, ...others]]) => [
        name,
        name && others.every(({ at }) => at.file === first.at.file && at.line === first.at.line) ? first.at : undefined,
      ]),
    ),
  );
}

import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { getOrCompute } from "../../../kernel/memoize.js";

export const isSamConfig = (file: string): boolean => /(^|\/)samconfig[\w.-]{0,40}\.toml$/.test(file);

const SECTION = /^\[([\w-]{1,60})(\.(?:deploy|global)\.parameters\])?/;
/** `Name=value`, whose value may be in escaped quotes. */
const OVERRIDE = /(?<![\w\\])(\w{1,255})=(?:\\"([^"]*?)\\"|'([^']*)'|"([^"\s,]+)"|([^\s"']*))/g;

/** Reads the `parameter_overrides` of a `samconfig.toml`, which are a string or a list, for each of its environments. */
export function parseSamOverrides({ file, text }: ImportedTextFile): Map<string, YamlConfigNode[]> {
  const overrides = new Map<string, YamlConfigNode[]>();
  let environment: string | undefined;
  let isInOverrides = false;
  const lines = text.split("\n").map((line) => line.trim());
  for (const [i, line] of lines.entries()) {
    const section = SECTION.exec(line);
    const key = /^(\w{1,100})(?: +=|= *["'[])/.exec(line);
    if (section) environment = section[2] && section[1];
    if (section || key) isInOverrides = key?.[1] === "parameter_overrides";
    if (!environment || !isInOverrides || line.startsWith("#")) continue;
    for (const [, name, ...values] of line.slice(key?.[0].length).matchAll(OVERRIDE))
      getOrCompute(overrides, environment, () => []).push(
        new YamlConfigNode(name!, { file, line: i + 1 }, values.find(Boolean) ?? ""),
      );
  }
  return overrides;
}

import { type ImportedTextFile, UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { RecordedCall } from "../../model/configValueReader.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";

/** Jaeger and Zipkin both answer with a list of `{parent, child, callCount}`. Jaeger puts it under `data`. */
export const dependencyListImporter: ConfigFileImporter = {
  name: "Jaeger and Zipkin",
  files: "the answer of Jaeger's `/api/dependencies` or Zipkin's `/api/v2/dependencies`, beside other files",
  extracts: "which service was seen to call which",
  addsOnlyEdges: true,
  recognizes: ({ text }) =>
    /^\s*(?:(?:\/\/|#).*\n\s*)*[[{]/.test(text) &&
    [/"callCount"\s*:/, /"parent"\s*:/, /"child"\s*:/].every((key) => key.test(text)),
  parse(sources, notes) {
    for (const call of sources.flatMap(parseCalls)) notes.recordedCalls.push(call);
    return [];
  },
};

function parseCalls(source: ImportedTextFile): RecordedCall[] {
  // `jq '.data[]'` prints one link after another.
  const links = parseYamlConfigDocuments(source).flatMap(
    (tree) => [tree, tree.get("data")].find(({ isList }) => isList)?.items ?? tree,
  );
  return links.map((link) => ({ caller: readName(link, "parent"), target: readName(link, "child"), at: link.at }));
}

function readName(link: YamlConfigNode, key: string): string {
  const name = link.get(key).text?.trim();
  if (name) return name.slice(0, MAX_NAME_LENGTH);
  throw new UnparsableFileError(
    link.at,
    `has a dependency without the name of its ${key}; write it as {"parent": "web", "child": "api", "callCount": 1}`,
  );
}

const MAX_NAME_LENGTH = 120;

import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlScalar } from "../../../input/configFiles/yamlTreeEdits.js";
import { inferEnvironment } from "../../catalog/environments.js";
import { getFileName } from "../../model/paths.js";
import { PRODUCTION_NAME } from "./intrinsicFunctions.js";
import type { Template } from "./template.js";

export const ENVIRONMENT_PARAMETER = /(?:env|environment|stage)(?:name|type)?$/i;

/** Finds the production value of a parameter that names the environment, unless that is its default already. */
export type ProductionValueFinder = (template: Template, declaration: YamlConfigNode) => YamlConfigNode | undefined;

/** Lists the keys and values in the first few levels of a section. */
const listWords = (node: YamlConfigNode, levels = 6): string[] =>
  levels === 0
    ? []
    : [node.key, node.text ?? "", ...[...node.items, ...node.entries].flatMap((child) => listWords(child, levels - 1))];

const findProductionWord = (nodes: readonly YamlConfigNode[]): string | undefined =>
  nodes.flatMap((node) => listWords(node)).find((word) => PRODUCTION_NAME.test(word));

const inferDefaultEnvironment = (declaration: YamlConfigNode): string | undefined =>
  inferEnvironment([declaration.get("Default").text ?? ""]);

/** Finds how a template's conditions or mappings spell production, for a parameter that names the environment. */
function findOwnSpelling({ root }: Template, declaration: YamlConfigNode): string | undefined {
  const conditions = root.get("Conditions");
  // A default such as `CODE` or `shop` may not be a stage at all, so a condition must be about this very parameter.
  return findProductionWord(
    declaration.get("Default").exists && !inferDefaultEnvironment(declaration)
      ? conditions.entries.filter((condition) => listWords(condition).includes(declaration.key))
      : [conditions, root.get("Mappings")],
  );
}

const needsProductionValue = ({ file, environment = "prod" }: Template, declaration: YamlConfigNode): boolean =>
  ENVIRONMENT_PARAMETER.test(declaration.key) &&
  environment === "prod" &&
  !inferEnvironment([], getFileName(file)) &&
  inferDefaultEnvironment(declaration) !== "prod";

/**
 * Creates the finder for templates that are deployed together. Parameters with the same name and default get the same
 * value, because the names of exports and imports are built from them.
 */
export function createProductionValueFinder(templates: readonly Template[]): ProductionValueFinder {
  const identify = (declaration: YamlConfigNode): string => `${declaration.key}=${declaration.get("Default").text}`;
  const spellings = new Map<string, string>();
  for (const template of templates)
    for (const declaration of template.root.get("Parameters").entries) {
      const word = needsProductionValue(template, declaration) && findOwnSpelling(template, declaration);
      if (word) spellings.set(identify(declaration), word);
    }
  return (template, declaration) => {
    const word =
      needsProductionValue(template, declaration) &&
      (findOwnSpelling(template, declaration) ?? spellings.get(identify(declaration)));
    return word ? createYamlScalar(declaration, word) : undefined;
  };
}

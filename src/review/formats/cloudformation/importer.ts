import { type ImportedTextFile, UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ImportedService } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { terraformImporter } from "../terraform/importer.js";
import type { EvaluatedTerraformFile, TerraformResource } from "../terraform/parseResources.js";
import { linkStacks } from "./linkStacks.js";
import { isCloudFormationTemplate, parseTemplate, type Template } from "./template.js";
import { translateStack } from "./translateStack.js";

export const cloudFormationImporter: ConfigFileImporter = {
  name: "CloudFormation",
  files: "templates in YAML or JSON, including SAM templates and CDK's `cdk.out/*.template.json`",
  extracts: "the same AWS resources as from Terraform, through parameters, conditions, exports and nested stacks",
  recognizes: ({ text }) => isCloudFormationTemplate(text),
  parse: parseServices,
};

function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  const resources = translateTemplates(sources, notes);
  if (resources.length === 0) return [];
  const { file } = resources[0]!.at;
  const configuration = new YamlConfigNode("", { file, line: 1 }, undefined);
  const translated: EvaluatedTerraformFile = { file, text: "", inventory: { resources, configuration, changes: [] } };
  return terraformImporter.parse([translated], notes);
}

/**
 * Translates templates into the Terraform resources that they stand for. A template that cannot be parsed is reported
 * in `notes`.
 * @throws UnparsableFileError beyond the limits on expansion.
 */
export function translateTemplates(
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
): TerraformResource[] {
  const templates = sources.flatMap((source): Template[] => {
    try {
      return [parseTemplate(source)];
    } catch (error) {
      if (!(error instanceof UnparsableFileError)) throw error;
      notes.problems.push(error.problem);
      return [];
    }
  });
  const stacks = linkStacks(
    templates.sort((a, b) => Number(a.file > b.file) - Number(a.file < b.file)),
    notes,
  );
  const found = stacks.flatMap((stack) => translateStack(stack, notes).map((resource) => ({ resource, stack })));
  const byName = groupBy(found, ({ resource }) => resource.translatedFrom!.name);
  const shared = new Set([...byName].flatMap(([name, all]) => (unique(all.map(({ stack }) => stack))[1] ? name : [])));
  return found.map(({ resource, stack }) => {
    const translatedFrom = resource.translatedFrom!;
    // A name that several stacks use gets its stack's as a prefix: `orders` for orders/template.yaml.
    const name = `${stack.parent?.resource.key ?? stack.name.replace(/\/template\.ya?ml$/, "")}.${translatedFrom.name}`;
    return shared.has(translatedFrom.name) ? { ...resource, translatedFrom: { ...translatedFrom, name } } : resource;
  });
}

import { loadHclParser } from "../../../src/api/hclParser.js";
import type { YamlConfigNode } from "../../../src/input/configFiles/yamlConfigTree.js";
import type {
  EvaluatedTerraformFile,
  TerraformResource,
} from "../../../src/review/formats/terraform/parseResources.js";
import { createTerraformFormat } from "../../../src/review/formats/terraform/source/terraformFormat.js";
import { ImportDiagnostics } from "../../../src/review/model/configValueReader.js";
import type { RepositoryFiles } from "../../../src/review/model/project.js";

export const parser = await loadHclParser();

type Texts = Readonly<Record<string, string>>;

const toRepositoryFiles = (texts: Texts): RepositoryFiles => ({
  paths: Object.keys(texts).sort(),
  has: (path) => Object.hasOwn(texts, path),
  read: (path) => (Object.hasOwn(texts, path) ? texts[path] : undefined),
  readBytes: () => undefined,
});

export const findProjects = (texts: Texts) => createTerraformFormat(parser).find(toRepositoryFiles(texts));

const toPlain = (node: YamlConfigNode): unknown =>
  node.text ??
  (node.isList
    ? node.items.map(toPlain)
    : node.isMapping
      ? Object.fromEntries(node.entries.map((entry) => [entry.key, toPlain(entry)]))
      : null);

/** Evaluates the first project, or the one with this variant or path. */
export function evaluateFiles(texts: Texts, name?: string) {
  const notes = new ImportDiagnostics();
  const project = findProjects(texts).projects.find(({ path, variant }) => !name || name === (variant ?? path));
  const [file] = (project?.render(toRepositoryFiles(texts), notes) ?? []) as EvaluatedTerraformFile[];
  const list = file?.inventory.resources ?? [];
  const resources: Record<string, TerraformResource> = Object.fromEntries(list.map((one) => [one.address, one]));
  const values = Object.fromEntries(list.map((one) => [one.address, toPlain(one.values)]));
  return { resources, values, outputs: file && toPlain(file.inventory.outputs!), problems: notes.problems };
}

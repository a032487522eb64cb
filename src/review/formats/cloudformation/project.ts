import { createImportedTextFile, type ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import {
  parseTaggedYamlDocuments,
  parseYamlConfigDocuments,
  type YamlConfigNode,
} from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping, withYamlEntries } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, maxBy, minBy } from "../../../kernel/collections.js";
import { undefinedIfThrows } from "../../../kernel/undefinedIfThrows.js";
import { inferEnvironment, isForDevelopers } from "../../catalog/environments.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import type { Project, ProjectFormat, RepositoryFiles } from "../../model/project.js";
import { ENVIRONMENT_PARAMETER } from "./environmentParameters.js";
import { cloudFormationImporter } from "./importer.js";
import { isSamConfig, parseSamOverrides } from "./samConfig.js";

import { isCloudFormationTemplate, type ParameterizedTemplateFile, parseTemplate } from "./template.js";

interface TemplateFile {
  readonly source: ImportedTextFile;
  readonly declared: YamlConfigNode;
}

interface ParameterFile {
  readonly file: string;
  readonly parameters: YamlConfigNode;
  /** For a `samconfig.toml` or a Sceptre stack, the environment that these values are for. */
  readonly section?: string;
}

const SAMPLE = /(^|\/)(examples?|samples?)\//;

/**
 * Templates that get parameters from files such as `params/prod.json` or from hasim.yaml, or that include files. Any
 * other template is read on its own.
 */
export const cloudFormationProjectFormat: ProjectFormat = {
  name: cloudFormationImporter.name,
  find(files) {
    const texts = files.paths
      .filter((file) => /\.(json|ya?ml|template)$/.test(file) || isSamConfig(file))
      .map((file) => ({ file, text: undefinedIfThrows(() => files.read(file, "verbatim")) ?? "" }));
    const parameterFiles = texts.flatMap(parseParameterFile);
    const parameterized = texts.filter(
      (source) =>
        (listIncludedFiles(source, files).length > 0 ||
          files.variables?.entries.some(({ key }) => source.text.includes(key))) &&
        isCloudFormationTemplate(source.text),
    );
    if (parameterFiles.length + parameterized.length === 0) return { projects: [], claimed: [] };
    const findTemplate = indexByParameter(texts.filter(({ text }) => isCloudFormationTemplate(text)));
    const groups: { source: ImportedTextFile; variants: ParameterFile[] }[] = [
      ...groupBy(parameterFiles, findTemplate),
    ].flatMap(([template, all]) => {
      // A template that is deployed does not take its values from a sample.
      const variants = all.filter(({ file }) => !SAMPLE.test(file) || SAMPLE.test(template?.source.file ?? ""));
      return template && variants[0] ? [{ source: template.source, variants }] : [];
    });
    for (const { file, text } of parameterized)
      if (!groups.some(({ source }) => source.file === file))
        groups.push({ source: createImportedTextFile(file, text), variants: [] });
    return {
      projects: groups.flatMap(({ source, variants }) => listProjects(source, variants)),
      claimed: groups.flatMap(({ source, variants }) => [source.file, ...variants.map(({ file }) => file)]),
    };
  },
};

/** Parses the AWS CLI's list of `ParameterKey` and `ParameterValue`, CodePipeline's `Parameters` object, SAM's overrides or a Sceptre stack. */
function parseParameterFile({ file, text }: ImportedTextFile): ParameterFile[] {
  if (isSamConfig(file))
    return [...parseSamOverrides({ file, text })].map(([section, entries]) => ({
      file,
      section,
      parameters: createYamlMapping(entries[0]!, entries),
    }));
  if (SCEPTRE_TEMPLATE.test(text) && /^parameters:/m.test(text)) return parseSceptreConfig({ file, text });
  if (!/\bParameterKey\b|"Parameters"/.test(text) || isCloudFormationTemplate(text)) return [];
  const [root] = undefinedIfThrows(() => parseYamlConfigDocuments(createImportedTextFile(file, text))) ?? [];
  if (!root) return [];
  const entries = [
    ...root.items.map((item) => item.get("ParameterValue").withKey(item.get("ParameterKey").text ?? "")),
    ...root.get("Parameters").entries,
  ].filter((entry) => entry.text !== undefined);
  return entries.length > 0 ? [{ file, parameters: createYamlMapping(root, entries) }] : [];
}

const SCEPTRE_TEMPLATE = /^template(?:_path:|: *\n(?: +type:.*\n)? +path:)/m;

/** Sceptre's `!stack_output STACK.yaml::NAME` is resolved like an import. */
const expandSceptreTag = (name: string): string => (name === "stack_output" ? "Fn::ImportValue" : name);

/** Parses the plain values and the outputs that a Sceptre stack is given. Its environment is its folder below `config`. */
function parseSceptreConfig({ file, text }: ImportedTextFile): ParameterFile[] {
  const [root] =
    undefinedIfThrows(() => parseTaggedYamlDocuments(createImportedTextFile(file, text), expandSceptreTag)) ?? [];
  const entries =
    root
      ?.get("parameters")
      .entries.filter((entry) => entry.text !== undefined || entry.get("Fn::ImportValue").exists) ?? [];
  const section = /(?:^|\/)config\/([^/]+)\//.exec(file)?.[1] ?? "default";
  return entries[0] ? [{ file, section, parameters: createYamlMapping(root!, entries) }] : [];
}

/** Finds the files that a template includes, by their relative paths or, for uploaded ones, by their names. */
function listIncludedFiles({ file, text }: ImportedTextFile, files: RepositoryFiles): string[] {
  return [...text.matchAll(/AWS::Include[\s\S]{0,200}?([\w./-]{1,200}\.(?:ya?ml|json))/g)].flatMap(
    ([, path]) => [path!, getFileName(path!)].map((name) => joinPath(getFolder(file), name)).find(files.has) ?? [],
  );
}

const getStem = (path: string): string => getFileName(path).split(".")[0]!;

/** Finds a parameter file's template: of those that declare all its parameters, the one named in its path, or the nearest. */
function indexByParameter(texts: readonly ImportedTextFile[]): (values: ParameterFile) => TemplateFile | undefined {
  const templates = texts.flatMap(({ file, text }): TemplateFile[] => {
    const source = createImportedTextFile(file, text);
    const declared = undefinedIfThrows(() => parseTemplate(source).root.get("Parameters"));
    return declared ? [{ source, declared }] : [];
  });
  const declarations = templates.flatMap((template) => template.declared.entries.map(({ key }) => ({ key, template })));
  const byKey = groupBy(declarations, ({ key }) => key);
  return ({ file, parameters: { entries } }) => {
    const rarest = minBy(entries, ({ key }) => byKey.get(key)?.length ?? 0);
    const candidates = (byKey.get(rarest.key) ?? [])
      .map(({ template }) => template)
      .filter(({ declared }) => entries.every(({ key }) => declared.get(key).exists));
    const folders = file.split("/");
    const score = ({ source }: TemplateFile): number =>
      2 * source.file.split("/").findIndex((folder, i) => folder !== folders[i]) +
      Number(file.includes(getStem(source.file)));
    return candidates.length > 0 ? maxBy(candidates, score) : undefined;
  };
}

function listProjects(source: ImportedTextFile, variants: readonly ParameterFile[]): Project[] {
  const path = source.file;
  const render = (values?: ParameterFile, environment?: string) => (files: RepositoryFiles) => {
    for (const file of [path, values?.file ?? path]) files.read(file);
    const included = listIncludedFiles(source, files).map((file) => ({ file, text: files.read(file, "verbatim")! }));
    const parameters = values ? withYamlEntries(values.parameters, files.variables?.entries ?? []) : files.variables;
    const rendered: ParameterizedTemplateFile = { ...source, parameters, environment, included };
    return [rendered];
  };
  const projects = variants.map((values): Project => {
    // `network-prod.json` and `app-prod.json` belong to one environment.
    const name = getFileName(values.file).replace(getStem(path), "");
    const folders = values.file.split("/").slice(0, -1);
    const variant = values.section ?? (variants.length > 1 ? name : undefined);
    // SAM's default section is often a developer's own, and then says so in a parameter.
    const stage = values.parameters.entries.find(({ key }) => ENVIRONMENT_PARAMETER.test(key))?.text ?? "";
    const isLocal = variant === "default" && isForDevelopers(inferEnvironment([stage]) ?? "");
    const environment = inferEnvironment(folders, name, isLocal ? stage : variant === "default" ? undefined : variant);
    return { path, render: render(values, environment), ...(environment && { variant: values.file, environment }) };
  });
  const shared = projects.find(({ variant }) => !variant) ?? { path, render: render() };
  return [shared, ...projects.filter(({ variant }) => variant)];
}

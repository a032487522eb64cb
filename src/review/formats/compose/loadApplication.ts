import {
  type ImportedTextFile,
  type LocatedConfigEntry,
  type SourceLocation,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import {
  firstExistingConfigNode,
  parseYamlConfigDocuments,
  YamlConfigNode,
} from "../../../input/configFiles/yamlConfigTree.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import { joinHostPath, MAX_COMPOSE_VALUES, mergeServiceTrees, normalizeService } from "./serviceTree.js";
import { type ComposeVariables, interpolate, parseEnvFile } from "./variables.js";

/** The files that Compose files may refer to. */
export interface ComposeFolder {
  /**
   * Returns a file, the same object each time, or undefined if there is none.
   * @throws UnparsableFileError
   */
  open(path: string): ImportedTextFile | undefined;
  /** Like `open`, for a file that is not listed as read because it rarely matters. */
  peek?(path: string): string | undefined;
  /** Lists the files directly in a folder. */
  list(folder: string): readonly string[];
}

/** What Compose makes of a list of files. */
export interface ComposeApplication {
  /** The files that were merged, without those that they refer to. */
  readonly sources: readonly ImportedTextFile[];
  /** The merged services, in the form that `normalizeService` gives them. */
  readonly services: readonly YamlConfigNode[];
  /** The documents of all files, for their volumes, networks and configs. */
  readonly documents: readonly YamlConfigNode[];
  /** The files that `include` or `extends` names, but that could not be opened. */
  readonly missing: readonly string[];
  readonly variables: ComposeVariables;
  /** By path, the variables in each service's `env_file`, or undefined if the file is missing. */
  readonly envFiles: ReadonlyMap<string, readonly LocatedConfigEntry[] | undefined>;
}

/** The longest chain of `include` or `extends`, and the most files that may be included. */
const MAX_REFERENCE_DEPTH = 20;
const MAX_INCLUDES = 200;

/** Version 1 of the format had its services at the top level. */
const listServiceNodes = (document: YamlConfigNode): readonly YamlConfigNode[] =>
  document.get("services").exists
    ? document.get("services").entries
    : document.entries.filter(
        ({ key, entries }) => entries[0] && !/^(x-|(volumes|networks|configs|secrets)$)/.test(key),
      );

/** Finds the tags `!reset` and `!override`, which the parsed tree lacks. */
function createTagLookup({ text }: ImportedTextFile): (node: YamlConfigNode) => string | undefined {
  const lines = /!(reset|override)\b/.test(text) ? text.split("\n") : [];
  const tags = new Map(
    lines.flatMap((line, i) =>
      [...line.matchAll(/([\w.-]{1,100})["']? {0,20}: {1,20}!(reset|override)\b/g)].map(([, key, tag]) => [
        `${i + 1} ${key}`,
        tag,
      ]),
    ),
  );
  return ({ at, key }) => tags.get(`${at.line} ${key}`);
}

/**
 * Reads an env file. These are rarely committed, so the example that people copy stands in for a missing one.
 * @throws UnparsableFileError
 */
export function readEnvFile(
  path: string,
  folder: ComposeFolder,
  outer: ComposeVariables,
  notes: ImportDiagnostics,
): LocatedConfigEntry[] | undefined {
  const examples = ["example", "sample", "template", "dist"].flatMap((word) => [
    ...[".", "_", "-"].map((separator) => path + separator + word),
    ...[`env.${word}`, `env-${word}`, `${word}.env`].map((name) => path.replace(/(?<=^|\/)\.env$/, name)),
  ]);
  for (const candidate of new Set([path, ...examples])) {
    const source = folder.open(candidate);
    if (source && candidate !== path)
      notes.omit(
        { file: source.file, line: 1 },
        `The values in ${getFileName(path)}, which is not in the repository. The values in this file are used instead.`,
      );
    if (source) return parseEnvFile(source.file, source.text, outer);
  }
  return undefined;
}

/**
 * Merges Compose files in order, with the files that they include or extend.
 * @throws UnparsableFileError
 */
export function loadComposeApplication(
  sources: readonly ImportedTextFile[],
  variables: ComposeVariables,
  folder: ComposeFolder,
  notes: ImportDiagnostics,
): ComposeApplication {
  const documents = new Set<YamlConfigNode>();
  const budget = { remaining: MAX_COMPOSE_VALUES };
  const included = new Set(sources);
  const missing = new Set<string>();
  const open = (path: string, at: SourceLocation, depth: number): ImportedTextFile | undefined => {
    if (depth > MAX_REFERENCE_DEPTH || included.size > MAX_INCLUDES)
      throw new UnparsableFileError(
        at,
        `refers to more than ${MAX_INCLUDES} files, or more than ${MAX_REFERENCE_DEPTH} deep`,
      );
    const source = folder.open(path);
    if (source) return source;
    missing.add(path);
    notes.omit(
      at,
      "A file that this line refers to. Check the folder that holds both, or the output of `docker compose config`.",
    );
    return undefined;
  };

  /** Returns a function that gives a service of a file, merged onto the one that it extends. */
  const readServices = (source: ImportedTextFile, directory: string, values: ComposeVariables) => {
    const context = { variables: values, folder: directory, getTag: createTagLookup(source), budget };
    const resolve = (
      node: YamlConfigNode,
      siblings: YamlConfigNode,
      chain: readonly YamlConfigNode[],
    ): YamlConfigNode => {
      const service = normalizeService(node, context);
      const reference = service.get("extends");
      const name = reference.text ?? reference.get("service").text ?? "";
      const path = reference.get("file").text;
      if (!reference.exists || chain.includes(node) || chain.length >= MAX_REFERENCE_DEPTH) return service;
      const other =
        path === undefined ? source : open(joinHostPath(getFolder(source.file), path), reference.at, chain.length);
      const [document] = other === source ? [siblings] : other ? parseYamlConfigDocuments(other) : [];
      const parent = document && firstExistingConfigNode(document.get("services", name), document.get(name));
      if (!other || !parent?.exists) return service;
      const resolveParent = other === source ? resolve : readServices(other, getFolder(other.file), values);
      const merged = mergeServiceTrees(resolveParent(parent, document!, [...chain, node]), service);
      const settings = merged.entries.filter(({ key }) => key !== "extends");
      return new YamlConfigNode(node.key, node.at, new Map(settings.map((setting) => [setting.key, setting])));
    };
    return resolve;
  };

  const load = (
    files: readonly ImportedTextFile[],
    values: ComposeVariables,
    depth: number,
  ): Map<string, YamlConfigNode> => {
    const services = new Map<string, YamlConfigNode>();
    const directory = getFolder(files[0]!.file);
    const add = (service: YamlConfigNode) =>
      services.set(service.key, mergeServiceTrees(services.get(service.key), service));
    for (const source of files)
      for (const document of parseYamlConfigDocuments(source)) {
        documents.add(document);
        for (const item of document.get("include").items) {
          const listPaths = (node: YamlConfigNode) =>
            [node, ...node.items].flatMap(({ text }) =>
              text ? joinHostPath(directory, interpolate(text, values)) : [],
            );
          const others = listPaths(item.isMapping ? item.get("path") : item).flatMap(
            (path) => open(path, item.at, depth) ?? [],
          );
          if (!others[0] || others.every((other) => included.has(other))) continue;
          for (const other of others) included.add(other);
          const envPaths = item.get("env_file").exists
            ? listPaths(item.get("env_file"))
            : [joinPath(getFolder(others[0].file), ".env")];
          const own = envPaths.flatMap((path) => readEnvFile(path, folder, values, notes) ?? []);
          const layered = new Map([...own.map((entry) => [entry.key, entry] as const), ...values]);
          for (const service of load(others, layered, depth + 1).values()) add(service);
        }
        const resolve = readServices(source, directory, values);
        for (const node of listServiceNodes(document)) add(resolve(node, document, []));
      }
    return services;
  };

  const services = [...load(sources, variables, 0).values()].filter(({ entries }) => entries.length > 0);
  const envPaths = new Set(services.flatMap((service) => service.get("env_file").items).map(({ text = "" }) => text));
  const envFiles = new Map([...envPaths].map((path) => [path, readEnvFile(path, folder, variables, notes)]));
  return { sources, services, documents: [...documents], missing: [...missing], variables, envFiles };
}

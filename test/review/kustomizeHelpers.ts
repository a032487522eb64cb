import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { stringify } from "yaml";
import { formatSourceLocation } from "../../src/input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../src/input/configFiles/yamlConfigTree.js";
import { ImportDiagnostics } from "../../src/review/model/configValueReader.js";
import type { Project, RepositoryFiles } from "../../src/review/model/project.js";

/** Files by path. An object stands for its YAML. */
export type TestFiles = Readonly<Record<string, string | object>>;

const toText = (content: string | object): string =>
  typeof content === "string" ? content : stringify(content, { aliasDuplicateObjects: false });

export function createRepositoryFiles(files: TestFiles): RepositoryFiles {
  const contents = new Map(Object.entries(files));
  const read = (path: string) => (contents.has(path) ? toText(contents.get(path)!) : undefined);
  return {
    paths: [...contents.keys()].sort(),
    has: (path) => contents.has(path),
    read,
    readBytes: (path) => (files[path] instanceof Uint8Array ? files[path] : new TextEncoder().encode(read(path))),
  };
}

/** Writes files to a folder that lasts until the end of the test. */
export function writeTemporaryFolder(files: TestFiles): string {
  const folder = mkdtempSync(join(tmpdir(), "hasim-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), toText(content));
  }
  return folder;
}

export function renderProject(project: Project, files: RepositoryFiles) {
  const notes = new ImportDiagnostics();
  const objects = project.render(files, notes).flatMap(parseYamlConfigDocuments);
  const describe = (tree: YamlConfigNode) => `${tree.get("kind").text} ${tree.get("metadata", "name").text}`;
  return {
    objects,
    names: objects.map(describe).sort(),
    find: (name: string) => objects.find((tree) => describe(tree) === name)!,
    omissions: notes.omissions.map(({ at, text }) => `${formatSourceLocation(at)} ${text}`),
    problems: notes.problems,
  };
}

/** Converts a tree to plain values, with all scalars as text and without nulls. */
export const toPlainValue = (node: YamlConfigNode): unknown =>
  node.isList
    ? node.items.map(toPlainValue)
    : node.isMapping
      ? Object.fromEntries(node.entries.filter(({ exists }) => exists).map((entry) => [entry.key, toPlainValue(entry)]))
      : node.text;

export const createDeployment = (name: string, replicas = 1, pod: object = {}) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name, labels: { app: name } },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name, image: `example/${name}:1` }], ...pod },
    },
  },
});

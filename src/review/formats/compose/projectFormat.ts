import { createImportedTextFile, type ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { ImportDiagnostics } from "../../model/configValueReader.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import type { Project, ProjectFormat, RepositoryFiles } from "../../model/project.js";
import { recognizeUnsupportedFile } from "../recognized/unsupportedFiles.js";
import type { RenderedComposeFile } from "./containers.js";
import { composeImporter } from "./importer.js";
import { type ComposeApplication, type ComposeFolder, loadComposeApplication, readEnvFile } from "./loadApplication.js";
import { findDaemonImporter, listMountedConfigs, listUnmountedConfigs } from "./mountedConfigs.js";
import { BASE_NAMES, planComposeProjects } from "./planProjects.js";

/** Matches a top-level key that no Compose file has, as in a CI pipeline with `services:`. */
const FOREIGN_KEY =
  /^(?!(version|name|services|networks|volumes|configs|secrets|include|models) *:|x-)[a-z][\w-]* *:/im;

/** Finds each folder's Compose file with its override, and the files beside it as variants. */
export const composeProjectFormat: ProjectFormat = {
  name: composeImporter.name,
  find(files) {
    const openFolder = createFolderOpener(files);
    const folder = openFolder(files);
    const recognized = files.paths.filter(
      (path) => /\.ya?ml$/.test(path) && isComposeFile(ignoreUnparsable(() => folder.open(path))),
    );
    const own = recognized.filter(
      (path) => BASE_NAMES.includes(getFileName(path)) || !FOREIGN_KEY.test(folder.open(path)!.text),
    );
    const claimed = new Set(recognized);
    const parts = new Map<string, string[]>();
    const applications = new Map(
      own.map((path) => {
        const opened = new Set<string>();
        const open = (other: string) => {
          opened.add(other);
          return folder.open(other);
        };
        const application = ignoreUnparsable(() => loadFiles([path], { ...folder, open }, new ImportDiagnostics()));
        const mounted = application ? [...listMountedConfigs(application, folder).values()].flat() : [];
        for (const source of mounted) if (findDaemonImporter(source)) claimed.add(source.file);
        // A base file that its variant extends or includes is still a deployment.
        const isBase = (other: string) =>
          getFolder(other) === getFolder(path) && BASE_NAMES.includes(getFileName(other));
        parts.set(
          path,
          [...opened].filter((other) => other !== path && !isBase(other)),
        );
        return [path, application];
      }),
    );
    const roots = findRoots(parts);
    const plans = planComposeProjects(roots, applications);
    const projects = plans.map(
      ({ merged, ...project }): Project => ({
        ...project,
        render: (tracked, notes) => [renderProject(merged, openFolder(tracked), notes)],
      }),
    );
    const planned = new Set(plans.flatMap(({ merged }) => merged));
    const reason = "the main Compose file does not include it; pass it to check it";
    const unused = [
      ...roots.filter((file) => !planned.has(file)).map((file) => ({ file, reason })),
      ...listUnmountedConfigs(
        files.paths.filter((path) => !claimed.has(path)),
        [...planned].flatMap((path) => applications.get(path) ?? []),
        folder,
      ),
    ];
    return { projects, unused, claimed: [...claimed, ...unused.map(({ file }) => file)] };
  },
};

/** Finds the files that are not part of another. Of files that refer to each other, that is the outermost. */
function findRoots(parts: ReadonlyMap<string, readonly string[]>): string[] {
  const isPartOf = (path: string, whole: string) => parts.get(whole)?.includes(path) ?? false;
  const inner = new Set(
    [...parts].flatMap(([whole, paths]) =>
      paths.filter((path) => !isPartOf(whole, path) || path.length > whole.length),
    ),
  );
  return [...parts.keys()].filter((path) => !inner.has(path));
}

const isComposeFile = (source: ImportedTextFile | undefined): boolean =>
  source !== undefined && composeImporter.recognizes(source) && !recognizeUnsupportedFile(source);

/** Returns a function that opens a repository's files through a reader. Each file is still parsed only once. */
function createFolderOpener({ paths, read }: RepositoryFiles): (reader: RepositoryFiles) => ComposeFolder {
  const sources = new Map<string, ImportedTextFile>();
  const byFolder = groupBy(paths, getFolder);
  return (reader) => ({
    open(path) {
      const text = reader.read(path);
      return text === undefined ? undefined : getOrCompute(sources, path, () => createImportedTextFile(path, text));
    },
    peek: read,
    list: (folder) => byFolder.get(folder) ?? [],
  });
}

/** Loads files with the variables of `.env`, and of `.env.prod` for `compose.prod.yml`. */
function loadFiles(paths: readonly string[], folder: ComposeFolder, notes: ImportDiagnostics): ComposeApplication {
  const directory = getFolder(paths[0]!);
  const suffix = getFileName(paths.at(-1)!).replace(/^(docker-)?compose[-_.]?|\.?ya?ml$/g, "");
  const specific = suffix === "prod" ? [".env.production", ".env.prod"] : suffix ? [`.env.${suffix}`] : [];
  const variables = new Map();
  for (const name of [".env", ...specific])
    for (const entry of readEnvFile(joinPath(directory, name), folder, variables, notes) ?? [])
      if (name === ".env" && /RESTART/.test(entry.key) && entry.text === "no")
        notes.omit(
          entry.at,
          "This restart policy, which is taken to be for development. The deployment is assumed to set one that restarts containers.",
        );
      else variables.set(entry.key, entry);
  return loadComposeApplication(
    paths.map((path) => folder.open(path)!),
    variables,
    folder,
    notes,
  );
}

function renderProject(paths: readonly string[], folder: ComposeFolder, notes: ImportDiagnostics): RenderedComposeFile {
  const application = loadFiles(paths, folder, notes);
  const text = application.sources.at(-1)!.text;
  return {
    file: paths.at(-1)!,
    text,
    importer: composeImporter.name,
    application,
    mounted: listMountedConfigs(application, folder),
  };
}

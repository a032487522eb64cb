import { getOrCompute } from "../../../kernel/memoize.js";
import type { UnmodeledConfigItem } from "../../model/configValueReader.js";
import { getFileName, getFolder, joinPath } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";
import { createApplicationSetExpander } from "../helm/applicationSets.js";

export const KUSTOMIZATION_NAMES = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/** The folders of a repository that hold YAML files. */
export class FolderIndex {
  /** The kustomization file of each folder that has one. */
  readonly kustomizations = new Map<string, string>();
  private readonly folders = new Map<string, { readonly files: string[]; readonly subfolders: Set<string> }>();

  /** Lists the Applications that an ApplicationSet generates. */
  readonly expandApplicationSet: ReturnType<typeof createApplicationSetExpander>;
  /** The ApplicationSets that were too large to expand in full. */
  readonly omissions: UnmodeledConfigItem[] = [];

  constructor(private readonly files: RepositoryFiles) {
    this.expandApplicationSet = createApplicationSetExpander(files.paths, (item) => this.omissions.push(item));
    for (const path of files.paths) {
      const isKustomization = KUSTOMIZATION_NAMES.includes(getFileName(path));
      if (!isKustomization && !/\.ya?ml$/.test(path)) continue;
      let folder = getFolder(path);
      if (isKustomization && !this.kustomizations.has(folder)) this.kustomizations.set(folder, path);
      this.open(folder).files.push(path);
      for (; getFolder(folder) !== folder; folder = getFolder(folder))
        this.open(getFolder(folder)).subfolders.add(folder);
    }
  }

  has(folder: string): boolean {
    return this.folders.has(folder);
  }

  isChart(folder: string): boolean {
    return this.files.has(joinPath(folder, "Chart.yaml"));
  }

  listYamlFiles(folder: string): readonly string[] {
    return this.folders.get(folder)?.files ?? [];
  }

  listSubfolders(folder: string): string[] {
    return [...(this.folders.get(folder)?.subfolders ?? [])];
  }

  private open(folder: string) {
    return getOrCompute(this.folders, folder, () => ({ files: [], subfolders: new Set<string>() }));
  }
}

/** Whether a text has Kubernetes objects, judging without parsing it. */
export const looksLikeManifest = (text: string): boolean =>
  /^apiVersion:/m.test(text) && /^kind:/m.test(text) && /^(metadata|items):/m.test(text);

import type { RenderedYamlFile } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../../kernel/collections.js";
import { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ProjectFormat } from "../../model/project.js";
import { kubernetesImporter } from "../kubernetes/importer.js";
import { buildKustomization } from "./build.js";
import { BuildContext, createSharedBuildState } from "./buildContext.js";
import { findBuildRoots } from "./findRoots.js";
import { FolderIndex } from "./folderIndex.js";
import { listRootVariants, type RootVariant } from "./variants.js";

/** Kustomize overlays, and the folders that Flux and Argo CD deploy. They are built in process. */
export const kustomizeFormat: ProjectFormat = {
  name: "Kustomize",
  find(files) {
    const index = new FolderIndex(files);
    const shared = createSharedBuildState();
    const survey = new BuildContext(files, new ImportDiagnostics(), createSharedBuildState(shared.parsed));
    const { roots, claimed, unused } = findBuildRoots(survey, index);
    return {
      projects: listRootVariants(roots, survey, index).map((variant) => ({
        path: variant.path,
        variant: variant.variant,
        environment: variant.environment,
        isGitOps: variant.isGitOps,
        render: (tracked, notes) => renderVariant(variant, new BuildContext(tracked, notes, shared), index),
      })),
      claimed,
      unused,
      omissions: [...index.omissions],
    };
  },
};

/** Returns each file that went into the build, with the finished objects that it defines. A patch defines none. */
function renderVariant({ root, excluded }: RootVariant, context: BuildContext, index: FolderIndex): RenderedYamlFile[] {
  const objects = buildKustomization(root, context, index, {
    admitsFile: () => true,
    admitsBranch: ({ environment }) => !excluded.includes(environment),
  });
  const byFile = groupBy(objects, ({ at }) => at.file);
  return [...context.sources.values()].map((source) => ({
    ...source,
    importer: kubernetesImporter.name,
    documents: byFile.get(source.file) ?? [],
  }));
}

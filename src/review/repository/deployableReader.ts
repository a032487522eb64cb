import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { getOrCompute, memoize } from "../../kernel/memoize.js";
import { kubernetesImporter } from "../formats/kubernetes/importer.js";
import { addEdgesFromCode } from "../inference/applicationCode/addEdges.js";
import { listCodeFolders } from "../inference/applicationCode/codeFolders.js";
import { ImportDiagnostics } from "../model/configValueReader.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import type { RepositoryFiles } from "../model/project.js";
import type { Repository } from "../model/walkTree.js";
import { heedReplicaComments } from "../rules/replicaAdvice.js";
import type { RepositorySettings } from "../settings/parseSettings.js";
import { readExampleSecrets } from "./exampleSecrets.js";
import type { RepositoryDeployable } from "./findDeployables.js";
import { EMPTY_FOOTPRINT, type Footprint, measureCloudProject, measureManifests } from "./footprints.js";
import { readWithIdleServices } from "./idleServices.js";
import { importReadableFiles, type PartialImport } from "./importSystem.js";
import { chooseInstallations, type InstallationChoice } from "./installations.js";

/** Reads selections of a repository's projects and files. Each is rendered at most once. */
interface DeployableReader {
  read(deployables: readonly RepositoryDeployable[]): PartialImport;
  /** @param requested the names of the installations to prefer. */
  choose(deployables: readonly RepositoryDeployable[], requested: readonly string[]): readonly InstallationChoice[];
  /** Whether a kustomization lists a file that does not exist. */
  isBroken(deployable: RepositoryDeployable): boolean;
  /** Lists what a cloud project or manifests deploy. */
  measure(deployable: RepositoryDeployable): Footprint;
}

/** With more Terraform root modules and CloudFormation templates than this, they are not compared. */
const MAX_COMPARED_CLOUD_PROJECTS = 30;

export const rendersManifests = ({ format }: RepositoryDeployable): boolean => /Kubernetes|Kustomize|Helm/.test(format);

export const isCloudProject = ({ format }: RepositoryDeployable): boolean => /Terraform|CloudFormation/.test(format);

/** @param otherFiles files to import along with each selection. */
export function createDeployableReader(
  { files, roots }: Repository,
  catalog: PresetCatalog,
  otherFiles: readonly ImportedTextFile[] = [],
  settings?: RepositorySettings,
): DeployableReader {
  const render = memoize((deployable: RepositoryDeployable) => {
    const notes = new ImportDiagnostics();
    const paths = new Set<string>();
    const read: RepositoryFiles["read"] = (path, mode) => {
      const text = files.read(path, mode);
      if (text !== undefined) paths.add(path);
      return text;
    };
    try {
      return { sources: deployable.render({ ...files, read }, notes), notes, paths };
    } catch (error) {
      if (!(error instanceof UnparsableFileError)) throw error;
      notes.problems.push(error.problem);
      return { sources: [], notes, paths };
    }
  });

  const codeFolders = listCodeFolders(files, roots);
  const exampleSecrets = readExampleSecrets(files);

  function importAll(
    deployables: readonly RepositoryDeployable[],
    others: readonly ImportedTextFile[] = [],
    corrections?: RepositorySettings,
    notes = new ImportDiagnostics(),
  ): PartialImport {
    const formatsByFile = new Map<string, string>();
    const sources = deployables.flatMap((deployable) => {
      const rendered = render(deployable);
      notes.addAll(rendered.notes);
      for (const path of rendered.paths) getOrCompute(formatsByFile, path, () => deployable.format);
      return rendered.sources;
    });
    const examples = deployables.some(rendersManifests)
      ? exampleSecrets.filter(({ file }) => !formatsByFile.has(file))
      : [];
    for (const { file } of examples) formatsByFile.set(file, kubernetesImporter.name);
    const { system, ...rest } = importReadableFiles(
      [...sources, ...examples, ...others],
      catalog,
      notes,
      corrections,
      (services) =>
        addEdgesFromCode(services, codeFolders, (file) => getOrCompute(formatsByFile, file, () => "Application code")),
    );
    const named = system.files.filter(({ file }) => others.some((other) => other.file === file));
    const read = [...formatsByFile.keys()].sort().map((file) => ({ file, format: formatsByFile.get(file)! }));
    // The values of charts and Terraform code are not among the rendered sources.
    const services = heedReplicaComments(system.services, (file) => ignoreUnparsable(() => files.read(file)));
    return { system: { ...system, services, files: [...read, ...named] }, ...rest };
  }

  const measure = memoize(
    (item: RepositoryDeployable): Footprint =>
      isCloudProject(item)
        ? measureCloudProject(importAll([item]).system, item.origin, files)
        : measureManifests(render(item).sources),
  );
  return {
    measure,
    isBroken: (item) => render(item).notes.problems.some(({ kind }) => kind === "buildFailure"),
    read: (deployables) =>
      readWithIdleServices(
        (isStarted) => importAll(deployables, otherFiles, settings, new ImportDiagnostics(isStarted)),
        settings,
      ),
    choose(deployables, requested) {
      const manifests = deployables.filter(rendersManifests);
      const cloud = deployables.filter(isCloudProject);
      const compared = new Set([...manifests, ...(cloud.length > MAX_COMPARED_CLOUD_PROJECTS ? [] : cloud)]);
      if (compared.size < 2) return [];
      return chooseInstallations(
        deployables,
        (item) => (compared.has(item) ? measure(item) : EMPTY_FOOTPRINT),
        requested,
        roots.length === 1 ? roots[0]! : ".",
      );
    },
  };
}

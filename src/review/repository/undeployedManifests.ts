// Finds the loose manifests that are not part of the deployment beside them.

import { createImportedTextFile } from "../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { groupBy } from "../../kernel/collections.js";
import { isForDevelopers } from "../catalog/environments.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import { getFileName, getFolder, joinPath } from "../model/paths.js";
import type { RepositoryFiles } from "../model/project.js";
import { isCloudProject, rendersManifests } from "./deployableReader.js";
import { MOCK_IMAGE } from "./developmentCompose.js";
import type { RepositoryDeployable } from "./findDeployables.js";
import type { Footprint } from "./footprints.js";
import { WEB_SERVER_IMAGE } from "./installations.js";

type Measure = (item: RepositoryDeployable) => Footprint;

const isLoose = ({ format, environment }: RepositoryDeployable): boolean => format === "Kubernetes" && !environment;

const readWithoutComments = (file: string, { read }: RepositoryFiles): string =>
  (ignoreUnparsable(() => read(file)) ?? "").replace(/#.*/g, "");

/** Gives each manifest its reason, and also the Services and ConfigMaps of a folder that has no other workload. */
function explainWithCompanions(
  manifests: readonly RepositoryDeployable[],
  files: RepositoryFiles,
  explain: (item: RepositoryDeployable) => string | undefined,
): Map<RepositoryDeployable, string> {
  const hasPods = ({ file }: RepositoryDeployable): boolean =>
    /\bcontainers"? *:/.test(readWithoutComments(file, files));
  return new Map(
    [...groupBy(manifests, ({ file }) => getFolder(file)).values()].flatMap((group) => {
      const reasons = group.map(explain);
      const shared = group.every((item, i) => reasons[i] || !hasPods(item)) && reasons.find(Boolean);
      return group.flatMap((item, i) => {
        const reason = reasons[i] || shared;
        return reason ? [[item, reason] as const] : [];
      });
    }),
  );
}

/** Lists the paths and patterns that Tilt and Skaffold deploy, and whether they do so on a developer's machine. */
function listToolManifests(files: RepositoryFiles): { pattern: string; isLocal: boolean }[] {
  return files.paths.flatMap((file) => {
    const locate = (path: string, isLocal: boolean) => ({ pattern: joinPath(getFolder(file), path), isLocal });
    if (getFileName(file) === "Tiltfile")
      return (readWithoutComments(file, files).match(/k8s_yaml\([^)]{1,5000}/g) ?? [])
        .flatMap((call) => call.split(/["']/).filter((text) => /\.ya?ml$/.test(text)))
        .map((path) => locate(path, true));
    if (!/^skaffold\.ya?ml$/.test(getFileName(file))) return [];
    const list = (config: YamlConfigNode) =>
      [config.get("manifests", "rawYaml"), config.get("deploy", "kubectl", "manifests")]
        .flatMap(({ items }) => items)
        .map(({ text = "" }) => locate(text, isForDevelopers(config.get("name").text ?? "")));
    return (ignoreUnparsable(() => parseYamlConfigDocuments(createImportedTextFile(file, files.read(file)!))) ?? [])
      .flatMap((config) => [config, ...config.get("profiles").items])
      .flatMap(list);
  });
}

function matchesPattern(file: string, pattern: string): boolean {
  const parts = pattern.split("*");
  return parts.length > 1 ? file.startsWith(parts[0]!) && file.endsWith(parts.at(-1)!) : file === pattern;
}

/**
 * Finds the manifests for a developer's machine, each with the reason. There are none unless something else runs an
 * application: an overlay, a chart, an environment's manifests, or a cloud's container service without a cluster.
 */
export function findLocalManifests(
  deployables: readonly RepositoryDeployable[],
  files: RepositoryFiles,
  measure: Measure,
): Map<RepositoryDeployable, string> {
  const manifests = deployables.filter(isLoose);
  const others = deployables.filter((item) => !isLoose(item));
  const listed = manifests[0] && others[0] ? listToolManifests(files) : [];
  const local = explainWithCompanions(others[0] ? manifests : [], files, ({ file }) => {
    const text = readWithoutComments(file, files);
    const uses = listed.filter(({ pattern }) => matchesPattern(file, pattern));
    const sign =
      uses[0] && uses.every(({ isLocal }) => isLocal)
        ? "only Tilt or a local Skaffold profile deploys it"
        : /^kind: *Pod\b/m.test(text) && /imagePullPolicy: *["']?Never/.test(text)
          ? "a bare Pod with `imagePullPolicy: Never`"
          : (MOCK_IMAGE.test(text) || /name: *\w{1,40}_EMULATOR_HOST\b/.test(text)) && "it runs or uses an emulator";
    return sign ? `for local development (${sign}); pass the file to check it` : undefined;
  });
  if (local.size === 0) return local;
  const platforms = others.filter(isCloudProject).flatMap((item) => measure(item).platforms);
  const hasProduction =
    (platforms.length > 0 && !platforms.includes("Kubernetes")) ||
    others.filter(rendersManifests).some((item) => measure(item).services.some(({ isApplication }) => isApplication));
  return hasProduction ? local : new Map();
}

/**
 * Beside what Flux or Argo CD deploys, finds the other kustomizations that nothing deploys, each with the reason: those
 * that cannot be built, and those that define one of its applications again, with the same name and image.
 */
export function findGitOpsLeftovers(
  deployables: readonly RepositoryDeployable[],
  isBroken: (item: RepositoryDeployable) => boolean,
  measure: Measure,
): Map<RepositoryDeployable, string> {
  const live = deployables.filter(({ isGitOps }) => isGitOps);
  const others = deployables.filter(
    ({ format, isGitOps, environment }) => live[0] && format === "Kustomize" && !isGitOps && !environment,
  );
  const listApplications = (item: RepositoryDeployable): string[] =>
    measure(item).services.flatMap(({ key, namespace, images: [image = ""] = [], isApplication }) =>
      isApplication && !WEB_SERVER_IMAGE.test(image) ? `${namespace} ${key} ${getFileName(image)}` : [],
    );
  const deployed = new Set(others[0] && live.flatMap(listApplications));
  return new Map(
    others.flatMap((item) => {
      const sign = isBroken(item)
        ? "lists a file that does not exist"
        : listApplications(item).some((name) => deployed.has(name)) && "defines a deployed workload again";
      return sign ? [[item, `${sign}, and neither Flux nor Argo CD deploys it`] as const] : [];
    }),
  );
}

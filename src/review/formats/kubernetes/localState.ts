import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { findSqliteSetting } from "../shared/localData.js";
import { indexManifests, type KubernetesManifest } from "./manifests.js";
import { listVariables } from "./stateful/storeConfig.js";

/** Data that an application keeps in its own pod, and that a second pod would not see. */
export interface LocalState {
  readonly kind: "SQLite" | "emptyDir";
  readonly at: SourceLocation;
}

/** Keycloak keeps only temporary files in its data folder. */
const DATA_FOLDER = /(?<!keycloak)\/(?:data|uploads?|storage|media)\/?$/;
const DATABASE_HOST = /(?:^|_)(?:DB|DATABASE|POSTGRES(?:QL)?|MYSQL)_(?:HOST(?:NAME)?|URL)$/;
export const SCRATCH_FOLDER = /(?:\b|_)(?:te?mp|cache|scratch|static|assets)(?:\b|_)/;

/** Finds a SQLite database in the variables of a pod's main container, or else a data folder on an emptyDir. */
export function findLocalState(
  manifest: KubernetesManifest,
  pod: YamlConfigNode,
  all: readonly KubernetesManifest[],
): LocalState | undefined {
  const [main, ...others] = [...pod.get("containers").items, ...pod.get("initContainers").items];
  const listed = listVariables(main!, manifest.namespace, indexManifests(all));
  const variables = [...new Map(listed.map((one) => [one.key, one])).values()];
  const setting = findSqliteSetting(variables);
  if (setting) return { kind: "SQLite", at: setting.at };
  // What another container mounts too is handed over between them, and is filled again at every start.
  const listMounts = (container: YamlConfigNode) => container.get("volumeMounts").items;
  const shared = new Set(others.flatMap(listMounts).map((mount) => mount.get("name").text));
  // Beside a database server, a folder that is only called `data` is a working folder.
  const hasDatabase = variables.some(({ key, text }) => text && DATABASE_HOST.test(key));
  const names = listMounts(main!).flatMap((mount) => {
    const name = mount.get("name").text;
    const path = mount.get("mountPath").text ?? "";
    if (hasDatabase && /\/data\/?$/.test(path)) return [];
    return DATA_FOLDER.test(path) && !SCRATCH_FOLDER.test(`${name} ${path}`) && !shared.has(name) ? [name] : [];
  });
  const volume = pod
    .get("volumes")
    .items.find((one) => one.get("emptyDir").exists && names.includes(one.get("name").text));
  return volume && { kind: "emptyDir", at: volume.get("emptyDir").at };
}

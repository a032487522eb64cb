import {
  type ImportedTextFile,
  type LocatedConfigEntry,
  type SourceLocation,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import {
  firstExistingConfigNode,
  parseYamlConfigDocuments,
  type YamlConfigNode,
} from "../../input/configFiles/yamlConfigTree.js";
import { type ContainerImageTraits, classifyContainerImage } from "../shared/classifyContainerImage.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import { createAssumedValue, type ImportedValueWithOrigin } from "../shared/importedService.js";
import { extractLeadingIdentifier, formatDistinctNames, groupByKey } from "../shared/replicaZonesAndFindings.js";

/** An entry under `services:` in a Compose file. */
export interface ComposeContainer {
  readonly name: string;
  readonly at: SourceLocation;
  /** Looks up a setting. A later file overrides an earlier one, and an entry overrides the one that it extends. */
  get(...path: string[]): YamlConfigNode;
  readonly software: ContainerImageTraits;
  readonly replicas: ImportedValueWithOrigin<number>;
  readonly dependsOn: readonly string[];
  /** The mount of a named volume on the host's own disk. */
  readonly localVolume: YamlConfigNode | undefined;
}

/** The assumed size of a swarm, which no stack file states. */
export const ASSUMED_SWARM_NODE_COUNT = createAssumedValue(
  3,
  "a 3-node swarm, because the file has swarm settings (override with --nodes in run or drill)",
);

/** Replaces each `${VAR:-default}` in an entry with its default. */
export const expandComposeVariableDefaults = ({ key, text, at }: LocatedConfigEntry): LocatedConfigEntry => ({
  key,
  at,
  text: text?.replace(/\$\{\w+:?-([^{}]*)\}/g, "$1"),
});

/** Parses the long-running containers, and detects whether the files are for a swarm. */
export function parseComposeContainers(
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
): { containers: ComposeContainer[]; isSwarm: boolean } {
  const files = sources.flatMap(parseYamlConfigDocuments);
  // Compose file version 1 had its services at the top level.
  const entries = files
    .flatMap((file) => firstExistingConfigNode(file.get("services"), file).entries)
    .filter((tree) => tree.entries[0]);
  const volumes = files.flatMap((file) => file.get("volumes").entries);
  const containers = groupByKey(entries, ({ key }) => key).map((group) =>
    buildContainer(resolveLayers(group, entries, notes), volumes, notes),
  );
  for (const { exists, at } of files.map((file) => file.get("include")))
    if (exists) notes.omit(at, "Included files. To cover them, check the output of `docker compose config`.");
  if (!containers.some(({ get }) => firstExistingConfigNode(get("image"), get("build"), get("extends")).exists))
    throw new UnparsableFileError(
      sources[0]!,
      "has no service with an image; if it is an override file, pass the base file before it",
    );
  const hasOverlay = files.some((file) =>
    file.get("networks").entries.some((tree) => tree.get("driver").text === "overlay"),
  );
  const hasSwarmFileName = sources.some(({ file }) => /\b(stack|swarm)[^/\\]*$/.test(file));
  const isForSwarm = ({ get }: ComposeContainer) =>
    (hasSwarmFileName && get("deploy").exists) ||
    get("deploy", "mode").text === "global" ||
    ["placement", "update_config"].some((key) => get("deploy", key).exists);
  const named = containers.filter(({ get }) => get("container_name").exists);
  return {
    containers: filterLongRunning(containers, notes),
    isSwarm: hasOverlay || containers.filter(isForSwarm).length > named.length,
  };
}

function resolveLayers(
  group: readonly YamlConfigNode[],
  entries: readonly YamlConfigNode[],
  notes: ImportDiagnostics,
): YamlConfigNode[] {
  const layers = new Set(group.toReversed());
  for (const layer of layers) {
    const base = layer.get("extends");
    const parent = entries.find(({ key }) => key === (base.text ?? base.get("service").text));
    if (base.get("file").exists)
      notes.omit(
        base.at,
        "The file that `extends` refers to. To cover it, check the output of `docker compose config`.",
      );
    else if (parent) layers.add(parent);
  }
  return [...layers];
}

function buildContainer(
  layers: readonly YamlConfigNode[],
  volumes: readonly YamlConfigNode[],
  notes: ImportDiagnostics,
): ComposeContainer {
  const own = layers[0]!;
  const get = (...path: string[]) =>
    firstExistingConfigNode(own.get(...path), ...layers.map((layer) => layer.get(...path)));
  const stated = notes.parseCount(
    expandComposeVariableDefaults(firstExistingConfigNode(get("deploy", "replicas"), get("scale"))),
  );
  const isLocal = (volume: YamlConfigNode) =>
    (volume.get("driver").text ?? "local") === "local" &&
    !firstExistingConfigNode(volume.get("driver_opts"), volume.get("external")).exists;
  return {
    name: extractLeadingIdentifier(own.key) ?? "service",
    at: own.at,
    get,
    software: classifyContainerImage(expandComposeVariableDefaults(get("image")).text),
    replicas:
      get("deploy", "mode").text === "global"
        ? ASSUMED_SWARM_NODE_COUNT
        : (stated ?? { value: 1, origin: "default for replicas" }),
    dependsOn: layers
      .map((layer) => layer.get("depends_on"))
      .flatMap(({ items, entries }) => [...items, ...entries.filter((tree) => tree.get("required").text !== "false")])
      .map(({ key, text }) => text ?? key),
    localVolume: get("volumes").items.find((mount) =>
      volumes.some((tree) => isLocal(tree) && tree.key === (mount.text?.split(":")[0] ?? mount.get("source").text)),
    ),
  };
}

function filterLongRunning(containers: readonly ComposeContainer[], notes: ImportDiagnostics): ComposeContainer[] {
  const isAwaited = (name: string) =>
    containers.some(({ get }) => get("depends_on", name, "condition").text === "service_completed_successfully");
  const hasProfile = ({ get }: ComposeContainer) => get("profiles").items.length > 0;
  const skipReason = (container: ComposeContainer): string | undefined => {
    if (container.replicas.value === 0) return "scaled to 0";
    if (container.get("deploy", "restart_policy", "delay").text?.includes("h")) return "periodic job";
    if (hasProfile(container) && !containers.every(hasProfile)) return "started only with a profile";
    if (isAwaited(container.name) || container.get("deploy", "mode").text?.endsWith("-job")) return "one-off job";
    return /(^|[-_])(init|setup|migrat(e|ions?)|seed)($|[-_])/.test(container.name)
      ? "one-off job, judging by the name"
      : undefined;
  };
  for (const group of groupByKey(containers.filter(skipReason), skipReason))
    notes.omit(group[0].at, `${formatDistinctNames(group.map(({ name }) => name))} (${skipReason(group[0])}).`);
  return containers.filter((container) => !skipReason(container));
}

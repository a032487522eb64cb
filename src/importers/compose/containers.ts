import { type Entry, type Place, type Source, Unreadable } from "../../input/source/source.js";
import { either, type Tree, treesOf } from "../../input/source/tree.js";
import { type Software, softwareOf } from "../description/images.js";
import type { Notes } from "../description/notes.js";
import { groupsOf, nameOf, someOf } from "../description/replicas.js";
import { assumed, type Value } from "../description/service.js";

/** An entry under `services:` in a Compose file. */
export interface Container {
  readonly name: string;
  readonly at: Place;
  /** Looks up a setting. A later file overrides an earlier one, and an entry overrides the one that it extends. */
  get(...path: string[]): Tree;
  readonly software: Software;
  readonly replicas: Value<number>;
  readonly dependsOn: readonly string[];
  /** The mount of a named volume on the host's own disk. */
  readonly localVolume: Tree | undefined;
}

/** The assumed size of a swarm, which no stack file states. */
export const SWARM_NODES = assumed(3, "a swarm, as the file has settings for one; 3 nodes take each service (--nodes)");

/** Replaces each `${VAR:-default}` in an entry with its default. */
export const filled = ({ key, text, at }: Entry): Entry => ({
  key,
  at,
  text: text?.replace(/\$\{\w+:?-([^{}]*)\}/g, "$1"),
});

/** Parses the long-running containers, and detects whether the files are for a swarm. */
export function containersIn(sources: readonly Source[], notes: Notes): { containers: Container[]; isSwarm: boolean } {
  const files = sources.flatMap(treesOf);
  // Compose file version 1 had its services at the top level.
  const entries = files.flatMap((file) => either(file.get("services"), file).entries).filter((one) => one.entries[0]);
  const volumes = files.flatMap((file) => file.get("volumes").entries);
  const all = groupsOf(entries, ({ key }) => key).map((same) =>
    containerOf(layersOf(same, entries, notes), volumes, notes),
  );
  for (const { exists, at } of files.map((file) => file.get("include")))
    if (exists) notes.leaveOut(at, "include: other files (docker compose config prints all as one)");
  if (!all.some(({ get }) => either(get("image"), get("build"), get("extends")).exists))
    throw new Unreadable(sources[0]!, "has no service with an image; give the file that it adds to before it");
  const hasOverlay = files.some((file) =>
    file.get("networks").entries.some((one) => one.get("driver").text === "overlay"),
  );
  const isNamedSo = sources.some(({ file }) => /\b(stack|swarm)[^/\\]*$/.test(file));
  const isForSwarm = ({ get }: Container) =>
    (isNamedSo && get("deploy").exists) ||
    get("deploy", "mode").text === "global" ||
    ["placement", "update_config"].some((key) => get("deploy", key).exists);
  const named = all.filter(({ get }) => get("container_name").exists);
  return { containers: running(all, notes), isSwarm: hasOverlay || all.filter(isForSwarm).length > named.length };
}

function layersOf(same: readonly Tree[], entries: readonly Tree[], notes: Notes): Tree[] {
  const layers = new Set(same.toReversed());
  for (const layer of layers) {
    const base = layer.get("extends");
    const found = entries.find(({ key }) => key === (base.text ?? base.get("service").text));
    if (base.get("file").exists)
      notes.leaveOut(base.at, "extends: another file (docker compose config prints all as one)");
    else if (found) layers.add(found);
  }
  return [...layers];
}

function containerOf(layers: readonly Tree[], volumes: readonly Tree[], notes: Notes): Container {
  const own = layers[0]!;
  const get = (...path: string[]) => either(own.get(...path), ...layers.map((layer) => layer.get(...path)));
  const stated = notes.count(filled(either(get("deploy", "replicas"), get("scale"))));
  const isLocal = (volume: Tree) =>
    (volume.get("driver").text ?? "local") === "local" &&
    !either(volume.get("driver_opts"), volume.get("external")).exists;
  return {
    name: nameOf(own.key) ?? "service",
    at: own.at,
    get,
    software: softwareOf(filled(get("image")).text),
    replicas:
      get("deploy", "mode").text === "global"
        ? SWARM_NODES
        : (stated ?? { value: 1, why: "replicas is not in the file" }),
    dependsOn: layers
      .map((layer) => layer.get("depends_on"))
      .flatMap(({ items, entries }) => [...items, ...entries.filter((one) => one.get("required").text !== "false")])
      .map(({ key, text }) => text ?? key),
    localVolume: get("volumes").items.find((mount) =>
      volumes.some((one) => isLocal(one) && one.key === (mount.text?.split(":")[0] ?? mount.get("source").text)),
    ),
  };
}

function running(all: readonly Container[], notes: Notes): Container[] {
  const isAwaited = (name: string) =>
    all.some(({ get }) => get("depends_on", name, "condition").text === "service_completed_successfully");
  const hasProfile = ({ get }: Container) => get("profiles").items.length > 0;
  const whyNot = (one: Container): string | undefined => {
    if (one.replicas.value === 0) return "scaled to 0";
    if (one.get("deploy", "restart_policy", "delay").text?.includes("h")) return "work that is started every few hours";
    if (hasProfile(one) && !all.every(hasProfile)) return "started only with a profile";
    if (isAwaited(one.name) || one.get("deploy", "mode").text?.endsWith("-job")) return "work that ends";
    return /(^|[-_])(init|setup|migrat(e|ions?)|seed)($|[-_])/.test(one.name)
      ? "work that ends, by the name"
      : undefined;
  };
  for (const same of groupsOf(all.filter(whyNot), whyNot))
    notes.leaveOut(same[0].at, `${someOf(same.map(({ name }) => name))}: ${whyNot(same[0])}`);
  return all.filter((one) => !whyNot(one));
}

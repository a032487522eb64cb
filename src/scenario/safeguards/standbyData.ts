import type { ArchitectureTraits } from "../../cluster/architectureTraits.js";
import { type DataMode, getDataRules } from "../../platforms/clusterRules/dataModes.js";
import type { PlatformName } from "../../platforms/registry.js";

/** Returns the modes of a platform that a design of this size can use within a site. Empty if the platform has no say. */
export const listUsableModes = (name: PlatformName, design: ArchitectureTraits, nodes: number): DataMode["kind"][] =>
  getDataRules(name)
    .modes.filter(
      ({ kind, fewestNodes }) =>
        nodes >= fewestNodes && (design.standbysFollow || kind === "array" || kind === "nodes"),
    )
    .map(({ kind }) => kind);

/** Chooses how a standby gets its data if no design choice says so: a sync replica, or else the platform's default. */
export function chooseStandbyData(
  name: PlatformName | undefined,
  design: ArchitectureTraits,
  nodes: number,
): DataMode["kind"] {
  const usable = name ? listUsableModes(name, design, nodes) : [];
  return usable.includes("sync") ? "sync" : (usable[0] ?? "sync");
}

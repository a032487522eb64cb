import { type ArchitectureTraits, isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { layOutFailureDomains } from "../../cluster/failureDomains/separateSites.js";
import { countFewestNodes, type DataMode, getDataRules } from "../../platforms/clusterRules/dataModes.js";
import { readBlock, type ScenarioFields } from "../scenarioFields.js";
import { statesSynchronousMode, turnOnSynchronousMode } from "../synchronousReplication.js";
import type { UnprotectedDesign } from "./unprotectedDesign.js";

/**
 * Returns the modes of a platform that a design of this size can use within a site. Empty if the platform has no say.
 * @param platform the `platform:` section of the design, if it has one.
 */
export function listUsableModes(
  platform: ScenarioFields["platform"],
  design: ArchitectureTraits,
  nodes: number,
): DataMode["kind"][] {
  const { name, settings } = readBlock(platform);
  if (name === undefined) return [];
  return getDataRules(name)
    .modes.filter((mode) => nodes >= countFewestNodes(mode, readBlock(settings)))
    .map(({ kind }) => kind)
    .filter((kind) => design.standbysFollow || kind === "array" || kind === "nodes");
}

/** Chooses how a standby gets its data if no design choice says so: a sync replica, or else the platform's default. */
export function chooseStandbyData(
  platform: ScenarioFields["platform"],
  design: ArchitectureTraits,
  nodes: number,
): DataMode["kind"] {
  const usable = listUsableModes(platform, design, nodes);
  return usable.includes("sync") || statesSynchronousMode(platform) ? "sync" : (usable[0] ?? "sync");
}

/**
 * Gives Patroni so many synchronous standbys that one is outside the primary's failure domain, whichever it chooses.
 * That costs no availability, because Patroni lowers the number as standbys leave. On other platforms, writes would stop.
 */
export function addSynchronousStandbys({ architecture, nodes, document }: UnprotectedDesign): ScenarioFields {
  const platform = readBlock(document.platform);
  if (platform.name !== "patroni" || !architecture.standbysFollow || isMultiSiteArchitecture(architecture)) return {};
  const stated = readBlock(platform.settings);
  const isSync = document.replication?.mode === "sync";
  const settings = isSync ? turnOnSynchronousMode(platform.name, stated) : stated;
  const sizes = layOutFailureDomains(document.sites).map(({ first, end }) => end - first);
  const synchronousNodeCount = Math.max(1, ...sizes.filter((size) => size < nodes));
  if (settings.synchronousMode !== true || synchronousNodeCount === 1) return {};
  return { platform: { ...platform, settings: { synchronousNodeCount, ...settings } } };
}

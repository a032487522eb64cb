// A scenario can keep its data in a way that its platform lacks. An add-on may provide it, so the model uses it, but confirms no target.

import { createArchitectureTraitsLookup } from "../../architectures/registry.js";
import { isMultiSiteArchitecture } from "../../cluster/architectureTraits.js";
import { isSeparateSiteKind, listSeparateSites } from "../../cluster/failureDomains/separateSites.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { countFewestNodes, type DataMode, findDataMode, getDataRules } from "../../platforms/clusterRules/dataModes.js";
import { getSynchronousMode } from "../../platforms/clusterRules/synchronousModes.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import type { PlatformName } from "../../platforms/registry.js";
import { getPlatform } from "../../platforms/registry.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { statesSynchronousMode } from "../../scenario/synchronousReplication.js";
import { REPLACED_INPUT_WARNING_CODE } from "../warnings/inputWarnings.js";
import { explainDesignLimit } from "./designLimits.js";

const MODE_NAMES: Readonly<Record<DataMode["kind"], string>> = {
  sync: "synchronous replication",
  async: "automatic failover to an async replica",
  array: "shared storage",
  nodes: "storage on its nodes",
};

/** Returns how a cluster's standbys get their data, if the scenario describes that. */
export function findStatedDataMode({
  spec: { storage, replication, nodes },
  state,
  architecture,
}: Scenario): DataMode["kind"] | undefined {
  const { design } = createArchitectureTraitsLookup(architecture);
  if (state === "stateless" || nodes < 2 || isMultiSiteArchitecture(design)) return undefined;
  if (storage) return storage.isOnNodes ? "nodes" : "array";
  return replication && !replication.isImplied ? (replication.stall ? "sync" : "async") : undefined;
}

/** Says what a scenario's platform lacks in order to keep the data as described; undefined if it lacks nothing. */
export function explainMissingDataMode(scenario: Scenario): string | undefined {
  const { platform, spec } = scenario;
  const kind = findStatedDataMode(scenario);
  if (!platform || !kind) return undefined;
  const { modes } = getDataRules(platform.name);
  const label = formatPlatformName(platform.name);
  const facilities = listSeparateSites(spec.sites, (domain) => domain === "zone" || isSeparateSiteKind(domain)).length;
  const mode = findDataMode(platform.name, kind);
  // Between facilities, a replica stands for the replication of shared storage, unless the platform stretches its own.
  const stretchesOwn = findDataMode(platform.name, "nodes") && !getPlatform(platform.name).acrossSites.remoteReplica;
  const replicatesStorage =
    facilities > 1 && !spec.storage && modes[0]?.kind === "array" && !(kind === "sync" && stretchesOwn);
  if (!mode) return modes.length === 0 || replicatesStorage ? undefined : `${label} does not offer ${MODE_NAMES[kind]}`;
  const fallsBack = spec.replication?.stale === "promoted" && getSynchronousMode(platform.name)?.hasSemiSync;
  return spec.nodes < countFewestNodes(mode, platform.settings) && !fallsBack
    ? `${label} needs at least ${mode.fewestNodes} nodes for ${mode.name}`
    : undefined;
}

/** Says that a platform's remote replica cannot be a pilot light, if that is the scenario's strategy. */
export function explainStoppedReplica(
  name: PlatformName,
  { state, siteLoss, architecture }: Scenario,
): string | undefined {
  const isPilotLight =
    siteLoss.recovery.strategy === "pilot-light" ||
    createArchitectureTraitsLookup(architecture).design.secondSite === "off";
  return state === "stateful" && isPilotLight && getDataRules(name).remoteReplicaRuns
    ? `${formatPlatformName(name)} has no pilot light, because its remote replica is a running instance`
    : undefined;
}

export function warnOfMissingDataMode(scenario: Scenario): ScenarioWarning[] {
  const { platform } = scenario;
  // The model follows the platform's synchronous mode, and stops the writes of a pair that has lost its standby.
  const isOwnMode = findStatedDataMode(scenario) === "sync" && statesSynchronousMode(platform);
  const ofMode = isOwnMode ? undefined : explainMissingDataMode(scenario);
  const why = platform && (ofMode ?? explainStoppedReplica(platform.name, scenario));
  if (why === undefined || explainDesignLimit(scenario) !== undefined) return [];
  return [
    {
      code: "platform-lacks-mode",
      text: `${why}, so hasim cannot confirm this design. If an add-on provides that, leave out the platform and give the failover time`,
    },
  ];
}

/** Says which wins if `replication` and the setting of the platform's synchronous mode contradict each other. */
export function warnOfContradictoryModes(scenario: Scenario): ScenarioWarning[] {
  const { platform, statedInputs = {} } = scenario;
  const mode = platform && getSynchronousMode(platform.name);
  const hasSwitch = mode && Object.keys(mode.turnOn).length > 0;
  if (!hasSwitch || !(statedInputs.replication ?? statedInputs["replication.mode"])) return [];
  const kind = findStatedDataMode(scenario);
  const isOn = mode.isOn(platform.settings ?? {});
  if (isOn === undefined || kind !== (isOn ? "async" : "sync")) return [];
  const text = `you gave ${kind} replication, and turned ${formatPlatformName(platform.name)}'s synchronous mode ${isOn ? "on" : "off"}; this uses ${kind} replication`;
  return [{ code: REPLACED_INPUT_WARNING_CODE, text }];
}

export const warnOfSingleCopy = ({ spec: { singleCopy } }: Scenario): ScenarioWarning[] =>
  singleCopy === undefined
    ? []
    : [
        {
          code: "single-copy",
          text: `${singleCopy}, so a lost disk loses writes. They are not counted, and no RPO can be confirmed`,
        },
      ];

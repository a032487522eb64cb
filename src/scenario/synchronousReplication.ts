// `replication: sync` and the setting of a platform's synchronous mode describe one system, so each implies the other.

import { createArchitectureTraitsLookup } from "../architectures/registry.js";
import { isMultiSiteArchitecture } from "../cluster/architectureTraits.js";
import { hasRemoteStandby } from "../cluster/replication/replicationSection.js";
import { getSynchronousMode } from "../platforms/clusterRules/synchronousModes.js";
import type { PlatformName } from "../platforms/registry.js";
import { getValueAtPath } from "./commandLineOverrides.js";
import { readBlock, type ScenarioFields } from "./scenarioFields.js";
import type { RawScenario } from "./schema.js";
import { countTotalNodes } from "./semanticChecks.js";

/** A `platform:` section, with only the settings that it states. */
interface StatedPlatform {
  readonly name: PlatformName;
  readonly settings?: object | undefined;
}

/** Checks whether the stated settings of a `platform:` section turn on its synchronous mode. */
export function statesSynchronousMode(platform: Partial<StatedPlatform> | ScenarioFields["platform"]): boolean {
  const { name, settings = {} } = readBlock(platform);
  return name !== undefined && getSynchronousMode(name)?.isOn(settings) === true;
}

/** Returns the settings of a platform with its synchronous mode turned on, unless they turn it on or off themselves. */
export function turnOnSynchronousMode<Settings extends object | undefined>(
  name: PlatformName,
  settings: Settings,
): Settings {
  const mode = getSynchronousMode(name);
  if (!mode || mode.isOn(settings ?? {}) !== undefined || Object.keys(mode.turnOn).length === 0) return settings;
  return { ...settings, ...mode.turnOn };
}

/**
 * Returns a validated scenario with both spellings of its synchronous replication, if it has one of them. Stated values
 * are kept. A design with a standby site replicates between two clusters, so the mode of each says nothing about that.
 * @param isStateful whether the service has data.
 */
export function completeSynchronousReplication(raw: RawScenario, isStateful: boolean): RawScenario {
  const { platform, drill, replication, storage, volume } = raw;
  const { design } = createArchitectureTraitsLookup(raw.architecture);
  const hasStandby = design.standbysFollow && !isMultiSiteArchitecture(design) && (countTotalNodes(raw) ?? 2) > 1;
  if (!isStateful || !hasStandby) return raw;
  if (replication?.mode === "sync")
    return {
      ...raw,
      ...(platform && { platform: { ...platform, settings: turnOnSynchronousMode(platform.name, platform.settings) } }),
      ...(drill && { drill: { ...drill, settings: turnOnSynchronousMode(drill.platform, drill.settings) } }),
    } as RawScenario;
  const mode = platform && getSynchronousMode(platform.name);
  if (!mode || (replication ?? storage ?? volume) !== undefined) return raw;
  // Between separate sites, the default is an async replica on every platform.
  const isOnByDefault = Object.keys(mode.turnOn).length === 0 && !hasRemoteStandby(raw, { design });
  return (mode.isOn(platform.settings ?? {}) ?? isOnByDefault) ? { ...raw, replication: { mode: "sync" } } : raw;
}

/**
 * Restates the setting of a synchronous mode as `replication: sync`, in a document whose design is still open. A design
 * that replaces that section then loses the mode with it.
 */
export function restateSynchronousMode(document: ScenarioFields): ScenarioFields {
  const { platform, replication = { mode: "sync" }, storage, volume, state } = document;
  const isSync = replication?.mode === "sync" && (storage ?? volume) === undefined;
  if (!isSync || state === "stateless" || !statesSynchronousMode(platform)) return document;
  const { design } = createArchitectureTraitsLookup(document.architecture);
  if (isMultiSiteArchitecture(design)) return document;
  const { settings: stated, ...section } = platform as StatedPlatform;
  const implied = getSynchronousMode(section.name)!.turnOn;
  const settings = Object.fromEntries(
    Object.entries(stated!).filter(([key, value]) => getValueAtPath(implied, [key]) !== value),
  );
  const isKept = statesSynchronousMode({ ...section, settings });
  const rest = Object.keys(settings).length > 0 ? { ...section, settings } : section;
  return { ...document, replication, platform: isKept ? platform : rest };
}

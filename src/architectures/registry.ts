import type { ArchitectureTraitsLookup } from "../cluster/architectureTraits.js";
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { mapSpellingsToEnumValues } from "../input/document/synonyms.js";
import { lazily } from "../kernel/memoize.js";
import { defineReplayableFactory } from "../kernel/tasks/replayableFactories.js";
import { activeActiveArchitecture } from "./activeActive.js";
import { activePassiveArchitecture } from "./activePassive.js";
import type { Architecture, ClusterDesign } from "./architecture.js";
import { backupRestoreArchitecture } from "./backupAndRestore.js";
import { multiSiteArchitecture } from "./multiSite.js";
import { nPlusMArchitecture } from "./nPlusM.js";
import { nPlusOneArchitecture } from "./nPlusOne.js";
import { orchestratedArchitecture } from "./orchestrated.js";
import { quorumArchitecture } from "./quorum.js";
import { singleServerArchitecture } from "./single.js";
import { hotStandbyArchitecture, pilotLightArchitecture, warmStandbyArchitecture } from "./siteRecovery.js";
import { trainingArchitecture } from "./training.js";

/** All architectures, simplest first. Help, comparisons, the planner and the shared property tests read this list. */
export const ARCHITECTURES: readonly Architecture[] = [
  singleServerArchitecture,
  backupRestoreArchitecture,
  activePassiveArchitecture,
  activeActiveArchitecture,
  nPlusOneArchitecture,
  nPlusMArchitecture,
  orchestratedArchitecture,
  quorumArchitecture,
  pilotLightArchitecture,
  warmStandbyArchitecture,
  hotStandbyArchitecture,
  multiSiteArchitecture,
  trainingArchitecture,
];

/** The architecture of a scenario that names none: a single node. */
export const DEFAULT_ARCHITECTURE: Architecture = singleServerArchitecture;

/** Returns the architecture with this name, or undefined if there is none. */
export function findArchitecture(name: string): Architecture | undefined {
  return ARCHITECTURES.find((architecture) => architecture.name === name);
}

/** Applies the named architecture to a specification. The design and its model can be sent to other threads. */
export const buildClusterDesign = defineReplayableFactory(
  "design",
  (name: string, spec: ClusterSpec): ClusterDesign => {
    const design = findArchitecture(name)!.design(spec);
    getModel(design);
    return design;
  },
);

const getModel = defineReplayableFactory("model", ({ model }: ClusterDesign) => model);

/** Returns the names of the architectures that satisfy a predicate. */
export const listArchitectureNames = (predicate: (architecture: Architecture) => unknown): readonly string[] =>
  ARCHITECTURES.filter(predicate).map(({ name }) => name);

/** Returns what scenario sections may know about the named architecture and the others. */
export const createArchitectureTraitsLookup = (name: string | undefined): ArchitectureTraitsLookup => ({
  design: findArchitecture(name ?? "") ?? DEFAULT_ARCHITECTURE,
  listDesigns: listArchitectureNames,
});

/** The aliases of each architecture, keyed by its name. */
export const ARCHITECTURE_ALIASES = Object.fromEntries(
  ARCHITECTURES.map(({ name, otherNames = [] }) => [name, otherNames]),
);

/** Maps each accepted spelling of an architecture, aliases included, to its name. */
export const mapArchitectureSpellings = lazily(
  (): ReadonlyMap<string, string> => mapSpellingsToEnumValues(Object.keys(ARCHITECTURE_ALIASES), ARCHITECTURE_ALIASES),
);

import type { ClusterSpec } from "../cluster/spec.js";
import type { Designs } from "../cluster/traits.js";
import { withRecipe } from "../kernel/tasks/recipes.js";
import { activeActive } from "./activeActive.js";
import { activePassive } from "./activePassive.js";
import type { Architecture, Design } from "./architecture.js";
import { backupAndRestore } from "./backupAndRestore.js";
import { multiSite } from "./multiSite.js";
import { nPlusM } from "./nPlusM.js";
import { nPlusOne } from "./nPlusOne.js";
import { orchestrated } from "./orchestrated.js";
import { quorum } from "./quorum.js";
import { single } from "./single.js";
import { hotStandby, pilotLight, warmStandby } from "./siteRecovery.js";
import { training } from "./training.js";

/** All architectures, simplest first. Help, comparisons, the planner and the shared property tests read this list. */
export const ARCHITECTURES: readonly Architecture[] = [
  single,
  backupAndRestore,
  activePassive,
  activeActive,
  nPlusOne,
  nPlusM,
  orchestrated,
  quorum,
  pilotLight,
  warmStandby,
  hotStandby,
  multiSite,
  training,
];

/** The architecture of a scenario that names none: a single node. */
export const UNNAMED: Architecture = single;

/** Returns the architecture with this name, or undefined if there is none. */
export function architectureNamed(name: string): Architecture | undefined {
  return ARCHITECTURES.find((architecture) => architecture.name === name);
}

/** Applies the named architecture to a specification. The design and its model can be sent to other threads. */
export const designNamed = withRecipe("design", (name: string, spec: ClusterSpec): Design => {
  const design = architectureNamed(name)!.design(spec);
  modelOf(design);
  return design;
});

const modelOf = withRecipe("model", ({ model }: Design) => model);

/** Returns the names of the architectures that satisfy a predicate. */
export const designsThat = (are: (architecture: Architecture) => unknown): readonly string[] =>
  ARCHITECTURES.filter(are).map(({ name }) => name);

/** Returns what scenario sections may know about the named architecture and the others. */
export const designsFor = (name: string | undefined): Designs => ({
  design: architectureNamed(name ?? "") ?? UNNAMED,
  designsThat,
});

/** The aliases of each architecture, keyed by its name. */
export const OTHER_NAMES = Object.fromEntries(ARCHITECTURES.map(({ name, otherNames = [] }) => [name, otherNames]));

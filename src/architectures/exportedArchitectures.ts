// The architectures as the library exports them: with the deprecated purchases, from which hasim itself prices nothing.
import type { ClusterSpec } from "../cluster/clusterSpec.js";
import { listSitesWithNodes } from "../cluster/failureDomains/failureDomainSpec.js";
import type { Architecture, ClusterDesign } from "./architecture.js";
import { ARCHITECTURES as REGISTERED } from "./registry.js";

/** A design that hasim has built. Unlike a program's own, it always has `buys.staffHours`. */
interface BuiltInDesign extends ClusterDesign {
  readonly buys: Omit<ClusterDesign["buys"], "staffHours"> & {
    /** @deprecated Read `cost.lines` of a result. These are the yearly staff hours that 0.5.0 assumed. */
    readonly staffHours: number;
  };
}

interface BuiltInArchitecture extends Architecture {
  design(spec: ClusterSpec): BuiltInDesign;
}

/** The yearly staff hours that 0.5.0 assumed. */
const USUAL_HOURS = { fixed: 20, perNode: 10, extraIfStateful: 0 };
const OTHER_HOURS: Readonly<Record<string, Partial<typeof USUAL_HOURS>>> = {
  single: { fixed: 10, perNode: 0 },
  "backup-and-restore": { perNode: 0 },
  "active-active": { extraIfStateful: 20 },
  "pilot-light": { fixed: 60, perNode: 0 },
  "warm-standby": { fixed: 80, perNode: 0 },
  "hot-standby": { fixed: 80, perNode: 0 },
  "multi-site": { fixed: 60 },
  training: { perNode: 1 },
};

function countRunningNodes({ sites = [] }: ClusterSpec, secondSite: NonNullable<Architecture["secondSite"]>): number {
  const [main = 0, other = 0] = listSitesWithNodes(sites).map(({ first, end }) => end - first);
  return main + { off: 0, small: Math.min(1, other), full: other }[secondSite];
}

function buildWithDeprecatedPurchases(architecture: Architecture, spec: ClusterSpec): BuiltInDesign {
  const { name, secondSite } = architecture;
  const { fixed, perNode, extraIfStateful } = { ...USUAL_HOURS, ...OTHER_HOURS[name] };
  const staffHours = fixed + perNode * spec.nodes;
  const { buys, ...design } = architecture.design(spec);
  return {
    ...design,
    buys: {
      ...buys,
      staffHours,
      ...(secondSite && { runningNodes: countRunningNodes(spec, secondSite) }),
      ...(extraIfStateful > 0 && { ifStateful: { ...buys.ifStateful, staffHours: staffHours + extraIfStateful } }),
    },
  };
}

/** All architectures, simplest first. */
export const ARCHITECTURES: readonly BuiltInArchitecture[] = REGISTERED.map((architecture) => ({
  ...architecture,
  design: (spec) => buildWithDeprecatedPurchases(architecture, spec),
}));

/** Returns the architecture with this name, or undefined if there is none. */
export const findArchitecture = (name: string): BuiltInArchitecture | undefined =>
  ARCHITECTURES.find((architecture) => architecture.name === name);

import type { Law } from "../../kernel/distributions/law.js";
import type { MaintenanceSpec, NodeWork } from "./maintenanceSpec.js";

/** The fields of a node class that this module reads. */
interface Parted {
  readonly modes: readonly { readonly name: string; readonly parts: { readonly nodeDown?: Law | undefined } }[];
}

/** The fields of a cluster specification that determine whether nodes go down for maintenance. */
export interface Planned {
  readonly maintenance?: readonly MaintenanceSpec[] | undefined;
  readonly classes: readonly Parted[];
}

/**
 * Returns one maintenance plan for each failure mode whose redundant components can only be replaced while the node is
 * down.
 */
export const partReplacements = (classes: readonly Parted[]): NodeWork[] =>
  classes
    .flatMap(({ modes }) => modes)
    .flatMap(({ name, parts }, mends) =>
      parts.nodeDown
        ? [{ origin: `replacement of ${name}`, atOnce: 1, takes: parts.nodeDown, replaces: [], mends }]
        : [],
    );

/** Returns whether a node is ever taken down for maintenance while others may keep running. */
export const hasNodeWork = ({ maintenance = [], classes }: Planned): boolean =>
  maintenance.some(({ rolling }) => rolling) || partReplacements(classes).length > 0;

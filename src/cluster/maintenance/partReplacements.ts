import type { Law } from "../../kernel/distributions/law.js";
import type { MaintenanceSpec, NodeWork } from "./maintenanceSpec.js";

/** What of a class of nodes matters here. */
interface Parted {
  readonly modes: readonly { readonly name: string; readonly parts: { readonly nodeDown?: Law | undefined } }[];
}

/** What of a cluster says whether nodes are taken down by plan. */
export interface Planned {
  readonly maintenance?: readonly MaintenanceSpec[] | undefined;
  readonly classes: readonly Parted[];
}

/** The planned work there is because some redundant parts can be replaced only while their node is down: a plan for each such mode. */
export const partReplacements = (classes: readonly Parted[]): NodeWork[] =>
  classes
    .flatMap(({ modes }) => modes)
    .flatMap(({ name, parts }, mends) =>
      parts.nodeDown
        ? [{ origin: `replacement of ${name}`, atOnce: 1, takes: parts.nodeDown, replaces: [], mends }]
        : [],
    );

/** Is a node ever taken down by plan, while others may go on? */
export const hasNodeWork = ({ maintenance = [], classes }: Planned): boolean =>
  maintenance.some(({ rolling }) => rolling) || partReplacements(classes).length > 0;

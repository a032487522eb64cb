import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { MaintenanceSpec, NodeMaintenancePlan } from "./maintenanceSpec.js";

/** The fields of a node class that this module reads. */
interface ClassWithComponents {
  readonly modes: readonly {
    readonly name: string;
    readonly parts: { readonly nodeDown?: Distribution | undefined };
  }[];
}

/** The fields of a cluster specification that determine whether nodes go down for maintenance. */
export interface MaintenanceRelevantSpecFields {
  readonly maintenance?: readonly MaintenanceSpec[] | undefined;
  readonly classes: readonly ClassWithComponents[];
}

/**
 * Returns one maintenance plan for each failure mode whose redundant components can only be replaced while the node is
 * down.
 */
export const planComponentReplacements = (classes: readonly ClassWithComponents[]): NodeMaintenancePlan[] =>
  classes
    .flatMap(({ modes }) => modes)
    .flatMap(({ name, parts }, replacedFault) =>
      parts.nodeDown
        ? [{ origin: `replacement of ${name}`, atOnce: 1, takes: parts.nodeDown, replaces: [], replacedFault }]
        : [],
    );

/** Returns whether a node is ever taken down for maintenance while others may keep running. */
export const hasRollingMaintenance = ({ maintenance = [], classes }: MaintenanceRelevantSpecFields): boolean =>
  maintenance.some(({ rolling }) => rolling) || planComponentReplacements(classes).length > 0;

import { range } from "../../../kernel/collections.js";
import { appendGroupToStateLayout } from "../../../kernel/worldStateLayout.js";
import type { DisruptionSpec } from "../../disruption/serviceWideDisruptionSpec.js";
import type { ServiceGroupModel } from "../concatenateServiceModels.js";
import { ServiceHealthState } from "../incrementalHealthPropagation.js";
import type { PoolWorld } from "./poolHandlers.js";

/** A service on a pool that is down during each of its deploys. */
export interface DeployedService extends Pick<DisruptionSpec, "every" | "mended"> {
  /** Its index in the stack. */
  readonly member: number;
}

/** Adds to the model of a pool the deploys that stop its services, which are independent of the hosts. */
export function withDeployOutages(
  pool: ServiceGroupModel<PoolWorld>,
  services: readonly DeployedService[],
): ServiceGroupModel<PoolWorld> {
  const { length } = services;
  if (length === 0) return pool;
  const firstCell = pool.layout.size;
  const group = pool.layout.groups.length;
  const starts = pool.activities.length;
  const ends = starts + 1;
  const layout = appendGroupToStateLayout(pool.layout, {
    name: "deploy",
    size: length,
    classes: range(length),
    fields: { underWay: "value" },
  });
  return {
    ...pool,
    layout,
    activities: [...pool.activities, { name: "deployStarts", group, clock: true }, { name: "deployEnds", group }],
    renews: pool.renews === true && services.every(({ every }) => every.kind === "exponential"),
    newWorld: (cells = new Int32Array(layout.size)) => pool.newWorld(cells),
    begin(world, scheduler) {
      pool.begin(world, scheduler);
      for (const [i, { every }] of services.entries()) scheduler.start(starts, i, every);
    },
    fire(activity, subject, world, scheduler) {
      if (activity < starts) return pool.fire(activity, subject, world, scheduler);
      world.cells[firstCell + subject] = activity === starts ? 1 : 0;
      if (activity === starts) scheduler.start(ends, subject, services[subject]!.mended);
      else scheduler.start(starts, subject, services[subject]!.every);
    },
    writeServiceStates(world, own) {
      pool.writeServiceStates(world, own);
      for (let i = 0; i < length; i++)
        if (world.cells[firstCell + i] === 1) own[services[i]!.member] = ServiceHealthState.DOWN;
    },
    measure(world, rewards) {
      pool.measure(world, rewards);
      if (world.cells.includes(1, firstCell)) rewards.fill(1);
    },
  };
}

import { range, sumBy, unique } from "../../../kernel/collections.js";
import { exponential } from "../../../kernel/distributions/exponential.js";
import type { ActivityOrChoiceKind, Model } from "../../../kernel/stochasticModel.js";
import { createWorldStateLayout, getStateFieldView } from "../../../kernel/worldStateLayout.js";
import type { FailureDomainList } from "../../failureDomains/failureDomainSpec.js";
import type { ServiceGroupModel } from "../concatenateServiceModels.js";
import { ServiceHealthState } from "../incrementalHealthPropagation.js";
import { getPoolScheduler } from "./homePlacement.js";
import type { HostPool } from "./hostPool.js";
import type { PoolFailures } from "./poolFailures.js";
import { PoolActivity, PoolHandlers, type PoolWorld } from "./poolHandlers.js";
import { listPoolDomains } from "./poolSites.js";

const HOST = 1;
const DOMAIN = 2;
const UNIT = 3;
const REPLICA = 4;

/** The activities, in the order of `PoolActivity`. Those of domains are named like a cluster's, so they can be shared. */
const ACTIVITIES: readonly ActivityOrChoiceKind[] = [
  { name: "hostFails", group: HOST, clock: true },
  { name: "domainFails", group: DOMAIN, clock: true },
  { name: "domainMended", group: DOMAIN },
  { name: "hostLossDetected", group: UNIT, reaction: true },
  { name: "replicasReleased", group: UNIT, reaction: true },
  { name: "replicasStarted", group: UNIT, reaction: true },
  { name: "hostsReturned", group: UNIT },
  { name: "replicasResumed", group: UNIT, reaction: true },
  { name: "replicaCrashes", group: REPLICA, clock: true },
  { name: "replicaRestarted", group: REPLICA, reaction: true },
];

/** The model of a pool, with what it was built from. */
export interface PoolModel extends ServiceGroupModel<PoolWorld> {
  readonly pool: HostPool;
  readonly failures: PoolFailures;
}

export const isPoolModel = (model: Model): model is PoolModel => "pool" in model;

/**
 * Builds the model of a pool and the services on it.
 * @param byWorkload the failures with each workload's own restart settings. Equal ones share one object.
 * @param members the index in the stack of each workload's service.
 * @param domains all failure domains of the stack.
 * @param observed the one workload whose outages are measured, if any. The scheduler favors the first of several
 * identical workloads, so before each episode of failures these change places at random.
 */
export function buildPoolModel(
  pool: HostPool,
  failures: PoolFailures,
  byWorkload: readonly PoolFailures[],
  members: readonly number[],
  domains: FailureDomainList,
  observed?: number,
): PoolModel {
  const scheduler = getPoolScheduler(pool);
  const replicas = scheduler.home.length;
  const profiles = unique([failures, ...byWorkload]);
  const units = pool.hosts + domains.length;
  const distinct = (name: string, size: number) => ({ name, size, classes: range(size) });
  const layout = createWorldStateLayout([
    {
      name: "pool",
      size: 1,
      fields: { unitsDown: "label", busyCrews: "label", queueLength: "label", rotation: "value" },
    },
    { ...distinct("host", pool.hosts), fields: { usedCores: "label", usedMemory: "label", failures: "label" } },
    { ...distinct("domain", domains.length), fields: {} },
    {
      ...distinct("unit", units * profiles.length),
      fields: { isDown: "value", phase: "value", response: "value", queued: "value" },
    },
    { ...distinct("replica", replicas), fields: { hostOf: "value", awaits: "value", crashed: "value" } },
    { ...distinct("workload", pool.workloads.length), fields: { missing: "label", health: "label" } },
  ]);
  const poolDomains = listPoolDomains(pool, domains);
  const hostRate = sumBy(failures.hostModes, ({ rate }) => rate);
  const lives = {
    host: hostRate > 0 ? exponential({ mean: 1 / hostRate }) : null,
    replica: failures.crashes && exponential({ mean: 1 / failures.crashes.rate }),
  };
  const profileOf = byWorkload.map((own) => profiles.indexOf(own));
  const handlers = new PoolHandlers(scheduler, profiles, profileOf, units, poolDomains, lives);
  const alike = range(members.length).filter(
    (w) => JSON.stringify(pool.workloads[w]) === JSON.stringify(pool.workloads[observed ?? -1]),
  );
  const rotations = alike.map(() => 1 / alike.length);
  const isContiguous = members.length === pool.workloads.length && members.at(-1)! - members[0]! === members.length - 1;
  return {
    pool,
    failures,
    layout,
    activities: ACTIVITIES,
    choices: [
      { name: "hostResponse", group: UNIT },
      { name: "rotation", group: 0 },
    ],
    levels: ["down", "serviceDown"],
    causes: [],
    services: { count: 1, marked: false },
    renews: poolDomains.every(({ fails }) => fails.life.kind === "exponential"),
    newWorld(cells = new Int32Array(layout.size)) {
      const views = layout.groups.flatMap(({ name: group, fields }) =>
        fields.map(({ name }) => [name, getStateFieldView(layout, cells, group, name)]),
      );
      const world = { cells, ...Object.fromEntries(views) } as PoolWorld;
      scheduler.moveAllHome(world);
      world.health.fill(ServiceHealthState.UP);
      return world;
    },
    begin(_, activities) {
      if (lives.host)
        for (let host = 0; host < pool.hosts; host++) activities.start(PoolActivity.HOST_FAILS, host, lives.host);
      if (lives.replica)
        for (let r = 0; r < replicas; r++) activities.start(PoolActivity.REPLICA_CRASHES, r, lives.replica);
      for (const { index, fails } of poolDomains) activities.start(PoolActivity.DOMAIN_FAILS, index, fails.life);
    },
    fire(activity, subject, world, activities) {
      const isFailure = activity === PoolActivity.HOST_FAILS || activity === PoolActivity.DOMAIN_FAILS;
      if (isFailure && alike.length > 1 && world.unitsDown[0] === 0)
        world.rotation[0] = activities.choose(1, 0, rotations);
      handlers.fire(activity, subject, world, activities);
    },
    writeServiceStates({ health, rotation }, own) {
      if (isContiguous) own.set(health, members[0]);
      else for (let w = 0; w < members.length; w++) own[members[w]!] = health[w]!;
      for (let i = 0; i < alike.length; i++)
        own[members[alike[i]!]!] = health[alike[(i + rotation[0]!) % alike.length]!]!;
    },
    measure({ health }, rewards) {
      rewards.fill(health.lastIndexOf(ServiceHealthState.DOWN, members.length - 1) >= 0 ? 1 : 0);
    },
    attribute() {},
  };
}

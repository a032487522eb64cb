import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { ClusterConfig } from "../../../src/cluster/clusterConfig.js";
import { buildClusterModel } from "../../../src/cluster/clusterModel.js";
import { NodeRole } from "../../../src/cluster/nodeRolesAndEventKinds.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { immediate } from "../../../src/kernel/distributions/immediate.js";
import { lognormal } from "../../../src/kernel/distributions/lognormal.js";
import { weibull } from "../../../src/kernel/distributions/weibull.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../src/kernel/stochasticModel.js";
import { createWorldStateLayout } from "../../../src/kernel/worldStateLayout.js";
import {
  DurationHistogramKind,
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../../src/solvers/simulation/observers/measurementSpec.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import fixture from "../../fixtures/exactCases.json" with { type: "json" };
import { buildReferenceConfig } from "../referenceConfigs.js";
import { createReplicationRunner } from "./createRunner.js";

const HOUR = 3600;
const cases: Record<string, { model: string; parameters: Record<string, number>; exact: Record<string, number> }> =
  fixture.cases;

function observation(hours: number, warmup = 0): SimulationMeasurementSpec {
  return { warmup: warmup * HOUR, horizon: hours * HOUR, rto: 60, rtoFrom: "disruption" };
}

function rows(
  model: Model,
  seed: string,
  spec: SimulationMeasurementSpec,
  replications: readonly number[],
): Map<number, number[]> {
  const runner = createReplicationRunner(model, seed, spec);
  return new Map(replications.map((r) => [r, [...runner.replicate(r)]]));
}

/** Case L2 of the reference models with frequent failures, non-exponential distributions and one immediate activity. */
function busyCluster(changes: Partial<ClusterConfig> = {}): ClusterConfig {
  const { model, parameters } = cases.L2!;
  const config = buildReferenceConfig(model, parameters);
  const modes = config.classes[0]!.modes.map((mode) => ({
    ...mode,
    life: weibull({ mean: 200 * HOUR, shape: 1.5 }),
    detection: immediate(),
    repair: lognormal({ mean: 20 * HOUR, sigma: 1 }),
  }));
  return {
    ...config,
    classes: [{ ...config.classes[0]!, modes }],
    takeover: { law: lognormal({ mean: HOUR, sigma: 0.5 }), coverage: 0.8, manual: exponential({ mean: 2 * HOUR }) },
    standby: { factor: 0.3, latent: 0.3, test: weibull({ mean: 100 * HOUR, shape: 2 }) },
    ...changes,
  };
}

/** One machine that is on (1) or off (0). */
function machine(life: Distribution, repair: Distribution): Model {
  const layout = createWorldStateLayout([{ name: "whole", size: 1, fields: { on: "value" } }]);
  return {
    layout,
    activities: [
      { name: "stop", group: 0 },
      { name: "go", group: 0 },
    ],
    choices: [],
    levels: ["down", "serviceDown"],
    services: { count: 1, marked: false },
    causes: [],
    newWorld: () => ({ cells: Int32Array.of(1) }),
    begin: (_world, scheduler) => scheduler.start(0, 0, life),
    fire: (activity, _subject, world, scheduler) => {
      world.cells[0] = activity;
      scheduler.start(1 - activity, 0, activity === 0 ? repair : life);
    },
    measure: (world, rewards) => {
      rewards.fill(1 - world.cells[0]!);
    },
    attribute: () => {},
  };
}

const fixedHours = (hours: number) => deterministic({ value: hours * HOUR });

describe("a replication", () => {
  it("follows an outage that is in progress at the horizon to its end", () => {
    const model = machine(fixedHours(80), fixedHours(50));
    const runner = createReplicationRunner(model, "s", observation(100));
    const row = runner.replicate(0);
    expect(row[ReplicationResultColumn.OUTAGES]).toBe(1);
    expect(row[ReplicationResultColumn.OUTAGE_SECONDS]).toBe(50 * HOUR);
    expect(row[ReplicationResultColumn.SERVICE_OUTAGES]).toBe(1);
    expect(row[ReplicationResultColumn.SERVICE_SECONDS]).toBe(50 * HOUR);
    expect(row[ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX]).toBe(20 * HOUR);
    expect(runner.durations()[DurationHistogramKind.OUTAGE].max).toBe(50 * HOUR);
  });

  it("does not count an outage that was in progress when the observation period began", () => {
    const [row] = rows(machine(fixedHours(80), fixedHours(50)), "s", observation(100, 100), [0]).values();
    expect(row![ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX]).toBe(30 * HOUR);
    expect(row![ReplicationResultColumn.OUTAGES]).toBe(0);
    expect(row![ReplicationResultColumn.MISSION_DOWN]).toBe(20 * HOUR);
  });

  it("attributes downtime to the year in which it falls, even after years without any", () => {
    const yearInHours = YEAR / HOUR;
    const model = machine(fixedHours(3.75 * yearInHours), fixedHours(0.5 * yearInHours));
    const runner = createReplicationRunner(model, "s", observation(6 * yearInHours));
    runner.replicate(0);
    expect(
      runner
        .durations()
        [DurationHistogramKind.YEARLY].bins()
        .map(({ min, count }) => [min / YEAR, count]),
    ).toEqual([
      [0, 4],
      [0.25, 2],
    ]);
  });

  it("counts an outage of a shared service once, regardless of its slots", () => {
    const [row] = rows(
      buildClusterModel(busyCluster({ hosting: "shared", need: 3 })),
      "s",
      observation(50_000),
      [0],
    ).values();
    expect(row![ReplicationResultColumn.OUTAGES]).toBeGreaterThan(10);
    expect(row![ReplicationResultColumn.SERVICE_OUTAGES]).toBe(row![ReplicationResultColumn.OUTAGES]);
    expect(row![ReplicationResultColumn.SERVICE_SECONDS]).toBe(row![ReplicationResultColumn.OUTAGE_SECONDS]);
  });

  it("throws on an endless loop of immediate activities", () => {
    const simulation = new StepwiseSimulation(machine(immediate(), immediate()), deriveRngKeyFromSeed("s"));
    expect(() => simulation.reset(0)).toThrow("a loop of immediate activities");
  });
});

describe("the rows of replications", () => {
  const model = buildClusterModel(busyCluster());
  const spec = observation(20_000);
  const numbers = Array.from({ length: 12 }, (_, r) => r);
  const expected = rows(model, "seed", spec, numbers);

  it("are identical for the same seed, and differ for another", () => {
    expect(rows(model, "seed", spec, numbers)).toEqual(expected);
    expect(rows(model, "other", spec, [0]).get(0)).not.toEqual(expected.get(0));
  });

  it("do not depend on the order of the replications or on which others are run", () => {
    const orders = fc.shuffledSubarray(numbers, { minLength: 1 });
    fc.assert(
      fc.property(orders, (order) => {
        for (const [r, row] of rows(model, "seed", spec, order)) expect(row).toEqual(expected.get(r));
      }),
      { numRuns: 20 },
    );
  });

  it("have up + degraded + down equal to the horizon", () => {
    const hosting = fc.constantFrom("each" as const, "shared" as const);
    const needs = fc.integer({ min: 1, max: 5 });
    fc.assert(
      fc.property(hosting, needs, fc.boolean(), fc.nat(), (hosting, need, survivorsFailWhileDown, replication) => {
        const cluster = buildClusterModel(busyCluster({ hosting, need, survivorsFailWhileDown }));
        const rewards = [...cluster.levels, "up"];
        const withUp: Model<ReturnType<typeof cluster.newWorld>> = {
          ...cluster,
          levels: rewards,
          measure: (world, into) => {
            cluster.measure(world, into);
            const { slotsByRole } = world.nodes;
            const isFull =
              hosting === "each"
                ? slotsByRole[NodeRole.ACTIVE] === cluster.cluster.config.slots
                : slotsByRole[NodeRole.LOST] === 0;
            into[cluster.levels.length] = isFull && slotsByRole[NodeRole.ACTIVE]! >= need ? 1 : 0;
          },
        };
        const runner = createReplicationRunner(withUp, "s", spec);
        const row = runner.replicate(replication);
        const time = (reward: string) => row[ReplicationResultColumn.REWARDS + rewards.indexOf(reward)]!;
        expect((time("up") + time("degraded") + time("down")) / spec.horizon).toBeCloseTo(1, 12);
      }),
      { numRuns: 30 },
    );
  });
});

describe("a simulation can be snapshotted and restored at any event", () => {
  /** Returns the time and the resulting world of each of the next `steps` steps. */
  function story(simulation: StepwiseSimulation, steps: number): string[] {
    return Array.from({ length: steps }, () => {
      simulation.step();
      return `${simulation.now} ${simulation.events} ${simulation.world.cells.join(" ")}`;
    });
  }

  const sameTime = {
    ...busyCluster().classes[0]!.modes[0]!,
    life: fixedHours(100),
    detection: fixedHours(1),
    repair: fixedHours(10),
  };
  const configs: Record<string, ClusterConfig> = {
    "non-exponential distributions": busyCluster(),
    "paused clocks": busyCluster({ hosting: "shared", need: 5, survivorsFailWhileDown: false }),
    "simultaneous events": busyCluster({ classes: [{ name: "node", count: 6, modes: [sameTime] }], crews: 3 }),
  };
  for (const [name, config] of Object.entries(configs)) {
    it(name, () => {
      const model = buildClusterModel(config);
      const original = new StepwiseSimulation(model, deriveRngKeyFromSeed("s"));
      const copy = new StepwiseSimulation(model, deriveRngKeyFromSeed("s"));
      copy.reset(99);
      original.reset(7);
      for (let event = 0; event < 60; event++) {
        const here = original.snapshot();
        copy.restore(here);
        expect(copy.snapshot()).toEqual(here);
        const expected = story(original, 150);
        expect(story(copy, 150)).toEqual(expected);
        original.restore(here);
        expect(story(original, 150)).toEqual(expected);
        original.restore(here);
        original.step();
      }
    });
  }
});

describe("simulated metrics cover the exact values", () => {
  const WITHIN_99_9 = 3.29;
  const REPLICATIONS = 4000;

  function expectCovered(values: readonly number[], exact: number, metric: string): void {
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    const squares = values.reduce((sum, value) => sum + (value - mean) ** 2, 0);
    const error = Math.sqrt(squares / (values.length - 1) / values.length);
    expect(Math.abs(mean - exact) / error, `${metric}: ${mean} for ${exact}`).toBeLessThan(WITHIN_99_9);
    expect(error / exact, `error of ${metric}`).toBeLessThan(0.1);
  }

  for (const name of ["L2", "K1"]) {
    it(`case ${name}`, () => {
      const { model, parameters, exact } = cases[name]!;
      const cluster = buildClusterModel(buildReferenceConfig(model, parameters));
      const hours = parameters.T!;
      const numbers = Array.from({ length: REPLICATIONS }, (_, r) => r);
      const all = [...rows(cluster, `case ${name}`, observation(hours, 200), numbers).values()];
      const columns: Record<string, (row: readonly number[]) => number> = {
        u: (row) => row[ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX]! / (hours * HOUR),
        freq: (row) => row[ReplicationResultColumn.OUTAGES]! / hours,
        served: (row) => row[ReplicationResultColumn.REWARDS + cluster.levels.indexOf("served")]! / (hours * HOUR),
        nodes: (row) => row[ReplicationResultColumn.REWARDS + cluster.levels.indexOf("nodesUp")]! / (hours * HOUR),
        dt: (row) => row[ReplicationResultColumn.MISSION_DOWN]! / HOUR,
        no: (row) => row[ReplicationResultColumn.MISSION_OUTAGES]!,
        unrel: (row) => row[ReplicationResultColumn.MISSION_FAILED]!,
      };
      for (const [metric, column] of Object.entries(columns)) {
        if (exact[metric] !== undefined) expectCovered(all.map(column), exact[metric], metric);
      }
    });
  }
});

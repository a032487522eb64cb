// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Architecture } from "../../src/architectures/architecture.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import type { ClusterModel } from "../../src/cluster/clusterModel.js";
import { withInvariantChecks } from "../../src/cluster/invariants.js";
import { LONGEST_REBOOT } from "../../src/cluster/siteRecovery/servingSites.js";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import type { Model } from "../../src/kernel/stochasticModel.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../src/solvers/simulation/observers/measurementSpec.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { sampleCases } from "../sampling.js";
import { columnRange } from "../solvers/simulation/columnRange.js";
import { createReplicationRunner } from "../solvers/simulation/createRunner.js";
import {
  anyDraft,
  buildDraftModel,
  HOUR,
  isCluster,
  type SpecDraft,
  withModes,
  withoutShocks,
} from "./specArbitraries.js";
import { countByScanning } from "./worldInvariants.js";

const createObservation = (scale = 1): SimulationMeasurementSpec => ({
  warmup: 500 * HOUR * scale,
  horizon: 20_000 * HOUR * scale,
  rto: HOUR * scale,
  rtoFrom: "disruption",
});

/** Returns the result rows of the replications with the given indices, in that order, as plain arrays. */
function runRows(model: Model, numbers: readonly number[], scale = 1, seed = "laws"): number[][] {
  const runner = createReplicationRunner(model, seed, createObservation(scale));
  return numbers.map((number) => [...runner.replicate(number)]);
}

/** A site waits for a reboot but not for a repair, and a fixed time tells the two apart. */
function hasRebootThatDoublesIntoRepair({ classes, commonCause }: SpecDraft): boolean {
  const modes = classes.flatMap((kind) => kind.modes);
  const repairs = [...modes, ...(commonCause ? [commonCause] : [])]
    .filter(({ needsCrew }) => !needsCrew)
    .map(({ repair }) => repair);
  const restarts = modes.flatMap((mode) => mode.restarts ?? []).map(({ takes }) => takes);
  return [...repairs, ...restarts].some(
    ({ mean }) => mean * HOUR < LONGEST_REBOOT && 2 * mean * HOUR >= LONGEST_REBOOT,
  );
}

const getReward = (model: Model, row: readonly number[], name: string): number =>
  row[ReplicationResultColumn.REWARDS + model.levels.indexOf(name)];

const sumCauses = (model: Model, row: readonly number[], partition: string): number =>
  model.causes.reduce(
    (sum, name, i) =>
      name.startsWith(`${partition}:`) ? sum + row[ReplicationResultColumn.REWARDS + model.levels.length + i] : sum,
    0,
  );

const CLUSTERS = 4;

const PROPERTIES: Record<string, (architecture: Architecture) => void> = {
  "gives the same observations for the same seed, and different ones for another": (architecture) => {
    let differ = 0;
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const rows = runRows(buildDraftModel(architecture, draft), [0, 1]);
        expect(runRows(buildDraftModel(architecture, draft), [0, 1])).toEqual(rows);
        if (String(runRows(buildDraftModel(architecture, draft), [0, 1], 1, "another")) !== String(rows)) differ++;
      }),
      { numRuns: CLUSTERS },
    );
    expect(differ).toBeGreaterThan(CLUSTERS / 2);
  },

  "gives the same rows for replications in any order": (architecture) => {
    fc.assert(
      fc.property(anyDraft(architecture), fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 3 }), (draft, order) => {
        const model = buildDraftModel(architecture, draft);
        const inOrder = runRows(model, [0, 1, 2, 3, 4]);
        expect(runRows(model, order)).toEqual(order.map((number) => inOrder[number]));
      }),
      { numRuns: CLUSTERS },
    );
  },

  "is never down when nothing fails": (architecture) => {
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const eternal = withModes(draft, (mode) => ({ ...mode, life: { law: "never", mean: 0 } }));
        const model = buildDraftModel(architecture, withoutShocks(eternal));
        const [row] = runRows(model, [0]);
        expect(row[ReplicationResultColumn.EVENTS]).toBe(0);
        expect(getReward(model, row, "down")).toBe(0);
        expect(getReward(model, row, "serviceDown")).toBe(0);
        expect(row[ReplicationResultColumn.MISSION_DOWN]).toBe(0);
      }),
      { numRuns: CLUSTERS },
    );
  },

  "attributes each second of downtime to exactly one phase and one origin": (architecture) => {
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const model = buildDraftModel(architecture, draft);
        for (const row of runRows(model, [0, 1])) {
          const down = getReward(model, row, "down");
          const tolerance = 1e-9 * Math.max(1, down);
          expect(Math.abs(sumCauses(model, row, "phase") - down)).toBeLessThan(tolerance);
          expect(Math.abs(sumCauses(model, row, "origin") - down)).toBeLessThan(tolerance);
        }
      }),
      { numRuns: CLUSTERS },
    );
  },

  "doubles every duration exactly when all times are doubled": (architecture) => {
    const SQUARED = new Set<number>([ReplicationResultColumn.OUTAGE_SQUARES, ReplicationResultColumn.SERVICE_SQUARES]);
    const COUNTS = new Set<number>([
      ReplicationResultColumn.EVENTS,
      ReplicationResultColumn.OUTAGES,
      ReplicationResultColumn.SERVICE_OUTAGES,
      ReplicationResultColumn.DETECTIONS,
      ReplicationResultColumn.RECOVERIES,
      ReplicationResultColumn.VIOLATIONS,
      ReplicationResultColumn.MISSION_OUTAGES,
      ReplicationResultColumn.MISSION_FAILED,
      ReplicationResultColumn.SITE_FAILOVERS,
      ReplicationResultColumn.MISSION_SITE_FAILOVERS,
      ReplicationResultColumn.MISSION_SITE_FAILED_OVER,
      ReplicationResultColumn.MISSION_DATA_LOST,
      ...columnRange(ReplicationResultColumn.OUTAGES_BY_CAUSE, ReplicationResultColumn.YEARS_VIOLATED_BY_CAUSE),
      ...columnRange(ReplicationResultColumn.DATA_LOSSES, ReplicationResultColumn.REWARDS),
    ]);
    // Columns tied to calendar years do not scale.
    const CALENDAR = new Set<number>([
      ReplicationResultColumn.YEARS_VIOLATED,
      ReplicationResultColumn.VIOLATION_AHEAD,
      ...columnRange(ReplicationResultColumn.YEARS_VIOLATED_BY_CAUSE, ReplicationResultColumn.DATA_LOSSES),
    ]);
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        fc.pre(!(draft.recovery && hasRebootThatDoublesIntoRepair(draft)));
        const once = runRows(buildDraftModel(architecture, draft), [0, 1]);
        const twice = runRows(buildDraftModel(architecture, draft, 2), [0, 1], 2);
        const scaled = (x: number, column: number) => x * (COUNTS.has(column) ? 1 : SQUARED.has(column) ? 4 : 2);
        const timeless = (row: number[]) => row.filter((_, column) => !CALENDAR.has(column));
        expect(twice.map(timeless)).toEqual(once.map((row) => timeless(row.map(scaled))));
      }),
      { numRuns: CLUSTERS },
    );
  },

  "is up, degraded or down at every moment, and never violates an invariant": (architecture) => {
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const model = buildDraftModel(architecture, draft);
        if (!isCluster(model)) return;
        const seconds = { up: 0, degraded: 0, out: 0 };
        const simulation = new StepwiseSimulation(withInvariantChecks(model), deriveRngKeyFromSeed("twin"));
        simulation.reset(0);
        for (let event = 0; event < 300; event++) {
          const moment = expectMatchesRecount(model, simulation.world);
          if (simulation.due === Number.POSITIVE_INFINITY) break;
          seconds[moment] += simulation.due - simulation.now;
          simulation.step();
        }
        const runner = createReplicationRunner(model, "twin", {
          ...createObservation(),
          warmup: 0,
          horizon: simulation.now,
        });
        const row = [...runner.replicate(0)];
        const { up, degraded, out } = seconds;
        expect(getReward(model, row, "down")).toBeCloseTo(out, 3);
        expect(getReward(model, row, "degraded")).toBeCloseTo(degraded, 3);
        expect(up + degraded + out).toBeCloseTo(simulation.now, 3);
      }),
      { numRuns: CLUSTERS },
    );
  },
};

describe.each(ARCHITECTURES)("a simulation of $name", (architecture) => {
  // The offset spreads each property over the architectures.
  for (const [title, check] of sampleCases(6, Object.entries(PROPERTIES), ARCHITECTURES.indexOf(architecture)))
    it(title, () => check(architecture));
});

/** Checks a world against a recount by scanning, and returns the recounted status. */
function expectMatchesRecount(
  model: ClusterModel,
  world: ReturnType<ClusterModel["newWorld"]>,
): "up" | "degraded" | "out" {
  const { cluster } = model;
  const recount = countByScanning(cluster, world);
  const levels = new Float64Array(model.levels.length);
  model.measure(world, levels);
  const at = (name: string) => levels[model.levels.indexOf(name)];
  expect({
    suspended: world.nodes.suspended[0],
    down: at("down"),
    degraded: at("degraded"),
    served: at("served"),
    serviceDown: at("serviceDown"),
    nodesUp: at("nodesUp"),
  }).toEqual({
    suspended: !cluster.config.survivorsFailWhileDown && recount.isShort ? 1 : 0,
    down: recount.status === "out" ? 1 : 0,
    degraded: recount.status === "degraded" ? 1 : 0,
    served: recount.served,
    serviceDown: recount.serviceDown,
    nodesUp: recount.nodesUp,
  });
  expect(at("served")).toBeGreaterThanOrEqual(0);
  expect(at("served")).toBeLessThanOrEqual(1);
  expect(at("serviceDown")).toBeGreaterThanOrEqual(0);
  expect(at("serviceDown")).toBeLessThanOrEqual(1);
  return recount.status;
}

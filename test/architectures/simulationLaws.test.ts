import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Architecture } from "../../src/architectures/architecture.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { withInvariantChecks } from "../../src/cluster/invariants.js";
import type { ClusterModel } from "../../src/cluster/model.js";
import type { Model } from "../../src/kernel/model.js";
import { masterKey } from "../../src/kernel/random/streams.js";
import { Column, type Observation } from "../../src/solvers/simulation/observers/observation.js";
import { Simulation } from "../../src/solvers/simulation/simulation.js";
import { columns } from "../solvers/simulation/columns.js";
import { watchOf } from "../solvers/simulation/watchOf.js";
import { countByScanning } from "./countByScanning.js";
import { anyDraft, HOUR, isCluster, modelOf, runs, withModes, withoutShocks } from "./specs.js";

const observing = (scale = 1): Observation => ({
  warmup: 500 * HOUR * scale,
  horizon: 20_000 * HOUR * scale,
  rto: HOUR * scale,
  rtoFrom: "disruption",
});

/** Returns the result rows of the replications with the given indices, in that order, as plain arrays. */
function rowsOf(model: Model, numbers: readonly number[], scale = 1, seed = "laws"): number[][] {
  const watch = watchOf(model, seed, observing(scale));
  return numbers.map((number) => [...watch.replicate(number)]);
}

const level = (model: Model, row: readonly number[], name: string): number =>
  row[Column.LEVELS + model.levels.indexOf(name)];

const causes = (model: Model, row: readonly number[], partition: string): number =>
  model.causes.reduce(
    (sum, name, i) => (name.startsWith(`${partition}:`) ? sum + row[Column.LEVELS + model.levels.length + i] : sum),
    0,
  );

/** Defines the property tests, each run on the given share of the sampled clusters. */
const laws = (share: number) => (architecture: Architecture) => {
  it("gives the same observations for the same seed, and different ones for another", () => {
    let differ = 0;
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const rows = rowsOf(modelOf(architecture, draft), [0, 1]);
        expect(rowsOf(modelOf(architecture, draft), [0, 1])).toEqual(rows);
        if (String(rowsOf(modelOf(architecture, draft), [0, 1], 1, "another")) !== String(rows)) differ++;
      }),
      runs(15 * share),
    );
    expect(differ).toBeGreaterThan(10 * share);
  });

  it("gives the same rows for replications in any order", () => {
    fc.assert(
      fc.property(anyDraft(architecture), fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: 3 }), (draft, order) => {
        const model = modelOf(architecture, draft);
        const inOrder = rowsOf(model, [0, 1, 2, 3, 4]);
        expect(rowsOf(model, order)).toEqual(order.map((number) => inOrder[number]));
      }),
      runs(15 * share),
    );
  });

  it("is never down when nothing fails", () => {
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const eternal = withModes(draft, (mode) => ({ ...mode, life: { law: "never", mean: 0 } }));
        const model = modelOf(architecture, withoutShocks(eternal));
        const [row] = rowsOf(model, [0]);
        expect(row[Column.EVENTS]).toBe(0);
        expect(level(model, row, "down")).toBe(0);
        expect(level(model, row, "serviceDown")).toBe(0);
        expect(row[Column.MISSION_DOWN]).toBe(0);
      }),
      runs(15 * share),
    );
  });

  it("attributes each second of downtime to exactly one phase and one origin", () => {
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const model = modelOf(architecture, draft);
        for (const row of rowsOf(model, [0, 1])) {
          const down = level(model, row, "down");
          const tolerance = 1e-9 * Math.max(1, down);
          expect(Math.abs(causes(model, row, "phase") - down)).toBeLessThan(tolerance);
          expect(Math.abs(causes(model, row, "origin") - down)).toBeLessThan(tolerance);
        }
      }),
      runs(30 * share),
    );
  });

  it("doubles every duration exactly when all times are doubled", () => {
    const SQUARED = new Set<number>([Column.OUTAGE_SQUARES, Column.SERVICE_SQUARES]);
    const COUNTS = new Set<number>([
      Column.EVENTS,
      Column.OUTAGES,
      Column.SERVICE_OUTAGES,
      Column.DETECTIONS,
      Column.RECOVERIES,
      Column.VIOLATIONS,
      Column.MISSION_OUTAGES,
      Column.MISSION_FAILED,
      Column.SITE_FAILOVERS,
      Column.MISSION_SITE_FAILOVERS,
      Column.MISSION_SITE_FAILED_OVER,
      Column.MISSION_DATA_LOST,
      ...columns(Column.OUTAGES_OF, Column.YEARS_VIOLATED_OF),
      ...columns(Column.DATA_LOSSES, Column.LEVELS),
    ]);
    // Columns tied to calendar years do not scale.
    const CALENDAR = new Set<number>([
      Column.YEARS_VIOLATED,
      Column.VIOLATION_AHEAD,
      ...columns(Column.YEARS_VIOLATED_OF, Column.DATA_LOSSES),
    ]);
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const once = rowsOf(modelOf(architecture, draft), [0, 1]);
        const twice = rowsOf(modelOf(architecture, draft, 2), [0, 1], 2);
        const scaled = (x: number, column: number) => x * (COUNTS.has(column) ? 1 : SQUARED.has(column) ? 4 : 2);
        const timeless = (row: number[]) => row.filter((_, column) => !CALENDAR.has(column));
        expect(twice.map(timeless)).toEqual(once.map((row) => timeless(row.map(scaled))));
      }),
      runs(15 * share),
    );
  });

  it("is up, degraded or down at every moment, and never violates an invariant", () => {
    fc.assert(
      fc.property(anyDraft(architecture), (draft) => {
        const model = modelOf(architecture, draft);
        if (!isCluster(model)) return;
        const seconds = { up: 0, degraded: 0, out: 0 };
        const simulation = new Simulation(withInvariantChecks(model), masterKey("twin"));
        simulation.reset(0);
        for (let event = 0; event < 300; event++) {
          const moment = agreesWithTwin(model, simulation.world);
          if (simulation.due === Number.POSITIVE_INFINITY) break;
          seconds[moment] += simulation.due - simulation.now;
          simulation.step();
        }
        const watch = watchOf(model, "twin", { ...observing(), warmup: 0, horizon: simulation.now });
        const row = [...watch.replicate(0)];
        const { up, degraded, out } = seconds;
        expect(level(model, row, "down")).toBeCloseTo(out, 3);
        expect(level(model, row, "degraded")).toBeCloseTo(degraded, 3);
        expect(up + degraded + out).toBeCloseTo(simulation.now, 3);
      }),
      runs(20 * share),
    );
  });
};

describe.each(ARCHITECTURES)("$name satisfies the properties of simulation", laws(0.05));
describe.each(ARCHITECTURES)("$name satisfies the same properties on more clusters", { tags: "deep" }, laws(1));

/** Checks a world against a recount by scanning, and returns the recounted status. */
function agreesWithTwin(model: ClusterModel, world: ReturnType<ClusterModel["newWorld"]>): "up" | "degraded" | "out" {
  const { cluster } = model;
  const twin = countByScanning(cluster, world);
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
    suspended: !cluster.plant.survivorsFailWhileDown && twin.isShort ? 1 : 0,
    down: twin.status === "out" ? 1 : 0,
    degraded: twin.status === "degraded" ? 1 : 0,
    served: twin.served,
    serviceDown: twin.serviceDown,
    nodesUp: twin.nodesUp,
  });
  expect(at("served")).toBeGreaterThanOrEqual(0);
  expect(at("served")).toBeLessThanOrEqual(1);
  expect(at("serviceDown")).toBeGreaterThanOrEqual(0);
  expect(at("serviceDown")).toBeLessThanOrEqual(1);
  return twin.status;
}

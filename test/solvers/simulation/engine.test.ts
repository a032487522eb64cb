// @module-tag deep

import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { parseScenarioWithDesign } from "../../../src/api/argumentValidation.js";
import { ARCHITECTURES } from "../../../src/architectures/registry.js";
import { loadScenarioAndClusterDesign } from "../../../src/cli/scenarioLoading.js";
import { YEAR } from "../../../src/input/units/timeConstants.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { type Model, SYSTEM_DOWN_REWARD_INDEX } from "../../../src/kernel/stochasticModel.js";
import { UNCACHED_STATE_ID } from "../../../src/solvers/simulation/engine/handlerScriptOpcodes.js";
import { EngineToModelBridge } from "../../../src/solvers/simulation/engine/modelHandlerBridge.js";
import { javaScriptEngine, selectWasmOrJsEngine } from "../../../src/solvers/simulation/engine/selectWasmOrJsEngine.js";
import { WorldStateInterner } from "../../../src/solvers/simulation/engine/worldStateInterner.js";
import { MonteCarloRunner } from "../../../src/solvers/simulation/monteCarloRunner.js";
import {
  ReplicationResultColumn,
  type SimulationMeasurementSpec,
} from "../../../src/solvers/simulation/observers/measurementSpec.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { buildMeasurementSpecWithWorkload } from "../../../src/study/measureDesign.js";
import { anyDraft, buildDraftModel, HOUR } from "../../architectures/specArbitraries.js";
import { sampleCases } from "../../sampling.js";
import { createReplicationRunner } from "./createRunner.js";

const MASTER = deriveRngKeyFromSeed("engine");

/** Disables memoization, so that every handler runs. */
class UncachedBridge extends EngineToModelBridge {
  override fire(activity: number, state: number, events: number): number {
    super.fire(activity, state, events);
    return UNCACHED_STATE_ID;
  }
}

const resultBytes = ({ row, worstOfYears, yearlyDowntime, yearlyCost }: MonteCarloRunner): Buffer =>
  Buffer.concat([row, worstOfYears, yearlyDowntime, yearlyCost].map(({ buffer }) => Buffer.from(buffer)));

function expectIdentical(one: MonteCarloRunner, other: MonteCarloRunner, activities: number): number {
  let events = 0;
  for (let r = 0; events + 10 * r < activities; r++) {
    events += one.replicate(r)[ReplicationResultColumn.EVENTS];
    other.replicate(r);
    if (!resultBytes(one).equals(resultBytes(other))) expect.fail(`replication ${r} differs`);
  }
  const [these, those] = [one, other].map((runner) => runner.durations().map((some) => some.serialize()));
  expect(these).toEqual(those);
  return events;
}

/**
 * Compares memoizing WebAssembly with non-memoizing JavaScript, bit by bit.
 * @returns the fraction of events whose handler ran.
 */
function compareWithUncached(model: Model, observe: () => SimulationMeasurementSpec, activities: number): number {
  let fired = 0;
  const counting: Model = {
    ...model,
    fire(...given) {
      fired++;
      return model.fire(...given);
    },
  };
  const quick = new MonteCarloRunner(new EngineToModelBridge(counting, MASTER, selectWasmOrJsEngine(0)), observe());
  const events = expectIdentical(
    quick,
    new MonteCarloRunner(new UncachedBridge(model, MASTER, javaScriptEngine), observe()),
    activities,
  );
  return fired / events;
}

function fromFile(file: string, flags = {}): [Model, () => SimulationMeasurementSpec] {
  const { scenario, design } = loadScenarioAndClusterDesign(`scenarios/${file}`, flags);
  return [design.model, () => buildMeasurementSpecWithWorkload(scenario, design)];
}

function fromText(text: string): [Model, () => SimulationMeasurementSpec] {
  const { scenario, design } = parseScenarioWithDesign(text, {});
  return [design.model, () => buildMeasurementSpecWithWorkload(scenario, design)];
}

const zones = ["a", "b", "c"].map((name) => `{name: ${name}, kind: zone, nodes: 20}`);
const LARGE = {
  "150 nodes and one crew": "{architecture: active-active, nodes: 150, crews: 1, horizon: 2y}",
  "zones that fail": `{architecture: active-active, nodes: 60, service: {need: 40}, sites: [${zones}]}`,
  "a standby site": "{architecture: warm-standby, nodes: 60}",
};

describe("the simulation engine", () => {
  it("is WebAssembly, except for a model that would not fit", () => {
    expect(selectWasmOrJsEngine(0)).not.toBe(javaScriptEngine);
    expect(selectWasmOrJsEngine(2 ** 32)).toBe(javaScriptEngine);
  });

  it.each(sampleCases(2, ["pacemaker-pair-two-node", "common-cause", "batch-job-deadline", "five-services-one-spare"]))(
    "matches the uncached JavaScript engine while running few handlers: %s",
    (name) => {
      expect(compareWithUncached(...fromFile(`${name}.yaml`), 30_000)).toBeLessThan(0.2);
    },
  );

  it.each(sampleCases(3, Object.entries(LARGE), 1))(
    "matches the uncached engine while running few handlers, with %s",
    (_, text) => {
      expect(compareWithUncached(...fromText(text), 150_000)).toBeLessThan(0.2);
    },
  );

  it("runs each handler exactly once if states do not recur", () => {
    expect(compareWithUncached(...fromFile("bench/problem-b.yaml", { nodes: "200" }), 30_000)).toBe(1);
  });

  it.each(
    sampleCases(
      3,
      ARCHITECTURES.map((architecture) => [architecture.name, architecture] as const),
    ),
  )("matches the uncached engine for any cluster of %s", (_, architecture) => {
    const observe = (randomAges: boolean) => () =>
      ({ warmup: 100 * HOUR, horizon: 10_000 * HOUR, rto: HOUR, rtoFrom: "declaration", randomAges }) as const;
    fc.assert(
      fc.property(anyDraft(architecture), fc.boolean(), (draft, randomAges) => {
        compareWithUncached(buildDraftModel(architecture, draft), observe(randomAges), 3000);
      }),
      { numRuns: 4 },
    );
  });

  it.each(sampleCases(2, [10, 0.5]))("keeps working after its memory has grown: %s years", (years) => {
    const [model, observe] = fromFile("what-a-minute-costs-a-shop.yaml");
    const engine = selectWasmOrJsEngine(0);
    const watched = { ...observe(), horizon: years * YEAR };
    const [one, other] = [engine, javaScriptEngine].map(
      (each) => new MonteCarloRunner(new EngineToModelBridge(model, MASTER, each), watched),
    );
    expectIdentical(one, other, 1000);
    new MonteCarloRunner(new EngineToModelBridge(model, MASTER, engine), {
      ...watched,
      charges: undefined,
      horizon: 1e6 * YEAR,
    });
    expect(expectIdentical(one, other, 5000)).toBeGreaterThan(0);
    expect(selectWasmOrJsEngine(0)).not.toBe(engine);
  });

  it("makes the same draws as the stepwise simulation", () => {
    const [model, observe] = fromFile("five-services-one-spare.yaml");
    const { horizon } = observe();
    const simulation = new StepwiseSimulation(model, MASTER);
    const rewards = new Float64Array(model.levels.length);
    let down = 0;
    for (simulation.reset(3); ; simulation.step()) {
      model.measure(simulation.world, rewards);
      down += rewards[SYSTEM_DOWN_REWARD_INDEX] * (Math.min(horizon, simulation.due) - simulation.now);
      if (simulation.due >= horizon) break;
    }
    expect(down).toBeGreaterThan(0);
    expect(
      createReplicationRunner(model, "engine", { ...observe(), warmup: 0, cycle: 0 }).replicate(3)[
        ReplicationResultColumn.REWARDS + SYSTEM_DOWN_REWARD_INDEX
      ],
    ).toBe(down);
  });

  it.each([
    ["always", () => fromFile("five-services-one-spare.yaml")],
    ["on return to the initial state", () => fromText(LARGE["a standby site"])],
    ["when the spare is the last node again", () => fromText("{architecture: n+1, nodes: 22}")],
  ])("gives the same per-service results without slot renumbering: %s", (_, load) => {
    const [model, observe] = load();
    expect(model.renumbering).toBeDefined();
    const [one, other] = [model, { ...model, renumbering: undefined }].map((each) =>
      createReplicationRunner(each, "engine", { ...observe(), rto: 20 }),
    );
    expectIdentical(one, other, 100_000);
  });

  it("matches the uncached engine while writes stall", () => {
    expect(compareWithUncached(...fromText("{architecture: active-active, nodes: 5}"), 60_000)).toBeLessThan(0.1);
  });

  it("matches the uncached engine once the state cache is full", () => {
    const take = vi.spyOn(WorldStateInterner.prototype, "spend");
    expect(
      compareWithUncached(...fromText("{architecture: active-active, nodes: 300, state: stateless}"), 5_000_000),
    ).toBeLessThan(0.1);
    expect(take.mock.contexts[0].bytesLeft).toBeLessThanOrEqual(0);
    take.mockRestore();
  });

  const files = readdirSync("scenarios").filter((file) => file.endsWith(".yaml"));
  it.each(sampleCases(12, files))(
    "matches the uncached engine on %s, so its mechanisms keep all state in the world",
    (file) => {
      compareWithUncached(...fromFile(file), 60_000);
    },
  );

  it.skipIf(process.platform !== "linux")(
    "gives the same output if the system has no address space for WebAssembly",
    () => {
      const [free, limited] = ["", "ulimit -v 4000000;"].map((limit) =>
        spawnSync("bash", ["-c", `${limit} exec "$0" bin/hasim.js run single --runs 30 --json`, process.execPath], {
          encoding: "utf8",
        }),
      );
      expect([limited.status, limited.stderr]).toEqual([0, ""]);
      expect(limited.stdout).toBe(free.stdout);
    },
  );
});

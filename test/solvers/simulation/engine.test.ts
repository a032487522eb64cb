import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { questionFrom } from "../../../src/api/given.js";
import { ARCHITECTURES } from "../../../src/architectures/registry.js";
import { questionOf } from "../../../src/cli/question.js";
import { YEAR } from "../../../src/input/units/time.js";
import { DOWN, type Model } from "../../../src/kernel/model.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { engineFor, scripted } from "../../../src/solvers/simulation/engine/engine.js";
import { Handlers } from "../../../src/solvers/simulation/engine/handlers.js";
import { Memo } from "../../../src/solvers/simulation/engine/memo.js";
import { UNKNOWN } from "../../../src/solvers/simulation/engine/terms.js";
import { Column, type Observation } from "../../../src/solvers/simulation/observers/observation.js";
import { Simulation } from "../../../src/solvers/simulation/simulation.js";
import { Watch } from "../../../src/solvers/simulation/watch.js";
import { accountedFor } from "../../../src/study/answer.js";
import { anyDraft, HOUR, modelOf, runs } from "../../architectures/specs.js";
import { watchOf } from "./watchOf.js";

const MASTER = masterKey("engine");

/** Disables memoization, so that every handler runs. */
class Forgetful extends Handlers {
  override fire(activity: number, state: number, events: number): number {
    super.fire(activity, state, events);
    return UNKNOWN;
  }
}

const shown = ({ row, worstOfYears, downOfYears, costOfYears }: Watch): Buffer =>
  Buffer.concat([row, worstOfYears, downOfYears, costOfYears].map(({ buffer }) => Buffer.from(buffer)));

function holdAlike(one: Watch, other: Watch, activities: number): number {
  let events = 0;
  for (let r = 0; events + 10 * r < activities; r++) {
    events += one.replicate(r)[Column.EVENTS];
    other.replicate(r);
    if (!shown(one).equals(shown(other))) expect.fail(`replication ${r} differs`);
  }
  const [these, those] = [one, other].map((watch) => watch.durations().map((some) => some.packed()));
  expect(these).toEqual(those);
  return events;
}

/**
 * Compares memoizing WebAssembly with non-memoizing JavaScript, bit by bit.
 * @returns the fraction of events whose handler ran.
 */
function heldAgainstSlowTwin(model: Model, what: () => Observation, activities: number): number {
  let fired = 0;
  const counting: Model = {
    ...model,
    fire(...given) {
      fired++;
      return model.fire(...given);
    },
  };
  const quick = new Watch(new Handlers(counting, MASTER, engineFor(0)), what());
  const events = holdAlike(quick, new Watch(new Forgetful(model, MASTER, scripted), what()), activities);
  return fired / events;
}

function asked(file: string, flags = {}): [Model, () => Observation] {
  const { scenario, design } = questionOf(`scenarios/${file}`, flags);
  return [design.model, () => accountedFor(scenario, design)];
}

function written(text: string): [Model, () => Observation] {
  const { scenario, design } = questionFrom(text, {});
  return [design.model, () => accountedFor(scenario, design)];
}

const zones = ["a", "b", "c"].map((name) => `{name: ${name}, kind: zone, nodes: 20}`);
const LARGE = {
  "150 nodes and one crew": "{architecture: active-active, nodes: 150, crews: 1, horizon: 2y}",
  "zones that fail": `{architecture: active-active, nodes: 60, service: {need: 40}, sites: [${zones}]}`,
  "a standby site": "{architecture: warm-standby, nodes: 60}",
};

describe("the simulation engine", () => {
  it("is WebAssembly, except for a model that would not fit", () => {
    expect(engineFor(0)).not.toBe(scripted);
    expect(engineFor(2 ** 32)).toBe(scripted);
  });

  it.each(["pacemaker-pair-two-node", "common-cause", "batch-job-deadline", "five-services-one-spare"])(
    "matches the uncached JavaScript engine while running few handlers: %s",
    (name) => {
      expect(heldAgainstSlowTwin(...asked(`${name}.yaml`), 30_000)).toBeLessThan(0.2);
    },
  );

  it.each(Object.entries(LARGE))("matches the uncached engine while running few handlers, with %s", (_, text) => {
    expect(heldAgainstSlowTwin(...written(text), 150_000)).toBeLessThan(0.2);
  });

  it("runs each handler exactly once if states do not recur", () => {
    expect(heldAgainstSlowTwin(...asked("bench/problem-b.yaml", { nodes: "200" }), 30_000)).toBe(1);
  });

  it.each(ARCHITECTURES.map((one) => [one.name, one] as const))(
    "matches the uncached engine for any cluster of %s",
    (_, architecture) => {
      const what = (ofAllAges: boolean) => () =>
        ({ warmup: 100 * HOUR, horizon: 10_000 * HOUR, rto: HOUR, rtoFrom: "declaration", ofAllAges }) as const;
      fc.assert(
        fc.property(anyDraft(architecture), fc.boolean(), (draft, ofAllAges) => {
          heldAgainstSlowTwin(modelOf(architecture, draft), what(ofAllAges), 3000);
        }),
        runs(4),
      );
    },
  );

  it.each([10, 0.5])("keeps working after its memory has grown: %s years", (years) => {
    const [model, what] = asked("what-a-minute-costs-a-shop.yaml");
    const engine = engineFor(0);
    const watched = { ...what(), horizon: years * YEAR };
    const [one, other] = [engine, scripted].map((each) => new Watch(new Handlers(model, MASTER, each), watched));
    holdAlike(one, other, 1000);
    new Watch(new Handlers(model, MASTER, engine), { ...watched, charges: undefined, horizon: 1e6 * YEAR });
    expect(holdAlike(one, other, 5000)).toBeGreaterThan(0);
    expect(engineFor(0)).not.toBe(engine);
  });

  it("makes the same draws as the stepwise simulation", () => {
    const [model, what] = asked("five-services-one-spare.yaml");
    const { horizon } = what();
    const simulation = new Simulation(model, MASTER);
    const levels = new Float64Array(model.levels.length);
    let down = 0;
    for (simulation.reset(3); ; simulation.step()) {
      model.measure(simulation.world, levels);
      down += levels[DOWN] * (Math.min(horizon, simulation.due) - simulation.now);
      if (simulation.due >= horizon) break;
    }
    expect(down).toBeGreaterThan(0);
    expect(watchOf(model, "engine", { ...what(), warmup: 0, cycle: 0 }).replicate(3)[Column.LEVELS + DOWN]).toBe(down);
  });

  it.each([
    ["always", () => asked("five-services-one-spare.yaml")],
    ["when all is as at first", () => written(LARGE["a standby site"])],
    ["when the spare is the last node again", () => written("{architecture: n+1, nodes: 22}")],
  ])("gives the same per-service results without slot renumbering: %s", (_, question) => {
    const [model, what] = question();
    expect(model.renumbering).toBeDefined();
    const [one, other] = [model, { ...model, renumbering: undefined }].map((each) =>
      watchOf(each, "engine", { ...what(), rto: 20 }),
    );
    holdAlike(one, other, 100_000);
  });

  it("matches the uncached engine once the state cache is full", { tags: "deep" }, () => {
    const take = vi.spyOn(Memo.prototype, "take");
    expect(heldAgainstSlowTwin(...written("{architecture: active-active, nodes: 300}"), 5_000_000)).toBeLessThan(0.1);
    expect(take.mock.contexts[0].room).toBeLessThanOrEqual(0);
    take.mockRestore();
  });

  const files = readdirSync("scenarios").filter((file) => file.endsWith(".yaml"));
  it.each(files)(
    "matches the uncached engine on %s, so its mechanisms keep all state in the world",
    { tags: "deep" },
    (file) => {
      heldAgainstSlowTwin(...asked(file), 60_000);
    },
  );

  it.skipIf(process.platform !== "linux")(
    "gives the same output if the system has no address space for WebAssembly",
    { tags: "deep" },
    () => {
      const [free, limited] = ["", "ulimit -v 4000000;"].map((limit) =>
        spawnSync("bash", ["-c", `${limit} exec "$0" bin/hasim.js run n+1 --json`, process.execPath], {
          encoding: "utf8",
        }),
      );
      expect([limited.status, limited.stderr]).toEqual([0, ""]);
      expect(limited.stdout).toBe(free.stdout);
    },
  );
});

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { architectureNamed } from "../../../src/architectures/registry.js";
import type { ClusterPart } from "../../../src/cluster/clusterPart.js";
import { withGroups } from "../../../src/cluster/membership/groupsBench.js";
import { type ClusterModel, clusterModel } from "../../../src/cluster/model.js";
import { PARTS } from "../../../src/cluster/wiring.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { Simulation } from "../../../src/solvers/simulation/simulation.js";
import { modelOf } from "./designed.js";
import { type Draft, drafts, scenarioOf, specOf } from "./plants.js";

/** A mechanism that clears the converged flag after every activity, so that all nodes are evaluated each time. */
const forgetful: ClusterPart = {
  name: "forgetful",
  build: () => ({
    bind(bench) {
      const { united } = withGroups(bench).state;
      return { hears: { settled: () => void united.fill(0) } };
    },
  }),
};

interface Course {
  /** Per event: its time, marks, rewards, downtime causes, node roles and groups. */
  readonly steps: readonly string[];
  /** The number of events after which the cluster was converged. */
  readonly united: number;
}

function courseOf(model: ClusterModel, seed: number, events: number): Course {
  const simulation = new Simulation(model, masterKey(String(seed)));
  const [levels, causes] = [new Float64Array(model.levels.length), new Float64Array(model.causes.length)];
  const steps: string[] = [];
  let united = 0;
  let marks: number[] = [];
  simulation.listener = { heard: (mark, subject) => marks.push(mark, subject) };
  simulation.reset(0);
  while (steps.length < events && simulation.due < Number.POSITIVE_INFINITY) {
    marks = [];
    simulation.step();
    const { world, now, due } = simulation;
    const { group, seenGroup, may, able, parts, split } = world.membership!;
    model.measure(world, levels);
    if (levels[1]! > 0) model.attribute(world, due - now, causes, 0);
    const { role, slotOf } = world.nodes;
    steps.push(
      [[now], marks, levels, causes, role, slotOf, group, seenGroup, may, able, parts, split].map(String).join(";"),
    );
    united += world.membership!.united[0]!;
  }
  return { steps, united };
}

/** Generates clusters too large for a Markov chain, some without quorum. */
const larger = fc.tuple(drafts, fc.constantFrom(1, 1, 5), fc.boolean()).map(([draft, times, asksNobody]): Draft => {
  const { architecture, quorum, fencing, racks, partition } = draft;
  const free = asksNobody && architecture !== "quorum" && !fencing?.watchdog;
  const options = quorum.options === "two node" && times > 1 ? "plain" : quorum.options;
  return {
    ...draft,
    racks: racks.map((nodes) => nodes * times),
    partition: times > 1 ? null : partition,
    quorum: free
      ? { ...quorum, policy: "none", options: "plain", witness: "no", tieBreaker: false }
      : { ...quorum, options },
  };
});

describe("reevaluating only the changed nodes", () => {
  it("matches a full evaluation event by event, over 400 topologies, policies and seeds", {
    tags: "deep",
  }, () => {
    let [events, united] = [0, 0];
    fc.assert(
      fc.property(larger, (draft) => {
        const model = architectureNamed(draft.architecture)!.design(specOf(draft)).model as ClusterModel;
        const quick = courseOf(model, draft.seed, 150);
        const slow = courseOf(clusterModel(model.cluster.plant, [...PARTS, forgetful]), draft.seed, 150);
        const first = slow.steps.findIndex((step, i) => step !== quick.steps[i]);
        if (first >= 0) {
          const [is, was] = [quick, slow].map(({ steps }) => steps[first]);
          throw new Error(`event ${first} is\n${is}\nand not\n${was}\nin\n${scenarioOf(draft)}`);
        }
        expect(slow.united).toBe(0);
        events += quick.steps.length;
        united += quick.united;
      }),
      { seed: 2026, numRuns: 400 },
    );
    // Both converged and unconverged states occur, and therefore the transitions between them.
    expect(united / events).toBeGreaterThan(0.1);
    expect(united / events).toBeLessThan(0.9);
  });
});

describe("a cluster in which some nodes are almost always cut off", () => {
  const designs = ["n+1", "n+m\nservice: {spares: 6}", "active-active\nservice: {need: 20}", "quorum"];
  const texts = designs.flatMap((design) => ["", "\nfencing: {}"].map((fencing) => design + fencing));
  it.each(texts.slice(0, -1))(
    "mostly takes the fast path, and matches a full evaluation: %s",
    { tags: "deep" },
    (design) => {
      const racks = ["a", "b", "c", "d", "e"];
      const model = modelOf(`architecture: ${design}
nodes: 25
quorum: {policy: majority}
network:
  nic: {life: 2y, repair: 20d}
  switch: {life: 1y, repair: 10d}
  link: {life: 1y, repair: 20d}
  racks: [${racks.map((name) => `{name: ${name}, nodes: 5}`)}]
  links: [${racks.slice(1).map((name) => `{between: [a, ${name}]}`)}]`) as ClusterModel;
      const quick = courseOf(model, 1, 5_000);
      const slow = courseOf(clusterModel(model.cluster.plant, [...PARTS, forgetful]), 1, 5_000);
      expect(slow.steps.findIndex((step, i) => step !== quick.steps[i])).toBe(-1);
      expect(quick.united / quick.steps.length).toBeGreaterThan(0.6);
    },
  );
});

describe("a thousand nodes that are always connected", () => {
  const year = 8766 * 3600;
  /** Returns the time and the served work after each event of a year. */
  const servedIn = (text: string): string[] => {
    const model = modelOf(text);
    const simulation = new Simulation(model, masterKey("a thousand"));
    const levels = new Float64Array(model.levels.length);
    const told = ["down", "served", "nodesUp"].map((name) => model.levels.indexOf(name));
    const steps: string[] = [];
    simulation.reset(0);
    while (simulation.due < year) {
      simulation.step();
      model.measure(simulation.world, levels);
      steps.push(`${simulation.now}: ${told.map((level) => levels[level])}`);
    }
    return steps;
  };

  it.each(["n+1", "n+m\nservice: {spares: 20}", "active-active\nservice: {need: 990}"])(
    "behave like a cluster without a network: %s",
    (design) => {
      const text = `nodes: 1000\narchitecture: ${design}\n`;
      const [judged, undivided] = [servedIn(`${text}network: {}\n`), servedIn(text)];
      expect(judged.length).toBeGreaterThan(10_000);
      expect(judged.findIndex((step, i) => step !== undivided[i])).toBe(-1);
      expect(judged.length).toBe(undivided.length);
    },
  );
});

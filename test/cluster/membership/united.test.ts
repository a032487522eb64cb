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

/** After every activity it forgets that the cluster is united, so that all nodes are looked at each time. */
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
  /** After each event its time, the marks on the way, levels, causes of downtime, what every node does and which groups there are. */
  readonly steps: readonly string[];
  /** After how many of them the cluster was united. */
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

/** More nodes than a chain could be made of, some with no quorum to ask for. */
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

describe("a cluster in which only those who have turned are judged anew", () => {
  it("goes the way of one in which all are, event by event, over 400 topologies, policies and seeds", {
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
    // Both kinds of moments are seen, and with them the ways from one to the other.
    expect(united / events).toBeGreaterThan(0.1);
    expect(united / events).toBeLessThan(0.9);
  });
});

describe("a cluster of which some are nearly always cut off", () => {
  const designs = ["n+1", "n+m\nservice: {spares: 6}", "active-active\nservice: {need: 20}", "quorum"];
  const texts = designs.flatMap((design) => ["", "\nfencing: {}"].map((fencing) => design + fencing));
  it.each(texts.slice(0, -1))(
    "is mostly judged without a look at all, and goes the same way: %s",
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

describe("a thousand nodes that always hear one another", () => {
  const year = 8766 * 3600;
  /** When what of the work is served changes in a year, and to what. */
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
    "go the way of those that nothing can divide, which nobody judges: %s",
    (design) => {
      const text = `nodes: 1000\narchitecture: ${design}\n`;
      const [judged, undivided] = [servedIn(`${text}network: {}\n`), servedIn(text)];
      expect(judged.length).toBeGreaterThan(10_000);
      expect(judged.findIndex((step, i) => step !== undivided[i])).toBe(-1);
      expect(judged.length).toBe(undivided.length);
    },
  );
});

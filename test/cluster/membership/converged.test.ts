// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findArchitecture } from "../../../src/architectures/registry.js";
import type { ClusterMechanism } from "../../../src/cluster/clusterMechanism.js";
import { buildClusterModel, type ClusterModel } from "../../../src/cluster/clusterModel.js";
import { CLUSTER_MECHANISMS } from "../../../src/cluster/mechanismWiring.js";
import { createMembershipContext } from "../../../src/cluster/membership/membershipContext.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { sampleCases } from "../../sampling.js";
import { type ClusterDraft, clusterDrafts, draftToScenario, draftToSpec } from "./clusterDrafts.js";
import { buildModel } from "./longRun.js";

/** A mechanism that clears the converged flag after every activity, so that all nodes are evaluated each time. */
const disableFastPath: ClusterMechanism = {
  name: "forgetful",
  build: () => ({
    bind(context) {
      const { united } = createMembershipContext(context).state;
      return { onSignal: { settled: () => void united.fill(0) } };
    },
  }),
};

interface SamplePath {
  /** Per event: its time, marks, rewards, downtime causes, node roles and groups. */
  readonly steps: readonly string[];
  /** The number of events after which the cluster was converged. */
  readonly united: number;
  /** The number of those after which the nodes had yet to detect a port's failure or recovery. */
  readonly unitedUndetected: number;
}

function recordPath(model: ClusterModel, seed: number, events: number): SamplePath {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(String(seed)));
  const rewards = new Float64Array(model.levels.length);
  const causes = new Float64Array(model.causes.length);
  const steps: string[] = [];
  let united = 0;
  let unitedUndetected = 0;
  let marks: number[] = [];
  simulation.listener = { onMark: (mark, subject) => marks.push(mark, subject) };
  simulation.reset(0);
  while (steps.length < events && simulation.due < Number.POSITIVE_INFINITY) {
    marks = [];
    simulation.step();
    const { world, now, due } = simulation;
    const { group, seenGroup, may, able, parts, split } = world.membership!;
    model.measure(world, rewards);
    if (rewards[1]! > 0) model.attribute(world, due - now, causes, 0);
    const { role, slotOf } = world.nodes;
    steps.push(
      [[now], marks, rewards, causes, role, slotOf, group, seenGroup, may, able, parts, split].map(String).join(";"),
    );
    const { united: isUnited, portDown, portKnownDown } = world.membership!;
    united += isUnited[0]!;
    if (portDown.some((down, port) => down !== portKnownDown[port])) unitedUndetected += isUnited[0]!;
  }
  return { steps, united, unitedUndetected };
}

/** Generates clusters too large for a Markov chain, some without quorum. */
const larger = fc
  .tuple(clusterDrafts, fc.constantFrom(1, 1, 5), fc.boolean())
  .map(([draft, times, noQuorum]): ClusterDraft => {
    const { architecture, quorum, fencing, racks, partition } = draft;
    const free = noQuorum && architecture !== "quorum" && !fencing?.watchdog;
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
  it("matches a full evaluation event by event, over many topologies, policies and seeds", () => {
    let events = 0;
    let united = 0;
    fc.assert(
      fc.property(larger, (draft) => {
        const model = findArchitecture(draft.architecture)!.design(draftToSpec(draft)).model as ClusterModel;
        const quick = recordPath(model, draft.seed, 150);
        const slow = recordPath(
          buildClusterModel(model.cluster.config, [...CLUSTER_MECHANISMS, disableFastPath]),
          draft.seed,
          150,
        );
        const first = slow.steps.findIndex((step, i) => step !== quick.steps[i]);
        if (first >= 0) {
          const [is, was] = [quick, slow].map(({ steps }) => steps[first]);
          throw new Error(`event ${first} is\n${is}\nand not\n${was}\nin\n${draftToScenario(draft)}`);
        }
        expect(slow.united).toBe(0);
        events += quick.steps.length;
        united += quick.united;
      }),
      { numRuns: 30 },
    );
    // Both converged and unconverged states occur, and therefore the transitions between them.
    expect(united / events).toBeGreaterThan(0.1);
    expect(united / events).toBeLessThan(0.9);
  });
});

describe("a cluster in which some nodes are almost always cut off", () => {
  const designs = ["n+1", "n+m\nservice: {spares: 6}", "active-active\nservice: {need: 20}", "quorum"];
  const texts = designs.flatMap((design) => ["", "\nfencing: {}"].map((fencing) => design + fencing));
  it.each(sampleCases(7, texts.slice(0, -1)))(
    "mostly takes the fast path, and matches a full evaluation: %s",
    (design) => {
      const racks = ["a", "b", "c", "d", "e"];
      const model = buildModel(`architecture: ${design}
nodes: 25
quorum: {policy: majority}
network:
  nic: {mtbf: 2y, mttr: 20d}
  switch: {mtbf: 1y, mttr: 10d}
  link: {mtbf: 1y, mttr: 20d}
  racks: [${racks.map((name) => `{name: ${name}, nodes: 5}`)}]
  links: [${racks.slice(1).map((name) => `{between: [a, ${name}]}`)}]`) as ClusterModel;
      const quick = recordPath(model, 1, 5_000);
      const slow = recordPath(
        buildClusterModel(model.cluster.config, [...CLUSTER_MECHANISMS, disableFastPath]),
        1,
        5_000,
      );
      expect(slow.steps.findIndex((step, i) => step !== quick.steps[i])).toBe(-1);
      expect(quick.united / quick.steps.length).toBeGreaterThan(0.6);
    },
  );
});

describe("a cluster whose NICs and redundant links fail", () => {
  it.each(["n+m\nservice: {spares: 3}\nfencing: {}", "active-active\nservice: {need: 6}", "quorum"])(
    "stays converged while a failed NIC is undetected, and matches a full evaluation: %s",
    (design) => {
      const model = buildModel(`architecture: ${design}
nodes: 15
quorum: {policy: majority}
network:
  detection: 2d
  nic: {mtbf: 2y, mttr: 5d}
  link: {mtbf: 1y, mttr: 5d}
  racks: [{name: a, nodes: 5}, {name: b, nodes: 5}, {name: c, nodes: 5}]`) as ClusterModel;
      const quick = recordPath(model, 1, 1_500);
      const slow = recordPath(
        buildClusterModel(model.cluster.config, [...CLUSTER_MECHANISMS, disableFastPath]),
        1,
        1_500,
      );
      expect(slow.steps.findIndex((step, i) => step !== quick.steps[i])).toBe(-1);
      expect(quick.unitedUndetected).toBeGreaterThan(20);
    },
  );
});

describe("a thousand nodes that are always connected", () => {
  const year = 8766 * 3600;
  /** Returns the time and the served work after each event of a year. */
  const recordServed = (text: string): string[] => {
    const model = buildModel(text);
    const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("a thousand"));
    const rewards = new Float64Array(model.levels.length);
    const indexes = ["down", "served", "nodesUp"].map((name) => model.levels.indexOf(name));
    const steps: string[] = [];
    simulation.reset(0);
    while (simulation.due < year) {
      simulation.step();
      model.measure(simulation.world, rewards);
      steps.push(`${simulation.now}: ${indexes.map((index) => rewards[index])}`);
    }
    return steps;
  };

  it.each(["n+1", "n+m\nservice: {spares: 20}", "active-active\nservice: {need: 990}"])(
    "behave like a cluster without a network: %s",
    (design) => {
      const text = `nodes: 1000\narchitecture: ${design}\n`;
      const partitionable = recordServed(`${text}network: {}\n`);
      const centralized = recordServed(text);
      expect(partitionable.length).toBeGreaterThan(10_000);
      expect(partitionable.findIndex((step, i) => step !== centralized[i])).toBe(-1);
      expect(partitionable.length).toBe(centralized.length);
    },
  );
});

import { describe, expect, it } from "vitest";
import {
  formCorosyncMemberships,
  killCorosyncDaemon,
  startCorosyncDaemon,
} from "../../../src/cluster/quorum/corosync/daemonLifecycle.js";
import { onLastManStandingExpiry } from "../../../src/cluster/quorum/corosync/votequorum.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { createVotequorumWorld } from "../quorum/createVotequorumWorld.js";
import { buildModel, buildQuorumScenario, expectSameSteadyState, solveScenario } from "./quorumScenarios.js";

const FENCING = "fencing: {action: {exponential: 30min}, delay: {exponential: 20min}, success: 100%}\n";

describe("votequorum in a cluster", () => {
  it.each([
    [[2, 1], ""],
    [[1, 1], ""],
    [[2, 1], FENCING],
  ])("without options equals a majority quorum: racks of %j %s", (racks, fencing) => {
    expectSameSteadyState(
      buildQuorumScenario(racks, `quorum: {policy: votequorum, stop: {exponential: 5min}}\n${fencing}`),
      buildQuorumScenario(racks, `quorum: {policy: majority, stop: {exponential: 5min}}\n${fencing}`),
    );
  });

  it.each(["", FENCING])("two_node without wait_for_all equals no quorum: %s", (fencing) => {
    expectSameSteadyState(
      buildQuorumScenario([1, 1], `quorum: {policy: votequorum, twoNode: true, waitForAll: false}\n${fencing}`),
      buildQuorumScenario([1, 1], `quorum: none\n${fencing}`),
      // The only difference is the name of the downtime phase when no node works.
      "phase:",
    );
  });

  it("a tie-breaking quorum device equals a tie-breaking witness", () => {
    const fields = "mtbf: 200h, mttr: {exponential: 10h}, rack: r0";
    const device = `quorum: {policy: votequorum, stop: {exponential: 5min}, device: {algorithm: ffsplit, ${fields}}}`;
    const witness = `quorum: {policy: majority, stop: {exponential: 5min}, witness: {${fields}, grants: first}}`;
    expectSameSteadyState(buildQuorumScenario([1, 1], device), buildQuorumScenario([1, 1], witness));
  });

  it("two_node has two writers when the link is cut, and none with fencing", () => {
    const pair = "quorum: {policy: votequorum, twoNode: true}\n";
    expect(solveScenario(buildQuorumScenario([1, 1], pair)).twoWriters).toBeGreaterThan(0.01);
    expect(solveScenario(buildQuorumScenario([1, 1], pair + FENCING)).twoWriters).toBe(0);
  });

  it("two_node waits for all after a full stop, as a hand-built chain does", () => {
    const text = (extra: string) => `architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 8h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
quorum: {policy: votequorum, stop: immediate, twoNode: true${extra}}
`;
    // The states are 2, 1 or 0 nodes up, and one node up that waits for the other (w). Solve their balance equations.
    const fail = 1 / 100;
    const repair = 1 / 8;
    const two = 1;
    const lone = (2 * fail * two) / (2 * repair);
    // With w: two·2f = (one + w)·r; none·2r = (one + w)·f; w·(f + r) = none·2r; and so on.
    const oneOrWaiting = 2 * lone;
    const none = (oneOrWaiting * fail) / (2 * repair);
    const waiting = (2 * repair * none) / (fail + repair);
    const all = two + oneOrWaiting + none;
    const waits = solveScenario(text("")).down!;
    const goesOn = solveScenario(text(", waitForAll: false")).down!;
    expect(waits / ((none + waiting) / all)).toBeCloseTo(1, 9);
    expect(goesOn / (none / all)).toBeCloseTo(1, 9);
  });

  it.each([
    ["twoNode: true", [1, 1]],
    ["waitForAll: true", [2, 2]],
    ["lastManStanding: true, lastManStandingWindow: immediate", [3, 2]],
    ["lastManStanding: true, lastManStandingWindow: immediate, autoTieBreaker: highest", [2, 2]],
    ["autoTieBreaker: [node-3, node-1], waitForAll: true", [2, 3]],
    ["device: {algorithm: ffsplit, mtbf: 50h, mttr: {exponential: 10h}}", [2, 2]],
    ["device: {algorithm: lms, tieBreaker: node-2, mtbf: 50h, mttr: {exponential: 10h}, rack: r1}", [1, 2]],
  ])("each group's quorum matches standalone daemons over 600 events: %s", { tags: "deep" }, (options, racks) => {
    const model = buildModel(buildQuorumScenario(racks, `quorum: {policy: votequorum, ${options}}`));
    const rules = model.cluster.membership!.votequorum!;
    const daemons = createVotequorumWorld(rules);
    const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed(options));
    simulation.reset(0);
    const quorate = new Set<string>();
    for (let event = 0; event < 600; event++) {
      const { seenGroup, may, witnessDown } = simulation.world.membership!;
      for (const [node, group] of seenGroup.entries()) {
        if (group < 0 && daemons.running[node] === 1) killCorosyncDaemon(rules, daemons, node);
        if (group >= 0 && daemons.running[node] === 0) startCorosyncDaemon(rules, daemons, node);
      }
      const isInRack = options.includes("rack: r1");
      const reaches = seenGroup.map((_group, node) =>
        witnessDown[0] === 0 && (!isInRack || node >= racks[0]! || isLinkUp(simulation.world.membership!.wireKnownDown))
          ? 1
          : 0,
      );
      formCorosyncMemberships(rules, daemons, { partition: seenGroup, reaches });
      for (let node = 0; node < rules.nodes; node++)
        if (daemons.window[node] === 1) onLastManStandingExpiry(rules, daemons, node);
      for (const [node, group] of seenGroup.entries()) {
        const isQuorate = seenGroup.some((other, i) => group >= 0 && other === group && daemons.quorate[i] === 1);
        expect(may[node], `node ${node + 1} after event ${event}`).toBe(isQuorate ? 1 : 0);
      }
      quorate.add(String(may));
      simulation.step();
    }
    expect(quorate.size).toBeGreaterThan(2);
  });
});

const isLinkUp = (wires: Int32Array): boolean => wires[0] === 0;

// @module-tag deep
import { readdirSync, readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ARCHITECTURES, findArchitecture } from "../../src/architectures/registry.js";
import { type ClusterModel, isClusterModel } from "../../src/cluster/clusterModel.js";
import type { ClusterWorld } from "../../src/cluster/clusterWorld.js";
import { withInvariantChecks } from "../../src/cluster/invariants.js";
import { NodeRole } from "../../src/cluster/nodeRolesAndEventKinds.js";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import type { Model } from "../../src/kernel/stochasticModel.js";
import type { Scenario } from "../../src/scenario/resolvedScenarioTypes.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../src/study/design/scenarioWithDesign.js";
import { prepareChaosExperiment } from "../../src/study/drill/prepareExperiment.js";
import { buildWholeStackModel as buildStackModel } from "../../src/study/stack/clusterDesignsAndDomains.js";
import {
  anyDraft,
  buildDraftModel,
  POLICIES,
  partitionableDraft,
  withNetworkFaults,
} from "../architectures/specArbitraries.js";
import { SEED, sampleCases } from "../sampling.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import { parseStackQuery } from "../study/stack/parseStack.js";

const STEPS = 40;

function simulateSteps(model: Model, steps: number): StepwiseSimulation {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("invariants"));
  simulation.reset(0);
  for (let step = 0; step < steps && simulation.due < Number.POSITIVE_INFINITY; step++) simulation.step();
  return simulation;
}

function expectNoViolation(checked: Model, steps = STEPS): void {
  expect(() => simulateSteps(checked, steps)).not.toThrow();
}

function addChecks(model: Model): ClusterModel {
  if (!isClusterModel(model)) throw new Error("not a cluster model");
  return withInvariantChecks(model);
}

function buildDesign(input: Scenario): ScenarioWithDesign {
  const question = buildDesignFromScenario(input);
  if ("validationErrors" in question)
    throw new Error(question.validationErrors.map(({ message }) => message).join("\n"));
  return question;
}

describe("the invariants hold in random clusters", () => {
  it.each(ARCHITECTURES)("of the architecture $name", (architecture) => {
    const property = fc.property(anyDraft(architecture), (draft) =>
      expectNoViolation(addChecks(buildDraftModel(architecture, draft))),
    );
    fc.assert(property, { numRuns: 2, endOnFailure: true });
  });

  const partitionable = ["active-passive", "active-active", "n+m"].map((name) => findArchitecture(name)!);
  it.each(POLICIES)("with network partitions, quorum $quorum and fencing $fencing", (policy) => {
    const index = POLICIES.indexOf(policy);
    const architecture = partitionable[index % partitionable.length];
    const [draft] = fc.sample(partitionableDraft(architecture, policy), { seed: SEED + index, numRuns: 1 });
    expectNoViolation(addChecks(buildDraftModel(architecture, withNetworkFaults(draft, index))));
  });
});

describe("the invariants hold in the shipped scenario", () => {
  // Scenarios without an architecture or a stack (most plans, and drills of a platform alone) have no cluster model.
  const files = readdirSync("scenarios", { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".yaml") && !name.startsWith("files"))
    .map((name) => ({ name, text: readFileSync(`scenarios/${name}`, "utf8") }))
    .filter(({ text }) => /^(architecture|stack):/m.test(text));

  function checkScenario(text: string): void {
    const input = parseValidScenario(text);
    if (input.stack) {
      const query = parseStackQuery(text);
      const clusters = query.clusters.map(
        (service) => service && { ...service, design: { ...service.design, model: addChecks(service.design.model) } },
      );
      return expectNoViolation(buildStackModel({ ...query, clusters }));
    }
    const { scenario: resolved, design } = buildDesign(input);
    // Each check scans every node, so large clusters get fewer steps.
    expectNoViolation(addChecks(design.model), input.spec.nodes > 100 ? 4 : STEPS);
    if (!resolved.experiment) return;
    // A drill runs the handlers itself, so a model whose handler does nothing checks the state after each of them.
    const { model, solver } = prepareChaosExperiment(resolved, design, resolved.experiment);
    const checker = withInvariantChecks<ClusterModel>({ ...model, fire() {} });
    solver.runTrial(0, {
      after: (activity, subject, world) => checker.fire(activity, subject, world, solver.simulation),
    });
  }

  for (const { name, text } of sampleCases(3, files)) {
    it(name, () => checkScenario(text));
  }
});

const NODE = "node: {failures: {hardware: {mtbf: 1000h, mttr: 10h}}}\ncrews: 1\n";
const SITE = "kind: site, nodes: 2, mtbf: 10y, mttr: 1d";
const CLUSTERS = {
  spares: "architecture: n+m\nnodes: 4\nservice: {spares: 2}\nspareParts: {stock: 1, reorder: 14d}",
  pods: "architecture: orchestrated\nnodes: 3\npods: {count: 3, perNode: 2}",
  quorum: "architecture: active-passive\nnodes: 3\nquorum: {policy: majority}",
  sites: `architecture: hot-standby\nnodes: 4\nsites: [{name: A, ${SITE}}, {name: B, ${SITE}}]`,
  storage: "architecture: active-passive\nstorage: {kind: ceph, units: 3, survives: 2}",
  copies: "architecture: active-passive\nnodes: 4\nstorage: {kind: ceph, in: nodes}",
};

/** The violation that must be reported, the cluster, and the cells to overwrite in its initial state, as "group.field.member". */
const CORRUPTIONS: [string, keyof typeof CLUSTERS, Record<string, number>][] = [
  ["slot 1: has a cause of loss unless served", "spares", { "slot.origin.1": 0 }],
  ["slot 0: has one holder, or waits for one", "spares", { "node.slot.1": 0 }],
  ["slot 1: has one holder, or waits for one", "spares", { "node.slot.1": -1 }],
  ["slot 2: has one holder, or waits for one", "pods", { "place.slot.1": 2 }],
  ["slot 1: is not served while it waits", "spares", { "slot.turn.1": 1 }],
  ["role 1: counts its nodes", "spares", { "tally.count.1": 3 }],
  ["role 1: counts the slots held in it", "spares", { "tally.slots.1": 3 }],
  ["cause of loss 0: counts its slots", "spares", { "origin.slots.0": 1 }],
  ["slot queue: counts the waiting slots", "spares", { "whole.waiting.0": 1 }],
  ["slot queue: has distinct, issued tickets", "spares", { "slot.turn.0": 1, "slot.turn.1": 1 }],
  ["node 2: holds a slot as its role requires", "spares", { "node.role.2": NodeRole.ACTIVE }],
  ["node 1: holds a slot as its role requires", "spares", { "node.role.1": NodeRole.BROKEN }],
  ["node 1: has a fault exactly while it is down", "spares", { "node.fault.1": 0 }],
  ["node 2: is not idle while a slot waits", "spares", { "whole.waiting.0": 1 }],
  ["node 1: is up only with enough components", "spares", { "part.failed.1": 1 }],
  ["node 3: queues only if it needs a crew", "spares", { "node.turn.3": 1 }],
  ["crew pool 0: has one crew in use for each repair", "spares", { "pool.busy.0": 1 }],
  ["crew pool 0: counts the nodes in its queue", "spares", { "pool.queued.0": 1 }],
  ["crew pool 0: has no queue while a crew and a part are free", "spares", { "pool.queued.0": 1 }],
  ["crew queue: has distinct, issued tickets", "spares", { "node.turn.3": 7 }],
  ["stock: is not negative", "spares", { "shelf.left.0": -1 }],
  ["node 1: counts its pods", "pods", { "node.held.1": 2 }],
  ["node 2: is up exactly while its pods are", "pods", { "node.role.2": NodeRole.LOST }],
  ["node 0: has no room while a pod waits", "pods", { "whole.waiting.0": 1 }],
  ["node 2: claims a slot only behind its holder", "quorum", { "node.role.2": NodeRole.CLAIMING }],
  ["node 0: is followed only by a claimant or rival", "quorum", { "node.next.0": 1 }],
  ["node 0: serves without quorum only while stopping", "quorum", { "node.may.0": 0 }],
  ["node 3: counts the failed domains around it", "sites", { "node.dark.3": 1 }],
  ["node 2: is down in a failed domain", "sites", { "domain.down.1": 1 }],
  ["node 1: is not idle while a slot waits", "sites", { "node.role.1": NodeRole.IDLE, "whole.waiting.0": 1 }],
  ["node 0: serves only at the site in charge", "sites", { "recovery.charge.0": 1 }],
  ["storage: counts its missing units", "storage", { "storage.missing.0": 1 }],
  ["storage: counts the units in its queue", "storage", { "unit.turn.0": 1 }],
  ["storage: rebuilds or queues every lost unit", "storage", { "storage.rebuilding.0": 1 }],
  ["storage: halts the service while it is unavailable", "storage", { "storage.headDown.0": 1 }],
  ["storage: counts the nodes without their copies", "copies", { "whole.nodesWithoutCopies.0": 1 }],
  ["node 1: has its copies unless it is down", "copies", { "node.copies.1": 2, "whole.nodesWithoutCopies.0": 1 }],
];

const buildModel = (cluster: keyof typeof CLUSTERS): ClusterModel =>
  buildDesign(parseValidScenario(NODE + CLUSTERS[cluster])).design.model as ClusterModel;

it("checking does not change the sample path", () => {
  const model = buildModel("quorum");
  const checked = simulateSteps(withInvariantChecks(model), STEPS);
  const plain = simulateSteps(model, STEPS);
  expect(checked.now).toBeGreaterThan(0);
  expect(checked.snapshot()).toEqual(plain.snapshot());
});

describe("a corrupted state is reported", () => {
  function corrupt(world: ClusterWorld, cells: Record<string, number>): void {
    for (const [address, value] of Object.entries(cells)) {
      const [group, field, member] = address.split(".");
      world.view(group, field)[Number(member)] = value;
    }
  }

  it.each(CORRUPTIONS)("%s", (violation, cluster, cells) => {
    const faulty: ClusterModel = {
      ...buildModel(cluster),
      fire: (_activity, _subject, world) => corrupt(world, cells),
    };
    const simulation = simulateSteps(withInvariantChecks(faulty), 0);
    expect(() => simulation.step()).toThrow(`\n${violation}`);
  });

  it("with the activity that caused it, and nothing that still holds", () => {
    const model = buildModel("spares");
    const faulty: ClusterModel = {
      ...model,
      fire(activity, subject, world, scheduler) {
        model.fire(activity, subject, world, scheduler);
        if (model.activities[activity].name === "repair") corrupt(world, { "shelf.left.0": -1 });
      },
    };
    expect(() => simulateSteps(withInvariantChecks(faulty), STEPS)).toThrow(
      /^Invariant violated after "repair" of node \d:\nstock: is not negative$/,
    );
  });

  it("at the start, before any activity", () => {
    const faulty: ClusterModel = { ...buildModel("spares"), begin: (world) => corrupt(world, { "pool.busy.0": 1 }) };
    expect(() => simulateSteps(withInvariantChecks(faulty), 0)).toThrow(
      "Invariant violated at the start:\ncrew pool 0:",
    );
  });
});

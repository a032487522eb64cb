// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Architecture } from "../../src/architectures/architecture.js";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../src/cluster/architectureTraits.js";
import type { ClusterModel } from "../../src/cluster/clusterModel.js";
import { withInvariantChecks } from "../../src/cluster/invariants.js";
import { NodeRole } from "../../src/cluster/nodeRolesAndEventKinds.js";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import { computeExactMetrics } from "../../src/metrics/fromMarkovChain.js";
import { computeMonteCarloMetrics } from "../../src/metrics/fromMonteCarlo.js";
import { generateMarkovChain, TooManyStatesError } from "../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../src/solvers/markov/steadyState/steadyState.js";
import { ReplicationResultColumn } from "../../src/solvers/simulation/observers/measurementSpec.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { runMonteCarloReplications } from "../../src/study/method/runMonteCarlo.js";
import { sampleCases } from "../sampling.js";
import { createReplicationRunner } from "../solvers/simulation/createRunner.js";
import {
  buildSpec,
  type MembershipPolicy,
  POLICIES,
  partitionableDraft,
  type SpecDraft,
  speedUp,
  withModes,
  withNetworkFaults,
} from "./specArbitraries.js";

const HOUR = 3600;
const EVENTS = 60;
/** Chains larger than this are left to simulation. */
const MAX_STATES = 600;

interface Cell {
  readonly architecture: Architecture;
  readonly policy: MembershipPolicy;
}

/** A property to test. Where it does not hold, `unless` gives the reason. */
interface Property {
  readonly title: string;
  readonly unless?: (cell: Cell) => string | undefined;
  /** Adapts a cell's clusters to the preconditions of the property. */
  readonly given?: (draft: SpecDraft, cell: Cell) => SpecDraft;
  readonly clusters: number;
  /** Returns whether the property holds, or undefined if the chain is too large to tell. */
  readonly holds: (
    model: (draft: SpecDraft, scale?: number) => ClusterModel,
    draft: SpecDraft,
    cell: Cell,
  ) => boolean | undefined;
}

const IMMEDIATE = { law: "immediate", mean: 0 } as const;
const NEVER = { law: "never", mean: 0 } as const;

const isArchitecture = (cell: Cell, ...names: string[]): boolean => names.includes(cell.architecture.name);

/** Simulates the first events of a run, calling `onEvent` after each. */
function simulateEvents(
  model: ClusterModel,
  onEvent: (simulation: StepwiseSimulation<ReturnType<ClusterModel["newWorld"]>>) => void,
): void {
  const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("policies"));
  simulation.reset(0);
  for (let event = 0; event < EVENTS && simulation.due < Number.POSITIVE_INFINITY; event++) {
    simulation.step();
    onEvent(simulation);
  }
}

const readRewards = (model: ClusterModel, world: ReturnType<ClusterModel["newWorld"]>) => {
  const levels = new Float64Array(model.levels.length);
  model.measure(world, levels);
  return (name: string): number => levels[model.levels.indexOf(name)]!;
};

function runOneReplication(model: ClusterModel, scale = 1): number[] {
  const observation = { warmup: 50 * HOUR * scale, horizon: 500 * HOUR * scale, rto: HOUR * scale } as const;
  const runner = createReplicationRunner(model, "rows", { ...observation, rtoFrom: "disruption" });
  return [...runner.replicate(0)];
}

/** Returns the steady-state mean of every reward, or null if the chain is too large or has no unique steady state. */
function solve(model: ClusterModel, maxStates = MAX_STATES): Record<string, number> | null {
  try {
    const chain = generateMarkovChain(model, { maxStates });
    const pi = solveSteadyState(chain);
    return Object.fromEntries(
      chain.levelNames.map((name, i) => [name, steadyStateMean(pi, getRewardVector(chain, i))]),
    );
  } catch (error) {
    if (error instanceof TooManyStatesError || String(error).includes("no unique steady state")) return null;
    throw error;
  }
}

function expectSame(a: Record<string, number>, b: Record<string, number>): void {
  for (const name of Object.keys(a).filter((name) => !name.startsWith("failed:"))) {
    expect(Math.abs(a[name]! - b[name]!), name).toBeLessThanOrEqual(1e-9 * Math.abs(a[name]!));
  }
}

const IMPROVEMENTS: Readonly<Record<string, (draft: SpecDraft) => SpecDraft>> = {
  "faster repair": (draft) => withModes(draft, (mode) => ({ ...mode, repair: speedUp(mode.repair, 3) })),
  "faster takeover": (draft) => ({
    ...draft,
    takeover: { ...draft.takeover, law: speedUp(draft.takeover.law, 3), manual: speedUp(draft.takeover.manual, 3) },
  }),
  "faster detection of failed nodes": (draft) =>
    withModes(draft, (mode) => ({ ...mode, detection: speedUp(mode.detection, 3) })),
};

/**
 * Simplifies a cluster so that its chain is small: short lifetimes, perfect coverage, and immediate membership actions.
 */
function small(draft: SpecDraft): SpecDraft {
  const { network, quorum, fencing, takeover } = draft;
  const brief = withModes(draft, (mode) => ({
    ...mode,
    life: { ...mode.life, mean: Math.min(300, mode.life.mean) },
    parts: { ...mode.parts, count: 1, need: 1 },
  }));
  const witness = quorum!.witness && { ...quorum!.witness, life: { ...quorum!.witness.life, mean: 100 } };
  return {
    ...brief,
    crews: Math.min(draft.crews, 2),
    takeover: { ...takeover, coverage: 1 },
    network: { ...network!, detection: IMMEDIATE },
    quorum: { ...quorum!, stop: IMMEDIATE, witness },
    fencing: fencing && { ...fencing, action: IMMEDIATE, success: 1 },
  };
}

/** Keeps serving when quorum is lost, so that faster detection does not stop the work sooner. */
const freezing = (draft: SpecDraft, { policy }: Cell): SpecDraft =>
  policy.quorum === "none" ? small(draft) : { ...small(draft), quorum: { ...draft.quorum!, whenLost: "freeze" } };

const improvement = ([change, better]: [string, (draft: SpecDraft) => SpecDraft]): Property => ({
  title: `downtime does not increase with ${change}`,
  clusters: 2,
  given: change.includes("detection") ? freezing : small,
  unless(cell) {
    const { quorum, fencing } = cell.policy;
    // A frozen node goes on writing until it is fenced, and in active-active no side may have the quorum to fence it.
    const freezes = change.includes("detection") && quorum !== "none";
    const canSplit = freezes ? !fencing || isArchitecture(cell, "active-active") : quorum === "none" && !fencing;
    return canSplit
      ? "a node that is ready sooner becomes a second writer sooner, and the diverged data must be reconciled"
      : undefined;
  },
  holds(model, draft) {
    const before = solve(model(draft));
    const after = before && solve(model(better(draft)));
    return after ? after.down! <= before!.down! * (1 + 1e-12) : undefined;
  },
});

const PROPERTIES: readonly Property[] = [
  {
    title: "the same seed gives the same observations",
    clusters: 2,
    holds(model, draft) {
      const first = runOneReplication(model(draft));
      const second = runOneReplication(model(draft));
      return String(first) === String(second);
    },
  },
  {
    title: "without faults it is never down",
    clusters: 2,
    given: (draft) => {
      const { network, quorum } = draft;
      const eternal = withModes(draft, (mode) => ({ ...mode, life: NEVER }));
      const witness = quorum!.witness && { ...quorum!.witness, life: NEVER };
      const links = network!.links.map((link) => ({ ...link, life: NEVER }));
      return { ...eternal, network: { ...network!, links }, quorum: { ...quorum!, witness } };
    },
    holds(model, draft) {
      const row = runOneReplication(model(draft));
      return (
        row[ReplicationResultColumn.EVENTS] === 0 &&
        row[ReplicationResultColumn.REWARDS] === 0 &&
        row[ReplicationResultColumn.MISSION_DOWN] === 0
      );
    },
  },
  {
    title: "it is always up, degraded or down, and its invariants hold",
    clusters: 3,
    holds(model, draft) {
      const built = model(draft);
      const seconds = { up: 0, degraded: 0, down: 0 };
      let end = 0;
      simulateEvents(withInvariantChecks(built), ({ world, now, due }) => {
        const level = readRewards(built, world);
        const is = level("down") === 1 ? "down" : level("served") < 1 ? "degraded" : "up";
        expect(level("degraded")).toBe(is === "degraded" ? 1 : 0);
        if (due === Number.POSITIVE_INFINITY) return;
        seconds[is] += due - now;
        end = due;
      });
      const simulation = new StepwiseSimulation(built, deriveRngKeyFromSeed("policies"));
      simulation.reset(0);
      const beforeTheFirst = simulation.due;
      return Math.abs(beforeTheFirst + seconds.up + seconds.degraded + seconds.down - end) < 1e-6 * end;
    },
  },
  {
    title: "there are never two writers",
    clusters: 5,
    // If every node writes, a node that is cut off must stop at once for the property to hold.
    given: (draft, cell) =>
      isArchitecture(cell, "active-active")
        ? {
            ...draft,
            network: { ...draft.network!, detection: IMMEDIATE },
            quorum: { ...draft.quorum!, stop: IMMEDIATE },
          }
        : draft,
    unless: (cell) => {
      if (isArchitecture(cell, "quorum")) return undefined;
      if (isArchitecture(cell, "active-active") && cell.policy.quorum === "none")
        return "both sides go on writing until one is off";
      if (isArchitecture(cell, "active-active") || cell.policy.fencing) return undefined;
      return "the one cut off may not have stopped yet when another takes over";
    },
    holds(model, draft) {
      const built = model(draft);
      let split = 0;
      simulateEvents(built, ({ world }) => {
        split += readRewards(built, world)("twoWriters");
      });
      return split === 0;
    },
  },
  {
    title: "a promoted node has quorum",
    clusters: 5,
    unless: ({ policy }) => (policy.quorum === "none" ? "none is asked for" : undefined),
    holds(model, draft) {
      const built = model(draft);
      let before: number[] = [];
      let wrong = 0;
      simulateEvents(built, ({ world }) => {
        const { may } = world.membership!;
        for (const [node, role] of world.nodes.role.entries()) {
          const promoted =
            before[node] === NodeRole.IDLE && (role === NodeRole.TAKING_OVER || role === NodeRole.CLAIMING);
          if (promoted && may[node] === 0) wrong++;
        }
        before = [...world.nodes.role];
      });
      return wrong === 0;
    },
  },
  ...Object.entries(IMPROVEMENTS).map(improvement),
  {
    title: "results do not change when nodes are relabeled and not lumped",
    clusters: 2,
    given: small,
    holds(model, draft) {
      const merged = solve(model(draft));
      const [kind] = draft.classes;
      const classes = Array.from({ length: draft.nodes }, (_, i) => ({ ...kind!, name: `renamed ${i}`, count: 1 }));
      const apart = merged && solve(model({ ...draft, classes }), 3 * MAX_STATES);
      if (!apart) return undefined;
      expectSame(merged!, apart);
      return true;
    },
  },
  {
    title: "doubling all durations leaves every fraction of time unchanged",
    clusters: 2,
    given: small,
    holds(model, draft) {
      const once = solve(model(draft));
      const twice = once && solve(model(draft, 2));
      if (!twice) return undefined;
      expectSame(once!, twice);
      const level = (row: number[]) => row[ReplicationResultColumn.REWARDS]!;
      return level(runOneReplication(model(draft, 2), 2)) === 2 * level(runOneReplication(model(draft)));
    },
  },
  {
    title: "simulation matches the exact solution",
    clusters: 1,
    given: small,
    holds(model, draft) {
      const built = model(draft);
      if (solve(built) === null) return undefined;
      const horizon = 1000 * HOUR;
      const exact = computeExactMetrics(built, HOUR);
      const observation = { warmup: 1500 * HOUR, horizon, rto: HOUR, rtoFrom: "disruption" } as const;
      const plan = { seed: "policies", replications: 100, precision: 1, maxEvents: Infinity, level: 0.9999 };
      const simulated = computeMonteCarloMetrics(
        built,
        runMonteCarloReplications(built, observation, plan),
        null,
        0.9999,
      );
      for (const figure of ["unavailability", "served", "outagesPerYear"] as const) {
        const { low, high } = simulated[figure];
        expect(exact[figure].mean, `${figure} of ${JSON.stringify(draft)}`).toBeGreaterThanOrEqual(low);
        expect(exact[figure].mean, `${figure} of ${JSON.stringify(draft)}`).toBeLessThanOrEqual(high);
      }
      return true;
    },
  },
  {
    title: "its world survives copy and restore at any event",
    clusters: 2,
    holds(model, draft) {
      const built = model(draft);
      const copy = new StepwiseSimulation(built, deriveRngKeyFromSeed("policies"));
      copy.reset(0);
      simulateEvents(built, (original) => {
        copy.restore(original.snapshot());
        expect(copy.due).toBe(original.due);
        expect([...copy.world.cells]).toEqual([...original.world.cells]);
      });
      // A copy of the last state continues exactly as the original does.
      let last: number[] = [];
      simulateEvents(built, (original) => {
        last = [original.now, original.due, ...original.world.cells];
      });
      return String([copy.now, copy.due, ...copy.world.cells]) === String(last);
    },
  },
];

/**
 * The designs whose nodes agree among themselves. In the others, sites take over from each other or a scheduler
 * decides.
 */
const MEMBERSHIP_DESIGNS = ARCHITECTURES.filter(
  (design) =>
    design.defaultNodes > 1 && !isMultiSiteArchitecture(design) && !design.placesPods && !runsSingleJob(design),
);

/** The meaningful combinations. Writes that need a majority need no other policy and no fencing. */
const CELLS: readonly Cell[] = MEMBERSHIP_DESIGNS.flatMap((architecture) =>
  POLICIES.filter(
    ({ quorum, fencing }) => architecture.name !== "quorum" || (quorum.startsWith("majority") && !fencing),
  ).map((policy) => ({ architecture, policy })),
);

/** Checks a property on a cell's clusters until it has the required number of conclusive results. */
function checkProperty(property: Property, cell: Cell): boolean[] {
  const { architecture, policy } = cell;
  const model = (draft: SpecDraft, scale = 1) => architecture.design(buildSpec(draft, scale)).model as ClusterModel;
  const results: boolean[] = [];
  for (const draft of fc.sample(partitionableDraft(architecture, policy), {
    numRuns: 3 * property.clusters,
  })) {
    const verdict = property.holds(model, property.given?.(draft, cell) ?? draft, cell);
    if (verdict !== undefined) results.push(verdict);
    // A property that holds for any cluster must also hold with partitions and false suspicions.
    if (!property.given && draft.nodes > 1)
      results.push(property.holds(model, withNetworkFaults(draft, results.length), cell) ?? true);
    if (results.length >= property.clusters) break;
  }
  return results;
}

describe.each(PROPERTIES)("$title", (property) => {
  const cells = CELLS.filter((cell) => !property.unless?.(cell));

  it("under every policy that promises it", () => {
    // The offset spreads the properties over all designs and policies. Some cells have only chains that are too large.
    const sample = sampleCases(Math.floor(cells.length / 4), cells, PROPERTIES.indexOf(property));
    let checked = 0;
    for (const cell of sample) {
      const results = checkProperty(property, cell);
      checked += results.length;
      expect(results, `${cell.architecture.name} with ${JSON.stringify(cell.policy)}`).not.toContain(false);
    }
    expect(checked).toBeGreaterThan(0);
  });
});

/** Finds counterexamples where a property is waived, to show that the reason given by `unless` is real. */
describe("properties that do not hold under every policy", () => {
  const named = (name: string) => ARCHITECTURES.find((architecture) => architecture.name === name)!;
  const property = (title: string) => PROPERTIES.find((property) => property.title === title)!;
  const neither: MembershipPolicy = { quorum: "none", fencing: false };

  it.each(
    sampleCases(6, [
      [named("active-passive"), neither],
      [named("active-active"), neither],
      [named("active-active"), { quorum: "none", fencing: true } as const],
      [named("n+1"), neither],
      [named("n+m"), neither],
      [named("active-passive"), { quorum: "majority with witness", fencing: false } as const],
    ]),
  )("%o may have two writers under %o", (architecture, policy) => {
    expect(
      checkProperty({ ...property("there are never two writers"), clusters: 12 }, { architecture, policy }),
    ).toContain(false);
  });

  it("an extra voter raises the majority: four members have more downtime than three", () => {
    const three = fc
      .sample(partitionableDraft(named("quorum"), { quorum: "majority", fencing: false }), {
        numRuns: 40,
      })
      .find(({ nodes }) => nodes === 3)!;
    const inOneRack = (nodes: number): SpecDraft => ({
      ...small(three),
      nodes,
      classes: [{ ...small(three).classes[0]!, count: nodes }],
      network: { ...three.network!, detection: IMMEDIATE, racks: [{ name: "rack", nodes }], links: [] },
      need: 1,
    });
    const down = (nodes: number) =>
      solve(named("quorum").design(buildSpec(inOneRack(nodes))).model as ClusterModel)!.down!;
    expect(down(4)).toBeGreaterThan(down(3));
  });
});

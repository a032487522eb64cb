import { describe, expect, it } from "vitest";
import type { Architecture } from "../../src/architectures/architecture.js";
import { buildClusterModel } from "../../src/cluster/clusterModel.js";
import { ObserverEventKind } from "../../src/cluster/nodeRolesAndEventKinds.js";
import { exponential } from "../../src/kernel/distributions/exponential.js";
import { immediate } from "../../src/kernel/distributions/immediate.js";
import { lognormal } from "../../src/kernel/distributions/lognormal.js";
import type { ActivityScheduler, Model } from "../../src/kernel/stochasticModel.js";
import { createWorldStateLayout, getStateFieldView, type WorldState } from "../../src/kernel/worldStateLayout.js";
import { computeExactMetrics } from "../../src/metrics/fromMarkovChain.js";
import { computeMonteCarloMetrics } from "../../src/metrics/fromMonteCarlo.js";
import { generateMarkovChain } from "../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector, rewardUpwardJumpRates } from "../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../src/solvers/markov/steadyState/steadyState.js";
import type { SimulationMeasurementSpec } from "../../src/solvers/simulation/observers/measurementSpec.js";
import { evaluateDesign } from "../../src/study/evaluateDesign.js";
import { runMonteCarloReplications } from "../../src/study/method/runMonteCarlo.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import { buildSpec } from "./specArbitraries.js";

const HOUR = 3600;
const YEAR = 8766 * HOUR;

/*
 * A toy model that does not use the cluster code: two machines and one repairman. He repairs the machine that has
 * waited longest. Afterwards he takes a coffee break with some probability, and any machine that breaks meanwhile
 * waits.
 */
const toy = { life: 100 * HOUR, repair: 5 * HOUR, coffee: 3 * HOUR, thirst: 0.3 };

const BREAKS = 0;
const REPAIRED = 1;
const LOOKS_AROUND = 2;
const COFFEE_OVER = 3;
const THIRSTY = 0;
const FREE = 0;
const REPAIRING = 1;
const DRINKING = 2;

interface Workshop extends WorldState {
  readonly broken: Int32Array;
  readonly turn: Int32Array;
  readonly repairman: Int32Array;
  readonly tickets: Int32Array;
}

function workshop(): Model<Workshop> {
  const layout = createWorldStateLayout([
    { name: "shop", size: 1, fields: { repairman: "value", tickets: "label" } },
    { name: "machine", size: 2, fields: { broken: "value", turn: "rank" } },
  ]);
  const life = exponential({ mean: toy.life });
  const repair = exponential({ mean: toy.repair });
  const coffee = exponential({ mean: toy.coffee });
  const atOnce = immediate();

  function takeNext(world: Workshop, scheduler: ActivityScheduler): void {
    const waiting = [0, 1].filter((m) => world.turn[m] > 0).sort((a, b) => world.turn[a] - world.turn[b]);
    if (world.repairman[0] !== FREE || waiting.length === 0) return;
    world.turn[waiting[0]] = 0;
    world.repairman[0] = REPAIRING;
    scheduler.start(REPAIRED, waiting[0], repair);
  }

  return {
    layout,
    activities: [
      { name: "breaks", group: 1 },
      { name: "mended", group: 1 },
      { name: "looks around", group: 0 },
      { name: "coffee over", group: 0 },
    ],
    choices: [{ name: "thirsty", group: 0 }],
    levels: ["down", "serviceDown", "degraded", "served"],
    services: { count: 1, marked: false },
    causes: ["phase:mending", "phase:coffee"],
    newWorld() {
      const cells = new Int32Array(layout.size);
      return {
        cells,
        broken: getStateFieldView(layout, cells, "machine", "broken"),
        turn: getStateFieldView(layout, cells, "machine", "turn"),
        repairman: getStateFieldView(layout, cells, "shop", "repairman"),
        tickets: getStateFieldView(layout, cells, "shop", "tickets"),
      };
    },
    begin(_, scheduler) {
      for (const machine of [0, 1]) scheduler.start(BREAKS, machine, life);
    },
    fire(activity, machine, world, scheduler) {
      if (activity === BREAKS) {
        world.broken[machine] = 1;
        world.turn[machine] = ++world.tickets[0];
        scheduler.mark(ObserverEventKind.FAULT, machine);
      } else if (activity === REPAIRED) {
        world.broken[machine] = 0;
        scheduler.start(BREAKS, machine, life);
        scheduler.start(LOOKS_AROUND, 0, atOnce);
        return;
      } else if (activity === LOOKS_AROUND) {
        const thirsty = scheduler.choose(THIRSTY, 0, [toy.thirst, 1 - toy.thirst]) === 0;
        world.repairman[0] = thirsty ? DRINKING : FREE;
        if (thirsty) scheduler.start(COFFEE_OVER, 0, coffee);
      } else {
        world.repairman[0] = FREE;
      }
      takeNext(world, scheduler);
    },
    measure(world, levels) {
      const broken = world.broken[0] + world.broken[1];
      levels[0] = levels[1] = broken === 2 ? 1 : 0;
      levels[2] = broken === 1 ? 1 : 0;
      levels[3] = 1 - broken / 2;
    },
    attribute(world, seconds, sums, from) {
      sums[from + (world.repairman[0] === REPAIRING ? 0 : 1)] += seconds;
    },
  };
}

/**
 * Solves the toy model by hand. In a state name, h means available and c on a coffee break, and the digit is the number
 * of broken machines. With a = 1/life, m = 1/repair, g = 1/coffee and b = thirst, the flows between levels balance:
 * 2a(h0 + c0) = m·h1 and a(h1 + c1) = m·h2. The balance equations of c0, c1 and c2 are (2a + g)c0 = bm·h1, (a + g)c1 =
 * bm·h2 + 2a·c0 and g·c2 = a·c1. They are solved with h1 = 1.
 */
function byHand() {
  const a = 1 / toy.life;
  const m = 1 / toy.repair;
  const g = 1 / toy.coffee;
  const b = toy.thirst;
  const h1 = 1;
  const c0 = (b * m) / (2 * a + g);
  const h0 = m / (2 * a) - c0;
  const c1 = (b * a + 2 * a * c0) / (a + g - b * a);
  const h2 = (a * (1 + c1)) / m;
  const c2 = (a * c1) / g;
  const all = h0 + h1 + h2 + c0 + c1 + c2;
  return {
    down: (h2 + c2) / all,
    degraded: (h1 + c1) / all,
    served: (h0 + c0 + (h1 + c1) / 2) / all,
    outagesPerYear: ((a * (h1 + c1)) / all) * YEAR,
    inCoffee: (c2 / all) * YEAR,
  };
}

describe("a custom model that is not a cluster", () => {
  const known = byHand();

  it("is solved exactly, although state-space generation knows nothing about it", () => {
    const chain = generateMarkovChain(workshop());
    const pi = solveSteadyState(chain);
    expect(chain.states).toBe(6);
    expect(chain.approximated).toEqual([]);
    expect(steadyStateMean(pi, getRewardVector(chain, 0)) / known.down).toBeCloseTo(1, 12);
    expect(steadyStateMean(pi, getRewardVector(chain, 2)) / known.degraded).toBeCloseTo(1, 12);
    expect(steadyStateMean(pi, getRewardVector(chain, 3)) / known.served).toBeCloseTo(1, 12);
    expect(
      (steadyStateMean(pi, rewardUpwardJumpRates(chain, getRewardVector(chain, 0))) * YEAR) / known.outagesPerYear,
    ).toBeCloseTo(1, 12);
  });

  it("is simulated with confidence intervals that contain the hand-computed values", () => {
    const model = workshop();
    const observation: SimulationMeasurementSpec = {
      warmup: 200 * HOUR,
      horizon: YEAR,
      unseenOutage: toy.repair,
      rto: HOUR,
      rtoFrom: "disruption",
    };
    const plan = { seed: "toy", replications: 200, precision: 1, maxEvents: Infinity, level: 0.999 };
    const metrics = computeMonteCarloMetrics(model, runMonteCarloReplications(model, observation, plan), null, 0.999);
    expect(metrics.unavailability.low).toBeLessThan(known.down);
    expect(metrics.unavailability.high).toBeGreaterThan(known.down);
    expect(metrics.outagesPerYear.low).toBeLessThan(known.outagesPerYear);
    expect(metrics.outagesPerYear.high).toBeGreaterThan(known.outagesPerYear);
    expect(metrics.degraded.low).toBeLessThan(known.degraded);
    expect(metrics.degraded.high).toBeGreaterThan(known.degraded);
    expect(metrics.served.low).toBeLessThan(known.served);
    expect(metrics.served.high).toBeGreaterThan(known.served);
    expect(metrics.downtimeByPhase.coffee.low).toBeLessThan(known.inCoffee);
    expect(metrics.downtimeByPhase.coffee.high).toBeGreaterThan(known.inCoffee);
    expect(metrics.outageDuration?.count).toBeGreaterThan(1000);
  });

  it("gives all exact metrics of a study", () => {
    const metrics = computeExactMetrics(workshop(), YEAR);
    expect(metrics.unavailability.mean ?? 0).toBeCloseTo(known.down, 12);
    expect((metrics.downtimeByPhase.coffee.mean ?? 0) / known.inCoffee).toBeCloseTo(1, 12);
    expect(metrics.mission?.unreliability.mean).toBeGreaterThan(0.9);
  });
});

/** A toy architecture, defined as a plain object on top of the cluster model. */
const mirroredPair: Architecture = {
  name: "mirrored-pair",
  summary: "two nodes with the same work; one is enough",
  strategy: "ha",
  defaultNodes: 2,
  complaints: ({ nodes }) =>
    nodes === 2 ? [] : [{ path: "nodes", message: `a pair is 2 nodes, not ${nodes}`, suggestion: "leave nodes out" }],
  design: (spec) => ({
    model: buildClusterModel({ ...spec, slots: 2, need: 1, hosting: "shared" }),
    understood: "2 mirrored nodes",
    recoveryPoint: "shared",
    buys: { clusteredNodes: 2, loadBalancers: 0, dataCopies: 1, backup: false },
  }),
};

describe("a toy architecture as a plain object", () => {
  const at = (law: "exponential" | "immediate", mean = 0) => ({ law, mean });
  const spec = buildSpec({
    nodes: 2,
    classes: [
      {
        name: "node",
        count: 2,
        modes: [
          {
            name: "hardware",
            life: at("exponential", 1000),
            detection: at("immediate"),
            repair: at("exponential", 10),
            needsCrew: true,
            recovery: "failover",
            parts: { count: 1, need: 1, swap: at("immediate") },
          },
        ],
      },
    ],
    crews: 1,
    takeover: { law: at("immediate"), coverage: 1, manual: at("immediate") },
    standby: { factor: 1, latent: 0, test: at("immediate") },
    survivorsFailWhileDown: true,
    backup: { every: 1, takes: 1, declare: at("immediate"), provision: at("immediate"), restore: at("immediate") },
  });

  it("validates its specification like any other", () => {
    expect(mirroredPair.complaints({ ...spec, nodes: 3 })).toHaveLength(1);
    expect(mirroredPair.complaints(spec)).toEqual([]);
  });

  it("is both solved and simulated: two units, one crew, P(both down) = 2ρ²/(1 + 2ρ + 2ρ²)", () => {
    const rho = 10 / 1000;
    const known = (2 * rho * rho) / (1 + 2 * rho + 2 * rho * rho);
    const { model } = mirroredPair.design(spec);
    expect((computeExactMetrics(model, YEAR).unavailability.mean ?? 0) / known).toBeCloseTo(1, 12);
    const observation: SimulationMeasurementSpec = {
      warmup: 200 * HOUR,
      horizon: 10 * YEAR,
      rto: HOUR,
      rtoFrom: "disruption",
    };
    const plan = { seed: "pair", replications: 200, precision: 1, maxEvents: Infinity, level: 0.999 };
    const { low, high } = computeMonteCarloMetrics(
      model,
      runMonteCarloReplications(model, observation, plan),
      null,
      0.999,
    ).unavailability;
    expect(low).toBeLessThan(known);
    expect(high).toBeGreaterThan(known);
  });

  it("gets a full result, including costs and verdicts, without being registered", () => {
    const input = parseValidScenario("architecture: active-passive\nhorizon: 5y\nobjectives: {rto: 1h}\nseed: toy\n");
    const design = mirroredPair.design(input.spec);
    const exact = evaluateDesign(input, design, { ...DEFAULT_RUN_OPTIONS, method: "exact" });
    const simulated = evaluateDesign(input, design, {
      ...DEFAULT_RUN_OPTIONS,
      method: "crude",
      replications: 50,
      mttfEvents: 20_000,
    });
    expect(exact.understood).toBe("2 mirrored nodes");
    expect(simulated.cost?.lines.length).toBeGreaterThan(0);
    expect(simulated.rto?.objective).toBe(HOUR);
    expect(exact.unavailability.mean).toBeGreaterThan(0);
    expect(simulated.unavailability.high).toBeGreaterThan(0);
  });

  it("gets a note about the distributions that the exact solver had to approximate", () => {
    const [kind] = spec.classes;
    const [mode] = kind.modes;
    const slowly = { ...mode, repair: lognormal({ mean: 10 * HOUR, sigma: 1 }) };
    const { model } = mirroredPair.design({ ...spec, classes: [{ ...kind, modes: [slowly] }] });
    expect(computeExactMetrics(model, YEAR).notes.join()).toContain("the lognormal distribution of the repair time");
  });
});

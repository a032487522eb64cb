import { describe, expect, it } from "vitest";
import { findArchitecture } from "../../../src/architectures/registry.js";
import type { RunResult } from "../../../src/results/runResult.js";
import { generateMarkovChain } from "../../../src/solvers/markov/stateSpace/generateChain.js";
import { getRewardVector } from "../../../src/solvers/markov/stateSpace/markovChain.js";
import { solveSteadyState, steadyStateMean } from "../../../src/solvers/markov/steadyState/steadyState.js";
import { evaluateDesign } from "../../../src/study/evaluateDesign.js";
import { DEFAULT_RUN_OPTIONS } from "../../../src/study/method/solverRunOptions.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";

function simulated(text: string, replications = 40): RunResult {
  return evaluateLongRun(text, { method: "crude", replications });
}

const pod = (workload: string, more = "") => `architecture: active-passive
nodes: 3
horizon: 200y
coverage: 100%
objectives: {rtoAt: server}
node: {failures: {hardware: {}}}
platform: {name: kubernetes, settings: {workload: ${workload}}}
${more}`;

/**
 * The lease and grace period take 40 to 50 s, the next check up to 5 s, the toleration 300 s, and pod startup 5 to 30
 * s.
 */
const MIN = 40 + 300 + 5;
const MAX = 50 + 5 + 300 + 30;

describe("gotcha 1: recovery of a pod whose node is lost, from presets alone:", () => {
  it.each([
    ["deployment", 0],
    // The detach time counts from the pod's deletion, which here happens at the usual eviction time.
    ["volume, freedBy: podDeleted, freedAfter: 300s", 360],
  ])("%s", (workload, detach) => {
    const { outageDuration: duration } = simulated(pod(workload));
    expect(duration!.count).toBeGreaterThan(100);
    expect(duration!.p5.mean).toBeGreaterThan(MIN + detach);
    expect(duration!.p95.mean).toBeLessThan(MAX + detach);
  });

  it.each(["statefulset", "volume"])(
    "%s: the pod moves only when its node returns or an operator declares it gone",
    (workload) => {
      const untilBack = simulated(pod(workload, "manualRecovery: 1000h\nmttr: {constant: 5h}\nfailover: 20s\n"));
      expect(untilBack.outageDuration!.p50.mean).toBeCloseTo(5 * 3600 + 47.5 + 20, -1);
      const untilOperator = simulated(pod(workload, "manualRecovery: 1h\nmttr: {constant: 5h}\nfailover: 20s\n"));
      expect(untilOperator.outageDuration!.p50.mean).toBeCloseTo(3600 + 47.5 + 20, -1);
      // Other nodes are on standby, so the wait is for the operator, and for capacity only if a second node is lost.
      const { downtimeByPhase: phases, downtimePerYear: down } = untilOperator;
      expect(phases.manualRecovery!.mean! / down.mean!).toBeCloseTo(3600 / (3600 + 47.5 + 20), 2);
    },
  );
});

describe("evictions that stop when half of four nodes are lost", () => {
  const failures = "{hardware: {mtbf: {exponential: 100h}, detection: {exponential: 1h}, mttr: {exponential: 20h}}}";
  const distributions =
    "service: {spares: 2}\nfailover: {exponential: 1h}\nmanualRecovery: {exponential: 5h}\ncrews: 1\n";
  const alike = `architecture: n+m\nnodes: 4\nnode: {failures: ${failures}}\n${distributions}`;
  const apart = [1, 2, 3, 4].map((node) => `{name: n${node}, count: 1, failures: ${failures}}`).join(", ");

  function down(text: string, stops: boolean): number {
    const evictions = stops ? { always: 1, share: 0.5, largest: 50, pause: 10, slowPause: 100 } : undefined;
    const chain = generateMarkovChain(
      findArchitecture("n+m")!.design({ ...parseValidScenario(text).spec, evictions }).model,
    );
    return steadyStateMean(solveSteadyState(chain), getRewardVector(chain, 0));
  }

  it("keep services down that could have moved, whichever nodes are lost", () => {
    const stopped = down(alike, true);
    expect(stopped).toBeGreaterThan(1.2 * down(alike, false));
    expect(down(`architecture: n+m\nnodeClasses: [${apart}]\n${distributions}`, true) / stopped).toBeCloseTo(1, 9);
  });
});

describe("nodes that are lost together", () => {
  // Ten pods on ten nodes, with room for them elsewhere. Some nodes lose power at once; none fails by itself.
  const lost = "mtbf: {exponential: 1000h}, mttr: {constant: 100h}, detection: immediate, restart: immediate";
  const cluster = (sites: string) => `architecture: orchestrated
nodes: 14
pods: {count: 10, perNode: 2, need: 1, are: services}
node: {failures: {hardware: {mtbf: {exponential: 1000000y}}}}
sites: [${sites}]
failover: 60s
coverage: 100%
horizon: 1000h
warmup: 0h`;

  it.each([
    [
      "three of a zone",
      `{name: z, kind: zone, fails: false, inside: [
        {name: r, kind: rack, nodes: 3, ${lost}}, {name: s, kind: rack, nodes: 11, fails: false}]}`,
      20,
    ],
    // Losing a whole zone is not treated as a network fault, as losing most of its nodes is, so evictions do not slow
    // down.
    [
      "a whole zone of four",
      `{name: y, kind: zone, nodes: 4, ${lost}}, {name: z, kind: zone, nodes: 10, fails: false}`,
      30,
    ],
  ])(
    "are evicted one every 10 s, %s: with one pod each, the last recovers that much after the first",
    { tags: "deep" },
    (_, sites, after) => {
      const text = cluster(sites);
      const { spec } = parseValidScenario(text);
      const evictions = { always: 2, share: 0.55, largest: 50, pause: 10, slowPause: 100 };
      const design = findArchitecture("orchestrated")!.design({ ...spec, evictions });
      const { outageDuration: duration } = evaluateDesign(parseValidScenario(text), design, {
        ...DEFAULT_RUN_OPTIONS,
        method: "crude",
        replications: 300,
      });
      expect(duration!.count).toBeGreaterThan(100);
      expect([duration!.p5.mean, duration!.max]).toEqual([60, 60 + after]);
    },
  );
});

describe("pods stay on a lost node for 300 s", () => {
  // Detection takes 40 to 55 s, and startup 10 to 30 s.
  const cluster = (more: string) => `architecture: orchestrated
nodes: 3
coverage: 100%
horizon: 100y
warmup: 0h
objectives: {rtoAt: server}
platform: {name: kubernetes, settings: {startFrom: 10s, startTo: 30s}}
${more}`;
  const never = "node: {failures: {hardware: {mtbf: {exponential: 1000000000h}}}}";
  const within = ({ outageDuration: duration }: RunResult, min: number, max: number) => {
    expect(duration!.count).toBeGreaterThan(100);
    expect(duration!.p5.low).toBeGreaterThanOrEqual(min);
    expect(duration!.p95.high).toBeLessThanOrEqual(max);
  };

  it("and restart there if it returns sooner", () => {
    const reboot = "node: {failures: {os: {mtbf: {exponential: 5000h}, mttr: {constant: 2min}, crew: false}}}";
    within(simulated(cluster(`pods: {count: 1, perNode: 4, need: 1}\n${reboot}`)), 40 + 120 + 10, 55 + 120 + 30);
  });

  it("whether there is room elsewhere or a new node must be launched for pending pods", () => {
    const failing =
      "node: {failures: {hardware: {mtbf: {exponential: 100000h}}}}\nautoscaling: {launch: 3min, capacityError: 0%}";
    const pods = (perNode: number) => simulated(cluster(`pods: {count: 6, perNode: ${perNode}, need: 6}\n${failing}`));
    within(pods(4), 40 + 300 + 10, 55 + 300 + 30);
    within(pods(2), 40 + 300 + 180 + 10, 55 + 300 + 180 + 30);
  });

  it("counted from when a node is ready again after all were lost, so the first one back does not get every pod at once", () => {
    const shock = "commonCause: {every: {exponential: 5000h}, mttr: {constant: 2h}}\ncrews: 1";
    // The horizon is short enough that it hardly ever happens twice, so each node has one pod.
    const lost = (need: number) =>
      simulated(
        cluster(`pods: {count: 3, perNode: 4, need: ${need}}\n${never}\n${shock}`).replace("100y", "200h"),
        6000,
      );
    // One crew repairs the nodes in turn. The first node's pod starts with it.
    within(lost(1), 40 + 7200 + 10, 55 + 7200 + 30);
    // The other nodes' pods are evicted 300 s later, 10 s apart.
    within(lost(3), 40 + 7200 + 310 + 10, 55 + 7200 + 310 + 30);
  });
});

it("a cluster that can be partitioned waits just as long before failing over", () => {
  const divided = "network: {}\nquorum: {}";
  const { outageDuration: duration } = simulated(pod("deployment", divided));
  expect(duration!.p5.mean).toBeGreaterThan(MIN);
  expect(duration!.p50.mean).toBeLessThan(MAX);
});

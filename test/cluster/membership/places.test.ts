// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { withInvariantChecks } from "../../../src/cluster/invariants.js";
import { deriveRngKeyFromSeed } from "../../../src/kernel/random/namedStreams.js";
import { StepwiseSimulation } from "../../../src/solvers/simulation/stepwiseSimulation.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { fault, inSites, playFaults, shareSurviving } from "../../study/drill/playFaults.js";

const PAIR = "architecture: active-passive\nnodes: 2";
const on = (name, places, settings = "") =>
  `platform: {name: ${name}, coordinatorsIn: ${places}, settings: {${settings}}}`;
const CEPH = "storage: {kind: ceph, in: nodes, mtbf: 100000y}";

async function run(scenario, ...flags) {
  const { stdout, stderr } = await runHasim(["run", "s.yaml", "--json", ...flags], { "s.yaml": scenario });
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

const simulate = (scenario, replications) => evaluateLongRun(scenario, { method: "crude", replications });
const solve = (scenario) => evaluateLongRun(scenario, { method: "exact" });

describe("votes and copies", () => {
  it.each(
    sampleCases(3, [
      ["a killed database leaves etcd up", `${PAIR}\n${on("patroni", "nodes")}`, fault("kill", [1]), 1],
      ["a cut splits etcd on a pair", `${PAIR}\n${on("patroni", "nodes")}`, fault("partition", [2]), 0],
      ["two of three keep etcd in a cut", `nodes: 3\n${on("patroni", "nodes")}`, fault("partition", [1]), 1],
      ["two Sentinels cannot fail over", `${PAIR}\n${on("sentinel", "nodes")}`, fault("shutdown", [1]), 0],
      ["Redis serves without its Sentinels", `${PAIR}\n${on("sentinel", "nodes")}`, fault("shutdown", [2]), 1],
      ["a witness is lost with its node", `${PAIR}\nquorum: {witness: {in: node-2}}`, fault("shutdown", [2]), 0],
      ["and not with the other", `${PAIR}\nquorum: {witness: {in: node-2}}`, fault("shutdown", [1]), 1],
      ["Ceph keeps two copies", `architecture: active-passive\nnodes: 5\n${CEPH}`, fault("shutdown", [1]), 1],
      ["any two hosts share a piece", `architecture: active-passive\nnodes: 5\n${CEPH}`, fault("shutdown", [4, 5]), 0],
      ["two hosts need a witness", `${PAIR}\n${CEPH}`, fault("shutdown", [2]), 0],
      [
        "a site named nodes wins",
        `${PAIR}\nsites: [{name: nodes, nodes: 2}]\n${on("patroni", "nodes")}`,
        fault("shutdown", [2]),
        1,
      ],
      [
        "a cut between sites splits etcd",
        `${inSites(1, 1)}\n${on("patroni", "[a, b]", "dcsMembers: 2")}`,
        fault("partition", "zone:b"),
        0,
      ],
      [
        "the smaller site serves if it has etcd",
        `${inSites(2, 1)}\n${on("patroni", "b")}`,
        fault("partition", "zone:b"),
        1,
      ],
      [
        "an array is cut off with its site",
        `${inSites(2, 1)}\narchitecture: active-passive\nplatform: proxmox\nstorage: {kind: san, in: b}`,
        fault("partition", "zone:b"),
        0,
      ],
    ]),
  )("%s", (_, cluster, injected, share) => {
    expect(shareSurviving(playFaults(cluster, [injected]))).toBe(share);
  });

  it.each(sampleCases(2, [on("patroni", "nodes"), "architecture: active-passive\nquorum: majority"]))(
    "do not count a lost majority as a pause for a standby: %j",
    (votes) => {
      const scenario = `nodes: 3\n${votes}\nreplication: {mode: sync}\nmtbf: 1y\nmttr: 1d`;
      expect(simulate(`${scenario}\nobjectives: {rto: 2m}`, 300).rto.verdict).toBe("met");
    },
  );

  it("pass no partition of the storage's site that they cannot model", () => {
    const cluster = `architecture: orchestrated\nplatform: kubernetes\n${inSites(2, 2)}\nstorage: {kind: san, in: a}`;
    expect(playFaults(cluster, [fault("partition", "zone:a")], { thresholds: "ttr < 30m" }).verdict).toBe(
      "inconclusive",
    );
  });

  it("let no rare double failure decide the RTO of nodes that share a load", async () => {
    const scenario = `architecture: active-active\nnodes: 3\nservice: {need: 1}\n${CEPH}\nmtbf: 1y\nmttr: 1d`;
    expect((await run(scenario, "--rto", "2m,storage=any,network=any", "--runs", "300")).rto.verdict).toBe("met");
  });

  it("can be in a zone of a stack that has no nodes", async () => {
    const { downtimePerYear } = await run(`stack:
  sites: [{name: a, kind: zone, fails: false}, {name: b, kind: zone, fails: false}, {name: c, kind: zone, mtbf: 1y, mttr: 10h}]
  services: {db: {architecture: active-passive, nodes: 2, mtbf: 1000y, in: [a, b], ${on("patroni", "c")}}}`);
    expect(downtimePerYear.mean / 36_000).toBeCloseTo(1, 1);
  });

  it.each([
    ["c", "missed"],
    ["[a, b, c]", "met"],
  ])("with etcd in %s, the RTO for any lost site is %s", async (places, verdict) => {
    const { failureTable } = await run(
      `architecture: active-passive\n${inSites(1, 1, 0)}\n${on("patroni", places)}`,
      "--survive",
      "site",
      "--rto",
      "10m",
      "--runs",
      "30",
    );
    expect(failureTable.find(({ perYear }) => perYear === null).verdict).toBe(verdict);
  });

  it.each([
    ["0%", "met"],
    ["50%", "missed"],
  ])("with %s of rebuilds failing, two copies have an RPO of zero %s", (unreadable, verdict) => {
    const scenario = `${PAIR}\nmtbf: 1y\nquorum: {witness: node}\nstorage: {kind: ceph, in: nodes, mtbf: 1y, unreadable: ${unreadable}}`;
    expect(simulate(`${scenario}\nobjectives: {rpo: 0s}`, 300).rpo.verdict).toBe(verdict);
  });

  it.each([
    [PAIR, true],

    [`${PAIR}\nstate: stateless`, false],
    [`${PAIR}\nreplication: {mode: sync}`, false],
  ])("an RPO that %j meets rests on assumed storage: %s", async (scenario, isAssumed) => {
    // A pair without a quorum would miss it by its split brain.
    const { objectives, warnings } = await run(scenario, "--rpo", "1m,network=any", "--runs", "30");
    expect([objectives[0].verdict, warnings.some(({ code }) => code === "assumed-storage")]).toEqual([
      "met",
      isAssumed,
    ]);
  });

  it.each([
    ["os", 2],
    ["application", 1],
  ])("stop a pair with the %s failures of %i of its nodes", (mode, nodes) => {
    const failures = `node: {failures: {${mode}: {mtbf: 1y, mttr: {exponential: 1h}, detection: 1s, recovery: in-place}}}`;
    const { downtimePerYear } = solve(`${PAIR}\n${CEPH}\n${failures}`);
    expect(downtimePerYear.mean / 3600).toBeCloseTo(nodes, 1);
  });

  it("fail over once enough Sentinels are back", () => {
    const faults = [fault("shutdown", [1]), fault("shutdown", [2], { lasts: "10m" })];
    for (const seconds of playFaults(`nodes: 3\n${on("sentinel", "nodes")}`, faults).down) {
      expect(seconds).toBeGreaterThan(600);
      expect(seconds).toBeLessThan(780);
    }
  });

  // Each node is down for a tenth of the time, independently. Failovers add under a thousandth of the result.
  it.each(
    sampleCases(5, [
      [`${PAIR}\n${on("patroni", "nodes")}`, 1 - 0.9 ** 2],
      [`nodes: 3\n${on("patroni", "nodes")}`, 3 * 0.1 ** 2 * 0.9 + 0.1 ** 3],
      [`nodes: 3\n${on("patroni", "node-3")}`, 0.1],
      [`architecture: active-passive\nnodes: 4\n${CEPH}`, 1 - 0.9 ** 4 - 4 * 0.1 * 0.9 ** 3],
      [`${PAIR}\nquorum: {witness: {in: node-2, mtbf: 100000y}}`, 0.1],
    ]),
  )("have the binomial downtime in the long run: %s", (cluster, expected) => {
    const scenario = `${cluster}\nmtbf: 90d\nmttr: {exponential: 10d}\ncrews: unlimited\ncoverage: 100%\nenvironment: none`;
    const solved = solve(scenario);
    expect(solved.unavailability.mean / expected).toBeCloseTo(1, 2);
    const { mean, low, high } = simulate(scenario, 100).unavailability;
    expect(Math.abs(mean - expected)).toBeLessThan(high - low);
  });

  it.each([
    [`${PAIR}\nplatform: {name: patroni, settings: {dcsMembers: 2}}`, [2], "assumed-outside-vote"],
    [`${inSites(1, 1)}\n${on("patroni", "[a, b]", "dcsMembers: 2")}`, [2], "assumed-place"],
    ["nodes: 3\nplatform: patroni", [2, 3], "assumed-place"],
    ["architecture: active-passive\nnodes: 3\nstorage: {kind: ceph}", [2, 3], "assumed-place"],
    ["architecture: active-passive\nnodes: 3\nstorage: {kind: ceph, in: elsewhere}", [2, 3], undefined],
    ["nodes: 3\nplatform: patroni", [2], undefined],
  ])("name the assumed place that a pass depends on: %s, %j", (cluster, nodes, code) => {
    expect(playFaults(cluster, [fault("shutdown", nodes)]).codes).toEqual(code ? [code] : []);
  });

  it.each([
    ["storage: {kind: san, in: nodes}", "storage.in"],
    ["storage: {kind: ceph, in: nodes, units: 3}", "storage.units"],
    [on("patroni", "node-3"), "platform.coordinatorsIn"],
    ["quorum: {witness: {in: node}}", "quorum.witness.in"],
  ])("reject %s", async (section, path) => {
    const { code, stderr } = await runHasim(["run", "s.yaml"], { "s.yaml": `${PAIR}\n${section}` });
    expect([code, stderr]).toEqual([2, expect.stringContaining(path)]);
  });
});

describe("clients in a partition", () => {
  const cut = (clients) => [fault("partition", [1], { lasts: "20m", more: clients ? `clients: ${clients}` : "" })];
  const TIMED = `${PAIR}\ndetection: 5s\nfailover: 30s`;

  it("keep their released side unless it is stated", () => {
    for (const [cluster, clients] of [
      [`${TIMED}\nquorum: {witness: node}`, "both"],
      [`${PAIR}\nplatform: patroni`, "majority"],
    ])
      expect(playFaults(cluster, cut()).down).toEqual(playFaults(cluster, cut(clients)).down);
    expect(playFaults(TIMED, cut()).codes).toContain("assumed-clients");
    expect(playFaults(TIMED, cut("both")).codes).toEqual(["can-split", "partition-clients"]);
  });

  it("wait for the detection and the failover if they lose the primary", () => {
    const cluster = `${TIMED}\nquorum: {witness: node, stop: 1s}`;
    expect(playFaults(cluster, cut("both")).down[0]).toBe(0);
    expect(playFaults(cluster, cut("majority")).down[0]).toBeCloseTo(35, 3);
    expect(playFaults(`${cluster}\npartitionClients: majority`, cut()).down[0]).toBeCloseTo(35, 3);
  });

  it("stay with a Redis master that they can reach", () => {
    expect(playFaults("platform: sentinel", cut("both")).down[0]).toBe(0);
    expect(playFaults("platform: sentinel", cut("majority")).down[0]).toBeGreaterThan(25);
  });

  it.each(
    [TIMED, "platform: sentinel"].flatMap((cluster) => [
      [cluster, "both"],
      [cluster, "majority"],
    ]),
  )("hide no split brain and no lost writes: %s, %s", (cluster, clients) => {
    const { splitBrainSeconds, dataLossSeconds } = playFaults(cluster, cut(clients));
    expect(Math.min(splitBrainSeconds, dataLossSeconds)).toBeGreaterThan(1100);
    expect(playFaults(`${cluster}\nstate: stateless`, cut(clients)).dataLossSeconds).toBe(0);
  });

  it.each(sampleCases(2, ["both", "majority"]))(
    "count what an isolated async primary writes in the long run: %s",
    (clients) => {
      const scenario = `architecture: active-passive\nnodes: 3\ndetection: 5s\nfailover: 30s\nquorum: {stop: 20s}\nreplication: {mode: async, lag: 1s}
network: {partitions: [{kind: one, mtbf: 30d, mttr: 2h, clients: ${clients}}]}`;
      for (const [rpo, verdict] of [
        ["20s", "missed"],
        ["30s", "met"],
      ])
        expect(simulate(`${scenario}\nobjectives: {rpo: ${rpo}}`, 30).rpo.verdict).toBe(verdict);
    },
  );

  it("lose a needed node only in the partitions that say so", async () => {
    const { unavailability } = await run(
      `architecture: active-active\nnodes: 3\nstate: stateless\nservice: {need: 3}\nmtbf: 10000y
network: {partitions: [{kind: one, mtbf: 30d, mttr: 2h, clients: majority}, {kind: one, mtbf: 30d, mttr: 2h}]}`,
      "--runs",
      "100",
    );
    expect(Math.abs(unavailability.mean - 2 / 722)).toBeLessThan(unavailability.high - unavailability.low);
  });
});

it("fencing adds its own time to a platform's failover", () => {
  const [plain, fenced] = ["", "fencing: {action: 7s, success: 100%}"].map(
    (fencing) => playFaults(`platform: patroni\n${fencing}`, [fault("shutdown", [1])]).down,
  );
  for (const [trial, seconds] of plain.entries()) expect(fenced[trial]).toBeCloseTo(seconds + 7, 3);
});

it("any placement keeps the invariants, and the service comes back", () => {
  const sections = fc.tuple(
    fc.constantFrom(
      "architecture: active-passive",
      "architecture: n+1",
      "architecture: active-active",
      "architecture: quorum",
      "platform: galera",
      "platform: keepalived",
      "platform: pacemaker",
      ...["patroni", "sentinel", "ceph"].flatMap((name) => [on(name, "nodes"), on(name, "node-2")]),
    ),
    fc.constantFrom(
      "nodes: 2",
      "nodes: 3",
      "nodes: 4\nsites: [{name: a, kind: zone, nodes: 2, mtbf: 9d}, {name: b, kind: zone, nodes: 2, mtbf: 9d}]",
    ),
    fc.constantFrom("", CEPH),
    fc.constantFrom("", "quorum: {witness: {in: node-1}}", "fencing: {}"),
    fc.constantFrom("", "partitionClients: both", "partitionClients: majority"),
    fc.constantFrom(
      "",
      "network: {nic: {mtbf: 9d}, partitions: [{kind: one, mtbf: 2d, mttr: 3h}, {kind: one, mtbf: 2d, mttr: 20s, clients: majority}]}",
    ),
  );
  fc.assert(
    fc.property(sections, (parts) => {
      fc.pre(!(parts[3].startsWith("fencing") && /quorum|ceph/.test(parts[0])));
      const { design } = buildDesignFromScenario(parseValidScenario(`${parts.join("\n")}\nmtbf: 3d\nmttr: 6h`));
      const model = withInvariantChecks(design.model);
      const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("places"));
      const rewards = new Float64Array(model.levels.length);
      let lastUp = 0;
      simulation.reset(0);
      for (let step = 0; step < 1500; step++) {
        simulation.step();
        model.measure(simulation.world, rewards);
        if (rewards[0] === 0) lastUp = step;
      }
      expect(lastUp).toBeGreaterThan(1300);
    }),
    { numRuns: 4 },
  );
});

// @module-tag deep

import fc from "fast-check";
import { expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { ask, survive } from "./survivalHelpers.js";

// The chance of a stop. Source: Microsoft, "Understanding cluster and pool quorum".
const WINDOWS = [
  [2, false, { server: 0.5 }],
  [2, true, { server: 0 }],
  [3, false, { server: 0, "in-turn": 0.5, "two-at-once": 1 }],
  [3, true, { "in-turn": 0, "two-at-once": 1 }],
  [4, false, { "in-turn": 0, "two-at-once": 0.5 }],
  [4, true, { "two-at-once": 0 }],
  [5, false, { "in-turn": 0, "two-at-once": 0 }],
] as const;

it.each(sampleCases(7, WINDOWS))("Windows with %i nodes, witness: %s", async (nodes, hasWitness, stops) => {
  const witness = `--witness ${hasWitness ? "disk" : "none"}`;
  const forms = [
    `--platform windows ${witness}`,
    `--arch active-passive --quorum dynamic ${witness}`,
    ...(hasWitness ? ["--platform windows"] : []),
  ];
  for (const flags of forms) {
    const result = await survive(`${flags} --nodes ${nodes}`);
    for (const [fault, chance] of Object.entries(stops)) {
      const share = result[fault].outcome === "stops" ? result[fault].outcomeShare : 0;
      expect(Math.abs(share - chance), `${flags} ${fault}`).toBeLessThanOrEqual(
        4 * Math.sqrt((chance * (1 - chance)) / 2000),
      );
    }
  }
});

it("gives the verdict of run except for network faults without a rate, and passes no row that exceeds its target", () =>
  fc.assert(
    fc.asyncProperty(
      fc.constantFrom(
        "--arch active-passive --witness node --fencing yes",
        "--arch quorum --zones 3",
        "--platform patroni",
        "--arch n+1 --nodes 3",
      ),
      fc.subarray(["--storage san", "--partitions 4/y,5m", "--survive site", "--rpo 1s"]),
      fc.constantFrom("30s", "1m", "5m", "12h"),
      async (design, more, rto) => {
        const flags = [design, ...more, `--rto ${rto}`].join(" ");
        const result = await survive(flags);
        const run = await ask(`run ${flags}`);
        const unmet = result.failureTable
          .filter(({ verdict }) => verdict && verdict !== "met")
          .map(({ fault }) => fault);
        const withoutRate = more.includes("--partitions 4/y,5m") ? [] : ["heartbeat", "network"];
        expect(result.code).toBe(unmet.some((fault) => withoutRate.includes(fault)) ? 1 : run.code);
        for (const { rto, rpo, recoveryTime, dataLoss } of result.failureTable) {
          if (rto?.verdict === "met") expect(recoveryTime).toBeLessThanOrEqual(rto.target);
          if (rpo?.verdict === "met") expect(dataLoss).toBeLessThanOrEqual(rpo.target);
        }
        expect([result.power.verdict, result["two-at-once"].verdict]).toEqual([null, null]);
        expect(result.site.verdict !== null).toBe(more.includes("--survive site"));
      },
    ),
    { numRuns: 1, endOnFailure: true },
  ));

it.each(
  sampleCases(3, [
    "--arch active-passive --witness node --fencing yes --storage san",
    "--platform patroni --zones 3",
    "--arch hot-standby",
  ]),
)("each row of %s can be replayed", async (flags) => {
  for (const { experiment, recoveryTime, name } of (await survive(flags)).failureTable) {
    if (!experiment || recoveryTime === null) continue;
    const { timeToRecover } = await ask(
      `drill ${flags} --trials 200 --set`,
      `experiment=${JSON.stringify(experiment)}`,
    );
    expect(recoveryTime, name).toBeGreaterThanOrEqual(0.99 * timeToRecover.p5.mean);
    expect(recoveryTime, name).toBeLessThanOrEqual(1.01 * timeToRecover.max);
  }
});

it("needs a majority of the coordinators", async () => {
  const { coordinator, coordinators } = await survive("--platform patroni");
  expect([coordinator.outcome, coordinators.outcome]).toEqual(["stays-up", "stops"]);
});

it("a pair without a witness is down for all its partitions", async () => {
  const { downtimeTerms } = await ask(
    "run --arch active-passive --safeguards false --quorum majority --partitions 4/y,1h",
  );
  expect(downtimeTerms[0]).toMatchObject({ cause: "partition", perYear: expect.closeTo(4) });
  expect(downtimeTerms[0].downtimePerYear / (4 * 3600)).toBeCloseTo(1, 1);
});

it.each([
  ["300ms", true],
  ["1s", false],
  ["10ms --stalls 1s/week", false],
])("a heartbeat of %s is too short: %s", async (flags, isShort) => {
  const { warnings } = await ask(`run --arch active-passive --heartbeat ${flags} --runs 2`);
  expect(warnings.some(({ code }) => code === "heartbeat-too-short")).toBe(isShort);
});

it("counts failovers that mostly fail as stops", async () => {
  expect((await survive("--arch active-passive --failover-success 30%")).server).toMatchObject({
    outcome: "stops",
    outcomeShare: 0.7,
  });
});

it("stops Patroni with the only DCS server of its config", async () => {
  const files = {
    "patroni.yml": "scope: pg\netcd3: {hosts: etcd1:2379}\nbootstrap: {dcs: {ttl: 30, loop_wait: 10}}\n",
  };
  const { failureTable } = JSON.parse(
    (await runHasim("drill patroni.yml --fault all --json".split(" "), files)).stdout,
  );
  expect(failureTable.filter(({ fault }) => fault.startsWith("coordinator"))).toMatchObject([{ outcome: "stops" }]);
});

it("compares a single server with a partitioned pair", async () => {
  const { results } = await ask("compare --arch single,active-passive --partitions 4/y,10m --runs 5");
  expect(results.map(({ downtimeByOrigin }) => "partition" in downtimeByOrigin)).toEqual([false, true]);
});

it.each(
  sampleCases(2, [
    ["dynamic", 0.5],
    ["{witness: node}", 1],
  ]),
)("--witness none keeps the rule of quorum: %s", async (quorum, share) => {
  const files = { "pair.yaml": `architecture: active-passive\nquorum: ${quorum}\n` };
  const { stdout } = await runHasim("drill pair.yaml --witness none --fault all --json".split(" "), files);
  expect(JSON.parse(stdout).failureTable[0]).toMatchObject({
    outcome: "stops",
    outcomeShare: expect.closeTo(share, 1),
  });
});

const SYNC_PAIR = "--arch active-passive --set replication.mode=sync --witness node --partitions 4/y,10m";

it.each([[300, "missed"]])("makes writes wait %is for a sync standby that is cut off", async (seconds, verdict) => {
  const { heartbeat } = await survive(`${SYNC_PAIR} --set replication.stall=${seconds}s --rto 2m`);
  expect(heartbeat).toMatchObject({ outcome: "pauses", verdict });
  expect(heartbeat.recoveryTime).toBeCloseTo(seconds, -1);
});

it("ends that wait when the partition heals", async () => {
  const { heartbeat } = await survive(`${SYNC_PAIR} --set replication.stall=50m`);
  expect(heartbeat.recoveryTime).toBeCloseTo(600, -1);
});

it.each(sampleCases(4, ["run", "drill", "drill --fault all", "plan"]))(
  "%s confirms no failover with one local disk",
  async (command) => {
    const question = `${command} --arch active-passive --rto 5m,storage=any,network=any --rpo 0,storage=any,network=any --storage`;
    expect((await ask(`${question} san`)).code).toBe(0);
    expect((await ask(`${question} local`)).code).toBe(1);
  },
);

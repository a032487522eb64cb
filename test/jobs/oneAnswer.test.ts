// @module-tag deep

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { compare, plan, simulate } from "../../src/index.js";
import { buildComparisonAnswer } from "../../src/report/answer/comparisonAnswer.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

const EPISODES = { method: "episodes" } as const;
const SERVER = { mtbf: "3y", mttr: { constant: "8h" }, environment: "none" };
const SINGLE = { ...SERVER, architecture: "single" };
const PAIR = { ...SERVER, architecture: "active-passive", detection: "5s", failover: "10s", coverage: "100%" };

const ask = async (command: string) => (await runHasim(command.split(" "))).stdout;

describe("the time for a failed server", () => {
  it("is the same in a plan, and in run and compare on its export, and decides their verdicts", () => {
    const question = fc.record({
      failover: fc.integer({ min: 5, max: 90 }).map((mean) => ({ lognormal: { mean: `${mean}s`, sigma: 0.5 } })),
      state: fc.constantFrom("stateful", "stateless"),
      rto: fc.constantFrom(300, 3600, 48 * 3600),
      compliance: fc.constantFrom("80%", "90%", { years: "90%" }),
    });
    const holds = fc.property(question, ({ rto, compliance, ...fields }) => {
      const constraints = { architectures: ["single", "active-passive", "active-active"], settings: false };
      const objectives = { rto: `${rto}s`, compliance };
      const { recommendation, comparison } = plan({ ...SERVER, ...fields, needs: { objectives, constraints } });
      for (const { serverFailure } of comparison.rows.filter((row) => row.serverFailure.verdict === "met"))
        expect(serverFailure.recoveryTime).toBeLessThanOrEqual(rto);
      const { recoveryTime } = comparison.rows.find(({ id }) => id === recommendation.candidate.id).serverFailure;
      const { purchases } = compare([recommendation.scenario, SINGLE], {}, EPISODES);
      expect(purchases[0].recovery.serverFailure.recoveryTime).toBe(recoveryTime);
      // A plain simulation shares nothing with the solver behind the figure.
      for (const [factor, verdict] of [
        [0.8, "missed"],
        [1.25, "met"],
      ] as const) {
        const target = { "objectives.rto": `${factor * recoveryTime}s` };
        const result = simulate(recommendation.scenario, target, { method: "crude", replications: 4000 });
        expect([result.serverFailure.recoveryTime, result.rto.verdict]).toEqual([recoveryTime, verdict]);
      }
    });
    fc.assert(holds, { numRuns: 2, endOnFailure: true });
  });

  it.each([
    ["10s", 15],
    ["50s", 50],
  ])("is the longer of a failover of 15s and a write stall of %s", (stall, seconds) => {
    const replication = { mode: "sync", stall };
    const { purchases } = compare([{ ...PAIR, replication }, SINGLE], {}, EPISODES);
    expect(purchases.map(({ recovery }) => recovery.serverFailure.recoveryTime)).toEqual([
      seconds,
      expect.closeTo(8 * 3600, -3),
    ]);
  });
});

describe("compare", () => {
  const onNas = (mtbf: string) => ({ ...PAIR, storage: { kind: "nas", head: { mtbf, mttr: { constant: "8h" } } } });

  it.each([{}, { downtimeCost: "$1000000/min" }])(
    "does not pay for a pair whose NAS fails like a server: %o",
    (price) => {
      for (const seed of sampleCases(3, ["1", "2", "3"])) {
        const comparison = compare([SINGLE, onNas("3y")], { ...price, seed }, { method: "crude", replications: 300 });
        expect(comparison.recommended).toBe("single");
        expect(buildComparisonAnswer(comparison).conclusion.join()).toContain("storage");
      }
    },
  );

  it("takes the cheapest pair that does cut downtime", () => {
    const designs = [
      { ...SINGLE, title: "one" },
      { ...onNas("3y"), title: "weak" },
      { ...onNas("30y"), nodes: 3, title: "sound" },
    ];
    expect(compare(designs, {}, EPISODES)).toMatchObject({ recommended: "sound", passedOver: "weak" });
  });

  it("says what a plan for the same target does differently", async () =>
    expect(await ask("compare --arch single,active-passive --rto 48h --method episodes")).toMatch(
      /plan differs: it searches other designs/,
    ));
});

it("capacity takes one node without a spare, and otherwise says that a plan may", async () => {
  const command = "capacity --demand 100/s --capacity-per-node 1000/s --availability 99% --max-utilization 100%";
  expect(JSON.parse(await ask(`${command} --spares 0 --json`))).toMatchObject({
    architecture: "single",
    purchase: { hosts: 1 },
  });
  expect(await ask(command)).toContain("plan may take 1 node");
});

it("a plan that asks for more nodes does not say that they are of no use", () => {
  const { obstacle } = plan({
    ...SERVER,
    state: "stateless",
    maintenance: { kind: "patching", every: "30d", takes: "2h" },
    needs: { objectives: { availability: "99.99%" }, constraints: { maxNodes: 1 } },
  });
  expect(obstacle.relaxations.map(({ objective }) => objective)).toContain("constraints.maxNodes");
  expect(obstacle.text).not.toContain("more nodes");
});

it("a standby behind a slow link is judged by the age of its data, and restores nothing", async () => {
  const flags = "--data-size 6TB --daily-change 8% --set needs.data.reduction=60% --link 20Mbit/s --restore-rate 1GB/s";
  const { disasterRecovery, objectives, warnings } = JSON.parse(
    await ask(`run --arch warm-standby --nodes 2 --survive site --rpo site=6h ${flags} --method episodes --json`),
  );
  // A day's 192 GB are written in 8 hours, and take 21h 20m to send.
  expect(disasterRecovery.dataLoss / 3600).toBeCloseTo(13.33, 1);
  expect(objectives.map(({ verdict }) => verdict)).toEqual(["missed"]);
  expect(warnings.map(({ field }) => field)).toContain("needs.data.restoreRate");
});

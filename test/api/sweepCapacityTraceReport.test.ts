// @module-tag deep
import { describe, expect, it } from "vitest";
import * as library from "../../src/index.js";
import { runHasim } from "../cli/runCli.js";

const { capacity, charts, compareStacks, report, rows, solve, sweep, trace } = library;

const EXACT = { method: "exact" } as const;
const PAIR = { title: "Pair", architecture: "active-passive", mtbf: "1000h", mttr: "4h" };
const shop = (title: string, availability: string) => ({
  title,
  stack: { services: { db: { ...PAIR, title: undefined, dependsOn: ["dns"] }, dns: { availability } } },
});
const SHOPS = [shop("Today", "99.9%"), shop("Proposed", "99.99%")];
const GROWTH = {
  title: "Growth",
  needs: {
    services: [{ demand: "900/s", capacityPerNode: "500/s", growth: "25%" }],
    objectives: { availability: "99.9%" },
    horizon: "2y",
  },
};
const POOL = {
  title: "Hosts",
  stack: {
    pools: { hosts: { hosts: 3, memory: "64GB" } },
    services: { vm: { pool: "hosts", count: 4, memory: "32GB", downtimeCost: "$900/h" } },
  },
};
const any = (value: unknown) => value as never;

describe("a function returns the JSON of its command", () => {
  const files = Object.fromEntries(
    Object.entries({ pair: PAIR, a: SHOPS[0], growth: GROWTH }).map(([name, scenario]) => [
      `${name}.yaml`,
      JSON.stringify(scenario),
    ]),
  );
  it.each<[string, () => object]>([
    ["sweep a.yaml --vary db.mttr=1h,8h --method exact", () => sweep(SHOPS[0], { "db.mttr": ["1h", "8h"] }, {}, EXACT)],
    ["sweep pair.yaml --vary nodes=1..2", () => sweep(PAIR, { nodes: [1, 2] })],
    ["capacity growth.yaml --from 2027-01-15", () => capacity(GROWTH, {}, { from: "2027-01-15" })],
    ["trace pair.yaml --outage 2", () => trace(PAIR, {}, { outage: 2 })],
    ["trace a.yaml --service db", () => trace(SHOPS[0], {}, { service: "db" })],
  ])("%s", async (command, call) => {
    const { stdout } = await runHasim([...command.split(" "), "--json"], files);
    expect(`${JSON.stringify(call(), null, 2)}\n`).toBe(stdout);
  });
});

it.each<[() => unknown, RegExp]>([
  [() => sweep(PAIR, {}), /^vary: must give at least one path/],
  [() => sweep(PAIR, any({ nodes: 3 })), /^vary: nodes must be a list/],
  [() => sweep(SHOPS[0], { "dnss.availability": ["99%"] }), /^vary dnss.availability: .*try "dns.availability"/],
  [() => compareStacks([SHOPS[0], { stack: { services: {} } }]), /^scenario 2:.*needs at least one service/],
  [() => capacity(GROWTH, {}, { zones: 1 }), /^options zones: must be a whole number of 2 or more/],
  [() => capacity(GROWTH, {}, { from: "soon" }), /^options.from: "soon" is not a date/],
  [() => capacity(POOL, {}, { zones: 1 }), /^--zones: "1" is not a whole number from 2/],
  [() => trace(PAIR, {}, any({ outage: "first" })), /^options outage: must be "longest" or/],
  [() => trace(PAIR, {}, { service: "db" }), /^options.service: applies only to a stack/],
  [() => trace(SHOPS[0]), /with the option service/],
  [() => charts(any({})), /^result: has no charts/],
])("rejects invalid arguments with a ScenarioError (%#)", (call, message) => {
  expect(call).toThrow(library.ScenarioError);
  expect(call).toThrow(message);
});

it("lists the end-to-end figures of stacks as rows", () => {
  const comparison = compareStacks(SHOPS, {}, EXACT);
  expect(rows(comparison)).toMatchObject(
    comparison.results.map(({ scenario, downtimePerYear }) => ({ design: scenario, downtime: downtimePerYear.mean })),
  );
});

describe("report", () => {
  it("includes the scenario as text", async () => {
    expect(await report(solve(PAIR), "title: <b>mine</b>")).toContain("title: &lt;b&gt;mine");
  });

  it("rejects what has no report", async () => {
    await expect(report(any(trace(PAIR)))).rejects.toThrow(/^result: has no report/);
  });
});

it("gives the same results on worker threads", async () => {
  const compute = { workers: 1 };
  const vary = { "db.mttr": ["1h", "8h"] };
  expect(await library.sweepAsync(SHOPS[0], vary, {}, EXACT, compute)).toEqual(sweep(SHOPS[0], vary, {}, EXACT));
  expect(await library.compareStacksAsync(SHOPS, {}, EXACT, compute)).toEqual(compareStacks(SHOPS, {}, EXACT));
  expect(await library.capacityAsync(GROWTH, {}, undefined, compute)).toEqual(capacity(GROWTH));
  expect(await library.traceAsync(PAIR, {}, { outage: 2 }, compute)).toEqual(trace(PAIR, {}, { outage: 2 }));
});

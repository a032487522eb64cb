import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { compare, compareStacks, type StackResult, sweep } from "../../../src/index.js";
import { runHasim } from "../../cli/runCli.js";
import { compileJsonSchema } from "../../results/compileJsonSchema.js";
import { sampleCases } from "../../sampling.js";

const YEAR = 8766 * 3600;
const folder = mkdtempSync(join(tmpdir(), "hasim-stack-compare-"));

function save(name: string, scenario: object): string {
  writeFileSync(join(folder, name), JSON.stringify(scenario));
  return join(folder, name);
}

/** A server that is down 1 hour in `mtbf` + 1. */
const server = (mtbf: number) => ({ architecture: "single", mtbf: `${mtbf}h`, mttr: "1h", state: "stateless" });
const shop = (db: object, payments = "99.9%") => ({
  title: "Shop",
  environment: "none",
  stack: {
    services: { web: { ...server(9999), dependsOn: ["db", "payments"] }, db, payments: { availability: payments } },
  },
});
const shopDowntime = (db: number, payments = 0.999) => YEAR * (1 - 0.9999 * db * payments);
const EXACT = { method: "exact" } as const;

describe("comparing stacks", () => {
  it("gives the difference of the two series systems, and attributes it to the changed service", () => {
    const { differences } = compareStacks([shop(server(99)), shop(server(999))], {}, EXACT);
    const [{ downtimePerYear, services }] = differences;
    const expected = shopDowntime(0.999) - shopDowntime(0.99);
    expect(downtimePerYear.mean! / expected).toBeCloseTo(1, 6);
    expect(services!.map(({ name, status }) => `${name} ${status}`)).toEqual([
      "db changed",
      "payments unchanged",
      "web unchanged",
    ]);
    expect(services![0].downtimePerYear / expected).toBeCloseTo(1, 6);
  });

  it("gives a simulated service the same figures on both sides, and leaves its error out of the difference", {
    tags: "deep",
  }, () => {
    // A Weibull life cannot be solved exactly. In series, it only scales the difference by its availability.
    const db = { ...server(1), mtbf: { weibull: { shape: 2, mean: "500h" } }, mttr: { deterministic: "1h" } };
    const { results, differences } = compareStacks([shop(db, "99%"), shop(db, "99.001%")], {}, { maxEvents: 50_000 });
    const [before, after] = results as StackResult[];
    expect(before.services.db.solver).not.toBe("markov");
    expect(after.services.db.own).toEqual(before.services.db.own);
    const { low, high } = differences[0].downtimePerYear;
    const expected = -YEAR * 0.9999 * (500 / 501) * 0.00001;
    expect(before.downtimePerYear.high - before.downtimePerYear.low).toBeGreaterThan(-expected);
    expect(high - low).toBeLessThan(-expected / 100);
    expect(Math.abs((low + high) / 2 - expected)).toBeLessThan(high - low);
  });

  it("finds no difference between a cluster and the stack of only that cluster", { tags: "deep" }, () => {
    const pair = {
      architecture: "active-passive",
      mtbf: "1000h",
      mttr: "4h",
      detection: "immediate",
      failover: { exponential: "1min" },
      coverage: "100%",
    };
    const stack = { environment: "none", stack: { services: { pair } } };
    const { results, differences } = compareStacks([{ ...pair, environment: "none" }, stack], {}, EXACT);
    expect(Math.abs(differences[0].downtimePerYear.mean!)).toBeLessThan(1e-3 * results[0].downtimePerYear.mean!);
    expect(results[1].cost.infrastructure).toBe(results[0].cost.infrastructure);
  });

  it("points from compare to compareStacks", () => {
    expect(() => compare([shop(server(99)), shop(server(999))])).toThrow(/compareStacks/);
  });

  it("names copies of a file by their file names, and writes every kind of output", { tags: "deep" }, async () => {
    const files = [save("today.json", shop(server(99))), save("new.json", shop(server(999)))];
    const csv = join(folder, "compare.csv");
    const chart = join(folder, "compare.svg");
    const { stdout, code } = await runHasim([
      "compare",
      ...files,
      "--method",
      "exact",
      "--csv",
      csv,
      "--chart",
      chart,
      "--draw",
      "downtime",
    ]);
    expect(code).toBe(0);
    expect(stdout.replace(/\s+/g, " ")).toMatch(/^\S*new\.json has less downtime than \S*today\.json .* comes from db/);
    expect(readFileSync(csv, "utf8")).toContain("services.db.wouldSave");
    expect(readFileSync(chart, "utf8")).toContain("Downtime by service");
  });
});

describe("sweeping a stack", () => {
  it("matches the product of the availabilities at every point", () => {
    const vary = { "db.mtbf": ["99h", "999h"], "payments.availability": ["99%", "99.99%"] };
    const { points } = sweep(shop(server(9)), vary, {}, EXACT);
    const expected = [0.99, 0.999].flatMap((db) => [0.99, 0.9999].map((payments) => shopDowntime(db, payments)));
    expect(points).toHaveLength(4);
    for (const [i, { result }] of points.entries())
      expect(result!.downtimePerYear.mean! / expected[i]).toBeCloseTo(1, 6);
  });

  it("lists an invalid combination with its reason", () => {
    const { points } = sweep(shop({ architecture: "active-passive" }), { "db.nodes": [1, 2] }, {}, EXACT);
    expect(points.map(({ why }) => why)).toEqual([expect.stringContaining("too few"), null]);
  });

  it("gives the same JSON with shards, workers and a cache", { tags: "deep" }, async () => {
    const file = save("pair.json", shop({ architecture: "active-passive" }));
    const args = ["sweep", file, "--vary", "db.nodes=2,3", "--max-events", "20000", "--json"];
    const { stdout } = await runHasim(args);
    expect((await runHasim([...args, "--workers", "2", "--keep", join(folder, "keep")])).stdout).toBe(stdout);
    const parts = [1, 2].map((shard) => join(folder, `part-${shard}.json`));
    for (const [i, part] of parts.entries()) await runHasim([...args, "--shard", `${i + 1}/2`, "--out", part]);
    expect((await runHasim(["merge", ...parts])).stdout).toBe(stdout);
  });
});

it.each(
  sampleCases(2, [
    ["stack-compare", ["compare", save("a.json", shop(server(99))), save("b.json", server(99))]],
    ["stack-sweep", ["sweep", save("c.json", shop(server(99))), "--vary", "db.mttr=1h,2h"]],
  ]),
)("prints JSON that matches the schema %s", { tags: "deep" }, async (name, args) => {
  const schema = JSON.parse((await runHasim(["schema", name])).stdout);
  const validate = compileJsonSchema(schema);
  validate(JSON.parse((await runHasim([...args, "--method", "exact", "--json"])).stdout));
  expect(validate.errors).toBeNull();
});

describe("a command that needs a single cluster", () => {
  const file = save("pair.json", { ...shop({ architecture: "active-passive" }), detection: "7s" });

  it("suggests a flag that works", async () => {
    const { stderr, code } = await runHasim(["trace", file]);
    expect(stderr).toContain('try "--service web"');
    expect(code).toBe(2);
    expect((await runHasim(["trace", file, "--service", "web"])).code).toBe(0);
  });

  it("sees the service as the same cluster on its own, with the stack's defaults", async () => {
    const own = save("own.json", { title: "db", architecture: "active-passive", detection: "7s", environment: "none" });
    const selected = await runHasim(["trace", file, "--service", "db", "--json"]);
    expect(selected.stdout).toBe((await runHasim(["trace", own, "--json"])).stdout);
  });

  it("rejects a service without nodes", async () => {
    const { stderr } = await runHasim(["trace", file, "--service", "payments"]);
    expect(stderr).toContain("is not a cluster with nodes of its own; choose one of web, db");
  });
});

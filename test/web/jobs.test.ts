import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { recognizeTables } from "../../src/api/recognizeTables.js";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { answerInventoryPurchase, answerLoadPurchase } from "../../src/web/engine/jobs/buy.js";
import { answerComparison } from "../../src/web/engine/jobs/compare.js";
import { judgeService } from "../../src/web/engine/jobs/decide.js";
import { failClusters } from "../../src/web/engine/jobs/failClusters.js";
import { readTables } from "../../src/web/engine/jobs/readTables.js";
import { answerSiteRecovery } from "../../src/web/engine/jobs/recoverSite.js";
import { parseTierRows } from "../../src/web/engine/jobs/tierTable.js";
import { parseAnswers, serializeAnswers } from "../../src/web/exampleAnswers.js";
import { formatCommand } from "../../src/web/formatCommand.js";
import { CLUSTER_EXAMPLE_FILES, SITE_EXAMPLE_FILES } from "../../src/web/forms/exampleTables.js";
import { describeProblem, isProblemOf } from "../../src/web/forms/field.js";
import * as forms from "../../src/web/forms/jobFields.js";
import { EXAMPLE_TIERS, nameTierCell } from "../../src/web/forms/tierRows.js";

const readExample = (name: string) => readFileSync(join(import.meta.dirname, "../../scenarios", name), "utf8");

async function open(texts: Record<string, string>, takes: Parameters<typeof readTables>[1]) {
  const files = Object.entries(texts).map(([name, text]) => ({ name, bytes: new TextEncoder().encode(text) }));
  const kinds = await recognizeTables(files);
  return readTables(
    files.map((file, i) => ({ ...file, kind: kinds[i] })),
    takes,
  );
}

describe("dropped files", () => {
  it("take the unit that is chosen for a column", async () => {
    const bytes = Buffer.from("Name,vCPU,Speicher\nweb,2,2048\ndb,4,6144\n");
    const file = { name: "vms.csv", bytes, kind: "subject", roles: { Speicher: "memory (MB)" } } as const;
    const { accounts } = await readTables([file], ["inventory"]);
    expect(accounts[0].roles).toContain("memory (MB)");
    expect(accounts[0].summary).toContain("8 GiB of memory");
  });

  const all = Object.fromEntries(
    ["recovery/restores.csv", "inventory/quotes.csv", "recovery/tiers.csv", "recovery/vms.csv"].map((name) => [
      name,
      readExample(name),
    ]),
  );

  it("are told apart by their content", async () => {
    const { subject, quotes, tiers, restores, accounts } = await open(all, [
      "inventory",
      "quotes",
      "tiers",
      "restores",
    ]);
    expect(accounts.flatMap(({ problems }) => problems)).toEqual([]);
    expect([subject.kind, quotes.length, tiers.length, restores.count]).toEqual(["inventory", 3, 4, 3]);
    expect(tiers[1]).toEqual(EXAMPLE_TIERS[1]);
  });

  it("are each used or refused", async () => {
    const others = {
      "more-quotes.csv": all["inventory/quotes.csv"],
      "load.csv": "day,rps\n2026-01-01,6\n2026-01-02,9\n",
      "notes.txt": "hello",
      "empty.csv": "",
    };
    const { accounts } = await open({ ...all, ...others }, ["inventory", "load", "quotes"]);
    expect(accounts.filter(({ problems }) => problems.length === 0).map(({ name }) => name)).toEqual([
      "inventory/quotes.csv",
      "recovery/vms.csv",
    ]);
    expect(accounts).toHaveLength(8);
  });

  it("add up if they are parts of one inventory", async () => {
    const part = (name: string) => `Name,vCPUs,Memory (GB)\n${name},2,8\n`;
    const { subject } = await open({ "a.csv": part("web"), "b.csv": part("db") }, ["inventory"]);
    expect(subject.listedVms.map(({ name }) => name)).toEqual(["web", "db"]);
  });
});

describe("a bad value", { tags: "deep" }, () => {
  const buy = { names: {}, cluster: "", model: "typed" } as const;
  const JOBS = {
    compare: [
      [...forms.WORK_FIELDS, ...forms.COMPARE_FIELDS],
      (bad) => answerComparison({ ...forms.COMPARE_EXAMPLE, ...bad }),
    ],
    service: [forms.SERVICE_FIELDS, (bad) => judgeService({ form: { ...forms.SERVICE_EXAMPLE, ...bad } })],
    site: [
      forms.SITE_FIELDS,
      async (bad) => answerSiteRecovery(bad, EXAMPLE_TIERS, await readTables(SITE_EXAMPLE_FILES, ["inventory"]), {}),
    ],
    inventory: [
      [...forms.INVENTORY_FIELDS, ...forms.HOST_FIELDS],
      async (form) =>
        answerInventoryPurchase({ ...buy, form, tables: await readTables(CLUSTER_EXAMPLE_FILES, ["inventory"]) }),
    ],
    load: [
      forms.LOAD_FIELDS,
      (bad) =>
        answerLoadPurchase({ ...buy, form: { ...forms.LOAD_EXAMPLE, ...bad }, tables: { accounts: [], columns: "" } }),
    ],
  } as const;

  it.each(Object.entries(JOBS))("is shown at its field, whichever it is, for %s", async (_, [fields, answer]) => {
    for (const field of fields) {
      const error = await (async () => answer({ [field.name]: "nonsense" }))().catch((thrown) => thrown);
      expect(error, field.name).toBeInstanceOf(InputError);
      const problem = error.problems.find((one) => isProblemOf(field, one));
      expect(problem, JSON.stringify([field.name, error.problems])).toBeDefined();
      expect(describeProblem(problem, fields)).not.toContain("--");
    }
  });

  it.each(["compare", "service", "load"])(
    "in another currency gets a fix that works, for %s",
    { tags: ["deep", "release"] },
    async (job) => {
      const [fields, answer] = JOBS[job];
      const form = { "downtime-cost": "€2000/h", price: "€9000" };
      const { problems } = await (async () => answer(form))().catch((thrown) => thrown);
      expect(describeProblem(problems[0], fields)).toMatch(
        /convert the prices with “Value of one dollar” set to 0\.9EUR$/,
      );
      expect(JSON.stringify(await answer({ ...form, exchange: "0,90 €" }))).toContain('"currency":"EUR"');
    },
  );

  it("in another currency than the hosts of an inventory is told to use theirs", async () => {
    const [fields, answer] = JOBS.inventory;
    const form = { "downtime-cost": "€2000/h", cores: "48", memory: "768GB", price: "$24k" };
    const { problems } = await answer(form).catch((thrown) => thrown);
    expect(describeProblem(problems[0], fields)).toMatch(/use one currency$/);
    expect((await answer({ ...form, price: "€24k" })).source.result.purchase.currency).toBe("EUR");
  });

  it.each([
    [1, "after", "Cor"],
    [0, "after", "ERP"],
    [2, "tier", ""],
    [2, "downtimeCost", "€5/h"],
  ])("of tier %i in its %s is shown at a cell of that column", async (row, column, text) => {
    const rows = EXAMPLE_TIERS.with(row, { ...EXAMPLE_TIERS[row], [column]: text });
    const { problems } = await parseTierRows(rows).catch((thrown) => thrown);
    // The cycle of Core and ERP is closed by the second of them.
    expect(problems[0].file).toBe(`--${nameTierCell(Math.max(1, row), column)}`);
  });
});

it("has sliders whose stops are valid and increasing", () => {
  const sliders = [forms.WORK_FIELDS, forms.SERVICE_FIELDS, forms.SITE_FIELDS, forms.INVENTORY_FIELDS].flat();
  for (const { stops = [], measure } of sliders)
    for (const [i, stop] of stops.entries())
      expect(measure(stop), stop).toBeGreaterThan(i === 0 ? -1 : measure(stops[i - 1]));
});

it("shows that only a design with a second site comes back after the loss of the first", { tags: "deep" }, () => {
  const clusters = ["active-passive", "pilot-light", "warm-standby"].map((name) => ({
    name,
    scenario: `architecture: ${name}\n`,
  }));
  const [pair, pilot, warm] = failClusters(clusters, "site").map(({ backAt }) => backAt);
  expect(pair).toBeNull();
  expect(warm).toBeGreaterThan(0);
  expect(pilot).toBeGreaterThan(warm);
  // A recovery elsewhere waits for people, so it takes more than a minute.
  const scenario = "architecture: active-passive\nrecovery: {strategy: pilot-light, place: cloud}\n";
  expect(failClusters([{ name: "recovered", scenario }], "site")[0].backAt).toBeGreaterThan(60);
});

it("keeps a user's text one word of a command", () => {
  expect(formatCommand(["plan", "it's $5; ls", "4h"])).toBe("hasim plan 'it'\\''s $5; ls' 4h");
});

it("keeps unlimited numbers in the built answers", () => {
  const answers = { a: [Number.POSITIVE_INFINITY, null, "Infinity", 1.5] };
  expect(parseAnswers(serializeAnswers(answers))).toEqual(answers);
});

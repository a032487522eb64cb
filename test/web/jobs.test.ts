import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { InputError } from "../../src/input/diagnostics/inputError.js";
import { judgeService } from "../../src/web/engine/jobs/decide.js";
import { failClusters } from "../../src/web/engine/jobs/failClusters.js";
import { removeTable } from "../../src/web/engine/tables/changeTables.js";
import { openTables, typeTable } from "../../src/web/engine/tables/openTables.js";
import { toInputFile } from "../../src/web/engine/tables/readFiles.js";
import { parseAnswers, serializeAnswers } from "../../src/web/exampleAnswers.js";
import { formatCommand } from "../../src/web/formatCommand.js";
import { EXAMPLE_FILES, EXAMPLE_TIERS } from "../../src/web/forms/exampleTables.js";
import { describeProblem, isProblemOf } from "../../src/web/forms/field.js";
import { FIELDS_OF_VIEWS } from "../../src/web/forms/jobFields.js";
import { nameCell } from "../../src/web/forms/tierCells.js";
import { createWorkbook } from "../importers/inventory/workbook.js";
import { sampleCases } from "../sampling.js";
import { askPage, dropFiles, fillView, NO_WORK, showWork, toTableFile } from "./askPage.js";

const readExample = (name: string) => readFileSync(join(import.meta.dirname, "../../scenarios", name), "utf8");

const listTables = ({ question }: { question: string }) => parse(question)?.tables;

describe("dropped files", () => {
  const all = Object.fromEntries(
    ["recovery/restores.csv", "inventory/quotes.csv", "recovery/tiers.csv", "recovery/vms.csv"].map((path) => [
      path.replace(/.*\//, ""),
      readExample(path),
    ]),
  );
  const VMS = "Name,vCPUs,Memory (GB),Fleet\nweb,4,16,30\n";
  const quote = (name: string, price: number) => `Name,Cores,Memory (GB),Price\n${name},32,512,$${price}\n`;
  const BIA = "Application,Cost per hour,RTO\nERP,$3000,4h\n";

  it("take the unit that is chosen for a column", async () => {
    const file = toTableFile("vms.csv", "Name,vCPU,Speicher\nweb,2,2048\ndb,4,6144\n");
    const opened = await openTables(NO_WORK, [{ file, choices: { columns: "memory=Speicher (MB)" } }]);
    const [account] = (await showWork(opened, "inventory")).read.accounts;
    expect(account.columnRoles).toContain("memory (MB)");
    expect(account.summary).toContain("8 GiB of memory");
    expect(listTables(opened)).toEqual({ inventory: "vms.csv", columns: "memory=Speicher (MB)" });
  });

  it("are told apart by their content", async () => {
    const opened = await dropFiles(all);
    const { tables, accounts } = (await showWork(opened, "site")).read;
    expect(accounts.flatMap(({ problems }) => problems)).toEqual([]);
    expect([opened.view, tables.quotes.length, tables.tiers.tiers.length, tables.restores.count]).toEqual([
      "site",
      3,
      4,
      3,
    ]);
    expect(accounts.find(({ role }) => role === "tiers").cells).toEqual(EXAMPLE_TIERS);
  });

  it("are each named in the question, or refused", async () => {
    const others = { "again.csv": all["restores.csv"], "notes.txt": "hello", "empty.csv": "" };
    const opened = await dropFiles({ ...all, ...others });
    expect(Object.values(listTables(opened)).toSorted()).toEqual(Object.keys(all).toSorted());
    expect(opened.refused.map(({ file }) => file.name).toSorted()).toEqual(Object.keys(others).toSorted());
    expect(opened.files).toHaveLength(4);
  });

  it("change nothing if they are refused", async () => {
    const before = await dropFiles({ "vms.csv": VMS });
    expect(await dropFiles({ "vms.csv": "a,b\n1,2\n" }, "inventory", before)).toMatchObject({
      question: before.question,
      files: before.files,
    });
  });

  it("add up if they are parts of one inventory", async () => {
    const part = (name: string) => `Name,vCPUs,Memory (GB)\n${name},2,8\n`;
    const { read } = await showWork(await dropFiles({ "a.csv": part("web"), "b.csv": part("db") }), "inventory");
    expect(read.tables.inventory.listedVms.map(({ name }) => name)).toEqual(["web", "db"]);
  });

  it("add their quotes to the user's, and replace the example's", async () => {
    const first = await dropFiles({ "dell.csv": quote("R660", 20_000) });
    const second = await dropFiles({ "hpe.csv": quote("DL360", 18_000) }, "inventory", first);
    expect(listTables(second)).toEqual({ inventory: "example-vms.csv", quotes: ["dell.csv", "hpe.csv"] });
    expect((await showWork(second, "inventory")).read.tables.quotes.map(({ name }) => name)).toEqual(["R660", "DL360"]);
  });

  it.each([
    ["alone", {}, undefined, "applications"],
    ["on the example's site", {}, "site", "applications"],
    ["with VMs", { "vms.csv": VMS }, undefined, "tiers"],
  ])("with targets are, %s, %j in %s: %s", async (_, others, view, key) => {
    expect(listTables(await dropFiles({ "bia.csv": BIA, ...others }, view))[key]).toBe("bia.csv");
  });

  it("with the data of each application do not replace the tiers of a site", async () => {
    const site = await dropFiles({ "vms.csv": VMS, "tiers.csv": "Tier,Match,RTO\nAll,*,4h\n" }, "site");
    const opened = await dropFiles({ "bia.csv": "Application,RTO,Data size\nERP,4h,2 TB\n" }, "site", site);
    expect(listTables(opened)).toMatchObject({ tiers: "tiers.csv", applications: "bia.csv" });
  });

  it("take the choices that were made for them along when they go", async () => {
    const opened = await dropFiles({ "vms.csv": VMS, "a.csv": quote("A", 9000), "b.csv": quote("B", 9500) });
    const chosen = {
      ...opened,
      question: fillView("inventory", { columns: "count=Fleet", model: "B" }, opened.question),
    };
    expect(listTables(await removeTable(chosen, "a.csv"))).toMatchObject({ columns: "count=Fleet", model: "B" });
    expect(listTables(await removeTable(chosen, "b.csv"))).not.toHaveProperty("model");
    const replaced = await dropFiles({ "new.csv": "Name,vCPUs,Memory (GB)\nweb,4,16\n" }, "inventory", chosen);
    expect(listTables(replaced)).toEqual({ inventory: "new.csv", quotes: ["a.csv", "b.csv"], model: "B" });
  });

  it("give no answer while one that the job takes is missing", async () => {
    const question = "tables: {inventory: data/vms.csv, tiers: tiers.csv}\n";
    const opened = await dropFiles({ "vms.csv": VMS }, undefined, { question, files: [] });
    expect(opened.question).toBe(question);
    expect((await showWork(opened, "site")).read).toMatchObject({ missing: ["tiers.csv"], isComplete: false });
    expect((await showWork(opened, "inventory")).read.isComplete).toBe(true);
  });

  it("are read alike after their cells were edited", async () => {
    const rows = [
      ["Business impact analysis"],
      ["Application", "Cost per hour ($)", "RTO (h)", "Owner"],
      ["ERP", 3000, 4, "CFO"],
    ];
    const opened = await dropFiles({ "bia.xlsx": createWorkbook({ Draft: [["x"]], Final: rows }) });
    const chosen = { ...opened, question: fillView("applications", { sheet: "Final" }, opened.question) };
    const { cells } = (await showWork(chosen, "applications")).read.accounts[0];
    const file = { id: "edited", name: "bia-edited.csv", cells: cells.with(1, cells[1].with(2, "2")) };
    const edited = await typeTable(chosen, "applications", "applications", file);
    expect(listTables(edited)).toEqual({ applications: "bia-edited.csv" });
    expect((await showWork(edited, "applications")).read.tables.tiers.tiers).toMatchObject([
      { rto: 7200, downtimeCost: { perSecond: 3000 / 3600 } },
    ]);
  });
});

it.each(
  Object.entries({
    "example-site.csv": "recovery/vms.csv",
    "example-tiers.csv": "recovery/tiers.csv",
    "example-applications.csv": "recovery/applications.csv",
    "example-vms.csv": "inventory/vms.csv",
    "example-quotes.csv": "inventory/quotes.csv",
  }),
)("has %s as the manual has it", (name, path) => {
  const { bytes } = toInputFile(EXAMPLE_FILES.find((file) => file.name === name));
  expect(Buffer.from(bytes).toString().replaceAll('"', "")).toBe(readExample(path).replaceAll('"', ""));
});

describe("a bad value", { tags: "deep" }, () => {
  const answer = async (view: string, form: object) =>
    view === "service" ? judgeService(fillView(view, form)) : askPage(view, form);
  const views = Object.entries(FIELDS_OF_VIEWS).filter(([view]) => view !== "designs");

  it.each(views)("is shown at its field, whichever it is, for %s", async (view, fields) => {
    for (const field of fields.filter(({ whenOn }) => !whenOn)) {
      const error = await answer(view, { [field.name]: field.isMultiple ? "nonsense,other" : "nonsense" }).catch(
        (thrown) => thrown,
      );
      expect.soft(error, field.name).toBeInstanceOf(InputError);
      const problem = error.problems?.find((one) => isProblemOf(field, one));
      expect.soft(problem, JSON.stringify([field.name, error.problems])).toBeDefined();
      expect.soft(problem ? describeProblem(problem, fields) : "").not.toContain("--");
    }
  });

  it.each(sampleCases(3, ["load", "architectures", "service"]))(
    "in another currency gets a fix that works, for %s",
    async (view) => {
      const form = { "downtime-cost": "€2000/h", ...(view === "load" && { price: "€9000" }) };
      const { problems } = await answer(view, form).catch((thrown) => thrown);
      expect(describeProblem(problems[0], FIELDS_OF_VIEWS[view])).toMatch(
        /convert the prices with “Value of one dollar” set to 0\.9EUR$/,
      );
      expect(JSON.stringify(await answer(view, { ...form, exchange: "0,90 €" }))).toContain('"currency":"EUR"');
    },
  );

  it("in another currency than the hosts of an inventory is told to use theirs", async () => {
    const form = { "downtime-cost": "€2000/h", cores: "48", memory: "768GB", price: "$24k" };
    const buy = (values: object) => askPage("inventory", values, { "vms.csv": readExample("inventory/vms.csv") });
    const { problems } = await buy(form).catch((thrown) => thrown);
    expect(describeProblem(problems[0], FIELDS_OF_VIEWS.inventory)).toMatch(/use one currency$/);
    expect((await buy({ ...form, price: "€24k" })).source.result.purchase.currency).toBe("EUR");
  });

  it.each([
    [2, "After", "Cor"],
    [1, "After", "ERP"],
    [3, "Tier", ""],
    [3, "RTO", "soon"],
    [3, "Downtime cost", "€5/h"],
  ])("of tier %i in its column %s is shown at a cell of that column", async (row, header, text) => {
    const column = EXAMPLE_TIERS[0].indexOf(header);
    const cells = EXAMPLE_TIERS.with(row, EXAMPLE_TIERS[row].with(column, text));
    const typed = await typeTable(NO_WORK, "site", "tiers", { id: JSON.stringify(cells), name: "tiers.csv", cells });
    const { problems } = (await showWork(typed, "site")).read.accounts.find(({ role }) => role === "tiers");
    // The cycle of Core and ERP is closed by the second of them.
    expect(problems[0].file).toBe(`--${nameCell(Math.max(2, row), column)}`);
  });
});

it("has sliders whose stops are valid and increasing", () => {
  for (const { stops = [], measure } of Object.values(FIELDS_OF_VIEWS).flat())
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

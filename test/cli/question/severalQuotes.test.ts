import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { CapacityFileReader } from "../../../src/api/capacityInputs.js";
import { mergeQuotes } from "../../../src/importers/inventory/mergeQuotes.js";
import { ask } from "../../../src/index.js";
import { createTempFolder, runHasim } from "../runCli.js";

const HEADER = "name,cores,memory GiB,price";
const TABLES = {
  "vms.csv": "name,vcpus,memory GiB\nweb,16,200\ndb,16,200\n",
  "dell.csv": `${HEADER}\nR660,32,512,$30000\nbig,64,1024,$50000\nTotal,,,$80000\n`,
  "hpe.csv": `${HEADER}\nDL360,32,512,$20000\nBig,64,1024,$45000\n`,
};
const ALL_NAMES = ["Big (hpe.csv)", "DL360", "R660", "big (dell.csv)"];
const BOTH = { inventory: "vms.csv", quotes: ["dell.csv", "hpe.csv"] };

const toFile = (name: string, text: string) => ({ name, bytes: new TextEncoder().encode(text) });
const read = (name: string, text: string) => new CapacityFileReader().readQuotes([toFile(name, text)]);
const listNames = ({ quotes }) => quotes.map(({ name }) => name).sort();
const run = (line: string, files = {}) => runHasim(line.split(" "), { ...TABLES, ...files });
const buy = async (line: string, files = {}) => JSON.parse((await run(`${line} --json`, files)).stdout).purchase;

describe("several files of quotes", () => {
  it.each([
    "capacity vms.csv dell.csv hpe.csv",
    "capacity vms.csv --quotes dell.csv --quotes hpe.csv",
    "capacity vms.csv dell.csv --quotes hpe.csv --quotes ./dell.csv",
    "capacity q.yaml",
    "plan q.yaml --growth 0%",
  ])("are all compared by %s", async (line) => {
    const purchase = await buy(line, { "q.yaml": JSON.stringify({ tables: BOTH }) });
    expect([purchase.model, listNames(purchase)]).toEqual(["DL360", ALL_NAMES]);
  });

  it("are all compared by ask", async () => {
    const { result } = await ask("capacity", { tables: BOTH }, TABLES);
    expect(result).toMatchObject({ purchase: { model: "DL360", quotes: { length: 4 } } });
  });

  it("are drilled as one purchase, with or without the flag", async () => {
    const flagged = await run("drill vms.csv --quotes dell.csv --quotes hpe.csv --fault all");
    expect(flagged.code).toBe(0);
    expect(await run("drill vms.csv dell.csv hpe.csv --fault all")).toMatchObject({ stdout: flagged.stdout });
  });

  it("are saved as a list, with the model", async () => {
    const folder = createTempFolder();
    await runHasim("capacity vms.csv dell.csv hpe.csv --model R660 --save q.yaml".split(" "), TABLES, folder);
    expect(parse(readFileSync(join(folder, "q.yaml"), "utf8")).tables).toEqual({ ...BOTH, model: "R660" });
  });

  it("must have one currency", async () => {
    const euros = { "hpe.csv": TABLES["hpe.csv"].replaceAll("$", "€") };
    expect((await run("capacity vms.csv dell.csv hpe.csv", euros)).code).toBe(2);
  });

  it("keep their skipped rows apart", async () => {
    const files = BOTH.quotes.map((name) => toFile(name, TABLES[name]));
    expect((await new CapacityFileReader().readQuotes(files)).skipped.files).toEqual([
      { file: "dell.csv", totals: 1, remarks: 0 },
      { file: "hpe.csv", totals: 0, remarks: 0 },
    ]);
  });

  it("count once if they hold the same", async () => {
    const list = await read("dell.csv", TABLES["dell.csv"]);
    expect(mergeQuotes(["dell.csv", "copy.csv"].map((file) => ({ ...list, file })))).toEqual(list);
  });

  it.each([
    [["in/a.csv", "in/b.csv"], "x (a.csv); x (b.csv)"],
    [["in/dell/q.csv", "in/hpe/q.csv"], "x (dell/q.csv); x (hpe/q.csv)"],
    [["q.csv", "q.csv"], "x (q.csv); x (q.csv, file 2)"],
  ])("tell one name in %j apart", async (files, names) => {
    const lists = files.map(async (file, i) => ({ file, ...(await read(file, `${HEADER}\nx,32,512,$2000${i}\n`)) }));
    const { quotes } = mergeQuotes(await Promise.all(lists));
    expect(quotes.map(({ name }) => name).join("; ")).toBe(names);
  });
});

describe("--model", () => {
  it.each(["capacity", "plan"])("makes %s buy that quote, in any case", async (job) => {
    const purchase = await buy(`${job} vms.csv dell.csv hpe.csv --model r660 --host cores=32,memory=512GB,price=$9k`);
    expect(listNames(purchase)).toEqual(["R660"]);
  });

  it("is a key of a question, and takes a name with its file", async () => {
    const { result } = await ask("capacity", { tables: { ...BOTH, model: "BIG (dell.csv)" } }, TABLES);
    expect(result).toMatchObject({ purchase: { model: "big (dell.csv)" } });
  });

  it("keeps the warnings about the table", async () => {
    const colored = { "dell.csv": `${HEADER},color\nA,32,512,$20000,red\nB,32,512,$30000,red\n` };
    const { warnings } = JSON.parse((await run("capacity vms.csv dell.csv --model B --json", colored)).stdout);
    expect(warnings.map(({ code }) => code)).toContain("check-input");
  });

  it("lists the names if it is none of them", async () => {
    const { code, stderr } = await run("capacity vms.csv dell.csv hpe.csv --model other");
    expect([code, ALL_NAMES.filter((name) => stderr.includes(name))]).toEqual([2, ALL_NAMES]);
  });

  it.each(["capacity vms.csv", "plan vms.csv", "plan --rto 1h"])("is an error without quotes: %s", async (line) => {
    expect((await run(`${line} --model R660`)).code).toBe(2);
  });
});

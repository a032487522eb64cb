import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { COMMAND_NAMES, loadCommand } from "../../src/cli/commandRegistry.js";
import { describeCommandFlags } from "../../src/cli/help/flagCatalog.js";
import { findFileKind } from "../../src/cli/outputs/fileFormats.js";
import { sampleCases } from "../sampling.js";
import { createTempFolder, runHasim } from "./runCli.js";

const INPUTS = {
  "pair.yaml": "architecture: active-passive # as it stands\n",
  "drill.yaml": "drill: {platform: etcd, fault: kill, trials: 2}\n",
  "vms.csv": "Name,vCPU,Memory GB,Disk GB\nerp,4,16,100\nshop,2,8,50\n",
  "patroni.yml":
    "scope: db\nname: db1\nbootstrap:\n  dcs: {ttl: 30, loop_wait: 10, retry_timeout: 10}\netcd3: {hosts: 'e1:2379,e2:2379,e3:2379'}\npostgresql: {data_dir: /data}\n",
};
const MINE = "Model,Price\nR660,9500\n";
const RUN = "solve pair.yaml";
const PLAN = "plan --arch active-passive --nodes 2 --rto 4h";
const SIZE = "capacity vms.csv --host cores=32,memory=256GB,price=9000";
const SWEEP = "sweep pair.yaml --method exact --vary mttr=4h,8h";

/** Creates a folder with the inputs, and returns functions that work in it. */
function createWorkplace(files: Readonly<Record<string, string>> = {}) {
  const folder = createTempFolder();
  const write = (name: string, text: string | Uint8Array): void => writeFileSync(join(folder, name), text);
  for (const [name, text] of Object.entries({ ...INPUTS, ...files })) write(name, text);
  return {
    folder,
    write,
    read: (name: string): string => readFileSync(join(folder, name), "utf8"),
    hasim: (line: string) => runHasim(line.split(" "), {}, folder),
  };
}

/** Each command line, and the file to look at if that is not its last word. */
const OUTPUTS: readonly (readonly [line: string, file?: string])[] = [
  [`${RUN} --csv o.csv`],
  [`${RUN} --chart o.svg`],
  [`${RUN} --chart o.png`],
  [`${RUN} --chart o.html`],
  [`${RUN} --chart o.vl.json`],
  [`${RUN} --report o.html`],
  ["run pair.yaml --runs 2 --save o.yaml"],
  ["run pair.yaml --runs 2 --shard 1/2", "part-1.json"],
  ["compare --arch single,active-passive --method exact --csv o.csv"],
  [`${SWEEP} --csv o.csv`],
  [`${PLAN} --save o.json`],
  [`${PLAN} --out o.yaml`],
  ["plan vms.csv --survive site --rto 3d --csv o.csv"],
  [`${SIZE} --csv o.csv`],
  [`${SIZE} --out o.yml`],
  ["drill drill.yaml --junit o.xml"],
  ["drill drill.yaml --evidence o.json"],
  ["check patroni.yml --save o.json"],
  ["check patroni.yml --sarif o.sarif"],
  ["check patroni.yml --sarif o.json"],
  ["import patroni.yml --out o.yaml"],
  ["explore pair.yaml --out o.html"],
  ["explore pair.yaml", "hasim.html"],
  ["export pair.yaml --to json --out o.json"],
  ["export pair.yaml --to prism --out o.sm"],
  ["export pair.yaml --to prism --out o.sm", "o.props"],
  ["export pair.yaml --to prism-explicit --out o", "o.lab"],
];

const CASES = sampleCases(7, OUTPUTS).map(([line, file = line.split(" ").at(-1)!]) => ({ line, file }));

describe("every output", { tags: "deep" }, () => {
  it.each(CASES)(
    "$line keeps a user's $file, replaces it with --force, and can be run again after git on Windows",
    async ({ line, file }) => {
      const { hasim, read, write } = createWorkplace({ [file]: MINE });
      const refused = await hasim(line);
      expect(refused.stderr).toContain(`${file}: already exists`);
      expect(refused.code).toBe(2);
      expect(refused.files.toSorted()).toEqual([...Object.keys(INPUTS), file].sort());
      expect(read(file)).toBe(MINE);

      const forced = await hasim(`${line} --force`);
      expect(forced.code).toBeLessThan(2);
      const written = read(file);
      expect(written).not.toBe(MINE);

      if (!file.endsWith(".png")) write(file, written.replaceAll("\n", "\r\n"));
      expect((await hasim(line)).code).toBe(forced.code);
      const removeTime = (text: string): string => text.replace(/"playedAt": .*/, "");
      expect(removeTime(read(file)) === removeTime(written)).toBe(true);
    },
  );

  it("is refused before the answer, if its format is known beforehand", async () => {
    const { hasim, read } = createWorkplace();
    await hasim(`${SWEEP} --csv sweep.csv`);
    await hasim("drill drill.yaml --evidence evidence.json");
    const before = [read("sweep.csv"), read("evidence.json")];
    for (const line of [
      `${RUN} --csv sweep.csv`,
      `${SIZE} --csv sweep.csv`,
      "sweep pair.yaml --vary mtbf=1y,2y --csv sweep.csv",
      "plan vms.csv --host cores=32,memory=256GB --save evidence.json",
      `${PLAN} --save evidence.json`,
      "run pair.yaml --runs 2 --shard 1/2 --out evidence.json",
    ])
      expect(await hasim(line)).toMatchObject({ code: 2, stdout: "", stderr: expect.stringContaining("add --force") });
    expect([read("sweep.csv"), read("evidence.json")]).toEqual(before);
  });

  it("is held back if another one is refused after the answer", async () => {
    const { hasim, read } = createWorkplace({ "mine.yaml": "architecture: single\n" });
    const { code, files } = await hasim(`${SIZE} --csv o.csv --out mine.yaml --report o.pdf --save o.yaml`);
    expect({ code, written: files.filter((name) => name.startsWith("o.")) }).toEqual({ code: 2, written: [] });
    expect(read("mine.yaml")).toBe("architecture: single\n");
  });

  it("has --force", async () => {
    const without: string[] = [];
    for (const name of COMMAND_NAMES) {
      const flags = describeCommandFlags(await loadCommand(name));
      const writes = flags.some(({ description }) => /^(Write|Save) .* to this .*file/.test(description));
      if (writes && !flags.some(({ key }) => key === "force")) without.push(name);
    }
    expect(without).toEqual([]);
  });

  it("replaces a shard file that was cut off", async () => {
    const { hasim, read, write } = createWorkplace();
    const line = "run pair.yaml --runs 2 --shard 1/2";
    await hasim(line);
    const whole = read("part-1.json");
    write("part-1.json", whole.slice(0, 100));
    await hasim(line);
    expect(read("part-1.json")).toBe(whole);
  });

  it("keeps a file of the folder that the command reads, even with --force", async () => {
    const { folder, hasim, read, write } = createWorkplace();
    mkdirSync(join(folder, "repo"));
    write("repo/patroni.yml", INPUTS["patroni.yml"]);
    const stderr = expect.stringContaining("is an input file");
    expect(await hasim("import repo --out repo/patroni.yml --force")).toMatchObject({ code: 2, stdout: "", stderr });
    expect(read("repo/patroni.yml")).toBe(INPUTS["patroni.yml"]);
    // A scenario in that folder is no input.
    await hasim("import repo --out repo/app.yaml");
    write("repo/app.yaml", `${read("repo/app.yaml")}seed: 2\n`);
    expect((await hasim("import repo --out repo/app.yaml")).stderr).toContain("has been edited");
    expect((await hasim("import repo --out repo/app.yaml --force")).code).toBe(0);
  });
});

describe("a saved question", () => {
  const save = (mttr: string, rest = "--save q.yaml") => `run --arch single --method exact --mttr ${mttr} ${rest}`;

  it("is replaced by another until someone edits it", { tags: "deep" }, async () => {
    const { hasim, read, write } = createWorkplace({ "q.yaml": "\n" });
    await hasim(save("4h"));
    write("q.yaml", `\ufeff${read("q.yaml").replaceAll("\n", "\r\n")}`);
    expect((await hasim(save("8h"))).code).toBe(0);
    const saved = read("q.yaml");
    expect(saved).toContain("8h");
    for (const edited of [saved.replace("8h", "9h"), `${saved}# Agreed with Ann.\n`]) {
      write("q.yaml", edited);
      const stderr = expect.stringContaining("has been edited");
      expect(await hasim(save("8h"))).toMatchObject({ code: 2, stdout: "", stderr });
      expect(read("q.yaml")).toBe(edited);
    }
  });

  it("without a checksum, as earlier releases wrote it, is replaced only by the same text", {
    tags: "deep",
  }, async () => {
    const { hasim, read, write } = createWorkplace();
    await hasim(save("4h"));
    const saved = read("q.yaml");
    write("q.yaml", saved.replace(/^#.*Checksum.*\n/m, ""));
    expect(await hasim(save("8h"))).toMatchObject({ code: 2, stdout: "" });
    expect((await hasim(save("4h"))).code).toBe(0);
    expect(read("q.yaml")).toBe(saved);
  });

  it("passes its checksum on to no other, and is not replaced by the command that reads it", {
    tags: "deep",
  }, async () => {
    const { hasim, read } = createWorkplace();
    await hasim(save("4h"));
    for (const mtbf of ["2y", "3y"]) expect((await hasim(`run q.yaml --mtbf ${mtbf} --save next.yaml`)).code).toBe(0);
    expect(read("next.yaml").match(/Checksum/g)).toHaveLength(1);
    const stderr = expect.stringContaining("is an input file");
    expect(await hasim("run q.yaml --mtbf 2y --save q.yaml --force")).toMatchObject({ code: 2, stderr });
  });
});

describe("the format of a file", () => {
  const findFormat = (name: string, text: string) => findFileKind(name)!.findFormat(text);

  it.each([
    ["a.svg", '<?xml version="1.0"?>\n<!-- <made> by hand -->\n<!DOCTYPE svg>\n<svg xmlns="x"/>', true],
    ["a.svg", "<html><svg></svg></html>", false],
    ["a.html", "<!DOCTYPE html>\n<title>a</title>", true],
    ["a.html", "Notes on <html> tags", false],
    ["a.xml", '<?xml version="1.0"?><testsuite name="a"/>', true],
    ["a.xml", '<?xml version="1.0"?><project><testsuites/></project>', false],
    ["a.json", '{"name": "app", "version": "1.0.0", "format": "esm"}', false],
    ["a.json", '[{"format": "plan 1.7"}]', false],
  ])("of %s with %j is known: %s", (name, text, isKnown) => expect(findFormat(name, text) !== undefined).toBe(isKnown));

  it("is known for what each release saved", () => {
    const released = join(import.meta.dirname, "../released");
    const formats = {
      plan: "plan",
      "stack-plan": "stack-plan",
      check: "check",
      evidence: "evidence",
      "sweep-part-1": "part",
    };
    const stored = readdirSync(released, { recursive: true, encoding: "utf8" });
    for (const [name, format] of Object.entries(formats)) {
      const files = stored.filter((file) => file.endsWith(join("files", `${name}.json`)));
      const found = files.map((file) => findFormat(file, readFileSync(join(released, file), "utf8")));
      expect(new Set(found)).toEqual(new Set([format]));
    }
  });
});

it.each([
  ["init pair.yaml", true],
  ["init pair.yaml --force", false],
  ["init empty.yaml", false],
])("%s objects to the existing file: %s", async (line, objects) => {
  const { stderr } = await createWorkplace({ "empty.yaml": "" }).hasim(line);
  expect(stderr).toContain("needs an interactive terminal");
  expect(stderr.includes("already exists")).toBe(objects);
});

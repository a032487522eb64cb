// @module-tag deep
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { hideFolders } from "../../../src/cli/sharedPaths.js";
import { createTempFolder, runHasim } from "../runCli.js";

const SECRET = "hunter2";

const FILES = {
  "pair.yaml": `# ${SECRET}\nx-login: ${SECRET}\narchitecture: active-passive # ${SECRET}\n`,
  "vms.csv": `Name,vCPUs,Memory (GB),Notes\nweb,4,16,${SECRET}\n`,
  "quotes.csv": `Model,Cores,Memory (GB),Price,Contact\nsmall,24,384,$13500,${SECRET}\n`,
  "outages.csv": `start,end,notes\n2024-02-01 10:00,2024-02-01 10:20,${SECRET}\n2024-09-03 08:00,2024-09-03 08:05,\n`,
  "compose.yaml": `# ${SECRET}\nservices:\n  web: {image: ${SECRET}/web, ports: ['80:80'], environment: {TOKEN: ${SECRET}}}\n`,
  "question.yaml": `# ${SECRET}\ntables: {inventory: DIR/vms.csv, quotes: quotes.csv, outages: DIR/outages.csv}\n`,
};

describe("a file that is meant to be passed on", () => {
  it.each([
    "explore DIR/pair.yaml",
    "explore DIR/question.yaml",
    "explore DIR/vms.csv --quotes DIR/quotes.csv",
    "explore DIR/compose.yaml",
    "run DIR/pair.yaml --runs 20 --history DIR/outages.csv --report a.html --chart a.svg",
    "run DIR/compose.yaml --report a.html",
    "drill DIR/pair.yaml --fault crash --report a.html --evidence a.json",
    "capacity DIR/question.yaml --report a.html --chart a.svg --csv a.csv --out a.yaml",
    "fit DIR/outages.csv --chart a.svg",
  ])("holds no comment, unused cell or folder: %s", async (line) => {
    const inputs = join(createTempFolder(), SECRET);
    mkdirSync(inputs);
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(inputs, name), text.replaceAll("DIR", inputs));
    const folder = createTempFolder();
    const { code, stderr, files } = await runHasim(line.replaceAll("DIR", inputs).split(" "), {}, folder);
    expect(code, stderr).toBeLessThan(2);
    expect(files.length).toBeGreaterThan(0);
    expect(files.filter((name) => readFileSync(join(folder, name), "utf8").includes(SECRET))).toEqual([]);
  });

  it("tells two files of one name apart", () => {
    const paths = ["/home/ann/old/a.yaml", "/home/ann/new/a.yaml", "/home/ann/b.yaml"];
    expect(hideFolders(paths, paths)).toEqual(["old/a.yaml", "new/a.yaml", "b.yaml"]);
  });
});

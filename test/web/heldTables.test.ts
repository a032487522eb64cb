import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "devalue";
import { describe, expect, it } from "vitest";
import { typeTable } from "../../src/web/engine/tables/openTables.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";
import { createWorkbook, RVTOOLS_SHEETS } from "../importers/inventory/workbook.js";
import { answerWork, type Files, fillView, showWork, toTableFile } from "./askPage.js";

const SECRET = "hunter2";

const QUOTES = `Offer for ${SECRET}\nModel,Cores,Memory (GB),Price,Contact\nsmall,24,384,$13500,${SECRET}\n`;
const VMS = `Exported by ${SECRET}
Name,vCPUs,Memory (GB),Disk (GB),State,Folder,Application,Notes,Category
web,4,16,100,on,/shop,Shop,${SECRET},${SECRET}
# ${SECRET}
db,8,64,500,on,/data,ERP,${SECRET},${SECRET}
${SECRET},2,4,10,off,/old,Old,,
`;
const TIERS = `Tier,Match,RTO,RPO,Owner\nGold,Folder=/shop,12h,26h,${SECRET}\nSilver,ERP,2d,,${SECRET}\nRest,*,4d,26h,\n`;

const withColumn = (rows: readonly (readonly (string | number)[])[], header: string) =>
  rows.map((row, i) => [...row, i === 0 ? header : SECRET]);

const kubernetesObject = (kind: string, rest: object) => ({
  apiVersion: "v1",
  kind,
  metadata: { name: kind.toLowerCase(), namespace: "shop", annotations: { note: SECRET } },
  ...rest,
});

const INVENTORIES: Files = {
  "vms.csv": VMS,
  "wiki.md": `Log in with ${SECRET}.\n\n|Name|vCPUs|Memory (GB)|Notes|\n|-|-|-|-|\n|[web](https://${SECRET})|4|16|${SECRET}|\n\n|User|Password|\n|-|-|\n|root|${SECRET}|\n`,
  // Only the unused columns tell two VMs from the two disks of one.
  "namesakes.csv": `Name,vCPUs,Memory (GB),Disk (GB),Owner,Path\na,4,16,50,${SECRET}a,c\na,4,16,50,${SECRET}b,c\nb,2,8,70,,${SECRET}c\nb,2,8,70,,${SECRET}d\n`,
  // Without a column of names, the notes label the rows.
  "nameless.csv": `Type,vCPUs,Memory (GB),Notes\nweb,4,16,${SECRET}\nweb,4,16,${SECRET}\ndb,2,8,${SECRET} (x3)\nmail,16,64,sum ${SECRET}\n`,
  "sheets.xlsx": createWorkbook({
    VMs: {
      rows: withColumn(
        [
          ["Name", "vCPUs", "Memory (GB)"],
          ["web", 4, 16],
        ],
        "Login",
      ),
      hiddenColumns: [3],
    },
    Logins: { rows: [["User"], [SECRET]], state: "hidden" },
  }),
  "rvtools.xlsx": createWorkbook({
    vInfo: withColumn(RVTOOLS_SHEETS.vInfo, "Annotation"),
    vHost: withColumn(RVTOOLS_SHEETS.vHost, "Service tag"),
    vLicense: [["Key"], [SECRET]],
  }),
  "proxmox.json": JSON.stringify([
    { id: "node/a", type: "node", node: "a", maxcpu: 32, maxmem: 2 ** 38, fingerprint: SECRET },
    { id: "qemu/1", type: "qemu", name: "web", node: "a", maxcpu: 2, maxmem: 2 ** 32, tags: SECRET },
  ]),
  "kubernetes.json": JSON.stringify({
    apiVersion: "v1",
    kind: "List",
    items: [
      kubernetesObject("Node", { status: { allocatable: { cpu: "8", memory: "32Gi" } } }),
      kubernetesObject("Pod", {
        spec: {
          nodeName: "node",
          containers: [{ env: [{ name: "A", value: SECRET }], resources: { requests: { cpu: "1", memory: "1Gi" } } }],
        },
      }),
      kubernetesObject("Secret", { stringData: { password: SECRET } }),
    ],
  }),
};

/** Writes the page for a question, and returns its tables as the page has them, and as it would read them from their files. */
async function explore(tables: Readonly<Record<string, string>>, files: Files) {
  const folder = createTempFolder();
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const { code, stdout, stderr } = await runHasim(
    ["explore", "q.yaml"],
    { "q.yaml": JSON.stringify({ tables }) },
    folder,
  );
  expect(code, stderr).toBe(0);
  const state = /id="given">(.*?)<\/script>/.exec(readFileSync(join(folder, "hasim.html"), "utf8"))![1]!;
  // Nothing in it is compressed or encoded, or the search would prove nothing.
  expect(state).not.toMatch(/[\w+/]{60}/);
  expect(state).not.toContain(SECRET);
  const { question } = JSON.parse(state);
  const all = parse(question.tables);
  const held = question.files.map(({ name, table }) => ({ id: `${folder} ${name}`, name, held: all[table] }));
  const whole = held.map(({ name }) => toTableFile(name, files[name]!));
  const toWork = (open: typeof held) => ({ question: question.text, files: open });
  return { stdout, stderr, state, held: toWork(held), whole: toWork(whole) };
}

type Opened = Awaited<ReturnType<typeof explore>>["held"];

const buy = (opened: Opened) => answerWork(opened, "inventory");

describe("the page of hasim explore", () => {
  it.each(Object.keys(INVENTORIES))(
    "holds no secret of %s, and sizes it as its file",
    { tags: "deep" },
    async (name) => {
      const files = { [name]: INVENTORIES[name]!, "quotes.csv": QUOTES };
      const { held, whole } = await explore({ inventory: name, quotes: "quotes.csv" }, files);
      expect(await buy(held)).toEqual(await buy(whole));
    },
  );

  it("holds no secret of a history of load, and sizes it as its file", { tags: "deep" }, async () => {
    const rows = Array.from({ length: 20 }, (_, i) => `2026-01-${10 + i}T12:00:00Z,${1000 + i},${i ? "" : SECRET}`);
    const files = { "load.csv": `time,requests per second,comment\n${rows.join("\n")}\n` };
    const { held, whole } = await explore({ load: "load.csv" }, files);
    const size = (opened: Opened) =>
      answerWork({ ...opened, question: fillView("load", { "capacity-per-node": "500/s" }, opened.question) }, "load");
    expect(await size(held)).toEqual(await size(whole));
  });

  it("holds the columns that rules test, and plans the recovery of the files", { tags: "deep" }, async () => {
    const restores = `Job,Size (GB),Duration (min)\n${SECRET},500,40\n`;
    const { held, whole, stdout } = await explore(
      { inventory: "vms.csv", tiers: "tiers.csv", restores: "restores.csv" },
      { "vms.csv": VMS, "tiers.csv": TIERS, "restores.csv": restores },
    );
    expect(stdout).toContain("vms.csv: Name, vCPUs, Memory (GB), Disk (GB), State, Folder, Application\n");
    expect(await answerWork(held, "site")).toEqual(await answerWork(whole, "site"));
    const { accounts } = (await showWork(held, "site")).read;
    expect(accounts.find(({ role }) => role === "tiers").cells[1]).toEqual(["Gold", "Folder=/shop", "12h", "26h"]);
  });

  it("holds no secret of a table of applications, and reads it as one", async () => {
    const files = { "bia.csv": `Application,RTO,Servers,Owner\nERP,4h,3,${SECRET}\n` };
    for (const key of ["tiers", "applications"]) {
      const { held } = await explore({ [key]: "bia.csv" }, files);
      expect((await showWork(held, "applications")).read.tables.tiers.tiers).toMatchObject([
        { name: "ERP", servers: 3 },
      ]);
    }
  });

  it("names the columns that it holds, and refuses a rule on another", async () => {
    const { held, stdout, state } = await explore(
      { inventory: "vms.csv", columns: "ignore=Disk (GB)" },
      { "vms.csv": VMS },
    );
    expect(stdout).toContain("vms.csv: Name, vCPUs, Memory (GB), State\n");
    expect(state).not.toMatch(/\/shop|ERP/);
    const cells = [
      ["Tier", "Match", "RTO"],
      ["Gold", "Folder!=/shop", "4h"],
    ];
    const typed = await typeTable(held, "site", "tiers", { id: "gold", name: "tiers.csv", cells });
    await expect(answerWork(typed, "site")).rejects.toMatchObject({
      problems: [{ message: expect.stringContaining('tests the column "Folder"') }],
    });
  });

  it("holds no figure of a column that might count VMs, and is inconclusive for that", async () => {
    const files = { "pin.csv": "Name,vCPUs,Memory (GB),PIN\nweb,4,16,4711\ndb,8,32,1815\n", "quotes.csv": QUOTES };
    const { held, state, stderr } = await explore({ inventory: "pin.csv", quotes: "quotes.csv" }, files);
    expect(state).not.toMatch(/4711|1815/);
    expect(stderr).toContain("ignore='PIN'");
    expect(JSON.stringify(await buy(held))).toMatch(/Inconclusive.*PIN/);
  });

  it("is not written for a table that cannot be read", async () => {
    const outcome = await runHasim(["explore", "a.csv"], { "a.csv": `Machine,Big,Notes\nweb,4,${SECRET}\n` });
    expect(outcome).toMatchObject({ code: 2, files: ["a.csv"] });
  });

  it("takes the unit of a history of load", async () => {
    const rows = Array.from({ length: 20 }, (_, i) => `2026-01-${10 + i}T12:00:00Z,6000`);
    const folder = createTempFolder();
    await runHasim(
      ["explore", "a.csv", "--load-unit", "/min"],
      { "a.csv": `time,value\n${rows.join("\n")}\n` },
      folder,
    );
    const state = /id="given">(.*?)<\/script>/.exec(readFileSync(join(folder, "hasim.html"), "utf8"))![1]!;
    expect(parse(JSON.parse(state).question.tables)[0].contents.subject.peak).toBe(100);
  });
});

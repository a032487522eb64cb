import { describe, expect, it } from "vitest";
import { LoadTestLogReader } from "../../src/importers/loadTests/logReader.js";
import { parseCapacityFile, parseQuotesFile, parseRestoresFile, parseTiersFile } from "../../src/index.js";
import { runHasim } from "../cli/runCli.js";
import { toFile } from "./inventory/readerHelpers.js";
import { listWarnings, planTables } from "./tables/tableHelpers.js";

const SECRET = "hunter2";
/** Adds two columns of text to a table. */
const addColumns = (text: string): string =>
  text
    .split("\n")
    .map((line, i) => `${line},${i === 0 ? "Never together,Owner" : `a,${SECRET}`}`)
    .join("\n");

const VMS = "Name,vCPUs,RAM (GB),Disk (GB)\nweb,2,8,50";
const parseFirstQuote = async (file, options) => (await parseQuotesFile(file, options))[0];

describe.each([
  ["VMs", parseCapacityFile, VMS],
  ["hosts", parseCapacityFile, "Host,Sockets,Cores,RAM (GB)\nesx1,2,32,256"],
  [
    "RVTools",
    parseCapacityFile,
    "VM,Powerstate,CPUs,Memory,Host,Network #2,Video Ram KiB\nweb,poweredOn,2,8192,h,lan,4096",
  ],
  ["quotes", parseFirstQuote, "Name,Cores,RAM (GB),Price\nsmall,16,256,$9000"],
  ["tiers", parseTiersFile, "Tier,RTO,RTO unit\nGold,4,hours"],
  ["restores", parseRestoresFile, "Size (GB),Duration\n500,1h"],
])("a table of %s", (_, parse, text) => {
  it("has one line with the header of each unused column, and with none of its cells", async () => {
    expect(listWarnings(await parse(toFile(text)))).toBe("");
    expect(listWarnings(await parse(toFile(addColumns(text))))).toBe(
      'Columns "Never together" and "Owner" of list.csv were not used. To give one a role, use --columns ROLE=HEADER.',
    );
  });

  it("leaves out a column that the user ignores", async () => {
    const read = await parse(toFile(addColumns(text)), { columns: "ignore=Owner" });
    expect(listWarnings(read)).toMatch(/^Column "Never together" .* --columns ROLE='Never together'\.$/);
  });
});

it("names the unused columns of a history of load, and of a request log", async () => {
  const history = await parseCapacityFile(toFile("Time,req/s,Errors\n2026-01-01 10:00,5,1\n2026-01-01 10:05,7,0"));
  expect(history.warnings).toContainEqual(expect.stringMatching(/^Column "Errors" /));
  const log = new LoadTestLogReader("log.csv");
  log.push("time_s,success,latency_ms,retries\n0,1,20,0\n1,1,25,3\n");
  expect(log.finish().unusedColumns).toEqual([{ header: "retries", index: 3 }]);
});

it("names a column without a header by its number", async () => {
  const { warnings } = await parseCapacityFile(toFile("Name,,vCPUs,RAM (GB)\nweb,x,2,8"));
  expect(warnings).toEqual([expect.stringMatching(/^Column #2 .*ROLE=2\.$/)]);
});

it("shows the line on the default screen, until the column has a role", { tags: "deep" }, async () => {
  const files = { "v.csv": "VM,vCPU,RAM (GB),Never together\nv1,2,8,vault\nv2,2,8,vault\nv3,2,8,vault" };
  const args = ["capacity", "v.csv", "--host", "cores=24,memory=256GB"];
  expect((await runHasim(args, files)).stdout).toMatch(/^Buy 2 hosts.*"Never together" of v.csv was not used/s);
  const { stdout } = await runHasim([...args, "--columns", "antiAffinity=Never together"], files);
  expect(stdout).toMatch(/^Buy 4 hosts/);
  expect(stdout).not.toMatch(/not used/);
});

it("does not call a column unused that a rule tests", { tags: "deep" }, async () => {
  const vms = "Name,vCPUs,RAM (GB),Disk (GB),Folder,Application,Owner\nweb,2,8,50,prod,shop,ann\ndb,2,8,50,lab,erp,bo";
  const { answer } = await planTables(vms, "Tier,Match,RTO\nGold,Folder=prod,9h\nSilver,erp,2d");
  expect(answer).toMatch(/Column "Owner" of list.csv was not used/);
  expect(answer).not.toMatch(/"Folder"|"Application"/);
});

describe("fit", () => {
  const fitCauses = async (header: string, causes: readonly string[], ...flags: string[]) => {
    const rows = causes.map((cause, i) => `Depot ${i},2026-04-1${i} 08:00,2026-04-1${i} 0${8 + (i % 2)}:30,${cause}`);
    const files = { "o.csv": [`location,start,end,${header}`, ...rows].join("\n") };
    return (await runHasim(["fit", "o.csv", ...flags], files)).stdout;
  };

  it("names the unused columns, and tallies every outage by the words of the file", async () => {
    const causes = ["Cable fault", "cable fault", "Power failure", "", `DNS broke; the password is ${SECRET}`];
    const output = await fitCauses("cause", causes, "--json");
    const result = JSON.parse(output);
    expect(result.notes).toContainEqual(expect.stringMatching(/^Column "location" of o.csv was not used/));
    expect(result.causes).toEqual([
      { cause: "Cable fault", outages: 2, downtime: 7200 },
      { cause: "Power failure", outages: 1, downtime: 1800 },
      { cause: "DNS", outages: 1, downtime: 1800 },
      { cause: "other or not stated", outages: 1, downtime: 5400 },
    ]);
    expect(output).not.toContain(SECRET);
  });

  it("searches titles for keywords, and prints none", async () => {
    const { causes } = JSON.parse(await fitCauses("title", ["Power failure", "Call Ann"], "--json"));
    expect(causes.map(({ cause }) => cause)).toEqual(["power or site", "other or not stated"]);
  });

  it("sums up the smaller causes in one row", async () => {
    const output = await fitCauses(
      "reason",
      [..."abcdefghi"].map((letter) => `Fault ${letter}`),
    );
    expect(output).toMatch(/3 more \(--details\) +3 +1h 30m/);
  });
});

// An input that is replaced, or that can be read in two ways, is named.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import {
  compareWithHistory,
  fit as fitHistory,
  parseCapacityFile,
  plan,
  planSiteRecovery,
  simulate,
} from "../../src/index.js";
import { readRequest } from "../cli/readRequest.js";
import { runHasim } from "../cli/runCli.js";
import { toFile } from "../importers/inventory/readerHelpers.js";

const run = (args: string, files = {}) => runHasim(args.split(" "), files);
const unwrap = (text: string) => text.replace(/\s+/g, " ");
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

describe("a heartbeat with its timeout", () => {
  const RUN = "run --arch active-passive --json --method exact --heartbeat";

  it.each(["--detection 20s", "--missed-heartbeats 4", "--timeout 20s", "--timeout 20s --missed-heartbeats 4"])(
    "reads 5s with %s as 5s,4",
    async (flags) => {
      // The reading of --detection comes with a warning.
      const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
      onTestFinished(() => stderr.mockRestore());
      expect(await readRequest(`${RUN} 5s ${flags}`)).toEqual(await readRequest(`${RUN} 5s,4`));
    },
  );

  it.each([
    [`${RUN} 5s --timeout 22s`, '--timeout: "22s" is not a multiple of the heartbeat interval of 5s; try "20s"'],
    [`${RUN} 5s --detection 2s`, 'try "5s"'],
    [`${RUN} 5s,3 --timeout 20s`, "means 4 missed heartbeats, but --heartbeat says 3"],
    ["run --arch single --timeout 3s", "other timeouts are --detection, --max-time"],
    ["run --arch single --missed-heartbeats 4", "needs the interval of the heartbeats"],
  ])("refuses %s", async (args, message) => {
    const { code, stderr } = await run(args);
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe("a stated value that a plan changes", { tags: "deep" }, () => {
  const listReplaced = (overrides) =>
    plan({ needs: { constraints: { architectures: ["single"] } } }, overrides)
      .recommendation.warnings.filter(({ code }) => code === "replaced-input")
      .map(({ text }) => text);

  it("is named only if it changes", { tags: "deep" }, () => {
    const question = { "needs.backup.every": "24h", "needs.survive": "site" };
    expect(listReplaced({ ...question, "objectives.rpo": "20h" })).toEqual([
      expect.stringContaining("24h for --backup-every"),
    ]);
    expect(listReplaced({ ...question, "objectives.rpo": "3d" })).toEqual([]);
  });
});

it.each([
  ["async", true, true],
  ["sync", false, true],
  ["sync", true, false],
  ["async", false, false],
])(
  "says whether %s replication contradicts synchronousMode: %s",
  { tags: "deep" },
  (replication, synchronousMode, isNamed) => {
    const result = simulate({ platform: { name: "patroni", settings: { synchronousMode } }, replication });
    expect(listCodes(result).includes("replaced-input")).toBe(isNamed);
  },
);

describe("an outage history", () => {
  const HOSTS = "host,start,end\na,2025-01-10 10:00,2025-01-10 18:00\nb,2025-08-20 01:00,2025-08-20 13:00\n";

  it("of hosts neither tests nor calibrates a cluster", async () => {
    const { stdout } = await run("run --arch quorum --history h.csv", { "h.csv": HOSTS });
    expect(unwrap(stdout)).toContain("may not be outages of the service");
    expect(stdout).not.toMatch(/calibration:|does not agree/);
    expect(compareWithHistory({ architecture: "quorum" }, HOSTS).history).toMatchObject({
      namesHosts: true,
      had: { outages: 2 },
    });
  });

  it("of hosts is that of a single server", () => {
    expect(compareWithHistory({ architecture: "single" }, HOSTS).history.namesHosts).toBeUndefined();
  });

  it("gives the figures with a backward row taken overnight, too", async () => {
    const write = (end: string) =>
      `start,end\n2025-01-10 10:00,2025-01-10 10:20\n2025-05-20 23:00,${end} 07:00\n2025-12-01 10:00,2025-12-01 10:30\n`;
    const { downtime, availability } = fitHistory(write("2025-05-21"));
    expect(downtime).toBe((20 + 480 + 30) * 60);
    expect(fitHistory(write("2025-05-20"))).toMatchObject({
      downtime: 50 * 60,
      ifOvernight: { rows: 1, downtime, availability: expect.closeTo(availability.mean, 12) },
    });
    expect(fitHistory(write("2025-05-18")).ifOvernight).toBeUndefined();
    expect(unwrap((await run("fit h.csv", { "h.csv": write("2025-05-20") })).stdout)).toContain(
      "with 8h 50m of downtime",
    );
  });
});

describe("an empty file", () => {
  const FILES = { "vms.csv": "name,vcpus,memory_gb\na,2,4\n", "e.csv": "", "e.yaml": "\uFEFF\r\n" };

  it.each([
    ["capacity vms.csv e.csv", "e.csv"],
    ["capacity vms.csv --quotes e.csv", "e.csv"],
    ["plan vms.csv --tiers e.csv", "e.csv"],
    ["capacity e.yaml", "e.yaml"],
    ["run e.yaml", "e.yaml"],
  ])("is the first problem of %s", async (args, file) => {
    const { code, stderr } = await run(args, FILES);
    expect([code, stderr.split(";")[0]]).toEqual([2, `${file}: is empty`]);
  });

  it("is named if the flags make up for it", async () => {
    const { code, stderr } = await run("run e.yaml --arch single", FILES);
    expect([code, stderr]).toEqual([0, "e.yaml is empty.\n"]);
  });
});

it("passes no table of faults whose platform ignores a stated time that would miss the RTO", {
  tags: "deep",
}, async () => {
  const { code, stdout } = await run("drill --platform etcd --fault all --json --rto 10s --detection 60s");
  const { verdict, warnings } = JSON.parse(stdout);
  expect([code, verdict]).toEqual([1, "inconclusive"]);
  expect(warnings).toContainEqual(expect.objectContaining({ field: "detection", code: "requirement-not-checked" }));
});

it("names the stated time between backups that the plan for a whole site shortens", { tags: "deep" }, async () => {
  const text = "name,vcpus,memory_gb,disk_gb\na,2,4,100\n";
  const { warnings } = planSiteRecovery(
    await parseCapacityFile(toFile(text)),
    { "objectives.rto": "5d", "objectives.rpo": "24h", "needs.backup.every": "7d" },
    { varyDefaults: false },
  );
  expect(warnings).toContainEqual(expect.objectContaining({ code: "replaced-input", field: "backup.every" }));
});

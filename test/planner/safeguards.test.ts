import { describe, expect, it } from "vitest";
import { simulate, solve } from "../../src/index.js";
import { formatBillOfMaterials } from "../../src/report/plan/billOfMaterialsText.js";
import { formatPlanDetails } from "../../src/report/plan/planDetailsText.js";
import { buildPlanReport } from "../../src/report/plan/planReport.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { cachedPlan } from "./planHelpers.js";
import {
  type ExportedCandidate,
  expectOneWriter,
  expectSafeguards,
  listExportedCandidates,
  runWithPartitions,
} from "./safeguardHelpers.js";

/** `cachedPlan` uses `environment: none`, which waives the safeguards by default. */
const REQUIRED = { "needs.safeguards.required": "true" };
const style = { color: false, width: 200 };
/** Own failure data, so that no environment is assumed. */
const FAILURES = "node: {failures: {hardware: {mtbf: 1y}}}\n";

/** A request for some architectures, with additional scenario keys and needs. */
const buildRequest = (architectures: string, scenario = "", needs = "", constraints = "maxNodes: 3"): string =>
  `${FAILURES}${scenario}\nneeds: {${needs ? `${needs}, ` : ""}constraints: {architectures: [${architectures}], repairContracts: [four-hour], ${constraints}}}`;

const findPair = (scenario = "", needs = ""): ExportedCandidate =>
  listExportedCandidates(buildRequest("active-passive", scenario, needs, "maxNodes: 2")).candidates[0]!;

describe("every stateful candidate is safe", () => {
  const requests = [
    ["by default", buildRequest("single, backup-and-restore, active-passive, quorum")],
    ["with an instant failover", buildRequest("active-passive", "detection: immediate\nfailover: immediate")],
    ["without a site for a witness", buildRequest("active-passive, quorum", "", "sites: {third: false}")],
    ["with shared spares", buildRequest("n+1, n+m", "", "services: [{count: 3}]", "maxNodes: 5")],
    ["across zones", buildRequest("active-passive, hot-standby", "", "objectives: {rto: {zone: 1h}}")],
    ["on a SAN", buildRequest("active-passive", "storage: {kind: san}")],
    ["with a quorum that is ignored", buildRequest("active-passive", "quorum: none")],
    ["with a primary that stops slowly", buildRequest("active-passive", "quorum: {witness: node, stop: 5min}")],
    [
      "with a network",
      buildRequest("active-passive, quorum", "network: {racks: [{name: l, nodes: 1}, {name: r, nodes: 1}]}"),
    ],
  ];
  /** Simulating partitions takes seconds for each request. */
  const simulated = sampleCases(requests.length, requests).map(([name]) => name);

  it.each(requests)("%s", { tags: "deep" }, (name, text) => {
    const { candidates } = listExportedCandidates(text);
    expect(candidates.length).toBeGreaterThan(0);
    for (const candidate of candidates) expectSafeguards(candidate);
    if (simulated.includes(name)) for (const candidate of candidates) expectOneWriter(candidate);
  });

  it("a pair without safeguards does have split brains in the same test", { tags: "deep" }, () => {
    expect(runWithPartitions(findPair("", "safeguards: {waive: [fencing]}").out).splitBrains).toBeGreaterThan(1);
  });
});

describe("safeguards", () => {
  it("add their list prices to the cost", () => {
    // The replica takes the place of the shared storage that a bare pair needs.
    const witness = 180;
    const terabyte = 80;
    // One copy on site, and one off site.
    const backup = 2 * 1.25 * 280;
    const sharedStorage = 3000;
    const bare = findPair("environment: none");
    expect(findPair().infrastructure - bare.infrastructure).toBeCloseTo(
      witness + 2 * terabyte + backup - sharedStorage,
      6,
    );
  });

  it("keep what the user wrote, and are not added twice", () => {
    const { out, safeguards } = findPair(
      "fencing: {action: 3s}\nquorum: {witness: node}\nstorage: {kind: nas}\nbackup: {every: 6h, success: 100%, in: off-site}",
    );
    expect(out).toMatchObject({
      fencing: { action: "3s" },
      quorum: { witness: "node" },
      storage: { kind: "nas" },
      backup: { every: "6h", success: "100%" },
    });
    expect(Object.keys(out).filter((key) => ["replication", "failover"].includes(key))).toEqual([]);
    expect(safeguards.included.map(({ added }) => added)).toEqual([false, false, false, false]);
  });

  it("give a pair with fencing a witness, unless a delay decides between its nodes", () => {
    expect(findPair("fencing: {action: 3s}").out.quorum).toHaveProperty("witness");
    expect(findPair("fencing: {delay: 9s}").out).toMatchObject({ quorum: { twoNode: true }, fencing: { delay: "9s" } });
  });

  it("put the storage into the failure domain of the nodes", () => {
    const sites = "nodes: 1\nsites: [{name: house, nodes: 1, destroys: true}]";
    expect(listExportedCandidates(buildRequest("single", sites)).candidates[0]!.out.storage).toHaveProperty(
      "in",
      "house",
    );
  });

  it("give three nodes an RTO compliance equal to the failover success rate", () => {
    const { out } = listExportedCandidates(buildRequest("active-passive", "objectives: {rto: 10min}")).candidates.find(
      ({ nodes }) => nodes === 3,
    )!;
    const options = { method: "crude", level: 0.999, precision: 0.001, maxEvents: 60_000, mttfEvents: 100 } as const;
    const { low, high } = simulate(JSON.stringify(out), {}, options).rto!.kept;
    expect(low).toBeGreaterThan(0.95);
    expect(high).toBeGreaterThan(0.975);
  });

  it("are not added to a stateless service", () => {
    const { out, safeguards } = findPair("state: stateless");
    expect(safeguards).toEqual({ required: false, included: [], waived: [] });
    expect(Object.keys(out).filter((key) => ["quorum", "replication", "backup", "needs"].includes(key))).toEqual([]);
  });

  it("are waived by environment: none, unless they are required", () => {
    expect(findPair("environment: None").safeguards.waived.map(({ name }) => name)).toEqual([
      "fencing",
      "storage",
      "backup",
    ]);
    expectSafeguards(findPair("environment: none", "safeguards: {required: true}"));
  });

  it("are listed as changes to an existing cluster", { tags: "deep" }, () => {
    const { options } = cachedPlan(buildRequest("single", "", "today: {architecture: single}"), REQUIRED);
    expect(options.find(({ is }) => is.includes("today"))!.changes).toEqual([
      "provide RAID storage, a daily backup and an off-site backup copy",
    ]);
  });
});

describe("a waived safeguard", () => {
  it("is left out, and its risk is named in every output", { tags: "deep" }, () => {
    const result = cachedPlan(buildRequest("active-passive", "", "", "maxNodes: 2"), {
      ...REQUIRED,
      "needs.safeguards.waive": "[witness, backup]",
    });
    const { scenario, safeguards, purchases } = result.recommendation!;
    expect(Object.keys(scenario).filter((key) => ["quorum", "replication", "backup"].includes(key))).toEqual([
      "replication",
    ]);
    expect(purchases.filter(({ item }) => ["witness", "backupStorage"].includes(item))).toEqual([]);
    expect(safeguards!.waived.map(({ name }) => name)).toEqual(["fencing", "backup"]);
    const outputs = [formatPlanDetails, formatPlanDetails, formatBillOfMaterials].map((format) =>
      format(result, style).replaceAll(/\s+/g, " "),
    );
    for (const text of [...outputs, JSON.stringify(buildPlanReport(result))]) {
      expect(text).toMatch(/(Includes|To hold the data): a sync replica/);
      for (const { risk } of safeguards!.waived) expect(text).toContain(risk);
    }
  });

  it("is suggested if a constraint rules out a witness", () => {
    const { recommendation, obstacle, unfit } = cachedPlan(
      buildRequest("quorum", "", "sites: {third: false}", "maxNodes: 2"),
      REQUIRED,
    );
    expect(recommendation).toBeNull();
    expect(unfit.find(({ architecture }) => architecture === "quorum")!.why).toContain("no site for a witness");
    expect(obstacle!.waiver).toMatchObject({ safeguard: "fencing", to: "quorum/2/four-hour" });
  });

  it("must be one that exists", async () => {
    const { code, stderr } = await runHasim(["plan", "--waive", "bakup"]);
    expect(code).toBe(2);
    expect(stderr).toMatch(/--waive.*backup/s);
  });
});

it("a restore that can fail is retried until it succeeds, which takes 1 / success attempts", () => {
  const hoursDown = (success: string): number => {
    const backup = `{declare: immediate, provision: immediate, restore: {exponential: 10h}, success: ${success}}`;
    const text = `architecture: backup-and-restore\nenvironment: none\ndetection: immediate\n${FAILURES}backup: ${backup}`;
    const down = solve(text).perService.unavailability.mean!;
    return (8766 * down) / (1 - down);
  };
  expect(hoursDown("80%") - hoursDown("100%")).toBeCloseTo((1 / 0.8 - 1) * 10, 4);
});

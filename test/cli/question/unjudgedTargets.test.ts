import { describe, expect, it } from "vitest";
import { capacity } from "../../../src/index.js";
import { splitQuestion } from "../../../src/scenario/question/splitQuestion.js";
import { sampleCases } from "../../sampling.js";
import { runHasim } from "../runCli.js";
import { TABLES } from "./questions.js";

const LOAD = "services: [{kind: stateless, demand: 900/s, capacityPerNode: 500/s}]";
const FOR_SITE = "survive: site, objectives: {rto: {node: 1h, site: 4h}, rpo: 1d}";
const SITE_FIELDS = ["needs.survive", "needs.objectives.rto.site"];
const POOL = "stack: {pools: {p: {hosts: 2}}, services: {vm: {pool: p}}}\ntables: {tiers: tiers.csv}";

const listUnjudgedFields = ({ warnings = [] }: { warnings?: readonly { code: string; field?: string }[] }) =>
  warnings.filter(({ code }) => code === "target-left-to-plan").map(({ field }) => field);

describe("the targets that capacity leaves to a plan", () => {
  it.each([
    [`needs: {${FOR_SITE}}`, SITE_FIELDS],
    ["needs: {survive: [region, ransomware]}", ["needs.survive"]],
    ["needs: {surviveRansomware: true}", ["needs.surviveRansomware"]],
    ["needs: {today: single, objectives: {rpo: {ransomware: 9d}}}", ["needs.objectives.rpo.ransomware"]],
    ["tables: {tiers: tiers.csv}", ["tables.tiers"]],
    ["needs: {survive: none, surviveRansomware: false, today: single}\nrecovery: {people: 3}", []],
    // These reach the job, which judges them or calls them inconclusive.
    [`architecture: n+1\nneeds: {${FOR_SITE}}`, []],
    ["needs: {objectives: {rto: {site: 4h}}}", []],
  ])("are found in %j", (text, fields) => {
    const { unjudgedTargets } = splitQuestion(text, "q.yaml", { job: "capacity", flags: {} });
    expect(unjudgedTargets.map(({ field }) => field)).toEqual(fields);
  });

  it.each(
    sampleCases(5, [
      ["a load", "q.yaml", `needs: {${FOR_SITE}, ${LOAD}}`, SITE_FIELDS],
      [
        "a history of load",
        "q.yaml load.csv --capacity-per-node 500/s --state stateless",
        `needs: {${FOR_SITE}}`,
        SITE_FIELDS,
      ],
      ["an inventory", "q.yaml", `needs: {${FOR_SITE}}\ntables: {inventory: vms.csv, quotes: quotes.csv}`, SITE_FIELDS],
      ["an inventory beside its tiers", "vms.csv quotes.csv tiers.csv", "", ["tables.tiers"]],
      ["a pool", "q.yaml", POOL, ["tables.tiers"]],
    ]),
  )(
    "are warnings in the JSON for %s, and leave the exit code at 0",
    { tags: "deep" },
    async (_, args, text, fields) => {
      const { code, stdout } = await runHasim(`capacity ${args} --json`.split(" "), { ...TABLES, "q.yaml": text });
      expect([code, listUnjudgedFields(JSON.parse(stdout))]).toEqual([0, fields]);
    },
  );

  it.each(sampleCases(2, ["capacity q.yaml", "capacity q.yaml --details"]))(
    "are named once by %s",
    { tags: "deep" },
    async (line) => {
      const { stdout, stderr } = await runHasim(line.split(" "), { "q.yaml": `needs: {${FOR_SITE}, ${LOAD}}` });
      expect(`${stdout}${stderr}`.match(/needs\.[\w.]*\w/g)).toEqual(SITE_FIELDS);
    },
  );

  it("are warnings in the library too", { tags: "deep" }, () => {
    expect(listUnjudgedFields(capacity(POOL))).toEqual(["tables.tiers"]);
  });

  it("do not include the site in the library, which judges it", { tags: "deep" }, () => {
    const result = capacity(`needs: {survive: site, objectives: {rto: 4h}, ${LOAD}}`);
    expect(result.assessment.targets).toContainEqual(expect.objectContaining({ lostPlace: "site", verdict: "missed" }));
    expect(listUnjudgedFields(result)).toEqual([]);
  });
});

import { describe, expect, it } from "vitest";
import { memoize } from "../../src/kernel/memoize.js";
import { formatComparisonAnswer } from "../../src/report/answer/comparisonAnswer.js";
import { formatPurchaseAnswer } from "../../src/report/answer/purchaseAnswer.js";
import { formatRecoveryAnswer } from "../../src/report/answer/recoveryAnswer.js";
import { formatRunAnswer } from "../../src/report/answer/runAnswer.js";
import { formatStackAnswer } from "../../src/report/answer/stackAnswer.js";
import { formatStackPlanAnswer } from "../../src/report/answer/stackPlanAnswer.js";
import { formatPurchaseDetails } from "../../src/report/capacity/purchaseDetails.js";
import { getChartAndReportBuilders } from "../../src/report/chartAndReportBuilders.js";
import { formatComparisonDetails } from "../../src/report/comparison/detailsText.js";
import { layOutReport } from "../../src/report/html/layOutReport.js";
import { formatRecoveryPlanDetails } from "../../src/report/recoveryPlan/recoveryPlanText.js";
import { formatRunResultDetails } from "../../src/report/run/detailsText.js";
import { formatServiceStackDetails } from "../../src/report/serviceStackOutput.js";
import { formatStackPlanDetails } from "../../src/report/stackPlan/stackPlanText.js";
import { runHasim } from "../cli/runCli.js";

const FILES = {
  "vms.csv": "Name,vCPUs,Memory GB,Disk GB,Tier\na,4,16,5440,1\nb,8,32,30000,2\n",
  "tiers.csv": "Tier,RTO\n1,4h\n2,30d\n",
  "rented.yaml": `downtimeCost: $1/h
objectives: {availability: 99.5%}
stack: {services: {api: {availability: 99%, outage: 1h}}}
needs: {upgrades: [{name: A better plan, price: $9000/y, replace: {api: {availability: 99.99%, outage: 1h}}}]}`,
  "pool.yaml": "stack: {pools: {hosts: {memory: 32GB}}, services: {app: {pool: hosts, count: 3, memory: 16GB}}}",
};

const unwrap = (text: string) => text.replace(/\s+/g, " ").trim();
const toText = (html: string) =>
  unwrap(
    html
      .replace(/<[^>]*>/g, " ")
      .replaceAll("&quot;", '"')
      .replaceAll("&#39;", "'"),
  );

const WRITERS = {
  result: [formatRunAnswer, formatRunResultDetails],
  stack: [formatStackAnswer, formatServiceStackDetails],
  comparison: [formatComparisonAnswer, formatComparisonDetails],
  capacity: [formatPurchaseAnswer, formatPurchaseDetails],
  poolCapacity: [formatPurchaseAnswer, formatPurchaseDetails],
  inventoryCapacity: [formatPurchaseAnswer, formatPurchaseDetails],
  recoveryPlan: [formatRecoveryAnswer, formatRecoveryPlanDetails],
  stackPlan: [formatStackPlanAnswer, formatStackPlanDetails],
};

const compute = memoize(async (command: string) => {
  const { stdout, stderr } = await runHasim([...command.split(" "), "--json"], FILES);
  expect(stderr).toBe("");
  return JSON.parse(stdout);
});

const COMPARE = "compare --arch single,n+2 --services 2";

describe("the answer, the details and the report", () => {
  // After each command: what its printed report and charts must say, and what they must not.
  it.each<[keyof typeof WRITERS, string, RegExp, RegExp?]>([
    ["result", "solve --arch n+2 --nodes 3 --mtbf 1y --availability 99%", /3-node n\+2/, /100% of the downtime/],
    ["stack", "run rented.yaml", /misses its availability target/],
    ["comparison", COMPARE, /hardware fails once in 34.5 years.*→ n\+2/, /n\+m/],
    ["capacity", "capacity --demand 900/s --capacity-per-node 600/s --availability 99.9%", /You need 3 nodes/],
    ["poolCapacity", "capacity pool.yaml", /Pool hosts needs/],
    ["inventoryCapacity", "capacity vms.csv --host cores=32,memory=1TB,price=$9000", /needed.*35,440 GiB of disk/],
    [
      "recoveryPlan",
      "plan vms.csv --tiers tiers.csv --recovery-place second-site",
      /[Ff]irewall and switch 1 .*tier 1: 4h/,
      /guess/,
    ],
    ["stackPlan", "plan rented.yaml", /Net cost/, /Payback|guess:/],
  ])(
    "of a %s open with the same conclusion: %s",
    { tags: "deep" },
    async (kind, command, said, unsaid = /undefined/) => {
      const result = await compute(command);
      const [answer, details] = WRITERS[kind].map((write) => write(result, { color: false, width: 80 }));
      const [opening] = answer!.split("\n\n");
      expect(details!.slice(0, opening!.length)).toBe(opening);
      const { report, charts } = getChartAndReportBuilders(kind);
      const html = layOutReport(report(result), new Map()).split(/<div class="conclusion[^>]*>|<details/)[1]!;
      const printed = toText(html) + JSON.stringify([...charts(result)]);
      // A report has no verdict in capitals, and names no flag.
      const conclusion = unwrap(opening!).replace(/^(PASS|FAIL): | \([^()]*--[^()]*\)/g, "");
      expect(printed.slice(0, conclusion.length)).toBe(conclusion);
      expect(printed).toMatch(said);
      expect(printed).not.toMatch(unsaid);
    },
  );
});

describe("a comparison", () => {
  it("keeps the architecture's own name in JSON", { tags: "deep" }, async () =>
    expect((await compute(COMPARE)).recommended).toBe("n+m"),
  );
});

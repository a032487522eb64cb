import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

const VMS = "name,vcpus,memory GiB,disk GB\na,2,8,100\nb,2,8,100\nc,2,8,100\nd,2,8,100\n";
const SUBJECTS = {
  tiers: {
    args: ["vms.csv", "--tiers", "t.csv"],
    toTable: (costs: string[]) => [
      "Tier,Match,RTO,Downtime cost",
      ...costs.map((cost, i) => `T${i},Name=${"abcd"[i]},4d,${cost}`),
    ],
  },
  applications: {
    args: ["t.csv"],
    toTable: (costs: string[]) => ["Application,Cost per hour", ...costs.map((cost, i) => `T${i},${cost}`)],
  },
};

describe.each(sampleCases(2, Object.entries(SUBJECTS), 1))(
  "the stated cost of downtime, beside a table of %s",
  (_, { args, toTable }) => {
    const run = (costs: string[]) =>
      runHasim(["plan", ...args, "--downtime-cost", "$5000/h", "--json"], {
        "vms.csv": VMS,
        "t.csv": toTable(costs).join("\n"),
      });

    it.each(
      sampleCases(3, [
        [["$100/h", "", "", "0"], [100, 2500, 2500, 0], false],
        [["", "", "", ""], [1250, 1250, 1250, 1250], false],
        [["$100/h", "$200/h", "$300/h", "0"], [100, 200, 300, 0], true],
      ]),
    )("is shared by the rows without one in %j", { tags: "deep" }, async (costs, perHour, isUnused) => {
      const { disasterRecovery, warnings } = JSON.parse((await run(costs)).stdout);
      const rows = disasterRecovery.portfolio.applications.toSorted((a, b) => a.name.localeCompare(b.name));
      expect(rows.map(({ downtimeCostPerHour }) => Math.round(downtimeCostPerHour))).toEqual(perHour);
      expect(warnings.some(({ field }) => field === "downtimeCost")).toBe(isUnused);
    });

    it("must have the currency of the table", async () => {
      expect((await run(["€100/h", "", "", ""])).code).toBe(2);
    });
  },
);

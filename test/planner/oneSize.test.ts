// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";

async function ask(args: string[], files = {}) {
  const { code, stdout, stderr } = await runHasim([...args, "--json"], files);
  expect(code, stderr).toBeLessThan(2);
  return { code, ...JSON.parse(stdout) };
}

/** Checks that a result has one count, one figure and one verdict. */
function expectOneAssessment({ code, purchase, assessment, pools }) {
  const chosen = purchase.sizes.find(({ hosts }) => hosts === purchase.hosts);
  expect(purchase.orders[0].totalHosts).toBe(purchase.hosts);
  expect([assessment.targets.every(({ verdict }) => verdict === "met"), code === 0]).toEqual([
    chosen.meetsTarget,
    chosen.meetsTarget,
  ]);
  // The assessment of a pool is that of its whole stack.
  if (pools) expect(pools[0].recommendation.hosts).toBe(purchase.hosts);
  else expect(assessment.downtimePerYear[assessment.scope] / chosen.downtimePerYear).toBeCloseTo(1, 2);
}

describe("a load, a pool and an inventory of the same demand", () => {
  const questions = fc.record({
    hosts: fc.integer({ min: 2, max: 6 }),
    ceiling: fc.constantFrom("100%", "80%"),
    // One lost host stops a whole load, but only its own VMs, so no target or price lies between their downtimes.
    goal: fc.constantFrom(["95%"], ["99.9%"], ["95%", "$1/h"], ["95%", "$20/min"], ["99.9%", "$1/h"]),
    more: fc.constantFrom([], ["--spares", "0"], ["--spares", "2"], ["--growth", "40%", "--horizon", "1y"]),
  });
  const sample = fc.sample(questions, { numRuns: 1 });
  it.each(sample)(
    "get the same size and one verdict for %j",
    async ({ hosts, ceiling, goal: [availability, cost], more }) => {
      const common = ["--max-utilization", ceiling, ...more];
      const goals = ["--availability", availability, ...(cost ? ["--downtime-cost", cost] : [])];
      // Many small VMs, so that they grow as smoothly as a load.
      const vms = 16 * hosts;
      const host = ["--host", "cores=16,memory=64GB,price=$8k", "--overcommit", "1", "--host-overhead", "0%"];
      const perVm = cost?.replace(/\d+/, (amount) => (Number(amount) / vms).toFixed(6));
      const service = {
        pool: "p",
        count: vms,
        cores: 1,
        memory: "1GiB",
        objectives: { availability },
        downtimeCost: perVm,
      };
      const files = {
        "vms.csv": `Name,Count,vCPUs,RAM GB\nvm,${vms},1,1`,
        "pool.yaml": JSON.stringify({
          stack: { pools: { p: { cores: 16, memory: "64GiB" } }, services: { vm: service } },
        }),
      };
      const load = ["--demand", `${100 * hosts}/s`, "--capacity-per-node", "100/s", "--host", "price=$8k"];
      const results = [
        await ask(["capacity", ...load, ...goals, ...common]),
        await ask(["capacity", "vms.csv", ...host, ...goals, ...common], files),
        await ask(["capacity", "pool.yaml", ...host, ...common], files),
      ];
      for (const result of results) expectOneAssessment(result);
      const sizes = results.map(({ purchase }) => [purchase.minimumHosts, purchase.hosts, purchase.orders[0].cost]);
      expect(sizes).toEqual([sizes[0], sizes[0], sizes[0]]);
    },
  );
});

it("counts the patching of nodes against a load's target", async () => {
  const result = await ask(
    "capacity --demand 400/s --capacity-per-node 100/s --availability 99.9% --spares 0 --max-utilization 100%".split(
      " ",
    ),
  );
  // Four nodes are each patched for an hour every 30 days, and the target allows 8.8 hours a year.
  expect(result.purchase.hosts).toBe(5);
  expect(result.purchase.sizes[0].maintenanceDowntimePerYear / 3600).toBeCloseTo((4 * 365.25) / 30, 1);
});

it("has the size and the price of a plan in the zones of a cloud", async () => {
  const question =
    "--demand 1600/s --capacity-per-node 500/s --availability 99.99% --prices cloud --state stateless".split(" ");
  const sized = await ask(["capacity", ...question, "--zones", "3"]);
  const planned = await ask(["plan", ...question]);
  expect([sized.purchase.hosts, sized.assessment.infrastructureCost]).toEqual([
    planned.recommendation.candidate.nodes,
    planned.assessment.infrastructureCost,
  ]);
  expect(sized.purchase.sizes.find(({ hosts }) => hosts === sized.purchase.hosts).costPerYear).toBeCloseTo(
    sized.assessment.infrastructureCost,
    6,
  );
});

// What people choose between: places, platforms and timeouts.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { sum } from "../../src/kernel/collections.js";
import { splitTotal } from "../../src/report/comparison/overviewGrid.js";
import { listShownDesigns } from "../../src/report/comparison/shownDesigns.js";
import { createTempFolder, runHasim } from "../cli/runCli.js";

const SHOP = "--prices cloud --state stateless --demand 400/s --peak 10 --capacity-per-node 500/s";

async function ask(command, files = {}, folder = createTempFolder()) {
  const { stdout, stderr, code } = await runHasim(command.split(" "), files, folder);
  expect(stdout, stderr).not.toBe("");
  return { text: stdout.replace(/\s+/g, " "), stdout, code };
}

const askJson = async (command, files, folder) => JSON.parse((await ask(`${command} --json`, files, folder)).stdout);
const listNames = ({ purchases }) => purchases.map(({ name }) => name);

describe("placements", () => {
  it("are those that somebody would build, each with the figures of its run", { tags: "deep" }, async () => {
    const comparison = await askJson("compare --zones 1,3 --regions 1,2 --downtime-cost $6000/h");
    expect(listNames(comparison)).toEqual(["1 zone", "3 zones", "2 regions"]);
    for (const [i, flags] of [
      "--zones 1",
      "--zones 3 --nodes 3",
      "--zones 3 --nodes 3 --recovery-strategy warm-standby",
    ].entries()) {
      const { cost } = await askJson(`run --arch active-passive --prices cloud --downtime-cost $6000/h ${flags}`);
      const { infrastructure, total } = comparison.purchases[i].cost;
      expect(infrastructure).toBe(cost.infrastructure);
      expect(total.low <= cost.total.high && cost.total.low <= total.high).toBe(true);
    }
  });

  it("carry the peak after the loss of a zone, with no server to spare", async () => {
    const { purchases } = await askJson(`compare --zones 1,2,3,4 ${SHOP}`);
    // 4000/s take 10 servers of 500/s at 80%.
    expect(purchases.map(({ nodes }) => nodes)).toEqual([11, 20, 15, 14]);
  });

  it("have a spare for each service of a lost zone", { tags: "deep" }, async () => {
    const { purchases } = await askJson("compare --arch n+1 --services 4 --zones 2,3");
    expect(purchases.map(({ nodes }) => nodes)).toEqual([8, 6]);
    expect(purchases.map(({ services }) => services)).toEqual([4, 4]);
  });

  it("give a stated strategy to the second region alone", { tags: "deep" }, async () => {
    const { purchases } = await askJson("compare --regions 1,2 --recovery-strategy pilot-light");
    expect(purchases.map(({ recovery }) => recovery.disasterRecovery.strategy)).toEqual(["restore", "pilot-light"]);
  });

  it("have a server in each place, and no target that nobody stated", { tags: "deep" }, async () => {
    const { purchases, results } = await askJson("compare --zones 1 --regions 1,2,3");
    expect(purchases.map(({ nodes, places }) => [nodes, places.standbyNodes])).toEqual([
      [2, undefined],
      [2, 1],
      [3, undefined],
    ]);
    expect(results.flatMap(({ objectives }) => objectives)).toEqual([]);
  });

  it("leave out one server in several zones", { tags: "deep" }, async () =>
    expect(listNames(await askJson("compare --arch single,active-passive --zones 1,3"))).toEqual([
      "single in 1 zone",
      "active-passive in 1 zone",
      "active-passive in 3 zones",
    ]),
  );

  it.each([
    ["--zones 1,x", "--zones"],
    ["--zones 3,3", "twice"],
    ["--peak 10", "--demand"],
    ["--zones 2,3 --arch single", "--arch"],
  ])("refuse %s", async (flags, message) => {
    const { code, stderr } = await runHasim(["compare", ...flags.split(" ")]);
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

it("platforms go by their names, and run the same work", { tags: "deep" }, async () => {
  const comparison = await askJson("compare --platform proxmox,hyper-v --nodes 6");
  expect(comparison.purchases).toMatchObject([
    { name: "proxmox", nodes: 6, services: 5 },
    { name: "hyper-v", nodes: 6, services: 5 },
  ]);
});

it("a stateless service on eight nodes is one service, and equal totals tie", { tags: "deep" }, async () => {
  const command = "compare --arch active-active,n+1 --nodes 8 --state stateless --prices cloud --downtime-cost $6000/h";
  const { unit, purchases } = await askJson(command);
  expect([unit.services, ...purchases.map(({ nodes }) => nodes)]).toEqual([1, 8, 8]);
  expect((await ask(command)).text).toContain("The totals of n+1 and active-active tie.");
});

it("one server with a pilot light does not fail over", { tags: "deep" }, async () => {
  const { recommended, results } = await askJson("compare --arch n+1,pilot-light --nodes 2");
  expect(recommended).toBe("n+1");
  expect(JSON.stringify(results[1].warnings)).not.toContain("--spares");
});

it("the parts of a total add up, and the CSV has the figures of the screen", { tags: "deep" }, async () => {
  const folder = createTempFolder();
  const files = { "s.yaml": "slaCredit: {fee: $10000/month, below: {99.99%: 10%}}" };
  const command = "compare s.yaml --arch active-passive,n+1 --services 8 --downtime-cost $6000/h --csv c.csv";
  const comparison = await askJson(command, files, folder);
  const csv = readFileSync(join(folder, "c.csv"), "utf8");
  for (const design of listShownDesigns(comparison)) {
    const { total, infrastructure } = design.purchase.cost;
    expect(splitTotal(design).every((part) => part > 0)).toBe(true);
    expect(sum(splitTotal(design))).toBeCloseTo(total.mean);
    expect(csv).toContain(`${design.name},${design.architecture},design.costPerYear,${infrastructure},`);
  }
});

describe("a timeout", () => {
  const SWEEP = "sweep --arch active-passive --vary detection=2s,20s";

  it("causes a failover with each pause that outlasts it", { tags: "deep" }, async () => {
    const { points } = await askJson(`${SWEEP} --stalls lasts=5s,every=7d`);
    expect(points.map(({ detector }) => detector)).toEqual([
      { timeToDetect: 2, falseFailovers: expect.closeTo(365.25 / 7) },
      { timeToDetect: 20, falseFailovers: 0 },
    ]);
  });

  it("decides no comparison without pauses", { tags: "deep" }, async () => {
    const describe = (time) => `architecture: active-passive\nnodes: 2\ndetection: ${time}`;
    const comparison = await askJson("compare a.yaml b.yaml", { "a.yaml": describe("2s"), "b.yaml": describe("20s") });
    expect(comparison.recommended).toBeNull();
    expect(comparison.purchases.map(({ detector }) => detector.timeToDetect)).toEqual([2, 20]);
  });

  it.each([
    ["--platform patroni --fault freeze --for 2s", "met"],
    ["--platform patroni --fault freeze --for 2m", "missed"],
    ["--platform patroni --fault freeze --for 2s --trials 50", "inconclusive"],
    ["--arch active-passive --detection 10s --fault freeze --for 2s --trials 100", "met"],
    ["--arch active-passive --detection 10s --fault freeze --for 2m --trials 100", "missed"],
    ["--arch n+1 --nodes 4 --safeguards false --fault hostLoss --trials 100", "missed"],
    ["--arch active-passive --safeguards false --fault kill --trials 100", "met"],
    ["--arch orchestrated --fault hostLoss --trials 100", "missed"],
    ["--arch active-active --fault hostLoss --trials 100", "missed"],
    ["--arch active-active --detection 10s --fault freeze --for 2s --trials 100", "met"],
    ["--arch single --fault hostLoss --trials 100", "met"],
    ["--arch single --recovery-strategy warm-standby --fault site --trials 100", "missed"],
  ])("is checked by drill %s", async (flags, verdict) => {
    const { stdout, code } = await runHasim(["drill", ...flags.split(" "), "--threshold", "failovers < 1%", "--json"]);
    expect([JSON.parse(stdout).verdict, code]).toEqual([verdict, verdict === "met" ? 0 : 1]);
  });
});

it("a standby alone is no target of a drill", { tags: "deep" }, async () => {
  const command = "drill --arch active-passive --zones 1 --prices cloud --recovery-strategy warm-standby --fault all";
  expect((await askJson(command)).verdict).toBeNull();
});

it("a trace draws the states that its log reports", { tags: "deep" }, async () => {
  const folder = createTempFolder();
  const { lanes, story } = await askJson("trace --arch active-passive --cause os --chart t.svg", {}, folder);
  const takeover = lanes.find(({ name }) => name === "node-2").spans.find(({ state }) => state === "takes over");
  expect(takeover.from).toBeCloseTo(story.find(({ what }) => what === "takeover").at);
  expect(readFileSync(join(folder, "t.svg"), "utf8")).toContain("taking over");
});

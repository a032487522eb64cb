import { describe, expect, it } from "vitest";
import { readRequest } from "../../cli/readRequest.js";
import { runHasim } from "../../cli/runCli.js";
import { assessLoss } from "./siteLossHelpers.js";

const DAY = 86_400;
const YEAR = 365.25 * DAY;
const SERVER = { architecture: "single", backup: { in: "on-and-off-site" } };
const NO_CLOUD = { needs: { constraints: { cloud: false } } };

const sumSteps = ({ steps }) => steps.reduce((sum, { seconds }) => sum + seconds, 0);
const runJson = async (line: string) => JSON.parse((await runHasim([...line.split(" "), "--json"])).stdout);
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

describe("a design without a prepared place", () => {
  it.each([
    ["rents servers", {}, "cloud", 3],
    ["rents them for a stateless service", { backup: undefined, state: "stateless" }, "cloud", 3],
    ["buys them if a cloud is ruled out", NO_CLOUD, "hardware", 30],
    ["buys them if that is the stated place", { recovery: { place: "new-hardware" } }, "hardware", 30],
    ["buys them if that is faster", { defaults: { "site.site.repair": "1d" } }, "hardware", 1],
    ["sets up another region in a cloud", { prices: "cloud" }, "region", 2],
    ["takes a stated time", { recovery: { leadTime: "10d" } }, undefined, 10],
  ])("%s", (_, fields, from, days) => {
    const { newServers } = assessLoss({ ...SERVER, ...fields });
    expect(newServers.from).toBe(from);
    expect(newServers.meanTime / DAY).toBeCloseTo(days);
  });

  it("is back 27 days sooner in a cloud than on new hardware", () => {
    const saved = sumSteps(assessLoss({ ...SERVER, ...NO_CLOUD })) - sumSteps(assessLoss(SERVER));
    expect(saved / DAY).toBeCloseTo(30 - 3);
  });

  it("cannot rent without a surviving copy", async () => {
    const price = async (flags: string) =>
      (
        await runJson(
          `run --arch single --safeguards false --backup-in on-site --downtime-cost $100/h --count-site-loss true${flags}`,
        )
      ).cost.siteLoss;
    expect(await price("")).toBe(await price(" --cloud false"));
  });
});

it.each(["restore", "pilot-light", "hot-standby"])("a lead time does not delay a prepared %s", (strategy) => {
  const findTime = (more: object) => assessLoss({ ...SERVER, recovery: { strategy, place: "cloud", ...more } });
  expect(findTime({ leadTime: "3d" }).recoveryTime).toBe(findTime({}).recoveryTime);
});

describe("the rate of a loss", () => {
  it.each([
    ["run --arch single --safeguards false", 50, false],
    ["run --arch single --safeguards false --prices cloud", 200, false],
    ["run --arch single --safeguards false --prices cloud --set recovery.regionLossEvery=1000y", 1000, true],
    ["run --arch single --safeguards false --prices cloud --set recovery.regionLossEvery=50y", 50, true],
    ["solve --arch single --safeguards false --site-loss-every 300y", 300, true],
    ["plan --prices cloud --site-loss-every 300y", 300, true],
  ])("in %s is once in %d years", async (line, years, isMtbfStated) => {
    expect((await readRequest(line)).scenario.siteLoss).toMatchObject({ mtbf: years * YEAR, isMtbfStated });
  });

  it("divides the price of one loss", { tags: "deep" }, async () => {
    const line = "run --arch single --safeguards --downtime-cost $100/h --data-loss-cost $0/h --count-site-loss true";
    const { cost, disasterRecovery } = await runJson(`${line} --site-loss-every 200y --new-servers-in 10d`);
    // The sampled mean is within 1% of the sum of the means of the steps.
    expect(cost.siteLoss / ((100 * sumSteps(disasterRecovery)) / 3600 / 200)).toBeCloseTo(1, 2);
    expect(disasterRecovery.isLossRateStated).toBe(true);
  });

  it.each(["200", "1/200y", "0y", "30d"])("cannot be %s", async (text) => {
    expect((await runHasim(["run", "--arch", "single", "--site-loss-every", text])).code).toBe(2);
  });
});

describe("a target for the site", () => {
  const RUN = "--arch single --safeguards false --backup-every 1d --survive site --rpo 30h";

  it.each([
    ["", "inconclusive"],
    [" --backup-in off-site", "met"],
    [" --backup-in on-site", "missed"],
    [" --set backup.copy.in=off-site", "met"],
    [" --set backup.copy.in=off-site --set backup.copy.every=7d", "inconclusive"],
    [" --recovery-strategy restore", "met"],
  ])("with a daily backup%s is %s", async (flags, verdict) => {
    const result = await runJson(`run ${RUN}${flags}`);
    expect(result.answer.verdict).toBe(verdict);
    expect(listCodes(result).includes("backup-place-unknown")).toBe(verdict === "inconclusive");
  });

  it.each([
    "drill --arch single --safeguards false --backup-every 1d --survive site",
    `drill ${RUN} --fault all`,
    "run --arch single --safeguards false --backup-every 1d --survive site",
  ])("is inconclusive in %s", { tags: "deep" }, async (line) => {
    expect((await runJson(line)).answer.verdict).toBe("inconclusive");
  });

  it("is inconclusive for today's setup, and met by the plan", { tags: "deep" }, async () => {
    const plan = await runJson("plan --today single --architectures single --backup-every 1d --rpo site=30h");
    expect(plan.currentSetup.verdict).toBe("inconclusive");
    expect(plan.currentSetup.unconfirmed).toEqual(["disasterRecovery"]);
    expect(plan.answer.rows.find(({ name }) => name === "Today").verdict).toBe("inconclusive");
    expect(plan.answer.verdict).toBe("met");
  });
});

it("a total says that it takes a backup without a place as off site", async () => {
  const line = "run --arch single --safeguards false --backup-every 1d --downtime-cost $100/h --count-site-loss true";
  const unplaced = await runJson(line);
  const placed = await runJson(`${line} --backup-in on-and-off-site`);
  expect(listCodes(unplaced)).toContain("assumed-backup-place");
  expect(listCodes(placed)).not.toContain("assumed-backup-place");
  expect(unplaced.cost.siteLoss).toBe(placed.cost.siteLoss);
});

it.each([
  ["own-hardware", 280],
  ["cloud", 600],
])("the off-site copy of a backup on %s costs $%d for each terabyte", (prices, perTerabyte) => {
  const findCost = (place: string) =>
    assessLoss({
      architecture: "single",
      prices,
      dataSize: "2TB",
      backup: { in: place, retention: "10d", dailyChange: "5%", reduction: "0%" },
    }).cost;
  // One full copy, and the changes of ten days.
  expect(findCost("on-and-off-site") - findCost("on-site")).toBeCloseTo(2 * (1 + 10 * 0.05) * perTerabyte);
});

describe("a backup without a place leaves only the lost site in doubt", () => {
  const PAIR = "--arch active-passive --safeguards false --backup-every 1d --rto node=5m,network=any,site=30d";
  const listOpenCauses = ({ failureTable }) =>
    failureTable.filter(({ verdict }) => verdict === "inconclusive").map(({ cause }) => cause);

  it("in a run", async () => {
    const result = await runJson(`run ${PAIR}`);
    expect(result.answer.targets.map(({ verdict }) => verdict)).toEqual(["met", "inconclusive"]);
    expect([result.answer.verdict, result.rto.verdict]).toEqual(["inconclusive", "inconclusive"]);
    expect(listOpenCauses(result)).toEqual(["site"]);
  });

  it("in the table of faults", { tags: "deep" }, async () => {
    expect(listOpenCauses(await runJson(`drill ${PAIR} --fault all`))).toEqual(["site"]);
  });
});

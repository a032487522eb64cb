// A stack of one service is that service, so both get the same verdicts and the same losses.
import { describe, expect, it } from "vitest";
import { readRequest } from "../cli/readRequest.js";
import { runHasim } from "../cli/runCli.js";

const SERVER = { architecture: "single", mtbf: "1y" };
const STATELESS = { ...SERVER, state: "stateless" };
const PRICE = { downtimeCost: "$20/min" };

const toStack = (app, shared = {}) => ({ stack: { services: { app } }, ...shared });
const toFiles = (scenario) => ({ "s.yaml": JSON.stringify(scenario) });
const ask = async (command, scenario, ...flags) =>
  JSON.parse((await runHasim([command, "s.yaml", ...flags, "--json"], toFiles(scenario))).stdout);

/** Plans only the recovery of a stack, which saves the search for its clusters. */
const planRecovery = async (stack, ...flags) =>
  (await ask("plan", stack, "--set", "needs.constraints.keep=all", ...flags)).disasterRecovery;

describe("the scope of a stack", () => {
  it.each([
    ["nothing that weighs downtime", toStack(SERVER), "cluster"],
    ["a price", toStack(SERVER, PRICE), "infrastructure"],
    ["an availability target", toStack(SERVER, { objectives: { availability: "99.9%" } }), "infrastructure"],
    ["a price for one service", toStack({ ...SERVER, ...PRICE }), "infrastructure"],
    ["a target for one service", toStack({ ...SERVER, objectives: { availability: "99.9%" } }), "infrastructure"],
    ["a price and a stated scope", toStack(SERVER, { ...PRICE, scope: "cluster" }), "cluster"],
    ["a price and only stated availabilities", toStack({ availability: "99.9%" }, PRICE), "cluster"],
  ])("with %s", async (_, scenario, scope) => {
    expect((await readRequest("run s.yaml", scenario)).scenario.environment.scope).toBe(scope);
  });

  it("gives run the verdict of a plan, and of the cluster by itself", { tags: "deep" }, async () => {
    // The server's own 6 hours a year are within the target. With its environment, it is down for over 7.
    const target = { objectives: { availability: "99.925%" } };
    const stack = toStack(STATELESS, target);
    expect((await ask("solve", stack)).assessment.targets[0].verdict).toBe("missed");
    expect((await ask("solve", { ...STATELESS, ...target })).assessment.targets[0].verdict).toBe("missed");
    expect((await ask("plan", stack)).today.meetsTargets).toBe(false);
  });
});

describe("the lost site of a stack", () => {
  const withBackup = (place) => ({ ...SERVER, backup: { every: "1d", in: place } });

  it.each([
    ["without a backup", SERVER, {}],
    ["without a cloud", STATELESS, { needs: { constraints: { cloud: false } } }],
    [
      "with a stated rate and a changed default",
      STATELESS,
      { needs: { siteLossEvery: "10y" }, defaults: { "recovery.newCloud": "20d" } },
    ],
    ["with a price of lost writes", withBackup("off-site"), { dataLossCost: "$90000/h" }],
    ["with its own price of lost writes", { ...withBackup("off-site"), dataLossCost: "$90000/h" }, {}],
    ["with its own value of data", { ...withBackup("on-site"), dataValue: "$9M" }, {}],
  ])("costs what that of the cluster does, %s", { tags: "deep" }, async (_, service, more) => {
    const shared = { ...PRICE, ...more };
    const { cost } = await ask("solve", { ...service, ...shared });
    const { portfolio } = await planRecovery(toStack(service, shared));
    expect(portfolio.today.expectedLossPerYear / cost.siteLoss).toBeCloseTo(1, 1);
  });

  it("loses the same data if a service without any is in front", { tags: "deep" }, async () => {
    const db = withBackup("on-site");
    const web = { ...STATELESS, dependsOn: ["db"] };
    const findLoss = async (services) =>
      (await planRecovery({ stack: { services }, ...PRICE })).portfolio.today.expectedLossPerYear;
    expect((await findLoss({ web, db })) / (await findLoss({ db }))).toBeCloseTo(1, 1);
  });

  it("needs no second link for a backup that is off site", { tags: "deep" }, async () => {
    const listItems = async (place) =>
      (await planRecovery(toStack(withBackup(place)), "--survive", "site")).purchases.map(({ item }) => item);
    expect(await listItems("on-site")).toContain("siteLine");
    expect(await listItems("off-site")).not.toContain("siteLine");
  });

  it.each([
    [[], true],
    [["--scope", "cluster"], false],
    [["--survive", "none"], false],
  ])("is named as left out of the losses of solve %j: %s", async (flags, isNamed) => {
    const { warnings } = await ask("solve", toStack(STATELESS, PRICE), ...flags);
    expect(warnings.some(({ code }) => code === "assumed-no-site-loss")).toBe(isNamed);
  });

  it.each([
    ["off-site", "met"],
    [undefined, "inconclusive"],
  ])("with backup.in %s has an RPO that is %s", async (place, verdict) => {
    const { assessment } = await ask("solve", toStack(withBackup(place)), "--rpo", "region=48h");
    expect(assessment.targets.map((target) => target.verdict)).toEqual([verdict]);
  });
});

describe.each([
  ["at the price of downtime", PRICE, 1200],
  ["at their own price", { ...PRICE, dataLossCost: "$3000/h" }, 3000],
])("the lost writes of a stack, %s,", (_, prices, perHour) => {
  const db = { ...SERVER, architecture: "backup-and-restore", backup: { every: "24h", takes: "2h" } };
  const stack = { stack: { services: { web: { availability: "99.99%", dependsOn: ["db"] }, db } }, ...prices };
  // Once a year, a restore loses half of the interval and the time that a backup takes.
  const expected = 14 * perHour;

  it("count in its total", async () => {
    expect((await ask("solve", stack)).cost.dataLoss / expected).toBeCloseTo(1, 1);
  });

  it("count in its plan", async () => {
    const kept = { ...stack, needs: { survive: "none", constraints: { keep: "all" } } };
    const { today } = await ask("plan", kept);
    expect((today.loss - (today.downtimePerYear / 60) * 20) / expected).toBeCloseTo(1, 1);
  });
});

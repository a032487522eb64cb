// @module-tag deep
import { expect, it } from "vitest";
import { planSiteRecovery, planStack } from "../../../src/index.js";
import { recoveryPlanResultSchema } from "../../../src/results/recoveryPlanResultSchema.js";
import { withAnswerKey } from "../../../src/results/shortAnswerSchema.js";
import { runHasim } from "../../cli/runCli.js";

const DB = { architecture: "single", dataSize: "4TB" };
const KEEP = { needs: { constraints: { keep: "all" } } };
/** The only change within the site is a standby, which keeps the search short. */
const UP_TO_A_PAIR = {
  needs: {
    constraints: { architectures: ["active-passive"], maxNodes: 2, repairContracts: ["four-hour"], settings: false },
  },
};
const SERVER = { stack: { services: { db: DB } }, ...UP_TO_A_PAIR };
const ask = (overrides, db: object = DB, more: object = UP_TO_A_PAIR) =>
  planSiteRecovery(
    { stack: { services: { db } }, ...more },
    { "needs.survive": "site", ...overrides },
    { varyDefaults: false },
  );

it("answers for a failed server and a lost site, alike in both formats", () => {
  const targets = { "objectives.rto": "{node: 1m, site: 4h}", "needs.survive": "site" };
  const result = planSiteRecovery(SERVER, targets);
  const { localChanges, disasterRecovery, overall } = result;
  expect(withAnswerKey(recoveryPlanResultSchema).parse(result)).toEqual(result);
  expect(localChanges.recommendation.targets).toMatchObject([{ objective: "rto", target: 60, met: true }]);
  expect(localChanges.recommendation.scenario.stack.services.db.nodes).toBe(2);
  expect(disasterRecovery.tiers).toMatchObject([{ rto: 4 * 3600, strategy: "pilot-light", verdict: "met" }]);
  // The recovery pays for the backups, once.
  expect(localChanges.recommendation.purchases.map(({ item }) => item)).not.toContain("backupStorage");
  expect(overall).toEqual({
    verdict: "met",
    costPerYear: localChanges.recommendation.extraCost + disasterRecovery.costPerYear,
  });
  expect(planStack(SERVER, targets)).toMatchObject({
    ...localChanges,
    disasterRecovery,
    overall,
  });
});

it("exports a stack that run confirms, in which the replica that is paid for replaces a dead server", async () => {
  const files = { "s.yaml": JSON.stringify(SERVER) };
  const flags = ["--survive", "site", "--rto", "4h", "--rpo", "15m", "--json"];
  const planned = await runHasim(["plan", "s.yaml", ...flags], files);
  const { recommendation } = JSON.parse(planned.stdout).localChanges;
  expect([planned.code, recommendation.extraCost]).toEqual([0, 0]);
  const run = await runHasim(["run", "best.yaml", "--json"], { "best.yaml": JSON.stringify(recommendation.scenario) });
  expect([run.code, JSON.parse(run.stdout).rto.verdict]).toEqual([0, "met"]);
});

it.each([
  ["node=1s,site=4h", "met"],
  ["node=4h,site=1m", "missed"],
])("exits with 1 if one half of %s is missed", async (rto, ofSite) => {
  const files = { "s.yaml": JSON.stringify({ stack: { services: { db: DB } }, ...KEEP }) };
  const { code, stdout } = await runHasim(["plan", "s.yaml", "--rto", rto, "--json"], files);
  const { overall, disasterRecovery } = JSON.parse(stdout);
  expect([code, overall.verdict, disasterRecovery.verdict]).toEqual([1, "missed", ofSite]);
});

it("holds no outage of a zone to the RTO for a node", () => {
  const sites = [{ name: "a", kind: "zone", mtbf: "1y", mttr: "3h" }];
  const db = { architecture: "single", state: "stateless", mtbf: "1y", mttr: "1min", in: ["a"] };
  const isMet = (rto) =>
    planStack({ stack: { sites, services: { db } }, ...KEEP }, { "objectives.rto": rto }).today.meetsTargets;
  expect([isMet("{node: 1h}"), isMet("1h")]).toEqual([true, false]);
});

it("holds both halves to one budget", () => {
  const targets = { "objectives.rto": "{node: 1m, site: 4h}", "needs.constraints.cloud": "false" };
  const needed = Math.ceil(ask(targets).overall.costPerYear);
  const [enough, short] = [needed, needed - 2].map((budget) => ask({ ...targets, "needs.budget": `$${budget}/y` }));
  expect([enough.overall.verdict, short.overall.verdict]).toEqual(["met", "missed"]);
  expect(short.overall.costPerYear).toBeLessThanOrEqual(needed - 2);
});

it("stays within a budget, names the one that meets the targets, and says that it writes no file", async () => {
  const files = { "s.yaml": JSON.stringify(SERVER) };
  const flags = ["--rto", "node=1m,site=4h", "--survive", "site", "--budget", "$1k/y", "--out", "best.yaml"];
  const { code, stdout, stderr } = await runHasim(["plan", "s.yaml", ...flags], files);
  expect(stdout).toMatch(
    /costs\s+nothing more.*A budget of \$[\d,]+ a year would meet.*your budget.*HA and DR for db/s,
  );
  expect([code, stderr]).toEqual([1, expect.stringContaining("best.yaml is not written")]);
});

it("never costs less for a tighter target", () => {
  const costs = ["{node: 48h, site: 48h}", "{node: 48h, site: 4h}", "{node: 1m, site: 4h}"].map(
    (rto) => ask({ "objectives.rto": rto }).overall.costPerYear,
  );
  expect(costs).toEqual(costs.toSorted((a, b) => a - b));
});

it("plans the recovery for the stack after its changes, and today's for today's", () => {
  const upgrades = [{ name: "Multi-AZ", price: "$100/y", replace: { db: { managed: "aws-rds-multi-az" } } }];
  const stack = { services: { db: { managed: "aws-rds" } } };
  const { localChanges, disasterRecovery, overall } = planSiteRecovery(
    { stack, needs: { survive: "zone", upgrades, constraints: { keep: "all" } } },
    { "objectives.rto": "{zone: 10m}" },
  );
  expect([localChanges.recommendation.changes, overall]).toEqual([["Multi-AZ"], { verdict: "met", costPerYear: 100 }]);
  expect([disasterRecovery.tiers[0].strategy, disasterRecovery.restoreOnly.tiers[0].verdict]).toEqual([
    "stretched",
    "missed",
  ]);
});

it.each([
  [{ ...DB, size: "m5.8xlarge" }, "cloud", "instance"],
  [{ ...DB, license: "$1000/core/y,cores=64" }, "own-hardware", "softwareLicence"],
])("pays as much for a standby as for its primary: %j", (db, prices, item) => {
  const { disasterRecovery } = ask({ "objectives.rto": "{site: 1h}" }, { ...db, runsTwice: true }, { ...KEEP, prices });
  const { costPerYear } = disasterRecovery.purchases.find((one) => one.item === item);
  // AWS lists m5.8xlarge at $1.536 an hour.
  expect(costPerYear / (item === "instance" ? 1.536 * 8766 : 64_000)).toBeCloseTo(1, 2);
});

it("takes the ransomware and the copies that a service states", () => {
  const attack = (db) =>
    ask({ "needs.survive": "ransomware", "objectives.rto": "{ransomware: 90d}" }, { ...DB, ...db }, KEEP)
      .disasterRecovery;
  const hidden = attack({ ransomware: { dwell: "200d", destroysBackups: "100%" } }).ransomware;
  expect(hidden.noCleanCopyToday).toBe(1);
  expect(hidden.immutableRetention).toBeGreaterThan(200 * 86_400);
  expect(attack({ ransomware: { contain: "100d" } }).verdict).toBe("missed");
  expect(attack({ backup: { immutable: { retention: "365d" } } }).ransomware).toMatchObject({
    changes: [],
    costPerYear: 0,
  });
});

it("misses an RPO after ransomware if one service of two hides it for longer", () => {
  const backup = { immutable: { retention: "365d" } };
  const services = { db: { ...DB, backup, ransomware: { dwell: "200d" } }, files: { ...DB, backup } };
  const targets = { "needs.survive": "ransomware", "objectives.rpo": "{ransomware: 150d}" };
  const { verdict, ransomware } = planSiteRecovery({ stack: { services }, ...KEEP }, targets, {
    varyDefaults: false,
  }).disasterRecovery;
  expect(verdict).toBe("missed");
  expect(ransomware.dataLoss).toBeGreaterThan(200 * 86_400);
});

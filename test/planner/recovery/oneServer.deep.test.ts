// @module-tag deep

import fc from "fast-check";
import { expect, it } from "vitest";
import { planSiteRecovery, stack } from "../../../src/index.js";
import { chooseRecommendation } from "../../../src/planner/clusterPlan.js";
import { summarizeDisasterRecovery } from "../../../src/study/siteLoss/summarizeRecovery.js";
import { runHasim } from "../../cli/runCli.js";
import { choosePlan } from "../../corpus/answerPlan.js";
import { sampleCases } from "../../sampling.js";
import { shippedCatalog } from "../../scenario/fixtures.js";
import { assessLoss } from "../../study/siteLoss/siteLossHelpers.js";
import { planSite } from "./recoveryHelpers.js";

const RPOS = ["1m", "1h", "7h", "24h", "30h", "9d"];
const RTOS = ["4h", "12h", "2d", "14d"];
const questions = fc.record({
  gigabytes: fc.integer({ min: 1, max: 100 }).map((n) => 100 * n),
  link: fc.constantFrom(undefined, "100Mbit/s", "300Mbit/s", "1Gbit/s"),
  days: fc.integer({ min: 7, max: 365 }),
  replica: fc.constantFrom("database", "vm", "disk"),
  isWeekly: fc.constantFrom(false, false, true),
  rto: fc.nat(RTOS.length - 2),
  rpo: fc.nat(RPOS.length - 2),
});

const toOverrides = ({ link, days, replica, isWeekly, rto, rpo }) => ({
  "needs.survive": "site",
  "objectives.rto": `{site: ${RTOS[rto]}}`,
  "objectives.rpo": `{site: ${RPOS[rpo]}}`,
  "backup.retention": `${days}d`,
  "recovery.replica": replica,
  "recovery.place": "cloud",
  ...(link && { "needs.data.link": link }),
  // Otherwise only the flags would get the second copy of the safeguards.
  "backup.in": isWeekly ? "on-site" : "off-site",
  ...(isWeekly && { "backup.copy": "{every: 7d, in: off-site}" }),
});

/** Each form returns its strategy, its times and the cost of its recovery with the backups; undefined if it misses a target. */
function askAsFlags(question) {
  const text = `dataSize: ${question.gigabytes}GB\nneeds: {constraints: {architectures: [single]}}`;
  const { chosen } = chooseRecommendation({
    text,
    fileName: "x.yaml",
    catalog: shippedCatalog,
    overrides: toOverrides(question),
  });
  if (!chosen) return undefined;
  const { strategy, recoveryTime, dataLoss } = summarizeDisasterRecovery(chosen.candidate);
  const bare = assessLoss({
    architecture: "single",
    dataSize: `${question.gigabytes}GB`,
    repairContract: chosen.candidate.repairContract,
  });
  return { strategy, recoveryTime, dataLoss, cost: chosen.candidate.infrastructure - bare.cost };
}

const summarize = ({ disasterRecovery: { verdict, tiers, costPerYear } }) =>
  verdict === "met" ? { ...tiers[0], cost: costPerYear } : undefined;

/** Today's stack pays for the link of its off-site backup, so its recovery does not buy that again. */
function askAsStack(question) {
  const scenario = { stack: { services: { db: { architecture: "single", dataSize: `${question.gigabytes}GB` } } } };
  const overrides = toOverrides(question);
  const planned = summarize(planSiteRecovery(scenario, overrides, { varyDefaults: false }));
  const ofToday = Object.fromEntries(Object.entries(overrides).filter(([key]) => /^(backup|needs\.data)\./.test(key)));
  const link = stack(scenario, ofToday).services.db.cost.lines.find(({ item }) => item === "siteLine for recovery");
  return planned && { ...planned, cost: planned.cost + (link?.costPerYear ?? 0) };
}

const askAsInventory = async (question) =>
  summarize(
    await planSite(
      `Name,vCPUs,Memory (GB),Disk (bytes)\ndb,64,256,${question.gigabytes * 1e9}`,
      undefined,
      toOverrides(question),
    ),
  );

it("one server gets the same recovery as flags, as a stack and as an inventory", async () => {
  await fc.assert(
    fc.asyncProperty(questions, async (question) => {
      const expected = askAsFlags(question);
      for (const other of [askAsStack(question), await askAsInventory(question)]) {
        expect(other?.strategy).toBe(expected?.strategy);
        for (const key of expected ? ["recoveryTime", "dataLoss", "cost"] : [])
          expect(Math.abs(other[key] / expected[key] - 1), key).toBeLessThan(0.1);
      }
    }),
    { numRuns: 1, endOnFailure: true },
  );
});

const ask = async (command: string) => JSON.parse((await runHasim([...command.split(" "), "--json"])).stdout);
const listCodes = ({ warnings }) => warnings.map(({ code }) => code);

it.each(
  sampleCases(6, [
    ["run --arch backup-and-restore --rto 6h --restore-rate 100MB/s", "assumed-restore-rate"],
    ["run --arch backup-and-restore --safeguards false --survive site --rpo 2d", "backup-place-unknown"],
    ["run --arch backup-and-restore --rto 24h --set backup.in=off-site", "assumed-link"],
    ["run --arch single --recovery-strategy pilot-light --replica-kind vm --write-rate 20MB/s", "replica-write-limit"],
    ["plan --arch single --survive site --rpo 1m --replica-kind vm", "replica-too-slow"],
    ["plan --arch single --survive site --rto 4h --failover-success 10%", "assumed-recovery-success"],
  ]),
)("%s says what it rests on", async (command, code) => {
  const result = await ask(command);
  expect(listCodes(result.recommendation ?? result)).toContain(code);
});

it("a waived backup is neither billed nor restored", async () => {
  const { purchases, scenario } = await choosePlan("plan --rto 7d --waive backup");
  expect(purchases.filter(({ item }) => item.startsWith("backup"))).toEqual([]);
  expect(assessLoss(scenario).dataLoss).toBeNull();
});

it("bills only the owned hosts that the recovery needs", async () => {
  const price = async (count) =>
    (
      await planSite(
        "Name,vCPUs,Memory (GB),Disk (GB)\ndb,32,256,900",
        undefined,
        {},
        { owned: `count=${count},cores=32,memory=512GB` },
      )
    ).disasterRecovery.costPerYear;
  expect(await price(20)).toBeCloseTo(await price(2), 6);
});

it("a dead server that is restored beyond a slow link loses what has not arrived", async () => {
  // With a repair that is faster than the restore, the service would wait for it instead.
  const { rpo } = await ask(
    "run --arch single --mttr 60d --recovery-place cloud --data-size 10TB --link 100Mbit/s --rpo 30h",
  );
  expect(rpo).toMatchObject({ verdict: "missed", causes: { storage: { longest: expect.closeTo(86400 + 40000, 3) } } });
});

it("a service of a stack keeps the lag that it states", () => {
  const db = { architecture: "single", recovery: { strategy: "pilot-light", place: "cloud", lag: "20min" } };
  const overrides = { "needs.survive": "site", "objectives.rpo": "{site: 10min}" };
  const { tiers } = planSiteRecovery(
    { stack: { services: { db } }, needs: { constraints: { keep: "all" } } },
    overrides,
    { varyDefaults: false },
  ).disasterRecovery;
  expect(tiers).toMatchObject([{ dataLoss: 1200, verdict: "missed" }]);
});

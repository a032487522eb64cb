// @module-tag deep
// A law that cannot fail guards nothing. These tests alter real answers, and expect the laws to notice.

import { beforeAll, expect, it } from "vitest";
import { createPlanner } from "../answerPlan.js";
import { type Answer, answerQuestion, answerSystem } from "../answerSystem.js";
import { checkBillTotal } from "./billTotal.js";
import { checkComparedDesigns } from "./comparedDesign.js";
import { checkExportedPlan } from "./exportedPlan.js";
import { formatViolation } from "./law.js";
import { checkLaxerTarget } from "./laxerTarget.js";
import { checkCloseCall } from "./planScreen.js";
import { checkStatedChoice } from "./statedChoice.js";
import { checkTickedFigures } from "./tickedFigures.js";
import { checkUnusedInputs } from "./unusedInput.js";

let lax: Answer;
let strict: Answer;

beforeAll(async () => {
  const series = [
    { subject: "plan --architectures single,active-passive", targets: [{ rto: 3600 }, { rto: 60 }], hasScreens: false },
  ];
  [lax, strict] = (await answerSystem({ name: "pair", series })).answers;
});

const alter = (answer, changes) => ({ ...answer, result: { ...answer.result, ...changes } });

const check = async (law, ...answers) => (await law({ answers })).map(formatViolation);

it("a laxer target that costs more or is not met prints both commands", async () => {
  expect(await check(checkLaxerTarget, lax, strict)).toEqual([]);
  const dearer = alter(lax, { cost: { total: { low: 1e6, high: 1e6 } } });
  for (const wrong of [dearer, { ...lax, isMet: false }]) {
    const [violation] = await check(checkLaxerTarget, wrong, strict);
    expect(violation.split("\n").slice(1)).toEqual([
      "npx hasim plan --architectures single,active-passive --rto 1h",
      "npx hasim plan --architectures single,active-passive --rto 1m",
    ]);
  }
});

it("a bill that lacks a line does not add up", async () => {
  expect(await check(checkBillTotal, lax)).toEqual([]);
  expect(await check(checkBillTotal, alter(lax, { purchases: lax.result.purchases.slice(1) }))).toHaveLength(1);
});

it("a comparison whose designs are dearer than their runs is found", async () => {
  const answer = await answerQuestion({ subject: "compare --arch single,active-passive", prices: "", targets: {} });
  expect(await check(checkComparedDesigns, answer)).toEqual([]);
  const results = answer.result.results.map((one) => ({ ...one, cost: { ...one.cost, infrastructure: 1e6 } }));
  expect((await check(checkComparedDesigns, alter(answer, { results })))[0]).toContain("the cost differs");
});

it("an export that is slower or dearer than its plan is not confirmed", async () => {
  const { scenario } = strict.result;
  expect(await check(checkExportedPlan, strict)).toEqual([]);
  const slower = await check(checkExportedPlan, alter(strict, { scenario: { ...scenario, detection: "2m" } }));
  expect(slower.join()).toMatch(/the run misses it.*The recoveryTime of the cause node/s);
  const dearer = alter(strict, { scenario: { ...scenario, prices: { like: "own-hardware", server: "$90k" } } });
  expect(await check(checkExportedPlan, dearer)).toEqual([expect.stringContaining("The plan costs")]);
});

it("a ✓ beside a time over the RTO of a plan is found, and so is a close call beside a sure option", async () => {
  const subject = "plan --arch active-passive --scope cluster --set failover.mean=30s --max-sites 1";
  const answer = await answerQuestion({ subject, prices: "", targets: { rto: 120 }, hasScreen: true });
  const { screen } = answer.result;
  const { comparison, recommendation } = screen.summary;
  const alterPlan = (changes) => alter(answer, { screen: { ...screen, summary: { ...screen.summary, ...changes } } });
  expect([...(await check(checkTickedFigures, answer)), ...(await check(checkCloseCall, answer))]).toEqual([]);

  const rows = comparison.rows.map((row) => ({ ...row, serverFailure: { ...row.serverFailure, recoveryTime: 120.5 } }));
  expect((await check(checkTickedFigures, alterPlan({ comparison: { ...comparison, rows } })))[0]).toContain("✓ 2m 1s");
  const closeCall = { verdict: "inconclusive", text: "" };
  expect(await check(checkCloseCall, alterPlan({ recommendation: { ...recommendation, closeCall } }))).toHaveLength(1);
});

it.each([
  ["compare --arch active-passive,quorum", { rto: 120 }, { rto: 5 }],
  ["drill --arch active-passive --fault all", { rto: 120 }, { rto: 5 }],
  ["run --arch single --scope cluster", { unavailability: 0.01 }, { unavailability: 1e-6 }],
  ["capacity --demand 2000/s --capacity-per-node 1000/s", { unavailability: 0.01 }, { unavailability: 1e-13 }],
  ["capacity scenarios/inventory/office.csv --quotes scenarios/inventory/storage-quotes.csv", { rto: 600 }, { rto: 5 }],
])("the ticks of %s do not hold for stricter targets", async (subject, targets, stricter) => {
  const answer = await answerQuestion({ subject, prices: "", targets });
  expect(await check(checkTickedFigures, answer)).toEqual([]);
  const question = { ...answer.question, targets: stricter };
  expect(await check(checkTickedFigures, { ...answer, question })).not.toEqual([]);
});

it("a tier that has a ✓ beside a time over its own RTO is found", async () => {
  const subject = "plan scenarios/inventory/office.csv --survive site";
  const answer = await answerQuestion({ subject, prices: "", targets: { rto: 86_400 } });
  expect(await check(checkTickedFigures, answer)).toEqual([]);
  const { disasterRecovery } = answer.result;
  const tiers = disasterRecovery.tiers.map((tier) => ({ ...tier, recoveryTime: 1.01 * tier.rto }));
  const late = alter(answer, { disasterRecovery: { ...disasterRecovery, tiers } });
  expect(await check(checkTickedFigures, late)).not.toEqual([]);
});

it("a plan whose figures change with a value that it chose prints both commands", async () => {
  const planner = createPlanner();
  expect(await checkStatedChoice({ answers: [strict], planner })).toEqual([]);
  const failureTable = strict.result.failureTable.map((row) => ({ ...row, recoveryTime: row.recoveryTime + 10 }));
  const [violation] = await checkStatedChoice({ answers: [alter(strict, { failureTable })], planner });
  expect(violation.commands).toEqual([strict.command, expect.stringContaining("--set")]);
});

it("a flag that is said to have no effect, and changes the bill, is found", async () => {
  const answer = await answerQuestion({ subject: "run --arch single --standby cold", prices: "", targets: {} });
  expect(await check(checkUnusedInputs, answer)).toEqual([]);
  const [violation] = await check(
    checkUnusedInputs,
    alter(answer, { cost: { ...answer.result.cost, infrastructure: 1e6 } }),
  );
  expect(violation.split("\n").slice(1)).toEqual([
    "npx hasim run --arch single --standby cold",
    "npx hasim run --arch single",
  ]);
});

// @module-tag deep
// A law that cannot fail guards nothing. These tests alter real answers, and expect the laws to notice.
import { beforeAll, expect, it } from "vitest";
import { skipVariedDefaults } from "../../cli/runCli.js";
import { type Answer, answerSystem } from "../answerSystem.js";
import { checkBillTotal } from "./billTotal.js";
import { checkExportedPlan } from "./exportedPlan.js";
import { formatViolation } from "./law.js";
import { checkLaxerTarget } from "./laxerTarget.js";

skipVariedDefaults();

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

it("an export that is slower or dearer than its plan is not confirmed", async () => {
  const { scenario } = strict.result;
  expect(await check(checkExportedPlan, strict)).toEqual([]);
  const slower = await check(checkExportedPlan, alter(strict, { scenario: { ...scenario, detection: "2m" } }));
  expect(slower.join()).toMatch(/the run misses it.*The recoveryTime of the cause node/s);
  const dearer = alter(strict, { scenario: { ...scenario, prices: { like: "own-hardware", server: "$90k" } } });
  expect(await check(checkExportedPlan, dearer)).toEqual([expect.stringContaining("The plan costs")]);
});

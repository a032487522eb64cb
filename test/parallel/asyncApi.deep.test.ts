// @module-tag deep

import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import * as hasim from "../../src/index.js";
import { createTempFolder } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

const file = (name: string) => readFileSync(`scenarios/${name}.yaml`, "utf8");
const pair = { architecture: "active-passive" };
const SHORT = { maxEvents: 50_000, mttfEvents: 1_000 };
const ENDLESS = { method: "crude", precision: 1e-6, maxEvents: 1e8 } as const;

it.each(
  sampleCases(7, [
    ["simulate", [pair, { nodes: "3" }, SHORT]],
    ["solve", [pair]],
    ["stack", [file("stack/web-and-database-tiers"), {}, SHORT]],
    ["compare", [[pair, { architecture: "single" }], {}, SHORT]],
    ["verify", [file("reference/L4"), ["7"], SHORT]],
    ["plan", [{ environment: "none", needs: { constraints: { architectures: ["single"] } } }]],
    ["drill", [{ drill: { platform: "etcd", fault: "kill" } }]],
  ] as const),
)("%sAsync returns the same result as the synchronous function", async (name, args) => {
  const awaited = Reflect.apply({ ...hasim }[`${name}Async`], null, args);
  expect(await awaited).toStrictEqual(Reflect.apply({ ...hasim }[name], null, args));
});

it("invalid input is rejected with all its problems", async () => {
  const wrong = { architecture: "n+9", nodes: -1 };
  const error = await hasim.simulateAsync(wrong).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(hasim.ScenarioError);
  expect(error.problems).toEqual(hasim.check(wrong));
  await expect(hasim.simulateAsync(pair, {}, {}, { workers: 0 })).rejects.toThrow("workers must be a whole number");
});

it("a call reports progress, can be aborted by a signal, and keeps its finished blocks", async () => {
  const ended = new AbortController();
  const keep = createTempFolder();
  const progress = (done: number) => done > 2_000 && ended.abort(new Error("enough"));
  await expect(hasim.simulateAsync(pair, {}, { ...ENDLESS, progress }, { signal: ended.signal, keep })).rejects.toThrow(
    "enough",
  );
  expect(readdirSync(keep, { recursive: true }).length).toBeGreaterThan(5);
});

it("goOn stops a run, which returns its partial result", async () => {
  const { replications, cut } = await hasim.simulateAsync(pair, {}, { ...ENDLESS, goOn: () => false });
  expect(cut).toBe(true);
  expect(replications).toBeLessThan(50_000);
});

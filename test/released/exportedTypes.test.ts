// @module-tag deep
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createTempFolder } from "../cli/runCli.js";
import { describeExports, listBrokenExports } from "./exportedTypes.mjs";

function describeSource(text: string) {
  const file = join(createTempFolder(), "index.d.ts");
  writeFileSync(file, text);
  return describeExports(file);
}

it("finds nested fields that are gone or retyped, optional ones too, and accepts additions", () => {
  const released = describeSource(`
    export interface Design { parts: Design[]; buys: { hours: number; nodes?: number; name: string } }
    export function run(options: { seed: string | number; runs: number }): Promise<{ rows: { cost: number; note?: string }[] }>;
    export const old: number;`);
  const current = describeSource(`
    export interface Design { parts: Design[]; buys: { name: number; added: number } }
    export function run(options: { seed: string; runs?: number }): Promise<{ rows: { cost: number | null; note: string }[] }>;`);
  expect(listBrokenExports(released, current).sort()).toEqual([
    "old is gone",
    "run()<0>.rows[].cost was number, is null | number",
    "run(0).seed was number | string, is string",
    "type Design.buys.hours is gone",
    "type Design.buys.name was string, is number",
    "type Design.buys.nodes is gone",
  ]);
});

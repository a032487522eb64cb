import { readFileSync } from "node:fs";
import type { PlatformName } from "../../src/platforms/registry.js";
import { parseValidScenario } from "../scenario/fixtures.js";

type Row = [system: string, setting: string, fault: string, lasts: string, detected: string, restored: string];

const rows = readFileSync(new URL("../fixtures/standbys.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .slice(1)
  .map((line) => line.split(",") as Row);
const rowName = (row: Row) => row.slice(0, 4).join();

/** The measured times of each setting and fault in the fixture, with the drill that reproduces them. */
export const STANDBY_MEASUREMENTS = [...new Set(rows.map(rowName))].map((name) => {
  const trials = rows.filter((row) => rowName(row) === name);
  const [system, setting, fault, lasts] = trials[0]!;
  const platform = system.split(" ")[0] as PlatformName;
  const yaml = setting.replaceAll(" ", ", ").replaceAll("=", ": ");
  const drill = parseValidScenario(`drill: {platform: ${platform}, fault: ${fault}, settings: {${yaml}}}`).drill!;
  const column = (at: number) => trials.flatMap((row) => (row[at] ? [Number(row[at])] : [])).sort((a, b) => a - b);
  return {
    measured: { system, setting, fault, ttd: column(4), ttr: column(5) },
    drill: { platform, fault: drill.fault, settings: drill.settings },
    lasts: lasts ? Number(lasts) : undefined,
  };
});

// @module-tag deep
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import { getPlatform, type PlatformName } from "../../src/platforms/registry.js";
import { getProtocol } from "./getProtocol.js";
import { sampleIncidentTimes } from "./goodnessOfFit.js";

/** Resolution of the measurements, in seconds. */
const RESOLUTION = 0.5;

const rows = readFileSync(new URL("../fixtures/loopback.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .slice(1)
  .map(
    (line) => line.split(",") as [system: string, setting: string, fault: FaultKind, until: string, seconds: string],
  );
const rowName = (row: (typeof rows)[number]) => row.slice(0, 4).join(", ");
const measured = [...new Set(rows.map(rowName))].map(
  (name) => [name, rows.filter((row) => rowName(row) === name)] as const,
);

/** Parses text such as "members=3 preVote=false" into the platform's settings. */
function parseSettings(platform: PlatformName, text: string): object {
  const pairs = text
    .split(" ")
    .filter((pair) => pair !== "")
    .map((pair) => pair.split("=") as [string, string]);
  const { shape } = getPlatform(platform).settings;
  const parsed = pairs.map(([name, value]) => {
    const plain = value === "false" ? false : Number(value);
    return [name, shape[name]!.parse(Number.isNaN(plain) ? value : plain)];
  });
  return { ...getProtocol(platform).defaults, ...Object.fromEntries(parsed) };
}

describe("failovers of real daemons on loopback", () => {
  it.each(measured)("%s", (_, trials) => {
    const [system, setting, fault, until] = trials[0]!;
    const platform = system.split(" ")[0] as PlatformName;
    const { ttd, ttr } = sampleIncidentTimes(getProtocol(platform).incident(parseSettings(platform, setting), fault));
    const predicted = until === "detected" ? ttd : ttr;
    const observed = trials.map((row) => Number(row[4]));
    expect(Math.min(...observed)).toBeGreaterThan(predicted[0]! - RESOLUTION);
    expect(Math.max(...observed)).toBeLessThan(predicted.at(-1)! + RESOLUTION);
    const center = mean(predicted);
    const spread = deviation(predicted);
    expect(Math.abs(mean(observed) - center)).toBeLessThan(RESOLUTION + (3 * spread) / Math.sqrt(observed.length));
  });
});

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

function deviation(values: readonly number[]): number {
  const center = mean(values);
  return Math.sqrt(mean(values.map((value) => (value - center) ** 2)));
}

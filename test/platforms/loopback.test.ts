import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { FaultKind } from "../../src/platforms/protocol.js";
import { type Platform, platformNamed } from "../../src/platforms/registry.js";
import { predict } from "./judge.js";
import { protocolOf } from "./protocolOf.js";

/** Resolution of the measurements, in seconds. */
const RESOLUTION = 0.5;

const rows = readFileSync(new URL("../fixtures/loopback.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .slice(1)
  .map(
    (line) => line.split(",") as [system: string, setting: string, fault: FaultKind, until: string, seconds: string],
  );
const nameOf = (row: (typeof rows)[number]) => row.slice(0, 4).join(", ");
const measured = [...new Set(rows.map(nameOf))].map(
  (name) => [name, rows.filter((row) => nameOf(row) === name)] as const,
);

/** Parses text such as "members=3 preVote=false" into the platform's settings. */
function settingsOf(platform: Platform, text: string): object {
  const given = text
    .split(" ")
    .filter((one) => one !== "")
    .map((one) => one.split("=") as [string, string]);
  const { shape } = platformNamed(platform).settings;
  const read = given.map(([name, value]) => {
    const plain = value === "false" ? false : Number(value);
    return [name, shape[name]!.parse(Number.isNaN(plain) ? value : plain)];
  });
  return { ...protocolOf(platform).defaults, ...Object.fromEntries(read) };
}

describe("failovers of real daemons on loopback", () => {
  it.each(measured)("%s", (_, trials) => {
    const [system, setting, fault, until] = trials[0]!;
    const platform = system.split(" ")[0] as Platform;
    const { ttd, ttr } = predict(protocolOf(platform).incident(settingsOf(platform, setting), fault));
    const predicted = until === "detected" ? ttd : ttr;
    const seen = trials.map((row) => Number(row[4]));
    expect(Math.min(...seen)).toBeGreaterThan(predicted[0]! - RESOLUTION);
    expect(Math.max(...seen)).toBeLessThan(predicted.at(-1)! + RESOLUTION);
    const [center, spread] = [mean(predicted), deviation(predicted)];
    expect(Math.abs(mean(seen) - center)).toBeLessThan(RESOLUTION + (3 * spread) / Math.sqrt(seen.length));
  });
});

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

function deviation(values: readonly number[]): number {
  const center = mean(values);
  return Math.sqrt(mean(values.map((value) => (value - center) ** 2)));
}

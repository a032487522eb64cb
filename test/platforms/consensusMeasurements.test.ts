// @module-tag deep
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { deriveRngKeyFromSeed } from "../../src/kernel/random/namedStreams.js";
import { clopperPearsonInterval } from "../../src/kernel/statistics/proportions/clopperPearson.js";
import type { FaultKind } from "../../src/platforms/platformFailoverModel.js";
import type { PlatformName } from "../../src/platforms/registry.js";
import { simulateFailoverIncident } from "../../src/solvers/simulation/drill/simulateFailoverIncident.js";
import { StepwiseSimulation } from "../../src/solvers/simulation/stepwiseSimulation.js";
import { parseValidScenario } from "../scenario/fixtures.js";
import { getProtocol } from "./getProtocol.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { mean } from "./shared/clients/clientIncidents.js";

const INCIDENTS = 1000;
/** Resolution of the measurements, in seconds. */
const RESOLUTION = 0.5;

const rows = readFileSync(new URL("../fixtures/voters.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .slice(1)
  .map((line) => {
    const [system, , setting, fault, lasts, until, seconds] = line.split(",");
    const yaml = setting.replaceAll(" ", ", ").replaceAll("=", ": ");
    const { settings } = parseValidScenario(`drill: {platform: ${system}, fault: ${fault}, settings: {${yaml}}}`)
      .drill!;
    const model = getProtocol(system as PlatformName).incident(
      settings,
      fault as FaultKind,
      lasts ? Number(lasts) : undefined,
    );
    return { system, setting, fault, lasts, until, model, trials: seconds.split(" ") };
  });

/**
 * Known mismatches in the goodness-of-fit test, which resolves 0.1 s. In all of them the daemon was slower than
 * predicted.
 */
const KNOWN_MISMATCHES: Readonly<Record<string, readonly string[]>> = {
  // By 0.15 s, with a write attempted every 0.1 s.
  "nats replicas=3, stop": ["p50", "p95"],
  "nats replicas=5, stop": ["p50", "p95", "later"],
  // By 0.2 s. The model assumes a round trip of 1 ms, and the machine was loaded.
  "rabbitmq pollInterval=2s, stop": ["p95", "later"],
  "rabbitmq pollInterval=5s, kill": ["later"],
  // By less than 1 s of 31 s, with hundreds of requests waiting.
  "vault performanceMultiplier=1 forwards=true, freeze": ["later"],
  "vault performanceMultiplier=5 forwards=true, freeze": ["later"],
};

describe("consensus daemons measured on loopback", () => {
  it.each(rows.filter(({ lasts }) => !lasts))(
    "$system $setting, $fault",
    ({ system, setting, fault, until, model, trials }) => {
      const metric = until === "detected" ? "ttd" : "ttr";
      const observed = trials.map(Number).sort((a, b) => a - b);
      const predicted = sampleIncidentTimes(model, INCIDENTS);
      const error = Math.sqrt(Math.max(variance(predicted[metric]), variance(observed)) / observed.length);
      expect(Math.abs(mean(observed) - mean(predicted[metric]))).toBeLessThan(RESOLUTION + 3 * error);
      const mismatches = findMismatches([
        { measured: { system, setting, fault, ttd: [], ttr: [], [metric]: observed }, predicted },
      ]);
      expect(
        mismatches.map(({ what }) => what.split(" ")[1]),
        JSON.stringify(mismatches),
      ).toEqual(KNOWN_MISMATCHES[`${system} ${setting}, ${fault}`] ?? []);
    },
  );

  it.each(rows.filter(({ lasts }) => lasts))(
    "$system $setting tolerates a freeze of $lasts s as often as measured",
    ({ model, trials }) => {
      const simulation = new StepwiseSimulation(model, deriveRngKeyFromSeed("short"));
      const kept = mean(
        Array.from({ length: INCIDENTS }, (_, i) => Number(simulateFailoverIncident(simulation, i).kept)),
      );
      const { low, high } = clopperPearsonInterval(
        trials.filter((trial) => trial.endsWith("k")).length,
        trials.length,
        0.99,
      );
      expect(kept).toBeGreaterThanOrEqual(low);
      expect(kept).toBeLessThanOrEqual(high);
    },
  );
});

function variance(values: readonly number[]): number {
  const center = mean(values);
  return mean(values.map((value) => (value - center) ** 2));
}

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { masterKey } from "../../src/kernel/random/streams.js";
import { clopperPearson } from "../../src/kernel/statistics/shares/clopperPearson.js";
import type { FaultKind } from "../../src/platforms/protocol.js";
import type { Platform } from "../../src/platforms/registry.js";
import { playIncident } from "../../src/solvers/simulation/drill/incident.js";
import { Simulation } from "../../src/solvers/simulation/simulation.js";
import { scenario } from "../scenario/catalogue.js";
import { misses, predict } from "./judge.js";
import { protocolOf } from "./protocolOf.js";
import { mean } from "./shared/clients/play.js";

const INCIDENTS = 1000;
/** Resolution of the measurements, in seconds. */
const RESOLUTION = 0.5;

const rows = readFileSync(new URL("../fixtures/voters.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .slice(1)
  .map((line) => {
    const [system, , setting, fault, lasts, until, seconds] = line.split(",");
    const given = setting.replaceAll(" ", ", ").replaceAll("=", ": ");
    const { settings } = scenario(`drill: {platform: ${system}, fault: ${fault}, settings: {${given}}}`).drill!;
    const model = protocolOf(system as Platform).incident(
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
const KNOWN: Readonly<Record<string, readonly string[]>> = {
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
      const figure = until === "detected" ? "ttd" : "ttr";
      const seen = trials.map(Number).sort((a, b) => a - b);
      const predicted = predict(model, INCIDENTS);
      const error = Math.sqrt(Math.max(variance(predicted[figure]), variance(seen)) / seen.length);
      expect(Math.abs(mean(seen) - mean(predicted[figure]))).toBeLessThan(RESOLUTION + 3 * error);
      const found = misses([{ measured: { system, setting, fault, ttd: [], ttr: [], [figure]: seen }, predicted }]);
      expect(
        found.map(({ what }) => what.split(" ")[1]),
        JSON.stringify(found),
      ).toEqual(KNOWN[`${system} ${setting}, ${fault}`] ?? []);
    },
  );

  it.each(rows.filter(({ lasts }) => lasts))(
    "$system $setting tolerates a freeze of $lasts s as often as measured",
    ({ model, trials }) => {
      const simulation = new Simulation(model, masterKey("short"));
      const kept = mean(Array.from({ length: INCIDENTS }, (_, i) => Number(playIncident(simulation, i).kept)));
      const { low, high } = clopperPearson(trials.filter((trial) => trial.endsWith("k")).length, trials.length, 0.99);
      expect(kept).toBeGreaterThanOrEqual(low);
      expect(kept).toBeLessThanOrEqual(high);
    },
  );
});

function variance(values: readonly number[]): number {
  const center = mean(values);
  return mean(values.map((value) => (value - center) ** 2));
}

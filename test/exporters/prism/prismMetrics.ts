import { expect } from "vitest";
import type { PrismExport } from "../../../src/exporters/prism/prismModel.js";
import type { Model } from "../../../src/kernel/stochasticModel.js";
import { computeExactMetrics } from "../../../src/metrics/fromMarkovChain.js";
import { parsePrismModel, parsePrismProperties } from "./prismParser.js";
import { buildPrismChain, evaluatePrismProperties } from "./prismSolver.js";

const HOUR = 3600;
const YEAR_HOURS = 8766;

/** Solves an exported model with the independent reader. */
export function solvePrismExport(text: PrismExport): Map<string, number> {
  if ("blockers" in text) throw new Error(text.blockers.join("; "));
  const model = parsePrismModel(text.model);
  return evaluatePrismProperties(buildPrismChain(model), parsePrismProperties(text.properties, model.names));
}

/** Metrics by property name. */
type Metrics = ReadonlyMap<string, number | null | undefined>;

/** Returns hasim's exact metrics, with times in hours, keyed by property name. */
export function computeHasimMetrics(model: Model, horizon: number, maxStates = 3000): Metrics {
  const { unavailability, degraded, served, outagesPerYear, mttf, mission, figures } = computeExactMetrics(
    model,
    horizon,
    {
      maxStates,
      insight: false,
      // The export replaces every other distribution with an exponential one, and says so.
      onlyMeans: true,
    },
  );
  return new Map([
    ["unavailability", unavailability.mean],
    ["degradedShare", degraded.mean],
    ["servedShare", served.mean],
    ["outagesPerHour", Number(outagesPerYear.mean) / YEAR_HOURS],
    ["missionDowntime", mission && Number(mission.downtime.mean) / HOUR],
    ["missionOutages", mission?.outages.mean],
    ["unreliability", mission?.unreliability.mean],
    ["mttf", mttf ? Number(mttf.mean) / HOUR : Number.POSITIVE_INFINITY],
    ["partitionedShare", figures.partitioned?.mean],
  ]);
}

export function expectSameMetrics(theirs: ReadonlyMap<string, number>, ours: Metrics, tolerance: number): void {
  for (const [name, value] of theirs) {
    const mine = ours.get(name) as number;
    if (value === mine) continue;
    expect(Math.abs(value / mine - 1), `${name}: ${value} from the text, ${mine} from hasim`).toBeLessThan(tolerance);
  }
}

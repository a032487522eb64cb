import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { quantileConfidenceRanks } from "../../src/kernel/statistics/durations/quantileRanks.js";
import { loadMeasurements, type Measurement } from "../platforms/goodnessOfFit.js";
import {
  MEASURED_COROSYNC,
  MEASURED_ETCD,
  MEASURED_HAPROXY,
  MEASURED_KEEPALIVED,
  MEASURED_PACEMAKER,
  MEASURED_PATRONI,
  MEASURED_SENTINEL,
  MEASURED_ZOOKEEPER,
  type MeasuredSystem,
} from "../platforms/measuredSystems.js";
import { STANDBY_MEASUREMENTS } from "../platforms/standbyMeasurements.js";
import { parseValidScenario } from "./fixtures.js";

const folder = new URL("../../scenarios/measured/", import.meta.url);
const files = readdirSync(folder).filter((name) => name.endsWith(".yaml"));
const toFileName = ({ system, setting, fault }: Measurement) =>
  `${[system, setting, fault].join("-").replaceAll("_", "-")}.yaml`;

/** Lists a system's measurements, each with its scenario file and the drill that the file must specify. */
function row<S>({ system, protocol, settings, faults }: MeasuredSystem<S>) {
  return loadMeasurements(system).map((measured) => ({
    file: toFileName(measured),
    measured,
    drill: { platform: protocol.name, settings: settings(measured.setting), fault: faults[measured.fault] },
  }));
}

const rows = [
  ...row(MEASURED_ETCD),
  ...row(MEASURED_SENTINEL),
  ...row(MEASURED_KEEPALIVED),
  ...row(MEASURED_COROSYNC),
  ...row(MEASURED_PACEMAKER),
  ...row(MEASURED_PATRONI),
  ...row(MEASURED_HAPROXY),
  ...row(MEASURED_ZOOKEEPER),
  ...STANDBY_MEASUREMENTS.filter(({ measured }) => measured.ttr.length >= 20).map((one) => ({
    ...one,
    file: toFileName(one.measured).toLowerCase().replace(/[ =]/g, "-"),
  })),
];

const FIGURES = { timeToDetect: "ttd", timeToRecover: "ttr" } as const;

/** Returns the 99% order-statistic confidence interval of each quantile, widened by 0.1 s and 5%. */
function expectations(measured: Measurement) {
  return Object.entries(FIGURES).flatMap(([figure, column]) => {
    const seen = measured[column];
    return [0.05, 0.5, 0.95].flatMap((q) => {
      if (seen.length === 0) return [];
      const { low, high } = quantileConfidenceRanks(seen.length, q, 0.99);
      return {
        figure: `${figure}.p${100 * q}`,
        least: low < 1 ? 0 : Math.max(0, seen[low - 1] * 0.95 - 0.1),
        greatest: high > seen.length ? Number.POSITIVE_INFINITY : seen[high - 1] * 1.05 + 0.1,
      };
    });
  });
}

it("there is exactly one file for each setting and fault that was measured 20 times", () => {
  expect(rows.length).toBeGreaterThanOrEqual(19);
  expect(rows.map(({ file }) => file).sort()).toEqual([...files].sort());
});

describe.each(rows)("$file", ({ file, measured, drill }) => {
  const read = parseValidScenario(readFileSync(new URL(file, folder), "utf8"));

  it("specifies the measured settings and fault", () => {
    expect(read.drill).toMatchObject(drill);
    // The measurements cover only the servers; no client was involved.
    const own = (settings: object) => Object.keys(settings).filter((name) => name !== "clients");
    expect(own(read.drill?.settings ?? {}).sort()).toEqual(own(drill.settings as object).sort());
  });

  it("expects the measured values to the millisecond, and names its source", () => {
    const expected = expectations(measured);
    expect(read.expect.map(({ figure }) => figure)).toEqual(expected.map(({ figure }) => figure));
    for (const [i, { least: min, greatest }] of expected.entries()) {
      const [low, high] = read.expect[i].between ?? [Number.NaN, Number.NaN];
      expect(Math.abs(low - min)).toBeLessThanOrEqual(0.001);
      if (greatest === Number.POSITIVE_INFINITY) expect(high).toBe(greatest);
      else expect(Math.abs(high - greatest)).toBeLessThanOrEqual(0.001);
      expect(read.expect[i].source).toMatch(/ - \d+ trials$/);
    }
  });
});

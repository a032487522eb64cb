import { expect, it } from "vitest";
import { getProtocol } from "./getProtocol.js";
import { findMismatches, sampleIncidentTimes } from "./goodnessOfFit.js";
import { STANDBY_MEASUREMENTS } from "./standbyMeasurements.js";

it("each setting and fault has at least 8 trials", () => {
  expect(STANDBY_MEASUREMENTS.filter(({ measured }) => measured.ttr.length < 8)).toEqual([]);
});

it.each([...new Set(STANDBY_MEASUREMENTS.map(({ measured }) => measured.system))])("%s matches its model", (system) => {
  const comparisons = STANDBY_MEASUREMENTS.filter(({ measured }) => measured.system === system).map(
    ({ measured, drill, lasts }) => ({
      measured,
      predicted: sampleIncidentTimes(getProtocol(drill.platform).incident(drill.settings, drill.fault, lasts), 1000),
    }),
  );
  expect(findMismatches(comparisons)).toEqual([]);
});

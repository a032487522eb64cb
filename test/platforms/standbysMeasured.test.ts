import { expect, it } from "vitest";
import { misses, predict } from "./judge.js";
import { protocolOf } from "./protocolOf.js";
import { series } from "./standbysMeasured.js";

it("each setting and fault has at least 8 trials", () => {
  expect(series.filter(({ measured }) => measured.ttr.length < 8)).toEqual([]);
});

it.each([...new Set(series.map(({ measured }) => measured.system))])("%s matches its model", (system) => {
  const judged = series
    .filter(({ measured }) => measured.system === system)
    .map(({ measured, drill, lasts }) => ({
      measured,
      predicted: predict(protocolOf(drill.platform).incident(drill.settings, drill.fault, lasts), 1000),
    }));
  expect(misses(judged)).toEqual([]);
});

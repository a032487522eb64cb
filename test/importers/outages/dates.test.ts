import fc from "fast-check";
import { expect, it } from "vitest";
import { parseDurationCell } from "../../../src/importers/outages/parseDurationCell.js";
import { formatIsoTimestamp } from "../../../src/input/dates/calendar.js";
import { inferDateOrders, parseDateTimeAnyOrder, toUnixSeconds } from "../../../src/input/dates/parseDateTime.js";

it("agrees with the JavaScript Date calendar", () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 4e9 }), (seconds) => {
      const date = new Date(1000 * seconds);
      expect(formatIsoTimestamp(seconds)).toBe(date.toISOString().replace(".000", ""));
      for (const text of [date.toISOString(), date.toUTCString()])
        expect(toUnixSeconds(parseDateTimeAnyOrder(text)!)).toBe(seconds);
    }),
    { numRuns: 500 },
  );
});

it.each([
  ...["2024-03-19T19:35:00+05:30", "2024-03-19 06:05:00-08", "2024/3/19 14:05", "20240319T140500Z", "19.3.24 14.05"],
  ...["19. März 2024, 15:05 MEZ", "3/19/2024 2:05 PM", "March 19th, 2024 at 7:05 a.m. PDT", "19-Mar-24 14:05"],
  ...["Tue Mar 19 14:05:00 UTC 2024", "19/Mar/2024:14:05:00 +0000", "mardi 19 mars 2024 14h05", "14:05 19/03/2024"],
  ...["Tue Mar 19 2024 15:05:00 GMT+0100 (Central European Standard Time)", "2024年3月19日 14:05"],
  ...["19 de marzo de 2024 14:05", "1710857100", "1710857100000", "45370.586805556", "2024-03-19 16:05 UTC+2"],
])("parses %s", (text) =>
  expect(formatIsoTimestamp(toUnixSeconds(parseDateTimeAnyOrder(text)!))).toBe("2024-03-19T14:05:00Z"),
);

it.each([
  "2023-02-29",
  "2024-01-01 25:00",
  "March 19",
  "Jan 6-12",
  "Jan 6–12, 2022",
  "192.0.2.1",
  "15 hrs, 38 mins",
  "42",
])("rejects %s as a date", (text) => expect(parseDateTimeAnyOrder(text)).toBeUndefined());

it.each([
  [["01/02/2024", "13/02/2024"], ["dmy"]],
  [["01/02/2024", "02/13/2024"], ["mdy"]],
  [
    ["01/02/2024", "2024-02-13"],
    ["dmy", "mdy"],
  ],
  [["01.02.2024"], ["dmy"]],
  [["24-02-13"], ["dmy", "ymd"]],
])("infers the date order of %j", (texts, orders) => expect(inferDateOrders(texts)).toEqual(orders));

it.each([
  "1 hrs, 30 mins",
  "~1.5 hours",
  "1:30",
  "01:30:00",
  "0 days 01:30:00",
  "PT1H30M",
  "1 Std. 30 Min.",
  "90+ min",
])("parses the duration %s", (text) => expect(parseDurationCell(text)).toBe(5400));

import { describe, expect, it } from "vitest";
import { parseValidScenario } from "./fixtures.js";

const perHour = (staff: string) =>
  3600 *
  parseValidScenario(`architecture: single\ndowntimeCost: {staff: {people: 25, idle: 60%, ${staff}}}`).downtimeCost!
    .perSecond;

/** 52 weeks of 40 h, as a fraction of all hours in a year. */
const WORKED = 2080 / 8766;

describe("the cost of staff who are idle during an outage", () => {
  it.each([
    ["each: $28.85/h", 25 * 28.85 * 0.6 * WORKED],
    ["each: $230.8/d", 25 * 28.85 * 0.6 * WORKED],
    ["each: $60000/y", (25 * 60_000 * 0.6) / 8766],
    ["each: $5000/month", (25 * 60_000 * 0.6) / 8766],
    // Staffed around the clock.
    ["each: $28.85/h, hours: 24, days: 7", 25 * 28.85 * 0.6],
    ["each: $28.85/h, hours: 12, days: 7", (25 * 28.85 * 0.6) / 2],
  ])("%s", (staff, costs) => expect(perHour(staff)).toBeCloseTo(costs, 9));
});

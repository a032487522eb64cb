import { expect, it } from "vitest";
import { stack } from "../../../src/index.js";

const services = (outage: string, other: string) =>
  `stack: {services: {a: {availability: 99.9%, outage: ${outage}, dependsOn: [b]}, b: {availability: 99%, outage: ${other}}}}`;
const perYear = (hours: number) => 8766 / hours;

// Outages of a and of b start while the other is up: A₂(1 − A₁)/d₁ + A₁(1 − A₂)/d₂.
it.each([
  ["a million years beside an hour", services("1000000y", "1h"), perYear(1) * 0.999 * 0.01],
  ["a million years beside a millisecond", services("1000000y", "1ms"), perYear(1 / 3.6e6) * 0.999 * 0.01],
])("outages of %s have the correct steady state, whatever a simulation can observe", (_, text, outages) => {
  const { unavailability, outagesPerYear } = stack(text);
  expect(unavailability.mean).toBeCloseTo(1 - 0.999 * 0.99, 12);
  expect(outagesPerYear.mean! / outages).toBeCloseTo(1, 8);
});

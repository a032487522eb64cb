import { expect, test } from "vitest";
import { cachedPlan } from "../planHelpers.js";

/** One stateless server that is repaired in exactly an hour. */
const server = (rto: string) => `state: stateless
detection: 0s
mttr: {deterministic: 1h}
node: {failures: {hardware: {mtbf: 2y}, process: {class: application, mtbf: 2y, mttr: {deterministic: 60s}}}}
needs: {objectives: {rto: ${rto}}, constraints: {architectures: [single], maxNodes: 1}}`;

test("a plan checks each disruption class against its own RTO", () => {
  const { recommendation } = cachedPlan(server("{node: 2h, application: 2min}"));
  expect(recommendation!.reasons.join()).toMatch(/RTO of 2m for application.*RTO of 2h for node/s);
});

test("says which class to relax, and by how much", () => {
  const { recommendation, obstacle } = cachedPlan(server("{node: 30min, application: 2min}"));
  expect(recommendation).toBeNull();
  const [nearest] = obstacle!.relaxations;
  expect(nearest).toMatchObject({ objective: "rto", of: "node" });
  expect(nearest!.value / 3600).toBeCloseTo(1, 1);
});

test("a target for a class that no candidate models is not met", () => {
  const hardware = server("{node: 2h, application: 2h}").replace(/, process: {.*?}}/, "");
  const { recommendation, obstacle } = cachedPlan(hardware);
  expect(recommendation).toBeNull();
  expect(obstacle!.text).toMatch(/RTO for application failures cannot be evaluated, because the scenario has no /);
});

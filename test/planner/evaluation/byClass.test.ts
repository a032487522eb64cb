import { expect, test } from "vitest";
import { planOf } from "../ask.js";

/** One stateless server that is mended in exactly an hour. */
const server = (rto: string) => `state: stateless
detection: 0s
repair: {deterministic: 1h}
node: {failures: {hardware: {life: 2y}, process: {class: application, life: 2y, repair: {deterministic: 60s}}}}
needs: {objectives: {rto: ${rto}}, constraints: {architectures: [single], maxNodes: 1}}`;

test("a plan holds each class of disruption to its own time", () => {
  const { recommendation } = planOf(server("{node: 2h, application: 2min}"));
  expect(recommendation!.reasons.join()).toMatch(/RTO of 2 min for application.*RTO of 2 h for node/s);
});

test("and says which of them has to give, and how far", () => {
  const { recommendation, obstacle } = planOf(server("{node: 30min, application: 2min}"));
  expect(recommendation).toBeNull();
  const [nearest] = obstacle!.relaxations;
  expect(nearest).toMatchObject({ objective: "rto", of: "node" });
  expect(nearest!.value / 3600).toBeCloseTo(1, 1);
});

test("what cannot happen to any candidate is not met by one", () => {
  const hardware = server("{node: 2h, application: 2h}").replace(/, process: {.*?}}/, "");
  const { recommendation, obstacle } = planOf(hardware);
  expect(recommendation).toBeNull();
  expect(obstacle!.text).toMatch(/RTO of application cannot be judged: nothing of that class/);
});

test("who names a deletion is held to it, though the file has none", { tags: "deep" }, () => {
  const data =
    "needs: {objectives: {rpo: {corruption: 1h}}, constraints: {architectures: [active-passive], maxNodes: 2}}";
  // A pair has the deletion in both copies: what is gone back to is a backup, and a daily one is too old.
  expect(planOf(data).recommendation?.candidate.settings).toMatch(/logs shipped|snapshot/);
  expect(planOf(data.replace("1h", "2d")).recommendation?.candidate.settings).toBeNull();
});

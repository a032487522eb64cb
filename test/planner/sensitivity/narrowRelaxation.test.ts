import { expect, test } from "vitest";
import { toText } from "../../../src/input/format/messages/message.js";
import { listRelaxationsWithFlags } from "../../../src/report/plan/planText.js";
import { cachedPlan, chooseCandidate } from "../planHelpers.js";

/** One stateless server that is repaired in exactly an hour, and whose process restarts in a minute. */
const SERVER = `state: stateless
detection: 0s
mttr: {deterministic: 1h}
node: {failures: {hardware: {mtbf: 2y}, process: {class: application, mtbf: 2y, mttr: {deterministic: 60s}}}}
needs: {constraints: {architectures: [single], maxNodes: 1}}`;

/** Returns the nearest way out of a question, after checking that a plan with its flags chooses what it says. */
function findWayOut(text: string, overrides: Record<string, string>) {
  const plan = cachedPlan(text, overrides);
  const relaxation = plan.obstacle!.relaxations[0]!;
  const { targets, to } = relaxation.narrowed!;
  const pasted = Object.fromEntries(targets.map(({ objective, notation }) => [`objectives.${objective}`, notation]));
  expect(chooseCandidate(text, { ...overrides, ...pasted }).recommendation?.candidate.id).toBe(to);
  expect(toText(listRelaxationsWithFlags(plan)[0]!)).toContain(`--${targets[0]!.objective} ${targets[0]!.notation}`);
  return { ...relaxation, byClass: targets[0]!.byClass };
}

test("a cause that meets the RTO keeps it, and the released keys still relax every cause", () => {
  const { byClass, of, value } = findWayOut(SERVER, { "objectives.rto": "5m" });
  expect(byClass).toEqual({ application: 300, node: value });
  expect(of).toBeUndefined();
  expect(value / 3600).toBeCloseTo(1, 1);
});

test("each cause that misses gets the time that it needs", () => {
  const { byClass } = findWayOut(SERVER, { "objectives.rto": "10s" });
  const alone = cachedPlan(SERVER, { "objectives.rto": "application=10s" }).obstacle!.relaxations[0]!;
  expect(Number(byClass.application) / alone.value).toBeCloseTo(1, 1);
  expect(Number(byClass.node) / 3600).toBeCloseTo(1, 1);
});

test("nothing is narrowed if every cause needs the relaxed time", () => {
  const { obstacle } = cachedPlan(SERVER.replace("60s", "1h"), { "objectives.rto": "5m" });
  expect(obstacle!.relaxations[0]).not.toHaveProperty("narrowed");
});

test("only the RPO for corruption is relaxed if ransomware defeats it", { tags: "deep" }, () => {
  const overrides = { "objectives.rpo": "1h", "needs.surviveRansomware": "true" };
  const { byClass, value } = findWayOut("{needs: {constraints: {architectures: [single]}}}", overrides);
  expect(byClass).toMatchObject({ application: 3600, corruption: value });
});

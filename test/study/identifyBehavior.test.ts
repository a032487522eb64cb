import { expect, it } from "vitest";
import { identifyBehavior } from "../../src/study/design/identifyBehavior.js";
import { parseScenarioOrThrow } from "../../src/web/engine/parseScenarioText.js";

const identify = (line = "") =>
  identifyBehavior(parseScenarioOrThrow(`architecture: n+1\nscope: cluster\n${line}\n`).scenario);

it.each(["downtimeCost: $2000/h", "objectives: {availability: 99.99%}"])("ignores %s", (line) => {
  expect(identify(line)).toBe(identify());
});

it.each(["seed: 2", "nodes: 9", "mtbf: 3y", "failover: 11s", "state: stateless", "environment: cloud"])(
  "distinguishes %s",
  (line) => {
    expect(identify(line)).not.toBe(identify());
  },
);

it("distinguishes a stated value from an equal default, and the moments at which a recovery counts", () => {
  const { scenario } = parseScenarioOrThrow("architecture: n+1\n");
  const others = [
    { ...scenario, assumptions: scenario.assumptions.slice(1) },
    { ...scenario, objectives: { ...scenario.objectives, rtoAt: "server" } },
  ];
  for (const other of others) expect(identifyBehavior(other)).not.toBe(identifyBehavior(scenario));
});

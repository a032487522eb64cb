import { expect, it } from "vitest";
import { DEPENDENCY_SHAPES, expectationsScenario, generateList, stackScenario } from "../../bench/sizes.js";
import { parseScenarioYaml } from "../../src/scenario/parseYamlWithinLimits.js";
import { checkExpectedMetricValues } from "../../src/study/verify/checkExpectations.js";
import { parseValidScenario } from "./fixtures.js";

const listMessages = (text: string) =>
  parseScenarioYaml(text, "x.yaml")
    .problems.map(({ message }) => message)
    .join();

it("oversized input is rejected before parsing, so a syntax error at its end is never reached", {
  tags: "deep",
}, () => {
  expect(listMessages(`${expectationsScenario(100_001, () => "figure: nodes, value: 1")}[`)).toContain(
    "more than 100,000 expectations",
  );
  expect(listMessages(`${stackScenario(2001, DEPENDENCY_SHAPES.chain)}[`)).toContain(
    "has 2001 services, but the limit is 2000",
  );
  expect(listMessages(expectationsScenario(1, () => `figure: ${"x".repeat(2 ** 21)}`))).toContain(
    "is larger than 1 MiB plus 320",
  );
});

it("a long text is parsed once, and again only if it changes", () => {
  const text = `description: ${"x".repeat(30_000)}\n`;
  expect(parseScenarioYaml(text, "x.yaml")).toBe(parseScenarioYaml(text, "x.yaml"));
  expect(parseScenarioYaml(`${text}nodes: 3`, "x.yaml").data).toMatchObject({ nodes: 3 });
});

it("accepts 2,000 services and rejects one more, also in JSON", { tags: "deep" }, () => {
  expect(parseValidScenario(stackScenario(2000, DEPENDENCY_SHAPES.chain)).stack!.members).toHaveLength(2000);
  const services = Object.fromEntries(generateList(2001, (s) => [`s${s}`, { availability: "99%" }]));
  expect(() => parseValidScenario(JSON.stringify({ stack: { services } }))).toThrow("the limit is 2000");
});

it("checks 100,000 expectations", { tags: "deep" }, () => {
  const expectations = generateList(100_000, (i) => ({ figure: "nodes", value: i % 4 }));
  const checks = checkExpectedMetricValues(expectations, { nodes: 1 }, null);
  expect(checks).toHaveLength(100_000);
  expect(checks.every(({ verdict }, i) => verdict === (i % 4 === 1 ? "pass" : "miss"))).toBe(true);
});

it("all unknown metrics fail, and only the first 100 get a hint", () => {
  const checks = checkExpectedMetricValues(
    generateList(300, (i) => ({ figure: `x${i}`, value: 1 })),
    { nodes: 1 },
    null,
  );
  expect(checks.filter(({ verdict }) => verdict === "miss")).toHaveLength(300);
  expect(checks.filter(({ why }) => why.endsWith("its keys are nodes"))).toHaveLength(100);
});

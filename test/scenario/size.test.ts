import { expect, it } from "vitest";
import { expectations, SHAPES, stack, times } from "../../bench/sizes.js";
import { yamlOfScenario } from "../../src/scenario/size.js";
import { checkExpectations } from "../../src/study/verify/verify.js";
import { scenario } from "./catalogue.js";

const said = (text: string) =>
  yamlOfScenario(text, "x.yaml")
    .problems.map(({ message }) => message)
    .join();

it("oversized input is rejected before parsing, so a syntax error at its end is never reached", () => {
  expect(said(`${expectations(100_001, () => "figure: nodes, value: 1")}[`)).toContain(
    "more than 100,000 expectations",
  );
  expect(said(`${stack(2001, SHAPES.chain)}[`)).toContain("are 2001, and a stack has at most 2000");
  expect(said(expectations(1, () => `figure: ${"x".repeat(2 ** 21)}`))).toContain("is larger than 1 MiB and 320");
});

it("a long text is parsed once, and again only if it changes", () => {
  const text = `description: ${"x".repeat(30_000)}\n`;
  expect(yamlOfScenario(text, "x.yaml")).toBe(yamlOfScenario(text, "x.yaml"));
  expect(yamlOfScenario(`${text}nodes: 3`, "x.yaml").data).toMatchObject({ nodes: 3 });
});

it("accepts 2,000 services and rejects one more, also in JSON", { tags: "deep" }, () => {
  expect(scenario(stack(2000, SHAPES.chain)).stack!.members).toHaveLength(2000);
  const services = Object.fromEntries(times(2001, (s) => [`s${s}`, { availability: "99%" }]));
  expect(() => scenario(JSON.stringify({ stack: { services } }))).toThrow("at most 2000");
});

it("parses and checks 100,000 expectations", { tags: "deep" }, () => {
  const read = scenario(expectations(100_000, (i) => `figure: nodes, value: ${i % 4}`));
  const checks = checkExpectations(read.expect, { nodes: 1 }, null);
  expect(checks).toHaveLength(100_000);
  expect(checks.every(({ verdict }, i) => verdict === (i % 4 === 1 ? "pass" : "miss"))).toBe(true);
});

it("all unknown metrics fail, and only the first 100 get a hint", () => {
  const checks = checkExpectations(
    times(300, (i) => ({ figure: `x${i}`, value: 1 })),
    { nodes: 1 },
    null,
  );
  expect(checks.filter(({ verdict }) => verdict === "miss")).toHaveLength(300);
  expect(checks.filter(({ why }) => why.endsWith("it has nodes"))).toHaveLength(100);
});

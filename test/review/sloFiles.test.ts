import { describe, expect, test } from "vitest";
import { importFiles, importSlo, ScenarioError } from "../../src/index.js";
import { readExampleFile, testWithRealSample } from "./importHelpers.js";

const pyrra = (name: string, target: string, indicator = "ratio", window = "4w") => `apiVersion: pyrra.dev/v1alpha1
kind: ServiceLevelObjective
metadata: {name: ${name}, namespace: shop}
spec:
  target: ${target}
  window: ${window}
  indicator: {${indicator}: {metric: up}}
`;

const openSlo = (spec: string, version = "openslo/v1", name = "web") =>
  `apiVersion: ${version}\nkind: SLO\nmetadata: {name: ${name}}\nspec: {service: shop, ${spec}}\n`;

const read = (text: string, name?: string) => importSlo({ "slo.yaml": text }, name);

describe("targets and windows", () => {
  const calendar = "calendar: {startTime: 2026-01-01 00:00:00, timeZone: UTC}";
  test.each([
    ["Sloth", readExampleFile("sloth.yml"), { target: "99.9%" }],
    [
      "Sloth's Kubernetes resource",
      "apiVersion: sloth.slok.dev/v1\nkind: PrometheusServiceLevel\nspec: {service: a, slos: [{name: b, objective: 99.95}]}",
      { target: "99.95%" },
    ],
    ["Pyrra", pyrra("api", '"99.5"'), { target: "99.5%", window: "4w" }],
    [
      "a Kubernetes list in JSON",
      JSON.stringify({
        apiVersion: "v1",
        kind: "List",
        items: [
          { apiVersion: "pyrra.dev/v1alpha1", kind: "ServiceLevelObjective", spec: { target: "99", window: "7d" } },
        ],
      }),
      { target: "99%", window: "7d" },
    ],
    [
      "OpenSLO v1alpha",
      openSlo("timeWindows: [{count: 28, unit: Day}], objectives: [{target: 0.9995}]", "openslo/v1alpha"),
      { target: "99.95%", window: "28d" },
    ],
    [
      "OpenSLO v1 by the quarter",
      openSlo(`timeWindow: [{duration: 1Q, ${calendar}}], objectives: [{targetPercent: 99.99}]`),
      { target: "99.99%", window: "1Q" },
    ],
    [
      "a calendar month written as 1m",
      openSlo(`timeWindow: [{duration: 1m, ${calendar}}], objectives: [{target: 0.999}]`),
      { target: "99.9%", window: "1M" },
    ],
    [
      "OpenSLO v2alpha",
      openSlo("timeWindow: [{duration: 2w, isRolling: true}], objectives: [{target: 0.98}]", "openslo.com/v2alpha"),
      { target: "98%", window: "2w" },
    ],
  ])("%s", (_, text, slo) => expect(read(text).slo).toEqual(slo));

  testWithRealSample("slo/sloth-requests.yml", ({ text }) => expect(read(text).slo).toEqual({ target: "99.9%" }));

  test("only a request-based SLO gets the note that it is treated as time-based", () => {
    expect(read(pyrra("api", "99")).notes.join(" ")).toContain("request-based SLO is treated as time-based");
    expect(read(pyrra("probe", "99", "bool_gauge")).notes).toHaveLength(1);
  });

  test.each([
    ["a fraction for a percentage", pyrra("api", "0.999"), /slo.yaml:5.*"0.999" is not a percentage/],
    ["a percentage for a fraction", openSlo("objectives: [{target: 99.9}]"), /"99.9" is not a fraction below 1/],
    ["100%", pyrra("api", "100"), /"100" is not a percentage below 100/],
    ["no target", openSlo("objectives: []"), /target: is missing/],
    ["a window without a unit", pyrra("api", "99", "ratio", "30"), /slo.yaml:6.*"30" is not a window/],
    ["another kind of file", "a: 1", /is not a Sloth, Pyrra or OpenSLO file/],
  ])("rejects %s", (_, text, message) => {
    expect(() => read(text)).toThrow(ScenarioError);
    expect(() => read(text)).toThrow(message);
  });
});

describe("several SLOs", () => {
  const several = [pyrra("search", "99"), pyrra("checkout", "99.9"), pyrra("fast", "99.99", "latency")].join("---\n");

  test("the default is the strictest one about availability, and the others are named", () => {
    const { name, notes } = read(several);
    expect(name).toBe("checkout");
    expect(notes.join("\n")).toMatch(/to select another: search\.\n.*do not measure availability: fast\./);
  });

  test("a name selects one", () => {
    expect(read(several, "search").slo.target).toBe("99%");
    expect(read(several, "shop/search").slo.target).toBe("99%");
    expect(() => read(several, "serch")).toThrow(/matches no SLO. The SLOs are: search, checkout, fast/);
    expect(() => read(several, "fast")).toThrow(/fast measures latency, not availability/);
  });

  test("each objective of an OpenSLO document is a separate SLO", () => {
    const text = openSlo("objectives: [{displayName: SLA, target: 0.99}, {displayName: internal, target: 0.995}]");
    expect([read(text).slo.target, read(text, "sla").slo.target]).toEqual(["99.5%", "99%"]);
  });

  test("an indicator is followed to its own document", () => {
    const indicator =
      "apiVersion: openslo/v1\nkind: SLI\nmetadata: {name: ms}\nspec: {thresholdMetric: {metricSource: {}}}";
    const text = (op: string) =>
      `${openSlo(`indicatorRef: ms, objectives: [{op: ${op}, value: 1, target: 0.99}]`)}---\n${indicator}`;
    expect(() => read(text("lte"))).toThrow(/measures a threshold, not availability/);
    expect(read(text("gte")).slo.target).toBe("99%");
  });
});

test("import writes the SLO of a file given with the config files", () => {
  const { scenario, files } = importFiles({
    "patroni.yml": readExampleFile("patroni.yml"),
    "slo.yaml": pyrra("api", "99.5"),
  });
  expect(scenario).toMatch(/slo:\n {2}target: 99.5%.*slo.yaml:5.*\n {2}window: 4w/);
  expect(files.map(({ format }) => format)).toEqual(["Patroni", "Pyrra"]);
});

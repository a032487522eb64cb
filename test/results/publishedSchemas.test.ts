// @module-tag deep
import { describe, expect, it, test } from "vitest";
import { buildNinesTable } from "../../src/report/ninesTable.js";
import { checkCommandResultSchema, formatProblemsJson } from "../../src/results/checkResultSchema.js";
import { comparisonResultSchema } from "../../src/results/comparisonResultSchema.js";
import { buildResultJsonSchema, createJsonFormatter, formatJson } from "../../src/results/json.js";
import { ninesResultSchema } from "../../src/results/ninesResultSchema.js";
import { planResultSchema } from "../../src/results/planResultSchema.js";
import { sweepResultSchema } from "../../src/results/sweepResultSchema.js";
import { verifyCommandResultSchema } from "../../src/results/verifyResultSchema.js";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { compareDesigns } from "../../src/study/compare/compareDesigns.js";
import { buildDesignFromScenario } from "../../src/study/design/buildDesignFromScenario.js";
import { DEFAULT_RUN_OPTIONS } from "../../src/study/method/solverRunOptions.js";
import { runParameterSweep } from "../../src/study/sweep/parameterSweep.js";
import { verifyScenarioExpectations } from "../../src/study/verify/verifyScenario.js";
import { createPlan } from "../planner/planHelpers.js";
import { parseValidScenario, shippedCatalog } from "../scenario/fixtures.js";
import { compileJsonSchema } from "./compileJsonSchema.js";

const planned = (text: string) => createPlan({ text, fileName: "s.yaml", catalog: shippedCatalog });
const resolveQuery = (text: string) => {
  const resolved = buildDesignFromScenario(parseValidScenario(text));
  if ("validationErrors" in resolved) throw new Error("does not fit");
  return resolved;
};
const PAIR = [
  "architecture: active-passive",
  "node: {failures: {hardware: {mtbf: 100h, mttr: {exponential: 1h}, detection: immediate}}}",
  "failover: immediate",
  "coverage: 100%",
].join("\n");

/** The JSON output of each command, produced as the command does. */
const printed: Readonly<Record<string, readonly [schema: object, outputs: () => readonly string[]]>> = {
  plan: [
    buildResultJsonSchema("plan", planResultSchema),
    () => [
      formatJson(
        planned(
          "environment: none\nneeds: {objectives: {availability: 99.99999%}, budget: $1/y, constraints: {repairContracts: [next-business-day], architectures: [single]}}",
        ),
      ),
    ],
  ],
  compare: [
    buildResultJsonSchema("compare", comparisonResultSchema),
    () =>
      (["exact", "crude"] as const).map((method) =>
        createJsonFormatter(comparisonResultSchema)(
          compareDesigns([resolveQuery(PAIR), resolveQuery(PAIR.replace("active-passive", "single"))], {
            ...DEFAULT_RUN_OPTIONS,
            method,
            replications: 3,
          }),
        ),
      ),
  ],
  sweep: [
    buildResultJsonSchema("sweep", sweepResultSchema),
    () => {
      const queries = [resolveQuery(PAIR), { problems: [{ file: "s.yaml", path: "", message: "cannot be" }] }];
      const options = { ...DEFAULT_RUN_OPTIONS, method: "crude", replications: 3, mttfEvents: 1000 } as const;
      return [
        createJsonFormatter(sweepResultSchema)(
          runParameterSweep([{ name: "nodes", values: ["2", "x"] }], queries, options),
        ),
      ];
    },
  ],
  verify: [
    buildResultJsonSchema("verify", verifyCommandResultSchema),
    () => {
      const expected =
        "expect: [{figure: unavailability, value: 1}, {figure: mttf, value: 1h}, {figure: seed, equals: x}]";
      const { scenario: input, design } = resolveQuery(`${PAIR}\nhorizon: 1y\n${expected}`);
      const checks = verifyScenarioExpectations(input, design, ["1"], {
        ...DEFAULT_RUN_OPTIONS,
        replications: 3,
        mttfEvents: 1000,
      });
      return [formatJson({ formatVersion: "1.0", files: [{ file: "s.yaml", checks }] })];
    },
  ],
  nines: [
    buildResultJsonSchema("nines", ninesResultSchema),
    () => [
      createJsonFormatter(ninesResultSchema)(buildNinesTable()),
      createJsonFormatter(ninesResultSchema)(buildNinesTable(0.999, { perSecond: 1, currency: "USD" })),
    ],
  ],
  check: [
    buildResultJsonSchema("check", checkCommandResultSchema),
    () => {
      const parsed = parseScenario("nodes: [x]\nfailover: 2 huors\nnoodles: 3\na: [\n", "s.yaml", shippedCatalog);
      const other = parseScenario("architecture: n+1\nfailover: 2 huors\n", "s.yaml", shippedCatalog);
      return [parsed, other]
        .map((output) => formatProblemsJson("problems" in output ? output.problems : []))
        .concat(formatProblemsJson([]));
    },
  ],
};

describe.each(Object.entries(printed))("%s --json", (_, [schema, outputs]) => {
  it("matches its published schema, which rejects other documents", () => {
    const validate = compileJsonSchema(schema);
    const parsed = outputs().map((output) => JSON.parse(output) as object);
    for (const output of parsed) expect(validate(output), JSON.stringify(validate.errors)).toBe(true);
    expect(validate({ ...parsed[0], formatVersion: "2.0" })).toBe(false);
    const [key = ""] = Object.keys(parsed[0]!).slice(-1);
    expect(validate({ ...parsed[0], [key]: 1 }), key).toBe(false);
  });
});

test("a problem in JSON includes the offending value and a suggestion", () => {
  const parsed = parseScenario("architecture: n+1\nfailover: 2 huors\n", "s.yaml", shippedCatalog);
  expect(JSON.parse(formatProblemsJson("problems" in parsed ? parsed.problems : []))).toEqual({
    formatVersion: "1.0",
    problems: [
      {
        file: "s.yaml",
        line: 2,
        column: 11,
        path: "failover",
        value: "2 huors",
        message: expect.stringContaining('"2 huors" is not a duration'),
        suggestion: "2 hours",
      },
    ],
  });
});

import { Ajv2020 } from "ajv/dist/2020.js";
import { describe, expect, it, test } from "vitest";
import { plan } from "../../src/planner/plan.js";
import { ninesTable } from "../../src/report/nines.js";
import { compareSchema } from "../../src/results/comparison.js";
import { inJson, jsonSchema, jsonText } from "../../src/results/json.js";
import { ninesSchema } from "../../src/results/nines.js";
import { planSchema } from "../../src/results/plan.js";
import { problemsJson, problemsSchema } from "../../src/results/problems.js";
import { sweepSchema } from "../../src/results/sweep.js";
import { verifySchema } from "../../src/results/verify.js";
import { readScenario } from "../../src/scenario/readScenario.js";
import { designOf } from "../../src/study/answer.js";
import { compare } from "../../src/study/compare/compare.js";
import { sweep } from "../../src/study/compare/sweep.js";
import { DEFAULT_ASK } from "../../src/study/method/ask.js";
import { verifyScenario } from "../../src/study/verify/verifyScenario.js";
import { catalogue, scenario } from "../scenario/catalogue.js";

const planned = (text: string) => plan({ text, fileName: "s.yaml", catalogue });
const contender = (text: string) => {
  const fitted = designOf(scenario(text));
  if ("complaints" in fitted) throw new Error("does not fit");
  return fitted;
};
const PAIR = [
  "architecture: active-passive",
  "node: {failures: {hardware: {life: 100h, repair: {exponential: 1h}, detection: immediate}}}",
  "takeover: immediate",
  "coverage: 100%",
].join("\n");

/** The JSON output of each command, produced as the command does. */
const printed: Readonly<Record<string, readonly [schema: object, outputs: () => readonly string[]]>> = {
  plan: [
    jsonSchema("plan", planSchema),
    () => {
      const few = "constraints: {repairContracts: [next-business-day], architectures: [single]}";
      return [
        `objectives: {availability: 99%}, downtimeCost: $1/min`,
        "objectives: {availability: 99.99999%}, budget: $1/y",
      ].map((asked) => jsonText(planned(`needs: {${asked}, ${few}}`)));
    },
  ],
  compare: [
    jsonSchema("compare", compareSchema),
    () =>
      (["exact", "crude"] as const).map((method) =>
        inJson(compareSchema)(
          compare([contender(PAIR), contender(PAIR.replace("active-passive", "single"))], {
            ...DEFAULT_ASK,
            method,
            replications: 3,
          }),
        ),
      ),
  ],
  sweep: [
    jsonSchema("sweep", sweepSchema),
    () => {
      const questions = [contender(PAIR), { problems: [{ file: "s.yaml", path: "", message: "cannot be" }] }];
      const ask = { ...DEFAULT_ASK, method: "crude", replications: 3, mttfEvents: 1000 } as const;
      return [inJson(sweepSchema)(sweep([{ name: "nodes", values: ["2", "x"] }], questions, ask))];
    },
  ],
  verify: [
    jsonSchema("verify", verifySchema),
    () => {
      const expected =
        "expect: [{figure: unavailability, value: 1}, {figure: mttf, value: 1h}, {figure: seed, equals: x}]";
      const { scenario: asked, design } = contender(`${PAIR}\nhorizon: 1y\n${expected}`);
      const checks = verifyScenario(asked, design, ["1"], { ...DEFAULT_ASK, replications: 3, mttfEvents: 1000 });
      return [jsonText({ formatVersion: "1.0", files: [{ file: "s.yaml", checks }] })];
    },
  ],
  nines: [
    jsonSchema("nines", ninesSchema),
    () => [
      inJson(ninesSchema)(ninesTable()),
      inJson(ninesSchema)(ninesTable(0.999, { perSecond: 1, currency: "USD" })),
    ],
  ],
  check: [
    jsonSchema("check", problemsSchema),
    () => {
      const read = readScenario("nodes: [x]\ntakeover: 2 huors\nnoodles: 3\na: [\n", "s.yaml", catalogue);
      const other = readScenario("architecture: n+1\ntakeover: 2 huors\n", "s.yaml", catalogue);
      return [read, other].map((one) => problemsJson("problems" in one ? one.problems : [])).concat(problemsJson([]));
    },
  ],
};

describe.each(Object.entries(printed))("%s --json", (_, [schema, outputs]) => {
  it("matches its published schema, which rejects other documents", () => {
    const validate = new Ajv2020({ strict: true, allowUnionTypes: true }).compile(schema);
    const parsed = outputs().map((output) => JSON.parse(output) as object);
    for (const one of parsed) expect(validate(one), JSON.stringify(validate.errors)).toBe(true);
    expect(validate({ ...parsed[0], formatVersion: "2.0" })).toBe(false);
    const [key = ""] = Object.keys(parsed[0]!).slice(-1);
    expect(validate({ ...parsed[0], [key]: 1 }), key).toBe(false);
  });
});

test("a problem in JSON includes the offending value and a suggestion", () => {
  const read = readScenario("architecture: n+1\ntakeover: 2 huors\n", "s.yaml", catalogue);
  expect(JSON.parse(problemsJson("problems" in read ? read.problems : []))).toEqual({
    formatVersion: "1.0",
    problems: [
      {
        file: "s.yaml",
        line: 2,
        column: 11,
        path: "takeover",
        value: "2 huors",
        message: expect.stringContaining('"2 huors" is not a duration'),
        suggestion: "2 hours",
      },
    ],
  });
});

// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { toJson } from "../../../src/review/formats/terraform/source/conversions.js";
import { evaluateOrUnknown } from "../../../src/review/formats/terraform/source/evaluateExpression.js";
import { TERRAFORM_FUNCTIONS } from "../../../src/review/formats/terraform/source/functions/registry.js";
import { EvaluationBudget } from "../../../src/review/formats/terraform/source/limits.js";
import { createValue } from "../../../src/review/formats/terraform/source/values.js";
import { parser } from "./sourceHelpers.js";
import { TOFU_RESULTS } from "./tofuResults.js";

const UNKNOWN = "⟦|!var.u⟧";
const HOST = '⟦aws_db_instance.a["x"]|address⟧';
const NAMES = new Map([
  ["u", createValue(UNKNOWN)],
  ["host", createValue(HOST)],
]);

const evaluateText = (text: string) =>
  evaluateOrUnknown(parser.parseFile("main.tf", `a = ${text}`).attributes.get("a")!, {
    budget: new EvaluationBudget(),
    parser,
    functions: TERRAFORM_FUNCTIONS,
    lookup: (name) => NAMES.get(name),
    readFile: () => undefined,
  });

const compute = (text: string): unknown => JSON.parse(toJson(evaluateText(text)));

it.each(TOFU_RESULTS)("evaluates %s as OpenTofu does", (text, expected) => {
  expect(compute(text)).toEqual(expected);
});

describe("unknown values", () => {
  it.each([
    ["u + 1", UNKNOWN],
    ["[for x in u : x]", UNKNOWN],
    ["try(u.a, 1)", UNKNOWN],
    ["[u && false, false && u, u || true]", [false, false, true]],
    ["length([u, u])", 2],
    ['[contains([u, "a"], "a"), contains([u], "a")]', [true, UNKNOWN]],
    ['[host != null, host == "", host == "a"]', [true, false, HOST]],
    ['upper(format("pg://%s/db", host))', `PG://${HOST}/DB`],
    ["jsondecode(jsonencode({ h = host })).h", HOST],
    ['jsondecode("[\\"${host}\\", ${u}]")', [HOST, UNKNOWN]],
    ["u ? true : false", UNKNOWN],
    ["setsubtract([9007199254740993, 0.5], [1e22])", expect.stringMatching(/^⟦/)],
    ['"⟦a.b|c⟧"', "?a.b|c?"],
  ])("evaluates %s", (text, expected) => {
    expect(compute(text)).toEqual(expected);
  });

  it.each([
    ["u ? 3 : 2", 3, "true"],
    ["u ? 0 : 1", 1, "false"],
  ])("names the branch that it assumes for %s", (text, data, branch) => {
    const assumptions = [`The condition at main.tf:1 is assumed to be ${branch}, because var.u has no default`];
    expect(evaluateText(text)).toMatchObject({ data, assumptions });
  });

  it("keeps the references of a function that it does not evaluate", () => {
    expect(evaluateText("md5({ a = host })")).toMatchObject({
      data: "⟦|hasim does not evaluate md5()⟧",
      references: [{ address: 'aws_db_instance.a["x"]', attribute: "address" }],
    });
  });

  it("does not run a regular expression that could take exponential time", () => {
    expect(compute(`regexall("^(a+)+$", "${"a".repeat(60)}!")`)).toContain("too complex");
  });
});

/** An expression's text, the precedence of its outermost operator, and its value as JavaScript computes it. */
interface Sample<Result> {
  readonly text: string;
  readonly level: number;
  readonly value: Result;
}

const wrap = ({ text, level }: Sample<unknown>, minLevel: number): string => (level < minLevel ? `(${text})` : text);

const binary = <A, Result>(
  operand: fc.Arbitrary<Sample<A>>,
  operator: string,
  level: number,
  apply: (a: A, b: A) => Result,
) =>
  fc.tuple(operand, operand).map(([a, b]) => ({
    text: `${wrap(a, level)} ${operator} ${wrap(b, level + 1)}`,
    level,
    value: apply(a.value, b.value),
  }));

const conditional = <Result>(test: fc.Arbitrary<Sample<boolean>>, branch: fc.Arbitrary<Sample<Result>>) =>
  fc.tuple(test, branch, branch).map(([c, a, b]) => ({
    text: `${wrap(c, 1)} ? ${a.text} : ${b.text}`,
    level: 0,
    value: c.value ? a.value : b.value,
  }));

const { number } = fc.letrec<{ number: Sample<number>; flag: Sample<boolean> }>((tie) => {
  const options = { maxDepth: 4, depthIdentifier: "expression" };
  const atom = <Result>(value: Result): Sample<Result> => ({ text: String(value), level: 8, value });
  const numbers = tie("number");
  const flags = tie("flag");
  return {
    number: fc.oneof(
      options,
      fc.nat(9).map(atom),
      binary(numbers, "+", 5, (a, b) => a + b),
      binary(numbers, "-", 5, (a, b) => a - b),
      binary(numbers, "*", 6, (a, b) => a * b),
      numbers.map((a) => ({ text: `-${wrap(a, 7)}`, level: 7, value: -a.value })),
      numbers.map((a) => ({ text: `{ k = [0, ${a.text}] }.k[1]`, level: 8, value: a.value })),
      numbers.map((a) => ({ text: `sum([for x in [1, 2] : x * ${wrap(a, 7)}])`, level: 8, value: 3 * a.value })),
      numbers.map((a) => ({ text: `tonumber("0\${abs(${a.text})}")`, level: 8, value: Math.abs(a.value) })),
      conditional(flags, numbers),
    ),
    flag: fc.oneof(
      options,
      fc.boolean().map(atom),
      binary(flags, "||", 1, (a, b) => a || b),
      binary(flags, "&&", 2, (a, b) => a && b),
      binary(flags, "!=", 3, (a, b) => a !== b),
      binary(numbers, "==", 3, (a, b) => a === b),
      binary(numbers, "<=", 4, (a, b) => a <= b),
      flags.map((a) => ({ text: `!${wrap(a, 7)}`, level: 7, value: !a.value })),
      conditional(flags, flags),
    ),
  };
});

describe("properties", () => {
  it("computes nested operators as a reference does, with only the necessary parentheses", () => {
    fc.assert(
      fc.property(number, ({ text, value }) => void expect(compute(text), text).toBe(value + 0)),
      { numRuns: 300 },
    );
  });

  it("returns a value for any function with any arguments", () => {
    const argument = fc.constantFrom(
      ...'null u host 0 -1 2 1.5 1e300 "" "a" "%s%d" "/(/" "10.0.0.0/8" true [] [null] [[1],u] ["a","b"] {} {a=u}'.split(
        " ",
      ),
    );
    fc.assert(
      fc.property(fc.array(argument, { maxLength: 3 }), (args) => {
        const calls = [...TERRAFORM_FUNCTIONS.keys()].map((name) => `try(${name}(${args}), 0)`);
        expect(compute(`[${calls}]`)).toHaveLength(calls.length);
      }),
      { numRuns: 80 },
    );
  });
});

// @module-tag deep
import { execFileSync } from "node:child_process";
import fc from "fast-check";
import { expect, it } from "vitest";
import { toJson } from "../../../src/review/formats/terraform/source/conversions.js";
import { evaluateOrUnknown } from "../../../src/review/formats/terraform/source/evaluateExpression.js";
import { TERRAFORM_FUNCTIONS } from "../../../src/review/formats/terraform/source/functions/registry.js";
import { EvaluationBudget } from "../../../src/review/formats/terraform/source/limits.js";
import type { Scope } from "../../../src/review/formats/terraform/source/scope.js";
import { containsMarker, createValue, type Value } from "../../../src/review/formats/terraform/source/values.js";
import { convertValue, parseType } from "../../../src/review/formats/terraform/source/valueTypes.js";
import { writeTemporaryFolder } from "../kustomizeHelpers.js";
import { parser } from "./sourceHelpers.js";

const VARIABLES: Readonly<Record<string, readonly [type: string, value: string]>> = {
  text: ["string", "2"],
  none: ["string", "null"],
  count2: ["number", '"2"'],
  flag: ["bool", '"true"'],
  empty: ["list(string)", "[]"],
  numbers: ["list(number)", '[10, "9", 10]'],
  mixed: ["list(any)", '[1, "a"]'],
  names: ["set(string)", '["b", 10, "a", 9]'],
  pair: ["tuple([string, number])", '[1, "1"]'],
  settings: ["map(any)", '{ a = true, b = "large" }'],
  sizes: ["map(number)", '{ a = "1" }'],
  record: ["object({ a = string, b = optional(number, 3) })", "{ a = 1, c = 2 }"],
  rows: ["set(object({ a = number, b = optional(string) }))", '[{ a = 10 }, { a = 9, b = "x" }, { a = 1 }, { a = 9 }]'],
  nested: ["map(any)", '{ a = { b = 1 }, b = { b = "x" } }'],
};

/** A grammar in which a capital word in angle brackets stands for one of its rules. Leaves do not recurse. */
const GRAMMAR: Readonly<Record<string, readonly [leaves: string, rules: string]>> = {
  N: [
    "0;1;2;3;10;50;100;255;-7;1.1;0.1;0.3;0.5;2.5;1.005;1e6;1e-7;1e22;9007199254740993;var.count2",
    `(<N> + <N>);(<N> - <N>);(<N> * <N>);(<N> / 3);(<N> / 4);(<N> % 3);ceil(<N> * <N>);floor(<N> * <N>);ceil(<N>);abs(<N>);
    max(<N>, <N>);min(<N>, <N>);sum([<N>, <N>]);length(<L>);length(<M>);length(<S>);(<B> ? <N> : <N>)`,
  ],
  S: [
    '"";"a";"1";"10";"true";"a,b";"A b";"a<b";"q\\u0301";var.text',
    `tostring(<N>);"\${<N>}-\${<B>}";format("%<W><I>|%s", <INTEGER>, <P>);format("%<W><F>", <N>);format("%<W><V>", <P>);
    format("%v", <L>);format("%[2]s%[1]v", <P>, <S>);format("%t", <B>);join("-", <L>);upper(<S>);title(<S>);
    substr(<S>, <INDEX>, <INDEX>);replace(<S>, <S>, <S>);jsonencode(<A>);(<B> ? <S> : <P>)`,
  ],
  B: [
    "true;false;var.flag",
    `(<A> == <A>);(<P> != <P>);(<L> == <L>);(<N> < <N>);(<N> >= <N>);(<B> && <B>);contains(<L>, <S>);contains(<L>, <N>);can(<L>[0]);
    <SAME>;<SAME>;<SAME>`,
  ],
  P: [
    "null;var.none",
    `<N>;<S>;<B>;try(<L>[<INDEX>], "none");try(element(<L>, 1), "none");try(<M>.a, 0);lookup(<M>, "b", <S>);
    coalesce(<S>, <N>);coalesce(<N>, <S>);(<B> ? <N> : <S>);yamldecode("a: <YAML>").a;yamldecode(jsonencode([<S>]))[0]`,
  ],
  L: [
    '[];[1];["1"];[2, "a", true];var.empty;var.numbers;var.mixed;var.names;var.pair;var.rows[*].a',
    `[<S>, <N>];[<N>, <N>];tolist(<L>);toset(<L>);concat(<L>, <L>);distinct(<L>);compact(<L>);sort(<L>);reverse(<L>);
    flatten([<L>, <L>]);slice(<L>, 0, 1);setunion(<L>, <L>);setsubtract(<L>, <L>);setintersection(<L>, <L>);keys(<M>);
    values(<M>);split(",", <S>);range(<INDEX>);[for k, v in <L> : k];<L>[*];formatlist("%s!", <L>);(<B> ? <L> : <L>)`,
  ],
  M: [
    '{};{ a = 1 };{ a = 1, b = "x" };var.settings;var.sizes;var.record;var.nested.a',
    `{ a = <N>, b = <S> };tomap(<M>);merge(<M>, <M>);zipmap(["a"], slice(<L>, 0, 1));{ for k, v in <M> : k => v };
    (<B> ? <M> : <M>)`,
  ],
  A: [
    "var.rows;var.nested",
    "<P>;<L>;<M>;setproduct(<L>, <L>);chunklist(<L>, 2);tolist([<M>, <M>]);(<B> ? [<M>] : [])",
  ],
  // Equal contents, so that the types decide.
  SAME: [
    "(var.empty == [])",
    `[for x in [<L>] : [x == tolist(x), x == toset(x), x == [for y in x : y]]][0][<INDEX>];
    [for x in [<M>] : x == tomap(x)][0]`,
  ],
  INTEGER: ['0;7;255;-255;"12"', ""],
  INDEX: ["0;1;2", ""],
  W: [";;;5;05;-5;+;#", ""],
  I: ["d;x;X;o;b;.3d", ""],
  F: ["f;.0f;.2f;e;g;v", ""],
  V: ["s;v;q;.1s", ""],
  YAML: [
    `y;N;yes;yEs;True;off;'no';'1';~;1_000;0x1F;0o17;017;+1;1.;1.50;.5;1e3;1:30;2001-12-14;1.2.3;!!str 5;|-\\n  5;|-\\n  on;>-\\n  0x10;|-\\n  null;|-\\n  word;&x 'on'\\nb: *x`,
    "",
  ],
};

/** The parts that each generated expression was made of. */
const PARTS = new Map<string, string[]>();

function generate(name: string, depth: number, random: Iterator<number>): string {
  const [leaves, rules] = GRAMMAR[name]!;
  const choices = (rules && depth > 0 && random.next().value % 4 > 0 ? rules : leaves).split(/;\s*/);
  const rule = choices[random.next().value % choices.length]!;
  const parts: string[] = [];
  const text = rule.replace(/<([A-Z]+)>/g, (_, inner: string) => {
    const part = generate(inner, depth - 1, random);
    if (/^[NSBPLMA]$/.test(inner)) parts.push(part, ...PARTS.get(part)!);
    return part;
  });
  PARTS.set(text, parts);
  return text;
}

const REJECTED = "rejected";

/** Evaluates all expressions in one call, offline and without providers. */
function evaluateWithTofu(expressions: readonly string[]): unknown[] {
  const variables = Object.entries(VARIABLES).map(
    ([name, [type, value]]) => `variable "${name}" {\n type = ${type}\n default = ${value}\n}\n`,
  );
  const items = expressions.map((text) => `try(jsonencode(${text}), jsonencode("${REJECTED}")),\n`);
  const cwd = writeTemporaryFolder({ "main.tf": `${variables.join("")}locals {\n all = [\n${items.join("")}]\n}\n` });
  const env = { PATH: process.env.PATH, HOME: cwd };
  const input = 'base64encode(join(",", local.all))';
  const output = execFileSync("tofu", ["console"], { cwd, env, input, encoding: "utf8" });
  // Warnings about the missing CLI configuration come first.
  return JSON.parse(`[${Buffer.from(output.trim().split("\n").at(-1)!, "base64")}]`);
}

function evaluateWithHasim(expressions: readonly string[]): Value[] {
  const parse = (texts: readonly string[]) => [
    ...parser.parseFile("main.tf", texts.map((text, i) => `a${i} = ${text}\n`).join("")).attributes.values(),
  ];
  const scope: Scope = {
    budget: new EvaluationBudget(),
    parser,
    functions: TERRAFORM_FUNCTIONS,
    lookup: () => variables,
    readFile: () => undefined,
  };
  const evaluate = (expression: Parameters<typeof evaluateOrUnknown>[0]) => evaluateOrUnknown(expression, scope);
  const variables = createValue(
    new Map(
      Object.entries(VARIABLES).map(([name, texts]) => {
        const [type, value] = parse(texts);
        return [name, convertValue(evaluate(value!), parseType(type, evaluate))];
      }),
    ),
  );
  return parse(expressions).map(evaluate);
}

it("gives a generated expression the value that OpenTofu does, or declares it unknown", { tags: "tofu" }, () => {
  const random = fc.sample(fc.noBias(fc.nat()), { numRuns: 60_000 }).values();
  const expressions = [
    ...new Set(Array.from({ length: 4000 }, (_, i) => generate("NSBPLMA"[i % 7]!, 1 + (i % 3), random))),
  ];
  const expected = evaluateWithTofu(expressions);
  const values = evaluateWithHasim(expressions);
  const actual = values.map(toJson);
  const valid = [...expressions.keys()].filter((i) => expected[i] !== REJECTED);
  const known = valid.filter((i) => !containsMarker(actual[i]!) && !values[i]!.assumptions);
  // An unknown value has no type, so a number beside it is not converted to a string.
  const lacksOnlyConversion = (i: number): boolean =>
    actual[i]!.replaceAll('"', "") === JSON.stringify(expected[i]).replaceAll('"', "") &&
    evaluateWithHasim(PARTS.get(expressions[i]!)!).some((part) => containsMarker(toJson(part)));
  const differences = known
    .filter((i) => JSON.stringify(JSON.parse(actual[i]!)) !== JSON.stringify(expected[i]))
    .filter((i) => !lacksOnlyConversion(i))
    .map((i) => `${expressions[i]} is ${JSON.stringify(expected[i])}, not ${actual[i]}`);
  expect(differences).toEqual([]);
  expect(valid.length).toBeGreaterThan(1500);
  expect(known.length / valid.length).toBeGreaterThan(0.8);
});

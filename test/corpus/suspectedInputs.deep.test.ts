// @module-tag deep
// Holds each handwritten reason for "no effect" to the law in laws/unusedInput.ts.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { isRequirement } from "../../src/study/unusedInputs/findUnusedInputs.js";
import { sampleCases } from "../sampling.js";
import { REPOSITORY, runCommand } from "./answerSystem.js";
import { formatViolation } from "./laws/law.js";
import { compareWithChangedInput, listNoEffectWarnings, type Reply } from "./laws/unusedInput.js";

const { abbreviations, files, reasons, refuted } = parse(
  readFileSync(join(import.meta.dirname, "suspectedInputs.yaml"), "utf8"),
);

/** Answers each question that a line stands for. */
async function answerVariants(line: string): Promise<Reply[]> {
  const written = line.replace(/\b[A-Z]{3,}\b/g, (word) => abbreviations[word] ?? word);
  const [, start, variants, end] = /^(.*)<(.*)>(.*)$/.exec(written)!;
  const answers: Reply[] = [];
  for (const variant of variants.split("|")) {
    const command = `${start}${variant}${end}`.trim();
    answers.push({ command, ...(await runCommand(command, files)) });
  }
  return answers;
}

const listUnusedFields = (answer: Reply): string[] => listNoEffectWarnings(answer).map(({ field }) => field);

/** CI asks one question in this many. */
const STEP = 8;

const SUSPECTS = Object.values(reasons).flatMap((byField) => Object.entries<string>(byField));

it.each(sampleCases(STEP, SUSPECTS))("%s is said to have no effect, and has none: %s", async (field, line) => {
  const [stated, ...others] = await answerVariants(line);
  expect(listUnusedFields(stated)).toContain(field);
  expect(others.flatMap((other) => compareWithChangedInput(field, stated, other)).map(formatViolation)).toEqual([]);
});

it.each(sampleCases(STEP, Object.entries<string>(refuted)))(
  "%s has an effect, and is not said to have none: %s",
  async (field, line) => {
    const [stated, other] = await answerVariants(line);
    expect(compareWithChangedInput(field, stated, other)).toHaveLength(1);
    expect(listUnusedFields(stated)).not.toContain(field);
  },
);

/** Checks whether an object is what a function returns, a variable holds or `findUnusedInputs` takes as its reasons. */
function holdsReasons({ parent, pos }: ts.ObjectLiteralExpression): boolean {
  if (ts.isCallExpression(parent))
    return parent.expression.getText() === "findUnusedInputs" && parent.arguments[1]?.pos === pos;
  const isReturned = ts.isReturnStatement(parent) || ts.isParenthesizedExpression(parent);
  const owner = isReturned ? ts.findAncestor(parent, ts.isFunctionLike) : parent;
  return (owner as ts.VariableDeclaration).type?.getText() === "ReasonsForNoEffect";
}

/** Lists the settings that a source file names in its reasons. */
function listExplainedFields(file: string): string[] {
  const text = readFileSync(join(REPOSITORY, "src", file), "utf8");
  if (!text.includes("findUnusedInputs")) return [];
  const fields: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAssignment(node) && node.initializer.getText() !== "false" && holdsReasons(node.parent))
      fields.push(node.name.getText().replaceAll('"', ""));
    node.forEachChild(visit);
  };
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true));
  return fields.filter((field) => !isRequirement(field));
}

it("each handwritten reason has a question", () => {
  const sources = readdirSync(join(REPOSITORY, "src"), { recursive: true, encoding: "utf8" });
  const explained = sources
    .filter((file) => file.endsWith(".ts"))
    .flatMap((file) => listExplainedFields(file).map((field) => ({ file, field })));
  expect(explained.length).toBeGreaterThan(SUSPECTS.length / 2);
  expect(explained.filter(({ file, field }) => !(reasons[file]?.[field] ?? refuted[field]))).toEqual([]);
});

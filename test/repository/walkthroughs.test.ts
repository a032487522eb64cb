import { appendFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { chooseRecommendation } from "../../src/planner/clusterPlan.js";
import { summarizeDisasterRecovery } from "../../src/study/siteLoss/summarizeRecovery.js";
import { createTempFolder, includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { commitAll } from "../review/repository/repositoryHelpers.js";
import { shippedCatalog } from "../scenario/fixtures.js";
import {
  listCodeBlocks,
  listUncheckedBlocks,
  listUncheckedFigures,
  parseCommand,
  ROOT,
  readPage,
} from "./pageParts.js";
import { PAGES, RECOVERY_STRATEGY_ROWS } from "./walkthroughPages.js";

includeVariedDefaults();

/** Expects the parts of a quotation, which are separated by "[...]", to be whole lines of the output, in order. */
function expectQuotation(output: string, quotation: string) {
  let rest = `\n${output}`;
  for (const part of quotation.split(/^\[\.\.\.\]$/m).map((text) => text.replace(/^\n+|\n+$/g, ""))) {
    if (part === "") continue;
    expect(rest).toContain(`\n${part}\n`);
    rest = rest.slice(rest.indexOf(part) + part.length);
  }
  if (!quotation.includes("[...]")) expect(output).toBe(quotation);
}

/** Applies a `diff` block to the file that it names, or else to patroni.yml. */
function applyDiff(text: string, folder: string) {
  const file = join(folder, /^--- (.+)/.exec(text)?.[1] ?? "patroni.yml");
  const change = text.replace(/^--- .+\n/, "");
  const [before, after] = [/^\+.*\n|^-/gm, /^-.*\n|^\+/gm].map((other) => change.replace(other, ""));
  expect(readFileSync(file, "utf8")).toContain(before);
  writeFileSync(file, readFileSync(file, "utf8").replace(before!, after!));
}

/** A line of a program that shows a value, as in `result.mean; // 747 seconds`. */
const SHOWN_VALUE = /^(.+); \/\/ (".*?"|[\d.]+).*$/gm;
const showsValues = (text: string) => text.match(SHOWN_VALUE) !== null;

/** Runs a program up to the last value that it shows, and expects each value, rounded as it is there. */
async function expectShownValues(program: string) {
  const lines = [...program.matchAll(SHOWN_VALUE)];
  const last = lines.at(-1)!;
  const body = program
    .slice(0, last.index + last[0].length)
    .replace('"hasim"', JSON.stringify(join(ROOT, "dist/index.js")))
    .replace(SHOWN_VALUE, "values.push($1);");
  const file = join(createTempFolder(), "example.ts");
  writeFileSync(file, `export const values = [];\n${body}`);
  const { values } = await import(file);
  const shown = lines.map(([, , value]) => value!);
  const format = (value: unknown, index: number) =>
    typeof value === "number" ? value.toFixed(shown[index]!.split(".")[1]?.length) : JSON.stringify(value);
  expect(values.map(format)).toEqual(shown);
}

/**
 * Follows a page as a reader would: runs each `npx hasim` command, and compares its output with the `text` blocks
 * after it. A block that names a file is a part of it if that is in `scenarios/`, and is otherwise appended to it.
 * Returns the exit codes.
 */
async function followPage(markdown: string, folder: string) {
  const codes: number[] = [];
  let output = "";
  let current = folder;
  for (const block of listCodeBlocks(markdown)) {
    const { language, file, text } = block;
    const command = parseCommand(block);
    if (command) {
      current = join(current, command.folder);
      const { code, stdout, stderr } = await runHasim(command.args, {}, current);
      expect(stderr).toBe("");
      codes.push(code);
      output = stdout;
    } else if (language === "text") expectQuotation(output, text);
    else if (language === "diff") applyDiff(text, current);
    else if (language === "ts" && showsValues(text)) await expectShownValues(text);
    else if (file?.startsWith("scenarios/")) expect(readPage(file)).toContain(text);
    else if (file) appendFileSync(join(current, file), text);
  }
  return codes;
}

const listChartLabels = (file: string) => readFileSync(file, "utf8").match(/(?<=>)[^<]+(?=<\/(text|tspan)>)/g);

describe.each(PAGES)(
  "$page",
  ({ page, codes = [], start, writes = {}, pictures = [], constants = [], cites = [], tested = [] }) => {
    const markdown = readPage(page);

    it("quotes output only in `text` blocks after an `npx hasim` command", () =>
      expect(listUncheckedBlocks(markdown)).toEqual([]));

    it("takes each figure from a code block in its section, or lists it in walkthroughPages.ts", () => {
      const known = [...constants, ...tested, ...cites.map(([phrase]) => phrase)];
      expect(listUncheckedFigures(markdown, known)).toEqual([]);
      expect(known.filter((phrase) => !markdown.includes(phrase))).toEqual([]);
      expect(cites.filter(([phrase, source, words = phrase]) => !readPage(source).includes(words))).toEqual([]);
    });

    it("shows what its commands print", { tags: "deep" }, async () => {
      const folder = createTempFolder();
      if (start) cpSync(join(ROOT, start), folder, { recursive: true });
      else if (codes.length > 0) {
        cpSync(join(ROOT, "scenarios"), join(folder, "scenarios"), { recursive: true });
        commitAll(folder);
      }
      expect(await followPage(markdown, folder)).toEqual(codes);
      for (const [file, text] of Object.entries(writes))
        expect(readFileSync(join(folder, file), "utf8")).toContain(text);
      for (const name of pictures)
        for (const stored of [`${name}.svg`, `${name}-dark.svg`])
          expect(listChartLabels(join(ROOT, "scenarios/pictures", stored)), stored).toEqual(
            listChartLabels(join(folder, `${name}.svg`)),
          );
    });
  },
);

it.each(RECOVERY_STRATEGY_ROWS)("a plan agrees with its guide's row %s", { tags: "deep" }, (row, expected) => {
  const [rto, rpo] = row.match(/\d+[hms]/g)!;
  const text = JSON.stringify({ needs: { survive: "site", objectives: { rto, rpo } } });
  const { candidate } = chooseRecommendation({ text, fileName: "plan.yaml", catalog: shippedCatalog }).chosen;
  expect(summarizeDisasterRecovery(candidate)).toMatchObject(expected);
});

describe("the guard against unchecked output", () => {
  const fence = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\`\n\n`;
  const checked = fence("sh", "npx hasim run") + fence("text", "Down 30s, for $1,200");

  it.each([
    ["a block without a language", fence("", "Down")],
    ["figures in JSON", fence("json", '{"down": 40}')],
    ["the output of a command that is not run", fence("sh", "hasim plan") + fence("text", "Down")],
    ["a block quote without a command", "It prints:\n\n> Down\n"],
  ])("finds %s", (_, added) => expect(listUncheckedBlocks(checked + added)).toHaveLength(1));

  it.each([
    ["It is down 30 seconds, for $1200.", 0],
    ["It is down 30 minutes.", 1],
    ["| n+1 | $1,300 |\n| single | 6 |", 2],
    ["## Another section\n\nIt is down 30s.", 1],
  ])("in %j finds %d lines with other figures", (added, count) =>
    expect(listUncheckedFigures(checked + added)).toHaveLength(count),
  );

  it("fails on a wrong value in a program", () =>
    expect(expectShownValues("1 / 4; // 0.26 hours\n")).rejects.toThrow("0.25"));
});

// A title, or the name of a VM, tier, quote or service, is shown whole and as it was written.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decode } from "../../src/importers/tables/readSheets.js";
import { quoteValueForMessage } from "../../src/input/diagnostics/inputProblem.js";
import { splitIntoCharacters } from "../../src/input/format/characters.js";
import { buildRunAnswer } from "../../src/report/answer/runAnswer.js";
import { estimateTextWidth, wrapToPixels } from "../../src/report/charts/style/textWidth.js";
import { measureLine, wrapInline } from "../../src/report/format/wrapInline.js";
import { createTempFolder, includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { exactResult } from "./sampleResults.js";

includeVariedDefaults();

const NAME = "iPayGate-{{x}}-$&-订单处理系统主数据库集群";
const characters = (...all: string[]) =>
  fc.array(fc.constantFrom(...all), { minLength: 1, maxLength: 150, size: "max" });

describe("a user's text", () => {
  it("is wrapped to the width of a chart in any script, and loses nothing", () =>
    fc.assert(
      fc.property(
        characters(..."aW-/ 订单。（𠮷한", "e\u0301", "👩‍💻", "🇯🇵"),
        fc.integer({ min: 60, max: 680 }),
        (text, width) => {
          const lines = wrapToPixels(text.join(""), width, 12);
          for (const line of lines) expect(estimateTextWidth(line, 12)).toBeLessThanOrEqual(width);
          expect(lines.flatMap(splitIntoCharacters).filter((one) => one !== " ")).toEqual(
            text.filter((one) => one !== " "),
          );
        },
      ),
    ));

  it("is wrapped to the width of a terminal without spaces, but not before a comma", () =>
    fc.assert(
      fc.property(characters("订", "𠮷", "データ", "单，", "DB用"), fc.integer({ min: 18, max: 80 }), (text, width) => {
        const lines = wrapInline(text.join(""), width);
        for (const line of lines) expect(measureLine(line)).toBeLessThanOrEqual(width);
        const texts = lines.map((line) => line.map((span) => span.text).join(""));
        expect(texts.join("")).toBe(text.join(""));
        expect(texts.filter((line) => line.startsWith("，"))).toEqual([]);
      }),
    ));

  it("takes a full em for a Chinese character in a chart", () => expect(estimateTextWidth("订单", 12)).toBe(24));

  it.each(["订单系统", "billing", "支付/退款", NAME])("%s is the title of an answer", (scenario) =>
    expect(buildRunAnswer({ ...exactResult, scenario }).title).toBe(scenario),
  );

  it("is no template in a table", () => {
    const text = `name\n${NAME}\n<%= y %>\n`;
    expect(decode({ name: "vms.csv", bytes: new TextEncoder().encode(text) }).text).toBe(text);
  });

  it("is quoted whole in a message, unless it would fill the screen", () => {
    expect(quoteValueForMessage("𠮷".repeat(80))).toBe(`"${"𠮷".repeat(80)}"`);
    expect(quoteValueForMessage(`a${"𠮷".repeat(5000)}`)).toMatch(/^"a𠮷{36}…"$/u);
  });
});

const A = `${NAME}a`;
const B = `${NAME}b`;
const FILES = {
  "one.yaml": `{title: "${A}", architecture: active-passive}`,
  "other.yaml": `{title: "${B}", architecture: active-passive, nodes: 3}`,
  "sites.yaml": `{architecture: active-passive, sites: [{name: "${A}", kind: rack, nodes: 1}, {name: "DC-rack", kind: rack, nodes: 1}]}`,
  "stack.yaml": `{title: "${NAME}", downtimeCost: $900/h, stack: {services: {"${A}": {architecture: single, dependsOn: ["${B}"]}, "${B}": {architecture: single}}}}`,
  "bought.yaml": `{title: bought, stack: {services: {"${A}": {availability: 99.9%}}}}`,
  "pool.yaml": `{stack: {pools: {"${A}": {hosts: 3, memory: 512GB}}, services: {"${B}": {pool: "${A}", count: 9, memory: 64GB}}}}`,
  "vms.csv": `Name,Count,vCPUs,Memory (GB),Disk (GB),Tier\n${A},9,4,16,100,${A}\n${B},1,400,16,100,${B}\n`,
  "quotes.csv": `Name,Cores,Memory (GB),Price\n${A},128,512,$20000\n${B},256,768,$50000\n`,
  "tiers.csv": `Tier,RTO,RPO\n${A},1h,15m\n${B},3d,24h\n`,
  "outages.csv": `service,start,end\n${A},2024-01-05 10:00,2024-01-05 11:00\n${B},2024-06-05 10:00,2024-06-05 12:00\n`,
};

/** Removes the markup, the escapes and the line breaks of Markdown and HTML. */
const toBareText = (text: string): string => text.replace(/<[^<>]*>|\\|\s/g, "").replaceAll("&amp;", "&");

it.each(
  sampleCases(8, [
    "run one.yaml --explain",
    "drill one.yaml",
    "drill sites.yaml --fault all",
    "compare one.yaml other.yaml --explain",
    "run stack.yaml --explain",
    "compare stack.yaml bought.yaml --explain",
    "plan stack.yaml --explain",
    "capacity pool.yaml",
    "capacity vms.csv --quotes quotes.csv --explain",
    "plan vms.csv --tiers tiers.csv --survive site --explain",
    "fit outages.csv",
  ]),
)("hasim %s shows names whole and as they were written", { tags: "deep" }, async (command) => {
  const folder = createTempFolder();
  const ask = (more: string) => runHasim(`${command} ${more}`.trim().split(" "), FILES, folder);
  const hasReport = !/^fit|--fault all/.test(command);
  const outcomes = hasReport
    ? [await ask("--format markdown --report r.html --chart c.html"), await ask("--format markdown --details")]
    : [await ask(command.startsWith("fit") ? "" : "--format markdown")];
  const pages = hasReport ? ["r.html", "c.html"].map((file) => readFileSync(join(folder, file), "utf8")) : [];
  for (const { code, stderr } of outcomes) expect(code, stderr).not.toBe(2);
  const text = [...outcomes.map(({ stdout }) => stdout), ...pages].map(toBareText).join();
  expect(text).toContain(NAME);
  const rest = text.replaceAll(NAME, "").replaceAll("DC-rack", "");
  expect(rest.match(/.{0,40}(ipay|dc-rack).{0,40}/gi) ?? []).toEqual([]);
});

import { stripVTControlCharacters } from "node:util";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type Block,
  code,
  headline,
  list,
  paragraph,
  pass,
  preformatted,
  table,
  titledSection,
  verdictMark,
} from "../../src/report/format/document.js";
import { renderDocument } from "../../src/report/format/renderDocument.js";

const render = (width: number, ...blocks: Block[]) =>
  renderDocument([blocks], { color: false, width }).trimEnd().split("\n");
const markdown = (...blocks: Block[]) =>
  renderDocument([blocks], { color: false, width: 80, markdown: true }).trimEnd();

const options = table(
  [
    ["Single server", "$5,280", "15m", verdictMark(false), "It has no second server to fail over to."],
    ["2-node active-passive", "$14,120", "1m 29s", verdictMark(true), ""],
  ],
  { header: ["Option", "Total/yr", "Downtime/yr", "RTO", "Why not"], highlight: 1 },
);

describe("in a terminal", () => {
  it("a table aligns numbers to the right and wraps its text", () => {
    expect(render(78, options)).toEqual([
      "  Option                 Total/yr  Downtime/yr  RTO  Why not",
      "  Single server            $5,280          15m  ✗    It has no second server",
      "                                                     to fail over to.",
      "→ 2-node active-passive   $14,120       1m 29s  ✓",
    ]);
  });

  it("a table that is still too wide is split, and repeats its first column", () => {
    expect(render(60, options).slice(3)).toEqual([
      "",
      "  Option                 Why not",
      "  Single server          It has no second server to fail",
      "                         over to.",
      "→ 2-node active-passive",
    ]);
  });

  it("wide characters take two columns", () => {
    expect(
      render(
        60,
        table([
          ["決済", "a"],
          ["web", "b"],
        ]),
      ),
    ).toEqual(["  決済  a", "  web   b"]);
  });

  it("a line does not break within a duration or a flag", () => {
    expect(render(12, paragraph(["down for 1m 28s; try ", code("--runs 100")]))).toEqual([
      "down for",
      "1m 28s; try",
      "--runs 100",
    ]);
  });

  it("a verdict stands at the right edge, or on the next line", () => {
    expect(render(20, headline("a pair", pass("PASS")))).toEqual(["a pair          PASS"]);
    expect(render(20, headline("a pair in two rooms", pass("PASS")))).toEqual(["a pair in two rooms", "PASS"]);
  });

  it("empty sections are omitted", () => {
    const sections = [[paragraph("a")], titledSection("None", list([])), [table([])], [paragraph("b")]];
    expect(renderDocument(sections, { color: false, width: 80 })).toBe("a\n\nb\n");
  });

  it("color changes nothing else", () => {
    const colored = renderDocument([[options]], { color: true, width: 78 });
    expect(colored).toContain("\u001b[32m✓");
    expect(stripVTControlCharacters(colored).trimEnd().split("\n")).toEqual(render(78, options));
  });

  it("any table fits any width and keeps every word", () => {
    const cell = fc
      .array(fc.stringMatching(/^[a-z]{1,16}$/), { minLength: 1, maxLength: 9 })
      .map((words) => words.join(" "));
    const rows = fc
      .integer({ min: 1, max: 9 })
      .chain((n) => fc.array(fc.array(cell, { minLength: n, maxLength: n }), { minLength: 2, maxLength: 4 }));
    fc.assert(
      fc.property(rows, fc.integer({ min: 60, max: 160 }), ([header, ...body], width) => {
        const lines = render(width, table(body, { header }));
        expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(width);
        expect(new Set(lines.join(" ").trim().split(/\s+/))).toEqual(
          new Set([header, ...body].flat().join(" ").split(" ")),
        );
      }),
      { numRuns: 50 },
    );
  });
});

describe("in Markdown", () => {
  it("a table keeps its alignment and its marked row", () => {
    expect(markdown(options).split("\n")).toEqual([
      "| Option | Total/yr | Downtime/yr | RTO | Why not |",
      "|---|--:|--:|---|---|",
      "| Single server | \\$5,280 | 15m | **✗** | It has no second server to fail over to. |",
      "| → 2-node active-passive | \\$14,120 | 1m 29s | ✓ |  |",
    ]);
  });

  it.each([
    ["<img src=x>", "\\<img src=x>"],
    ["[a](b) *c* _d_ loop_wait", "\\[a\\](b) \\*c\\* \\_d\\_ loop_wait"],
    ["a|b\n# c", "a\\|b \\# c"],
    ["- a", "\\- a"],
    ["1. a", "1\\. a"],
    ["@team &lt;", "@&#8203;team \\&lt;"],
  ])("%j stays text", (text, escaped) => expect(markdown(paragraph(text))).toBe(escaped));

  it("backticks cannot end a span of code or a drawing", () => {
    expect(markdown(paragraph(code("a`b")))).toBe("`` a`b ``");
    expect(markdown(preformatted(() => ["```"]))).toBe("````text\n```\n````");
  });
});

import { expect, it } from "vitest";
import {
  code,
  heading,
  list,
  paragraph,
  preformatted,
  table,
  verdictMark,
} from "../../../src/report/format/document.js";
import { renderHtmlBlocks } from "../../../src/report/html/renderHtmlBlocks.js";
import { chart, columns, keyFigures, type ReportBlock } from "../../../src/report/html/reportDocument.js";
import { buildShortList } from "../../../src/report/html/sharedReportParts.js";

const render = (...blocks: ReportBlock[]) => renderHtmlBlocks(blocks, { figures: new Map(), headingTag: "h2" });

it("escapes the text of every kind of block", () => {
  const text = "<img src=x>";
  const html = render(
    heading(text),
    columns([paragraph(code(text))], [list([text])]),
    table([[text, text]], { header: [text, text] }),
    preformatted(() => [text]),
    keyFigures([{ label: text, value: text, note: text }]),
    {
      kind: "diagram",
      clients: text,
      sites: [{ name: text, nodes: [{ label: text, isActive: true }] }],
      link: text,
      supporting: [text],
    },
  );
  expect(html).not.toContain("<img");
  expect(html.match(/img src=x/g)).toHaveLength(16);
});

it("aligns numbers, highlights a row and names the marks of verdicts", () => {
  const html = render(
    table([["pair", "$14,900", verdictMark(null)]], { header: ["Option", "Cost", "RTO"], highlight: 0 }),
  );
  expect(html).toContain('<tr class="chosen"><th scope="row">pair</th><td class="number">$14,900</td>');
  expect(html).toContain('aria-label="inconclusive"');
});

it("omits empty blocks, and charts that the result does not have", () => {
  expect(render(list([]), table([]), chart("layout"))).toBe("");
});

it("a list on the first page shows whole items, and counts those that do not fit", () => {
  const items = ["a", "b", "c"].map((letter) => letter.repeat(100));
  expect(buildShortList("Limits", items, 300)).toContainEqual(
    list([items[0]!, items[1]!, "See the appendices for 1 more, in the HTML file."]),
  );
  expect(buildShortList("Limits", [], 300)).toEqual([]);
});

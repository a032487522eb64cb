import type { Charts } from "../charts/chartsOf.js";
import { figures, page } from "../charts/style/page.js";
import { escaped } from "../format/layout.js";
import { type Made, type Part, type Report, SECTIONS, type Section } from "./report.js";

const LOOKS = `
body { max-width: 760px; line-height: 1.45; font-size: 14px; }
h1 { font-size: 24px; } h2 { font-size: 18px; margin-top: 2.2em; }
.verdict { font-size: 18px; font-weight: bold; border-left: 6px solid; padding: .4em .8em; }
.good { border-color: #2e7d32; } .bad { border-color: #c1121f; } .open { border-color: #8a6d00; }
table { border-collapse: collapse; margin: 1em 0; width: 100%; }
th, td { text-align: left; vertical-align: top; padding: 3px 12px 3px 0; border-bottom: 1px solid #8888; font-weight: normal; }
thead th, .facts td { font-weight: bold; }
td { font-variant-numeric: tabular-nums; }
.part { padding-left: 1.2em; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; font-size: 12px; }
@page { size: A4; margin: 15mm; }
@media print {
  body { margin: 0; padding: 0; max-width: none; font-size: 12px; }
  tr, figure, li, .verdict { break-inside: avoid; }
  h2, p:has(+ table), p:has(+ ul) { break-after: avoid; }
  thead { display: table-header-group; }
}`;

/** Renders a report as a self-contained HTML page, for light and dark screens and for print. */
export async function reportHtml(report: Report, charts: Charts, made: Made): Promise<string> {
  const { title, verdict, facts, warnings, sections } = report;
  const parts = [`<p class="verdict ${verdict.standing}">${escaped(verdict.text)}</p>`];
  if (facts.length > 0) parts.push(tableHtml(facts, false, "facts"));
  if (warnings.length > 0) parts.push(`<p>Before relying on this:</p>`, listHtml(warnings));
  for (const [name, heading] of Object.entries(SECTIONS) as [Section, string][]) {
    const drawn: string[] = [];
    for (const part of sections[name] ?? []) drawn.push(await partHtml(part, charts));
    const content = drawn.filter((html) => html !== "");
    if (content.length > 0) parts.push(`<h2 id="${name}">${heading}</h2>`, ...content);
  }
  parts.push(`<h2 id="replay">How to get the same figures again</h2>`, madeHtml(made));
  return page(title, parts.join("\n"), LOOKS);
}

async function partHtml(part: Part, charts: Charts): Promise<string> {
  if (typeof part === "string") return `<p>${escaped(part)}</p>`;
  if ("list" in part) return listHtml(part.list);
  if ("rows" in part) return tableHtml(part.rows, part.hasHead ?? false);
  const chart = charts.get(part.chart);
  return chart ? figures(new Map([[part.chart, chart]])) : "";
}

const listHtml = (texts: readonly string[]): string =>
  `<ul>\n${texts.map((text) => `<li>${escaped(text)}</li>`).join("\n")}\n</ul>`;

function tableHtml(rows: readonly (readonly string[])[], hasHead: boolean, kind = ""): string {
  const width = rows.reduce((most, row) => Math.max(most, row.length), 0);
  const head = hasHead ? rows[0]! : undefined;
  const cells = (row: readonly string[]) => Array.from({ length: width }, (_, i) => row[i] ?? "");
  const heading = head && `<thead><tr>${cells(head).map(headCell).join("")}</tr></thead>\n`;
  const body = rows.slice(hasHead ? 1 : 0).map((row) => `<tr>${cells(row).map(cell).join("")}</tr>`);
  return `<table${kind && ` class="${kind}"`}>\n${heading ?? ""}<tbody>\n${body.join("\n")}\n</tbody>\n</table>`;
}

const headCell = (text: string): string => (text === "" ? "<td></td>" : `<th scope="col">${escaped(text)}</th>`);

/**
 * Escapes text and controls where it wraps: long names may break after a dot or slash, and a number stays with its
 * unit.
 */
const breakable = (text: string): string =>
  escaped(text)
    .replace(/(?<=[a-z][./])(?=[a-z])/gi, "<wbr>")
    .replace(/(?<=\d) (?=[a-zµ%]+\b|%)/g, "\u00a0");

/**
 * Renders a body cell. The first cell is the row's header, and is indented if the row is a sub-item of the one above.
 */
function cell(text: string, i: number): string {
  if (i > 0 || text === "") return `<td>${breakable(text)}</td>`;
  return `<th scope="row"${text.startsWith(" ") ? ' class="part"' : ""}>${breakable(text.trim())}</th>`;
}

function madeHtml({ version, command, files }: Made): string {
  const told = files.map(
    ({ name, sha256, text }) =>
      `<p>${escaped(name)}, SHA-256 <code>${sha256}</code>:</p>\n<pre>${escaped(text).replaceAll("&#10;", "\n")}</pre>`,
  );
  return [`<p>hasim ${escaped(version)}, with this command:</p>`, `<pre>${escaped(command)}</pre>`, ...told].join("\n");
}

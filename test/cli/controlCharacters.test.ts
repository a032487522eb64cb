// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { formatCommandOutput } from "../../src/cli/outputs/writeFilesAndPrint.js";
import { escapeControlCharsDeep } from "../../src/input/diagnostics/escapeControlChars.js";
import { heading } from "../../src/report/format/document.js";
import { renderDocument } from "../../src/report/format/renderDocument.js";
import { createTempFolder, runHasim } from "./runCli.js";

/**
 * A title that clears the screen, sets the window title, reverses the text, has a one-character escape and is invalid
 * in XML.
 */
const TITLE = "a\u001b[2Jb\u001b]0;c\u0007d\u202ee\u009b31mf\u0000";
const ESCAPED = "a␛[2Jb␛]0;c␇d�e�31mf␀";
/** Matches all control characters except tabs and newlines. */
const CONTROL_CHARS = /(?![\t\n])\p{Cc}|[\u202a-\u202e\u2066-\u2069]/u;

const scenario = (text: string) => ({ "s.yaml": `title: ${JSON.stringify(TITLE)}\n${text}\n` });

describe("control characters in user input are displayed, not interpreted", () => {
  it.concurrent("in a drill's text, chart, report and JUnit file", async () => {
    const folder = createTempFolder();
    const outputs = ["--chart", "d.svg", "--report", "r.html", "--junit", "j.xml"];
    const inputs = scenario("drill: {platform: etcd, fault: kill, trials: 2, thresholds: [ttr < 1h]}");
    const { stdout, stderr } = await runHasim(["drill", "s.yaml", ...outputs], inputs, folder);
    const files = ["d.svg", "r.html", "j.xml"].map((name) => readFileSync(join(folder, name), "utf8"));
    expect(stderr).toBe("");
    for (const text of [stdout, ...files]) {
      expect(text).toContain(ESCAPED);
      expect(text).not.toMatch(CONTROL_CHARS);
    }
  });

  it.concurrent("in JSON, which still parses to the original text", async () => {
    const { stdout } = await runHasim(["solve", "s.yaml", "--json"], scenario("architecture: single"));
    expect(stdout).not.toMatch(CONTROL_CHARS);
    expect(JSON.parse(stdout).scenario).toBe(TITLE);
  });

  it.concurrent("in error messages", async () => {
    const { code, stderr } = await runHasim(["check", "s.yaml"], scenario(`"a\\e[2Jb": 1`));
    expect(code).toBe(2);
    expect(stderr).toContain("a␛[2Jb");
    expect(stderr).not.toMatch(CONTROL_CHARS);
  });

  it("but hasim's own color codes are kept", () => {
    const bold = ({ scenario }: { scenario: string }) =>
      renderDocument([[heading(scenario)]], { color: true, width: 80 }).trim();
    expect(formatCommandOutput({}, { scenario: "\u001b[31mred" }, JSON.stringify, bold)).toBe(
      "\u001b[1m␛[31mred\u001b[22m",
    );
  });
});

it("a title with replacement patterns stays text in a chart", async () => {
  const folder = createTempFolder();
  const inputs = { "s.yaml": `title: "Cost in $'000, $$ and $\`"\ndrill: {platform: etcd, fault: kill, trials: 2}\n` };
  await runHasim(["drill", "s.yaml", "--chart", "d.svg"], inputs, folder);
  const svg = readFileSync(join(folder, "d.svg"), "utf8");
  expect(svg).toMatch(/^<svg role="img" aria-label="[^"<]*Cost in \$('|&#39;)000, \$\$ and \$`[^"<]*" /);
  expect(svg.match(/<\/svg>/g)).toHaveLength(1);
});

describe("escaping a result", () => {
  it("returns the same object if there is nothing to escape", () => {
    const result = { names: ["Zürich", "two\nlines"], worst: Number.POSITIVE_INFINITY };
    expect(escapeControlCharsDeep(result)).toBe(result);
  });

  it("preserves shared references, and escapes keys too", () => {
    const part = { "\u001b": 1, list: new Float64Array(2), none: undefined };
    const { a, b } = escapeControlCharsDeep({ a: part, b: [part] });
    expect(a).toEqual({ "␛": 1, list: new Float64Array(2), none: undefined });
    expect(b[0]).toBe(a);
  });
});

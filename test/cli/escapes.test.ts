import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { told } from "../../src/cli/outputs/conclude.js";
import { printableAnswer } from "../../src/input/diagnostics/printable.js";
import { paintOf } from "../../src/report/format/layout.js";
import { hasim, somewhere } from "./hasim.js";

/** Clears the screen, names the window, turns the text around, begins a code in one letter, and is no XML. */
const TITLE = "a\u001b[2Jb\u001b]0;c\u0007d\u202ee\u009b31mf\u0000";
const SHOWN = "a␛[2Jb␛]0;c␇d�e�31mf␀";
/** All but tabs and ends of lines. */
const OBEYED = /(?![\t\n])\p{Cc}|[\u202a-\u202e\u2066-\u2069]/u;

const scenario = (text: string) => ({ "s.yaml": `title: ${JSON.stringify(TITLE)}\n${text}\n` });

describe("codes in what people wrote are shown and not obeyed", () => {
  it.concurrent("in a drill, its pictures and its records", async () => {
    const folder = somewhere();
    const outputs = ["--chart", "d.svg", "--report", "r.html", "--junit", "j.xml"];
    const given = scenario("drill: {platform: etcd, fault: kill, trials: 2, thresholds: [ttr < 1h]}");
    const { stdout, stderr } = await hasim(["drill", "s.yaml", ...outputs], given, folder);
    const files = ["d.svg", "r.html", "j.xml"].map((name) => readFileSync(join(folder, name), "utf8"));
    expect(stderr).toBe("");
    for (const text of [stdout, ...files]) {
      expect(text).toContain(SHOWN);
      expect(text).not.toMatch(OBEYED);
    }
  });

  it.concurrent("in JSON, which still says what was written", async () => {
    const { stdout } = await hasim(["solve", "s.yaml", "--json"], scenario("architecture: single"));
    expect(stdout).not.toMatch(OBEYED);
    expect(JSON.parse(stdout).scenario).toBe(TITLE);
  });

  it.concurrent("in complaints", async () => {
    const { code, stderr } = await hasim(["check", "s.yaml"], scenario(`"a\\e[2Jb": 1`));
    expect(code).toBe(2);
    expect(stderr).toContain("a␛[2Jb");
    expect(stderr).not.toMatch(OBEYED);
  });

  it("but the colours of our own stay", () => {
    const bold = ({ scenario }: { scenario: string }) => paintOf({ colour: true, width: 80 }).bold(scenario);
    expect(told({}, { scenario: "\u001b[31mred" }, JSON.stringify, bold)).toBe("\u001b[1m␛[31mred\u001b[22m");
  });
});

it("a title with replacement patterns stays text in a chart", async () => {
  const folder = somewhere();
  const given = { "s.yaml": `title: "Cost in $'000, $$ and $\`"\ndrill: {platform: etcd, fault: kill, trials: 2}\n` };
  await hasim(["drill", "s.yaml", "--chart", "d.svg"], given, folder);
  const svg = readFileSync(join(folder, "d.svg"), "utf8");
  expect(svg).toMatch(/^<svg role="img" aria-label="[^"<]*Cost in \$('|&#39;)000, \$\$ and \$`[^"<]*" /);
  expect(svg.match(/<\/svg>/g)).toHaveLength(1);
});

describe("an answer", () => {
  it("of clean texts stays the same one", () => {
    const answer = { names: ["Zürich", "two\nlines"], worst: Number.POSITIVE_INFINITY };
    expect(printableAnswer(answer)).toBe(answer);
  });

  it("keeps its shape: what was one part is one part, and keys are cleaned too", () => {
    const part = { "\u001b": 1, list: new Float64Array(2), none: undefined };
    const { a, b } = printableAnswer({ a: part, b: [part] });
    expect(a).toEqual({ "␛": 1, list: new Float64Array(2), none: undefined });
    expect(b[0]).toBe(a);
  });
});

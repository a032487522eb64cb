import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { formatters, rows, solve, table } from "../../src/index.js";
import { runHasim } from "../cli/runCli.js";

const FAST = { exact: { insight: false } };

interface Cell {
  readonly cell_type: "markdown" | "code";
  readonly source: readonly string[];
  readonly outputs?: readonly { readonly data?: Readonly<Record<string, string | readonly string[]>> }[];
}

const root = fileURLToPath(new URL("../../", import.meta.url));
const names = readdirSync(`${root}notebooks`).filter((file) => file.endsWith(".ipynb"));
const readCells = (name: string): Cell[] => JSON.parse(readFileSync(`${root}notebooks/${name}`, "utf8")).cells;
const outputText = ({ outputs = [] }: Cell) => outputs.flatMap(({ data = {} }) => Object.values(data).flat()).join("");

describe("notebooks", () => {
  it.each(names)(
    "%s opens with a question and the answer that it computes, and has output in every code cell",
    (name) => {
      const cells = readCells(name);
      expect(cells[0]!.source[0]).toMatch(/^# .*\?\n$/);
      const answer = cells[0]!.source.join("").split("\n\n")[1]!.replaceAll(/^> /gm, "");
      expect(answer).toBe(`**Answer.** ${outputText(cells.at(-1)!)}`);
      const code = cells.filter((cell) => cell.cell_type === "code");
      for (const cell of code) expect(outputText(cell)).not.toBe("");
      expect(code.flatMap(({ outputs = [] }) => outputs.flatMap(({ data = {} }) => Object.keys(data)))).toContain(
        "image/png",
      );
      expect(readFileSync(`${root}docs/reference/library.md`, "utf8")).toContain(`(../../notebooks/${name})`);
    },
  );

  it("show the same values as the command line", { tags: "deep" }, async () => {
    const scenario = `${root}scenarios/training-on-16384-gpus.yaml`;
    const { stdout } = await runHasim(["run", scenario, "--method", "monte-carlo", "--runs", "2", "--json"]);
    const { every, kept } = JSON.parse(stdout).checkpoints.best;
    const output = readCells("checkpoints.ipynb").map(outputText).join("");
    expect(output).toContain(`<td>${formatters.duration(every)}</td><td>${formatters.share(kept)}</td>`);
  });
});

describe("the notebook helpers", () => {
  const two = { results: ["single", "active-passive"].map((architecture) => solve({ architecture }, {}, FAST)) };

  it("rows returns one row of plain numbers per design", () => {
    const [single, pair] = rows(two);
    expect([single!.design, pair!.design]).toEqual(["single", "active-passive"]);
    expect(single!.downtime).toBe(two.results[0]!.perService.downtimePerYear.mean);
    expect(single!.downtime! / 3600 / 8766).toBeCloseTo(single!.unavailability!, 12);
  });

  it("table returns its records and displays them as escaped HTML", () => {
    const lines = [{ design: "<n+1>", nodes: 6 }];
    const displayed = table(lines);
    expect(displayed).toEqual(lines);
    const display = Reflect.get(displayed, Symbol.for("Jupyter.display")) as () => Record<string, string>;
    expect(display()["text/html"]).toContain("<td>&lt;n+1&gt;</td><td>6</td>");
  });
});

// @module-tag deep
import { expect, it } from "vitest";
import { estimateTextWidth } from "../../src/report/charts/style/textWidth.js";
import { drawChart } from "../../src/web/engine/charts/drawResult.js";
import { runHasim } from "../cli/runCli.js";

const COMPARE = ["compare", "--arch", "single,n+1,active-passive,warm-standby"];
const TARGETS = ["--rto", "5m", "--rpo", "1m", "--downtime-cost", "$500/min"];

const answer = async (args: string[]) => JSON.parse((await runHasim([...args, "--json"])).stdout);

/** Lists the upright lines of text that Vega shows, each with its box in the image. */
function listLabels(svg: string) {
  const origins = [{ x: 0, y: 0 }];
  const labels: { text: string; left: number; right: number; y: number }[] = [];
  for (const [, tag, attributes, content] of svg.matchAll(/<(\/?g|text)\b([^>]*)>((?:[^<]|<\/?tspan)*)/g)) {
    const [, dx = 0, dy = 0] = /translate\(([^,]+),([^)]+)\)/.exec(attributes) ?? [];
    const x = origins.at(-1).x + Number(dx);
    const y = origins.at(-1).y + Number(dy);
    if (tag === "/g") origins.pop();
    else if (tag === "g" && !attributes.endsWith("/")) origins.push({ x, y });
    if (tag !== "text" || /rotate|opacity="0"/.test(attributes)) continue;
    const anchor = ["start", "middle", "end"].findIndex((name) => attributes.includes(`text-anchor="${name}"`));
    const lines = content.split(/<[^>]*>/).filter((line) => line !== "");
    for (const [i, line] of lines.entries()) {
      const text = line.replace(/&\w+;/g, "<");
      const width = estimateTextWidth(text, 12, attributes.includes('font-weight="bold"'));
      labels.push({ text, left: x - (anchor * width) / 2, right: x + width - (anchor * width) / 2, y: y + 14 * i });
    }
  }
  return labels;
}

async function expectReadable(source, width: number): Promise<void> {
  const { svg } = await drawChart(source, undefined, width, "light");
  const labels = listLabels(svg);
  const overlapping = labels.flatMap((a, i) =>
    labels
      .slice(i + 1)
      .filter((b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.abs(a.y - b.y) < 10)
      .map((b) => `${a.text} | ${b.text}`),
  );
  expect(labels.length).toBeGreaterThan(8);
  expect(overlapping, `at ${width}`).toEqual([]);
  // A wider image is scaled down, and its text with it.
  expect(Number(/ width="([\d.]+)"/.exec(svg)[1]), `at ${width}`).toBeLessThanOrEqual(1.05 * width);
}

it("a chart on a narrow screen keeps its labels apart, and at their size", async () => {
  const source = { kind: "comparison", result: await answer([...COMPARE, ...TARGETS]) };
  for (const width of [320, 460]) await expectReadable(source, width);
});

import { mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Resvg } from "@resvg/resvg-js";
import { describe, expect, it } from "vitest";
import { runHasim } from "./runCli.js";

/** Its title is short, so that the strip around it is mostly background. */
const drill = ["drill", "--platform", "haproxy", "--trials", "20"];

async function writeChart(name: string, ...flags: string[]): Promise<Buffer> {
  const file = join(mkdtempSync(join(tmpdir(), "hasim-charts-")), name);
  const { code, stderr } = await runHasim([...drill, "--chart", file, ...flags]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return readFileSync(file);
}

/** Counts the dark and light pixels in the strip that contains the title. */
function countTitlePixels(png: Buffer) {
  const width = png.readUInt32BE(16);
  const height = png.readUInt32BE(20);
  const image = `<image width="${width}" height="${height}" href="data:image/png;base64,${png.toString("base64")}"/>`;
  const { pixels } = new Resvg(
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="60">${image}</svg>`,
  ).render();
  let dark = 0;
  let light = 0;
  for (let at = 0; at < pixels.length; at += 4) {
    if (pixels[at]! < 80) dark++;
    if (pixels[at]! > 200) light++;
  }
  return { dark, light };
}

describe("--chart", () => {
  it.concurrent("renders a PNG with text, whatever fonts are installed", async () => {
    const { dark, light } = countTitlePixels(await writeChart("c.png"));
    expect(dark).toBeGreaterThan(1000);
    expect(light).toBeGreaterThan(10 * dark);
  });

  it.concurrent("renders a dark theme with --dark", async () => {
    const { dark, light } = countTitlePixels(await writeChart("c.png", "--dark"));
    expect(light).toBeGreaterThan(1000);
    expect(dark).toBeGreaterThan(10 * light);
  });

  it.concurrent("writes a self-contained HTML page, and a Vega-Lite specification", async () => {
    const page = String(await writeChart("c.html"));
    expect(page).toContain("prefers-color-scheme: dark");
    expect(page).not.toMatch(/<(script|link rel="stylesheet"|img)/);
    expect(JSON.parse(String(await writeChart("c.vl.json")))).toMatchObject({
      $schema: expect.stringContaining("vega-lite"),
      title: { text: [expect.stringMatching(/^Service is restored within /)] },
    });
  });

  it.concurrent.each([
    [["--chart", "c.jpg"], /^c\.jpg: must end in \.svg or \.png or \.html or \.vl\.json; try "c\.svg"/],
    [["--dark"], /^--dark: applies only with --chart/],
  ])("rejects %j before running the drill", async (flags, message) => {
    const { code, stderr, files } = await runHasim([...drill, ...flags]);
    expect({ code, files }).toEqual({ code: 2, files: [] });
    expect(stderr).toMatch(message);
  });

  it.concurrent("lists the available charts if the requested one does not exist", async () => {
    const argv = ["run", "--arch", "single", "--runs", "20", "--chart", "c.svg", "--draw", "layout"];
    const { code, stderr } = await runHasim(argv);
    expect(code).toBe(2);
    expect(stderr).toMatch(
      /^--draw: this result has no data for the "layout" chart; try "causes or outages or years or forecast"/,
    );
  });
});

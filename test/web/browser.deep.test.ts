// @module-tag deep
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { encodeShareLink } from "../../src/web/shareLink.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { launchBrowser } from "../report/charts/browserHelpers.js";
import { sampleCases } from "../sampling.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  openPage,
  readInnerText,
  servePage,
  unfold,
  visitPage,
  waitForFinalMetrics,
  waitForPlayback,
} from "./pageDriver.js";

includeVariedDefaults();

const scenario = (name: string) => readFileSync(join(import.meta.dirname, "../../scenarios", name), "utf8");

describe("the page in Chromium", { tags: "chromium" }, () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await launchBrowser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  async function openExplored(text: string): Promise<Page> {
    const { stdout } = await runHasim(["explore", "given.yaml"], { "given.yaml": text });
    return openPage(chromium, /file:\S+/.exec(stdout)![0]);
  }

  it("plays a failure and computes the metrics without input, from a server", async () => {
    const { address, requested } = await servePage();
    const page = await openPage(chromium, address, { reducedMotion: "no-preference", refinesMetrics: true });
    await findButton(page, "Faster").click({ clickCount: 3 });
    await findButton(page, "node-2 (active)").waitFor();
    await waitForFinalMetrics(page);
    // The example has a price, so its figure counts the network, the rack and the site too.
    expect(await readInnerText(page, ".answer")).toMatch(/site and rack outages.*availability\s+99\.98/s);
    expect(requested).toEqual(["/"]);
  });

  it("treats a title as text, and keeps its state after an invalid scenario or link", async () => {
    const title = "</script><!-- <b>R&D</b> $& {{view}}";
    const page = await openExplored(`title: '${title}'\narchitecture: quorum\n`);
    await unfold(page, "Scenario and commands");
    await page.getByLabel("Scenario text").fill("architecture: quorum\nnodes: many\n");
    await findButton(page, "Apply changes").click();
    await waitForPlayback(page);
    expect(await readInnerText(page, ".notice")).toContain("scenario.yaml:2:8 nodes");
    await page.goto(`${page.url()}#v1.eJyr`);
    await page.getByText("truncated or damaged").waitFor();
    expect(await readInnerText(page, "h1")).toBe(title);
  });

  describe("gives the same JSON as the command line", () => {
    const platforms = {
      etcd: "quorum",
      pacemaker: "active-passive",
      patroni: "active-passive",
      keepalived: "active-passive",
      haproxy: "active-active",
      rds: "active-passive",
    };
    const files = [
      ...[
        "stack/web-and-database-tiers",
        "five-services-one-spare",
        "cold-standby",
        "common-cause",
        "one-server",
        "postgres-two-node",
      ],
      ...["frozen-process", "two-node-split-brain", "network-partition", "graceful-stop", "storage-disconnect"].map(
        (name) => `drills/${name}`,
      ),
    ];
    // By default these need millions of events of importance sampling, which other designs cover. Frequent outages let them converge sooner.
    const slowDesigns = ["orchestrated", "pilot-light", "warm-standby", "hot-standby", "multi-site"];
    const releases = "disruptions: [{kind: release, every: 30d, found: 5min, mended: 1h}]\n";
    const texts = [
      ...sampleCases(
        4,
        ARCHITECTURES.map(({ name }, seed) => [
          name,
          `architecture: ${name}\nseed: ${seed}\n${slowDesigns.includes(name) ? releases : ""}`,
        ]),
      ),
      ...sampleCases(4, Object.entries(platforms)).map(([name, design]) => [
        name,
        `architecture: ${design}\nplatform: {name: ${name}}\n`,
      ]),
      ...sampleCases(4, files).map((name) => [name, scenario(`${name}.yaml`)]),
    ];
    let page: Page;
    beforeAll(async () => {
      ({ page } = await visitPage(chromium, DEFAULT_PAGE_URL));
    }, 120_000);

    it.each(sampleCases(texts.length, texts, texts.length - 3))("%s", async (_, text) => {
      await page.goto(DEFAULT_PAGE_URL + (await encodeShareLink({ setting: { scenario: text } })));
      await expect.poll(() => page.getByLabel("Scenario text").inputValue(), { timeout: 120_000 }).toBe(text);
      await waitForPlayback(page);
      const drill = await page.getByLabel("Files and commands").locator("pre").textContent();
      for (const [command, file, content] of [
        ["run", "scenario.yaml", text],
        ["drill", "drill.yaml", drill],
      ]) {
        const { stdout } = await runHasim([command, file, "--json"], { [file]: content });
        expect(readFileSync(await downloadFromButton(page, `JSON output of ${command}`), "utf8")).toBe(stdout);
      }
    });
  });
});

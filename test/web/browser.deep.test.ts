// @module-tag deep
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { EXAMPLES } from "../../src/web/examples.js";
import { encodeShareLink } from "../../src/web/shareLink.js";
import { createTempFolder, includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { findAccessibilityViolations, launchBrowser } from "../report/charts/browserHelpers.js";
import { sampleCases } from "../sampling.js";
import {
  DEFAULT_PAGE_URL,
  downloadFromButton,
  findButton,
  mouseInput,
  openPage,
  readInnerText,
  servePage,
  unfold,
  VISITORS,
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

  async function openExplored(text: string, file = "given.yaml"): Promise<Page> {
    const { stdout } = await runHasim(["explore", file], { [file]: text });
    return openPage(chromium, /file:\S+/.exec(stdout)![0]);
  }

  it("plays a failure and computes the metrics without input, from disk and from a server", {
    tags: "release",
  }, async () => {
    const { address: hosted, requested } = await servePage();
    for (const address of [DEFAULT_PAGE_URL, hosted]) {
      const page = await openPage(chromium, address, { reducedMotion: "no-preference", refinesMetrics: true });
      await findButton(page, "Faster").click({ clickCount: 3 });
      await findButton(page, "node-2 (active)").waitFor();
      await waitForFinalMetrics(page);
      // The example has a price, so its figure counts the network, the rack and the site too.
      expect(await readInnerText(page, ".answer")).toMatch(/site and rack outages.*availability\s+99\.98/s);
    }
    expect(requested).toEqual(["/"]);
  });

  it("shows a retry storm and prevents it", async () => {
    const page = await openPage(chromium, DEFAULT_PAGE_URL);
    await findButton(page, "Retry storm").click();
    await findButton(page, "limit each queue to 25 requests").waitFor();
    expect(await readInnerText(page, ".outcome b")).toContain("The service collapses in every run");
    await findButton(page, "Prevent it").click();
    await page.getByText("Before the change").waitFor();
    expect(await readInnerText(page, ".outcome b")).toMatch(/ 5(\.\d)?% of all requests fail/);
  });

  it("shows the first example before any worker responds, as the engine then computes it", async () => {
    const early = await chromium.newPage({ reducedMotion: "reduce", viewport: { width: 1280, height: 800 } });
    onTestFinished(() => early.close());
    await early.addInitScript("Worker.prototype.postMessage = () => {}");
    await early.goto(DEFAULT_PAGE_URL);
    expect(await readInnerText(early, ".answer")).toMatch(/refining.*infrastructure cost\/year\s+\$\d/s);
    const computed = await openPage(
      chromium,
      DEFAULT_PAGE_URL + (await encodeShareLink({ setting: EXAMPLES[0].setting })),
    );
    expect(await readInnerText(early, ".theatre")).toBe(await readInnerText(computed, ".theatre"));
  });

  describe.each(VISITORS)("operated by %s", (_, { press, raise }, display) => {
    async function expectReadable(page: Page) {
      expect(await findAccessibilityViolations(page)).toEqual([]);
      expect(await page.evaluate("document.documentElement.scrollWidth - innerWidth")).toBeLessThanOrEqual(0);
    }

    it("kills the leader and shows which node takes over, and when", async () => {
      const page = await openPage(chromium, DEFAULT_PAGE_URL, display);
      await press(findButton(page, "Step back"));
      await press(findButton(page, "power off node-1 (active)"));
      const [, seconds] = /node-2: the service is back after ([\d.]+)s/.exec(await readInnerText(page, ".outcome b"))!;
      // The third heartbeat is missed after 2 to 3 s, and the failover takes 5 s.
      expect(Math.floor(Number(seconds))).toBe(7);
      for (let step = 0; step < 4; step++) await press(findButton(page, "Step forward"));
      expect(await readInnerText(page, ".sentence")).toContain("node-2 is now active and runs the service");
      expect(await readInnerText(page, ".clock")).toBe(`${Number(seconds).toFixed(1)}s`);
      await expectReadable(page);
    });

    it("finds the timeout at which a 5 s freeze causes no failover", async () => {
      const page = await openPage(chromium, DEFAULT_PAGE_URL, { ...display, refinesMetrics: true });
      await press(findButton(page, "Freeze it for 5s"));
      // Five heartbeats are missed in 5 s, never six.
      for (const timeout of ["3", "4", "5"]) {
        expect(await page.getByLabel("Detection timeout").inputValue()).toBe(timeout);
        expect(await readInnerText(page, ".outcome b")).toMatch(/^Failover/);
        await raise(page.getByLabel("Detection timeout"));
      }
      expect(await readInnerText(page, ".outcome")).toMatch(/^No failover.*Before the change: Failover/s);
      await waitForFinalMetrics(page);
      expect(await readInnerText(page, ".change")).toMatch(
        /^Detection timeout 5s → 6s: [\d.]+m?s more downtime per year/,
      );
    });

    it("shows a split brain and prevents it", async () => {
      const page = await openPage(chromium, DEFAULT_PAGE_URL, display);
      await press(findButton(page, "Partition the network"));
      for (let step = 0; step < 2; step++) await press(findButton(page, "Step forward"));
      expect(await findButton(page, "active (split brain)").count()).toBe(2);
      await expectReadable(page);
      await press(findButton(page, "Prevent it"));
      expect(await readInnerText(page, ".outcome b")).not.toContain("Split brain");
      const drill = readFileSync(await downloadFromButton(page, "Save drill.yaml"), "utf8");
      const { stdout } = await runHasim(["drill", "drill.yaml", "--trials", "200", "--json"], { "drill.yaml": drill });
      expect(JSON.parse(stdout).splitBrainSeconds).toBe(0);
    });

    it("shows all three scopes, and judges the targets in the one that is chosen", async () => {
      const scenario = "architecture: active-passive\nobjectives: {availability: 99.99%}\n";
      const page = await openPage(chromium, DEFAULT_PAGE_URL + (await encodeShareLink({ setting: { scenario } })), {
        ...display,
        refinesMetrics: true,
      });
      await waitForFinalMetrics(page);
      expect(await readInnerText(page, ".scopes")).toMatch(/Cluster.*✓.*Infrastructure.*✗.*Production.*✗/s);
      expect(await readInnerText(page, ".answer .badge")).toMatch(/^FAIL/);
      await page.getByRole("radio", { checked: true }).press("ArrowUp");
      await page.locator(".answer .badge", { hasText: "PASS" }).waitFor();
      expect(await page.getByLabel("Scenario text").inputValue()).toContain("scope: cluster");
      await expectReadable(page);
    });

    it("shares the state as a link and as a file", async () => {
      const page = await openPage(chromium, (await servePage()).address, display);
      await press(findButton(page, "Partition the network"));
      await raise(page.getByLabel("Nodes"));
      await press(findButton(page, "Step forward"));
      await press(findButton(page, "Copy link"));
      await page.getByText("Link copied").waitFor();
      const file = join(createTempFolder(), "sent.html");
      copyFileSync(await downloadFromButton(page, "Save page"), file);
      const seen = await readInnerText(page, ".theatre");
      expect(seen).toContain("cannot reach node-2, node-3");
      for (const address of [await page.evaluate("navigator.clipboard.readText()"), `file://${file}`])
        expect(await readInnerText(await openPage(chromium, address, display), ".theatre")).toBe(seen);
    });
  });

  it("injects faults into a zone, a link and a disk", async () => {
    const page = await openPage(chromium);
    await page.getByLabel("Sites").fill("2");
    await waitForPlayback(page);
    for (const [name, kind] of [
      ["power off zone 2", "shutdown"],
      ["disconnect the network link of node-2", "partition"],
      ["disconnect the storage of node-2", "storageDisconnect"],
    ]) {
      await mouseInput.press(findButton(page, "Step forward"));
      await mouseInput.press(findButton(page, name));
      const { faults } = JSON.parse(readFileSync(await downloadFromButton(page, "JSON output of drill"), "utf8"));
      expect(faults).toMatchObject([{ target: "node-1" }, { kind, target: "node-2" }]);
      await mouseInput.press(findButton(page, "Fail the active node"));
    }
  });

  it("names every state in full on a phone, above a time axis", async () => {
    const link = await encodeShareLink({ setting: { scenario: "architecture: active-passive\n" } });
    const page = await openPage(chromium, DEFAULT_PAGE_URL + link, {
      colorScheme: "dark",
      viewport: { width: 360, height: 740 },
    });
    await mouseInput.press(findButton(page, "Partition the network"));
    const labels = await page.locator(".lane div span span:last-child").evaluateAll((spans) =>
      spans.map((span) => {
        const [own, segment] = [span, span.parentElement].map((node) => node.getBoundingClientRect());
        return {
          text: span.textContent,
          isShown: own.top < segment.bottom - 1,
          fits: own.right <= segment.right + 0.5,
        };
      }),
    );
    expect(labels.filter(({ isShown, fits }) => isShown && !fits)).toEqual([]);
    const missing = labels.filter(({ text }) => !labels.some((label) => label.text === text && label.isShown));
    expect(missing.length).toBeGreaterThan(0);
    for (const { text } of missing) expect(await readInnerText(page, ".legend")).toContain(text);
    const ticks = await page
      .locator(".axis div span")
      .evaluateAll((spans) => spans.map((span) => span.getBoundingClientRect().toJSON()));
    ticks.sort((a, b) => a.left - b.left);
    expect(ticks.length).toBeGreaterThan(2);
    for (const [i, tick] of ticks.entries()) expect(tick.right).toBeLessThan(ticks[i + 1]?.left ?? 360);
  });

  it("treats a title as text, and keeps its state after an invalid scenario or link", async () => {
    const title = "</script><!-- <b>R&D</b> $& {{view}}";
    const page = await openExplored(`title: '${title}'\narchitecture: quorum\n`);
    await unfold(page, "Scenario and commands");
    await page.getByLabel("Scenario text").fill("architecture: quorum\nnodes: many\n");
    await mouseInput.press(findButton(page, "Apply changes"));
    expect(await readInnerText(page, ".notice")).toContain("scenario.yaml:2:8 nodes");
    await page.goto(`${page.url()}#v1.eJyr`);
    await page.getByText("truncated or damaged").waitFor();
    expect(await readInnerText(page, "h1")).toBe(title);
  });

  it("decides for a scenario that has only needs, and plays the recommended design", { tags: "release" }, async () => {
    const page = await openExplored("needs: {objectives: {rto: 2min}, constraints: {architectures: [quorum]}}\n");
    expect(await page.getByRole("tab", { selected: true }).innerText()).toMatch(/^Decide/);
    await findButton(page, "Watch it fail").click();
    await page.getByRole("tab", { name: "Simulate", selected: true }).waitFor();
    await waitForPlayback(page);
    expect(await page.getByLabel("Architecture").inputValue()).toBe("quorum");
  });

  it("plays the file of another program", { tags: "release" }, async () => {
    const page = await openExplored(scenario("files/patroni.yml"), "patroni.yml");
    expect(await readInnerText(page, ".outcome b")).toMatch(/^Failover/);
    expect(await page.getByLabel("Scenario text").inputValue()).toContain("name: patroni");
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

    it.each(sampleCases(3, texts))("%s", async (_, text) => {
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

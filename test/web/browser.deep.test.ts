// @module-tag deep
import { copyFileSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { hashOf } from "../../src/web/link.js";
import { hasim, somewhere } from "../cli/hasim.js";
import { barriers, browser, isWithoutBrowser } from "../report/charts/browser.js";
import { button, clicks, EMPTY, keys, refined, saved, staged, textOf, visit } from "./reader.js";

const scenario = (name: string) => readFileSync(join(import.meta.dirname, "../../scenarios", name), "utf8");

describe.skipIf(isWithoutBrowser)("the page in Chromium", () => {
  let chromium: Browser;
  beforeAll(async () => {
    chromium = await browser();
  }, 120_000);
  afterAll(() => chromium.close(), 120_000);

  /** Opens the page, and checks when the test ends that it made no network requests and logged nothing. */
  async function opened(address = EMPTY, options: BrowserContextOptions = {}): Promise<Page> {
    const { page, troubles } = await visit(chromium, address, options);
    onTestFinished(async () => {
      await page.close();
      expect(troubles).toEqual([]);
    }, 120_000);
    return page;
  }

  async function explored(text: string, file = "given.yaml"): Promise<Page> {
    const { stdout } = await hasim(["explore", file], { [file]: text });
    return opened(/file:\S+/.exec(stdout)![0]);
  }

  it("plays a failure and computes the metrics without input, from disk and from a server", async () => {
    const asked: string[] = [];
    const server = createServer((request, response) => {
      asked.push(request.url);
      response.setHeader("content-type", "text/html").end(readFileSync(new URL(EMPTY)));
    });
    await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
    onTestFinished(() => void server.close());
    for (const address of [EMPTY, `http://127.0.0.1:${server.address().port}/`]) {
      const page = await opened(address, { reducedMotion: "no-preference" });
      await button(page, "Faster").click({ clickCount: 3 });
      await button(page, "node-2: serves").waitFor();
      await refined(page);
      expect(await textOf(page, ".answer")).toMatch(/availability\s+99\.99/);
    }
    expect(asked).toEqual(["/"]);
  });

  describe.each([
    ["clicks", clicks, { colorScheme: "light" }],
    ["keys alone, on a dark phone", keys, { colorScheme: "dark", viewport: { width: 360, height: 740 } }],
  ] as const)("operated by %s", (_, { press, choose, raise }, looks) => {
    async function expectReadable(page: Page) {
      expect(await barriers(page)).toEqual([]);
      expect(await page.evaluate("document.documentElement.scrollWidth - innerWidth")).toBeLessThanOrEqual(0);
    }

    it("kills the leader and shows which node takes over, and when", async () => {
      const page = await opened(EMPTY, looks);
      await press(button(page, "Step back"));
      await press(button(page, "kill node-1: serves"));
      const [, seconds] = /node-2 serves after ([\d.]+) s/.exec(await textOf(page, ".outcome b"))!;
      // The third heartbeat is missed after 2 to 3 s, and the failover takes 5 s.
      expect(Math.floor(Number(seconds))).toBe(7);
      for (let step = 0; step < 4; step++) await press(button(page, "Step forward"));
      expect(await textOf(page, ".sentence")).toContain("node-2: the service is served again");
      expect(await textOf(page, ".clock")).toBe(`${Number(seconds).toFixed(1)} s`);
      await expectReadable(page);
    });

    it("finds the timeout at which a 5 s freeze causes no failover", async () => {
      const page = await opened(EMPTY, looks);
      await press(button(page, "Freeze it for 5 s"));
      // Five heartbeats are missed in 5 s, never six.
      for (const timeout of ["3", "4", "5"]) {
        expect(await page.getByLabel("Time-out").inputValue()).toBe(timeout);
        expect(await textOf(page, ".outcome b")).toMatch(/^Failover/);
        await raise(page.getByLabel("Time-out"));
      }
      expect(await textOf(page, ".outcome")).toMatch(/^No failover.*Before the change: Failover/s);
      await refined(page);
      expect(await textOf(page, ".change")).toMatch(/^Time-out 5 → 6 s: [\d.]+ s more downtime a year/);
    });

    it("shows a split brain and prevents it", async () => {
      const page = await opened(EMPTY, looks);
      await press(button(page, "Cut the network"));
      for (let step = 0; step < 2; step++) await press(button(page, "Step forward"));
      expect(await button(page, "one of two writers").count()).toBe(2);
      await expectReadable(page);
      await press(button(page, "Prevent it"));
      expect(await textOf(page, ".outcome b")).not.toContain("Split brain");
      const drill = readFileSync(await saved(page, "Save drill.yaml"), "utf8");
      const { stdout } = await hasim(["drill", "drill.yaml", "--trials", "200", "--json"], { "drill.yaml": drill });
      expect(JSON.parse(stdout).splitBrainSeconds).toBe(0);
    });

    it("compares n+1 with active-passive pairs", async () => {
      const page = await opened(EMPTY, looks);
      await press(button(page, "Keep this design"));
      await choose(page.getByLabel("Architecture"), "n+1");
      await refined(page);
      const [pairs, shared] = await page.locator(".compare tbody tr").allInnerTexts();
      expect(pairs).toContain("active-passive: 1 active + 1 standby");
      expect(shared).toContain("n+1: 5 active + 1 spare");
      // n+1 needs 1.2 servers per service, a pair needs 2.
      const dollars = (row: string) => Number(/\$([\d,]+)/.exec(row)![1].replaceAll(",", ""));
      expect(dollars(shared)).toBeLessThan(dollars(pairs));
      await expectReadable(page);
    });

    it("shares the state as a link and as a file", async () => {
      const page = await opened(EMPTY, looks);
      await press(button(page, "Cut the network"));
      await raise(page.getByLabel("Nodes"));
      await press(button(page, "Step forward"));
      await press(button(page, "Copy link"));
      await page.getByText("Link copied").waitFor();
      const file = join(somewhere(), "sent.html");
      copyFileSync(await saved(page, "Save page"), file);
      const seen = await textOf(page, ".theatre");
      expect(seen).toContain("not with node-2, node-3");
      for (const address of [await page.evaluate("navigator.clipboard.readText()"), `file://${file}`])
        expect(await textOf(await opened(address, looks), ".theatre")).toBe(seen);
    });
  });

  it("injects faults into a zone, a link and a disk", async () => {
    const page = await opened();
    await page.getByLabel("Sites").fill("2");
    await staged(page);
    for (const [name, kind] of [
      ["kill zone 2", "shutdown"],
      ["cut the link of node-2", "partition"],
      ["take the disk of node-2", "storageDisconnect"],
    ]) {
      await clicks.press(button(page, "Step forward"));
      await clicks.press(button(page, name));
      const { faults } = JSON.parse(readFileSync(await saved(page, "JSON of drill"), "utf8"));
      expect(faults).toMatchObject([{ target: "node-1" }, { kind, target: "node-2" }]);
      await clicks.press(button(page, "Kill the leader"));
    }
  });

  it("leads from the questions of init to the recommendation of plan, and plays it", async () => {
    const page = await opened();
    await page.getByText("What should I build?").click();
    for (const [answer, sign] of [
      ["soon", ".decide .complaint"],
      ["2min", ".advice h3"],
    ]) {
      await page.getByLabel("how soon must it be back").fill(answer);
      await page.keyboard.press("Enter");
      await page.locator(sign).first().waitFor();
    }
    const needs = readFileSync(await saved(page, "Save needs.yaml"), "utf8");
    expect(needs).toContain("rto: 2min");
    const { stdout } = await hasim(["plan", "needs.yaml"], { "needs.yaml": needs });
    expect(await page.locator(".advice pre").textContent()).toBe(stdout);
    await clicks.press(button(page, "Play this design"));
    expect(await page.getByLabel("The scenario").inputValue()).toContain("rto: 2");
    await page.getByText("More settings").first().click();
    expect(await barriers(page)).toEqual([]);
  });

  it("treats a title as text, and keeps its state after an invalid scenario or link", async () => {
    const title = "</script><!-- <b>R&D</b> $& {{view}}";
    const page = await explored(`title: '${title}'\narchitecture: quorum\n`);
    await page.getByLabel("The scenario").fill("architecture: quorum\nnodes: many\n");
    await clicks.press(button(page, "Play this text"));
    expect(await textOf(page, ".notice")).toContain("scenario.yaml:2:8 nodes");
    await page.goto(`${page.url()}#v1.eJyr`);
    await page.getByText("cut short or damaged").waitFor();
    expect(await textOf(page, "h1")).toBe(title);
  });

  it("plays the recommended design for a scenario that has only needs", async () => {
    const page = await explored("needs: {objectives: {rto: 2min}, constraints: {architectures: [quorum]}}\n");
    await page.getByText("This is the design that is advised").waitFor();
    expect(await page.getByLabel("Architecture").inputValue()).toBe("quorum");
  });

  it("plays the file of another program", async () => {
    const page = await explored(scenario("files/patroni.yml"), "patroni.yml");
    expect(await textOf(page, ".outcome b")).toMatch(/^Failover/);
    expect(await page.getByLabel("The scenario").inputValue()).toContain("name: patroni");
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
      ...ARCHITECTURES.map(({ name }, seed) => [
        name,
        `architecture: ${name}\nseed: ${seed}\n${slowDesigns.includes(name) ? releases : ""}`,
      ]),
      ...Object.entries(platforms).map(([name, design]) => [
        name,
        `architecture: ${design}\nplatform: {name: ${name}}\n`,
      ]),
      ...files.map((name) => [name, scenario(`${name}.yaml`)]),
    ];
    let page: Page;
    beforeAll(async () => {
      ({ page } = await visit(chromium, EMPTY));
    }, 120_000);

    it.each(texts)("%s", async (_, text) => {
      await page.goto(EMPTY + (await hashOf({ setting: { scenario: text } })));
      await expect.poll(() => page.getByLabel("The scenario").inputValue(), { timeout: 120_000 }).toBe(text);
      await staged(page);
      const drill = await page.getByLabel("Take it with you").locator("pre").textContent();
      for (const [command, file, content] of [
        ["run", "scenario.yaml", text],
        ["drill", "drill.yaml", drill],
      ]) {
        const { stdout } = await hasim([command, file, "--json"], { [file]: content });
        expect(readFileSync(await saved(page, `JSON of ${command}`), "utf8")).toBe(stdout);
      }
    });
  });
});

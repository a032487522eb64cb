// Records the web page for the docs: npm run record
// Writes page.webp (animated) and page.png to scenarios/pictures/. Needs Chromium, and img2webp from libwebp.
// Each frame is set up and then captured, so the result does not depend on the speed of the machine.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";

const PAGE = new URL("../dist/page/hasim.html", import.meta.url).href;
const PICTURES = fileURLToPath(new URL("../scenarios/pictures", import.meta.url));
const MAX_BYTES = 500_000;

const folder = mkdtempSync(join(tmpdir(), "hasim-frames-"));
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
// With reduced motion, nothing plays by itself.
const page = await browser.newPage({ viewport: { width: 1280, height: 976 }, reducedMotion: "reduce" });
page.setDefaultTimeout(300_000);
/** The arguments of img2webp for each frame: its duration and its file. */
const frames = [];

async function captureFrame(milliseconds) {
  const path = join(folder, `${frames.length}.png`);
  await page.screenshot({ path });
  frames.push(["-d", String(milliseconds), path]);
}

const waitForResults = () => page.locator("body:not(:has([aria-busy=true]))").waitFor();

async function press(name) {
  await page.getByRole("button", { name }).first().dispatchEvent("click");
  await waitForResults();
}

/** Moves the playback cursor without giving it the focus, which would draw a ring around the timeline. */
const seekPlayback = (share) =>
  page.getByLabel("Playback time").evaluate((slider, value) => {
    slider.value = value;
    slider.dispatchEvent(new Event("input"));
  }, share);

async function recordFailover() {
  await page.locator(".stage").waitFor();
  await waitForResults();
  // The requests and heartbeats move only without reduced motion.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await seekPlayback(0.2);
  await page.screenshot({ path: join(PICTURES, "page.png") });
  for (let percent = 0; percent <= 63; percent += 4.5) {
    await seekPlayback(percent / 100);
    await captureFrame(percent === 0 || percent === 63 ? 900 : 360);
  }
  await page.emulateMedia({ reducedMotion: "reduce" });
}

async function recordZoneOutage() {
  await press("Three-tier shop");
  await captureFrame(2200);
}

async function showTab(name) {
  await page.getByRole("tab", { name }).dispatchEvent("click");
  await page.getByRole("tab", { name, selected: true }).blur();
  await waitForResults();
}

/** Sets a slider without giving it the focus. */
async function slide(label, position) {
  await page.getByRole("slider", { name: label }).evaluate((slider, value) => {
    slider.value = value;
    slider.dispatchEvent(new Event("input"));
  }, position);
  await waitForResults();
}

async function recordComparison() {
  await showTab("Compare");
  await captureFrame(2800);
  await press("Fail a server");
  await slide("Time since the fault", 1);
  await captureFrame(2400);
}

async function recordDecision() {
  await showTab("Decide");
  await captureFrame(2400);
  await press("Applications");
  await slide("Budget", 14);
  await captureFrame(2400);
}

async function recordPurchase() {
  await showTab("Buy");
  await captureFrame(2800);
}

try {
  await page.goto(PAGE);
  await recordFailover();
  await recordZoneOutage();
  await recordComparison();
  await recordDecision();
  await recordPurchase();
  const animation = join(PICTURES, "page.webp");
  execFileSync("img2webp", ["-min_size", "-kmax", "0", ...frames.flat(), "-o", animation]);
  const { size } = statSync(animation);
  console.log(`Wrote ${animation}: ${frames.length} frames, ${Math.round(size / 1000)} kB`);
  if (size > MAX_BYTES) throw new Error(`The animation exceeds ${MAX_BYTES / 1000} kB. Record fewer frames.`);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}

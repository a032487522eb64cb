// Measures how soon the web page, opened from disk, shows its cluster, first failure and metrics.
// Usage: node bench/page.mjs [OTHER.html] [--rounds 5] [--link]
// With another page, such as an earlier release's, the two take turns. `--link` opens a link instead of the first example.
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { chromium } from "playwright-core";
import { EXAMPLES } from "../dist/web/examples.js";
import { encodeShareLink } from "../dist/web/shareLink.js";

const MILESTONES = {
  cluster: ".server",
  "rough figures": ".answer dd",
  "first failure": ".arc",
  "fine figures": ".answer pre",
};

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: "string", default: "5" }, link: { type: "boolean" } },
});
const files = [fileURLToPath(new URL("../dist/page/hasim.html", import.meta.url)), ...positionals];
const hash = flags.link ? await encodeShareLink({ setting: EXAMPLES[0].setting }) : "";

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const session = await browser.newBrowserCDPSession();

/** Returns the CPU time of each renderer process in ms, which includes its workers. */
async function readCpuTimes() {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return new Map(processInfo.flatMap(({ type, id, cpuTime }) => (type === "renderer" ? [[id, 1000 * cpuTime]] : [])));
}

/** Opens a page, and returns the time of each milestone and the CPU time up to the rough figures, in ms. */
async function visit(file) {
  const page = await browser.newPage();
  await page.addInitScript((milestones) => {
    window.seen = {};
    for (const [name, selector] of milestones)
      seen[name] = new Promise((done) => {
        const observer = new MutationObserver(() => document.querySelector(selector) && done(performance.now()));
        observer.observe(document, { childList: true, subtree: true });
      });
  }, Object.entries(MILESTONES));
  const before = await readCpuTimes();
  await page.goto(pathToFileURL(resolve(file)).href + hash, { waitUntil: "commit" });
  const waitFor = (name) => page.evaluate((key) => seen[key], name);
  await waitFor("rough figures");
  const cpu = Math.max(...[...(await readCpuTimes())].map(([id, time]) => time - (before.get(id) ?? 0)));
  const times = { "CPU to rough figures": cpu };
  for (const name of Object.keys(MILESTONES)) times[name] = await waitFor(name);
  await page.close();
  return times;
}

const visits = files.map(() => []);
for (let round = 0; round < Number(flags.rounds); round++)
  for (let turn = 0; turn < files.length; turn++) {
    const index = (round + turn) % files.length;
    visits[index].push(await visit(files[index]));
  }
await browser.close();

function summarize(values, digits) {
  const sorted = values.toSorted((a, b) => a - b).map((value) => value.toFixed(digits));
  return `${sorted[sorted.length >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
}

console.log("Median (range), in ms");
const [own, other] = visits;
const describe = (name) => ({
  "this page": summarize(
    own.map((times) => times[name]),
    0,
  ),
  ...(other && {
    "other page": summarize(
      other.map((times) => times[name]),
      0,
    ),
    "ratio in pairs": summarize(
      own.map((times, round) => times[name] / other[round][name]),
      2,
    ),
  }),
});
console.table(Object.fromEntries(Object.keys(own[0]).map((name) => [name, describe(name)])));

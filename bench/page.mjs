// Measures how soon the web page, opened from disk, shows its cluster, first failure and metrics.
// Usage: node bench/page.mjs [OTHER.html] [--rounds 5] [--link] [--moves] [--actions]
// With another page, such as an earlier release's, the two take turns. `--link` opens a link instead of the first example.
// `--moves` measures instead how soon the answer of each tab follows its inputs, and `--actions` the CPU time of two actions.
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
  "fine figures": ".answer[aria-busy=false]",
};

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "5" },
    link: { type: "boolean" },
    moves: { type: "boolean" },
    actions: { type: "boolean" },
  },
});
const files = [fileURLToPath(new URL("../dist/page/hasim.html", import.meta.url)), ...positionals];
// Every release opens a link of the first version, which for a scenario alone has the same content.
const hash = flags.link ? (await encodeShareLink({ setting: EXAMPLES[0].setting })).replace(/^#v\d+/, "#v1") : "";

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

function summarize(values, digits) {
  const sorted = values.toSorted((a, b) => a - b).map((value) => value.toFixed(digits));
  return `${sorted[sorted.length >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
}

async function measureOpening() {
  const visits = files.map(() => []);
  for (let round = 0; round < Number(flags.rounds); round++)
    for (let turn = 0; turn < files.length; turn++) {
      const index = (round + turn) % files.length;
      visits[index].push(await visit(files[index]));
    }
  const [own, other] = visits;
  const list = (times, name) => times.map((one) => one[name]);
  const describe = (name) => ({
    "this page": summarize(list(own, name), 0),
    ...(other && {
      "other page": summarize(list(other, name), 0),
      "ratio in pairs": summarize(
        own.map((times, round) => times[name] / other[round][name]),
        2,
      ),
    }),
  });
  return Object.fromEntries(Object.keys(own[0]).map((name) => [name, describe(name)]));
}

/** The state to open, and the values to enter in its fields. The page has seen none of them, so it computes each. */
const MOVES = [
  [
    { tab: "decide" },
    {
      rto: ["3h", "6h", "10h", "20h", "36h", "90m", "45m"],
      rpo: ["10m", "30m", "2h", "8h", "20h", "3m", "45m"],
      "downtime-cost": ["$1500/h", "$2500/h", "$3000/h", "$800/h", "$400/h", "$4000/h", "$6000/h"],
      "data-size": ["1TB", "4TB", "500GB"],
    },
  ],
  [
    { tab: "buy", buy: { inventory: { cores: "48", memory: "768GB", price: "$24k", growth: "10%" } } },
    { price: ["$20k", "$21k", "$22k", "$23k", "$25k", "$26k", "$27k"], growth: ["5%", "15%", "20%", "25%", "30%"] },
  ],
  [
    { tab: "decide", decide: { site: { "restore-rate": "400MB/s" } } },
    { "restore-rate": ["200MB/s", "300MB/s", "600MB/s", "1GB/s", "2GB/s"] },
  ],
  [
    { tab: "compare" },
    {
      services: ["4", "8", "6"],
      "downtime-cost": ["$1500/h", "$2500/h", "$3000/h", "$800/h", "$400/h", "$4000/h", "$6000/h"],
      availability: ["99.9%", "99.95%", "99.99%", "99.995%", "99.999%"],
      rto: ["1m", "2m", "5m"],
    },
  ],
];

/** Runs in the page. Enters a value, and returns the ms until the answer, and the longest gap between frames. */
async function timeMove([name, value]) {
  const field = document.getElementById(`field-${name}`);
  const start = performance.now();
  let frozen = 0;
  let last = start;
  let isDone = false;
  requestAnimationFrame(function watch() {
    frozen = Math.max(frozen, performance.now() - last);
    last = performance.now();
    if (!isDone) requestAnimationFrame(watch);
  });
  await new Promise((done) => {
    const lead = document.querySelector(".lead");
    new MutationObserver(() => {
      if (lead.ariaBusy === "false") done();
    }).observe(lead, { attributeFilter: ["aria-busy"] });
    field.value = value;
    field.dispatchEvent(new Event("input"));
  });
  isDone = true;
  return { answer: performance.now() - start, frozen };
}

const readTotal = async () => [...(await readCpuTimes()).values()].reduce((a, b) => a + b, 0);

/** Waits until the page and its workers have nothing left to do. */
async function waitUntilIdle(page) {
  await page.locator("body:has(.lead):not(:has([aria-busy=true]))").waitFor({ timeout: 300_000 });
  for (let before = 0, now = await readTotal(); now - before > 40; [before, now] = [now, await readTotal()])
    await page.waitForTimeout(400);
}

async function measureMoves() {
  const rows = {};
  for (const [state, fields] of MOVES) {
    const page = await browser.newPage({ reducedMotion: "reduce" });
    await page.goto(pathToFileURL(files[0]).href + (await encodeShareLink(state)));
    for (const [name, values] of Object.entries(fields)) {
      await waitUntilIdle(page);
      const times = [];
      for (const value of values) times.push(await page.evaluate(timeMove, [name, value]));
      const column = (key) =>
        summarize(
          times.map((one) => one[key]),
          0,
        );
      rows[`${state.tab}: ${name}`] = {
        "to the answer": column("answer"),
        "longest frame": column("frozen"),
      };
    }
    await page.close();
  }
  return rows;
}

const ACTIONS = {
  "decide: the first change of the RTO": ["decide", (page) => page.evaluate(timeMove, ["rto", "3h"])],
  "compare: fail a server in all": [
    "compare",
    (page) => page.getByRole("button", { name: "Fail a server in all" }).click(),
  ],
};

/** Measures the CPU time from an action on a page at rest until it rests again. */
async function measureActions() {
  const rows = {};
  for (const [name, [tab, act]] of Object.entries(ACTIONS))
    for (const [index, file] of files.entries()) {
      const times = [];
      for (let round = 0; round < Number(flags.rounds); round++) {
        const page = await browser.newPage({ reducedMotion: "reduce" });
        await page.goto(pathToFileURL(resolve(file)).href + (await encodeShareLink({ tab })));
        await waitUntilIdle(page);
        const before = await readTotal();
        await act(page);
        await waitUntilIdle(page);
        times.push((await readTotal()) - before);
        await page.close();
      }
      rows[name] = { ...rows[name], [index === 0 ? "this page" : "other page"]: summarize(times, 0) };
    }
  return rows;
}

const rows = await (flags.actions ? measureActions() : flags.moves ? measureMoves() : measureOpening());
await browser.close();
console.log("Median (range), in ms");
console.table(rows);

// Measures how soon the web page, opened from disk, shows its cluster, first failure and metrics (median of five, in ms).
import { chromium } from "playwright-core";

const SELECTORS = {
  cluster: ".server",
  "first failure": ".arc",
  "rough figures": ".answer dd",
  "fine figures": ".answer pre",
};

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const visits = [];
for (let visit = 0; visit < 5; visit++) {
  const page = await browser.newPage();
  await page.addInitScript((selectors) => {
    window.seen = new Promise((resolve) => {
      const times = {};
      new MutationObserver(() => {
        for (const [name, selector] of selectors)
          if (document.querySelector(selector)) times[name] ??= performance.now();
        if (Object.keys(times).length === selectors.length) resolve(times);
      }).observe(document, { childList: true, subtree: true });
    });
  }, Object.entries(SELECTORS));
  await page.goto(new URL("../dist/page/hasim.html", import.meta.url).href);
  visits.push(await page.evaluate("seen"));
  await page.close();
}
await browser.close();
for (const name of Object.keys(SELECTORS)) {
  const [min, , median, , max] = visits.map((times) => Math.round(times[name])).sort((a, b) => a - b);
  console.log(`${name.padEnd(14)} ${median} ms (${min} to ${max})`);
}

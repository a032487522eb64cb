import { readdirSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./pageParts.js";

/** What a page's walkthrough expects, and where the figures come from that its code blocks do not show. */
interface Walkthrough {
  /** The exit code of each `npx hasim` command. */
  readonly codes?: readonly number[];
  /** The folder whose copy the reader starts in. Default: a clone of this repository. */
  readonly start?: string;
  /** Files that the commands write, each with a text that it contains. */
  readonly writes?: Readonly<Record<string, string>>;
  /** Charts that are kept in `scenarios/pictures`. To redraw one, run its command with and without `--dark`. */
  readonly pictures?: readonly string[];
  /** Phrases with a default, a limit or an input. Nothing checks them, so a result does not belong here. */
  readonly constants?: readonly string[];
  /** Phrases with a measurement, each with the page that reports it, and with that page's words if they differ. */
  readonly cites?: readonly (readonly [phrase: string, source: string, words?: string])[];
  /** Phrases with a result that has a test of its own. */
  readonly tested?: readonly string[];
}

/** The start of each row of the plan guide's table of RTOs and RPOs, and the recovery that it describes. */
export const RECOVERY_STRATEGY_ROWS: [string, object][] = [
  ["12h or more | 15m or more | Restore a backup in a cloud", { strategy: "restore", place: "cloud" }],
  ["4h | 1m | Pilot light", { strategy: "pilot-light" }],
  ["1h | 1m | Warm standby, which an operator starts", { strategy: "warm-standby", isAutomatic: false }],
  ["10m | 1m | Warm standby that takes over by itself", { strategy: "warm-standby", isAutomatic: true }],
  ["3m | 0s | One cluster in two sites", { strategy: "stretched" }],
];

const MEASURED = "scenarios/measured/README.md";
const VALIDATION = "docs/background/validation.md";

const WALKTHROUGHS: Readonly<Record<string, Walkthrough>> = {
  "README.md": {
    codes: [0, 0, 0, 0, 0, 0],
    pictures: ["compare", "failures", "purchase"],
    constants: ["takes 15 minutes", "Node 20 (from 20.19), 22 (from 22.13), or 24 or newer", "npm 12"],
    cites: [
      ["Of the 38 platforms, 22 were", MEASURED],
      ["7 of them with at least 20 trials", VALIDATION, "at least 20 trials, which cover seven platforms"],
      ["For 12, some constants", MEASURED, "For 12 platforms, some constants"],
      ["off by a factor of 3 to 5", VALIDATION],
      ["nine were within 20%", VALIDATION, "Nine are within 20%"],
    ],
  },
  "docs/tutorial.md": {
    codes: [1, 1, 1, 0, 0, 1, 0, 0, 0],
    start: "scenarios/tutorial",
    writes: { "decision.html": "Remaining risks", "shop.yaml": "downtimeCost: $6000/h\nprices:\n  server: $14k" },
    constants: [
      "In about 15 minutes",
      "Node 20 (from 20.19), 22 (from 22.13), or 24 or newer",
      "90th percentile",
      "costs you $6,000, and a server $14,000",
    ],
  },
  "docs/guides/simulate.md": { codes: [0, 0], constants: ["90th percentile"] },
  "docs/guides/drill.md": { codes: [0, 0, 0], constants: ["the RTO in 95% of trials"] },
  "docs/guides/overload.md": { codes: [1] },
  "docs/guides/application.md": { codes: [0] },
  "docs/guides/slo.md": { codes: [0], constants: ["up to 25% too low", "is not 30 days"] },
  "docs/guides/history.md": {
    codes: [0, 1],
    constants: ["which are 0 or 1, or ratios from 0 to 1", "at most 11,000 points"],
  },
  "docs/guides/compare.md": {
    codes: [0, 0, 1, 0, 0],
    pictures: ["compare", "failures", "places"],
    constants: ["by less than 1%", "active-passive, failover 5s"],
  },
  "docs/guides/plan.md": {
    codes: [0, 0],
    tested: RECOVERY_STRATEGY_ROWS.map(([row]) => row),
  },
  "docs/guides/decision-paper.md": { codes: [0, 0], pictures: ["map"], writes: { "plan.html": "Billing" } },
  "docs/guides/applications.md": { codes: [0, 1, 0], pictures: ["losses"] },
  "docs/guides/lost-site.md": { codes: [0, 1], pictures: ["recovery"] },
  "docs/guides/capacity.md": {
    codes: [0, 0, 0, 0, 0],
    pictures: ["purchase"],
    writes: { "bill.csv": "2027-01-15", "purchase.html": "Buy " },
  },
  "docs/guides/storage.md": {
    codes: [0, 0, 0],
    constants: [
      "RAID 5",
      "5+5 hosts in a cluster, as on Windows Server 2025",
      "4+4 of Azure Local",
      "after 10 minutes, and vSAN after 60",
    ],
  },
  "docs/guides/request-load.md": { codes: [0, 0, 1] },
  "docs/guides/ai-clusters.md": { codes: [0, 0], constants: ["only 400 servers", "more than 640 GPUs"] },
  "docs/guides/check.md": { codes: [1, 0, 1], constants: ["up to about 10%"] },
  "docs/guides/pull-requests.md": { codes: [0], constants: ["Node 20 (from 20.19), 22 (from 22.13), or 24 or newer"] },
  "docs/guides/one-file.md": { codes: [0, 0], writes: { "company.yaml": "purchase:\n  growth: 10%" } },
  "docs/guides/page.md": { constants: ["about 3 MB of files"] },
  "docs/guides/automate.md": { constants: ["Redis 6.2 or later", "PostgreSQL 13 or later"] },
  "docs/reference/library.md": { constants: ["16,384 GPUs"] },
};

const guides = readdirSync(join(ROOT, "docs/guides")).map((name) => `docs/guides/${name}`);

/** The README, the tutorial and every guide, including one that has no entry above. */
export const PAGES = [...new Set([...Object.keys(WALKTHROUGHS), ...guides])].map((page) => ({
  page,
  ...WALKTHROUGHS[page],
}));

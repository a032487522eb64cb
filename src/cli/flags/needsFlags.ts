import type { Argv } from "yargs";
import { budget } from "../../objectives/budget.js";
import { latency } from "../../objectives/latency.js";
import { latencyP99 } from "../../objectives/latencyP99.js";
import type { Overrides } from "../../scenario/overrides.js";
import { type Flags, text } from "./given.js";

interface NeedFlag {
  readonly field: string;
  readonly describe: string;
  /** True if the flag takes a comma-separated list. */
  readonly list?: true;
  /** Converts the flag's value, if its notation differs from the field's. */
  inYaml?(text: string): string;
}

/** Converts a candidate ID such as `active-passive/2/next-business-day` to the equivalent block of a scenario file. */
function purchaseInYaml(text: string): string {
  const [architecture = "", nodes, repairContract, settings] = text.split("/");
  const count = nodes && Number.isFinite(Number(nodes)) ? Number(nodes) : nodes;
  return JSON.stringify({ architecture: architecture.replace(/^\d+x-/, ""), nodes: count, repairContract, settings });
}

/** The flags for fields that exist only under `needs:`. Objectives and similar fields already have scenario flags. */
const FIELDS: Readonly<Record<string, NeedFlag>> = {
  growth: { field: "needs.services.0.growth", describe: "how much more is asked each year: 25%" },
  season: { field: "needs.services.0.season", describe: "the busiest month, as times the demand: 1.4" },
  peak: { field: "needs.services.0.peak", describe: "the busiest hour of a day, as times the demand: 2" },
  "latency-p99": { field: "needs.services.0.latencyP99", describe: latencyP99.flag },
  budget: { field: "needs.budget", describe: budget.flag },
  "price-lists": {
    field: "needs.prices",
    describe: "price lists to choose from: own-hardware,cloud",
    list: true,
  },
  "data-loss-cost": { field: "needs.dataLossCost", describe: "cost of lost data, per time of it: $100/min" },
  "data-size": { field: "needs.data.size", describe: "data to copy back: 2TB" },
  "restore-rate": { field: "needs.data.restoreRate", describe: "how fast it is copied back: 100MB/s" },
  "backup-every": { field: "needs.backup.every", describe: "from the start of one backup to the next: 24h" },
  "backup-takes": { field: "needs.backup.takes", describe: "how long a backup takes: 2h" },
  "max-sites": { field: "needs.sites.max", describe: "most sites with nodes; 1 = one site only" },
  distances: {
    field: "needs.sites.distances",
    describe: "how far each other site is from the first: 400km,900km",
    list: true,
  },
  "third-site": { field: "needs.sites.third", describe: "is there a third place for a vote: true or false" },
  "write-within": { field: "needs.sites.writeWithin", describe: latency.flag },
  "max-nodes": { field: "needs.constraints.maxNodes", describe: "most nodes to consider" },
  "repair-contracts": {
    field: "needs.constraints.repairContracts",
    describe: "repair contracts to consider: four-hour,spare-on-shelf",
    list: true,
  },
  architectures: {
    field: "needs.constraints.architectures",
    describe: "architectures to consider: single,active-passive",
    list: true,
  },
  today: {
    field: "needs.today",
    describe: "what there is now, as a plan names it: single, active-passive/2/next-business-day",
    inYaml: purchaseInYaml,
  },
  platforms: { field: "needs.constraints.platforms", describe: "cluster software to consider: patroni", list: true },
  cloud: { field: "needs.constraints.cloud", describe: "false: nothing that takes a cloud" },
  settings: {
    field: "needs.constraints.settings",
    describe: "false: backups, drills, timeouts and who declares a loss stay as they are",
  },
  "new-practices": {
    field: "needs.constraints.newPractices",
    describe: "false: do not recommend canary releases, on-call or other practices",
  },
  safeguards: {
    field: "needs.safeguards.required",
    describe: "true: require fencing, storage and a backup even with --environment none",
  },
  waive: {
    field: "needs.safeguards.waive",
    describe: "safeguards to go without, at a named risk: fencing,storage,backup",
    list: true,
  },
  "automatic-site-failover": {
    field: "needs.constraints.automaticSiteFailover",
    describe: "false: a person declares that a site is lost",
  },
};

/** The names of the needs flags that describe how demand varies. */
export const OF_DEMAND = ["growth", "season", "peak"];

/** Adds the flags for a plan's needs to a command: all of them, or only those in `names`. */
export const withNeedsFlags = <T>(yargs: Argv<T>, names = Object.keys(FIELDS)): Argv<T> =>
  yargs.options(Object.fromEntries(names.map((flag) => [flag, text("Needs:", FIELDS[flag]!.describe)]))) as Argv<T>;

/** Converts the needs flags of a command line to scenario overrides. */
export function needsOverridesOf(flags: Flags): Overrides {
  const overrides: Record<string, string> = {};
  for (const [flag, { field, list, inYaml }] of Object.entries(FIELDS)) {
    const given = flags[flag];
    if (given === undefined) continue;
    const text = String(Array.isArray(given) ? given.at(-1) : given);
    overrides[field] = inYaml?.(text) ?? (list && !text.startsWith("[") ? `[${text}]` : text);
  }
  return overrides;
}

import type { Argv } from "yargs";
import { costBudgetObjective } from "../../objectives/costBudget.js";
import { p99LatencyObjective } from "../../objectives/latencyP99.js";
import { writeLatencyObjective } from "../../objectives/writeLatency.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { type Flags, stringFlag } from "./flagHelpers.js";

interface NeedFlag {
  readonly field: string;
  readonly describe: string;
  /** True if the flag takes a comma-separated list. */
  readonly isList?: true;
  /** Converts the flag's value, if its notation differs from the field's. */
  toYaml?(text: string): string;
}

/** Converts a candidate ID such as `active-passive/2/next-business-day` to the equivalent block of a scenario file. */
function candidateIdToYaml(text: string): string {
  const [architecture = "", nodes, repairContract, settings] = text.split("/");
  const count = nodes && Number.isFinite(Number(nodes)) ? Number(nodes) : nodes;
  return JSON.stringify({ architecture: architecture.replace(/^\d+x-/, ""), nodes: count, repairContract, settings });
}

/** The flags for fields that exist only under `needs:`. Objectives and similar fields already have scenario flags. */
const NEEDS_FLAGS: Readonly<Record<string, NeedFlag>> = {
  growth: { field: "needs.services.0.growth", describe: "how much more is asked each year: 25%" },
  season: { field: "needs.services.0.season", describe: "the busiest month, as times the demand: 1.4" },
  peak: { field: "needs.services.0.peak", describe: "the busiest hour of a day, as times the demand: 2" },
  "latency-p99": { field: "needs.services.0.latencyP99", describe: p99LatencyObjective.flag },
  budget: { field: "needs.budget", describe: costBudgetObjective.flag },
  "price-lists": {
    field: "needs.prices",
    describe: "price lists to choose from: own-hardware,cloud",
    isList: true,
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
    isList: true,
  },
  "third-site": { field: "needs.sites.third", describe: "is there a third place for a vote: true or false" },
  "write-within": { field: "needs.sites.writeWithin", describe: writeLatencyObjective.flag },
  "max-nodes": { field: "needs.constraints.maxNodes", describe: "most nodes to consider" },
  "repair-contracts": {
    field: "needs.constraints.repairContracts",
    describe: "repair contracts to consider: four-hour,spare-on-shelf",
    isList: true,
  },
  architectures: {
    field: "needs.constraints.architectures",
    describe: "architectures to consider: single,active-passive",
    isList: true,
  },
  today: {
    field: "needs.today",
    describe: "what there is now, as a plan names it: single, active-passive/2/next-business-day",
    toYaml: candidateIdToYaml,
  },
  platforms: { field: "needs.constraints.platforms", describe: "cluster software to consider: patroni", isList: true },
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
    isList: true,
  },
  "automatic-site-failover": {
    field: "needs.constraints.automaticSiteFailover",
    describe: "false: a person declares that a site is lost",
  },
};

/** The names of the needs flags that describe how demand varies. */
export const DEMAND_VARIATION_FLAG_NAMES = ["growth", "season", "peak"];

/** Adds the flags for a plan's needs to a command: all of them, or only those in `names`. */
export const withPlanRequirementFlags = <T>(yargs: Argv<T>, names = Object.keys(NEEDS_FLAGS)): Argv<T> =>
  yargs.options(
    Object.fromEntries(names.map((flag) => [flag, stringFlag("Needs:", NEEDS_FLAGS[flag]!.describe)])),
  ) as Argv<T>;

/** Converts the needs flags of a command line to scenario overrides. */
export function readPlanRequirementFlags(flags: Flags): ScenarioOverrides {
  const overrides: Record<string, string> = {};
  for (const [flag, { field, isList, toYaml }] of Object.entries(NEEDS_FLAGS)) {
    const raw = flags[flag];
    if (raw === undefined) continue;
    const text = String(Array.isArray(raw) ? raw.at(-1) : raw);
    overrides[field] = toYaml?.(text) ?? (isList && !text.startsWith("[") ? `[${text}]` : text);
  }
  return overrides;
}

// The fields of Compare, Decide and Buy.
import { COMPARED_ARCHITECTURES } from "../../architectures/commonChoices.js";
import { parseDataRate, parseDataSize } from "../../input/units/dataSize.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseLossRate } from "../../input/units/money.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { parseYearlyGrowth } from "../../input/units/yearlyGrowth.js";
import type { Field, Form } from "./field.js";
import type { View } from "./views.js";

const getValue = <Value>(parsed: QuantityParseResult<Value>): Value | undefined =>
  "value" in parsed ? parsed.value : undefined;

const slider = (stops: string, measure: NonNullable<Field["measure"]>) => ({ stops: stops.split(" "), measure });
const measureDuration = (text: string) => getValue(parseDuration(text));
const fold = (...fields: readonly Field[]): Field[] => fields.map((field) => ({ ...field, isFolded: true }));

export const RTO: Field = {
  ...{ name: "rto", label: "Back within (RTO)", path: "objectives.rto", hint: "no target" },
  ...slider("1m 2m 5m 15m 30m 1h 2h 4h 8h 12h 24h 48h 96h", measureDuration),
};
export const RPO: Field = {
  ...{ name: "rpo", label: "Data loss (RPO)", path: "objectives.rpo", hint: "no target" },
  ...slider("0s 1m 5m 15m 1h 4h 12h 24h 48h", measureDuration),
};
const DOWNTIME_COST: Field = {
  ...{ name: "downtime-cost", label: "Downtime cost", path: "downtimeCost", hint: "none" },
  ...slider(
    "$100/h $200/h $500/h $1000/h $2000/h $5000/h $10k/h $20k/h $50k/h $100k/h",
    (text) => getValue(parseLossRate(text))?.perSecond,
  ),
};

/** Returns the field that Decide's map has in its rows. Its columns are the RTO. */
export const chooseMapRows = ({ survive }: Form): Field => (survive ? RPO : DOWNTIME_COST);

const PLAIN_DOWNTIME_COST: Field = { ...DOWNTIME_COST, stops: [], hint: "such as $2000/h" };
const AVAILABILITY: Field = {
  ...{ name: "availability", label: "Availability target", path: "objectives.availability" },
  hint: "such as 99.95%",
};
const RESTORE_RATE: Field = { name: "restore-rate", label: "Restore rate", path: "needs.data.restoreRate" };
const DAILY_CHANGE: Field = {
  ...{ name: "daily-change", label: "Data that changes a day", path: "needs.data.dailyChange" },
  hint: "such as 2%",
};
const BACKUP_EVERY: Field = {
  ...{ name: "backup-every", label: "Time between backups", path: "needs.backup.every" },
  hint: "such as 24h",
};
const MTBF: Field = { name: "mtbf", label: "MTBF of a server", path: "mtbf", hint: "such as 2y" };
const FAILOVER_TIME: Field = { name: "failover-time", label: "Failover time", path: "failover", hint: "such as 30s" };
const PRICES: Field = {
  ...{ name: "prices", label: "Prices", path: "prices.like" },
  options: [
    ["", "Own hardware"],
    ["cloud", "Cloud"],
  ],
};
const EXCHANGE_RATE: Field = {
  ...{ name: "exchange", label: "Value of one dollar", path: "prices.exchange" },
  hint: "such as €0.92",
};
const RECOVERY_PLACE: Field = {
  ...{ name: "recovery-place", label: "Recover in", path: "recovery.place" },
  options: [
    ["", "Whichever is cheaper"],
    ["second-site", "A second site"],
    ["cloud", "A cloud"],
  ],
};
const SCOPE: Field = {
  ...{ name: "scope", label: "Count downtime from", path: "scope" },
  options: [
    ["", "What the targets and prices need"],
    ["cluster", "Server failures"],
    ["infrastructure", "Also rack, network and site"],
    ["production", "Also releases and overload"],
  ],
};
const SURVIVE: Field = {
  name: "survive",
  label: "Survive the loss of the site",
  path: "needs.survive",
  whenOn: "site",
};
const SITE_RTO: Field = { name: "site-rto", label: "Site back within", hint: "no target" };
const SITE_RPO: Field = { name: "site-rpo", label: "Data lost with the site", hint: "no target" };
const BUDGET: Field = { name: "budget", label: "Budget", hint: "such as $50k/y" };

/** The targets and prices that all compared designs get. */
const COMPARED_TARGETS: readonly Field[] = fold(
  PLAIN_DOWNTIME_COST,
  AVAILABILITY,
  { ...RTO, stops: [] },
  { ...RPO, stops: [] },
  SURVIVE,
  SITE_RTO,
  SITE_RPO,
  PRICES,
  EXCHANGE_RATE,
  SCOPE,
);

const ARCHITECTURE_FIELDS: readonly Field[] = [
  { name: "arch", label: "Architectures", options: COMPARED_ARCHITECTURES, isMultiple: true },
  { name: "services", label: "Services to run", hint: "1", ...slider("1 2 3 4 5 6 8 10 15 20", Number) },
  {
    ...{ name: "state", label: "Kind of service", path: "state" },
    options: [
      ["", "Stateful, such as a database"],
      ["stateless", "Stateless, such as a web tier"],
    ],
  },
  { name: "safeguards", label: "Usual safeguards", whenOn: "true" },
  ...COMPARED_TARGETS,
  ...fold(
    { name: "waive", label: "Safeguards to waive", path: "needs.safeguards.waive", hint: "such as backup" },
    { name: "zones", label: "Zones", path: "zones", hint: "such as 3" },
    MTBF,
    FAILOVER_TIME,
  ),
];

const TODAY: Field = {
  name: "today",
  label: "What you run today",
  path: "needs.today",
  hint: "such as single",
};
const SERVER_PRICE: Field = {
  name: "server-price",
  label: "Price of a server",
  path: "prices.server",
  hint: "such as $22k",
};
const DATA_SIZE: Field = { name: "data-size", label: "Data size", path: "needs.data.size", hint: "typical" };
const PEOPLE: Field = { name: "people", label: "People at work", path: "recovery.people", hint: "typical" };

const SERVICE_FIELDS: readonly Field[] = [
  RTO,
  RPO,
  SURVIVE,
  SITE_RTO,
  SITE_RPO,
  DOWNTIME_COST,
  {
    ...DATA_SIZE,
    ...slider("50GB 100GB 250GB 500GB 1TB 2TB 4TB 10TB 20TB 50TB", (text) => getValue(parseDataSize(text))),
  },
  TODAY,
  SERVER_PRICE,
  ...fold(
    AVAILABILITY,
    BUDGET,
    { ...RESTORE_RATE, hint: "such as 100MB/s" },
    DAILY_CHANGE,
    BACKUP_EVERY,
    MTBF,
    PRICES,
    EXCHANGE_RATE,
    SCOPE,
  ),
];

/** Those that say what a row of the table leaves out come last. */
const APPLICATION_FIELDS: readonly Field[] = [
  { ...BUDGET, hint: "no limit" },
  ...fold(
    { ...RESTORE_RATE, hint: "such as 100MB/s" },
    DAILY_CHANGE,
    BACKUP_EVERY,
    PEOPLE,
    RECOVERY_PLACE,
    SERVER_PRICE,
    EXCHANGE_RATE,
    { ...RTO, stops: [] },
    { ...RPO, stops: [] },
    ...[SITE_RTO, SITE_RPO].map((field) => ({ ...field, hint: "as for a server" })),
    PLAIN_DOWNTIME_COST,
    DATA_SIZE,
  ),
];

const GROWTH: Field = {
  ...{ name: "growth", label: "Growth a year", hint: "none" },
  ...slider("0% 5% 10% 15% 20% 25% 30% 40% 50%", (text) => getValue(parseYearlyGrowth(text))),
};

const HOST_TARGETS: readonly Field[] = [
  { name: "host-rto", label: "A failed host is back within", hint: "such as 15m" },
  { name: "host-rpo", label: "Data lost with a host", hint: "such as 0s" },
];

const PLATFORMS: NonNullable<Field["options"]> = [
  ["vsphere", "vSphere"],
  ["proxmox", "Proxmox VE"],
  ["hyper-v", "Hyper-V"],
];
const LICENSE: Field = { name: "license", label: "Licenses", hint: "such as $350/core/y; backup=$90/vm/y" };

/** The choices between an array, storage on the hosts and a pair. */
const HOST_DESIGN_FIELDS: readonly Field[] = [
  ...HOST_TARGETS,
  { name: "storage", label: "Storage", hint: "such as ceph" },
  { name: "array-price", label: "Price of an array", hint: "such as $45k" },
  {
    name: "witness",
    label: "Two hosts and a witness",
    options: [
      ["", "If they meet both targets"],
      ["node", "Allow"],
      ["none", "Rule out"],
    ],
  },
];

const SITE_FIELDS: readonly Field[] = [
  {
    name: "survive",
    label: "Recover from",
    path: "needs.survive",
    options: [
      ["", "A lost site"],
      ["ransomware", "Ransomware"],
      ["site,ransomware", "Both"],
    ],
  },
  {
    ...{ ...RESTORE_RATE, hint: "typical" },
    ...slider("50MB/s 100MB/s 200MB/s 400MB/s 600MB/s 1GB/s 2GB/s 4GB/s 8GB/s", (text) =>
      getValue(parseDataRate(text)),
    ),
  },
  PEOPLE,
  RECOVERY_PLACE,
  ...fold(
    { ...SITE_RTO, hint: "as in the tiers" },
    { ...SITE_RPO, hint: "as in the tiers" },
    PLAIN_DOWNTIME_COST,
    BUDGET,
    { name: "start-rate", label: "Start rate of VMs", path: "recovery.startRate", hint: "such as 500/h" },
    DAILY_CHANGE,
    BACKUP_EVERY,
    { name: "link", label: "Link that you have", path: "needs.data.link", hint: "such as 1Gbit/s" },
    { name: "owned", label: "Hosts already there", hint: "0" },
    { name: "compliance", label: "Certainty", path: "objectives.compliance", hint: "90%" },
    { ...GROWTH, stops: [] },
    { name: "platform", label: "Platform", options: [["", "As in the file"], ...PLATFORMS] },
    ...HOST_DESIGN_FIELDS,
  ),
];

const ZONES: Field = {
  ...{ name: "zones", label: "Zones" },
  options: [["", "One"], ...["2", "3", "4"].map((count) => [count, `${count}, and survive the loss of one`] as const)],
};
const HORIZON: Field = { name: "horizon", label: "Plan ahead for", hint: "5y" };
const OWNED: Field = { name: "owned", label: "Hosts that you keep", hint: "such as 4" };
const DELIVERY: Field = { name: "delivery", label: "Time to deliver", hint: "such as 8w" };
const MAX_UTILIZATION: Field = { name: "max-utilization", label: "Most use after a loss", hint: "such as 80%" };

/** The parts of `--host`. */
export const HOST_FIELDS: readonly Field[] = [
  { name: "cores", label: "Cores of a host", hint: "such as 64" },
  { name: "memory", label: "Memory of a host", hint: "such as 1TB" },
  { name: "price", label: "Price of a host", hint: "such as $34k" },
];

const INVENTORY_FIELDS: readonly Field[] = [
  GROWTH,
  ZONES,
  { name: "platform", label: "Platforms to compare", options: PLATFORMS, isMultiple: true },
  LICENSE,
  ...HOST_FIELDS,
  ...fold(
    { name: "overcommit", label: "vCPUs per core", hint: "4" },
    { ...OWNED, hint: "such as 4, or all" },
    { name: "spares", label: "Spare hosts", hint: "as needed" },
    ...HOST_DESIGN_FIELDS,
    MAX_UTILIZATION,
    { name: "host-overhead", label: "Overhead of a host", hint: "such as 10%" },
    HORIZON,
    DELIVERY,
    AVAILABILITY,
    PLAIN_DOWNTIME_COST,
    SCOPE,
  ),
];

const LOAD_FIELDS: readonly Field[] = [
  { name: "demand", label: "Peak load", path: "service.demand", hint: "such as 4000/s" },
  { name: "capacity-per-node", label: "Load that one host carries", path: "service.capacityPerNode" },
  AVAILABILITY,
  { ...GROWTH, path: "needs.services.0.growth" },
  ZONES,
  HOST_FIELDS[2]!,
  ...fold(
    HOST_FIELDS[0]!,
    ...HOST_TARGETS,
    OWNED,
    LICENSE,
    { ...MAX_UTILIZATION, path: "service.maxUtilization" },
    { name: "latency-p99", label: "Target for p99 latency", path: "needs.services.0.latencyP99", hint: "such as 2s" },
    { name: "request-time", label: "Mean time of a request", path: "requests.takes", hint: "such as 400ms" },
    { ...HORIZON, path: "horizon" },
    DELIVERY,
    PLAIN_DOWNTIME_COST,
    EXCHANGE_RATE,
    SCOPE,
  ),
];

export const LOAD_UNIT: Field = {
  ...{ name: "load-unit", label: "The history's values are" },
  options: Object.entries({
    "": "As its header says",
    ...{ count: "Requests in each interval", counter: "A rising counter" },
    ...{ "/s": "Requests a second", "/min": "Requests a minute", "/h": "Requests an hour", "/d": "Requests a day" },
  }),
};

/** The flags for reading a table, whose lists depend on the open files. */
export const TABLE_FIELDS: readonly Field[] = [
  { name: "cluster", label: "Cluster" },
  { name: "model", label: "Host model" },
  LOAD_UNIT,
  { name: "columns", label: "Columns" },
  { name: "sheet", label: "Sheet" },
];

/** The defaults that have a flag of their own. Any tab gets these fields when its answer or a scenario names them. */
export const FLAGGED_DEFAULTS: readonly Field[] = [
  DATA_SIZE,
  RESTORE_RATE,
  DAILY_CHANGE,
  PEOPLE,
  SERVER_PRICE,
  FAILOVER_TIME,
  { name: "restart-time", label: "Restart time", path: "restartTime" },
  { name: "reboot-time", label: "Reboot time", path: "defaults.failures\\.os\\.repair" },
  { name: "mttr", label: "Time to repair (MTTR)", path: "mttr" },
  { name: "detection", label: "Time to detect a failure", path: "detection" },
  { name: "write-peak", label: "Peak of writes, times the average", path: "needs.data.writePeak" },
  { name: "failover-success", label: "Failover success rate", path: "coverage" },
  { name: "zones", label: "Zones", path: "zones" },
  { name: "regions", label: "Regions", path: "regions" },
  { name: "sites", label: "Sites", path: "siteCount" },
  { name: "models", label: "Models of host" },
  { name: "budget", label: "Budget" },
  { name: "license", label: "License" },
  { name: "power-price", label: "Price of a kWh" },
  { name: "overcommit", label: "vCPUs per core" },
  { name: "memory-overcommit", label: "Memory overcommit" },
  { name: "host-overhead", label: "Overhead of a host" },
  { name: "max-utilization", label: "Most use after a loss" },
  { name: "spares", label: "Spare hosts" },
  { name: "horizon", label: "Plan ahead for" },
  { name: "order-every", label: "Group orders by" },
];

export const FIELDS_OF_VIEWS: Readonly<Record<View, readonly Field[]>> = {
  architectures: ARCHITECTURE_FIELDS,
  designs: COMPARED_TARGETS,
  service: SERVICE_FIELDS,
  applications: APPLICATION_FIELDS,
  site: SITE_FIELDS,
  inventory: INVENTORY_FIELDS,
  load: LOAD_FIELDS,
};

// The fields of Compare, Decide and Buy, and the worked example that each opens with.
import { USUAL_ARCHITECTURES, USUAL_SERVICE_COUNT } from "../../architectures/commonChoices.js";
import { parseDataRate, parseDataSize } from "../../input/units/dataSize.js";
import { parseDuration } from "../../input/units/duration.js";
import { parseLossRate } from "../../input/units/money.js";
import type { QuantityParseResult } from "../../input/units/quantityParser.js";
import { parseYearlyGrowth } from "../../input/units/yearlyGrowth.js";
import type { Field, Form } from "./field.js";
import type { FormName } from "./sharedFields.js";
import { splitHostTarget, splitTarget } from "./siteTargets.js";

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
export const DOWNTIME_COST: Field = {
  ...{ name: "downtime-cost", label: "Downtime cost", path: "downtimeCost", hint: "none" },
  ...slider(
    "$100/h $200/h $500/h $1000/h $2000/h $5000/h $10k/h $20k/h $50k/h $100k/h",
    (text) => getValue(parseLossRate(text))?.perSecond,
  ),
};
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
  ...{ name: "prices", label: "Prices", path: "prices" },
  options: [
    ["", "Own hardware"],
    ["cloud", "Cloud"],
  ],
  part: {
    flagName: "prices",
    getValue: ({ prices, exchange }) => (exchange?.trim() ? undefined : prices),
    hasPath: (path) => !EXCHANGE_RATE.part!.hasPath(path),
  },
};
const EXCHANGE_RATE: Field = {
  ...{ name: "exchange", label: "Value of one dollar", path: "prices", hint: "such as €0.92" },
  part: {
    flagName: "prices",
    getValue: ({ prices, exchange }) =>
      exchange?.trim() && `{like: ${prices || "own-hardware"}, exchange: ${JSON.stringify(exchange.trim())}}`,
    hasPath: (path) => path.endsWith("exchange"),
  },
};
const RECOVERY_PLACE: Field = {
  ...{ name: "recovery-place", label: "Recover in", path: "recovery.place" },
  options: [
    ["", "Whichever is cheaper"],
    ["second-site", "A second site"],
    ["cloud", "A cloud"],
  ],
};
const scope = (usual: string): Field => ({
  ...{ name: "scope", label: "Count downtime from", path: "scope" },
  options: Object.entries({
    cluster: "Server failures",
    infrastructure: "Also rack, network and site",
    production: "Also releases and overload",
  }).map(([value, label]) => [value === usual ? "" : value, label]),
});

const [SERVER_RTO, SITE_RTO] = splitTarget(RTO, "Site back within");
const [SERVER_RPO, SITE_RPO] = splitTarget(RPO, "Data lost with the site");

export const ARCHITECTURES_FIELD: Field = { name: "arch", label: "Architectures" };

/** The work that every architecture must do, and its safeguards. Scenarios state their own. */
export const WORK_FIELDS: readonly Field[] = [
  { name: "services", label: "Services to run", hint: "1", ...slider("1 2 3 4 5 6 8 10 15 20", Number) },
  {
    ...{ name: "state", label: "Kind of service", path: "state" },
    options: [
      ["", "Stateful, such as a database"],
      ["stateless", "Stateless, such as a web tier"],
    ],
  },
  { name: "safeguards", label: "Usual safeguards", path: "safeguards", whenOn: "true" },
  ...fold({ name: "waive", label: "Safeguards to waive", path: "needs.safeguards.waive", hint: "such as backup" }),
];
export const COMPARE_FIELDS: readonly Field[] = fold(
  PLAIN_DOWNTIME_COST,
  AVAILABILITY,
  { ...SERVER_RTO, stops: [] },
  { ...SERVER_RPO, stops: [] },
  SITE_RTO,
  SITE_RPO,
  MTBF,
  FAILOVER_TIME,
  PRICES,
  EXCHANGE_RATE,
  scope("cluster"),
);
/** The designs that are shown beside a scenario's own, if it lists none to compare. */
export const BASELINE_ARCHITECTURES = "single,active-passive";

export const COMPARE_EXAMPLE: Form = {
  arch: USUAL_ARCHITECTURES.join(),
  services: `${USUAL_SERVICE_COUNT}`,
  safeguards: "true",
};

export const TODAY: Field = {
  name: "today",
  label: "What you run today",
  path: "needs.today",
  hint: "such as single",
};
export const SERVER_PRICE: Field = {
  name: "server-price",
  label: "Price of a server",
  path: "prices.server",
  hint: "such as $22k",
};
const DATA_SIZE: Field = { name: "data-size", label: "Data size", path: "needs.data.size", hint: "typical" };
const PEOPLE: Field = { name: "people", label: "People at work", path: "recovery.people", hint: "typical" };

export const SERVICE_FIELDS: readonly Field[] = [
  SERVER_RTO,
  SERVER_RPO,
  { name: "survive", label: "Survive the loss of the site", path: "needs.survive", whenOn: "site" },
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
    { name: "budget", label: "Budget", path: "needs.budget", hint: "such as $50k/y" },
    { ...RESTORE_RATE, hint: "such as 100MB/s" },
    DAILY_CHANGE,
    BACKUP_EVERY,
    MTBF,
    PRICES,
    EXCHANGE_RATE,
    scope("infrastructure"),
  ),
];
export const SERVICE_EXAMPLE: Form = {
  ...{ rto: "4h", rpo: "15m", "downtime-cost": "$2000/h", "data-size": "2TB" },
  survive: "site",
};

const GROWTH: Field = {
  ...{ name: "growth", label: "Growth a year", hint: "none" },
  ...slider("0% 5% 10% 15% 20% 25% 30% 40% 50%", (text) => getValue(parseYearlyGrowth(text))),
};

const [HOST_RTO, WHOLE_SITE_RTO] = splitHostTarget(
  RTO,
  "A failed host is back within",
  "such as 15m",
  "Site back within",
);
const [HOST_RPO, WHOLE_SITE_RPO] = splitHostTarget(
  RPO,
  "Data lost with a host",
  "such as 0s",
  "Data lost with the site",
);

/** The choices between an array, storage on the hosts and a pair. */
const HOST_DESIGN_FIELDS: readonly Field[] = [
  HOST_RTO,
  HOST_RPO,
  {
    name: "platform",
    label: "Platform",
    path: "platform.name",
    options: [
      ["", "As in the file"],
      ["vsphere", "vSphere"],
      ["proxmox", "Proxmox VE"],
      ["windows", "Hyper-V"],
    ],
  },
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

export const SITE_FIELDS: readonly Field[] = [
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
    WHOLE_SITE_RTO,
    WHOLE_SITE_RPO,
    PLAIN_DOWNTIME_COST,
    { name: "start-rate", label: "Start rate of VMs", path: "recovery.startRate", hint: "such as 500/h" },
    DAILY_CHANGE,
    BACKUP_EVERY,
    { name: "link", label: "Link that you have", hint: "such as 1Gbit/s" },
    { name: "owned", label: "Hosts already there", hint: "0" },
    { name: "compliance", label: "Certainty", path: "objectives.compliance", hint: "90%" },
    { ...GROWTH, stops: [] },
    ...HOST_DESIGN_FIELDS,
  ),
];
export const SITE_EXAMPLE: Form = { "restore-rate": "400MB/s", "daily-change": "2%" };

const ZONES: Field = {
  ...{ name: "zones", label: "Zones" },
  options: [["", "One"], ...["2", "3", "4"].map((count) => [count, `${count}, and survive the loss of one`] as const)],
};
const HORIZON: Field = { name: "horizon", label: "Plan ahead for", hint: "5y" };
const OWNED: Field = { name: "owned", label: "Hosts that you keep", hint: "such as 4" };
const DELIVERY: Field = { name: "delivery", label: "Time to deliver", hint: "such as 8w" };
const LICENSE: Field = { name: "license", label: "License", hint: "such as $350/core/y" };
const MAX_UTILIZATION: Field = { name: "max-utilization", label: "Most use after a loss", hint: "such as 80%" };

/** The parts of `--host`. */
export const HOST_FIELDS: readonly Field[] = [
  { name: "cores", label: "Cores of a host", hint: "such as 64" },
  { name: "memory", label: "Memory of a host", hint: "such as 1TB" },
  { name: "price", label: "Price of a host", hint: "such as $34k" },
];

export const INVENTORY_FIELDS: readonly Field[] = [
  GROWTH,
  ZONES,
  ...fold(
    { name: "overcommit", label: "vCPUs per core", hint: "4" },
    { ...OWNED, hint: "such as 4, or all" },
    { name: "spares", label: "Spare hosts", hint: "as needed" },
    LICENSE,
    ...HOST_DESIGN_FIELDS,
    MAX_UTILIZATION,
    { name: "host-overhead", label: "Overhead of a host", hint: "such as 10%" },
    HORIZON,
    DELIVERY,
    AVAILABILITY,
    PLAIN_DOWNTIME_COST,
    scope("infrastructure"),
  ),
];
export const INVENTORY_EXAMPLE: Form = { growth: "10%" };

export const LOAD_FIELDS: readonly Field[] = [
  { name: "demand", label: "Peak load", path: "service.demand", hint: "such as 4000/s" },
  { name: "capacity-per-node", label: "Load that one host carries", path: "service.capacityPerNode" },
  AVAILABILITY,
  { ...GROWTH, path: "needs.services.0.growth" },
  ZONES,
  ...fold(
    OWNED,
    LICENSE,
    { ...MAX_UTILIZATION, path: "service.maxUtilization" },
    { name: "latency-p99", label: "Target for p99 latency", path: "needs.services.0.latencyP99", hint: "such as 2s" },
    { name: "request-time", label: "Mean time of a request", path: "requests.takes", hint: "such as 400ms" },
    { ...HORIZON, path: "horizon" },
    DELIVERY,
    PLAIN_DOWNTIME_COST,
    EXCHANGE_RATE,
    scope("infrastructure"),
  ),
];
export const LOAD_EXAMPLE: Form = {
  ...{ demand: "4000/s", "capacity-per-node": "900/s", availability: "99.95%" },
  ...{ growth: "20%", price: "$9000" },
};

export const LOAD_UNIT: Field = {
  ...{ name: "load-unit", label: "The history's values are" },
  options: Object.entries({
    "": "As its header says",
    ...{ count: "Requests in each interval", counter: "A rising counter" },
    ...{ "/s": "Requests a second", "/min": "Requests a minute", "/h": "Requests an hour", "/d": "Requests a day" },
  }),
};

/** The flags for reading a table, whose fields are under "What was read". */
export const TABLE_FIELDS: readonly Field[] = [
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
  {
    name: "models",
    label: "Models of host",
    part: { flagName: "host", getValue: ({ models }) => models, hasPath: () => true },
  },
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

export const FIELDS_OF_FORMS: Readonly<Record<FormName, readonly Field[]>> = {
  compare: [ARCHITECTURES_FIELD, ...WORK_FIELDS, ...COMPARE_FIELDS],
  service: SERVICE_FIELDS,
  site: SITE_FIELDS,
  inventory: INVENTORY_FIELDS,
  load: LOAD_FIELDS,
};

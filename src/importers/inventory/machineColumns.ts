// The names that RVTools, Live Optics, PowerCLI and people give the columns of VMs and hosts.

import { AMOUNT_RANKS, type RoleRule, type RoleRules, toRule } from "../tables/assignRoles.js";
import { type Column, hasByteUnit, hasWord, holdsSizes, isNumericCell } from "../tables/columns.js";
import type { SizeRules, Table } from "../tables/table.js";
import { TARGET_COLUMNS } from "../tables/targetColumns.js";
import { STATE_COLUMN } from "./machineStates.js";

const MEMORY = "(memory|ram|mem)(size|perhost|pernode|pervm|perserver|each)?";
const TOTAL_MEMORY = "(total|sum(of)?)(memory|ram|mem)(size)? (memory|ram|mem)(total|sum)";
const OTHER_MEMORY =
  "#memory (provisioned|configured|assigned|allocated)(memory|ram) (memory|ram)(assigned|allocated) v(ram|mem|memory) maxmem arbeitsspeicher";
const MEMORY_PATTERNS = `${MEMORY} ${TOTAL_MEMORY} ${OTHER_MEMORY}`;
export const GPU_PATTERNS = "(#|num)?v?gpus?(count)?";
export const CORES_PER_SOCKET_PATTERNS = "(#|num)?cores(per)?(v?cpu|socket|processor)";
export const SOCKET_PATTERNS = "(#|num)?(cpu)?sockets? numcpupackages";
export const TOTAL_CORE_PATTERNS = "(#|num|total|physical)?(cpu)?cores?(count|total|perhost|pernode)? kerne";
export const CPU_PATTERNS = "(#|num|numberof|max|total)?cpus?(count)? processors?(count)?";
export const STORAGE_PATTERNS = "(total|local|raw)?(storage|disks?|ssd|nvme|hdd)(size|space|capacity|ssd|nvme|hdd)?";

export const CLOCK_PATTERNS = "~(cpu)?(base)?(speed|clock|clockspeed|frequency)?hz ~(cpu)?(speed|clock)";

/** With one of these words, a header is about a resource, but is not its amount. */
const OTHER_MEASURE =
  /^(?:usage|util.*|load|ready|wait|free|avail.*|reserv.*|limit|shares?|peak|avg|average|mean|min|p\d\d|speed|clock|type|model|gen|generation|family|id|ratio|per|sockets?|threads|slots?|dimms?|hot|iops|ops|read|write|throughput|latency|balloon.*|swapped|overhead|active|gpu|video|cache|backups?|snapshots?|growth|change|daily|cost|price|licen[sc].*|datastore|cluster|host|time|seconds)$/;

const holdsNumbers = ({ isNumeric }: Column): boolean => isNumeric;

/** Defines an amount that may have qualifiers. */
export const defineAmount = (headers: string): RoleRule => ({ headers, ranks: AMOUNT_RANKS, fits: holdsNumbers });

export const defineCores = (headers: string): RoleRule => ({
  ...defineAmount(headers),
  resembles: (column) =>
    hasWord(column, /^(?:num|v)?(?:cpu|core|processor|proc)s?$/) &&
    !hasWord(column, OTHER_MEASURE) &&
    !/use/.test(column.key) &&
    !column.unit &&
    column.sample.every((cell) => !isNumericCell(cell) || /^\d{1,3}$/.test(String(cell))),
});

const defineMemory = (headers: string): RoleRule => ({
  ...defineAmount(headers),
  resembles: (column) =>
    hasWord(column, /^v?(?:memory|ram|mem|mémoire|memoria)(?:[mg]i?b)?$/) &&
    !hasWord(column, OTHER_MEASURE) &&
    !/use|consumed|demand|swap/.test(column.key) &&
    (!column.unit || hasByteUnit(column)),
  mayGuess: true,
});

export const HOST_MEMORY_COLUMN = defineMemory(MEMORY_PATTERNS);

const DISK_WORD =
  /^(?:v?disks?|storage|drives?|volumes?|vhdx?|vmdk|hdd?|ssd|nvme|data|logs?|db|database|os|boot|root|festplatte|[c-h])\d*(?:[mgt]i?b)?$/;

export const defineStorage = (headers: string): RoleRule => ({
  ...defineAmount(headers),
  fits: (column) => column.isNumeric || (holdsSizes(column) && column.sample.some(isNumericCell)),
  resembles: (column) =>
    (hasWord(column, DISK_WORD) || /(?:disk|drive|volume)\d*size/.test(column.key)) &&
    (holdsSizes(column) || /^disk\d+$|(?:disk|drive)\d*size$/.test(column.key)) &&
    !hasWord(column, OTHER_MEASURE) &&
    !/mem|ram/.test(column.key),
});

/** Makes patterns equally specific. */
const anyOf = (patterns: string): string => patterns.replaceAll(" ", "|");

/** Matches "Number of VMs", "VM count" and "VMs", for some nouns. */
const countOf = (nouns: string): RoleRule => ({
  headers:
    `count quantity qty replicas instances anzahl ~(#|no|nr|num|number|count|qty|quantity|total|anzahl)(of)?(${nouns})s? ` +
    `~(${nouns})s?(count|qty|quantity) ~(${nouns})s`,
  // Without its filler words, "Server no." or "VM #" must not pass for a count.
  ranks: { required: 0, current: 0 },
  fits: holdsNumbers,
  resembles: ({ key, sample }) =>
    /^(?:seats|copies|units|pcs|howmany|amount|menge|stck(?:zahl)?)$|qty|quantity/.test(key) &&
    !/cpu|core|disk|nic|mem|ram/.test(key) &&
    sample.every((cell) => /^\d+$/.test(String(cell))),
});
const EACH = "(count|pervm|perserver|each)?";
export const USED_SPACE_PATTERNS =
  "inuse virtualdiskused guestvmdiskused used(space|storage|disk)|(disk|storage|space)(used|inuse)";
/** "Disks" and "Disk count" are their number. */
export const PROVISIONED_PATTERNS = anyOf(
  "(storage|disk|hdd)(size|space|capacity)?(pervm|perserver|each)? provisioned(space|storage)? virtualdisksize maxdisk",
);
const CPU_USE = "v?cpu(usage|use|util(ization)?)?%";
const MEMORY_USE = "(memory|mem|ram)(usage|use|util(ization)?)?%";

const SHARED_COLUMNS = {
  cluster: "cluster(name)?",
  datacenter: "data(center|centre)",
  vcenter: "visdkserver vcenter(server|name)?",
  kind: "type kind role",
  /** The part of one GPU that a workload uses. */
  gpuShare: "v?gpus?milli gpu(share|fraction)%?",
  gpus: defineAmount(GPU_PATTERNS),
};

export const VM_COLUMNS = {
  ...SHARED_COLUMNS,
  count: countOf("vm|virtualmachine|machine|server|instance|guest|node|pod|desktop"),
  memory: defineMemory(anyOf(`${MEMORY} ${OTHER_MEMORY}`)),
  name: "vm(name)? virtualmachine(name)? name (guest|workload|server|machine|instance|service)(name)? (computer|display|device|asset|system)name computer",
  host: "(esxi?)?host (vm)?host(name)? node(name)? hypervisor",
  cores: {
    ...defineCores(
      `(#|num|numberof)?v(irtual)?(cpu|core)s?${EACH} (#|num|numberof)?(cpus?|processors?|(cpu)?cores?)${EACH}|kerne (maxcpus?|physical(cpu)?cores?)${EACH}`,
    ),
    mayGuess: true,
  },
  storage: {
    ...defineStorage(
      `${USED_SPACE_PATTERNS} @used|(disk|storage)(space|capacity|size)(used|inuse)|used(disk|storage)?(space|capacity|size) ${PROVISIONED_PATTERNS} @provisioned(size|disk)|(disk|storage|space)provisioned @data(size)? @size|capacity`,
    ),
    mayGuess: true,
  },
  /** Further disks, which are added to the storage, and the number of disks that the storage is one of. Only the user gives these. */
  extraStorage: "",
  diskCount: "",
  /** The sums over all VMs of a row. */
  totalCores: "(total|sum(of)?)(v(irtual)?)?(cpu)?(cpu|core)s?(count)? v?(cpu|core)s?(total|sum)",
  totalMemory: TOTAL_MEMORY,
  totalStorage: "(total|sum(of)?)(storage|disk|hdd)(size|space|capacity)? (storage|disk)(total|sum)",
  state: STATE_COLUMN,
  tier: {
    headers: "(dr|(disaster)?recovery)tier tier",
    ranks: { required: 0, plain: 1 },
    fits: ({ sample }: Column) => sample.length > 0,
    resembles: (column: Column) =>
      hasWord(column, /^(?:tier|criticality|priority|class|classification|category|wave)$/),
  },
  ...TARGET_COLUMNS,
  antiAffinity:
    "(vm|drs|ha|host|pod)?antiaffinity(group|rule|set|policy)?(s|name|id)? (keep|kept|stay|muststay)?(apart|separate|separated)(from|group)? (separation|spread)(group|rule) availabilityset",
  /** The rules of DRS that a VM is in, as RVTools lists them. */
  ruleKinds: "clusterrules",
  ruleNames: "(cluster|drs)rulenames?",
  template: "(is)?template",
  placeholder: "srmplaceholder",
  peakCpuUse: `(peak|max|p95)${CPU_USE} v?cpu(peak|max|p95)%`,
  cpuUse: `(avg|average|mean)?${CPU_USE} v?cpu(avg|average)%`,
  peakMemoryUse: `(peak|max|p95)${MEMORY_USE} (memory|mem|ram)(peak|max|p95)%`,
  memoryUse: `(avg|average|mean)?${MEMORY_USE} (memory|mem|ram)(avg|average)%`,
  peakMemory: "peakmemory",
  usedMemory: "consumed(memory)? used(memory|ram) (memory|ram|mem)used",
  /** The use beside a column of vCPUs, and otherwise what the VM needs. */
  gigahertz: "(used)?cpu(usage|use|used|demand)?hz overall(cpuusage)?",
};

export type VmTable = Table<keyof typeof VM_COLUMNS>;

export const HOST_COLUMNS = {
  ...SHARED_COLUMNS,
  count: countOf("host|node|server"),
  memory: HOST_MEMORY_COLUMN,
  name: "(esxi?)?host(name)? node(name)? name server(name)? sn serial(number)?",
  coresPerSocket: CORES_PER_SOCKET_PATTERNS,
  cores: defineCores(TOTAL_CORE_PATTERNS),
  sockets: SOCKET_PATTERNS,
  /** Sockets beside a column of cores, and otherwise cores. */
  cpus: `${CPU_PATTERNS} v(cpu|core)s?`,
  storage: defineStorage(STORAGE_PATTERNS.replace("disks?", "disk")),
  /** Hosts count their cores and disks in total too, so only the user can say that a column sums up several hosts. */
  ...{ totalCores: "", totalMemory: "", totalStorage: "" },
  zone: "(availability)?zone az (fault|failure)domain site",
  clock: CLOCK_PATTERNS,
  cpuUse: `${CPU_USE} overallcpuusage%?`,
  memoryUse: `${MEMORY_USE} overallmemoryusage%?`,
  vms: "~(#|numberof)?(vms|guests) ~(guest)?vmcount",
  maintenance: "(in)?maintenance(mode)?",
  state: { ...STATE_COLUMN, headers: `connection(state)? ${STATE_COLUMN.headers}` },
};

/** An export's own headers are known exactly. Only tiers and targets are in columns that its user has added. */
export const toExportRules = <Role extends string>(rules: RoleRules<Role>): RoleRules<Role> =>
  Object.fromEntries(
    Object.entries<string | RoleRule>(rules).map(([role, rule]) => [
      role,
      role === "tier" || role in TARGET_COLUMNS ? rule : toRule(rule).headers,
    ]),
  ) as RoleRules<Role>;

export const DISK_COUNT_PATTERNS = "(#|num|numberof|noof)?disks diskcount";

export const VM_MEMORY: SizeRules = { usual: [0.3, 256] };
export const VM_STORAGE: SizeRules = { usual: [5, 4096] };
export const HOST_MEMORY: SizeRules = { usual: [8, 8000] };
export const HOST_STORAGE: SizeRules = { usual: [200, 200_000], isDecimal: true };
export const MAX_CORES = 10_000;

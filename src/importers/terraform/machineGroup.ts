import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { buildDefaultZoneSpreadFields, buildOnePodPerNodeFields } from "../kubernetes/nodes.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../shared/importedService.js";
import {
  assignZonesRoundRobin,
  buildZoneFailureDomains,
  CLOUD_VM_SCENARIO_FIELDS,
  checkAllNodesInOneZone,
  PLACEHOLDER_ZONES,
  singleReplicaFinding,
} from "../shared/replicaZonesAndFindings.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";

/** The machines that a resource stands for, in provider-neutral terms. */
export interface TerraformMachineGroup {
  /** A short description, such as "RDS database". */
  readonly label: string;
  readonly role: "machines" | "database" | "kubernetes";
  /** Machine groups with the same value form one service. Defaults to the resource's address. */
  readonly partOf?: string | undefined;
  readonly nodes: ImportedValueWithOrigin<number>;
  /**
   * The zones to which nodes are assigned in turn, their number if the file does not name them, or an empty list if it
   * is unknown.
   */
  readonly zones: readonly string[] | number;
  /** What to write to get a second node in another zone. */
  readonly fix: string;
  /** The fields that apply once there is a second node. */
  readonly failover?: ImportedScenarioFields | undefined;
  /** Whether the provider may reclaim the machines at any time. */
  readonly isSpot?: boolean;
  readonly findings?: readonly ConfigFinding[];
}

/** Readers by Terraform resource type. A reader returns a string to say why a resource is omitted. */
export type TerraformResourceReaders = Readonly<
  Record<
    string,
    (
      resource: TerraformResource,
      inventory: TerraformInventory,
      notes: ImportDiagnostics,
    ) => TerraformMachineGroup | TerraformMachineGroup[] | string
  >
>;

export const isTerraformAttributeTrue = ({ text }: YamlConfigNode): boolean => text === "true";

/** Creates the group of one machine. Machines created by the same `count` are treated as replicas. */
export const createSingleMachineGroup = (
  { address, at }: TerraformResource,
  label: string,
  zones: readonly string[],
): TerraformMachineGroup => ({
  label,
  role: "machines",
  partOf: address.replace(/\[\d+\]/g, ""),
  nodes: { value: 1, origin: "one instance", at },
  zones,
  fix: "Run a second instance in another zone, behind a load balancer.",
});

/** Returns the first of these sizes that is set, or assumes 2. */
export const readFirstKnownNodeCount = (
  notes: ImportDiagnostics,
  ...sizes: readonly YamlConfigNode[]
): ImportedValueWithOrigin<number> =>
  notes.parseCount(sizes.find(({ text }) => text)) ??
  createAssumedValue(2, "2 nodes in a group whose size is not in the file");

/** Returns a node count of 1, or 2 if the setting enables a standby. */
export const countNodesWithStandby = (
  { key, at }: YamlConfigNode,
  hasStandby: boolean,
): ImportedValueWithOrigin<number> => ({
  value: hasStandby ? 2 : 1,
  origin: key,
  at,
});

export const SYNC_REPLICATION_FIELDS: ImportedScenarioFields = {
  "replication.mode": { value: "sync", origin: "the provider replicates synchronously to the standby" },
};

export const noBackupsFinding = (
  { address }: TerraformResource,
  { at }: YamlConfigNode,
  change: string,
): ConfigFinding => ({
  code: "no-backups",
  severity: "error",
  at,
  text: `${address} has no automatic backups, so deleted or corrupted data cannot be restored.`,
  change,
});

/**
 * Builds one service from its machine groups.
 * @param namedZones the zones named anywhere in the file. Unnamed zones are assumed to be these.
 */
export function buildServiceFromMachineGroups(
  name: string,
  groups: readonly (TerraformMachineGroup & TerraformResource)[],
  namedZones: readonly string[],
): ImportedService {
  const first = groups[0]!;
  const { label, role, at, fix, failover } = first;
  const defaultZones = [...namedZones, ...PLACEHOLDER_ZONES].slice(0, PLACEHOLDER_ZONES.length);
  const zones = assignZones(groups, defaultZones);
  const domains = buildZoneFailureDomains(zones);
  const isKnown = groups.every((group) => typeof group.zones === "number" || group.zones.length > 0);
  const summed = groups.length > 1 ? { value: zones.length, origin: `${groups.length} resources`, at } : first.nodes;
  const assumption =
    groups.find((group) => group.nodes.isAssumed)?.nodes.origin ?? (isKnown ? undefined : UNKNOWN_ZONES);
  const nodes = assumption ? createAssumedValue(summed.value, assumption) : summed;
  const shape = role === "kubernetes" ? buildOnePodPerNodeFields(nodes) : buildDesign(first, nodes);
  const pair = {
    domains: buildZoneFailureDomains(PLACEHOLDER_ZONES.slice(0, 2)),
    fields: {
      nodes: 2,
      ...Object.fromEntries(
        Object.entries(role === "database" ? { ...failover } : {}).map(([path, field]) => [path, field?.value]),
      ),
    },
  };
  const single = singleReplicaFinding(
    summed.at ?? at,
    `${name} runs on a single node, so it is down whenever that instance or its zone fails.`,
    fix,
    pair,
  );
  return {
    ...shape,
    name,
    at,
    summary: isKnown ? `${label} in ${formatCountWithNoun(domains.length, "zone")}` : label,
    fields: {
      ...shape.fields,
      ...(role === "kubernetes" && buildDefaultZoneSpreadFields(zones)),
      ...CLOUD_VM_SCENARIO_FIELDS,
    },
    domains,
    hosts: groups.flatMap(({ values }) => values.get("private_ip").text || []),
    findings: flattenAndDropFalsy<ConfigFinding>(
      nodes.value === 1 && (role === "database" ? { ...single, code: "no-standby" } : single),
      isKnown &&
        checkAllNodesInOneZone(
          at,
          name,
          domains,
          role === "database" ? fix : "Spread the nodes over two or three zones.",
        ),
      groups.flatMap(({ findings = [] }) => findings),
    ),
  };
}

const UNKNOWN_ZONES = "where the file gives no zones, single instances share one zone and multi-node services span two";

function assignZones(groups: readonly TerraformMachineGroup[], defaultZones: readonly string[]): string[] {
  const all: string[] = [];
  for (const { zones, nodes } of groups) {
    const names =
      typeof zones === "number" ? defaultZones.slice(0, zones) : zones.length > 0 ? zones : defaultZones.slice(0, 2);
    all.push(...assignZonesRoundRobin(all.length + nodes.value, [...new Set(names)]).slice(all.length));
  }
  return all;
}

function buildDesign(
  { role, failover }: TerraformMachineGroup,
  nodes: ImportedValueWithOrigin<number>,
): Pick<ImportedService, "design" | "fields" | "timeoutPath" | "othersServe"> {
  const design = role === "database" ? "standbysFollow" : "sharesLoad";
  if (nodes.value === 1) return { design, fields: { nodes } };
  if (role === "database") return { design, fields: { nodes, ...failover } };
  const need = createAssumedValue(
    Math.floor(nodes.value / 2),
    "half of a service's instances, rounded down, can carry its full load",
  );
  const state = createAssumedValue(
    "stateless",
    "instances that share a scaling group, a counted resource or a load balancer are stateless replicas",
  );
  return {
    design,
    fields: { nodes, state, "service.need": need, ...failover },
    timeoutPath: "platform.settings.interval",
    othersServe: true,
  };
}

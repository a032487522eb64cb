import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { getPreset } from "../../../input/presets/defaultsTracker.js";
import { maxBy, sumBy, unique } from "../../../kernel/collections.js";
import { parseInstanceName } from "../../../scenario/prices/instanceSizes.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type Fix,
  type ImportedKubernetesNodes,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedServicePatch,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { assignZonesRoundRobin } from "../../model/zones.js";
import { createFinding } from "../../rules/findings.js";
import { checkAllNodesInOneZone, reportSingleInstance } from "../../rules/redundancy.js";
import { buildOnePodPerNodeFields } from "../kubernetes/nodes.js";
import { CLOUD_VM_SCENARIO_FIELDS } from "../shared/replicaZonesAndFindings.js";
import { listAssumptions } from "./attributes.js";
import type { TerraformMachineGroup } from "./machineGroup.js";
import { buildManagedForm } from "./managedForm.js";
import type { TerraformResource } from "./parseResources.js";
import { type CloudRegion, placeInZones } from "./regions.js";

export interface ResourceMachineGroup extends TerraformMachineGroup {
  readonly resource: TerraformResource;
}

type ClusterForm = Omit<NonNullable<ImportedService["standalone"]>, "summary">;

const holdsData = ({ role }: TerraformMachineGroup): boolean => role === "database" || role === "cache";

const knowsZones = ({ zones }: TerraformMachineGroup): boolean => typeof zones === "number" || zones.length > 0;

const UNKNOWN_ZONES = "where the file gives no zones, single instances share one zone and multi-node services span two";

/** Builds one service from its machine groups: a managed service if the provider runs it, and otherwise a cluster. */
export function buildServiceFromMachineGroups(
  name: string,
  groups: readonly ResourceMachineGroup[],
  region: CloudRegion,
): ImportedService {
  const first = groups[0]!;
  const { at } = first.resource;
  const main = { ...first, size: maxBy(groups, ({ nodes }) => nodes.value).size };
  const zones = assignZones(groups, region.defaultZones);
  const isKnown = groups.every(knowsZones);
  const summed = groups.length > 1 ? { value: zones.length, origin: `${groups.length} resources`, at } : first.nodes;
  const nodes = { ...(groups.find((group) => group.nodes.isAssumed)?.nodes ?? summed), value: summed.value };
  const allowed = listAllowedZones(first, region.defaultZones);
  // The zones in which it can run, which for a single node that is replaced are more than the one that it is in.
  const usable = groups.length === 1 && first.isReplaced ? allowed : unique(zones);
  const cluster = buildClusterForm(main, nodes, zones, region);
  const form = first.managed ? buildManagedForm(main, nodes, usable, region) : allowReplacement(cluster, usable);
  const where =
    isKnown && (usable.length === 1 || nodes.value > 1)
      ? ` in ${formatCountWithNoun(unique(zones).length, "zone")}`
      : "";
  const units = first.managed ? `, ${formatCountWithNoun(nodes.value, first.managed.unit ?? "instance")}` : "";
  const unnamedZone = first.zones === 1 && {
    text: `${name} is not spread over zones, so an outage of one zone can take all its nodes down.`,
  };
  const spread = toFix(first.spreadFix ?? (holdsData(first) ? first.fix : "Spread the nodes over two or three zones."));
  const oneZone = checkAllNodesInOneZone(at, name, cluster.domains!, spread.change);
  const listRedundancyFindings = (fixed: ImportedServicePatch): ConfigFinding[] =>
    flattenAndDropFalsy<ConfigFinding>(
      reportUnknownCount(name, nodes, at),
      nodes.value === 1 && !nodes.isAssumed && reportSingleNode(name, first, usable.length > 1, fixed),
      isKnown &&
        (!nodes.isAssumed || (first.role === "containers" && first.zones === 1)) &&
        oneZone && { ...oneZone, ...spread, ...unnamedZone, effect: { metric: "downtime", fixed } },
    );
  const count = Math.max(2, nodes.value);
  const findings = listRedundancyFindings(buildRedundancyPatch(main, count, region, first.managed !== undefined));
  return {
    ...form,
    ...(form !== cluster && {
      standalone: {
        summary: first.label + where,
        ...(first.role === "containers" ? allowReplacement(cluster, usable) : cluster),
        findings: listRedundancyFindings(buildRedundancyPatch(main, count, region, false)),
      },
    }),
    name,
    at,
    summary: first.managed && nodes.isAssumed ? first.label : first.label + where + units,
    engine: first.engine,
    isVirtualMachine: first.role === "machines" || undefined,
    kubernetesNodes: first.role === "kubernetes" ? describeKubernetesNodes(groups, main, zones) : undefined,
    assumptions: flattenAndDropFalsy<string>(
      !isKnown && UNKNOWN_ZONES,
      form.domains?.[0]?.repair !== undefined &&
        "if its zone fails, the group launches a replacement in another one after 2 minutes",
      listAssumptions(main.size?.value === undefined ? main.size : undefined, ...groups.map((group) => group.nodes)),
      groups.flatMap(({ assumed = [] }) => assumed),
    ),
    findings: flattenAndDropFalsy<ConfigFinding>(
      findings,
      ...groups.flatMap((group) => group.listFindings?.(name) ?? []),
    ),
  };
}

const toFix = (fix: Fix | string): Fix => (typeof fix === "string" ? { change: fix } : fix);

/** Reports a number of instances that rests on a value that cannot be evaluated, and so is not checked. */
export function reportUnknownCount(
  name: string,
  { value, whyUnknown: cause }: ImportedValueWithOrigin<number>,
  at: ConfigFinding["at"],
): ConfigFinding | undefined {
  if (!cause) return undefined;
  return createFinding("unknown-count", {
    at,
    text: `hasim cannot tell whether ${name} is redundant, because ${cause}. The figures assume ${formatCountWithNoun(value, "instance")}.`,
  });
}

function reportSingleNode(
  name: string,
  group: ResourceMachineGroup,
  canMove: boolean,
  fixed: ImportedServicePatch,
): ConfigFinding {
  const { nodes, resource, fix, managed, role } = group;
  const at = nodes.at ?? resource.at;
  const needsStandby = holdsData(group);
  const unit = needsStandby || !canMove ? "instance" : (managed?.unit ?? (role === "kubernetes" ? "node" : "instance"));
  return reportSingleInstance({ name, at, unit, place: "zone", isReplaced: canMove, needsStandby }, toFix(fix), fixed);
}

/** Builds the change to this many nodes in different zones. */
function buildRedundancyPatch(
  group: TerraformMachineGroup,
  count: number,
  region: CloudRegion,
  isManaged: boolean,
): ImportedServicePatch {
  const nodes = { value: count, origin: "" };
  const zones = assignZonesRoundRobin(count, region.defaultZones);
  const { design, fields, domains } = isManaged
    ? buildManagedForm(group, nodes, unique(zones), region)
    : buildClusterForm(group, nodes, zones, region);
  const values = Object.fromEntries(Object.entries(fields).map(([path, field]) => [path, field?.value]));
  // A platform's settings are in the file's units, and two nodes gain the same with or without them.
  const kept = Object.entries(values).filter(([path]) => !path.startsWith("platform.") && !fields[path]?.readPresets);
  return {
    ...(design && { design }),
    domains,
    fields: Object.fromEntries(kept),
  };
}

const listAllowedZones = ({ zones }: TerraformMachineGroup, defaultZones: readonly string[]): string[] =>
  unique(
    typeof zones === "number" ? defaultZones.slice(0, zones) : zones.length > 0 ? zones : defaultZones.slice(0, 2),
  );

function assignZones(groups: readonly TerraformMachineGroup[], defaultZones: readonly string[]): string[] {
  const all: string[] = [];
  for (const group of groups) {
    const names = listAllowedZones(group, defaultZones);
    const first = all.length % names.length;
    all.push(...assignZonesRoundRobin(group.nodes.value, [...names.slice(first), ...names.slice(0, first)]));
  }
  return all;
}

/** The failure modes of a managed service's cluster form. They are those of `resolveManagedService`. */
const INSTANCE_FAILURES: ImportedValueWithOrigin = {
  value: { hardware: {}, os: {} },
  origin: "a managed instance fails with its host",
};
const CONTAINER_FAILURES: ImportedValueWithOrigin = {
  ...createAssumedValue(undefined, "a container whose host fails is replaced as quickly as a managed one"),
  readPresets(catalog) {
    const replaced = { mttr: getPreset(catalog, "managed.containers.restart").value, crew: false };
    return { hardware: replaced, os: replaced, application: {} };
  },
};

function buildClusterForm(
  group: TerraformMachineGroup,
  nodes: ImportedValueWithOrigin<number>,
  zones: readonly string[],
  region: CloudRegion,
): ClusterForm {
  const isKubernetes = group.role === "kubernetes";
  const shape = isKubernetes ? buildOnePodPerNodeFields(nodes) : buildDesign(group, nodes);
  return {
    ...shape,
    fields: {
      ...shape.fields,
      ...(isKubernetes && nodes.value > 1 && buildReplacedNodeFields(nodes.value)),
      ...(!group.managed && group.size?.value !== undefined && { size: group.size }),
      ...(group.managed && { "node.failures": group.role === "containers" ? CONTAINER_FAILURES : INSTANCE_FAILURES }),
      ...CLOUD_VM_SCENARIO_FIELDS,
    },
    domains: placeInZones(zones, region),
  };
}

/** A node group replaces a lost node, so its pod does not stay on one of the others, as it would in a fixed cluster. */
function buildReplacedNodeFields(nodes: number): ImportedScenarioFields {
  const origin =
    "the Kubernetes cluster is up while at least half of its nodes are, because no manifest shows what it needs";
  return {
    state: createAssumedValue("stateless", origin),
    "pods.count": undefined,
    "pods.reserve": createAssumedValue(0, origin),
    "pods.perNode": createAssumedValue(1, origin),
    "pods.need": createAssumedValue(Math.floor(nodes / 2), origin),
  };
}

/** Gives a single machine that can be replaced in another zone a zone whose outages end with that replacement. */
function allowReplacement(cluster: ClusterForm, zones: readonly string[]): ClusterForm {
  if (cluster.fields.nodes?.value !== 1 || zones.length < 2) return cluster;
  const [zone] = cluster.domains!;
  return {
    ...cluster,
    domains: [{ ...zone!, name: `${zone!.name} or another zone`, firstZone: zone!.name, repair: "2min" }],
  };
}

const STATELESS: ImportedScenarioFields = {
  state: createAssumedValue(
    "stateless",
    "instances that share a scaling group, a counted resource or a load balancer are stateless replicas",
  ),
};

function buildDesign(group: TerraformMachineGroup, nodes: ImportedValueWithOrigin<number>): ClusterForm {
  const { failover, isReplaced } = group;
  if (holdsData(group)) return { design: "standbysFollow", fields: { nodes, ...(nodes.value > 1 && failover) } };
  if (nodes.value === 1) return { design: "sharesLoad", fields: { nodes, ...(isReplaced && STATELESS) } };
  const need = createAssumedValue(
    Math.floor(nodes.value / 2),
    "a service stays up while half of its instances are up (1 of 2 or 3, 2 of 4 or 5)",
  );
  return {
    design: "sharesLoad",
    fields: { nodes, ...STATELESS, "service.need": need, ...failover },
    timeoutPath: "platform.settings.interval",
    othersServe: true,
  };
}

function describeKubernetesNodes(
  groups: readonly TerraformMachineGroup[],
  main: TerraformMachineGroup,
  zones: readonly string[],
): ImportedKubernetesNodes {
  const size = typeof main.size?.value === "string" ? main.size.value : undefined;
  const shape = size === undefined ? undefined : parseInstanceName(size);
  return {
    zones,
    size,
    // The cores of a burstable type are its share of the price. It can schedule two.
    cores: shape && Math.max(shape.cores, shape.family?.startsWith("t") || shape.cores < 1 ? 2 : 0),
    gigabytes: shape?.gigabytes,
    maxNodes: sumBy(groups, ({ maxNodes = 0, nodes }) => Math.max(maxNodes, nodes.value)),
  };
}

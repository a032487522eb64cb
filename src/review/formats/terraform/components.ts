import { firstExistingConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { MANAGED_PRODUCTS } from "../../../scenario/managed/managedServices.js";
import { anyWord, toWords } from "../../catalog/words.js";
import { type ImportDiagnostics, SCALED_TO_ZERO } from "../../model/configValueReader.js";
import { type ConfigFinding, createUnmodeledService, type ImportedService } from "../../model/importedService.js";
import { findTopFolder, getFileName, getFolder, getRelativePath } from "../../model/paths.js";
import { createFinding, replaceFix } from "../../rules/findings.js";
import { getAttribute, getResourceName, listKnownNames } from "./attributes.js";
import { AWS_COMPUTE_TERRAFORM_READERS } from "./awsCompute.js";
import { AWS_DATABASE_TERRAFORM_READERS } from "./awsDatabases.js";
import { AWS_BALANCER, checkBalancerZones } from "./awsNetwork.js";
import { AZURE_TERRAFORM_READERS } from "./azure.js";
import { nameDecidingDefault, nameIgnoredChange } from "./findingCaveats.js";
import { GCP_TERRAFORM_READERS } from "./googleCloud.js";
import { buildServiceFromMachineGroups, type ResourceMachineGroup } from "./groupsToService.js";
import { findTierAddress, type TerraformResourceReaders } from "./machineGroup.js";
import { buildUsageBasedForm } from "./managedForm.js";
import { OTHER_TERRAFORM_READERS } from "./otherProviders.js";
import { listStringValues, type TerraformInventory, type TerraformResource } from "./parseResources.js";
import { findResourceByAddress } from "./references.js";
import {
  type CloudRegion,
  createRegionLookup,
  findCommonestRegion,
  findRegion,
  isMultiRegion,
  placeInRegion,
} from "./regions.js";
import { readRemoteModule } from "./remoteServices.js";
import { isIdleTwin, scalesOnDemand } from "./scaledToZero.js";
import type { ServiceKind } from "./serviceKind.js";
import { findServiceType, guessStoreType, type ServiceType } from "./serviceTypes.js";
import { checkStoreRedundancy } from "./storeRedundancy.js";
import { TABLE_REPLICA } from "./tableReplicas.js";
import { listUnknownRedundancySettings } from "./unknownSettings.js";
import { findTierWithoutSla, listUnmodeledTiers } from "./unmodeledTiers.js";

/** A root module, a plan, a state or a CloudFormation template. */
export interface TerraformRoot {
  readonly file: string;
  readonly inventory: TerraformInventory;
  /** Whether it was evaluated from source code, and is not a plan or a state. */
  readonly isSource: boolean;
}

/** A service before it is connected to the others, with the resources that it consists of. */
export interface CloudComponent {
  readonly service: ImportedService;
  readonly kind: ServiceKind;
  readonly root: TerraformRoot;
  readonly resources: readonly TerraformResource[];
  /** Set if it is left out unless it is connected to another service. */
  readonly isOptional: boolean;
  readonly isSpot: boolean;
  readonly region: string;
}

/** A component that has no name yet. It has either machine groups or a type. */
interface Draft {
  readonly root: TerraformRoot;
  /** The address that it is named after. */
  readonly address: string;
  readonly resources: readonly TerraformResource[];
  readonly groups: readonly ResourceMachineGroup[];
  readonly type?: ServiceType;
}

export const MACHINE_GROUP_READERS = new Map(
  Object.entries<TerraformResourceReaders[string]>({
    ...AWS_COMPUTE_TERRAFORM_READERS,
    ...AWS_DATABASE_TERRAFORM_READERS,
    ...AZURE_TERRAFORM_READERS,
    ...GCP_TERRAFORM_READERS,
    ...OTHER_TERRAFORM_READERS,
    module: readRemoteModule,
  }),
);

const ROLE_ORDER = { database: 0, cache: 0, kubernetes: 1, machines: 2, containers: 2 };

/** Reads the components of a system: within each root, databases first, then machines, then all others. */
export function readComponents(roots: readonly TerraformRoot[], notes: ImportDiagnostics): CloudComponent[] {
  const drafts = roots.map((root) => listDrafts(root, notes));
  const names = qualifyDuplicateNames(drafts.flat(), drafts.flatMap(nameDrafts));
  const placed = drafts.flatMap((ofRoot) => {
    const own = ofRoot.map(({ groups, resources }) => {
      const zones = groups.flatMap((group) => (typeof group.zones === "number" ? [] : group.zones));
      return { zones, region: resources.map((resource) => findRegion(resource, zones)).find(Boolean) };
    });
    const commonest = findCommonestRegion(own.map(({ region }) => region));
    return own.map(({ zones, region = commonest }) => ({ zones, region }));
  });
  const getRegion = createRegionLookup(placed);
  return drafts.flat().map((draft, i) => buildComponent(draft, names[i]!, getRegion(placed[i]!.region)));
}

function listDrafts(root: TerraformRoot, notes: ImportDiagnostics): Draft[] {
  const { inventory } = root;
  const groups = inventory.resources
    .flatMap((resource) => (resource.isData ? [] : readMachineGroups(resource, inventory, notes)))
    .sort((a, b) => ROLE_ORDER[a.role] - ROLE_ORDER[b.role]);
  const tiers = [...groupBy(groups, ({ partOf, resource }) => partOf ?? resource.address)].flatMap(
    ([address, same]) => {
      const isGuessed = same[0].role === "machines" && !findResourceByAddress(inventory, address);
      const parts = [...groupBy(same, ({ resource }) => isGuessed && describePurpose(resource)).values()];
      return parts.map((part) => [parts.length > 1 ? part[0].resource.address : address, part] as const);
    },
  );
  const toBlock = ({ resource }: ResourceMachineGroup): string => resource.address.replace(/\[[^\]]*\]/g, "");
  const blocks = groupBy(groups, toBlock);
  const grouped = tiers.map(([address, same]) => {
    const members = same.map(({ resource }) => resource);
    const owner = same[0].role === "machines" ? undefined : findResourceByAddress(inventory, address);
    const isKeyed = same.length === 1 && same[0].role === "machines" && !findResourceByAddress(inventory, address);
    // Machines behind a target group are named after their own block. Plans keep the names that baselines have.
    const isWholeBlock =
      root.isSource &&
      same[0].role === "machines" &&
      AWS_BALANCER.test(findResourceByAddress(inventory, address)?.type ?? "") &&
      blocks.get(toBlock(same[0]))!.length === same.length &&
      same.every((group) => toBlock(group) === toBlock(same[0]));
    return {
      root,
      address: isWholeBlock ? toBlock(same[0]) : isKeyed ? members[0]!.address.replace(/\[\d+\]/g, "") : address,
      resources: unique([...members, ...(owner ? [owner] : [])]),
      groups: same,
    };
  });
  const typed = inventory.resources.flatMap((resource) => {
    const guess = MACHINE_GROUP_READERS.has(resource.type) ? undefined : guessStoreType(resource);
    const type = resource.values.exists ? (findServiceType(resource, inventory) ?? guess) : undefined;
    return type ? [{ resource, type }] : [];
  });
  // The tables of one count or for_each are one database, and numbered machines are one application.
  const byBlock = groupBy(typed, ({ resource: { address, type: resourceType }, type }) => {
    if (type.managed)
      return type.kind === "database" && resourceType !== TABLE_REPLICA ? address.replace(/\[[^\]]*\]/g, "") : address;
    return type.kind === "application" && resourceType !== "module" ? findTierAddress(address) : address;
  });
  const others = [...byBlock].map(([block, same]) => {
    const resources = same.map(({ resource }) => resource);
    const { type } = same[0];
    const label = findTierWithoutSla(same[0].resource);
    return { root, address: block, resources, groups: [], type: label ? { kind: type.kind, label } : type };
  });
  return [...grouped, ...others];
}

/** Machines with numbered keys are no replicas if they are in different regions, or have different words in their names. */
function describePurpose(resource: TerraformResource): string {
  const words = toWords(listKnownNames(resource.values.get("name"))[0] ?? "").split(/[-\d]+/);
  return `${findRegion(resource)} ${words.filter((word) => word.length > 1 && !REPLICA_WORD.test(word))}`;
}

const REPLICA_WORD = /^(?:primary|secondary|standby|replica|blue|green|one|two|three)$/;

function readMachineGroups(
  resource: TerraformResource,
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): ResourceMachineGroup[] {
  return [MACHINE_GROUP_READERS.get(resource.type)?.(resource, inventory, notes) ?? []].flat().flatMap((read) => {
    const omit = (reason: string, kind?: "scaledToZero"): [] => {
      notes.omit(resource.at, `${getResourceName(resource)} (${reason}).`, kind);
      return [];
    };
    if (typeof read === "string") return omit(read);
    const nodes = notes.countInstances(read.nodes, resource.at);
    if (!resource.values.exists && (read.role !== "machines" || nodes.isAssumed))
      return omit("the file has only its name");
    // What scales from zero is listed as background work.
    if (nodes.value === 0 && scalesOnDemand(resource, inventory)) return [];
    if (nodes.value === 0) return omit(SCALED_TO_ZERO, isIdleTwin(resource, inventory) ? undefined : "scaledToZero");
    const replaced = ROLE_ORDER[read.role] === 0 && checkDatabaseReplaced(resource, inventory);
    return { ...read, nodes, resource, listFindings: (name) => [...(read.listFindings?.(name) ?? []), replaced] };
  });
}

/** Reports a plan that destroys a database. Cluster instances are exempt, because they hold no data of their own. */
function checkDatabaseReplaced(
  { address, type }: TerraformResource,
  { changes }: TerraformInventory,
): ConfigFinding | false {
  const actions = changes.find((tree) => tree.get("address").text === address)?.get("change", "actions");
  return (
    actions !== undefined &&
    listStringValues(actions).includes("delete") &&
    !type.endsWith("cluster_instance") &&
    createFinding("database-replaced", {
      at: actions.at,
      text: `Applying this plan destroys and recreates ${address}, which deletes its data.`,
    })
  );
}

/**
 * Shortens the addresses of a root to names: `module.db.aws_db_instance.this[0]` becomes `db`, unless that is ambiguous.
 * Machines and databases choose first, so that adding a load balancer to their module does not rename them.
 */
function nameDrafts(drafts: readonly Draft[]): string[] {
  const short = drafts.map(({ root, address, resources }) => {
    const { translatedFrom } = findResourceByAddress(root.inventory, address) ?? resources[0]!;
    const pattern =
      /\bmodule\.|\[0\]|(?<!^data)\.(aws|azurerm|google|hcloud|digitalocean|proxmox)_\w+(\.this(?![\w-]))?/g;
    return (translatedFrom?.name ?? address).replace(pattern, "");
  });
  const byName = groupBy(drafts.keys(), (i) => short[i]);
  return drafts.map(({ address, type }, i) => {
    const rivals = byName.get(short[i])!.filter((other) => type !== undefined || !drafts[other]!.type);
    if (rivals.length === 1) return short[i]!;
    return type ? address.replace(/\bmodule\.|\[0\]|\.this(?![\w-])/g, "") : address;
  });
}

/**
 * Puts the folder or file of its root before a name that several roots of a repository use. The folders that they share
 * are left out, so that a name does not depend on where the repository is checked out.
 */
function qualifyDuplicateNames(drafts: readonly Draft[], names: readonly string[]): string[] {
  const namesakes = groupBy(drafts.keys(), (i) => names[i]);
  const findTop = memoize((name: string) =>
    findTopFolder(
      namesakes
        .get(name)!
        .map((i) => drafts[i]!.root.file)
        .sort(),
    ),
  );
  return names.map((name, i) => {
    const { file, isSource } = drafts[i]!.root;
    if (!isSource || namesakes.get(name)!.length === 1) return name;
    const path = /\.(tf|tofu|hcl)(\.json)?$/.test(file)
      ? getRelativePath(findTop(name), getFolder(file))
      : getFileName(file).replace(/\.\w+$/, "");
    return path === "." ? name : `${path}/${name}`;
  });
}

const DATABASE_HOST = anyWord("db database mysql mariadb postgres(?:ql)? mongo(?:db)?");
const CACHE_HOST = anyWord("redis valkey memcached");
const STORE_TOOL = anyWord("client admin management mgmt proxy bastion migrat\\w+ exporter");
const STANDBY_FIX = "Add a standby in another zone, with replication and automatic failover, or use a managed service.";

/** Says whether machines hold a database or a cache, judging by their address. */
function findHostedStore(address: string): "database" | "cache" | undefined {
  const words = toWords(address.replace(/\w+_\w+\.(?=[^.]+$)/, ""));
  if (STORE_TOOL.test(words)) return undefined;
  return CACHE_HOST.test(words) ? "cache" : DATABASE_HOST.test(words) ? "database" : undefined;
}

/** Returns the product if machines are named after a message broker. */
const findHostedBroker = (address: string): string | undefined =>
  /(?:^|-)(rabbitmq|kafka)(?:-(?:broker|server|node|cluster|instance)s?)?-?$/.exec(toWords(address))?.[1];

/** The attributes by which other programs' configuration may name a service. */
const ALIAS_KEYS = ["identifier", "cluster_identifier", "replication_group_id", "cluster_id", "address", "endpoint"];

/** Lists the names under which the other services of its cluster or environment call a service. */
function listShortNames({ type, values }: TerraformResource): string[] {
  if (type === "azurerm_container_app") return listKnownNames(values.get("name"));
  // A remote module that is given a Cloud Map namespace registers its service there.
  if (type === "module" && values.entries.some(({ key }) => /^service_(?:discovery|connect)_namespace/.test(key)))
    return listKnownNames(firstExistingConfigNode(values.get("service_name"), values.get("name")));
  const services = ["service", "services"].flatMap(
    (key) => getAttribute(values, "service_connect_configuration", key).items,
  );
  return services
    .flatMap((service) => [
      getAttribute(service, "client_alias", "dns_name"),
      getAttribute(service, "client_aliases", "dns_name"),
      firstExistingConfigNode(service.get("discovery_name"), service.get("port_name")),
    ])
    .flatMap(listKnownNames);
}

function buildComponent(draft: Draft, name: string, region: CloudRegion): CloudComponent {
  const { root, resources, type } = draft;
  const store = draft.groups[0]?.role === "machines" ? findHostedStore(draft.address) : undefined;
  const groups = store ? draft.groups.map((group) => ({ ...group, role: store, fix: STANDBY_FIX })) : draft.groups;
  const service = type
    ? buildService(resources, type, name, region)
    : buildServiceFromMachineGroups(name, groups, region);
  const role = groups[0]?.role;
  const broker = role === "machines" ? findHostedBroker(draft.address) : undefined;
  const kind = type?.kind ?? (role === "database" || role === "cache" ? role : broker ? "queue" : "application");
  const fixes = resources.map(({ translatedFrom }) => translatedFrom?.fixes).find(Boolean);
  const readNames = (keys: readonly string[]): string[] =>
    unique(resources.flatMap(({ values }) => keys.flatMap((key) => listKnownNames(values.get(key)))));
  return {
    root,
    resources,
    kind,
    region: region.name,
    isOptional: (type?.isOptional ?? groups[0]?.isReadReplica) === true,
    isSpot: groups.some(({ isSpot }) => isSpot),
    service: {
      ...service,
      summary: [service.summary, ...listUnmodeledTiers(resources[0]!).map(({ what }) => `${what} not modeled`)].join(
        "; ",
      ),
      findings: [...(service.findings ?? []), ...checkBalancerZones(resources[0]!, root.inventory, name)]
        .map((finding) => (fixes?.[finding.code] ? replaceFix(finding, fixes[finding.code]!) : finding))
        .map((finding) => nameIgnoredChange(resources, nameDecidingDefault(root.inventory, finding))),
      ...(broker && { engine: broker }),
      hosts: readNames(["private_ip"]),
      aliases:
        kind === "database" || kind === "cache"
          ? [...readNames(ALIAS_KEYS), ...listShortNames(resources[0]!)]
          : listShortNames(resources[0]!),
      assumedInputs: resources.flatMap(({ assumptions = [] }) => assumptions),
      assumptions: unique([
        ...(service.assumptions ?? []),
        ...resources.flatMap(({ assumptions = [] }) => assumptions),
        ...resources.flatMap((resource) => listUnknownRedundancySettings(resource, root.inventory)),
      ]),
    },
  };
}

function buildService(
  resources: readonly TerraformResource[],
  type: ServiceType,
  name: string,
  region: CloudRegion,
): ImportedService {
  const { at } = resources[0]!;
  const { managed, label, engine } = type;
  if (!managed) {
    const findings = checkStoreRedundancy(resources[0]!, name);
    return { ...createUnmodeledService(name, at, `${name} (${label})`), engine, findings };
  }
  const title = label ?? MANAGED_PRODUCTS.get(managed)!.title;
  const summary = resources.length > 1 ? `${title}, ${resources.length} resources` : title;
  const form = buildUsageBasedForm({ value: managed, origin: title, at }, region);
  const service = { name, at, summary, engine, ...form, findings: checkStoreRedundancy(resources[0]!, name) };
  if (!resources.every(isMultiRegion)) return service;
  const domains = [region, { ...region, name: "another region" }].flatMap(placeInRegion);
  return { ...service, summary: `${summary} in several regions`, domains };
}

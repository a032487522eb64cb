import { type ImportedTextFile, UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import type { ConfigFinding, ImportedService } from "../shared/importedService.js";
import type { ConfigFileImporter } from "../shared/importerInterface.js";
import { dedupeFindingsAcrossServices, formatDistinctNames, groupByKey } from "../shared/replicaZonesAndFindings.js";
import { AWS_COMPUTE_TERRAFORM_READERS, checkSingleNatGateway } from "./awsCompute.js";
import { AWS_DATABASE_TERRAFORM_READERS } from "./awsDatabases.js";
import { AZURE_TERRAFORM_READERS } from "./azure.js";
import { GCP_TERRAFORM_READERS } from "./googleCloud.js";
import { buildServiceFromMachineGroups, type TerraformMachineGroup } from "./machineGroup.js";
import {
  listStringValues,
  parseTerraformInventory,
  TERRAFORM_SHOW_COMMAND,
  type TerraformInventory,
  type TerraformResource,
} from "./parseResources.js";

/** Terraform files that do not state what will exist, each with the command that produces one that does. */
const UNSUPPORTED_FORMS = [
  [
    /^PK\p{Cc}{2}[\s\S]*tfplan/u,
    "is a binary Terraform plan; convert it to JSON",
    "terraform show -json PLAN > plan.json",
  ],
  [
    /^((resource|data) +"?[\w-]+"? +"?[\w-]+"?|(module|provider|variable|output) +"[\w-]+"|terraform) *\{/m,
    "is Terraform source code, but counts and zones are known only from a plan",
    TERRAFORM_SHOW_COMMAND,
  ],
  [
    /^\S{0,20}(Terraform|OpenTofu) will perform the following actions/m,
    "is the text output of a Terraform plan, but hasim needs the JSON",
    TERRAFORM_SHOW_COMMAND,
  ],
] as const;

const TERRAFORM_JSON =
  /"(terraform_version|planned_values|resource_changes|lineage)" *:|"@module" *: *"(terraform|tofu)\.ui"|^\{"format_version":"[\d.]+"\}/;

export const terraformImporter: ConfigFileImporter = {
  name: "Terraform",
  files: "`terraform show -json` of a plan or a state, `terraform.tfstate`, `terraform plan -json`",
  extracts:
    "instances, instance groups, node pools and databases on AWS, Azure and Google Cloud, with their zones; health checks of AWS load balancers",
  recognizes: ({ text }) =>
    (TERRAFORM_JSON.test(text) &&
      /^\s*((\/\/|#).*\n\s*)*[{[]/.test(text) &&
      !/^\s*\{\s*"(apiVersion|kind)"/.test(text)) ||
    UNSUPPORTED_FORMS.some(([pattern]) => pattern.test(text)),
  parse: (sources, notes) => sources.flatMap((source) => parseServices(source, notes)),
};

/** The unmodeled item reported for a plan unless its scenario has a cloud environment. */
export const REGION_LOSS_UNMODELED_NOTE = "The loss of a whole region.";

const READERS = new Map(
  Object.entries({
    ...AWS_COMPUTE_TERRAFORM_READERS,
    ...AWS_DATABASE_TERRAFORM_READERS,
    ...AZURE_TERRAFORM_READERS,
    ...GCP_TERRAFORM_READERS,
  }),
);
const ROLES: readonly TerraformMachineGroup["role"][] = ["database", "kubernetes", "machines"];

type ResourceMachineGroup = TerraformMachineGroup & TerraformResource;

function parseServices(source: ImportedTextFile, notes: ImportDiagnostics): ImportedService[] {
  for (const [pattern, message, suggestion] of UNSUPPORTED_FORMS)
    if (pattern.test(source.text)) throw new UnparsableFileError(source, message, suggestion);
  const inventory = parseTerraformInventory(source);
  const managed = inventory.resources.filter(({ isData }) => !isData);
  const machineGroups = readMachineGroups(managed, inventory, notes).sort(
    (a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role),
  );
  if (managed.length > 0 && managed.every(({ values }) => !values.exists)) {
    if (machineGroups.length === 0)
      throw new UnparsableFileError(source, "lists resource names but no attribute values", TERRAFORM_SHOW_COMMAND);
    notes.omit(
      managed[0]!.at,
      `Zones, sizes and settings, because this log has only resource names. To cover them, check the result of \`${TERRAFORM_SHOW_COMMAND}\`.`,
    );
  }
  if (machineGroups.length === 0) {
    const contents = formatDistinctNames(managed.map(({ type }) => type)) || "no resources";
    throw new UnparsableFileError(
      source,
      `has no supported instance, instance group, node pool or database on AWS, Azure or Google Cloud (it contains ${contents})`,
    );
  }
  noteUnmodeledItems(managed, machineGroups, notes);
  const namedZones = [...new Set(machineGroups.flatMap(({ zones }) => (typeof zones === "number" ? [] : zones)))];

  const groups = groupByKey(machineGroups, ({ partOf, address }) => partOf ?? address);
  const names = shortenAddresses(groups.map(([{ partOf, address }]) => partOf ?? address));
  const services = groups.map((group, i) => buildServiceFromMachineGroups(names[i]!, group, namedZones));
  const spread = services.find(({ domains = [] }) => domains.length > 1);
  return dedupeFindingsAcrossServices(
    services.map((service) =>
      service === spread
        ? {
            ...service,
            findings: flattenAndDropFalsy<ConfigFinding>(service.findings, checkSingleNatGateway(inventory)),
          }
        : service,
    ),
    ["single-replica"],
  );
}

/** Shortens addresses to service names: `module.db.aws_db_instance.this[0]` becomes `db`, unless that is ambiguous. */
function shortenAddresses(addresses: readonly string[]): string[] {
  const short = addresses.map((address) =>
    address.replace(/\bmodule\.|\[0\]|\.(aws|azurerm|google)_\w+(\.this(?![\w-]))?/g, ""),
  );
  return short.map((name, i) => (short.indexOf(name) === short.lastIndexOf(name) ? name : addresses[i]!));
}

function readMachineGroups(
  managed: readonly TerraformResource[],
  inventory: TerraformInventory,
  notes: ImportDiagnostics,
): ResourceMachineGroup[] {
  return managed.flatMap((resource) =>
    [READERS.get(resource.type)?.(resource, inventory, notes) ?? []].flat().flatMap((machineGroup) => {
      const reason = typeof machineGroup === "string" ? machineGroup : findSkipReason(machineGroup, resource);
      if (reason) notes.omit(resource.at, `${resource.address} (${reason}).`);
      if (reason || typeof machineGroup === "string") return [];
      return {
        ...resource,
        ...machineGroup,
        findings: flattenAndDropFalsy<ConfigFinding>(
          machineGroup.findings,
          machineGroup.role === "database" && checkDatabaseReplaced(resource, inventory),
        ),
      };
    }),
  );
}

function findSkipReason({ nodes, role }: TerraformMachineGroup, { values }: TerraformResource): string | false {
  if (!values.exists && (role !== "machines" || nodes.isAssumed)) return "the file has only its name";
  return nodes.value === 0 && "scaled to 0";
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
    !type.endsWith("cluster_instance") && {
      code: "database-replaced",
      severity: "error",
      at: actions.at,
      text: `Applying this plan destroys and recreates ${address}, which deletes its data.`,
      change:
        "Revert the change that forces the replacement. Add `lifecycle { prevent_destroy = true }` to block such plans.",
    }
  );
}

/** Matches resource types that serve traffic, unlike networks, rules and roles. */
const SERVING_TYPE =
  /_([ae]?lb|(nat|application)_gateway|forwarding_rule|cluster|instance(_v\d)?|server|droplet|virtual_machine|database|domain|broker|cache|function|app|service|dynamodb_table|bucket|queue|file_system|distribution|api|(storage|cosmosdb)_account|release|deployment|environment)$/;

function noteUnmodeledItems(
  managed: readonly TerraformResource[],
  machineGroups: readonly ResourceMachineGroup[],
  notes: ImportDiagnostics,
): void {
  const others = managed.filter(
    ({ type, address }) =>
      SERVING_TYPE.test(type) && !READERS.has(type) && !machineGroups.some(({ partOf }) => partOf === address),
  );
  if (others[0]) notes.omit(others[0].at, `Outages of ${[...new Set(others.map(({ type }) => type))].join(", ")}.`);
  const spot = machineGroups.filter(({ isSpot }) => isSpot);
  if (spot[0])
    notes.omit(
      spot[0].at,
      `Interruptions of spot or preemptible instances (${formatDistinctNames(spot.map(({ address }) => address))}).`,
    );
  notes.omit(machineGroups[0]!.at, REGION_LOSS_UNMODELED_NOTE);
}

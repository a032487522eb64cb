import { type ImportedTextFile, UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import { groupBy } from "../../../kernel/collections.js";
import type { ImportDiagnostics, OmissionWriter } from "../../model/configValueReader.js";
import type { ImportedService } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { formatDistinctNames } from "../../model/listHelpers.js";
import { describeRole } from "../../model/roles.js";
import { formatLocalName, getResourceName, isAttributeTrue, translateName } from "./attributes.js";
import { checkSingleNatGateway, mayUseNatGateway } from "./awsNetwork.js";
import { type CloudComponent, readComponents, type TerraformRoot } from "./components.js";
import { embedManifests, listKubernetesObjects, mayCallCloud } from "./kubernetes/embedManifests.js";
import { translateRelease } from "./kubernetes/helmReleases.js";
import { parseYamlBody } from "./kubernetes/manifests.js";
import { connectComponents } from "./links/connectComponents.js";
import { noteJobs } from "./links/jobs.js";
import type { ServiceGraph } from "./links/serviceGraph.js";
import { noteShutdowns } from "./links/shutdowns.js";
import { parseTerraformInventory, TERRAFORM_SHOW_COMMAND, type TerraformResource } from "./parseResources.js";
import { addTableReplicas } from "./tableReplicas.js";
import { listUnmodeledTiers } from "./unmodeledTiers.js";
import { noteUnplacedResources } from "./unplacedResources.js";

/** Terraform files that do not state what will exist, each with the command that produces one that does. */
const UNSUPPORTED_FORMS = [
  [
    /^PK\p{Cc}{2}[\s\S]*tfplan/u,
    "is a binary Terraform plan; convert it to JSON",
    "terraform show -json PLAN > plan.json",
  ],
  [
    /^((resource|data) +"?[\w-]+"? +"?[\w-]+"?|(module|provider|variable|output) +"[\w-]+"|terraform) *\{/m,
    "is Terraform source code, which is read from .tf files or their folder",
    "hasim check .",
  ],
  [
    /^\S{0,20}(Terraform|OpenTofu) will perform the following actions/m,
    "is the text output of a Terraform plan, but hasim needs the JSON",
    TERRAFORM_SHOW_COMMAND,
  ],
] as const;

const TERRAFORM_JSON =
  /"(terraform_version|planned_values|resource_changes|lineage)" *:|"@module" *: *"(terraform|tofu)\.ui"|^\{"format_version":"[\d.]+"\}/;

/** Packer and Docker Bake also have `variable` blocks. */
const OTHER_HCL_FILE = /(\.pkr(vars)?|bake[\w.-]{0,60})\.hcl$/;

export const terraformImporter: ConfigFileImporter = {
  name: "Terraform",
  files: "`terraform show -json` of a plan or a state, `terraform.tfstate`, `terraform plan -json`",
  extracts:
    "load balancers, CDNs, gateways, machines, containers, functions, node pools, databases, caches and queues on AWS, Azure and Google Cloud, with their sizes and zones; the references between them",
  recognizes: ({ file, text }) =>
    (TERRAFORM_JSON.test(text) &&
      /^\s*((\/\/|#).*\n\s*)*[{[]/.test(text) &&
      !/^\s*\{\s*"(apiVersion|kind)"/.test(text)) ||
    (!OTHER_HCL_FILE.test(file) && UNSUPPORTED_FORMS.some(([pattern]) => pattern.test(text))),
  parse: parseServices,
};

function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  const roots = sources.map(parseRoot);
  const objects = listKubernetesObjects(roots, notes);
  const connected = connectComponents(roots, readComponents(roots, notes), objects.filter(mayCallCloud));
  const { kept, leftOut, auxiliary, triggered, graph } = connected;
  const names = new Set(kept.map(({ service }) => service.name));
  if (objects[0]) notes.embeddedFiles.push(embedManifests(objects, connected.listDependencies, names));
  const hasServices = kept.some(({ service }) => !service.stub) || objects.some(({ tree }) => tree.get("spec").exists);
  noteShutdowns(kept, graph, notes);
  const byRoot = groupBy(kept, ({ root }) => root);
  for (const [i, root] of roots.entries())
    noteRootLimits(sources[i]!, root, byRoot.get(root) ?? [], hasServices, graph, notes);
  noteUnmodeledItems(kept, leftOut, auxiliary, notes);
  for (const work of triggered) notes.backgroundWork.push(work);
  noteJobs(roots, graph, notes);
  if (!kept.some(({ service }) => service.kubernetesNodes)) noteExternalCluster(roots, notes);
  return withGatewayFindings(roots, kept);
}

function parseRoot(source: ImportedTextFile): TerraformRoot {
  const isSource = "inventory" in source;
  for (const [pattern, message, suggestion] of isSource ? [] : UNSUPPORTED_FORMS)
    if (pattern.test(source.text)) throw new UnparsableFileError(source, message, suggestion);
  const parsed = parseTerraformInventory(source);
  // Plans and states keep the services that saved baselines have, without Helm releases and the replicas of tables.
  const resources = parsed.resources.flatMap((one) => (isSource ? translateRelease(one) : one)).map(parseYamlBody);
  const inventory = { ...parsed, resources };
  return { file: source.file, inventory: isSource ? addTableReplicas(inventory) : inventory, isSource };
}

/** Adds the finding about a root's NAT gateway to the first application that spans zones, preferably one of that root. */
function withGatewayFindings(
  roots: readonly TerraformRoot[],
  components: readonly CloudComponent[],
): ImportedService[] {
  const called = new Set(components.flatMap(({ service }) => service.dependsOn?.map(({ name }) => name) ?? []));
  const isUsed = ({ service }: CloudComponent): number => Number(called.has(service.name) || !!service.exposedBy);
  const spread = components
    .filter(
      ({ kind, root, resources, service: { domains = [], auxiliaryRole, fields } }) =>
        kind === "application" &&
        !auxiliaryRole &&
        (resources[0]!.type.startsWith("aws_") || String(fields.managed?.value).startsWith("aws-")) &&
        (domains.length > 1 || domains[0]?.kind === "region") &&
        mayUseNatGateway(root.inventory, resources[0]!),
    )
    .sort((a, b) => isUsed(b) - isUsed(a));
  const byRoot = groupBy(spread, ({ root }) => root);
  const found = roots.flatMap((root) => {
    const component = (byRoot.get(root) ?? spread)[0];
    const finding = component && checkSingleNatGateway(root.inventory, component.service);
    return finding ? [{ component, finding }] : [];
  });
  const byComponent = groupBy(found, ({ component }) => component);
  return components.map((component) => ({
    ...component.service,
    findings: [
      ...(component.service.findings ?? []),
      ...(byComponent.get(component) ?? []).map(({ finding }) => finding),
    ],
  }));
}

/**
 * Says what a root holds that is not modeled. Source code without any service is normal, as for a network or IAM.
 * @throws UnparsableFileError for such a plan or state, unless other files have services.
 */
function noteRootLimits(
  source: ImportedTextFile,
  { inventory, isSource }: TerraformRoot,
  own: readonly CloudComponent[],
  hasServices: boolean,
  graph: ServiceGraph,
  notes: ImportDiagnostics,
): void {
  const managed = inventory.resources.filter(({ isData }) => !isData);
  if (!isSource && managed.length > 0 && managed.every(({ values }) => !values.exists)) {
    if (own.length === 0)
      throw new UnparsableFileError(source, "lists resource names but no attribute values", TERRAFORM_SHOW_COMMAND);
    notes.omit(
      managed[0]!.at,
      `Zones, sizes and settings, because this log has only resource names. To cover them, check the result of \`${TERRAFORM_SHOW_COMMAND}\`.`,
    );
  }
  // A state has every attribute. If only the ids are left, what is absent is unknown, and not off.
  const isStripped = ({ values }: TerraformResource): boolean => values.entries.map(({ key }) => key).join() === "id";
  if (!isSource && own[0] && own.every(({ resources }) => isStripped(resources[0]!)))
    throw new UnparsableFileError(
      source,
      "has the ids of its resources, but not their settings; export the whole state",
      "terraform show -json",
    );
  if (!hasServices) {
    const contents = formatDistinctNames(managed.map((one) => translateName(one, one.type))) || "no resources";
    const message = `has no supported instance, container, function, node pool or database on AWS, Azure or Google Cloud (it contains ${contents})`;
    const unmodeled = own.map(({ service }) => `; ${service.summary} is not modeled`).slice(0, 3);
    if (!isSource) throw new UnparsableFileError(source, message + unmodeled.join(""));
    if (own.length === 0)
      return notes.omit(managed[0]?.at ?? { file: source.file, line: 1 }, `This configuration ${message}.`);
  }
  noteUnplacedResources(managed, graph, notes);
  for (const resource of managed)
    for (const { at, what, basis } of listUnmodeledTiers(resource))
      notes.omit(at, `The ${what}. The figures of ${getResourceName(resource)} are for ${basis}.`);
  const proxied = managed.filter(
    ({ type, values }) => type.startsWith("cloudflare_") && isAttributeTrue(values.get("proxied")),
  );
  if (proxied[0])
    notes.omit(
      proxied[0].at,
      (list) => `Outages of Cloudflare's proxy, which receives the requests for ${list(proxied.map(getResourceName))}.`,
    );
}

const CLUSTER_TYPE = /^(aws_eks|google_container|\w+_kubernetes)_cluster$/;

/** Names a cluster that the files only look up. */
function noteExternalCluster(roots: readonly TerraformRoot[], notes: ImportDiagnostics): void {
  const clusters = roots.flatMap(({ inventory }) => inventory.resources.filter(({ type }) => CLUSTER_TYPE.test(type)));
  if (clusters[0] && clusters.every(({ isData }) => isData))
    notes.omit(clusters[0].at, `The nodes of ${formatLocalName(clusters[0])}, a cluster that is defined elsewhere.`);
}

function noteUnmodeledItems(
  kept: readonly CloudComponent[],
  leftOut: readonly CloudComponent[],
  auxiliary: readonly ImportedService[],
  notes: ImportDiagnostics,
): void {
  const getName = ({ service }: CloudComponent): string => service.name;
  const unused = leftOut.filter(({ resources }) => !resources[0]!.isData);
  for (const service of [...leftOut.map((component) => component.service), ...auxiliary]) notes.unused.push(service);
  if (unused[0] && kept[0])
    notes.omit(
      unused[0].service.at,
      (list) =>
        `${list(unused.map(getName))}, because hasim found no path from an entry point to ${unused[1] ? "them" : "it"}.`,
    );
  const describeRoles: OmissionWriter = (list) =>
    [...groupBy(auxiliary, ({ auxiliaryRole }) => auxiliaryRole)]
      .map(([role, same]) => `${list(same.map(({ name }) => name))} (${describeRole(role!)})`)
      .join("; ");
  if (auxiliary[0] && kept[0])
    notes.omit(auxiliary[0].at, (list) => `Resources that are assumed not to serve users: ${describeRoles(list)}.`);
  const spot = kept.filter(({ isSpot }) => isSpot);
  if (spot[0])
    notes.omit(
      spot[0].service.at,
      (list) => `Interruptions of spot or preemptible instances (${list(spot.map(getName))}).`,
    );
}

import { classifyAuxiliaryRole } from "../../../catalog/auxiliaryRoles.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { createRouteEvidence, type ImportEvidence } from "../../../model/evidence.js";
import type { AuxiliaryRole } from "../../../model/roles.js";
import { formatLocalName, getAttribute, getResourceName, isAttributeTrue } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { findPublicInput } from "../remoteModules.js";
import type { ServiceKind } from "../serviceKind.js";
import { callsOthers, isPublicResource } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { listModules } from "./resourceLinks.js";
import type { IngressRule } from "./securityGroups.js";
import type { ServiceGraph } from "./serviceGraph.js";

/** What a resource is for, by its kind and the words of its name. */
const ROLES: readonly (readonly [role: AuxiliaryRole, kinds: readonly ServiceKind[], words: RegExp])[] = [
  [
    "accessHost",
    ["application"],
    anyWord(
      "bastion\\w* ssh jump(?:host|box|server)? (?:open)?vpn wireguard tailscale pritunl ssm db-(?:management|mgmt|admin|client|access(?:or)?)",
    ),
  ],
  ["oneOffTask", ["application"], /(?:^|-)(?:installer|initiali[sz](?:er|ation)|migrat(?:e|or|ions?)|seeder)-?$/],
  ["maintenancePage", ["front", "storage"], anyWord("maintenance error-?pages?")],
  ["notProduction", ["application", "front"], anyWord("p?review-apps? pr-previews?")],
  ["natInstance", ["application"], anyWord("nat")],
  [
    "buildTool",
    ["application"],
    anyWord(
      "ci cicd (?<=^|(?:module|github|gha?|actions?|hosted|e2e|test)-)runners? build(?:er|kite)? jenkins sonar(?:qube)? nexus ansible gitlab devops-agent",
    ),
  ],
  ["monitoring", ["application", "front"], anyWord("monitor(?:ing)? observability")],
  [
    "terraformState",
    ["storage", "database"],
    anyWord("tf-?(?:state|locks?) terraform remote-state state-?lock(?:ing)? locks?"),
  ],
  ["stateFiles", ["storage"], anyWord("state")],
  ["logs", ["database"], /(?:^|-)(?:logs|logging)-?$/],
  ["logs", ["storage"], anyWord("logs? logging (?:cloud)?trail audit athena")],
  [
    "buildArtifacts",
    ["storage"],
    anyWord("artifacts? (?:code)?pipeline codebuild codedeploy deploy(?:ments?)? releases"),
  ],
  ["backups", ["storage"], anyWord("backups? velero")],
  ["deadLetterQueue", ["queue", "topic"], anyWord("\\w*dlq dead-?letter")],
  ["alerts", ["topic", "queue"], anyWord("alarms? alerts? alerting karpenter interruption")],
];

/** Says what a component is for if its name or its settings show that it does not serve the application's users. */
export function findAuxiliaryRole({ resources, kind, service }: CloudComponent): AuxiliaryRole | undefined {
  const [resource] = resources as [TerraformResource];
  const { values } = resource;
  if (values.get("hash_key").text === "LockID") return "terraformState";
  if (service.kubernetesNodes) return undefined;
  const routes = values.get("request_routing_rule").items;
  if (routes[0] && routes.every((rule) => rule.get("redirect_configuration_name").text)) return "redirect";
  if (values.get("default_url_redirect").items[0] && !values.get("path_matcher").items[0]) return "redirect";
  // Names in the cloud often begin with the project's, so only their last word counts.
  const lastWord = toWords(
    (values.get("tags", "Name").text ?? values.get("bucket").text ?? "").replace(/⟦[^⟦⟧]*⟧/g, ""),
  )
    .replace(/(?:-(?:server|instance|host|ec2|vm|\d+)){1,3}$/, "")
    .split("-")
    .at(-1);
  const label = getResourceName(resource).replace(/\b(?:aws|azurerm|google)_\w+\./g, "");
  const words = `${toWords(label)}-${/^(?:terraform|ci|build|deploy)$/.test(lastWord ?? "") ? "" : lastWord}`;
  const [role] = ROLES.find(([, kinds, pattern]) => kinds.includes(kind) && pattern.test(words)) ?? [];
  return role ?? (kind === "function" ? undefined : classifyAuxiliaryRole({ name: label }));
}

const STAGE = /(?:^|-)(?:dev|development|stage|staging|qa|uat)(?:-\d+)?$/;

/**
 * Finds the services of other environments: those whose name or module ends in one, as `api_staging` does, beside a service
 * of the same kind whose does not, unless such a service needs them.
 */
export function findNonProductionCopies(
  components: readonly CloudComponent[],
  edges: Dependencies,
): Set<CloudComponent> {
  const getWords = ({ resources }: CloudComponent): string => toWords(getResourceName(resources[0]!));
  const isStaged = (one: CloudComponent): boolean =>
    [getWords(one), toWords(listModules(one.resources[0]!)[0] ?? "")].some((words) => STAGE.test(words)) &&
    !one.root.file.split("/").some((folder) => STAGE.test(folder));
  const production = components.filter((one) => !isStaged(one) && !findAuxiliaryRole(one));
  const kinds = new Set(production.map(({ kind }) => kind));
  const names = new Set(production.map(getWords));
  // A load balancer may serve several environments, unless production has one of the same name.
  const needed = edges.findReachable(production.filter(({ kind }) => kind !== "front"));
  const servesProduction = (one: CloudComponent): boolean =>
    one.kind === "front" &&
    !names.has(getWords(one).replace(STAGE, "")) &&
    edges.listFrom(one).some(({ to }) => callsOthers(to.kind) && needed.has(to));
  return new Set(
    components.filter((one) => isStaged(one) && kinds.has(one.kind) && !needed.has(one) && !servesProduction(one)),
  );
}

/** Whether a machine accepts nothing but logins. */
export const admitsOnlyAdmins = ({ service }: CloudComponent, rules: readonly IngressRule[] = []): boolean =>
  service.design !== undefined &&
  !service.kubernetesNodes &&
  rules.length > 0 &&
  rules.every((rule) => rule.isForAdmins);

/** Finds the buckets that anyone may read, each with the grant or website setting that says so. */
export function findPublicBuckets(graph: ServiceGraph): Map<CloudComponent, ImportEvidence> {
  const grants = graph.links.resources.filter(
    (resource) =>
      /^(?:google_storage_bucket_iam_\w+|aws_s3_bucket(?:_acl)?|azurerm_storage_account(?:_static_website)?)$/.test(
        resource.type,
      ) &&
      graph.links
        .listSettings(resource)
        .some(({ key, text }) => text === "allUsers" || text === "public-read" || key === "index_document"),
  );
  return new Map(
    grants.flatMap((grant) => {
      const bucket = graph.findOwner(grant) ?? graph.findRoutes([grant], [])[0]?.to;
      const isWebsite = graph.links.listSettings(grant).some(({ key }) => key === "index_document");
      const origin = isWebsite ? "hosts a website" : "anyone may read it";
      return bucket?.kind === "storage"
        ? [[bucket, createRouteEvidence("publicAddress", grant.at, origin)] as const]
        : [];
    }),
  );
}

/** Finds the Azure services that have a private endpoint, and do not say that they are public as well. */
export const findPrivateServices = (graph: ServiceGraph): Set<CloudComponent> =>
  new Set(
    graph.links.resources
      .filter(({ type }) => type === "azurerm_private_endpoint")
      .flatMap((endpoint) => graph.findRoutes([endpoint], []).map(({ to }) => to))
      .filter(
        ({ kind, resources }) =>
          kind !== "front" && !isAttributeTrue(resources[0]!.values.get("public_network_access_enabled")),
      ),
  );

/** Parts that publish their service. */
const PUBLISHING_PARTS = /^aws_(?:lambda_(?:function_url|request_event)|s3_bucket_website_configuration)$/;

/**
 * Finds what shows that a component can be reached from the internet.
 * @param hasApplications whether the system has servers. A function URL that needs a signature is then for those.
 */
export function findExposure(
  component: CloudComponent,
  graph: ServiceGraph,
  hasApplications: boolean,
  rules: readonly IngressRule[] = [],
): ImportEvidence | undefined {
  const { resources, kind, service } = component;
  const admitted = getAttribute(resources[0]!.values, "site_config", "ip_restriction").items;
  if (admitted[0] && admitted.every((rule) => rule.get("virtual_network_subnet_id").text)) return undefined;
  const isRestricted =
    (rules.length > 0 && !rules.some(({ isOpenToInternet }) => isOpenToInternet)) || admitted.length > 0;
  if (isPublicResource(resources[0]!, kind))
    return createRouteEvidence(
      "publicAddress",
      service.at,
      isRestricted ? "has a public address" : "reachable from the internet",
    );
  const members = graph.listMembers(component);
  const grantsToAll = (part: TerraformResource): boolean =>
    part.type.includes("_iam_") &&
    [part, ...graph.listOutgoing(part).map(({ to }) => to)].some(
      (resource) =>
        resource.type.includes("_iam_") && graph.links.listSettings(resource).some(({ text }) => text === "allUsers"),
    );
  const part = members.find(
    (member) =>
      (PUBLISHING_PARTS.test(member.type) &&
        !(hasApplications && member.values.get("authorization_type").text === "AWS_IAM")) ||
      grantsToAll(member),
  );
  if (part)
    return createRouteEvidence("publicAddress", part.at, part.values.get("event").text ?? formatLocalName(part));
  if (kind !== "application" || service.kubernetesNodes || isWorker(service)) return undefined;
  const input = findPublicInput(resources[0]!);
  if (input) return createRouteEvidence("publicAddress", input.at, `its input ${input.key}`);
  const isTask = service.design === undefined;
  const hasAddress = (resource: TerraformResource): boolean => {
    const { values } = resource;
    if (isTask) return isAttributeTrue(getAttribute(values, "network_configuration", "assign_public_ip"));
    const { text } = values.get("associate_public_ip_address");
    if (text !== undefined || resource.type !== "aws_instance") return text !== "false";
    const subnet = graph.listOutgoing(resource).find(({ to }) => to.type === "aws_subnet" && !to.isData)?.to;
    const isPrivate =
      subnet && /private/i.test(subnet.address) && !isAttributeTrue(subnet.values.get("map_public_ip_on_launch"));
    return !isPrivate || members.some(({ type }) => type.startsWith("aws_eip"));
  };
  const open = rules.find(({ isOpenToInternet, isForAdmins }) => isOpenToInternet && !isForAdmins);
  return open && resources.some(hasAddress)
    ? createRouteEvidence("port", open.at, `${formatLocalName(open.group)} is open to the internet`)
    : undefined;
}

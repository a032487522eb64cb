import { groupBy } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { translateName } from "./attributes.js";
import { MACHINE_GROUP_READERS } from "./components.js";
import { isBackgroundResource } from "./links/jobs.js";
import { CONNECTORS } from "./links/linkRules.js";
import type { ServiceGraph } from "./links/serviceGraph.js";
import { TERRAFORM_SHOW_COMMAND, type TerraformResource } from "./parseResources.js";
import { isConfigurationModule } from "./remoteModules.js";
import { isLocalSource } from "./source/moduleSource.js";

const anyOf = (patterns: string): string => `(?:${patterns.trim().split(/\s+/).join("|")})`;

/** Providers that create nothing that runs. Kubernetes objects have their own reader. */
const HELPER_PROVIDERS = anyOf(`random null local time tls terraform template archive github gitlab tfe azuread azurecaf
  kubernetes datadog grafana pagerduty sentry newrelic postgresql mysql`);

/** Products for access, monitoring, builds, backups and the wiring of networks. */
const SUPPORT_PRODUCTS =
  anyOf(`iam acm kms ssm cloudwatch(?!_event_bus) logs? logging monitor(?:ing)? insights cloudtrail
  code[a-z]+ cloud(?:build|deploy) ecr registry budgets? backup guardduty securityhub shield chatbot scheduler
  (?:app|application)?autoscal[a-z]+ launch default route53 dns discovery subnet(?:work)? vpc(?!_(?:access|endpoint)) eip
  interface security resource_group`);

/** The last words of types that configure another resource, or are a part of one. */
const SETTINGS =
  anyOf(`polic(?:y|ies) rules? attachment association assignment binding membership member permission role
  user identity (?<!cognitive)(?<=(?:service|gateway)_)account key pair token credentials? secret cert(?:ificate)? acl
  (?<!replication_)config(?:uration)? settings? options set group version alias mapping definition providers? clients? tag lock
  route table(?<=route_table) router network vcn peering connection link address ip (?<!(?:nat|application|transit)_)gateway
  (?<!azurerm_|network[a-z]{0,8}_)firewall listener target subscription notification trigger schedule record zone check
  alarm dashboard image snapshot object file project plan profile addon entry control list (?:custom|pool)_domain
  (?:https?|ssl|tcp)_proxy dkim verification registration index action note attestor feature node_pool`);

/** Parts of services that are read, whose types do not show it. */
const PARTS = anyOf(`aws_(?:ecs|eks|docdb|rds)_cluster aws_(?:api_?gateway|lambda|appsync|amplify|elastic_beanstalk)\\w+
  azurerm_(?:cdn|lb|storage|servicebus|cosmosdb|container_app)_\\w+ google_project_service azapi_update_resource aws_cloudformation_custom_resource
  \\w*(?:sql|server|flexible|spanner|mongo|catalog|athena|redis_enterprise)_database \\w+_database_db module`);

const CONFIGURATION = new RegExp(
  `^${HELPER_PROVIDERS}_|_${SUPPORT_PRODUCTS}(?:_|$)|_${SETTINGS}(?:_v\\d)?$|^${PARTS}$`,
);

/** Types that serve requests, although their names are like those of configuration. */
const SERVING = /^aws_db_proxy$|_(?:linked_server|replication_configuration|router_nat)$/;

/**
 * Names the types of the resources that are no part of any service or job. A type that hasim does not know is named,
 * unless its name shows that it is only configuration or belongs to a type that is accounted for.
 */
export function noteUnplacedResources(
  resources: readonly TerraformResource[],
  graph: ServiceGraph,
  notes: ImportDiagnostics,
): void {
  const byType = groupBy(resources, ({ type }) => type);
  const types = [...byType.keys()].filter((type) => !CONFIGURATION.test(type));
  const isPart = (type: string): boolean =>
    CONFIGURATION.test(type) || CONNECTORS.test(type) || types.some((whole) => type.startsWith(`${whole}_`));
  const unplaced = [...byType]
    .filter(([type]) => SERVING.test(type) || !(MACHINE_GROUP_READERS.has(type) || isPart(type)))
    .flatMap(([, same]) => same.find((one) => !graph.findOwner(one) && !isBackgroundResource(one)) ?? []);
  for (const inFile of groupBy(unplaced, ({ at }) => at.file).values()) {
    const kinds = inFile.map((one) =>
      one.type === "helm_release" ? "the cluster's add-ons (helm_release)" : translateName(one, one.type),
    );
    notes.omit(inFile[0].at, (list) => `Outages and cost of ${list(kinds)}.`);
  }
  // Nested stacks and missing local modules are named where they are looked for.
  const modules = (byType.get("module") ?? []).filter(
    (one) =>
      !one.translatedFrom &&
      !isLocalSource(one.values.get("source").text ?? "") &&
      !graph.findOwner(one) &&
      !isConfigurationModule(one),
  );
  const calls = modules.map(
    ({ address }) =>
      address
        .replace(/\[[^\]]*\]/g, "")
        .split(".")
        .at(-1)!,
  );
  if (modules[0])
    notes.omit(
      modules[0].at,
      (list) =>
        `The resources of remote modules, which hasim does not download: ${list(calls)}. To include them, check the result of \`${TERRAFORM_SHOW_COMMAND}\`.`,
    );
}

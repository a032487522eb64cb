import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createYamlList, createYamlMapping, createYamlScalar } from "../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { getFileName } from "../../model/paths.js";
import { explainUnknownAttribute, getAttribute, getResourceName } from "../terraform/attributes.js";
import type { TerraformResource } from "../terraform/parseResources.js";
import { buildConfigNode, createTranslatedResource } from "../terraform/translatedResource.js";
import { formatResourceReference, listResourceReferences } from "../terraform/valueMarkers.js";
import { listImpliedResources } from "./impliedResources.js";
import { isNestedStack } from "./linkStacks.js";
import { listProperties } from "./properties.js";
import { type PropertyReader, RESOURCE_TYPES } from "./resourceTypes.js";
import type { Stack } from "./stack.js";

/** The CloudFormation types that a fix may tell the user to add. */
const TYPE_NAMES = {
  aws_rds_cluster_instance: "AWS::RDS::DBInstance",
  aws_docdb_cluster_instance: "AWS::DocDB::DBInstance",
  aws_elasticache_replication_group: "AWS::ElastiCache::ReplicationGroup",
};

/**
 * Translates the resources that a stack creates.
 * @throws UnparsableFileError beyond the limits on expansion.
 */
export function translateStack(stack: Stack, notes: ImportDiagnostics): TerraformResource[] {
  const declarations = stack.template.root.get("Resources").entries;
  const assumedAway: { readonly declaration: YamlConfigNode; readonly assumption: string }[] = [];
  const resources = declarations.flatMap((declaration) => {
    const { key, at } = declaration;
    const condition = stack.checkCondition(declaration);
    if (key.startsWith("Fn::")) notes.omit(at, `The resources that ${key} adds, because hasim does not expand it.`);
    else if (!declaration.get("Type").text) notes.omit(at, `${key}, because its \`Type\` is missing or is not text.`);
    if (!condition.holds || !declaration.get("Type").text || stack.children.has(key)) {
      if (!condition.holds && condition.assumptions[0] && MAIN_TYPE.test(declaration.get("Type").text ?? ""))
        assumedAway.push({ declaration, assumption: condition.assumptions[0] });
      return [];
    }
    if (isNestedStack(declaration))
      notes.omit(at, `The nested stack ${key}, because its template is not in the files.`);
    const translated = translateResource(stack, declaration, condition.assumptions);
    const isApi = /Api$/.test(declaration.get("Type").text ?? "");
    const isElsewhere = ["DefinitionUri", "BodyS3Location"].some((name) => declaration.get("Properties", name).exists);
    if (isApi && (isElsewhere || explainUnknownAttribute(translated[0]!.values.get("body"))))
      notes.omit(at, `What the OpenAPI definition of ${key} calls, because that file was not read.`);
    return translated;
  });
  for (const [assumption, same] of groupBy(assumedAway, (item) => item.assumption)) {
    const names = same.map(({ declaration }) => declaration.key);
    notes.omit(same[0].declaration.at, (list) => `${list(names)}, which a condition turns off. ${assumption}.`);
  }
  return dropDeploymentHelpers([...new Map(resources.map((resource) => [resource.address, resource])).values()], notes);
}

/** Matches the types that are worth a note if an assumption leaves them out. */
const MAIN_TYPE =
  /(Instance|Cluster|Service|LoadBalancer|ScalingGroup|ReplicationGroup|Distribution|NatGateway|Stack)$/;

/** Properties whose references are no dependencies of requests, or that `listImpliedResources` translates. */
const INCIDENTAL_PROPERTY =
  /^(Notification|LifecycleHook|LoadBalancerAttributes|AccessLog|EventInvoke|Events$|Policies$|Targets$)|(Uri|S3Location)$(?<!IntegrationUri)/;

function translateResource(stack: Stack, declaration: YamlConfigNode, assumed: readonly string[]): TerraformResource[] {
  const { key: id, at } = declaration;
  const type = declaration.get("Type").text?.replace(/^AWS::/, "") ?? "";
  const name = getReadableName(declaration);
  const common = { address: stack.getAddress(id), at, name, syntax: "yaml" } as const;
  const written = listProperties(stack, declaration, type);
  const evaluated = written.map((property) => stack.evaluate(property));
  const byKey = new Map(evaluated.map((value) => [value.node.key, value]));
  const properties = createYamlMapping(
    declaration,
    evaluated.map(({ node }) => node),
  );
  // The environment may decide any property, and also those of related resources, such as a scaling target's.
  const aboutParameters = evaluated.flatMap((value) =>
    value.assumptions.filter((text) => stack.links.parameterAssumptions.has(text)),
  );
  const assumptions = [...assumed, ...aboutParameters];
  const translated = new Set<string>();
  const get: PropertyReader = (path, defaultValue) => {
    const keys = path.split(".");
    const node = properties.get(...keys);
    translated.add(keys[0]!);
    assumptions.push(...(byKey.get(keys[0]!)?.assumptions ?? []));
    return node.exists || defaultValue === undefined ? node : buildConfigNode(node.key, at, defaultValue);
  };
  const entry = RESOURCE_TYPES.get(type);
  const { type: terraformType, ...attributes } = typeof entry === "function" ? entry(get) : { type: entry };
  const refer = (other: string): string => formatResourceReference(stack.getAddress(other), "id");
  const variableLines = locateVariables(written);
  const ownType = terraformType ?? toTerraformType(type);
  const kept = properties.entries
    .filter(({ key }) => key === "Tags" || !(translated.has(key) || INCIDENTAL_PROPERTY.test(key)))
    .map((property) => [toSnakeCase(property.key), property]);
  return [
    createTranslatedResource({
      ...common,
      type: ownType,
      otherNames: { ...TYPE_NAMES, [ownType]: declaration.get("Type").text ?? "" },
      attributes: {
        ...(ownType === "module" && { source: `stack/${id} ${getFileName(properties.get("TemplateURL").text ?? "")}` }),
        ...(type === "Serverless::Function" && { role: refer(`${id}Role`) }),
        ...Object.fromEntries(kept),
        ...attributes,
      },
      assumptions: unique(assumptions),
    }),
    ...listImpliedResources(id, type, properties, refer).map(({ id: impliedId, ...implied }) =>
      createTranslatedResource({ ...common, ...implied, address: stack.getAddress(impliedId), name: impliedId }),
    ),
  ].map((resource) => ({ ...resource, values: normalizeValues(resource.values), variableLines }));
}

/** Finds the lines that set the variables of a function or a task. Their evaluated values point to parameters instead. */
function locateVariables(properties: readonly YamlConfigNode[]): Map<string, SourceLocation> {
  const inContainers = properties
    .flatMap(({ items }) => items)
    .flatMap((container) => [...container.get("Environment").items, ...container.get("Secrets").items]);
  return new Map([
    ...properties.flatMap((property) => property.get("Variables").entries).map(({ key, at }) => [key, at] as const),
    ...inContainers.map((item) => [item.get("Name").text ?? "", item.at] as const),
  ]);
}

/** CDK appends a hash to each logical ID, and keeps the construct's path: `Shop/Api/Service/Resource` is `Api.Service`. */
function getReadableName(declaration: YamlConfigNode): string {
  const path = declaration.get("Metadata", "aws:cdk:path").text?.split("/").slice(1) ?? [];
  const parts = path.filter((part, i) => part !== "Resource" && part !== "Default" && part !== path[i - 1]);
  const isSynthesized = declaration.at.file.endsWith(".template.json");
  return parts.join(".") || (isSynthesized ? declaration.key.replace(/(?<=.)[A-F\d]{8}$/, "") : declaration.key);
}

/** Converts `VPCZoneIdentifier` to `vpc_zone_identifier`, and `TargetGroupARNs` to `target_group_arns`. */
const toSnakeCase = (name: string): string =>
  name.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/g, "_").toLowerCase();

function toTerraformType(type: string): string {
  const [service = "", kind = ""] = type.split("::");
  return service === "Custom"
    ? "aws_cloudformation_custom_resource"
    : `aws_${service === "ApiGateway" ? "api_gateway" : service.toLowerCase()}_${toSnakeCase(kind)}`;
}

/** Gives nested blocks Terraform's spelling. The names of environment variables and tags are the user's, and stay. */
function normalizeValues(node: YamlConfigNode): YamlConfigNode {
  const position = { key: node.key.startsWith("/") ? node.key : toSnakeCase(node.key), at: node.at };
  if (position.key === "variables") return node.withKey(position.key);
  if (position.key === "user_data_init") return createYamlList(position, listScalars(node));
  if (position.key === "tags") {
    const tags = node.items.map((tag) => tag.get("Value").withKey(tag.get("Key").text ?? ""));
    return createYamlMapping(position, [...tags, ...node.entries]);
  }
  if (node.isList) return createYamlList(position, node.items.map(normalizeValues));
  if (node.isMapping) return createYamlMapping(position, node.entries.map(normalizeValues));
  // CloudFormation reads YAML 1.1, where `yes` is true.
  const isFlag = /^(yes|no)$/i.test(node.text ?? "");
  return isFlag ? createYamlScalar(position, String(/^y/i.test(node.text!))) : node.withKey(position.key);
}

const listScalars = (node: YamlConfigNode): YamlConfigNode[] =>
  node.text === undefined ? [...node.entries, ...node.items].flatMap(listScalars) : [node];

/** Removes the functions behind custom resources and CodeDeploy hooks, which run only during a deployment. */
function dropDeploymentHelpers(resources: readonly TerraformResource[], notes: ImportDiagnostics): TerraformResource[] {
  const listAddresses = (nodes: readonly YamlConfigNode[]): string[] =>
    nodes.flatMap(({ text = "" }) => listResourceReferences(text).map(({ address }) => address));
  const providers = new Set(listAddresses(resources.map(({ values }) => values.get("service_token"))));
  // CDK's provider framework calls the user's handlers, which its environment names.
  const handlers = resources
    .filter(({ address }) => providers.has(address))
    .flatMap(({ values }) => listAddresses(values.get("environment").items[0]?.get("variables").entries ?? []));
  const hooks = new Set(
    listAddresses(
      resources.flatMap(({ values }) => listScalars(getAttribute(values, "deployment_preference", "hooks"))),
    ),
  );
  for (const hook of resources.filter(({ address }) => hooks.has(address)))
    notes.omit(hook.at, `${getResourceName(hook)}, a hook that runs only during a deployment.`);
  const helpers = new Set([...providers, ...handlers, ...hooks]);
  return resources.filter(({ type, address }) => type !== "aws_lambda_function" || !helpers.has(address));
}

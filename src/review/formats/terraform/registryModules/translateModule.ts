import type { TerraformResource } from "../parseResources.js";
import { buildConfigNode, createTranslatedResource, type TranslatedValue } from "../translatedResource.js";
import { formatUnknownValue } from "../valueMarkers.js";
import { AWS_COMPUTE_MODULES } from "./awsCompute.js";
import { AWS_DATA_MODULES } from "./awsData.js";
import { AWS_NETWORK_MODULES } from "./awsNetwork.js";
import { AZURE_VERIFIED_MODULES } from "./azureVerified.js";
import { GOOGLE_AND_AZURE_MODULES } from "./googleAndAzure.js";
import type { RegistryModuleCall, TranslatedModule } from "./moduleCall.js";
import { type ModuleDefinition, SECURITY_GROUP } from "./moduleDefinition.js";
import { ModuleInputs } from "./moduleInputs.js";

const DEFINITIONS = new Map(
  Object.entries({
    ...AWS_NETWORK_MODULES,
    ...AWS_COMPUTE_MODULES,
    ...AWS_DATA_MODULES,
    ...GOOGLE_AND_AZURE_MODULES,
    ...AZURE_VERIFIED_MODULES,
  }),
);

/** Modules that create nothing that serves traffic, by namespace. A bare name includes the module's submodules. */
const PASSIVE_MODULES = new Set(
  Object.entries({
    "terraform-aws-modules":
      "iam kms acm key-pair ecr route53 cloudwatch notify-slack wafv2 eks-pod-identity eventbridge vpc//vpc-endpoints vpc//flow-log eks//aws-auth eks//karpenter eks//hybrid-node-role ecs//container-definition lambda//docker-build s3-bucket//notification s3-bucket//object rds//db_subnet_group rds//db_parameter_group rds//db_option_group elasticache//user-group",
    cloudposse:
      "label terraform-label vpc kms-key iam-role iam-policy iam-system-user eks-iam-role acm-request-certificate ecr key-pair route53-alias route53-cluster-hostname cloudwatch-logs tfstate-backend ssm-parameter-store",
    "aws-ia": "eks-blueprints-addons eks-blueprints-addon eks-blueprints-teams",
    "terraform-google-modules":
      "network project-factory iam service-accounts kms cloud-nat cloud-router cloud-dns address log-export org-policy folders gcloud github-actions-runners secret-manager kubernetes-engine//auth kubernetes-engine//workload-identity sql-db//private_service_access sql-db//backup",
    azure:
      "naming vnet network subnets network-security-group regions avm-utl-regions avm-res-resources-resourcegroup avm-res-network-virtualnetwork avm-res-network-networksecuritygroup avm-res-network-privatednszone avm-res-keyvault-vault avm-res-containerregistry-registry avm-res-operationalinsights-workspace avm-res-managedidentity-userassignedidentity",
    hashicorp: "subnets dir",
  }).flatMap(([namespace, names]) => names.split(" ").map((name) => `${namespace}/${name}`)),
);

const MAX_SOURCE_LENGTH = 500;
const GIT_SOURCE = /github\.com[/:]([\w-]+)\/terraform-[a-z]+-([\w-]+)(?:\.git)?$/;
const REGISTRY_SOURCE =
  /^(?:tfr:\/\/\/|(?:tfr:\/\/)?registry\.(?:terraform\.io|opentofu\.org)\/)?([\w-]+)\/([\w-]+)\/[a-z]+$/;

/** Converts a module's registry or git address to `namespace/name`, and the same with `//submodule` if it has one. */
function parseModuleSource(source: string): { root: string; full: string } | undefined {
  const [address = ""] = source.slice(0, MAX_SOURCE_LENGTH).toLowerCase().split("?");
  const [repository = "", folder = ""] = address.split(/(?<![:/])\/\//);
  const [, owner, name] = GIT_SOURCE.exec(repository) ?? REGISTRY_SOURCE.exec(repository) ?? [];
  if (!owner) return undefined;
  // Google publishes its modules under both names.
  const root = `${owner === "googlecloudplatform" ? "terraform-google-modules" : owner}/${name}`;
  const submodule = folder.replace(/^(\.$|\/?modules\/)|\/$/g, "");
  return { root, full: submodule ? `${root}//${submodule}` : root };
}

/** Looks up a well-known registry module. A passive one has no definition. */
function findModule(source: string): { definition: ModuleDefinition | undefined } | undefined {
  const { root = "", full = "" } = parseModuleSource(source) ?? {};
  // The submodules of security-group are presets of its ports.
  const definition = DEFINITIONS.get(root.endsWith("/security-group") ? root : full);
  return definition || PASSIVE_MODULES.has(root) || PASSIVE_MODULES.has(full) ? { definition } : undefined;
}

export const isKnownRegistryModule = (source: string): boolean => findModule(source) !== undefined;

/**
 * Translates a call of a well-known registry module into its resources. Returns undefined for any other module.
 * The argument names of older versions are accepted, but the defaults are the same whatever `version` says.
 */
export function translateRegistryModule(call: RegistryModuleCall): TranslatedModule | undefined {
  const module = findModule(call.source);
  if (!module) return undefined;
  const { definition } = module;
  return {
    listResources: () => (definition ? listResources(definition, new ModuleInputs(call)) : []),
    readOutput: (name) => buildConfigNode(name, call.at, readOutput(definition, new ModuleInputs(call), name)),
  };
}

function listResources(definition: ModuleDefinition, inputs: ModuleInputs): TerraformResource[] {
  const { call } = inputs;
  if (!inputs.isTrue(call.source.includes("cloudposse") ? "enabled" : "create", true)) return [];
  const moduleName = call.address.replace(/\bmodule\.|\[0\]/g, "");
  const resources = definition.listResources(inputs).filter((resource) => resource !== false);
  return resources.map(({ address, attributes, at = call.at, key, fixes }) =>
    createTranslatedResource({
      address: `${call.address}.${address}`,
      type: address.slice(0, address.indexOf(".")),
      at,
      name: key === undefined ? moduleName : `${moduleName}.${key}`,
      syntax: "hcl",
      attributes,
      fixes,
      assumptions: [...inputs.assumptions],
    }),
  );
}

/** Outputs that describe something other than the module's main resource, so that using them is no dependency on it. */
const INCIDENTAL_OUTPUT = /iam_|kms_|oidc_|cloudwatch_|_(subnet|parameter|option)_group|security_group|dead_letter_/;

function readOutput(definition: ModuleDefinition | undefined, inputs: ModuleInputs, name: string): TranslatedValue {
  const unknown = formatUnknownValue(`${inputs.call.address}.${name} is known only after apply`);
  if (!definition) return name === "enabled" ? inputs.get("enabled", true) : unknown;
  const { main, outputs = {} } = definition;
  if (Object.hasOwn(outputs, name)) return outputs[name]!(inputs);
  if (/^(this_)?security_group_(id|arn|name)$/.test(name)) return inputs.refer(SECURITY_GROUP, name);
  if (/^(lambda|tasks_iam)_role_/.test(name)) return inputs.refer("aws_iam_role.this", name);
  if (INCIDENTAL_OUTPUT.test(name)) return unknown;
  return inputs.refer(typeof main === "string" ? main : main(inputs), name);
}

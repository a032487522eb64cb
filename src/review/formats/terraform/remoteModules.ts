import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { memoize } from "../../../kernel/memoize.js";
import { anyWord, toWords } from "../../catalog/words.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import type { ServiceKind } from "./serviceKind.js";

/** What a module that cannot be read most likely creates. */
interface ModuleGuess {
  readonly kind: ServiceKind;
  /** The managed service, if the module's source names one that has no settings to read. */
  readonly managed?: string | undefined;
  readonly words: string;
}

const NO_SERVICE =
  anyWord(`iam irsa roles? polic(?:y|ies) labels? security sg kms acm alarms? auth(?:orize)? addons? karpenter controller
  identity logs? monitoring definition autoscaling ecs-cluster pipeline codepipeline backup layer subnets?
  alerts? dashboards? forwarder notify schedule[rd]? cron oidc secrets? key-?vault ecr registry (?<!(?:gateway|door)-)waf dns certificates?
  responses? gateway-account ssm compute-environment batch fargate-cluster alias baseline workspacer? tfe
  (?:aws|s3|gcs|state|remote)-backend$ tf-?state remote-state`);

/** The first match wins. */
const KINDS: readonly (readonly [kind: ServiceKind, words: RegExp, managed?: string])[] = [
  ["function", anyWord("lambda"), "aws-lambda"],
  ["database", anyWord("dynamo-?db"), "aws-dynamodb"],
  ["queue", anyWord("sqs"), "aws-sqs"],
  ["cache", anyWord("redis elasticache memorystore memcached")],
  [
    "database",
    anyWord(`databaseaccount cosmos(?:db)? rds aurora postgres(?:ql)? mysql sql database documentdb mongodb opensearch
      elasticsearch`),
  ],
  ["queue", anyWord("msk kafka rabbitmq mq")],
  ["front", anyWord("applicationgateway front-?door alb nlb elb gclb lb load-?balancer cloudfront cdn api-?gateway")],
  ["storage", anyWord("s3"), "aws-s3"],
  ["storage", /(?:^|-)efs(?!-csi)(?:-|$)/, "aws-efs"],
  ["function", anyWord("function-?app cloud-?functions?")],
  [
    "application",
    anyWord(`ecs fargate eks gke aks kubernetes cloud-run ec2 vm virtual-?machine web-?app app-service web-site
      container-?app virtualmachinescaleset open-?next next-?js`),
  ],
];

const KINDS_BY_INPUT: readonly (readonly [ServiceKind, RegExp])[] = [
  ["function", /^(?:handler|function_name)$/],
  ["database", /^(?:db_)?(?:instance_class|allocated_storage)$/],
  [
    "application",
    /^(?:(?:container|docker|app)_image|image(?:_uri|_url|_tag)?|containers|container_(?:definitions?|port)|desired_count|replicas)$/,
  ],
];

const APPLICATION_NAME = /(?:^|-)(?:app|application|api|backend|frontend|web|server)$/;
const NETWORK = anyWord("vpc vnet network(?:ing)? route53 zone domain cognito project");
const ADDRESS_OUTPUT = /(?:^|_)(?:url|uri|endpoint|host|hostname|fqdn|dns_name|invoke_arn)$/;

/** Outputs that are pieces of a task definition, such as a sidecar or a size. */
const TASK_PART_OUTPUT = /^(?:cpu|memory|container_definitions?|json_map\w*|\w*log_configuration)$/;

/** Lists the resources and modules of which another resource uses an address, or a piece of a task definition. */
const indexUsedOutputs = memoize(({ resources }: TerraformInventory) => {
  const all = resources.flatMap(({ references = [] }) => references);
  const list = (output: RegExp) =>
    new Set(all.flatMap(({ address, attribute }) => (output.test(attribute) ? address : [])));
  return { addressed: list(ADDRESS_OUTPUT), taskParts: list(TASK_PART_OUTPUT) };
}, new WeakMap());

/** Returns the words of a module's source. The host and the owner say nothing about it, and a URL may hold a token. */
function getSourceWords({ values }: TerraformResource): string {
  const [path = ""] = (values.get("source").text ?? "").slice(0, 300).split("?");
  return toWords(path.replace(/^.*?(?:\.[a-z]{2,3}[/:][^/]+|^[\w-]+(?=\/))/, ""));
}

const CONFIGURATION = anyWord("iam irsa roles? polic(?:y|ies) labels? naming tags security-groups? kms acm alarms?");

/** Whether the source of a module shows that it creates only names, permissions or the like. */
export const isConfigurationModule = (module: TerraformResource): boolean => CONFIGURATION.test(getSourceWords(module));

/** Guesses what a module creates: from its source, or else from its name, its inputs and the use of its outputs. */
export function guessModuleKind(module: TerraformResource, inventory: TerraformInventory): ModuleGuess | undefined {
  const { values, address } = module;
  const source = getSourceWords(module);
  const name = toWords(address.slice(address.lastIndexOf("module.") + "module.".length).split("[")[0]!);
  const { addressed, taskParts } = indexUsedOutputs(inventory);
  if (taskParts.has(address) && !addressed.has(address)) return undefined;
  // Whatever else its name says, as in `fargate-autoscaling`, a module that is given a port and a count runs tasks.
  if (ECS.test(source) && values.get("container_port").exists && values.get("desired_count").exists)
    return { kind: "application", words: source };
  for (const words of [source, name]) {
    if (NO_SERVICE.test(words)) return undefined;
    const [kind, , managed] = KINDS.find(([, pattern]) => pattern.test(words)) ?? [];
    if (kind) return { kind, words, managed: words === source ? managed : undefined };
    if (NETWORK.test(words)) return undefined;
  }
  const [kind] = KINDS_BY_INPUT.find(([, input]) => values.entries.some(({ key }) => input.test(key))) ?? [];
  if (kind) return { kind, words: kind };
  const isApplication = APPLICATION_NAME.test(source) || APPLICATION_NAME.test(name);
  return isApplication || addressed.has(address) ? { kind: "application", words: name } : undefined;
}

/** Returns the input that makes the application in a remote module public: a switch, or a domain of its own. */
export function findPublicInput({ type, values }: TerraformResource): YamlConfigNode | undefined {
  const inputs = type === "module" ? values.entries : [];
  if (
    inputs.some(({ key, text }) =>
      PUBLIC_SWITCH.test(key) ? text === "false" : /internal|private/.test(key) && text === "true",
    )
  )
    return undefined;
  return inputs.find(({ key, text, entries }) =>
    PUBLIC_SWITCH.test(key) ? text === "true" : /^(?:custom_)?domain(?:_name)?$/.test(key) && (text || entries[0]),
  );
}

const PUBLIC_SWITCH = /^(?:is_)?public$|^allow_unauthenticated$/;

/** Returns the input that sets the number of tasks, if a remote module is named after ECS and has one. */
export function findTaskCount(module: TerraformResource, inventory: TerraformInventory): YamlConfigNode | undefined {
  const guess = module.translatedFrom ? undefined : guessModuleKind(module, inventory);
  if (guess?.kind !== "application" || !ECS.test(guess.words)) return undefined;
  const inputs = module.values.keyedEntries.filter(([, { text }]) => text);
  return TASK_COUNTS.flatMap((pattern) => inputs.filter(([key]) => pattern.test(key)))[0]?.[1];
}

const ECS = anyWord("ecs fargate");
/** An autoscaler's minimum overrides the desired count. */
const TASK_COUNTS = [
  /^(?:\w*scaling_)?min_(?:capacity|count|tasks|number_of_tasks)$/,
  /^(?:\w*desired_(?:(?:task_)?count|tasks|number_of_tasks)|task_count)$/,
];

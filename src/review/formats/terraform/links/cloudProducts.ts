/** A provider's service that applications call while they run. */
export interface CloudProduct {
  readonly title: string;
  /** Matches the types of its resources. */
  readonly types?: RegExp;
}

/** By title: the prefixes of its IAM actions, roles and APIs, and a pattern for its resource types. */
const PRODUCTS: Readonly<Record<string, readonly [prefixes: string, types: string]>> = {
  DynamoDB: ["dynamodb", "dynamodb"],
  S3: ["s3", "aws_s3_bucket"],
  SQS: ["sqs", "sqs"],
  SNS: ["sns", "sns"],
  SES: ["ses", "aws_ses"],
  EFS: ["elasticfilesystem", "aws_efs"],
  RDS: ["rds rds-db rds-data", "aws_(?:db|rds)_"],
  ElastiCache: ["elasticache", "elasticache"],
  Lambda: ["lambda", "aws_lambda"],
  "API Gateway": ["execute-api", "aws_api_?gateway"],
  Kinesis: ["kinesis firehose", "kinesis"],
  OpenSearch: ["es aoss", "opensearch|elasticsearch"],
  Cognito: ["cognito-idp cognito-identity", "cognito"],
  "Step Functions": ["states", "aws_sfn"],
  EventBridge: ["events", "event_bus"],
  Athena: ["athena", "athena"],
  Bedrock: ["bedrock", "bedrock"],
  KMS: ["kms cloudkms", "_kms_"],
  "Secrets Manager": ["secretsmanager", "secretsmanager"],
  "Parameter Store": ["ssm", "ssm_parameter"],
  "Secret Manager": ["secretmanager", "secret_manager"],
  "Vertex AI": ["aiplatform", "vertex_ai"],
  "Cloud Storage": ["storage", "google_storage"],
  "Cloud SQL": ["cloudsql", "google_sql"],
  "Cloud Tasks": ["cloudtasks", "cloud_tasks"],
  Firestore: ["datastore firestore", "firestore"],
  Memorystore: ["redis", "google_redis"],
  "Pub/Sub": ["pubsub", "google_pubsub"],
  Spanner: ["spanner", "spanner"],
  BigQuery: ["bigquery", "bigquery"],
  "Key Vault": ["key-vault", "key_vault"],
  "Service Bus": ["service-bus", "servicebus"],
  "Event Hubs": ["event-hubs", "eventhub"],
  "Azure Storage": ["storage-blob storage-queue storage-table", "azurerm_storage"],
  "Azure AI services": ["cognitive-services", "cognitive"],
  "Azure AI Search": ["search-index", "search_service"],
  "App Configuration": ["app-configuration", "app_configuration"],
};

const ROWS = Object.entries(PRODUCTS).map(([title, [prefixes, types]]) => ({
  title,
  prefixes: prefixes.split(" "),
  types: new RegExp(types),
}));

/** Services for logs, metrics, images, deployments and the machines themselves, which requests do not wait for. */
const OPERATIONS =
  /^(?:logs|logging|xray|cloudwatch|monitoring|cloudtrace|cloudprofiler|clouddebugger|errorreporting|stackdriver|aps|rum|ec2\w*|ecr.*|ecs|eks.*|ssmmessages|sts|iam\w*|tag|.*autoscaling|elastic(?:loadbalancing|beanstalk)|cloud(?:formation|front|build|resourcemanager|scheduler|functions)|code\w+|route53|acm|waf.*|shield|compute|container\w*|artifactregistry|run|serviceusage|servicediscovery|resourcemanager|vpcaccess|eventarc)$/;

export const findProductByType = (type: string): CloudProduct | undefined => ROWS.find(({ types }) => types.test(type));

export const findProductByPrefix = (prefix: string): CloudProduct | undefined =>
  ROWS.find(({ prefixes }) => prefixes.includes(prefix));

/** Finds the service that an IAM action, a managed policy or a role gives access to. An unknown one keeps its prefix. */
export function findGrantedProduct(key: string, text: string): CloudProduct | undefined {
  if (key === "role_definition_name") {
    const words = text.toLowerCase().replaceAll(" ", "-").replace("azure-", "");
    return findProductByPrefix(words.split("-", 2).join("-"));
  }
  const policy = /:aws:policy\/(?:Amazon|AWS)?(\w{2,30}?)(?:Full|ReadOnly|ReadWrite|PowerUser)/.exec(text)?.[1];
  if (policy) return findProductByPrefix(policy.toLowerCase());
  const action = /^actions?$/i.test(key) ? /^(?!ssm:(?!GetParam|\*))([a-z][a-z\d-]{1,30}):[\w*]+$/.exec(text) : null;
  const prefix = (action ?? /^roles\/([a-z]{2,30})\./.exec(text))?.[1];
  if (!prefix || OPERATIONS.test(prefix)) return undefined;
  return findProductByPrefix(prefix) ?? { title: `the ${prefix} API` };
}

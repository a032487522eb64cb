import { editDistance } from "../../input/diagnostics/didYouMean.js";
import { suggestNames } from "../../input/diagnostics/suggestNames.js";
import type { InstancePricing } from "../prices/instanceSizeSchema.js";

/**
 * What a managed service survives. A zonal one goes down with its zone. A multi-zone one fails over to another zone. A
 * regional one is not affected by the loss of a zone, and a global one not even by that of a region.
 */
export const MANAGED_SCOPES = ["zonal", "multi-zone", "regional", "global"] as const;
export type ManagedScope = (typeof MANAGED_SCOPES)[number];

/** What a managed service is. Its SLA, failover time and price are presets in `models/managed.yaml`. */
export interface ManagedProduct {
  readonly title: string;
  /** What it does. Services of one provider and kind can replace each other. */
  readonly kind: string;
  readonly scope: ManagedScope;
  /** Set if a regional service can also be configured for several regions, and then outlasts the outage of one. */
  readonly canSpanRegions?: boolean;
  /** The instances that it is charged for. Absent if it is charged by use. */
  readonly instances?: ManagedInstances | undefined;
}

interface ManagedInstances {
  readonly count: number;
  readonly pricing: InstancePricing;
  readonly defaultSize: { readonly cores: number; readonly gigabytes: number };
  readonly hasStorage?: boolean;
  /** Set for stateless containers, which the provider restarts in any of the service's zones. */
  readonly isRescheduled?: boolean;
}

/** The size of the instance in the cloud price list, so that managed and self-run services compare like for like. */
const SERVER_SIZE = { cores: 4, gigabytes: 16 };

const RDS = { families: "rds", rate: "rds" };
const AURORA = { families: "aurora", rate: "aurora", minGigabytesPerCore: 8 };
const ELASTICACHE = { families: "elasticache", rate: "cache" };
const byRate = (rate: string): InstancePricing => ({ rate });

const byUse = (title: string, kind: string, scope: ManagedScope = "regional"): ManagedProduct => ({
  title,
  kind,
  scope,
});

const defineKind =
  (kind: string, instances: Pick<ManagedInstances, "defaultSize" | "hasStorage" | "isRescheduled">) =>
  (title: string, scope: ManagedScope, count: number, pricing: InstancePricing): ManagedProduct => ({
    title,
    kind,
    scope,
    instances: { ...instances, count, pricing },
  });

const database = (kind = "relational database") => defineKind(kind, { defaultSize: SERVER_SIZE, hasStorage: true });
const relational = database();
const sqlServer = database("SQL Server database");
const mysql = database("MySQL database");
const cache = defineKind("cache", { defaultSize: SERVER_SIZE });
const containers = (title: string, kind = "containers", rate = "container"): ManagedProduct =>
  defineKind(kind, { defaultSize: { cores: 1, gigabytes: 2 }, isRescheduled: true })(
    title,
    "regional",
    2,
    byRate(rate),
  );
const kubernetes = (title: string): ManagedProduct =>
  defineKind("Kubernetes", { defaultSize: SERVER_SIZE })(title, "regional", 3, {
    families: "instance",
    rate: "instance",
  });

/** The managed services by name. A name begins with its provider. */
export const MANAGED_PRODUCTS: ReadonlyMap<string, ManagedProduct> = new Map(
  Object.entries({
    "aws-alb": byUse("Application Load Balancer", "HTTP load balancer"),
    "aws-nlb": byUse("Network Load Balancer", "load balancer"),
    "aws-api-gateway": byUse("API Gateway", "API gateway"),
    "aws-appsync": byUse("AppSync", "GraphQL API"),
    "aws-cognito": byUse("Cognito", "identity provider"),
    "aws-route53": byUse("Route 53", "DNS", "global"),
    "aws-cloudfront": byUse("CloudFront", "CDN", "global"),
    "aws-s3": byUse("S3", "object storage"),
    "aws-sqs": byUse("SQS", "queue"),
    "aws-sns": byUse("SNS", "topic"),
    "aws-kinesis": byUse("Kinesis Data Streams", "stream"),
    "aws-efs": byUse("EFS", "file system"),
    "aws-ecs": containers("ECS on EC2", "containers on your instances", "own-instances"),
    "aws-ecs-fargate": containers("ECS on Fargate"),
    "aws-eks": kubernetes("EKS"),
    "aws-lambda": byUse("Lambda", "functions"),
    "aws-rds": relational("RDS Single-AZ", "zonal", 1, RDS),
    "aws-rds-multi-az": relational("RDS Multi-AZ", "multi-zone", 2, RDS),
    "aws-aurora": relational("Aurora", "multi-zone", 2, AURORA),
    "aws-documentdb": database("document database")("DocumentDB", "multi-zone", 2, AURORA),
    "aws-elasticache": cache("ElastiCache Single-AZ", "zonal", 1, ELASTICACHE),
    "aws-elasticache-multi-az": cache("ElastiCache Multi-AZ", "multi-zone", 2, ELASTICACHE),
    "aws-dynamodb": byUse("DynamoDB", "key-value store"),
    "azure-load-balancer": byUse("Azure Load Balancer", "load balancer"),
    "azure-application-gateway": byUse("Application Gateway", "HTTP load balancer"),
    "azure-api-management": byUse("API Management", "API gateway"),
    "azure-dns": byUse("Azure DNS", "DNS", "global"),
    "azure-front-door": byUse("Front Door", "CDN", "global"),
    "azure-cdn": byUse("Azure CDN", "CDN", "global"),
    "azure-blob-storage": byUse("Blob Storage (zone-redundant)", "object storage"),
    "azure-service-bus": byUse("Service Bus", "queue"),
    "azure-container-apps": containers("Container Apps"),
    "azure-aks": kubernetes("AKS"),
    "azure-aks-pods": containers("Pods on AKS", "containers on your instances", "own-instances"),
    "azure-app-service": containers("App Service", "web apps"),
    "azure-functions": byUse("Azure Functions", "functions"),
    "azure-sql": sqlServer("Azure SQL Database", "zonal", 1, byRate("azure-sql")),
    "azure-sql-zone-redundant": sqlServer(
      "Azure SQL (zone-redundant)",
      "multi-zone",
      1,
      byRate("azure-sql-zone-redundant"),
    ),
    "azure-postgresql": relational("Azure PostgreSQL", "zonal", 1, byRate("azure-database")),
    "azure-postgresql-ha": relational("Azure PostgreSQL (zone-redundant)", "multi-zone", 2, byRate("azure-database")),
    "azure-mysql": mysql("Azure MySQL", "zonal", 1, byRate("azure-database")),
    "azure-mysql-ha": mysql("Azure MySQL (zone-redundant)", "multi-zone", 2, byRate("azure-database")),
    "azure-redis": cache("Azure Cache for Redis", "zonal", 2, byRate("cache")),
    "azure-redis-zone-redundant": cache("Azure Redis (zone-redundant)", "multi-zone", 2, byRate("cache")),
    "azure-cosmos-db": byUse("Cosmos DB", "key-value store"),
    "gcp-load-balancer": byUse("Cloud Load Balancing", "load balancer", "global"),
    "gcp-cloud-dns": byUse("Cloud DNS", "DNS", "global"),
    "gcp-cloud-cdn": byUse("Cloud CDN", "CDN", "global"),
    "gcp-cloud-storage": { ...byUse("Cloud Storage", "object storage"), canSpanRegions: true },
    "gcp-pubsub": byUse("Pub/Sub", "queue"),
    "gcp-cloud-run": containers("Cloud Run"),
    "gcp-gke": kubernetes("GKE"),
    "gcp-gke-pods": containers("Pods on GKE", "containers on your instances", "own-instances"),
    "gcp-cloud-functions": byUse("Cloud Functions", "functions"),
    "gcp-cloud-sql": relational("Cloud SQL", "zonal", 1, byRate("cloud-sql")),
    "gcp-cloud-sql-ha": relational("Cloud SQL HA", "multi-zone", 2, byRate("cloud-sql")),
    "gcp-memorystore": cache("Memorystore Basic", "zonal", 1, byRate("cache")),
    "gcp-memorystore-ha": cache("Memorystore Standard", "multi-zone", 2, byRate("cache")),
    "gcp-firestore": { ...byUse("Firestore", "key-value store"), canSpanRegions: true },
    "gcp-bigtable": byUse("Bigtable (two zones)", "wide-column store"),
    "gcp-bigtable-zonal": byUse("Bigtable (one zone)", "wide-column store", "zonal"),
    "gcp-spanner": { ...byUse("Spanner", "distributed SQL database"), canSpanRegions: true },
  }),
);

const STORE_KINDS = [
  "object storage",
  "file system",
  "key-value store",
  "wide-column store",
  "distributed SQL database",
];

/** Checks whether a managed service keeps data that an RPO applies to. Caches and queues do not. */
export const isManagedStore = (product: ManagedProduct | undefined): boolean =>
  product !== undefined && (product.instances?.hasStorage === true || STORE_KINDS.includes(product.kind));

/** Returns the provider of a managed service: `aws`, `azure` or `gcp`. */
export const getManagedProvider = (name: string): string => name.split("-")[0]!;

/**
 * Lists the managed services that can replace one: the others of the same provider and kind.
 * @example listManagedAlternatives("aws-rds") // ["aws-rds-multi-az", "aws-aurora"]
 */
export function listManagedAlternatives(name: string): string[] {
  const kind = MANAGED_PRODUCTS.get(name)?.kind;
  return [...MANAGED_PRODUCTS].flatMap(([other, product]) =>
    other !== name && product.kind === kind && getManagedProvider(other) === getManagedProvider(name) ? [other] : [],
  );
}

/**
 * Returns where a service runs. A single instance is in one zone, whatever the product could do with more. A single
 * container is restarted in another zone.
 */
export function getManagedScope({ scope, instances }: ManagedProduct, nodes: number | undefined): ManagedScope {
  if (nodes !== 1 || !instances || instances.count === 1) return scope;
  return instances.isRescheduled ? "multi-zone" : "zonal";
}

const PROVIDERS: readonly string[] = ["aws", "azure", "gcp"];

/** Other words for those in the names. */
const WORD_SYNONYMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    amazon: "aws",
    microsoft: "azure",
    google: "gcp",
    elb: "alb",
    lb: "balancer",
    gcs: "gcp storage",
    postgres: "postgresql",
    valkey: "redis",
    multiaz: "ha",
    multi: "ha",
    regional: "ha",
    redundant: "ha",
    standard: "ha",
  }),
);

/** Words that describe the services of a kind. */
const KIND_WORDS: Readonly<Record<string, string>> = {
  "relational database": "postgresql mysql mariadb sql db",
  cache: "redis memcached",
  "object storage": "bucket",
};

const splitWords = (text: string): string[] =>
  text
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .flatMap((word) => (WORD_SYNONYMS.get(word) ?? word).split(" "));

/** Returns up to three services that an unknown name may mean: those that share most of its words, or else a typo. */
export function suggestManagedServices(typed: string): string[] {
  const words = [...new Set(splitWords(typed))];
  // Only Google's products have "cloud" in their names.
  const provider = words.find((word) => PROVIDERS.includes(word)) ?? (words.includes("cloud") ? "gcp" : undefined);
  const names = [...MANAGED_PRODUCTS.keys()].filter(
    (name) => getManagedProvider(name) === (provider ?? getManagedProvider(name)),
  );
  const wanted = words.filter((word) => word !== provider && word !== "cloud" && word !== "az");
  const scores = names.map((name) => {
    const { kind } = MANAGED_PRODUCTS.get(name)!;
    const own = splitWords(name);
    const joined = own.map((word, i) => word + (own[i + 1] ?? ""));
    const related = splitWords(`${kind} ${KIND_WORDS[kind] ?? ""}`);
    const score = (word: string) => (own.includes(word) || joined.includes(word) ? 2 : related.includes(word) ? 1 : 0);
    // "ha" alone says nothing about which service is meant.
    const isRelated = wanted.some((word) => word !== "ha" && score(word) > 0);
    return isRelated ? wanted.reduce((sum, word) => sum + score(word), 0) : 0;
  });
  const best = Math.max(...scores);
  // Acronyms that differ in one letter, such as SNS and SQS, are different services.
  if (best === 0) return wanted.join("").length > 3 ? suggestNames(typed, names) : [];
  const matches = names.filter((_, i) => scores[i] === best);
  const typo = matches.find((name) => editDistance(name, typed) <= 2);
  return typo ? [typo] : matches.slice(0, 3);
}

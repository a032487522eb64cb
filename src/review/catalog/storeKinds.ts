import { anyWord, toWords } from "./words.js";

/**
 * What a store is used as. Only other stores use a coordinator. A `cloud API` needs no address, so the files rarely
 * show who uses it.
 */
type StoreFamily =
  | "database"
  | "cache"
  | "message broker"
  | "search index"
  | "coordinator"
  | "file storage"
  | "cloud API";

/** A product that stores data, or a whole family of them if the product is not known. */
export interface StoreKind {
  readonly name: string;
  readonly family: StoreFamily;
  readonly pattern: RegExp;
  readonly ports: readonly number[];
}

const define = (name: string, family: StoreFamily, words: string, ...ports: number[]): StoreKind => ({
  name,
  family,
  pattern: anyWord(words),
  ports,
});

/** Products come before families, so that the first match is the most precise. */
const STORE_KINDS: readonly StoreKind[] = [
  define("ZooKeeper", "coordinator", "zookeeper zoo-keeper zk", 2181),
  define("etcd", "coordinator", "etcd3?", 2379),
  define(
    "PostgreSQL",
    "database",
    "postgres(?:ql)? pg(?:host|sql|vector)? psql postgis timescaledb patroni spilo cockroach(?:db)? cloudnative-?pg",
    5432,
    26257,
  ),
  define("MySQL", "database", "mysql2? mariadb percona galera", 3306),
  define("SQL Server", "database", "mssql sql-?server azure-sql", 1433),
  define("Oracle", "database", "oracle", 1521),
  define("MongoDB", "database", "mongo(?:db)? docdb documentdb", 27017),
  define("Cassandra", "database", "cassandra scylla(?:db)?", 9042),
  define("Neo4j", "database", "neo4j", 7687, 7474),
  define("ArangoDB", "database", "arango(?:db)?", 8529),
  define("CouchDB", "database", "couch-?db", 5984),
  define("ClickHouse", "database", "clickhouse", 8123),
  define("Redis", "cache", "rediss? redishost valkey keydb", 6379, 26379),
  define("Memcached", "cache", "memcached?", 11211),
  define("RabbitMQ", "message broker", "rabbit(?:mq)? amqps?", 5672, 5671),
  define("Kafka", "message broker", "kafka msk redpanda strimzi bootstrap-servers?", 9092),
  define("NATS", "message broker", "nats", 4222),
  define("Elasticsearch", "search index", "elastic-?search opensearch (?:es|elastic\\d?)-(?:hosts?|urls?)", 9200),
  define("Meilisearch", "search index", "meili(?:search)?", 7700),
  define("Solr", "search index", "solr", 8983),
  define("SQS", "cloud API", "sqs"),
  define("DynamoDB", "cloud API", "dynamo-?db"),
  define("object storage", "cloud API", "s3 minio rustfs seaweedfs (?:blob|cloud|azure|object)-storage"),
  define("cloud service", "cloud API", "sns efs pubsub service-bus firestore bigtable spanner cosmos-db"),
  // Only a volume shows file storage, so no word matches these.
  ...["NFS server", "EFS", "Azure Files", "Filestore", "file storage"].map((name) =>
    define(name, "file storage", "(?!)"),
  ),
  define("cache", "cache", "cache elasticache memorystore"),
  define("message broker", "message broker", "broker brokers queue mq"),
  define("database", "database", "db dbhost database datasource jdbc sql sqlalchemy rds aurora cloudsql"),
];

/** Stores that a variable such as `DB_HOST` is unlikely to mean. */
export const SPECIAL_PURPOSE_STORE = /influx|clickhouse|neo4j/i;

/** Finds the kind of store that a name mentions: a variable, a URL scheme, an engine or a managed service. */
export function findStoreKind(name = ""): StoreKind | undefined {
  if (name === "") return undefined;
  const words = toWords(name);
  return STORE_KINDS.find((kind) => kind.name === name) ?? STORE_KINDS.find(({ pattern }) => pattern.test(words));
}

const ENDS_AS_STORE =
  /^(|.*[-_])(postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|documentdb|redis|valkey|memcached?|rabbitmq|kafka|nats|(?:elastic|open)search|db|database)(?:-(?:ha|cluster|cache|store|queue))?$/;

/** Splits the name of a service that ends as a store's does: `orders-` and `redis` for `orders-redis-ha`. */
export function splitStoreName(name: string): { readonly prefix: string; readonly engine: string } | undefined {
  const [, prefix, word] = ENDS_AS_STORE.exec(name) ?? [];
  return word ? { prefix: prefix!, engine: word === "db" ? "database" : word } : undefined;
}

export const findStoreKindByPort = (port: number | undefined): StoreKind | undefined =>
  STORE_KINDS.find(({ ports }) => ports.includes(port!));

export const isProduct = ({ name, family }: StoreKind): boolean => name !== family;

/** Returns the first of several guesses that names a product, or else the first family. */
export const pickStoreKind = (...guesses: readonly (StoreKind | undefined)[]): StoreKind | undefined =>
  guesses.find((kind) => kind && isProduct(kind)) ?? guesses.find(Boolean);

/** Whether two kinds can describe the same store. */
export const areCompatibleKinds = (one: StoreKind, other: StoreKind): boolean =>
  one === other || (one.family === other.family && !(isProduct(one) && isProduct(other)));

/** Whether an address that the files do not hold may mean a store of the other kind. `DB_HOST` does not mean Neo4j. */
export const mayMeanSameStore = (one: StoreKind, other: StoreKind): boolean =>
  one === other || (areCompatibleKinds(one, other) && !SPECIAL_PURPOSE_STORE.test(one.name + other.name));

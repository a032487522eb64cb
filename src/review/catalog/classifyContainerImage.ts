/** The images of each product that stores data, by name without registry, owner, tag and processor architecture. */
const PRODUCT_IMAGES = {
  patroni: /(patroni|spilo)(?!.*(exporter|operator))/,
  repmgr: /^postgres(ql)?-repmgr$/,
  postgres:
    /^(postgres(ql)?(-\d+)?|postgis|pgvector|pgvecto-rs|timescaledb(-ha)?|paradedb|pgautoupgrade|pg_auto_failover)$/,
  galera: /^((.*-)?galera|percona-xtradb-cluster)$/,
  mysql: /^(mysql(-server|-\d+)?|mariadb(-\d+)?|percona(-server)?)$/,
  mongodb: /^(mongo(db)?|mongodb-(community|enterprise)-server|percona-server-mongodb)$/,
  redis: /^((redis|valkey)(-cluster)?|keydb|redis-stack(-server)?)$/,
  kafka: /^((cp-|kubernetes-|k8s)?kafka|kafka-native|cp-server)$/,
  zookeeper: /^(cp-|kubernetes-|k8s)?(zookeeper|zk)$/,
  etcd: /^etcd$/,
  consul: /^consul(-enterprise)?$/,
  cockroachdb: /^cockroach(db)?$/,
  rabbitmq: /^rabbitmq$/,
  elasticsearch: /^(elasticsearch(-oss)?|opensearch)$/,
  cassandra: /^cassandra$/,
  minio: /^minio$/,
  nats: /^nats(-server)?$/,
  vault: /^(vault(-enterprise)?|openbao)$/,
  other:
    /^(influxdb|couchdb|neo4j|clickhouse(-server)?|weaviate|qdrant|milvus|meilisearch|typesense|(.*-)?solr|arangodb|scylla|questdb|surrealdb|rethinkdb|rustfs|seaweedfs)$/,
} as const;

export type DataProduct = keyof typeof PRODUCT_IMAGES;

/** What the name of a container image implies about its replicas. */
export interface ContainerImageTraits {
  /** The image name without registry, owner and tag. */
  readonly name: string;
  /** The database, cache or message broker that it runs. */
  readonly product: DataProduct | undefined;
  /** Whether a majority of its members must be up. */
  readonly needsQuorum: boolean;
  /** Whether it stores data. A second replica then has its own data, unless configured to follow the first. */
  readonly hasData: boolean;
  /** Whether applications use it as a database, cache or broker, even if it keeps nothing on disk. */
  readonly isStore: boolean;
  /** Whether its data can usually be regenerated. */
  readonly isCache: boolean;
  readonly isPatroni: boolean;
}

const PRODUCTS = Object.keys(PRODUCT_IMAGES) as DataProduct[];
const VOTING = /^(zookeeper|kafka|etcd|cockroachdb|consul|galera)$/;
/** These store data only in some configurations. */
const OPTIONAL_DATA = /^(nats|vault)$/;
/** The limit of the OCI distribution specification. */
const IMAGE_NAME = /^[\w.-]{0,255}/;

export function classifyContainerImage(image = ""): ContainerImageTraits {
  const name = IMAGE_NAME.exec(image.split(/\s/)[0]!.split("/").at(-1)!)![0].toLowerCase();
  const portable = name.replace(/-(arm|amd)\w*$/, "");
  const product = PRODUCTS.find((candidate) => PRODUCT_IMAGES[candidate].test(portable));
  const hasData = product !== undefined && !OPTIONAL_DATA.test(product);
  return {
    name,
    product,
    needsQuorum: VOTING.test(product ?? ""),
    hasData,
    isStore: hasData || /^(?:memcached|nats)$/.test(name),
    isCache: product === "redis",
    isPatroni: product === "patroni",
  };
}

/** What the name of a container image implies about its replicas. */
export interface ContainerImageTraits {
  /** The image name without registry, owner and tag. */
  readonly name: string;
  /** Whether a majority of its members must be up. */
  readonly needsQuorum: boolean;
  /** Whether it stores data. A second replica then has its own data, unless configured to follow the first. */
  readonly hasData: boolean;
  /** Whether its data can usually be regenerated. */
  readonly isCache: boolean;
  readonly isPatroni: boolean;
}

const VOTING =
  /^((cp-|kubernetes-|k8s)?(zookeeper|zk|kafka)|etcd|cockroach(db)?|consul|(.*-)?galera|percona-xtradb-cluster)(-(arm|amd)\w*)?$/;
const CACHES = /^(redis|valkey|keydb|redis-stack(-server)?)$/;
const STORES =
  /^(postgres(ql)?(-repmgr)?|postgis|pgvector|timescaledb|mysql(-server)?|mariadb|percona(-server)?|mongo(db)?|rabbitmq|cassandra|elasticsearch|opensearch|influxdb|minio|couchdb|neo4j|clickhouse-server)$/;

export function classifyContainerImage(image = ""): ContainerImageTraits {
  const name = /^[\w.-]*/.exec(image.split(/\s/)[0]!.split("/").at(-1)!)![0].toLowerCase();
  const [needsQuorum, isCache, isPatroni] = [
    VOTING.test(name),
    CACHES.test(name),
    /(patroni|spilo)(?!.*exporter)/.test(name),
  ];
  return { name, needsQuorum, isCache, isPatroni, hasData: needsQuorum || isCache || isPatroni || STORES.test(name) };
}

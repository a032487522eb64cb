/** What the name of a container's image tells of its replicas. */
export interface Software {
  /** Without registry, owner and tag. */
  readonly name: string;
  /** A majority of its members must be there. */
  readonly votes: boolean;
  /** A second replica has data of its own, unless it is told to follow the first. */
  readonly hasData: boolean;
  /** Its data can usually be made anew. */
  readonly isCache: boolean;
  readonly isPatroni: boolean;
}

const VOTING =
  /^((cp-|kubernetes-|k8s)?(zookeeper|zk|kafka)|etcd|cockroach(db)?|consul|(.*-)?galera|percona-xtradb-cluster)(-(arm|amd)\w*)?$/;
const CACHES = /^(redis|valkey|keydb|redis-stack(-server)?)$/;
const STORES =
  /^(postgres(ql)?(-repmgr)?|postgis|pgvector|timescaledb|mysql(-server)?|mariadb|percona(-server)?|mongo(db)?|rabbitmq|cassandra|elasticsearch|opensearch|influxdb|minio|couchdb|neo4j|clickhouse-server)$/;

export function softwareOf(image = ""): Software {
  const name = /^[\w.-]*/.exec(image.split(/\s/)[0]!.split("/").at(-1)!)![0].toLowerCase();
  const [votes, isCache, isPatroni] = [
    VOTING.test(name),
    CACHES.test(name),
    /(patroni|spilo)(?!.*exporter)/.test(name),
  ];
  return { name, votes, isCache, isPatroni, hasData: votes || isCache || isPatroni || STORES.test(name) };
}

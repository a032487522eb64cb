/** A host name as a cluster's DNS reads it. */
export interface ClusterHostName {
  readonly service: string;
  readonly namespace: string | undefined;
}

const PUBLIC_SUFFIX =
  /^(?:com|org|net|io|co|gov|edu|info|ai|cloud|de|uk|fr|nl|eu|ch|ru|cn|jp|in|br|ca|au|local|internal|\d+)$/;

/**
 * Parses `service`, `service.namespace`, either with `.svc.cluster.local`, and a StatefulSet's `pod-0.service`. Returns
 * undefined for a name outside the cluster.
 */
export function parseClusterHostName(host: string): ClusterHostName | undefined {
  const all = host.split(".");
  const suffix = all.indexOf("svc", 1);
  const labels = suffix < 0 ? all : all.slice(0, suffix);
  const hasPod = suffix < 0 ? labels.length > 1 && /-\d+$/.test(labels[0]!) : labels.length > 2;
  const [service, namespace, ...rest] = labels.slice(Number(hasPod));
  const isOutside = suffix < 0 && (rest.length > 0 || (labels.length > 1 && PUBLIC_SUFFIX.test(labels.at(-1)!)));
  return isOutside ? undefined : { service: service!, namespace };
}

/** Whether only a private DNS zone resolves a name: one of a cluster, a Compose network, Cloud Map or Consul. */
export const isInternalHost = (host: string): boolean =>
  parseClusterHostName(host) !== undefined || /(?<!docker|containers)\.(?:local|internal|consul)$/.test(host);

/** Returns the part of a host name that names the service: `db` for `db-0.db.prod.svc` and for `db.x1.rds.amazonaws.com`. */
export const getServiceLabel = (host: string): string =>
  parseClusterHostName(host)?.service ??
  host.replace(/^(?:master|replica|clustercfg|b-\d+|tasks)\./, "").split(".")[0]!;

/** Lists a name's beginnings, longest first. Charts and operators name their Services so: `cache-redis-master`. */
export const listNamePrefixes = (name: string): string[] =>
  name.split("-").map((_, i, words) => words.slice(0, words.length - i).join("-"));

/** The name under which routes call the ingress controller of a kind, or of any kind. No real host has it. */
export const formatIngressHost = (kind = "any"): string => `ingress:${kind}`;

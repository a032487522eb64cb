import { maxBy } from "../../../kernel/collections.js";
import { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ProxyRequestHandling } from "../../model/importedService.js";
import { findUnequalWeight, listUnmodeledSettings } from "../shared/loadBalancer.js";
import { parseHaproxyDuration } from "./parseProxies.js";
import type { HaproxyServerPool } from "./serverPool.js";

const DEFAULT_RETRIES = 3;

/**
 * Reads how a backend queues and retries requests, as the configuration manual of HAProxy 2.6 defines it. All requests
 * count as idempotent, and servers finish those whose client has left, whatever `option abortonclose` says.
 */
export function readHaproxyRequestHandling(
  { proxy, servers }: HaproxyServerPool,
  notes: ImportDiagnostics,
): ProxyRequestHandling {
  // A value that cannot be read, such as an unset variable, counts as absent.
  const lenient = new ImportDiagnostics();
  const limits = servers.map(({ options }) => lenient.parseCount(options.get("maxconn"), 1));
  const maxConnections = maxBy(limits, (limit) => limit?.value ?? Number.POSITIVE_INFINITY);
  const getTimeout = (...keys: string[]) => parseHaproxyDuration(proxy.findAny(...keys), lenient);
  const maxqueue = servers.flatMap(({ options }) => options.get("maxqueue") ?? [])[0];
  if (maxqueue) notes.omit(maxqueue.at, "maxqueue, which moves waiting requests to other servers and refuses none.");
  // Without retry-on, only failed connections are retried, which adds no work.
  const retryOn = proxy.get("mode")?.text === "http" ? proxy.get("retry-on") : undefined;
  const retriesTimeouts = retryOn?.args.some((word) => word === "response-timeout" || word === "all-retryable-errors");
  const retries = lenient.parseCount(proxy.get("retries"))?.value ?? DEFAULT_RETRIES;
  const balance = proxy.get("balance");
  return {
    product: "HAProxy",
    maxConnections,
    queueTimeout: maxConnections && (getTimeout("timeout queue") ?? getTimeout("timeout connect", "contimeout")),
    timeout: getTimeout("timeout server", "srvtimeout"),
    retries: retriesTimeouts ? { value: retries, origin: "retries, with retry-on", at: retryOn!.at } : undefined,
    balancer:
      balance?.text === "leastconn" ? { value: "least-connections", origin: "balance", at: balance.at } : undefined,
    unmodeled: listUnmodeledSettings([
      findUnequalWeight(servers.map(({ options }) => options.get("weight"))),
      balance && !/^(roundrobin|static-rr|leastconn|)$/.test(balance.text) && { key: "balance", at: balance.at },
      ...servers.flatMap(({ options }) =>
        ["observe", "minconn", "slowstart", "agent-check"].map((key) => options.get(key)),
      ),
      ...["cookie", "stick", "rate-limit"].map((key) => proxy.get(key)),
    ]),
  };
}

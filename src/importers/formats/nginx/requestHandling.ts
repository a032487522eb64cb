import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { maxBy } from "../../../kernel/collections.js";
import { createDurationWithUnit, ImportDiagnostics } from "../../model/configValueReader.js";
import type { ProxyRequestHandling } from "../../model/importedService.js";
import type { NginxRoute } from "./parseConfig.js";
import { findParameter, parseTime } from "./parseValues.js";

const DEFAULT_TIMEOUT = 60;

/** Reads how an upstream queues and retries requests. The route that retries soonest stands for all. */
export function readNginxRequestHandling(
  upstream: ConfigFileDirective,
  servers: readonly ConfigFileDirective[],
  routes: readonly NginxRoute[],
  workers: number | undefined,
  notes: ImportDiagnostics,
): ProxyRequestHandling {
  // A value that cannot be read, such as a placeholder, counts as absent.
  const lenient = new ImportDiagnostics();
  const limits = servers.map((server) => lenient.parseCount(findParameter(server, "max_conns"), 1));
  const limit = maxBy(limits, (count) => count?.value ?? Number.POSITIVE_INFINITY);
  const copies = upstream.get("zone") ? 1 : workers;
  if (limit && !copies) notes.omit(limit.at!, "max_conns, which without a `zone` applies to each worker process.");
  const origin = copies === 1 ? "max_conns" : "max_conns, in each worker process";
  const maxConnections = limit && copies ? { ...limit, value: limit.value * copies, origin } : undefined;
  const queue = maxConnections && upstream.get("queue");
  const waiting = Math.ceil((lenient.parseCount(queue)?.value ?? 0) / servers.length);
  const retrying = (routes.length > 0 ? routes : [undefined]).map((route) =>
    readRetries(route, servers.length, lenient),
  );
  const queueTimeout = parseTime(queue && findParameter(queue, "timeout"), lenient);
  const leastConn = upstream.get("least_conn");
  return {
    product: "nginx",
    maxConnections,
    queueLimit: maxConnections && {
      value: waiting,
      origin: queue ? "queue, for each server" : "without a queue, nginx refuses what exceeds max_conns",
      at: queue?.at,
    },
    queueTimeout: queue && (queueTimeout?.value ? queueTimeout : createDurationWithUnit("queue", DEFAULT_TIMEOUT)),
    ...maxBy(retrying, ({ timeout, retries }) => retries.value / timeout.value),
    balancer: leastConn && { value: "least-connections", origin: "least_conn", at: leastConn.at },
  };
}

/** By default, nginx repeats an idempotent request that timed out on each of the other servers. */
function readRetries(route: NginxRoute | undefined, servers: number, notes: ImportDiagnostics) {
  const read = parseTime(route?.get("read_timeout"), notes);
  const timeout = read?.value ? read : createDurationWithUnit("proxy_read_timeout", DEFAULT_TIMEOUT);
  const [conditions, tries] = [route?.get("next_upstream"), route?.get("next_upstream_tries")];
  const within = parseTime(route?.get("next_upstream_timeout"), notes)?.value || Number.POSITIVE_INFINITY;
  const attempts = Math.min(servers, notes.parseCount(tries)?.value || servers, Math.ceil(within / timeout.value));
  const value = conditions && !conditions.args.includes("timeout") ? 0 : attempts - 1;
  const stated = tries ?? conditions;
  return { timeout, retries: { value, origin: stated?.key ?? "nginx tries each server in turn", at: stated?.at } };
}

import { DEFAULT_PASSIVE_CHECKS } from "../../../cluster/workload/requestPolicy.js";
import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { maxBy } from "../../../kernel/collections.js";
import { createDurationWithUnit, ImportDiagnostics } from "../../model/configValueReader.js";
import type { ImportedValueWithOrigin, ProxyRequestHandling } from "../../model/importedService.js";
import { findUnequalWeight, listUnmodeledSettings } from "../shared/loadBalancer.js";
import type { NginxRoute } from "./parseConfig.js";
import { findParameter, parseTime } from "./parseValues.js";

const DEFAULT_TIMEOUT = 60;
type Count = ImportedValueWithOrigin<number>;

/**
 * Reads how an upstream queues and retries requests. The route that retries soonest stands for all.
 * @param connectTime how long a connection to a lost server takes to fail.
 */
export function readNginxRequestHandling(
  upstream: ConfigFileDirective,
  servers: readonly ConfigFileDirective[],
  routes: readonly NginxRoute[],
  workers: number | undefined,
  connectTime: Count,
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
  const { connectRetries, ...timeouts } = maxBy(retrying, ({ timeout, retries }) => retries.value / timeout.value);
  // The server that is skipped soonest, and that which is skipped longest, stand for all.
  const readEach = (key: string, parse: (entry: ReturnType<typeof findParameter>) => Count | undefined, usual: Count) =>
    servers.map((server) => parse(findParameter(server, key)) ?? usual);
  const { maxFails, failTimeout } = DEFAULT_PASSIVE_CHECKS;
  const fails = readEach("max_fails", (entry) => lenient.parseCount(entry), { value: maxFails, origin: "max_fails" });
  const pauses = readEach(
    "fail_timeout",
    (entry) => parseTime(entry, lenient),
    createDurationWithUnit("fail_timeout", failTimeout),
  );
  return {
    product: "nginx",
    maxConnections,
    queueLimit: maxConnections && {
      value: waiting,
      origin: queue ? "queue, for each server" : "without a queue, nginx refuses what exceeds max_conns",
      at: queue?.at,
    },
    queueTimeout: queue && (queueTimeout?.value ? queueTimeout : createDurationWithUnit("queue", DEFAULT_TIMEOUT)),
    ...timeouts,
    passiveChecks: {
      maxFails: maxBy(fails, ({ value }) => (value > 0 ? 1 / value : 0)),
      failTimeout: maxBy(pauses, ({ value }) => value),
      connectRetries,
      connectTime,
    },
    unmodeled: listUnmodeledSettings([
      findUnequalWeight(servers.map((server) => findParameter(server, "weight"))),
      ...["hash", "ip_hash", "random", "sticky", "least_time", "check", "health_check"].map((key) => upstream.get(key)),
      ...servers.map((server) => findParameter(server, "slow_start")),
      ...routes.flatMap(({ find, get }) => [
        ...["limit_req", "limit_conn", "health_check"].map(find),
        get("next_upstream")?.args.some((word) => /^http_(5|429)/.test(word)) && {
          key: `${get("next_upstream")!.key} for HTTP errors`,
          at: get("next_upstream")!.at,
        },
      ]),
    ]),
    balancer: leastConn && { value: "least-connections", origin: "least_conn", at: leastConn.at },
  };
}

/** By default, nginx repeats an idempotent request that timed out on each of the other servers. */
function readRetries(route: NginxRoute | undefined, servers: number, notes: ImportDiagnostics) {
  const read = parseTime(route?.get("read_timeout"), notes);
  const timeout = read?.value ? read : createDurationWithUnit("proxy_read_timeout", DEFAULT_TIMEOUT);
  const conditions = route?.get("next_upstream");
  const tries = route?.get("next_upstream_tries");
  const within = parseTime(route?.get("next_upstream_timeout"), notes)?.value || Number.POSITIVE_INFINITY;
  const allowed = Math.min(servers, notes.parseCount(tries)?.value || servers);
  const stated = tries ?? conditions;
  const count = (condition: string, attempts: number): Count => ({
    value: conditions && !conditions.args.includes(condition) ? 0 : attempts - 1,
    origin: stated?.key ?? "nginx tries each server in turn",
    at: stated?.at,
  });
  const retries = count("timeout", Math.min(allowed, Math.ceil(within / timeout.value)));
  return { timeout, retries, connectRetries: count("error", allowed) };
}

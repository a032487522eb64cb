import { MAX_RETRIES, type RequestSettings, resolveRequestPolicy } from "../../cluster/workload/requestPolicy.js";
import type { ConfigFinding, ImportedService, ProxyRequestHandling } from "../../importers/model/importedService.js";
import { getServiceNodeCount } from "../../importers/scenario/toScenario.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { range, sumBy } from "../../kernel/collections.js";
import { COLLAPSED_ERROR_RATE, getFinalErrorRate } from "../requests/collapse.js";
import { chooseRequestResolution } from "../requests/requestBudget.js";
import { RequestSimulator } from "../requests/requestSimulator.js";
import { computeSafeLoad, SEARCH_BUDGET } from "../requests/safeLoad.js";
import { ABSENT_BACKEND, HEALTHY_BACKEND } from "../requests/servingTimeline.js";

/** What a load balancer's files do not say: the load per second, the workers of a server, and how clients behave. */
export interface BackendLoad extends Pick<RequestSettings, "concurrency" | "timeout" | "retries"> {
  readonly demand: number;
  readonly capacityPerNode: number;
}

/** One server is down for `OUTAGE` seconds, and the run goes on for `AFTERMATH` seconds. */
const [OUTAGE, AFTERMATH, RUNS] = [600, 60, 5];
const TOLERATED_ERROR_RATE = 0.01;
/** If this many times the servers that the load fills still collapse, the cause is not their number. */
const MAX_OVERPROVISIONING = 4;
/** The seconds that clients are assumed to wait if nothing limits them. */
const ASSUMED_TIMEOUT = 60;

/** The queueing settings of a balancer, in the terms of a scenario's `requests`. */
type Queueing = Pick<RequestSettings, "maxConnections" | "queueLimit" | "queueTimeout" | "balancer">;

/** A connection limit below the number of workers leaves the others idle. */
function findUsableCapacity(
  { concurrency: workers = 1, capacityPerNode }: BackendLoad,
  { maxConnections }: RequestSettings,
) {
  const concurrency = Math.min(workers, maxConnections ?? workers);
  return { concurrency, capacityPerNode: (capacityPerNode * concurrency) / workers };
}

/** Counts the servers, more than there are now, that survive the loss of one by the safe load that `capacity` uses. */
function countSafeServers(nodes: number, load: BackendLoad, settings: RequestSettings): number {
  const { concurrency, capacityPerNode } = findUsableCapacity(load, settings);
  const least = Math.max(nodes, Math.ceil(load.demand / capacityPerNode)) + 1;
  const isSafe = (count: number) =>
    load.demand <= computeSafeLoad({ ...settings, concurrency }, capacityPerNode, count)!;
  return range(least * (MAX_OVERPROVISIONING - 1), least).find(isSafe) ?? least;
}

function simulateLostServer(nodes: number, load: BackendLoad, settings: RequestSettings) {
  const { demand } = load;
  const { concurrency, capacityPerNode } = findUsableCapacity(load, settings);
  const healthy = range(nodes).map(() => HEALTHY_BACKEND);
  const periods = [
    { from: 0, backends: healthy.with(0, ABSENT_BACKEND) },
    { from: OUTAGE, backends: healthy },
  ];
  const timeline = { streams: 1, periods, end: OUTAGE + AFTERMATH };
  const policy = resolveRequestPolicy({ ...settings, concurrency }, capacityPerNode);
  const requests = { demand, capacityPerNode, policy };
  const { batchSize } = chooseRequestResolution(timeline, requests, SEARCH_BUDGET);
  const simulator = new RequestSimulator(timeline, requests, "overload", batchSize);
  const runs = range(RUNS).map((run) => {
    const log = simulator.simulate(run);
    return { during: log.findWorstErrorRate(0, OUTAGE), after: getFinalErrorRate(log, timeline.end) };
  });
  const collapses = runs.filter(({ after }) => after > COLLAPSED_ERROR_RATE).length;
  return { errorRate: sumBy(runs, ({ during }) => during) / RUNS, collapses };
}

/** Combines the timeouts and retries of the balancer and of its clients into those of one attempt at a server. */
function combineRetries({ timeout, queueTimeout, retries }: ProxyRequestHandling, client: BackendLoad) {
  const own = timeout ? timeout.value + (queueTimeout?.value ?? 0) : (client.timeout ?? ASSUMED_TIMEOUT);
  const patience = client.timeout ?? Number.POSITIVE_INFINITY;
  const attempts = Math.min(1 + (retries?.value ?? 0), Math.max(1, Math.ceil(patience / own)));
  return {
    timeout: Math.min(own, patience),
    retries: Math.min(MAX_RETRIES, attempts * (1 + (client.retries ?? 0)) - 1),
  };
}

/** Proposes limits under which a request waits for at most half of its timeout. */
function proposeQueueing({ product }: ProxyRequestHandling, load: BackendLoad, timeout: number): [Queueing, string] {
  const wait = Math.max(1, Math.round(250 * timeout)) / 1000;
  const maxConnections = (load.concurrency ?? 1) + Math.floor(wait * load.capacityPerNode);
  const time = Number.isInteger(wait) ? `${wait}s` : `${Math.round(1000 * wait)}ms`;
  return product === "HAProxy"
    ? [
        { maxConnections, queueTimeout: wait },
        `\`maxconn ${maxConnections}\` on each server and \`timeout queue ${time}\``,
      ]
    : [
        { maxConnections, queueLimit: 0 },
        `\`max_conns=${maxConnections}\` on each server, with a \`zone\` and no \`queue\``,
      ];
}

/** Simulates the loss of one of a backend's servers under a load, and reports the outcome. */
export function checkOverload(
  service: ImportedService,
  handling: ProxyRequestHandling,
  load: BackendLoad,
): ConfigFinding {
  const { demand, capacityPerNode } = load;
  const nodes = getServiceNodeCount(service);
  const retrying = combineRetries(handling, load);
  const simulate = (count: number, queueing: Queueing) => simulateLostServer(count, load, { ...retrying, ...queueing });
  const current = {
    maxConnections: handling.maxConnections?.value,
    queueLimit: handling.queueLimit?.value,
    queueTimeout: handling.queueTimeout?.value,
    balancer: handling.balancer?.value,
  };
  const now = simulate(nodes, current);
  const utilization = demand / ((nodes - 1) * capacityPerNode);
  const describe = ({ errorRate }: typeof now) => `${formatPercent(errorRate, 2)} of requests fail`;
  const outcome = `With one server down for ${formatDuration(OUTAGE)}, the others get ${formatPercent(utilization, 3)} of their capacity and ${describe(now)}.`;
  const attempts = flattenAndDropFalsy(
    `A request gets ${formatCountWithNoun(retrying.retries + 1, "attempt")} of up to ${formatDuration(retrying.timeout)}.`,
    load.timeout === undefined && `Clients are assumed to wait as long as ${handling.product} (--client-timeout).`,
    load.retries === undefined && "Clients are assumed not to retry (--client-retries).",
  ).join(" ");
  const at = handling.maxConnections?.at ?? service.at;
  if (utilization < 1 && now.errorRate < TOLERATED_ERROR_RATE && now.collapses === 0) {
    const change = "None is needed. To confirm it, run a real drill and pass its log to `hasim drill --measured`.";
    return { code: "load-carried", severity: "note", at, text: `${outcome} ${attempts}`, change };
  }
  const [queueing, settings] = proposeQueueing(handling, load, retrying.timeout);
  const limited = simulate(nodes, { balancer: current.balancer, ...queueing });
  const helps =
    limited.collapses === 0 && (now.collapses > 0 || limited.errorRate < now.errorRate - TOLERATED_ERROR_RATE);
  const needed = countSafeServers(nodes, load, { ...retrying, ...current });
  const adding = `${formatCountWithNoun(needed - nodes, "server")} (${describe(simulate(needed, current))})`;
  const collapse = `In ${now.collapses} of ${RUNS} runs, most still fail a minute after it is back, because the servers work on requests that have timed out.`;
  return {
    code: now.collapses > 0 ? "overload-collapse" : "survivors-overloaded",
    severity: "warning",
    at,
    text: flattenAndDropFalsy(outcome, now.collapses > 0 && collapse, attempts).join(" "),
    change: helps ? `Set ${settings} (${describe(limited)}, no collapse), or add ${adding}.` : `Add ${adding}.`,
  };
}

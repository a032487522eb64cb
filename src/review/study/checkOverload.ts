import {
  countAttempts,
  MAX_RETRIES,
  type RequestSettings,
  resolveRequestPolicy,
} from "../../cluster/workload/requestPolicy.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { formatPercent } from "../../input/units/fraction.js";
import { range, sumBy } from "../../kernel/collections.js";
import { COLLAPSED_ERROR_RATE, getFinalErrorRate } from "../../study/requests/collapse.js";
import { createRequestSimulator } from "../../study/requests/proxiedRequestSimulator.js";
import { chooseRequestResolution } from "../../study/requests/requestBudget.js";
import { computeSafeLoad, SEARCH_BUDGET } from "../../study/requests/safeLoad.js";
import { ABSENT_BACKEND, HEALTHY_BACKEND } from "../../study/requests/servingTimeline.js";
import type { ConfigFinding, ImportedService, ProxyRequestHandling } from "../model/importedService.js";
import { getServiceNodeCount } from "../scenario/toScenario.js";

/** What a load balancer's files do not say: the load per second, the workers of a server, and how clients behave. */
export interface BackendLoad extends Pick<RequestSettings, "concurrency" | "timeout" | "retries"> {
  readonly demand: number;
  readonly capacityPerNode: number;
}

/** One server is down for this many seconds. */
const OUTAGE = 600;
/** The run goes on for this many seconds after the outage. */
const AFTERMATH = 60;
const RUNS = 5;
const TOLERATED_ERROR_RATE = 0.01;
/** If this many times the servers that the load fills still collapse, the cause is not their number. */
const MAX_OVERPROVISIONING = 4;
/** The seconds that clients are assumed to wait if nothing limits them. */
const ASSUMED_TIMEOUT = 60;
/** With 0, nginx never skips a server, and each request to a lost host waits for the connect timeout. */
const MAX_FAILS_TO_TRY = [10, 100, 0];
/** The seconds that a fix allows for connecting, which is enough after two lost SYN packets. */
const MAX_CONNECT_TIMEOUT = 5;

/** A change to the balancer's file, and the settings that it gives. */
interface Fix {
  readonly text: string;
  readonly settings: RequestSettings;
}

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
  // Only active checks take a lost server out of rotation.
  const lost = settings.maxFails === undefined ? ABSENT_BACKEND : { ...ABSENT_BACKEND, stream: 0 };
  const periods = [
    { from: 0, backends: healthy.with(0, lost) },
    { from: OUTAGE, backends: healthy },
  ];
  const timeline = { streams: 1, periods, end: OUTAGE + AFTERMATH };
  const policy = resolveRequestPolicy({ ...settings, concurrency }, capacityPerNode);
  const requests = { demand, capacityPerNode, policy };
  const { batchSize } = chooseRequestResolution(timeline, requests, SEARCH_BUDGET);
  const simulator = createRequestSimulator(timeline, requests, "overload", batchSize);
  const runs = range(RUNS).map((run) => {
    const log = simulator.simulate(run);
    return { during: log.findWorstErrorRate(0, OUTAGE), after: getFinalErrorRate(log, timeline.end) };
  });
  const collapses = runs.filter(({ after }) => after > COLLAPSED_ERROR_RATE).length;
  return { errorRate: sumBy(runs, ({ during }) => during) / RUNS, collapses };
}

/**
 * Describes a balancer and its clients as the `requests` of a scenario. Without passive checks, it makes no difference
 * which of them retries.
 */
function toRequestSettings(handling: ProxyRequestHandling, client: BackendLoad): RequestSettings {
  const { timeout, queueTimeout, retries, passiveChecks } = handling;
  const chain = {
    timeout: timeout ? timeout.value + (queueTimeout?.value ?? 0) : (client.timeout ?? ASSUMED_TIMEOUT),
    retries: Math.min(MAX_RETRIES, retries?.value ?? 0),
    clientTimeout: client.timeout ?? Number.POSITIVE_INFINITY,
    clientRetries: Math.min(MAX_RETRIES, client.retries ?? 0),
  };
  const queueing = {
    maxConnections: handling.maxConnections?.value,
    queueLimit: handling.queueLimit?.value,
    queueTimeout: queueTimeout?.value,
    balancer: handling.balancer?.value,
  };
  if (!passiveChecks)
    return {
      ...queueing,
      timeout: Math.min(chain.timeout, chain.clientTimeout),
      retries: Math.min(MAX_RETRIES, countAttempts(chain) - 1),
    };
  return {
    ...queueing,
    timeout: chain.timeout,
    retries: chain.retries,
    connectRetries: Math.min(MAX_RETRIES, passiveChecks.connectRetries.value),
    maxFails: passiveChecks.maxFails.value,
    failTimeout: passiveChecks.failTimeout.value,
    proxy: { ...chain, connectTime: passiveChecks.connectTime.value },
  };
}

/** Lists fixes, the least drastic first. All shorten a long wait for a lost host, which can fail any request sent to it. */
function listFixes(current: RequestSettings, load: BackendLoad, timeout: number): Fix[] {
  const connectTime = Math.min(MAX_CONNECT_TIMEOUT, Math.max(1, Math.floor(timeout / 4)));
  if ((current.proxy?.connectTime ?? 0) <= connectTime) return listLimits(current, load, timeout);
  const quicker = { ...current, proxy: { ...current.proxy, connectTime } };
  const text = `\`proxy_connect_timeout ${connectTime}s\``;
  return [
    { text, settings: quicker },
    ...listLimits(quicker, load, timeout).map((fix) => ({ ...fix, text: `${text}, and ${fix.text}` })),
  ];
}

/** Lists changes to the limits of a balancer. Those on its queues let a request wait for at most half of its timeout. */
function listLimits(current: RequestSettings, load: BackendLoad, timeout: number): Fix[] {
  const wait = Math.max(1, Math.round(250 * timeout)) / 1000;
  const maxConnections = (load.concurrency ?? 1) + Math.floor(wait * load.capacityPerNode);
  const time = Number.isInteger(wait) ? `${wait}s` : `${Math.round(1000 * wait)}ms`;
  if (current.maxFails === undefined) {
    const text = `\`maxconn ${maxConnections}\` on each server and \`timeout queue ${time}\``;
    return [{ text, settings: { ...current, maxConnections, queueTimeout: wait } }];
  }
  const limited = { ...current, maxConnections, queueLimit: 0, queueTimeout: undefined };
  const onEach = (parameters: string) => `\`${parameters}\` on each server`;
  const limit = (settings: RequestSettings, others = ""): Fix => ({
    text: `${onEach(`${others}max_conns=${maxConnections}`)}, with a \`zone\` and no \`queue\``,
    settings,
  });
  const tolerances =
    current.maxFails > 0 ? MAX_FAILS_TO_TRY.filter((count) => !count || count > current.maxFails!) : [];
  return [
    limit(limited),
    ...tolerances.flatMap((maxFails) => [
      { text: onEach(`max_fails=${maxFails}`), settings: { ...current, maxFails } },
      limit({ ...limited, maxFails }, `max_fails=${maxFails} `),
    ]),
  ];
}

type LostServerOutcome = ReturnType<typeof simulateLostServer>;
const describeErrors = ({ errorRate }: LostServerOutcome): string => `${formatPercent(errorRate, 2)} of requests fail`;

/** Advises the changes that were simulated and help: the first fix that does about as well as the best, and more servers. */
function adviseOnOverload(now: LostServerOutcome, nodes: number, load: BackendLoad, current: RequestSettings): string {
  const helps = ({ collapses, errorRate }: LostServerOutcome) =>
    collapses === 0 && (now.collapses > 0 || errorRate < now.errorRate - TOLERATED_ERROR_RATE);
  const { timeout } = resolveRequestPolicy(current, load.capacityPerNode);
  const fixes = listFixes(current, load, timeout)
    .map((fix) => ({ ...fix, ...simulateLostServer(nodes, load, fix.settings) }))
    .filter(helps);
  const least = Math.min(...fixes.map(({ errorRate }) => errorRate));
  const fix = fixes.find(({ errorRate }) => errorRate <= least + TOLERATED_ERROR_RATE / 2);
  const setting = fix && `Set ${fix.text} (${describeErrors(fix)}, no collapse)`;
  const describeAdding = (settings: RequestSettings) => {
    const needed = countSafeServers(nodes, load, settings);
    const outcome = simulateLostServer(needed, load, settings);
    return { ...outcome, text: `${formatCountWithNoun(needed - nodes, "server")} (${describeErrors(outcome)})` };
  };
  // Passive checks skip servers that are only slow, so more servers may not be enough while they stay as they are.
  if (fix && (fix.settings.maxFails !== current.maxFails || fix.settings.proxy !== current.proxy))
    return fix.errorRate < TOLERATED_ERROR_RATE
      ? `${setting}.`
      : `${setting}, and also add ${describeAdding(fix.settings).text}.`;
  const adding = describeAdding(current);
  if (helps(adding) || adding.errorRate < TOLERATED_ERROR_RATE)
    return setting ? `${setting}, or add ${adding.text}.` : `Add ${adding.text}.`;
  return setting ? `${setting}.` : "More servers do not help. Raise the timeout, or make requests faster.";
}

/** Simulates the loss of one of a backend's servers under a load, and reports the outcome. */
export function checkOverload(
  service: ImportedService,
  handling: ProxyRequestHandling,
  load: BackendLoad,
): ConfigFinding {
  const nodes = getServiceNodeCount(service);
  const current = toRequestSettings(handling, load);
  const { timeout, retries, proxy } = resolveRequestPolicy(current, load.capacityPerNode);
  const now = simulateLostServer(nodes, load, current);
  const utilization = load.demand / ((nodes - 1) * load.capacityPerNode);
  const outcome = `With one server down for ${formatDuration(OUTAGE)}, the others get ${formatPercent(utilization, 3)} of their capacity and ${describeErrors(now)}.`;
  const attempts = flattenAndDropFalsy(
    `A request gets ${formatCountWithNoun(retries + 1, "attempt")} of up to ${formatDuration(timeout)}.`,
    proxy &&
      proxy.maxFails > 0 &&
      `${handling.product} skips a server for ${formatDuration(proxy.failTimeout)} after ${formatCountWithNoun(proxy.maxFails, "timeout")}.`,
    !!proxy?.connectTime &&
      `${handling.product} waits ${formatDuration(proxy.connectTime)} for a connection to the lost host.`,
    load.timeout === undefined && `Clients are assumed to wait as long as ${handling.product} (--client-timeout).`,
    load.retries === undefined && "Clients are assumed not to retry (--client-retries).",
  ).join(" ");
  const at = handling.maxConnections?.at ?? service.at;
  if (utilization < 1 && now.errorRate < TOLERATED_ERROR_RATE && now.collapses === 0) {
    const { unmodeled } = handling;
    const measure = "run a real drill and pass its log to `hasim drill --measured`.";
    if (unmodeled) {
      const text = `The result is inconclusive, because the model leaves out ${unmodeled.value.join(", ")}. ${outcome} ${attempts}`;
      return {
        code: "load-inconclusive",
        severity: "warning",
        at: unmodeled.at ?? at,
        text,
        change: `To find out, ${measure}`,
      };
    }
    const change = `None is needed. To confirm it, ${measure}`;
    return { code: "load-carried", severity: "note", at, text: `${outcome} ${attempts}`, change };
  }
  const collapse = `In ${now.collapses} of ${RUNS} runs, most still fail a minute after it is back, because the servers work on requests that have timed out.`;
  return {
    code: now.collapses > 0 ? "overload-collapse" : "survivors-overloaded",
    severity: "warning",
    at,
    text: flattenAndDropFalsy(outcome, now.collapses > 0 && collapse, attempts).join(" "),
    change: adviseOnOverload(now, nodes, load, current),
  };
}

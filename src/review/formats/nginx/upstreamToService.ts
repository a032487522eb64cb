import { extractHost, isLoopbackOrWildcardHost } from "../../../input/configFiles/configFileText.js";
import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { maxBy } from "../../../kernel/collections.js";
import { createDurationWithUnit, type ImportDiagnostics } from "../../model/configValueReader.js";
import {
  buildPlatformScenarioFields,
  type ConfigFinding,
  type ImportedService,
  type ImportedValueWithOrigin,
  withSummary,
} from "../../model/importedService.js";
import { formatDistinctNames, withoutBeforeAfterSpec } from "../../model/listHelpers.js";
import { createFinding } from "../../rules/findings.js";
import { detectNodesOnSameHost } from "../../rules/redundancy.js";
import { buildRequestFields } from "../shared/loadBalancer.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import type { NginxRoute } from "./parseConfig.js";
import { findParameter, parseTime } from "./parseValues.js";
import { readNginxRequestHandling } from "./requestHandling.js";

/** Lists the servers of an upstream that are not marked `down`. */
export const listNginxServers = (upstream: ConfigFileDirective): ConfigFileDirective[] =>
  upstream.findAll("server").filter(({ args }) => args.length > 0 && !args.includes("down"));

export const getNginxServerHost = ({ text }: Pick<ConfigFileDirective, "text">): string =>
  text.startsWith("unix:") ? "localhost" : extractHost(text);

/**
 * Builds the service behind an upstream. Its slowest server and route determine the metrics.
 * @param workers the number of worker processes, if the files say.
 */
export function nginxUpstreamToService(
  upstream: ConfigFileDirective,
  routes: readonly NginxRoute[],
  workers: number | undefined,
  notes: ImportDiagnostics,
): ImportedService {
  const all = listNginxServers(upstream);
  const backups = all.filter(({ args }) => args.includes("backup"));
  const isBalanced = all.length - backups.length > 1;
  const servers = isBalanced ? all.filter(({ args }) => !args.includes("backup")) : all;
  if (isBalanced && backups[0])
    notes.omit(
      backups[0].at,
      `Backup servers (${formatDistinctNames(backups.map(getNginxServerHost))}), which get traffic only when all others are down.`,
    );
  const name = extractLeadingIdentifier(upstream.text) ?? "upstream";
  const { at } = upstream;
  const hosts = servers.map(getNginxServerHost);
  const nodes = { value: servers.length, origin: `servers of ${name}`, at: servers[0]!.at };
  const service = { name, at, hosts, design: isBalanced ? "sharesLoad" : "standbysFollow" } as const;
  if (servers.length === 1) return { ...service, summary: "nginx upstream", fields: { nodes }, stub: { formats: [] } };
  const slowest = (values: readonly (ImportedValueWithOrigin<number> | undefined)[]) =>
    maxBy([undefined, ...values], (setting) => (setting ? setting.value || Number.POSITIVE_INFINITY : 0));
  const module = routes[0]?.line.key.replace("_pass", "") ?? "proxy";
  const timeout = (key: string) => {
    const usual = createDurationWithUnit(`${module}_${key}`, 60);
    return slowest(routes.map(({ get }) => parseTime(get(key), notes) ?? usual)) ?? usual;
  };
  const connectTimeout = timeout("connect_timeout");
  const maxFails = slowest(servers.map((server) => notes.parseCount(findParameter(server, "max_fails"))));
  const failTimeout = slowest(servers.map((server) => parseTime(findParameter(server, "fail_timeout"), notes)));
  const noRetry = routes.map(findDisabledRetry).find(Boolean);
  const unmarked = [maxFails, failTimeout].find((setting) => setting?.value === 0);
  const needsAll = isBalanced && unmarked !== undefined && noRetry !== undefined;
  const shared = detectNodesOnSameHost(hosts, at, needsAll);
  const findings = flattenAndDropFalsy<ConfigFinding>(
    !hosts.every(isLoopbackOrWildcardHost) && checkConnectTimeout(connectTimeout, name, routes[0]?.line ?? upstream),
    unmarked && reportNeverMarkedDown(unmarked, name, needsAll),
    noRetry &&
      createFinding("requests-not-retried", {
        at: noRetry.at,
        text: `A request to a failed server of ${name} returns an error, although another server could answer it.`,
        change: `Remove \`${noRetry.key}\`. By default, nginx retries only requests that are safe to repeat.`,
      }),
  );
  const active = upstream.findAny("check", "health_check");
  if (active) notes.omit(active.at, "Active health checks. The model has only nginx's passive checks.");
  // The platform has no failover if servers are never marked down, so the default stands in for each retry.
  const marking = unmarked ? {} : { maxFails, failTimeout };
  if (unmarked && !needsAll)
    notes.omit(unmarked.at!, `The delay of each request that tries a failed server of ${name}.`);
  // A server on the same host refuses connections at once.
  const connectTime = hosts.every(isLoopbackOrWildcardHost) ? { ...connectTimeout, value: 0 } : connectTimeout;
  const requestHandling = isBalanced
    ? readNginxRequestHandling(upstream, servers, routes, workers, connectTime, notes)
    : undefined;
  return {
    ...service,
    requestHandling,
    ...withSummary(
      (current) =>
        `nginx upstream, max_fails ${maxFails ? current(maxFails) : 1}, connect timeout ${formatDuration(current(connectTimeout))}`,
    ),
    fields: {
      nodes,
      "service.need": needsAll ? nodes : undefined,
      ...buildPlatformScenarioFields("nginx", { ...marking, connectTimeout, readTimeout: timeout("read_timeout") }),
      ...buildRequestFields(requestHandling),
    },
    domains: shared.domains,
    timeoutPath: "platform.settings.connectTimeout",
    findings: [...findings, ...shared.findings],
    stub: { formats: [], findings: findings.filter(({ effect }) => effect).map(withoutBeforeAfterSpec) },
  };
}

function findDisabledRetry({ get }: NginxRoute): ConfigFileDirective | undefined {
  const conditions = get("next_upstream");
  const tries = get("next_upstream_tries");
  if (conditions && !conditions.args.some((word) => word === "error" || word === "on")) return conditions;
  return tries?.text === "1" ? tries : undefined;
}

/** A connection within a data center takes milliseconds. Two lost SYN packets cost 3 s. */
const ADVISED_CONNECT_TIMEOUT = 5;
const LONG_CONNECT_TIMEOUT = 30;

const checkConnectTimeout = (
  { value, origin, at }: ImportedValueWithOrigin<number>,
  name: string,
  fallback: ConfigFileDirective,
): ConfigFinding | false =>
  value >= LONG_CONNECT_TIMEOUT &&
  createFinding("slow-connect-timeout", {
    at: at ?? fallback.at,
    text: `When a host of ${name} is lost, requests to it wait up to ${formatDuration(value)}${at ? "" : " (the default)"} before nginx tries another server. This repeats after every fail_timeout until the host is back.`,
    change: `Set \`${origin} ${ADVISED_CONNECT_TIMEOUT}s;\`.`,
    effect: {
      metric: "failover",
      fixed: { fields: { "platform.settings.connectTimeout": `${ADVISED_CONNECT_TIMEOUT}s` } },
    },
  });

const reportNeverMarkedDown = ({ origin, at }: ImportedValueWithOrigin, name: string, fails: boolean): ConfigFinding =>
  createFinding("no-health-check", {
    severity: fails ? "error" : "warning",
    at: at!,
    text: `With ${origin}=0, a failed server of ${name} stays in rotation. ${fails ? "Its share of the requests fails." : "Its share of the requests tries it first."}`,
    change: `Remove \`${origin}=0\`.${origin === "max_fails" && !fails ? " If slow answers must not take a server out, raise it instead, or keep it with a short connect timeout." : ""}`,
    effect: fails ? { metric: "downtime", fixed: { fields: { service: undefined } } } : undefined,
  });

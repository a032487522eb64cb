import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration, serializeDuration } from "../../../input/units/duration.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ConfigFinding, ImportedService } from "../../model/importedService.js";
import { formatDistinctNames, groupByMatch, withoutBeforeAfterSpec } from "../../model/listHelpers.js";
import { createFinding } from "../../rules/findings.js";
import { detectNodesOnSameHost } from "../../rules/redundancy.js";

const listRealServers = (virtual: ConfigFileDirective): ConfigFileDirective[] =>
  virtual.findAll("real_server").filter((block) => block.get("weight")?.text !== "0");

const listHosts = (virtual: ConfigFileDirective): string[] =>
  listRealServers(virtual)
    .map(({ text }) => text)
    .sort();

const findChecker = ({ children }: ConfigFileDirective): ConfigFileDirective | undefined =>
  children.find(({ key }) => /^[A-Z]+_(CHECK|GET)$/.test(key));

/**
 * Parses the real servers behind the virtual servers of some files. The same servers on several ports or nodes form one
 * service.
 */
export function parseLvsServerPools(
  files: readonly ConfigFileDirective[],
  notes: ImportDiagnostics,
): ImportedService[] {
  const all = files
    .flatMap((file) => file.findAll("virtual_server"))
    .filter((block) => listRealServers(block).length > 0);
  const isLocalMonitor = (virtual: ConfigFileDirective) =>
    listRealServers(virtual).length === 1 && virtual.get("real_server", "notify_down");
  for (const { at } of all.filter(isLocalMonitor))
    notes.omit(
      at,
      "A virtual_server with one real_server and notify_down. It is treated as a monitor of the node's own service.",
    );
  const balancing = all.filter((block) => !isLocalMonitor(block));
  return groupByMatch(balancing, (a, b) => listHosts(a).join() === listHosts(b).join()).map(([first]) =>
    buildService(first, notes),
  );
}

function buildService(virtual: ConfigFileDirective, notes: ImportDiagnostics): ImportedService {
  const { at } = virtual;
  const servers = listRealServers(virtual);
  const hosts = listHosts(virtual);
  const [down] = servers
    .flatMap((server) => computeRemovalTime(server, virtual, notes) ?? [])
    .sort((a, b) => b.max - a.max);
  const withoutCheck = servers.filter((server) => servers.length > 1 && !findChecker(server));
  const text = `These real servers have no health check: ${formatDistinctNames(withoutCheck.map((block) => block.text))}. A failed server keeps getting requests.`;
  const unchecked = flattenAndDropFalsy<ConfigFinding>(
    withoutCheck[0] &&
      createFinding("no-health-check", {
        at: withoutCheck[0].at,
        text,
        change: "Add a `TCP_CHECK` or `HTTP_GET` block to each real_server.",
        effect: { metric: "downtime", fixed: { fields: { service: undefined } } },
      }),
  );
  const nodes = { value: servers.length, origin: "real_server", at: servers[0]!.at };
  const shared = detectNodesOnSameHost(hosts, at, !down);
  const uniform = down && [down.min, down.max].map((seconds) => serializeDuration(seconds));
  return {
    name: `servers of ${virtual.args.slice(0, 2).join(":")}`,
    at,
    summary: `LVS real servers, ${down ? `removed within ${formatDuration(down.max)} of a failure` : "no health check"}`,
    design: "sharesLoad",
    fields: {
      nodes,
      detection: down && { value: { uniform }, origin: "delay_loop plus the connect_timeout of each retry", at },
      failover: down && { value: "immediate", origin: "the other servers are already active" },
      // While any unchecked server is dead some requests fail, which counts as downtime.
      "service.need": down ? undefined : nodes,
    },
    domains: shared.domains,
    hosts,
    stub: { formats: [], findings: down ? [] : unchecked.map(withoutBeforeAfterSpec) },
    findings: [...(down ? unchecked.map(withoutBeforeAfterSpec) : unchecked), ...shared.findings],
  };
}

/**
 * Returns the seconds from the loss of a host until its removal from the pool. Defaults are from keepalived.conf(5).
 */
function computeRemovalTime(
  server: ConfigFileDirective,
  virtual: ConfigFileDirective,
  notes: ImportDiagnostics,
): { min: number; max: number } | undefined {
  const checker = findChecker(server);
  if (!checker) return undefined;
  const setting = (...keys: string[]) =>
    checker.findAny(...keys) ?? server.findAny(...keys) ?? virtual.findAny(...keys);
  const time = (...keys: string[]) => notes.parseTime(setting(...keys), "s")?.value;
  const isHttp = checker.key.endsWith("_GET");
  const isDns = checker.key === "DNS_CHECK";
  const loop = time("delay_loop") || 60;
  const defaultRetries = isDns ? 3 : checker.key === "MISC_CHECK" ? 0 : 1;
  const retries =
    notes.parseCount(isHttp ? setting("retry", "nb_get_retry") : setting("retry"))?.value ?? defaultRetries;
  const pause = time("delay_before_retry") ?? (isHttp ? 3 : isDns ? loop : 1);
  const min = (retries + 1) * (time("connect_timeout", "misc_timeout") || 5) + retries * pause;
  return { min, max: min + loop };
}

import {
  type ImportedTextFile,
  isLoopbackOrWildcardHost,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { createRouteEvidence } from "../../model/evidence.js";
import type { CalledAddress, ImportedService } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { formatDistinctNames } from "../../model/listHelpers.js";
import { addSingleServerFinding, buildBalancerService, MAX_BACKENDS } from "../shared/loadBalancer.js";
import { groupByKey } from "../shared/replicaZonesAndFindings.js";
import { collectNginxBlocks, type NginxRoute, parseNginxConfig } from "./parseConfig.js";
import { getNginxServerHost, listNginxServers, nginxUpstreamToService } from "./upstreamToService.js";

export const nginxImporter: ConfigFileImporter = {
  name: "nginx",
  files: "`nginx.conf` and the files that it includes, or `nginx -T`, if an upstream has several servers",
  extracts:
    "servers and backups, max_fails, fail_timeout, connect and read timeouts, proxy_next_upstream, max_conns, queue, least_conn",
  recognizes: ({ file, text }) =>
    !/\.(ya?ml|json)$/.test(file) &&
    /^[ \t]*(upstream[ \t]+[^\s{]+|http|stream|server)\s{0,200}\{/m.test(text) &&
    /(^|\{)[ \t]*(server|listen|server_name|include|\w{1,8}_pass)[ \t][^;\n]{1,300};/m.test(text),
  parse: parseServices,
};

/** Whether an nginx file spreads requests over several servers. Does not parse it. */
export const hasBalancedUpstream = (text: string): boolean =>
  text
    .replace(/#.*/g, "")
    .split(/\bupstream\s/)
    .slice(1)
    .some((rest) => (rest.split(/(?<!\$\{\w{1,80})\}/, 1)[0]!.match(/[\s{;]server\s/g) ?? []).length > 1);

/**
 * Lists the hosts to which nginx files pass requests, directly or through an upstream.
 * @throws UnparsableFileError
 */
export function listNginxTargets(sources: readonly ImportedTextFile[]): CalledAddress[] {
  const { upstreams, routes } = collectNginxBlocks(sources.map(parseNginxConfig));
  const byName = new Map(upstreams.map((upstream) => [upstream.text, upstream]));
  const listServers = (upstream: ConfigFileDirective): CalledAddress[] =>
    listNginxServers(upstream)
      .flatMap((line) => toAddress({ line, target: line.text }))
      .map((call) => ({ ...call, backend: upstream.text }));
  // Without any route, the locations are in a file that these include.
  return routes.length === 0
    ? upstreams.flatMap(listServers)
    : routes.flatMap((route) => (byName.has(route.target) ? listServers(byName.get(route.target)!) : toAddress(route)));
}

function toAddress({ line, target }: Pick<NginxRoute, "line" | "target">): CalledAddress[] {
  const host = getNginxServerHost({ text: target });
  // __API_HOST__ is a placeholder that an entrypoint replaces.
  return /^(?!_)[\w.-]+$/.test(host) && !isLoopbackOrWildcardHost(host)
    ? [{ host, ...createRouteEvidence("proxy", line.at, line.key) }]
    : [];
}

function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  const files = sources.map(parseNginxConfig);
  const { upstreams, routes } = collectNginxBlocks(files);
  const main = files.find((file) => file.get("events"));
  const workers = (main && Number(main.get("worker_processes")?.text ?? 1)) || undefined;
  const routesByTarget = groupBy(routes, ({ target }) => target);
  const serving = filterServingUpstreams(upstreams, routesByTarget, notes);
  if (!serving.some((upstream) => upstream.findAll("server").length > 1))
    throw new UnparsableFileError(
      sources[0]!,
      "is an nginx config file that passes no requests to an upstream of several servers, so there is no failover to analyze; if another file defines the upstream, pass both",
    );
  // Upstreams for several ports of the same hosts are one service.
  const groups = groupByKey(serving, (upstream) => listNginxServers(upstream).map(getNginxServerHost).sort().join());
  const overflow = groups[MAX_BACKENDS]?.[0];
  if (overflow) notes.omit(overflow.at, `Upstreams after the first ${MAX_BACKENDS}. Check them in a separate file.`);
  const backends = groups.slice(0, MAX_BACKENDS).map((group) => {
    const names = unique(group.map(({ text }) => text));
    return nginxUpstreamToService(
      group[0],
      names.flatMap((name) => routesByTarget.get(name) ?? []),
      workers,
      notes,
    );
  });
  const defined = new Set(upstreams.map(({ text }) => text));
  const balancer = buildBalancerService("nginx", {
    name: "nginx",
    at: (routes[0]?.line ?? serving[0]!).at,
    dependsOn: backends.map(({ name, at }) => ({ name, ...createRouteEvidence("proxy", at, "upstream") })),
    calls: routes.filter(({ target }) => !defined.has(target)).flatMap(toAddress),
  });
  return [balancer, ...addSingleServerFinding(backends, { change: "Add a second `server` line.", platform: "nginx" })];
}

/** Drops upstreams that receive no requests, and helpers on nginx's own host. */
function filterServingUpstreams(
  upstreams: readonly ConfigFileDirective[],
  routesByTarget: ReadonlyMap<string, unknown>,
  notes: ImportDiagnostics,
): ConfigFileDirective[] {
  // A target that is a variable may select any upstream, and the routes may be in a file that was not passed.
  const mayUseAll = routesByTarget.has("") || !upstreams.some(({ text }) => routesByTarget.has(text));
  const findReason = (upstream: ConfigFileDirective): string | undefined => {
    const hosts = listNginxServers(upstream).map(getNginxServerHost);
    if (hosts.length === 0) return "without servers";
    if (!mayUseAll && !routesByTarget.has(upstream.text)) return "not used by any location";
    return hosts.length === 1 && isLoopbackOrWildcardHost(hosts[0]!) ? "on nginx's own host" : undefined;
  };
  const groups = groupBy(upstreams, findReason);
  for (const [reason, group] of groups)
    if (reason) notes.omit(group[0].at, `${formatDistinctNames(group.map(({ text }) => text))} (${reason}).`);
  return groups.get(undefined) ?? [];
}

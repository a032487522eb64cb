import {
  type ImportedTextFile,
  isLoopbackOrWildcardHost,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import type { ConfigFileDirective } from "../../input/configFiles/directive.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  daemonRejectsConfigFinding,
  type ImportedService,
} from "../shared/importedService.js";
import type { ConfigFileImporter } from "../shared/importerInterface.js";
import { formatFirstFewNames, groupByMatch } from "../shared/listHelpers.js";
import { haproxyBackendsToService } from "./backendsToService.js";
import { parseHaproxyProxies } from "./parseProxies.js";
import { type HaproxyServerPool, isSameServerPool, parseHaproxyServerPool } from "./serverPool.js";

export const haproxyImporter: ConfigFileImporter = {
  name: "HAProxy",
  files: "`haproxy.cfg`",
  extracts: "servers and backups, inter, fall, rise, timeouts, the type of health check, shutdown-sessions",
  recognizes: ({ text }) =>
    /^[ \t]*((global|defaults)[ \t]*(#.*)?|(frontend|backend|listen)[ \t]+[^\s=:{;"][^={;\n]*)$/m.test(text) &&
    /^[ \t]*(server(-template)?|bind|default_backend|mode|timeout|maxconn)[ \t]+[^\s={][^;\n]*$/m.test(text),
  parse: parseServices,
};

/** Together with the balancer, this many backends fill a stack. */
const MAX_BACKENDS = 99;

function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  const proxies = parseHaproxyProxies(sources, notes);
  if (!proxies[0])
    throw new UnparsableFileError(
      sources[0]!,
      "is an HAProxy config file without a frontend, backend or listen section",
    );
  const routes = proxies
    .filter(({ key }) => key !== "backend")
    .flatMap((proxy) => flattenAndDropFalsy(proxy.findAll("use_backend"), proxy.get("default_backend")));
  const pools = filterServingPools(
    proxies.flatMap((proxy) => parseHaproxyServerPool(proxy, proxies, notes) ?? []),
    routes,
    notes,
  );
  const ordered = pools.toSorted((a, b) => Number(b.findsPrimary) - Number(a.findsPrimary));
  const groups = groupByMatch(
    ordered,
    (pool, first) => pool.proxy.at.file === first.proxy.at.file && isSameServerPool(pool, first),
  );
  const overflow = groups[MAX_BACKENDS]?.[0].proxy;
  if (overflow) notes.omit(overflow.at, `Backends after the first ${MAX_BACKENDS}. Check them in a separate file.`);
  const backends = mergeRepeatedNotes(
    groups.slice(0, MAX_BACKENDS).map((group) => haproxyBackendsToService(group, notes)),
  );
  const findings = flattenAndDropFalsy(checkBackendNames(routes, proxies));
  return [buildBalancerService(proxies[0], backends, findings), ...addSingleServerFinding(backends)];
}

const isComputed = ({ text }: ConfigFileDirective): boolean => /[%$]/.test(text);

/** Drops pools that receive no requests, and helpers on the balancer's own host. */
function filterServingPools(
  pools: readonly HaproxyServerPool[],
  routes: readonly ConfigFileDirective[],
  notes: ImportDiagnostics,
): HaproxyServerPool[] {
  const without = (
    candidates: readonly HaproxyServerPool[],
    matches: (pool: HaproxyServerPool) => boolean,
    reason: string,
  ): HaproxyServerPool[] => {
    const omitted = candidates.filter(matches);
    if (omitted[0])
      notes.omit(omitted[0].proxy.at, `${formatFirstFewNames(omitted.map(({ proxy }) => proxy.text))} (${reason}).`);
    return candidates.filter((pool) => !matches(pool));
  };
  const isUsed = ({ proxy }: HaproxyServerPool) =>
    proxy.key === "listen" || routes.some((route) => isComputed(route) || route.text === proxy.text);
  const used =
    pools.some(isUsed) && routes[0] ? without(pools, (pool) => !isUsed(pool), "not used by any frontend") : pools;
  const isLocal = ({ servers }: HaproxyServerPool) =>
    servers.length === 1 && isLoopbackOrWildcardHost(servers[0]!.host);
  return without(used, isLocal, "on the load balancer's own host");
}

function checkBackendNames(
  routes: readonly ConfigFileDirective[],
  proxies: readonly ConfigFileDirective[],
): ConfigFinding | undefined {
  const names = new Set(proxies.filter(({ key }) => key !== "frontend").map(({ text }) => text));
  const dangling = routes.find((route) => !isComputed(route) && !names.has(route.text));
  return (
    dangling &&
    daemonRejectsConfigFinding(
      dangling.at,
      `Backend ${dangling.text} is not defined.`,
      "Correct the name, or also pass the file that defines the backend.",
    )
  );
}

const buildBalancerService = (
  { at }: ConfigFileDirective,
  backends: readonly ImportedService[],
  findings: readonly ConfigFinding[],
): ImportedService => ({
  name: "load balancer",
  at,
  summary: "HAProxy",
  design: "standbysFollow",
  fields: { nodes: createAssumedValue(1, "a single load balancer, because no keepalived.conf was passed") },
  dependsOn: backends.map(({ name }) => name),
  stub: { formats: ["keepalived"] },
  findings: [
    ...findings,
    {
      code: "single-balancer",
      severity: "note",
      at,
      text: "If this is the only HAProxy instance, its failure makes every backend unreachable.",
      change: "Run two instances with keepalived, and pass keepalived.conf along with this file.",
      effect: { metric: "downtime", fixed: { fields: { nodes: 2, "platform.name": "keepalived" } } },
    },
  ],
});

/** Adds one finding for all single-server backends, on the first of them. */
function addSingleServerFinding(backends: readonly ImportedService[]): ImportedService[] {
  const single = backends.filter(({ fields }) => fields.nodes?.value === 1);
  const names = [...new Set(single.map(({ name }) => name))];
  return backends.map((backend) => {
    if (backend !== single[0]) return backend;
    const finding: ConfigFinding = {
      code: "single-server",
      severity: "warning",
      at: backend.at,
      text: `${formatFirstFewNames(names)} ${names.length === 1 ? "has" : "each have"} only one server, so there is nothing to fail over to.`,
      change: "Add a second server, and `check` on both server lines.",
      effect: { metric: "downtime", fixed: { design: "sharesLoad", fields: { nodes: 2, "platform.name": "haproxy" } } },
    };
    return { ...backend, findings: flattenAndDropFalsy(backend.findings, finding) };
  });
}

/** Reports a note that applies to several backends only on the first. */
function mergeRepeatedNotes(backends: readonly ImportedService[]): ImportedService[] {
  const all = backends.flatMap(({ findings = [] }) => findings);
  const merge = (finding: ConfigFinding): ConfigFinding[] => {
    const similar = all.filter(({ code }) => code === finding.code);
    if (finding.severity !== "note" || similar.length === 1) return [finding];
    return finding === similar[0]
      ? [
          {
            ...finding,
            text: `${finding.text} The same applies to ${formatCountWithNoun(similar.length - 1, "other backend")}.`,
          },
        ]
      : [];
  };
  return backends.map((backend) => ({ ...backend, findings: backend.findings?.flatMap(merge) }));
}

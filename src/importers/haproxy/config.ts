import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { isLocal, type Source, Unreadable } from "../../input/source/source.js";
import type { Format } from "../description/format.js";
import { firstFew, grouped } from "../description/lists.js";
import type { Notes } from "../description/notes.js";
import { assumed, doesNotStart, type Finding, type Service } from "../description/service.js";
import { backendOf } from "./backend.js";
import { isPartOf, type Pool, poolOf } from "./pool.js";
import { proxiesIn } from "./proxies.js";

export const haproxyConfig: Format = {
  name: "HAProxy",
  files: "`haproxy.cfg`",
  reads: "servers and backups, inter, fall, rise, time-outs, what the check asks, shutdown-sessions",
  recognises: ({ text }) =>
    /^[ \t]*((global|defaults)[ \t]*(#.*)?|(frontend|backend|listen)[ \t]+[^\s=:{;"][^={;\n]*)$/m.test(text) &&
    /^[ \t]*(server(-template)?|bind|default_backend|mode|timeout|maxconn)[ \t]+[^\s={][^;\n]*$/m.test(text),
  read: servicesIn,
};

/** Together with the balancer, this many backends fill a stack. */
const MOST_BACKENDS = 99;

function servicesIn(sources: readonly Source[], notes: Notes): Service[] {
  const proxies = proxiesIn(sources, notes);
  if (!proxies[0]) throw new Unreadable(sources[0]!, "is a file of HAProxy without a frontend, backend or listen");
  const routes = proxies
    .filter(({ key }) => key !== "backend")
    .flatMap((proxy) => said(proxy.all("use_backend"), proxy.get("default_backend")));
  const pools = serving(
    proxies.flatMap((proxy) => poolOf(proxy, proxies, notes) ?? []),
    routes,
    notes,
  );
  const ordered = pools.toSorted((a, b) => Number(b.findsPrimary) - Number(a.findsPrimary));
  const groups = grouped(ordered, (one, first) => one.proxy.at.file === first.proxy.at.file && isPartOf(one, first));
  const beyond = groups[MOST_BACKENDS]?.[0].proxy;
  if (beyond) notes.leaveOut(beyond.at, `backends after the first ${MOST_BACKENDS}; give them in a file of their own`);
  const backends = withNotesOnce(groups.slice(0, MOST_BACKENDS).map((group) => backendOf(group, notes)));
  const findings = said(unknownBackend(routes, proxies));
  return [balancerOf(proxies[0], backends, findings), ...withSingleServers(backends)];
}

const isComputed = ({ text }: Block): boolean => /[%$]/.test(text);

/** Drops pools that receive no requests, and helpers on the balancer's own host. */
function serving(pools: readonly Pool[], routes: readonly Block[], notes: Notes): Pool[] {
  const without = (some: readonly Pool[], is: (pool: Pool) => boolean, why: string): Pool[] => {
    const left = some.filter(is);
    if (left[0]) notes.leaveOut(left[0].proxy.at, `${firstFew(left.map(({ proxy }) => proxy.text))}: ${why}`);
    return some.filter((pool) => !is(pool));
  };
  const isUsed = ({ proxy }: Pool) =>
    proxy.key === "listen" || routes.some((route) => isComputed(route) || route.text === proxy.text);
  const used =
    pools.some(isUsed) && routes[0] ? without(pools, (pool) => !isUsed(pool), "no frontend leads there") : pools;
  const isOwn = ({ servers }: Pool) => servers.length === 1 && isLocal(servers[0]!.host);
  return without(used, isOwn, "on the balancer's own machine");
}

function unknownBackend(routes: readonly Block[], proxies: readonly Block[]): Finding | undefined {
  const names = new Set(proxies.filter(({ key }) => key !== "frontend").map(({ text }) => text));
  const lost = routes.find((route) => !isComputed(route) && !names.has(route.text));
  return (
    lost && doesNotStart(lost.at, `there is no backend ${lost.text}`, "mend the name, or give the file that has it too")
  );
}

const balancerOf = ({ at }: Block, backends: readonly Service[], findings: readonly Finding[]): Service => ({
  name: "load balancer",
  at,
  summary: "HAProxy",
  design: "standbysFollow",
  fields: { nodes: assumed(1, "one balancer, as no keepalived.conf is given") },
  dependsOn: backends.map(({ name }) => name),
  standIn: { formats: ["keepalived"] },
  findings: [
    ...findings,
    {
      code: "single-balancer",
      severity: "note",
      at,
      text: "if this is the only balancer, all that is behind it is lost with it",
      change: "run two under keepalived, and give their keepalived.conf beside this file",
      effect: { of: "downtime", mended: { fields: { nodes: 2, "platform.name": "keepalived" } } },
    },
  ],
});

/** Adds one finding for all single-server backends, on the first of them. */
function withSingleServers(backends: readonly Service[]): Service[] {
  const single = backends.filter(({ fields }) => fields.nodes?.value === 1);
  return backends.map((backend) => {
    if (backend !== single[0]) return backend;
    const finding: Finding = {
      code: "single-server",
      severity: "warning",
      at: backend.at,
      text: `${firstFew([...new Set(single.map(({ name }) => name))])}: one server, and none to take over`,
      change: "add a second server, with check",
      effect: { of: "downtime", mended: { design: "sharesLoad", fields: { nodes: 2, "platform.name": "haproxy" } } },
    };
    return { ...backend, findings: said(backend.findings, finding) };
  });
}

/** Reports a note that applies to several backends only on the first. */
function withNotesOnce(backends: readonly Service[]): Service[] {
  const all = backends.flatMap(({ findings = [] }) => findings);
  const once = (finding: Finding): Finding[] => {
    const alike = all.filter(({ code }) => code === finding.code);
    if (finding.severity !== "note" || alike.length === 1) return [finding];
    return finding === alike[0] ? [{ ...finding, text: `${finding.text} (and so in ${alike.length - 1} more)` }] : [];
  };
  return backends.map((backend) => ({ ...backend, findings: backend.findings?.flatMap(once) }));
}

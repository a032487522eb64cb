import { said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { sharedHosts } from "../description/hosts.js";
import { firstFew, grouped, withoutEffect } from "../description/lists.js";
import { type Notes, timeOf } from "../description/notes.js";
import { assumed, type Fields, platformFields, type Service, type Value } from "../description/service.js";
import { CLIENTS } from "./check.js";
import { findingsOf } from "./findings.js";
import { asksPatroni, type Pool, triesAnother } from "./pool.js";
import { inSeconds, timeIn } from "./proxies.js";

/** Builds one service from backends that share their hosts. The first backend determines the metrics. */
export function backendOf([pool, ...others]: readonly [Pool, ...Pool[]], notes: Notes): Service {
  const { proxy, servers, software } = pool;
  const hosts = servers.map(({ host }) => host);
  const hasSlots = servers.some(({ isSlot }) => isSlot);
  const nodes = hasSlots
    ? assumed(servers.length, `${servers.length} servers, as many as server-template has room for (--nodes)`)
    : { value: servers.length, why: `servers of ${proxy.text}`, at: servers[0]!.options.at };
  const shared = sharedHosts(hasSlots ? [] : hosts, proxy.at);
  const clients = clientsOf(pool, notes);
  const found = [...findingsOf(pool), ...others.flatMap(findingsOf).map(withoutEffect)];
  const findings = grouped(found, (a, b) => a.code === b.code).map(([first]) => first);
  leaveOut(pool, others, notes);
  return {
    name: proxy.text,
    at: proxy.at,
    summary: summaryOf(pool, others),
    design: pool.isBalanced ? "sharesLoad" : "standbysFollow",
    fields: {
      nodes,
      ...(servers.length > 1 && { ...failoverOf(pool, nodes, notes), ...(pool.findsPrimary && clients) }),
    },
    domains: shared.domains,
    hosts,
    timeout: `platform.settings.${isPatroni(pool) ? "ttl" : "inter"}`,
    findings: [...findings, ...shared.findings],
    standIn: {
      formats: said(software),
      gives: clients,
      findings: findings
        .filter(({ effect }) => effect)
        .map((one) => (one.effect?.of === "failover" ? one : withoutEffect(one))),
    },
  };
}

const isPatroni = (pool: Pool): boolean => pool.findsPrimary && asksPatroni(pool);

function summaryOf(pool: Pool, others: readonly Pool[]): string {
  const { inter, fall } = pool.check?.settings ?? {};
  const what = isPatroni(pool) ? "Patroni behind HAProxy" : "backend of HAProxy";
  const also = others.length > 0 ? ` (with ${firstFew(others.map(({ proxy }) => proxy.text))})` : "";
  return `${what}${also}, ${inter ? `check every ${formatDuration(inter.value)}, fall ${fall!.value}` : "no check"}`;
}

function failoverOf(pool: Pool, nodes: Value<number>, notes: Notes): Fields {
  if (isPatroni(pool))
    return {
      ...platformFields("patroni", { ttl: timeOf("Patroni's ttl", 30, "s") }),
      "platform.name": assumed("patroni", "Patroni with its defaults, by the check; patroni.yml can be given too"),
    };
  if (pool.check) return platformFields("haproxy", pool.check.settings);
  if (triesAnother(pool)) return { detection: timeIn(pool.proxy.any("timeout connect", "contimeout"), notes) };
  // While any server is dead some requests fail, which counts as downtime.
  if (pool.isBalanced) return { "service.need": nodes };
  return { coverage: { value: "0%", why: "without a check a person takes a dead server out" } };
}

/** Builds the fields for how clients leave a failed server and find a new primary. */
function clientsOf({ proxy, check, findsPrimary }: Pool, notes: Notes): Fields {
  if (!check || !(check.cutsSessions || findsPrimary)) return {};
  const timeout =
    timeIn(proxy.get("timeout tunnel") ?? proxy.any("timeout server", "srvtimeout"), notes) ??
    assumed("15min", "15 min until TCP gives a lost server up, as there is no timeout server");
  const [from, to] = check.down.map((seconds) =>
    check.cutsSessions ? { ...inSeconds("checks until shutdown-sessions", seconds), at: proxy.at } : timeout,
  );
  const clients = { ...(findsPrimary && check.rising), silenceFrom: from, silenceTo: to };
  return Object.fromEntries(Object.entries(clients).map(([key, value]) => [`${CLIENTS}.${key}`, value]));
}

function leaveOut(pool: Pool, others: readonly Pool[], notes: Notes): void {
  const { proxy, uncounted, check } = pool;
  if (uncounted[0])
    notes.leaveOut(
      uncounted[0].options.at,
      `${firstFew(uncounted.map(({ name }) => name))}: a backup serves only when all others are down`,
    );
  if (pool.findsPrimary && !isPatroni(pool))
    notes.leaveOut(
      proxy.at,
      `how long a promotion in ${proxy.text} takes, unless the files of what promotes are given`,
    );
  for (const other of others.filter((one) => Number(one.check?.down[1]) > Number(check?.down[1])))
    notes.leaveOut(other.proxy.at, `${other.proxy.text} checks the servers of ${proxy.text} more slowly`);
}

import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { formatDuration, writtenDuration } from "../../input/units/duration.js";
import { sharedHosts } from "../description/hosts.js";
import { firstFew, grouped, withoutEffect } from "../description/lists.js";
import type { Notes } from "../description/notes.js";
import type { Finding, Service } from "../description/service.js";

const serversOf = (virtual: Block): Block[] =>
  virtual.all("real_server").filter((one) => one.get("weight")?.text !== "0");

const hostsOf = (virtual: Block): string[] =>
  serversOf(virtual)
    .map(({ text }) => text)
    .sort();

const checkerOf = ({ inside }: Block): Block | undefined => inside.find(({ key }) => /^[A-Z]+_(CHECK|GET)$/.test(key));

/**
 * Parses the real servers behind the virtual servers of some files. The same servers on several ports or nodes form one
 * service.
 */
export function realServersIn(files: readonly Block[], notes: Notes): Service[] {
  const all = files.flatMap((file) => file.all("virtual_server")).filter((one) => serversOf(one).length > 0);
  const isWatch = (virtual: Block) => serversOf(virtual).length === 1 && virtual.get("real_server", "notify_down");
  for (const { at } of all.filter(isWatch))
    notes.leaveOut(at, "a virtual_server of one server with notify_down: it is taken to watch the node's own service");
  const balancing = all.filter((one) => !isWatch(one));
  return grouped(balancing, (a, b) => hostsOf(a).join() === hostsOf(b).join()).map(([first]) => poolOf(first, notes));
}

function poolOf(virtual: Block, notes: Notes): Service {
  const [{ at }, servers, hosts] = [virtual, serversOf(virtual), hostsOf(virtual)];
  const [down] = servers.flatMap((server) => downAfter(server, virtual, notes) ?? []).sort((a, b) => b.most - a.most);
  const blind = servers.filter((server) => servers.length > 1 && !checkerOf(server));
  const text = `real servers have no check (${firstFew(blind.map((one) => one.text))}): a dead one keeps getting requests`;
  const unchecked = said<Finding>(
    blind[0] && {
      code: "no-health-check",
      severity: "error",
      at: blind[0].at,
      text,
      change: "add a TCP_CHECK or an HTTP_GET to each",
      effect: { of: "downtime", mended: { fields: { service: undefined } } },
    },
  );
  const nodes = { value: servers.length, why: "real_server", at: servers[0]!.at };
  const shared = sharedHosts(hosts, at);
  const uniform = down && [down.least, down.most].map((seconds) => writtenDuration(seconds));
  return {
    name: `servers of ${virtual.words.slice(0, 2).join(":")}`,
    at,
    summary: `real servers of LVS, ${down ? `out within ${formatDuration(down.most)}` : "no check"}`,
    design: "sharesLoad",
    fields: {
      nodes,
      detection: down && { value: { uniform }, why: "delay_loop, and connect_timeout of each retry", at },
      takeover: down && { value: "immediate", why: "the others serve already" },
      // While any unchecked server is dead some requests fail, which counts as downtime.
      "service.need": down ? undefined : nodes,
    },
    domains: shared.domains,
    hosts,
    standIn: { formats: [], findings: down ? [] : unchecked.map(withoutEffect) },
    findings: [...(down ? unchecked.map(withoutEffect) : unchecked), ...shared.findings],
  };
}

/**
 * Returns the seconds from the loss of a host until its removal from the pool. Defaults are from keepalived.conf(5).
 */
function downAfter(server: Block, virtual: Block, notes: Notes): { least: number; most: number } | undefined {
  const checker = checkerOf(server);
  if (!checker) return undefined;
  const setting = (...keys: string[]) => checker.any(...keys) ?? server.any(...keys) ?? virtual.any(...keys);
  const time = (...keys: string[]) => notes.time(setting(...keys), "s")?.value;
  const [isHttp, isDns] = [checker.key.endsWith("_GET"), checker.key === "DNS_CHECK"];
  const loop = time("delay_loop") || 60;
  const usual = isDns ? 3 : checker.key === "MISC_CHECK" ? 0 : 1;
  const retries = notes.count(isHttp ? setting("retry", "nb_get_retry") : setting("retry"))?.value ?? usual;
  const pause = time("delay_before_retry") ?? (isHttp ? 3 : isDns ? loop : 1);
  const least = (retries + 1) * (time("connect_timeout", "misc_timeout") || 5) + retries * pause;
  return { least, most: least + loop };
}

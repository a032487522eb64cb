import type { Block } from "../../input/source/block.js";
import type { Notes } from "../description/notes.js";
import { type Check, checkOf } from "./check.js";
import { optionOf, type Server, serversOf } from "./proxies.js";

/** The servers of an HAProxy backend, and what their ports and checks reveal about them. */
export interface Pool {
  readonly proxy: Block;
  /** At least one server. Backups are included only if they are standbys of a single active server. */
  readonly servers: readonly Server[];
  readonly uncounted: readonly Server[];
  /** The slowest health check. */
  readonly check: Check | undefined;
  /** The importer name of the software that the servers appear to run. */
  readonly software: string | undefined;
  /** Whether only the primary passes the check. */
  readonly findsPrimary: boolean;
  /** Whether all servers are active at once. */
  readonly isBalanced: boolean;
}

const BY_PORT: readonly [RegExp, string][] = [
  [/:[56]432$/, "Patroni"],
  [/:3306$/, "Galera"],
  [/:6379$/, "Redis Sentinel"],
  [/:567[12]$/, "RabbitMQ"],
  [/:2379$/, "etcd"],
];

/** Patroni's REST API returns 200 for these paths, and for /, only on the primary. */
const OF_PRIMARY = /\/(master|primary|leader|read-write)\b|role:master/;

export const asksPatroni = ({ software, check }: Pick<Pool, "software" | "check">): boolean =>
  software === "Patroni" &&
  /httpchk.*(port 800[89]|\/(master|primary|leader|read-|replica))/.test(check?.question ?? "");

export function poolOf(proxy: Block, proxies: readonly Block[], notes: Notes): Pool | undefined {
  const all = serversOf(proxy, notes);
  if (all.length === 0) return undefined;
  const [check] = all
    .filter(({ isChecked }) => isChecked)
    .map((server) => checkOf(...checkedAs(proxy, server, proxies, notes), notes))
    .sort((a, b) => b.down[1] - a.down[1]);
  const question = check?.question ?? "";
  const isPatroni = /httpchk.*port 8008/.test(question) && proxy.get("mode")?.text !== "http";
  const software = isPatroni ? "Patroni" : BY_PORT.find(([port]) => port.test(all[0]!.address))?.[1];
  const findsPrimary = OF_PRIMARY.test(question) || (asksPatroni({ software, check }) && !/ \/\w/.test(question));
  const active = all.filter(({ isBackup }) => !isBackup);
  const isBalanced = active.length > 1 && !findsPrimary;
  const uncounted = all.filter(({ isBackup }) => isBackup && isBalanced);
  return { proxy, servers: isBalanced ? active : all, uncounted, check, software, findsPrimary, isBalanced };
}

/** Resolves `track`: a server that tracks another uses that one's check. */
function checkedAs(proxy: Block, server: Server, proxies: readonly Block[], notes: Notes): [Block, Server] {
  const [name, backend = proxy.text] = server.options.get("track")?.text.split("/").reverse() ?? [];
  const other = name && proxies.find(({ key, text }) => key !== "frontend" && text === backend);
  const tracked = other && serversOf(other, notes).find((one) => one.name === name);
  return other && tracked ? [other, tracked] : [proxy, server];
}

/** Whether a pool is other ports of the same hosts as `other`, or the replicas of its primary. */
export function isPartOf(one: Pool, other: Pool): boolean {
  const isWithin = (a: Pool, b: Pool) => a.servers.every(({ host }) => b.servers.some((known) => known.host === host));
  if (other.findsPrimary && one.software === other.software) return isWithin(one, other);
  return one.servers.length === other.servers.length && isWithin(one, other) && isWithin(other, one);
}

/** Whether a failed connection is retried on another server even without a check. It is never retried on a backup. */
export const triesAnother = ({ proxy, isBalanced }: Pool): boolean =>
  isBalanced && optionOf(proxy, "redispatch") !== undefined && proxy.get("retries")?.text !== "0";

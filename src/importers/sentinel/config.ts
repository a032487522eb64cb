import { majority } from "../../cluster/quorum/majority.js";
import { counted, said } from "../../input/format/said.js";
import { isPlaceholder, linesOf, type Place, type Source, wordsOf } from "../../input/source/source.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import { sharedHosts } from "../description/hosts.js";
import { type Notes, timeOf } from "../description/notes.js";
import { assumed, doesNotStart, type Finding, platformFields, type Service } from "../description/service.js";

export const sentinelConfig: Format = {
  name: "Redis Sentinel",
  files: "`sentinel.conf` of Redis or Valkey, as written or as rewritten by the daemon",
  reads: "masters, replicas, sentinels, quorum, down-after-milliseconds, failover-timeout",
  recognises: ({ text }) => /^[ \t]*sentinel[ \t]+(monitor|down-after-milliseconds|myid)[ \t]/im.test(text),
  read: (sources, notes) => sources.flatMap((source) => mastersIn(source, sources.length, notes)),
};

/** A line of the form `sentinel KEY MASTER VALUES…`. */
interface Directive {
  readonly key: string;
  readonly master: string;
  readonly values: readonly string[];
  readonly at: Place;
}

function mastersIn(source: Source, files: number, notes: Notes): Service[] {
  const lines = linesOf(source, /^#.*/).map(({ text, at }) => ({ words: wordsOf(text), at }));
  for (const { words, at } of lines)
    if (/^include$/i.test(words[0]!)) notes.leaveOut(at, "include: that file is not read");
  const all = lines
    .filter(({ words }) => /^sentinel$/i.test(words[0]!))
    .map(
      ({ words: [, key = "", master = "", ...values], at }): Directive => ({
        key: key.toLowerCase(),
        master,
        values,
        at,
      }),
    );
  const monitors = all.filter(({ key }) => key === "monitor");
  const resolves = all.some(({ key, master }) => key === "resolve-hostnames" && /^yes$/i.test(master));
  const ofTheFile = [
    ...lines
      .filter(({ words }) => words.includes("#", 2))
      .map(({ at }) =>
        doesNotStart(
          at,
          "Redis knows no comment after a value, and refuses the file",
          "put the comment on a line of its own",
        ),
      ),
    ...all
      .filter(
        ({ key, master }) =>
          /^(down-after|failover-t|parallel-s)/.test(key) && !monitors.some((one) => one.master === master),
      )
      .map(({ at, key }) =>
        doesNotStart(at, `${key} names a master that is not monitored`, "use the name in sentinel monitor"),
      ),
    ...monitors
      .filter(({ values: [host = ""] }) => !resolves && !/^[\d.]+$|:/.test(host) && !isPlaceholder(host))
      .map(({ at }) =>
        doesNotStart(
          at,
          "since Redis 6.2 a host name is refused unless names are resolved",
          "sentinel resolve-hostnames yes",
        ),
      ),
  ];
  return monitors.map((monitor, i) => {
    const service = masterOf(
      monitor,
      all.filter(({ master }) => master === monitor.master),
      files,
      notes,
    );
    return i > 0 ? service : { ...service, findings: [...ofTheFile, ...service.findings!] };
  });
}

/**
 * Builds the service for one master. A sentinel records the peers that it has discovered, so a file that never ran
 * lists no replicas or other sentinels.
 */
function masterOf({ master, values, at }: Directive, own: readonly Directive[], files: number, notes: Notes): Service {
  const known = (what: RegExp) => [
    ...new Map(
      own.filter(({ key }) => what.test(key)).map(({ values: [host = "", port] }) => [`${host} ${port}`, host]),
    ).values(),
  ];
  const time = (key: string, usual: number) => {
    const found = own.findLast((one) => one.key === key);
    return notes.time(found && { ...found, text: found.values[0] ?? "" }, "ms") ?? timeOf(key, usual, "ms");
  };
  const hasRun = own.some(({ key }) => /^(config-epoch|known-)/.test(key));
  const hosts = [values[0] ?? "", ...known(/^known-(replica|slave)$/)];
  const others = known(/^known-sentinel$/);
  const quorum = notes.count({ key: "quorum", text: values[2] ?? "", at }, 1) ?? { value: 1, why: "quorum" };
  const usual = Math.max(3, files, 2 * quorum.value - 1);
  const sentinels = hasRun
    ? { value: others.length + 1, why: "this one and each known-sentinel", at }
    : assumed(usual, `${usual} sentinels, as the file has met none yet (--set sentinels=…)`);
  const downAfter = time("down-after-milliseconds", 30_000);
  const shared = sharedHosts(hosts, at);
  // The file does not say where this sentinel runs. A lone one is assumed to be on a separate host, because it would be
  // useless otherwise.
  const oneOnMaster = others.includes(hosts[0]!)
    ? { value: true, why: "a known-sentinel has the master's address", at }
    : sentinels.value < 3
      ? assumed(false, "no sentinel on the master's host (--set oneOnMaster=true)")
      : undefined;
  return {
    name: master,
    at,
    summary: `Redis under ${counted(sentinels.value, "sentinel")}, quorum ${quorum.value}, down after ${formatDuration(downAfter.value)}`,
    design: "standbysFollow",
    fields: {
      nodes: hasRun
        ? { value: hosts.length, why: "the master and each known replica", at }
        : assumed(2, "one replica, as the file has met none yet (--nodes)"),
      "replication.mode": hasRun && hosts.length === 1 ? undefined : { value: "async", why: "" },
      ...platformFields("sentinel", {
        sentinels,
        quorum,
        downAfter,
        failoverTimeout: time("failover-timeout", 180_000),
        oneOnMaster,
      }),
    },
    hosts,
    domains: shared.domains,
    timeout: "platform.settings.downAfter",
    findings: said(
      tooFew(sentinels.value, quorum.value, at),
      shared.findings,
      hasRun && hosts.length === 1 && noReplica(at),
    ),
  };
}

/**
 * Reports too few sentinels. A failover needs the quorum to declare the master down, and a majority of all sentinels to
 * elect the leader that performs it.
 */
function tooFew(sentinels: number, quorum: number, at: Place): Finding | undefined {
  const needed = Math.max(quorum, majority(sentinels));
  if (needed < sentinels) return undefined;
  const enough = Math.max(3, sentinels);
  const mended = { fields: { "platform.settings.sentinels": enough, "platform.settings.quorum": majority(enough) } };
  const mend = {
    at,
    change: `run ${enough} sentinels on hosts of their own, with a quorum of ${majority(enough)}`,
    effect: {
      of: "failover",
      fault: "partition",
      given: { fields: { "platform.settings.oneOnMaster": sentinels > 1 || quorum === 1 } },
      mended,
    },
  } as const;
  if (needed > sentinels)
    return {
      code: "quorum-out-of-reach",
      severity: "error",
      text: `the quorum is ${quorum}, and with this one there ${sentinels === 1 ? "is" : "are"} ${counted(sentinels, "sentinel")}: no master is ever replaced`,
      ...mend,
    };
  const who = sentinels === 1 ? "the only sentinel" : `all ${sentinels} sentinels`;
  return {
    code: "no-spare-sentinel",
    severity: "warning",
    text: `a failover needs ${who}: there is none if a sentinel is lost with the master`,
    ...mend,
  };
}

const noReplica = (at: Place): Finding => ({
  code: "single-replica",
  severity: "error",
  at,
  text: "the sentinel has met no replica of this master: nothing can take over",
  change: "start a replica on another host",
  effect: { of: "downtime", mended: { fields: { nodes: 2 } } },
});

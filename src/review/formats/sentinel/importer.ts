import { majoritySize } from "../../../cluster/quorum/majority.js";
import {
  type ImportedTextFile,
  isTemplatePlaceholder,
  type SourceLocation,
  splitConfigLines,
  tokenizeLine,
} from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  assumeNodeCount,
  buildPlatformScenarioFields,
  type ConfigFinding,
  createAssumedValue,
  type ImportedService,
  type ImportedValueWithOrigin,
  withSummary,
} from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { createFinding, daemonRejectsConfigFinding } from "../../rules/findings.js";
import { detectNodesOnSameHost } from "../../rules/redundancy.js";

export const sentinelImporter: ConfigFileImporter = {
  name: "Redis Sentinel",
  files: "`sentinel.conf` of Redis or Valkey, as written or as rewritten by the daemon",
  extracts: "masters, replicas, sentinels, quorum, down-after-milliseconds, failover-timeout",
  recognizes: ({ text }) => /^[ \t]*sentinel[ \t]+(monitor|down-after-milliseconds|myid)[ \t]/im.test(text),
  parse: (sources, notes) => sources.flatMap((source) => parseMasters(source, sources.length, notes)),
};

/** A line of the form `sentinel KEY MASTER VALUES…`. */
interface SentinelDirective {
  readonly key: string;
  readonly master: string;
  readonly values: readonly string[];
  readonly at: SourceLocation;
}

function parseMasters(source: ImportedTextFile, fileCount: number, notes: ImportDiagnostics): ImportedService[] {
  const lines = splitConfigLines(source, /^#.*/).map(({ text, at }) => ({ words: tokenizeLine(text), at }));
  for (const { words, at } of lines) if (/^include$/i.test(words[0]!)) notes.omit(at, "The included file.");
  const all = lines
    .filter(({ words }) => /^sentinel$/i.test(words[0]!))
    .map(
      ({ words: [, key = "", master = "", ...values], at }): SentinelDirective => ({
        key: key.toLowerCase(),
        master,
        values,
        at,
      }),
    );
  const monitors = all.filter(({ key }) => key === "monitor");
  const resolves = all.some(({ key, master }) => key === "resolve-hostnames" && /^yes$/i.test(master));
  const fileFindings = [
    ...lines
      .filter(({ words }) => words.includes("#", 2))
      .map(({ at }) =>
        daemonRejectsConfigFinding(
          at,
          "Redis does not allow a comment after a value, and rejects the file.",
          "Move the comment to its own line.",
        ),
      ),
    ...all
      .filter(
        ({ key, master }) =>
          /^(down-after|failover-t|parallel-s)/.test(key) && !monitors.some((directive) => directive.master === master),
      )
      .map(({ at, key }) =>
        daemonRejectsConfigFinding(
          at,
          `${key} names a master that is not monitored.`,
          "Use the master name from the `sentinel monitor` line.",
        ),
      ),
    ...monitors
      .filter(({ values: [host = ""] }) => !resolves && !/^[\d.]+$|:/.test(host) && !isTemplatePlaceholder(host))
      .map(({ at }) =>
        daemonRejectsConfigFinding(
          at,
          "Since Redis 6.2, Sentinel rejects a hostname unless resolve-hostnames is enabled.",
          "Add `sentinel resolve-hostnames yes`.",
        ),
      ),
  ];
  return monitors.map((monitor, i) => {
    const service = buildService(
      monitor,
      all.filter(({ master }) => master === monitor.master),
      fileCount,
      notes,
    );
    return i > 0 ? service : { ...service, findings: [...fileFindings, ...service.findings!] };
  });
}

/**
 * Builds the service for one master. A sentinel records the peers that it has discovered, so a file that never ran
 * lists no replicas or other sentinels.
 */
function buildService(
  { master, values, at }: SentinelDirective,
  own: readonly SentinelDirective[],
  fileCount: number,
  notes: ImportDiagnostics,
): ImportedService {
  const known = (pattern: RegExp) => [
    ...new Map(
      own.filter(({ key }) => pattern.test(key)).map(({ values: [host = "", port] }) => [`${host} ${port}`, host]),
    ).values(),
  ];
  const settings = new Map(own.map((directive) => [directive.key, { ...directive, text: directive.values[0] ?? "" }]));
  const time = notes.createTimeReader(settings, "ms");
  const hasRun = own.some(({ key }) => /^(config-epoch|known-)/.test(key));
  const hosts = [values[0] ?? "", ...known(/^known-(replica|slave)$/)];
  const others = known(/^known-sentinel$/);
  const quorum = notes.parseCount({ key: "quorum", text: values[2] ?? "", at }, 1) ?? { value: 1, origin: "quorum" };
  // The usual count is the smallest odd one, from three, that can reach the quorum.
  const usual = Math.max(3, fileCount, quorum.value + 1 - (quorum.value % 2));
  const sentinels = hasRun
    ? { value: others.length + 1, origin: "this sentinel plus each known-sentinel", at }
    : createAssumedValue(
        usual,
        `${usual} sentinels, because the file has no known-sentinel lines (override with --set sentinels=N)`,
      );
  const downAfter = time("down-after-milliseconds", 30_000);
  const shared = detectNodesOnSameHost(hosts, at);
  // The file does not say where this sentinel runs. A lone one is assumed to be on a separate host, because it would be
  // useless otherwise.
  const oneOnMaster = others.includes(hosts[0]!)
    ? { value: true, origin: "a known-sentinel has the master's address", at }
    : sentinels.value < 3
      ? createAssumedValue(false, "no sentinel runs on the master's host (override with --set oneOnMaster=true)")
      : undefined;
  return {
    name: master,
    at,
    ...withSummary(
      (current) =>
        `Redis with ${formatCountWithNoun(current(sentinels), "sentinel")}, quorum ${current(quorum)}, down-after ${formatDuration(current(downAfter))}`,
    ),
    design: "standbysFollow",
    fields: {
      nodes: hasRun
        ? { value: hosts.length, origin: "the master and each known replica", at }
        : assumeNodeCount(2, "because the file has no known-replica lines"),
      "replication.mode": hasRun && hosts.length === 1 ? undefined : { value: "async", origin: "" },
      ...buildPlatformScenarioFields("sentinel", {
        sentinels,
        quorum,
        downAfter,
        failoverTimeout: time("failover-timeout", 180_000),
        oneOnMaster,
      }),
    },
    hosts,
    engine: "redis",
    domains: shared.domains,
    timeoutPath: "platform.settings.downAfter",
    findings: flattenAndDropFalsy(
      checkSentinelCount(sentinels, quorum.value, at),
      shared.findings,
      hasRun && hosts.length === 1 && reportNoReplica(at),
    ),
  };
}

/**
 * Reports too few sentinels. A failover needs the quorum to declare the master down, and a majority of all sentinels to
 * elect the leader that performs it.
 */
export function checkSentinelCount(
  { value: sentinels, isAssumed }: ImportedValueWithOrigin<number>,
  quorum: number,
  at: SourceLocation,
): ConfigFinding | undefined {
  const needed = Math.max(quorum, majoritySize(sentinels));
  if (needed < sentinels) return undefined;
  const enough = Math.max(3, sentinels);
  const fixed = { fields: { "platform.settings.sentinels": enough, "platform.settings.quorum": majoritySize(enough) } };
  const fix = {
    at,
    change: `Run ${enough} sentinels, each on its own host, with a quorum of ${majoritySize(enough)}.`,
    effect: {
      metric: "failover",
      fault: "partition",
      conditions: { fields: { "platform.settings.oneOnMaster": sentinels > 1 || quorum === 1 } },
      fixed,
    },
  } as const;
  if (needed > sentinels)
    return createFinding("quorum-out-of-reach", {
      text: `The quorum is ${quorum}, but there ${sentinels === 1 ? "is" : "are"} only ${formatCountWithNoun(sentinels, "sentinel")}, including this one. A failed master is never replaced.`,
      ...fix,
    });
  const subject =
    sentinels === 1 ? "the only sentinel" : sentinels === 2 ? "both sentinels" : `all ${sentinels} sentinels`;
  return createFinding("no-spare-sentinel", {
    text: `A failover needs ${subject}. If a sentinel fails together with the master, no failover happens.${isAssumed ? ` This assumes that there are only ${sentinels}.` : ""}`,
    ...fix,
  });
}

const reportNoReplica = (at: SourceLocation): ConfigFinding =>
  createFinding("single-replica", {
    severity: "error",
    at,
    text: "Sentinel knows no replica of this master, so there is nothing to fail over to.",
    change: "Start a replica on another host.",
    effect: { metric: "downtime", fixed: { fields: { nodes: 2 } } },
  });

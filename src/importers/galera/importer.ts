import {
  extractHost,
  type ImportedTextFile,
  type LocatedConfigEntry,
  parseKeyValueLines,
  splitConfigLines,
  UnparsableFileError,
} from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  daemonRejectsConfigFinding,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../shared/importedService.js";
import type { ConfigFileImporter } from "../shared/importerInterface.js";
import { buildIgnoredQuorumBeforeAfterSpec, buildImportedQuorumService } from "../shared/quorumService.js";

export const galeraImporter: ConfigFileImporter = {
  name: "Galera",
  files: "`my.cnf` of MariaDB, MySQL or Percona XtraDB Cluster",
  extracts: "wsrep_cluster_address, the evs times and pc options of wsrep_provider_options",
  recognizes: ({ text }) => /^[ \t]*((loose[_-])?wsrep[_-][\w-]+[ \t]*=|\[(mysqld|galera|mariadb)\])/m.test(text),
  parse(sources, notes) {
    const files = sources.map((source) => parseOptions(source, notes));
    const nodeFiles = files.filter((options) => options.some(({ key }) => key === "wsrep_cluster_address"));
    if (nodeFiles.length === 0)
      throw new UnparsableFileError(
        sources[0]!,
        "is a file of MySQL without a wsrep_cluster_address for its server; of a Galera cluster, give the file that has it",
      );
    const included = files.filter((options) => !nodeFiles.includes(options)).flat();
    return nodeFiles.map((options) =>
      buildService(new Map([...included, ...options].map((entry) => [entry.key, entry])), notes),
    );
  },
};

/** Parses the options of the groups that the server reads, with normalized keys. */
function parseOptions(source: ImportedTextFile, notes: ImportDiagnostics): LocatedConfigEntry[] {
  let isServerGroup = true;
  const lines = splitConfigLines(source, /^;.*|#.*/).filter(({ text, at }) => {
    if (text.startsWith("["))
      isServerGroup = /^\[ *(mysqld|mariadbd?|galera|server|client-server)([-\d.]*) *\]/i.test(text);
    if (text.startsWith("!include")) notes.omit(at, "!include: such files are read only where they are given too");
    return isServerGroup;
  });
  return parseKeyValueLines(lines).map((entry) => ({
    ...entry,
    key: entry.key
      .toLowerCase()
      .replaceAll("-", "_")
      .replace(/^loose_/, ""),
  }));
}

function buildService(options: ReadonlyMap<string, LocatedConfigEntry>, notes: ImportDiagnostics): ImportedService {
  const address = options.get("wsrep_cluster_address")!;
  const { at } = address;
  const [, list, query = ""] = /^gcomm:\/\/([^?]*)\??(.*)/.exec(address.text!) ?? [];
  if (list === undefined || /^\$[^,]*$/.test(list)) notes.reject(address, "gcomm:// and the addresses of the nodes");
  const listed = [...new Set(list?.match(/[^\s,]+/g))].map(extractHost);
  const ownHost = extractHost(options.get("wsrep_node_address")?.text ?? "");
  const isUnlisted =
    listed.length > 0 && [ownHost, ...listed].every((host) => /^[\d.]+$/.test(host)) && !listed.includes(ownHost);
  const hosts = isUnlisted ? [...listed, ownHost] : listed;
  const provider = options.get("wsrep_provider_options");
  const parts = [
    ...(provider?.text?.split(";").map((text) => ({ text: text.trim(), at: provider.at })) ?? []),
    ...query.split("&").map((text) => ({ text, at })),
  ];
  const providerOptions = new Map(parseKeyValueLines(parts).map((entry) => [entry.key, entry]));
  const time = (key: string, fallback: number) => parsePeriod(key, providerOptions.get(key), fallback, notes);
  const [suspect, inactive] = [time("evs.suspect_timeout", 5), time("evs.inactive_timeout", 15)];
  const voters =
    hosts.length > 1
      ? { value: hosts.length, origin: address.key, at }
      : createAssumedValue(3, "3 nodes, as wsrep_cluster_address does not list them (--nodes)");
  const ignoring = ["pc.ignore_sb", "pc.ignore_quorum"]
    .map((key) => notes.parseFlag(providerOptions.get(key)))
    .find((value) => value?.value);
  const weight = providerOptions.get("pc.weight");
  if (weight) notes.omit(weight.at, "pc.weight: each node is taken to have one vote");
  const on = notes.parseFlag(options.get("wsrep_on"));
  return buildImportedQuorumService({
    name: options.get("wsrep_cluster_name")?.text ?? "galera",
    at,
    summary: `Galera, suspected after ${formatDuration(suspect.value)}`,
    voters,
    hosts: hosts.length > 1 ? hosts : [],
    platform: "galera",
    settings: {
      keepalive: time("evs.keepalive_period", 1),
      suspect,
      check: time("evs.inactive_check_period", 0.5),
      joinRetrans: time("evs.join_retrans_period", 1),
    },
    timeout: "suspect",
    findings: flattenAndDropFalsy<ConfigFinding>(
      on?.value === false &&
        daemonRejectsConfigFinding(on.at!, "with wsrep_on off the node joins no cluster", "wsrep_on=ON"),
      inactive.value < suspect.value &&
        daemonRejectsConfigFinding(
          suspect.at ?? at,
          "evs.inactive_timeout is shorter than evs.suspect_timeout",
          `evs.inactive_timeout=PT${2 * suspect.value}S`,
        ),
      listed.length === 0 && {
        code: "forces-new-cluster",
        severity: "error",
        at,
        text: "with an empty gcomm:// the node founds a cluster of its own at each start",
        change: "list all nodes after gcomm://",
      },
      ignoring && {
        code: "quorum-ignored",
        severity: "error",
        at: ignoring.at!,
        text: `with ${ignoring.origin} both sides of a partition go on writing`,
        change: `take ${ignoring.origin} out, and have an odd number of nodes or a garbd`,
        effect: buildIgnoredQuorumBeforeAfterSpec(voters.value),
      },
    ),
  });
}

/** Parses a period given in ISO 8601 or in seconds. */
function parsePeriod(
  key: string,
  entry: LocatedConfigEntry | undefined,
  fallback: number,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> {
  const parsed = entry && parseDuration(/^[\d.]+$/.test(entry.text!) ? `${entry.text}s` : entry.text!);
  if (parsed && !("value" in parsed)) notes.reject(entry, "a period such as PT5S");
  return {
    value: parsed && "value" in parsed ? parsed.value : fallback,
    origin: key,
    at: entry?.at,
    formatTime: (seconds) => `PT${seconds}S`,
  };
}

import {
  extractHost,
  type ImportedTextFile,
  type LocatedConfigEntry,
  NoServicesError,
  parseKeyValueLines,
  splitConfigLines,
} from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration, parseDuration } from "../../../input/units/duration.js";
import { parseProgramOutput } from "../../../input/units/quantityParser.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  assumeNodeCount,
  type ConfigFinding,
  type ImportedService,
  type ImportedValueWithOrigin,
  withSummary,
} from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { createFinding, daemonRejectsConfigFinding } from "../../rules/findings.js";
import { buildIgnoredQuorumBeforeAfterSpec, buildImportedQuorumService } from "../shared/quorumService.js";

export const galeraImporter: ConfigFileImporter = {
  name: "Galera",
  files: "`my.cnf` of MariaDB, MySQL or Percona XtraDB Cluster",
  extracts: "wsrep_cluster_address, the evs timeouts and pc options in wsrep_provider_options",
  recognizes: ({ text }) => /^[ \t]*((loose[_-])?wsrep[_-][\w-]+[ \t]*=|\[(mysqld|galera|mariadb)\])/m.test(text),
  parse(sources, notes) {
    const files = sources.map((source) => parseOptions(source, notes));
    const nodeFiles = files.filter((options) => options.some(({ key }) => key === "wsrep_cluster_address"));
    if (nodeFiles.length === 0)
      throw new NoServicesError(
        sources[0]!,
        "is a MySQL config file without wsrep_cluster_address in a server section; for a Galera cluster, pass the file that sets it",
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
    if (text.startsWith("!include")) notes.omit(at, "Files named by !include, unless you pass them too.");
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
  if (list === undefined || /^\$[^,]*$/.test(list)) notes.reject(address, "gcomm:// followed by the node addresses");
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
  const suspect = time("evs.suspect_timeout", 5);
  const inactive = time("evs.inactive_timeout", 15);
  const voters =
    hosts.length > 1
      ? { value: hosts.length, origin: address.key, at }
      : assumeNodeCount(3, "because wsrep_cluster_address does not list them");
  const ignoring = ["pc.ignore_sb", "pc.ignore_quorum"]
    .map((key) => notes.parseFlag(providerOptions.get(key)))
    .find((value) => value?.value);
  const weight = providerOptions.get("pc.weight");
  if (weight) notes.omit(weight.at, "pc.weight. In the model, each node has one vote.");
  const on = notes.parseFlag(options.get("wsrep_on"));
  return buildImportedQuorumService({
    name: options.get("wsrep_cluster_name")?.text ?? "galera",
    at,
    ...withSummary((current) => `Galera, suspect timeout ${formatDuration(current(suspect))}`),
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
        daemonRejectsConfigFinding(
          on.at!,
          "wsrep_on is off, so the node does not join the cluster.",
          "Set `wsrep_on=ON`.",
        ),
      inactive.value < suspect.value &&
        daemonRejectsConfigFinding(
          suspect.at ?? at,
          "evs.inactive_timeout must not be shorter than evs.suspect_timeout.",
          `Set \`evs.inactive_timeout=PT${2 * suspect.value}S\`.`,
        ),
      listed.length === 0 &&
        createFinding("forces-new-cluster", {
          at,
          text: "With an empty gcomm:// address, the node bootstraps a new cluster every time it starts.",
          change: "List all nodes after `gcomm://`.",
        }),
      ignoring &&
        createFinding("quorum-ignored", {
          at: ignoring.at!,
          text: `With ${ignoring.origin}, both sides of a network partition keep accepting writes (split brain).`,
          change: `Remove \`${ignoring.origin}\`. Run an odd number of nodes, or add an arbitrator (garbd).`,
          effect: buildIgnoredQuorumBeforeAfterSpec(voters.value),
        }),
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
  const parsed =
    entry && parseProgramOutput(parseDuration, /^[\d.]+$/.test(entry.text!) ? `${entry.text}s` : entry.text!);
  if (parsed && !("value" in parsed)) notes.reject(entry, "a period such as PT5S");
  return {
    value: parsed && "value" in parsed ? parsed.value : fallback,
    origin: key,
    at: entry?.at,
    formatTime: (seconds) => `PT${seconds}S`,
  };
}

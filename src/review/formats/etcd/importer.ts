import {
  assertTemplateRendered,
  extractHost,
  type ImportedTextFile,
  type LocatedConfigEntry,
  splitConfigLines,
} from "../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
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
import { buildImportedQuorumService } from "../shared/quorumService.js";

const ETCD_OPTION = "(initial.cluster|(listen|advertise).(peer|client).urls|election.timeout)";
const YAML_OPTION = new RegExp(`(^ *|")${ETCD_OPTION}"? *:`, "m");
const FLAG_OR_VARIABLE = new RegExp(`(ETCD_|\\s--?)${ETCD_OPTION}[= ]`, "i");

export const etcdImporter: ConfigFileImporter = {
  name: "etcd",
  files: "its YAML file, a file of `ETCD_…` variables, a systemd unit or script with flags",
  extracts: "members, heartbeat-interval, election-timeout, pre-vote",
  recognizes: ({ text }) => YAML_OPTION.test(text) || FLAG_OR_VARIABLE.test(text),
  parse(sources, notes) {
    const variables = sources.filter(({ text }) => !YAML_OPTION.test(text)).flatMap(parseVariables);
    return sources.map((source) => {
      const entries = YAML_OPTION.test(source.text)
        ? parseYamlConfigDocuments(source).flatMap((tree) => tree.entries)
        : [...variables, ...parseVariables(source), ...parseFlags(source)];
      return buildService(entries, source, notes);
    });
  },
};

const parseVariables = (source: ImportedTextFile): LocatedConfigEntry[] =>
  splitConfigLines(source).flatMap(({ text, at }) =>
    [...text.matchAll(/\b(ETCD_\w+) *= *["']?((?:, +|[^\s"'])*)/g)].map(([, key, value]) => ({
      key: key!,
      text: value,
      at,
    })),
  );

/** Parses command-line flags, giving each its own source line although they form one command. */
function parseFlags(source: ImportedTextFile): LocatedConfigEntry[] {
  assertTemplateRendered(source);
  return source.text
    .split("\n")
    .flatMap((line, i) =>
      [
        ...line
          .replace(/(^|\s)#.*/, "")
          .matchAll(/(?<!\S)(--?[a-z][a-z\d-]+)(?:[= ]+\\?["']?([^\s"'\\-][^\s"'\\]*))?/g),
      ].map(([, key, text = "true"]) => ({ key: key!, text, at: { file: source.file, line: i + 1 } })),
    );
}

/** Options removed in etcd 3.5. A file that has one is for a release in which pre-vote was off by default. */
const BEFORE_PRE_VOTE = ["debug", "log-package-levels", "log-output"];

function buildService(
  entries: readonly LocatedConfigEntry[],
  { file }: ImportedTextFile,
  notes: ImportDiagnostics,
): ImportedService {
  const present = entries
    .filter(({ text }) => text)
    .sort((a, b) => Number(forwardsVariable(b)) - Number(forwardsVariable(a)));
  const options = new Map(
    present.map((entry) => [
      entry.key
        .replace(/^(ETCD_|-+)/, "")
        .replaceAll("_", "-")
        .toLowerCase(),
      entry,
    ]),
  );
  const listed = options.get("initial-cluster");
  const at = listed?.at ?? { file, line: 1 };
  const members = parseMembers(listed, notes);
  const usesDiscovery = ["discovery", "discovery-srv", "discovery-token", "config-file"].some((key) =>
    options.has(key),
  );
  const voters =
    members.size === 0 && usesDiscovery
      ? assumeNodeCount(3, "because the file uses discovery and does not list the members")
      : { value: Math.max(1, members.size), origin: listed?.key ?? "no initial-cluster", at };
  const time = notes.createTimeReader(options, "ms");
  const election = time("election-timeout", 1000);
  const legacy = BEFORE_PRE_VOTE.map((key) => options.get(key)).find(Boolean);
  const preVote: ImportedValueWithOrigin | undefined =
    notes.parseFlag(options.get("pre-vote")) ??
    (legacy && { value: false, origin: `${legacy.key} implies etcd 3.4 or older`, at: legacy.at });
  const name = options.get("name");
  const forced = notes.parseFlag(options.get("force-new-cluster"));
  const isUnlisted = name && members.size > 0 && !members.has(name.text!) && !/[$%<]/.test(name.text! + listed!.text);
  return buildImportedQuorumService({
    name: "etcd",
    at,
    ...withSummary((current) => `etcd, election timeout ${formatDuration(current(election))}`),
    voters,
    hosts: [...members.values()],
    platform: "etcd",
    settings: { members: voters, heartbeat: time("heartbeat-interval", 100), election, preVote },
    timeout: "election",
    findings: flattenAndDropFalsy<ConfigFinding>(
      isUnlisted &&
        daemonRejectsConfigFinding(
          name.at,
          `The value of ${name.key} matches no member in ${listed!.key}.`,
          `Use the name that this member has in ${listed!.key}.`,
        ),
      forced?.value &&
        createFinding("forces-new-cluster", {
          at: forced.at!,
          text: "Every time this member starts, it removes all other members and forms a one-node cluster.",
          change: `Remove \`${forced.origin}\`.`,
        }),
    ),
  });
}

/** Whether a flag only forwards an `ETCD_` variable. The variable itself then takes precedence. */
const forwardsVariable = ({ text = "" }: LocatedConfigEntry): boolean => /^\$\{?ETCD_/.test(text);

/** Returns the hosts by member name. A member may be listed with several addresses. */
function parseMembers(listed: LocatedConfigEntry | undefined, notes: ImportDiagnostics): Map<string, string> {
  const pairs = listed?.text?.match(/[^\s,]+/g)?.map((member) => member.split("=")) ?? [];
  if (pairs.some((pair) => pair.length < 2)) notes.reject(listed!, "a list of name=URL pairs");
  return new Map(pairs.map(([name = "", address = ""]) => [name, extractHost(address)]));
}

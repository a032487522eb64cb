import { majoritySize } from "../../../cluster/quorum/majority.js";
import {
  assertTemplateRendered,
  extractHost,
  type ImportedTextFile,
  type SourceLine,
  splitConfigLines,
  UnparsableFileError,
} from "../../../input/configFiles/configFileText.js";
import {
  firstExistingConfigNode,
  parseYamlConfigDocuments,
  YamlConfigNode,
} from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { createImportedDuration, type ImportDiagnostics } from "../../model/configValueReader.js";
import { type ConfigFinding, type ImportedService, withSummary } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { findDuplicate } from "../../model/listHelpers.js";
import { createFinding, daemonRejectsConfigFinding, noFailoverFinding } from "../../rules/findings.js";
import { buildImportedQuorumService } from "../shared/quorumService.js";

const MEMBERS = /\bmembers["']?\s*:\s*\[/;

export const mongodbImporter: ConfigFileImporter = {
  name: "MongoDB",
  files: "the output of `rs.conf()` in mongosh or mongo, a script with `rs.initiate({…})`",
  extracts: "members, votes, priorities, arbiters, heartbeat and election timeouts",
  recognizes: ({ text }) =>
    (MEMBERS.test(text) && /\b_id["']?\s*:/.test(text)) || /^[ \t]*(replSetName *:|replSet *=)/m.test(text),
  parse: (sources, notes) =>
    sources.flatMap((source) => {
      const documents = extractConfigs(source);
      const lines = splitConfigLines(source, /^(\/\/|#).*/);
      return documents.map((tree, i) => {
        const until = documents[i + 1]?.at.line ?? Number.POSITIVE_INFINITY;
        const after = lines.filter(({ at }) => at.line >= tree.at.line && at.line < until);
        return buildService(tree, parseAddedMembers(after, notes), notes);
      });
    }),
};

/**
 * Tokens of the shell's JavaScript: comments, strings, wrappers such as `NumberLong(1)`, words and JSON punctuation.
 */
const TOKEN =
  /\/\/.*|\/\*[\s\S]*?\*\/|"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|`[^`\n]*`|\b[A-Z]\w*\([^()\n]*\)|[\w$‹›.-]+|\+|[{}[\],:\n]/g;

/**
 * Extracts the objects that have `members` from among prompts and statements, converting each to JSON with its line
 * numbers intact.
 */
function extractConfigs(source: ImportedTextFile): YamlConfigNode[] {
  assertTemplateRendered(source);
  const { file, text } = source;
  const matches = [...text.matchAll(new RegExp(MEMBERS, "g"))].filter(
    ({ index }) => !/^\s*(\/\/|#)/.test(text.slice(text.lastIndexOf("\n", index) + 1, index)),
  );
  if (matches.length === 0)
    throw new UnparsableFileError(
      source,
      "is the config file of one mongod and lists no replica set members; pass the output of rs.conf()",
    );
  return matches.flatMap(({ index }) => {
    const start = findOpeningBrace(text, index);
    let json = text.slice(0, start).replace(/[^\n]/g, "");
    let depth = 0;
    for (const [token] of text.slice(start).replaceAll('\\"', '"').matchAll(TOKEN)) {
      json += toJsonToken(token);
      depth += token === "{" ? 1 : token === "}" ? -1 : 0;
      if (depth === 0) break;
    }
    // Join strings that the script concatenates.
    return parseYamlConfigDocuments({ file, text: json.replaceAll('""+""', "") });
  });
}

/** Parses the members that a script adds by address. Its other changes to the replica set are reported as unmodeled. */
function parseAddedMembers(lines: readonly SourceLine[], notes: ImportDiagnostics): YamlConfigNode[] {
  return lines.flatMap(({ text, at }) => {
    if (/\brs\.(remove\(|add(Arb)?\(\s*[^\s"'])|\.(members\[\d+\]|settings)[\w.]*\s*=[^=]/.test(text))
      notes.omit(
        at,
        "The change that the script makes here. To cover it, pass the output of rs.conf() after the script has run.",
      );
    return [...text.matchAll(/\brs\.add(Arb)?\(\s*["']([^"']+)["']\s*(,\s*true)?/g)].map(([, arbiter, host, only]) => {
      const fields = Object.entries({ host, arbiterOnly: String(Boolean(arbiter ?? only)) });
      return new YamlConfigNode(
        "",
        at,
        new Map(fields.map(([key, value]) => [key, new YamlConfigNode(key, at, value)])),
      );
    });
  });
}

function findOpeningBrace(text: string, index: number): number {
  let start = index;
  for (let depth = 1; depth > 0 && start > 0; depth += text[start] === "}" ? 1 : text[start] === "{" ? -1 : 0) start--;
  return start;
}

function toJsonToken(token: string): string {
  if (token.startsWith("/")) return token.replace(/[^\n]/g, "");
  if (/^[{}[\],:\n]$/.test(token)) return token;
  return JSON.stringify(token.replace(/^[A-Z]\w*\((.*)\)$/, "$1").replace(/^["'`]|["'`]$/g, ""));
}

/** Looks up a number, unwrapping Extended JSON forms such as `$numberLong`. */
const getNumberEntry = (tree: YamlConfigNode, ...path: string[]) => {
  const node = tree.get(...path);
  return {
    key: node.key,
    at: node.at,
    text: firstExistingConfigNode(node.get("$numberLong"), node.get("$numberInt"), node.get("$numberDouble"), node)
      .text,
  };
};

function buildService(
  tree: YamlConfigNode,
  added: readonly YamlConfigNode[],
  notes: ImportDiagnostics,
): ImportedService {
  const { at, items: listed } = tree.get("members");
  const items = [...listed, ...added];
  const voting = items.filter((member) => notes.parseCount(getNumberEntry(member, "votes"))?.value !== 0);
  if (voting.length === 0 || items.some((member) => member.get("host").text === undefined))
    throw new UnparsableFileError(
      at,
      "has no voting members, or a member without a host; pass the output of rs.conf(), not rs.status()",
    );
  const arbiters = voting.filter((member) => notes.parseFlag(member.get("arbiterOnly"))?.value);
  const electable = voting.filter(
    (member) => !arbiters.includes(member) && Number(getNumberEntry(member, "priority").text) !== 0,
  );
  const time = (key: string, fallback: number, unit: "ms" | "s") =>
    notes.parseTime(getNumberEntry(tree, "settings", key), unit) ?? createImportedDuration(key, fallback, unit);
  const election = time("electionTimeoutMillis", 10_000, "ms");
  const voters = { value: voting.length, origin: "voting members", at };
  const duplicate = findDuplicate(items, (member) => member.get("host").text);
  const withData = voting.length - arbiters.length;
  if (electable.length < voting.length)
    notes.omit(
      at,
      `Election priorities. Only ${electable.length} of the ${voting.length} voting members can become primary.`,
    );
  if (new Set(electable.map((member) => Number(getNumberEntry(member, "priority").text ?? 1))).size > 1)
    notes.omit(at, "The second election when a member with a higher priority returns.");
  const w = getNumberEntry(tree, "settings", "getLastErrorDefaults", "w");
  const writeConcern = /^(majority|[2-9])$/.test(w.text ?? "")
    ? { value: Number(w.text) || w.text, origin: "w of getLastErrorDefaults", at: w.at }
    : undefined;
  const hasOneCandidate = voting.length > 1 && electable.length === 1;
  const service = buildImportedQuorumService({
    name: tree.get("_id").text ?? "mongodb",
    at,
    ...withSummary(
      (current) =>
        `MongoDB${arbiters.length > 0 ? ` with ${formatCountWithNoun(arbiters.length, "arbiter")}` : ""}, election timeout ${formatDuration(current(election))}`,
    ),
    voters,
    hosts: voting.map((member) => extractHost(member.get("host").text!)),
    platform: "mongodb",
    settings: {
      members: voters,
      arbiters: arbiters[0] && { value: arbiters.length, origin: "arbiterOnly", at: arbiters[0].at },
      writeConcern,
      heartbeat: time("heartbeatIntervalMillis", 2000, "ms"),
      election,
      heartbeatTimeout: time("heartbeatTimeoutSecs", 10, "s"),
    },
    timeout: "election",
    findings: flattenAndDropFalsy<ConfigFinding>(
      duplicate &&
        daemonRejectsConfigFinding(
          duplicate.get("host").at,
          "Two members have the same host and port, which MongoDB rejects.",
          "Give each member its own address.",
        ),
      hasOneCandidate &&
        noFailoverFinding(
          at,
          "Only one member can become primary, so the replica set cannot fail over.",
          "Give a second data-bearing member a priority above 0.",
        ),
      arbiters.length > 0 &&
        !writeConcern &&
        withData > 1 &&
        withData <= majoritySize(voting.length) &&
        createFinding("arbiter-in-majority", {
          at: arbiters[0]!.at,
          text: `Writes with \`w: majority\` need ${withData === 2 ? "both" : `all ${withData}`} data-bearing members, so they block while any one of them is down.`,
          effect: {
            metric: "downtime",
            conditions: {
              design: "sharesLoad",
              domains: [],
              fields: { platform: undefined, nodes: withData, "service.need": withData },
            },
            fixed: { fields: { nodes: withData + 1 } },
          },
        }),
    ),
  });
  const coverage = { value: "0%", origin: "only one member can become primary", at };
  return hasOneCandidate ? { ...service, fields: { ...service.fields, coverage } } : service;
}

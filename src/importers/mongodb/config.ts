import { majority } from "../../cluster/quorum/majority.js";
import { counted, said } from "../../input/format/said.js";
import { hostOf, type Line, linesOf, requireRendered, type Source, Unreadable } from "../../input/source/source.js";
import { either, Tree, treesOf } from "../../input/source/tree.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import { findDuplicate } from "../description/lists.js";
import { type Notes, timeOf } from "../description/notes.js";
import { doesNotStart, type Finding, type Service } from "../description/service.js";
import { ensemble } from "../description/voters.js";

const MEMBERS = /\bmembers["']?\s*:\s*\[/;

export const mongodbConfig: Format = {
  name: "MongoDB",
  files: "what `rs.conf()` prints in either shell, a script with `rs.initiate({…})`",
  reads: "members, votes, priorities, arbiters, heartbeat and election time-outs",
  recognises: ({ text }) =>
    (MEMBERS.test(text) && /\b_id["']?\s*:/.test(text)) || /^[ \t]*(replSetName *:|replSet *=)/m.test(text),
  read: (sources, notes) =>
    sources.flatMap((source) => {
      const documents = documentsIn(source);
      const lines = linesOf(source, /^(\/\/|#).*/);
      return documents.map((tree, i) => {
        const until = documents[i + 1]?.at.line ?? Number.POSITIVE_INFINITY;
        const after = lines.filter(({ at }) => at.line >= tree.at.line && at.line < until);
        return replicaSetOf(tree, addedIn(after, notes), notes);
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
function documentsIn(source: Source): Tree[] {
  requireRendered(source);
  const { file, text } = source;
  const found = [...text.matchAll(new RegExp(MEMBERS, "g"))].filter(
    ({ index }) => !/^\s*(\/\/|#)/.test(text.slice(text.lastIndexOf("\n", index) + 1, index)),
  );
  if (found.length === 0)
    throw new Unreadable(source, "is the file of one mongod, which names no members; give what rs.conf() prints");
  return found.flatMap(({ index }) => {
    const start = openingBefore(text, index);
    let [json, depth] = [text.slice(0, start).replace(/[^\n]/g, ""), 0];
    for (const [token] of text.slice(start).replaceAll('\\"', '"').matchAll(TOKEN)) {
      json += inJson(token);
      depth += token === "{" ? 1 : token === "}" ? -1 : 0;
      if (depth === 0) break;
    }
    // Join strings that the script concatenates.
    return treesOf({ file, text: json.replaceAll('""+""', "") });
  });
}

/** Parses the members that a script adds by address. Its other changes to the replica set are reported as omissions. */
function addedIn(lines: readonly Line[], notes: Notes): Tree[] {
  return lines.flatMap(({ text, at }) => {
    if (/\brs\.(remove\(|add(Arb)?\(\s*[^\s"'])|\.(members\[\d+\]|settings)[\w.]*\s*=[^=]/.test(text))
      notes.leaveOut(at, "what the script changes here: give what rs.conf() prints afterwards");
    return [...text.matchAll(/\brs\.add(Arb)?\(\s*["']([^"']+)["']\s*(,\s*true)?/g)].map(([, arbiter, host, only]) => {
      const fields = Object.entries({ host, arbiterOnly: String(Boolean(arbiter ?? only)) });
      return new Tree("", at, new Map(fields.map(([key, value]) => [key, new Tree(key, at, value)])));
    });
  });
}

function openingBefore(text: string, index: number): number {
  let start = index;
  for (let depth = 1; depth > 0 && start > 0; depth += text[start] === "}" ? 1 : text[start] === "{" ? -1 : 0) start--;
  return start;
}

function inJson(token: string): string {
  if (token.startsWith("/")) return token.replace(/[^\n]/g, "");
  if (/^[{}[\],:\n]$/.test(token)) return token;
  return JSON.stringify(token.replace(/^[A-Z]\w*\((.*)\)$/, "$1").replace(/^["'`]|["'`]$/g, ""));
}

/** Looks up a number, unwrapping Extended JSON forms such as `$numberLong`. */
const numberAt = (tree: Tree, ...path: string[]) => {
  const found = tree.get(...path);
  return {
    key: found.key,
    at: found.at,
    text: either(found.get("$numberLong"), found.get("$numberInt"), found.get("$numberDouble"), found).text,
  };
};

function replicaSetOf(tree: Tree, added: readonly Tree[], notes: Notes): Service {
  const { at, items: listed } = tree.get("members");
  const items = [...listed, ...added];
  const voting = items.filter((member) => notes.count(numberAt(member, "votes"))?.value !== 0);
  if (voting.length === 0 || items.some((member) => member.get("host").text === undefined))
    throw new Unreadable(at, "names no voting members with a host each; give what rs.conf() prints, not rs.status()");
  const arbiters = voting.filter((member) => notes.flag(member.get("arbiterOnly"))?.value);
  const electable = voting.filter(
    (member) => !arbiters.includes(member) && Number(numberAt(member, "priority").text) !== 0,
  );
  const time = (key: string, usual: number, unit: "ms" | "s") =>
    notes.time(numberAt(tree, "settings", key), unit) ?? timeOf(key, usual, unit);
  const election = time("electionTimeoutMillis", 10_000, "ms");
  const voters = { value: voting.length, why: "members that vote", at };
  const twice = findDuplicate(items, (member) => member.get("host").text);
  const withData = voting.length - arbiters.length;
  if (electable.length < voting.length)
    notes.leaveOut(at, `that only ${electable.length} of ${voting.length} voters can become primary`);
  if (new Set(electable.map((member) => Number(numberAt(member, "priority").text ?? 1))).size > 1)
    notes.leaveOut(at, "the second election when a member of higher priority is back");
  return ensemble({
    name: tree.get("_id").text ?? "mongodb",
    at,
    summary: `MongoDB${arbiters.length > 0 ? ` with ${counted(arbiters.length, "arbiter")}` : ""}, election time-out ${formatDuration(election.value)}`,
    voters,
    hosts: voting.map((member) => hostOf(member.get("host").text!)),
    platform: "mongodb",
    settings: {
      members: voters,
      heartbeat: time("heartbeatIntervalMillis", 2000, "ms"),
      election,
      heartbeatTimeout: time("heartbeatTimeoutSecs", 10, "s"),
    },
    timeout: "election",
    findings: said<Finding>(
      twice &&
        doesNotStart(
          twice.get("host").at,
          "two members have the same host and port, which MongoDB refuses",
          "give each its own address",
        ),
      voting.length > 1 &&
        electable.length === 1 && {
          code: "no-automatic-failover",
          severity: "error",
          at,
          text: "only one member can become primary",
          change: "give a second member with data a priority above 0",
          effect: {
            of: "downtime",
            given: { domains: [], fields: { platform: undefined, nodes: 1 } },
            mended: { fields: { nodes: voting.length } },
          },
        },
      arbiters.length > 0 &&
        withData > 1 &&
        withData <= majority(voting.length) && {
          code: "arbiter-in-majority",
          severity: "warning",
          at: arbiters[0]!.at,
          text: `writes with w: majority need all ${withData} members with data, and stand still while one is away`,
          change: "let a member with data take the arbiter's place",
          effect: {
            of: "downtime",
            given: {
              design: "sharesLoad",
              domains: [],
              fields: { platform: undefined, nodes: withData, "service.need": withData },
            },
            mended: { fields: { nodes: withData + 1 } },
          },
        },
    ),
  });
}

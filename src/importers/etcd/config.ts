import { said } from "../../input/format/said.js";
import { type Entry, hostOf, linesOf, requireRendered, type Source } from "../../input/source/source.js";
import { treesOf } from "../../input/source/tree.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import { type Notes, timeOf } from "../description/notes.js";
import { assumed, doesNotStart, type Finding, type Service, type Value } from "../description/service.js";
import { ensemble } from "../description/voters.js";

const OWN = "(initial.cluster|(listen|advertise).(peer|client).urls|election.timeout)";
const IN_YAML = new RegExp(`(^ *|")${OWN}"? *:`, "m");
const ELSEWHERE = new RegExp(`(ETCD_|\\s--?)${OWN}[= ]`, "i");

export const etcdConfig: Format = {
  name: "etcd",
  files: "its YAML file, a file of `ETCD_…` variables, a systemd unit or script with flags",
  reads: "members, heartbeat-interval, election-timeout, pre-vote",
  recognises: ({ text }) => IN_YAML.test(text) || ELSEWHERE.test(text),
  read(sources, notes) {
    const variables = sources.filter(({ text }) => !IN_YAML.test(text)).flatMap(variablesIn);
    return sources.map((source) => {
      const entries = IN_YAML.test(source.text)
        ? treesOf(source).flatMap((tree) => tree.entries)
        : [...variables, ...variablesIn(source), ...flagsIn(source)];
      return clusterIn(entries, source, notes);
    });
  },
};

const variablesIn = (source: Source): Entry[] =>
  linesOf(source).flatMap(({ text, at }) =>
    [...text.matchAll(/\b(ETCD_\w+) *= *["']?((?:, +|[^\s"'])*)/g)].map(([, key, value]) => ({
      key: key!,
      text: value,
      at,
    })),
  );

/** Parses command-line flags, giving each its own source line although they form one command. */
function flagsIn(source: Source): Entry[] {
  requireRendered(source);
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

function clusterIn(entries: readonly Entry[], { file }: Source, notes: Notes): Service {
  const given = entries.filter(({ text }) => text).sort((a, b) => Number(isHandedOn(b)) - Number(isHandedOn(a)));
  const options = new Map(
    given.map((one) => [
      one.key
        .replace(/^(ETCD_|-+)/, "")
        .replaceAll("_", "-")
        .toLowerCase(),
      one,
    ]),
  );
  const listed = options.get("initial-cluster");
  const at = listed?.at ?? { file, line: 1 };
  const members = membersIn(listed, notes);
  const isFound = ["discovery", "discovery-srv", "discovery-token", "config-file"].some((key) => options.has(key));
  const voters =
    members.size === 0 && isFound
      ? assumed(3, "3 members, as they are discovered and the file does not list them (--nodes)")
      : { value: Math.max(1, members.size), why: listed?.key ?? "no initial-cluster", at };
  const time = (key: string, usual: number) => notes.time(options.get(key), "ms") ?? timeOf(key, usual, "ms");
  const election = time("election-timeout", 1000);
  const old = BEFORE_PRE_VOTE.map((key) => options.get(key)).find(Boolean);
  const preVote: Value | undefined =
    notes.flag(options.get("pre-vote")) ??
    (old && { value: false, why: `${old.key} is of etcd 3.4 or older`, at: old.at });
  const name = options.get("name");
  const forced = notes.flag(options.get("force-new-cluster"));
  const isUnlisted = name && members.size > 0 && !members.has(name.text!) && !/[$%<]/.test(name.text! + listed!.text);
  return ensemble({
    name: "etcd",
    at,
    summary: `etcd, election time-out ${formatDuration(election.value)}`,
    voters,
    hosts: [...members.values()],
    platform: "etcd",
    settings: { members: voters, heartbeat: time("heartbeat-interval", 100), election, preVote },
    timeout: "election",
    findings: said<Finding>(
      isUnlisted &&
        doesNotStart(
          name.at,
          `${name.key} is not among the members of ${listed!.key}`,
          "give it the name that it has there",
        ),
      forced?.value && {
        code: "forces-new-cluster",
        severity: "error",
        at: forced.at!,
        text: "at each start this member drops all others and goes on alone",
        change: `take ${forced.why} out`,
      },
    ),
  });
}

/** Whether a flag only forwards an `ETCD_` variable. The variable itself then takes precedence. */
const isHandedOn = ({ text = "" }: Entry): boolean => /^\$\{?ETCD_/.test(text);

/** Returns the hosts by member name. A member may be listed with several addresses. */
function membersIn(listed: Entry | undefined, notes: Notes): Map<string, string> {
  const pairs = listed?.text?.match(/[^\s,]+/g)?.map((member) => member.split("=")) ?? [];
  if (pairs.some((pair) => pair.length < 2)) notes.refuse(listed!, "a list of name=address");
  return new Map(pairs.map(([name = "", address = ""]) => [name, hostOf(address)]));
}

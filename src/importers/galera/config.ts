import { said } from "../../input/format/said.js";
import { type Entry, entriesOf, hostOf, linesOf, type Source, Unreadable } from "../../input/source/source.js";
import { formatDuration, parseDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import type { Notes } from "../description/notes.js";
import { assumed, doesNotStart, type Finding, type Service, type Value } from "../description/service.js";
import { ensemble, ignoredQuorum } from "../description/voters.js";

export const galeraConfig: Format = {
  name: "Galera",
  files: "`my.cnf` of MariaDB, MySQL or Percona XtraDB Cluster",
  reads: "wsrep_cluster_address, the evs times and pc options of wsrep_provider_options",
  recognises: ({ text }) => /^[ \t]*((loose[_-])?wsrep[_-][\w-]+[ \t]*=|\[(mysqld|galera|mariadb)\])/m.test(text),
  read(sources, notes) {
    const files = sources.map((source) => optionsIn(source, notes));
    const ofNodes = files.filter((options) => options.some(({ key }) => key === "wsrep_cluster_address"));
    if (ofNodes.length === 0)
      throw new Unreadable(
        sources[0]!,
        "is a file of MySQL without a wsrep_cluster_address for its server; of a Galera cluster, give the file that has it",
      );
    const included = files.filter((options) => !ofNodes.includes(options)).flat();
    return ofNodes.map((options) => clusterIn(new Map([...included, ...options].map((one) => [one.key, one])), notes));
  },
};

/** Parses the options of the groups that the server reads, with normalized keys. */
function optionsIn(source: Source, notes: Notes): Entry[] {
  let isRead = true;
  const lines = linesOf(source, /^;.*|#.*/).filter(({ text, at }) => {
    if (text.startsWith("[")) isRead = /^\[ *(mysqld|mariadbd?|galera|server|client-server)([-\d.]*) *\]/i.test(text);
    if (text.startsWith("!include")) notes.leaveOut(at, "!include: such files are read only where they are given too");
    return isRead;
  });
  return entriesOf(lines).map((one) => ({
    ...one,
    key: one.key
      .toLowerCase()
      .replaceAll("-", "_")
      .replace(/^loose_/, ""),
  }));
}

function clusterIn(options: ReadonlyMap<string, Entry>, notes: Notes): Service {
  const address = options.get("wsrep_cluster_address")!;
  const { at } = address;
  const [, list, query = ""] = /^gcomm:\/\/([^?]*)\??(.*)/.exec(address.text!) ?? [];
  if (list === undefined || /^\$[^,]*$/.test(list)) notes.refuse(address, "gcomm:// and the addresses of the nodes");
  const listed = [...new Set(list?.match(/[^\s,]+/g))].map(hostOf);
  const own = hostOf(options.get("wsrep_node_address")?.text ?? "");
  const isUnlisted =
    listed.length > 0 && [own, ...listed].every((host) => /^[\d.]+$/.test(host)) && !listed.includes(own);
  const hosts = isUnlisted ? [...listed, own] : listed;
  const provider = options.get("wsrep_provider_options");
  const parts = [
    ...(provider?.text?.split(";").map((text) => ({ text: text.trim(), at: provider.at })) ?? []),
    ...query.split("&").map((text) => ({ text, at })),
  ];
  const given = new Map(entriesOf(parts).map((one) => [one.key, one]));
  const time = (key: string, usual: number) => periodOf(key, given.get(key), usual, notes);
  const [suspect, inactive] = [time("evs.suspect_timeout", 5), time("evs.inactive_timeout", 15)];
  const voters =
    hosts.length > 1
      ? { value: hosts.length, why: address.key, at }
      : assumed(3, "3 nodes, as wsrep_cluster_address does not list them (--nodes)");
  const ignoring = ["pc.ignore_sb", "pc.ignore_quorum"]
    .map((key) => notes.flag(given.get(key)))
    .find((one) => one?.value);
  const weight = given.get("pc.weight");
  if (weight) notes.leaveOut(weight.at, "pc.weight: each node is taken to have one vote");
  const on = notes.flag(options.get("wsrep_on"));
  return ensemble({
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
    findings: said<Finding>(
      on?.value === false && doesNotStart(on.at!, "with wsrep_on off the node joins no cluster", "wsrep_on=ON"),
      inactive.value < suspect.value &&
        doesNotStart(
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
        text: `with ${ignoring.why} both sides of a partition go on writing`,
        change: `take ${ignoring.why} out, and have an odd number of nodes or a garbd`,
        effect: ignoredQuorum(voters.value),
      },
    ),
  });
}

/** Parses a period given in ISO 8601 or in seconds. */
function periodOf(key: string, entry: Entry | undefined, usual: number, notes: Notes): Value<number> {
  const read = entry && parseDuration(/^[\d.]+$/.test(entry.text!) ? `${entry.text}s` : entry.text!);
  if (read && !("value" in read)) notes.refuse(entry, "a period such as PT5S");
  return {
    value: read && "value" in read ? read.value : usual,
    why: key,
    at: entry?.at,
    written: (seconds) => `PT${seconds}S`,
  };
}

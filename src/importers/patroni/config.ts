import { said } from "../../input/format/said.js";
import { hostOf, isLocal, type Source } from "../../input/source/source.js";
import { either, type Tree, treesOf } from "../../input/source/tree.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import { type Notes, timeOf } from "../description/notes.js";
import { assumed, type Finding, noFailover, platformFields, type Service, type Value } from "../description/service.js";
import { type Dcs, dcsIn, dcsService } from "./dcsConfig.js";

const has = (text: string, key: string): boolean => new RegExp(`(^[ \\t]*|["{] ?)(${key})"?[ \\t]*:`, "m").test(text);

export const patroniConfig: Format = {
  name: "Patroni",
  files: "`patroni.yml`, `patronictl show-config`, `patroni.dynamic.json`",
  reads: "ttl, loop_wait, retry_timeout, the store, synchronous mode, pause, watchdog",
  recognises: ({ text }) =>
    has(text, "loop_wait|maximum_lag_on_failover|use_pg_rewind") ||
    (has(text, "postgresql|bootstrap") && has(text, "scope|restapi|retry_timeout")),
  read: clustersIn,
};

/**
 * Parses Patroni clusters. A node's file holds the bootstrap settings; `show-config` output holds those in effect and
 * takes precedence.
 */
function clustersIn(sources: readonly Source[], notes: Notes): Service[] {
  const trees = sources.flatMap(treesOf).filter(({ entries }) => entries.length > 0);
  const ofNodes = trees.filter((tree) => ["scope", "name", "restapi", "bootstrap"].some((key) => tree.get(key).exists));
  const shown = trees.find((tree) => !ofNodes.includes(tree));
  return (ofNodes.length > 0 ? ofNodes : trees).flatMap((tree) => {
    const peers = ofNodes.filter((other) => other.get("scope").text === tree.get("scope").text);
    const inForce =
      ofNodes.length > 0 && shown ? shown : tree.get("bootstrap").exists ? tree.get("bootstrap", "dcs") : tree;
    return clusterIn(tree, inForce, peers, notes);
  });
}

function clusterIn(file: Tree, dynamic: Tree, peers: readonly Tree[], notes: Notes): Service[] {
  const time = (key: string, usual: number) => notes.time(dynamic.get(key), "s") ?? timeOf(key, usual, "s");
  const ttl = time("ttl", 30);
  const dcs = dcsIn(file, notes);
  const store = dcs && dcsService(dcs);
  const hosts = hostsOf(peers, dcs);
  const nodes = nodesOf(hosts, peers, dcs);
  const mode = dynamic.get("synchronous_mode");
  const isSync = mode.text?.toLowerCase() === "quorum" || notes.flag(mode)?.value === true;
  const pause = notes.flag(dynamic.get("pause"));
  leaveOut(file, dynamic, isSync, notes);
  const service: Service = {
    name: file.get("scope").text ?? "patroni",
    at: file.at,
    summary: `Patroni${dcs ? ` on ${dcs.name}` : ""}, ttl ${formatDuration(ttl.value)}, ${isSync ? "" : "a"}synchronous`,
    design: "standbysFollow",
    fields: {
      nodes,
      "replication.mode": {
        value: isSync ? "sync" : "async",
        why: `synchronous_mode is ${isSync ? "on" : "off"}`,
        at: mode.exists ? mode.at : undefined,
      },
      coverage: pause?.value ? { ...pause, value: "0%" } : undefined,
      ...platformFields("patroni", {
        store: dcs?.store ?? assumed("etcd", "etcd as the store, as the file names none"),
        ttl,
        loopWait: time("loop_wait", 10),
        retryTimeout: time("retry_timeout", 10),
        dcsMembers: dcs?.name === "etcd" && dcs.hosts.length > 1 ? store?.fields.nodes : undefined,
      }),
    },
    hosts: hosts.map(({ value }) => value),
    dependsOn: said(store?.name),
    timeout: "platform.settings.ttl",
    findings: said<Finding>(
      pause?.value &&
        noFailover(
          pause.at!,
          "the cluster is paused: no standby is promoted until a person does it",
          "patronictl resume",
        ),
      isSync && nodes.value === 2 && strictPair(dynamic.get("synchronous_mode_strict"), notes),
      misplaced(file),
      withoutWatchdog(either(file.get("watchdog", "mode"), dynamic.get("watchdog", "mode"))),
    ),
  };
  return said(service, store);
}

/**
 * Infers the database hosts from the files: their own addresses, the partners of Patroni's built-in Raft, or single
 * hosts allowed to replicate.
 */
function hostsOf(peers: readonly Tree[], dcs: Dcs | undefined): Value<string>[] {
  const own = peers.map((tree) =>
    either(tree.get("postgresql", "connect_address"), tree.get("restapi", "connect_address")),
  );
  const replicating = peers
    .flatMap((tree) => [tree.get("bootstrap"), tree.get("postgresql"), tree.get("bootstrap", "dcs", "postgresql")])
    .flatMap((block) => block.get("pg_hba").items)
    .map(({ text = "", at }) => ({
      at,
      text: /^host\w*\s+replication\s+\S+\s+((?:\d+\.){3}[1-9]\d*)\/\d+\s/.exec(text)?.[1],
    }));
  const ways = {
    "members of its Raft": dcs?.isBuiltIn ? dcs.hosts.map((text) => ({ text, at: dcs.at })) : [],
    "hosts that pg_hba lets replicate": replicating,
    "nodes whose files are given": own,
  };
  return Object.entries(ways)
    .map(([why, named]) => {
      const hosts = named.map(({ text = "", at }) => ({ value: hostOf(text), why, at }));
      return hosts.filter(({ value }, i) => !isLocal(value) && hosts.findIndex((one) => one.value === value) === i);
    })
    .reduce((most, hosts) => (hosts.length > most.length ? hosts : most));
}

/** Infers the node count. No Patroni file lists the nodes, which find each other through the DCS. */
function nodesOf(hosts: readonly Value<string>[], peers: readonly Tree[], dcs: Dcs | undefined): Value<number> {
  const asMany = (nodes: number, why: string) => assumed(nodes, `${nodes} nodes, ${why} (--nodes)`);
  if (hosts.length > 1) return asMany(hosts.length, `as many as ${hosts[0]!.why}`);
  const names = new Set(peers.map((tree) => tree.get("name").text));
  if (names.size > 1) return asMany(names.size, "as many as files are given");
  const isOnThem = dcs?.hosts.some((host) => host === hosts[0]?.value);
  if (dcs && isOnThem && dcs.hosts.length > 1) return asMany(dcs.hosts.length, `one on each host of ${dcs.name}`);
  return asMany(2, "as Patroni's files do not count them");
}

function leaveOut(file: Tree, dynamic: Tree, isSync: boolean, notes: Notes): void {
  const isOn = (tree: Tree) => notes.flag(tree)?.value === true && tree;
  const things = [
    [
      !isSync && either(dynamic.get("maximum_lag_on_failover"), file.get("postgresql", "maximum_lag_on_failover")),
      "counts bytes, and the file has no write rate; as a time it is replication.maxLag",
    ],
    [
      either(dynamic.get("primary_start_timeout"), dynamic.get("master_start_timeout")),
      "a crashed PostgreSQL is taken to start again within it",
    ],
    [isOn(dynamic.get("failsafe_mode")), "the primary goes on without the store while it reaches all members"],
    [isOn(file.get("tags", "nofailover")), "this node never takes over; count only those that do (--nodes)"],
    [dynamic.get("standby_cluster"), "it follows another cluster, which is not in the file"],
  ] as const;
  for (const [tree, why] of things) if (tree !== false && tree.exists) notes.leaveOut(tree.at, `${tree.key}: ${why}`);
}

const strictPair = (strict: Tree, notes: Notes): Finding | false =>
  notes.flag(strict)?.value === true && {
    code: "strict-without-spare",
    severity: "warning",
    at: strict.at,
    text: "with synchronous_mode_strict and two nodes, nothing is written while either of them is away",
    change: "add a third node",
    // A write needs two nodes, like a majority of two or three.
    effect: {
      of: "downtime",
      given: { design: "majorityDecides", fields: { replication: undefined } },
      mended: { fields: { nodes: 3 } },
    },
  };

const DYNAMIC = ["ttl", "loop_wait", "retry_timeout", "synchronous_mode", "maximum_lag_on_failover"];

/**
 * Reports dynamic settings outside `bootstrap.dcs`. Files without `bootstrap` predate 1.0, when these were at the top
 * level.
 */
function misplaced(file: Tree): Finding[] {
  const blocks = file.get("bootstrap").exists
    ? [file, file.get("bootstrap"), file.get("dcs"), file.get("bootstrap", "dcs", "postgresql")]
    : [];
  const stray = blocks.flatMap(({ entries }) => entries).filter(({ key }) => DYNAMIC.includes(key));
  return stray.map(({ key, at }) => ({
    code: "setting-ignored",
    severity: "warning",
    at,
    text: `${key} does nothing here: Patroni takes it from the store`,
    change: "move it below bootstrap.dcs; in a cluster that runs, use patronictl edit-config",
  }));
}

const withoutWatchdog = ({ text = "", at }: Tree): Finding | false =>
  /^(off|false|no|disabled?)$/i.test(text) && {
    code: "no-watchdog",
    severity: "note",
    at,
    text: "without a watchdog, a primary whose Patroni is killed or hangs goes on writing beside the new one",
    change: "mode: required",
  };

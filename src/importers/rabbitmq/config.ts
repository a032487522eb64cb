import { said } from "../../input/format/said.js";
import {
  countLines,
  type Entry,
  entriesOf,
  hostOf,
  linesOf,
  requireRendered,
  type Source,
} from "../../input/source/source.js";
import type { Format } from "../description/format.js";
import { type Notes, timeOf } from "../description/notes.js";
import { assumed, type Finding, type Service, type Value } from "../description/service.js";
import { ensemble, ignoredQuorum } from "../description/voters.js";

const IN_ERLANG = /\{\s*rabbit\s*,\s*\[/;
const OWN =
  /^[ \t]*(cluster_formation\.|cluster_partition_handling|listeners\.(tcp|ssl)|loopback_users|auth_backends|default_vhost|management\.(tcp|ssl|listener)|default_queue_type|vm_memory_high_watermark)[\w. \t]*=/m;

export const rabbitmqConfig: Format = {
  name: "RabbitMQ",
  files: "`rabbitmq.conf`, `rabbitmq.config` and `advanced.config` in Erlang terms",
  reads: "nodes, partition handling, the default queue type, the failure detector's interval",
  recognises: ({ text }) => OWN.test(text) || IN_ERLANG.test(text),
  read(sources, notes) {
    const entries = sources.flatMap((source) =>
      IN_ERLANG.test(source.text) ? termsIn(source) : entriesOf(linesOf(source)),
    );
    return [clusterIn(new Map(entries.map((one) => [one.key, one])), sources[0]!, notes)];
  },
};

const NODES = "cluster_formation.classic_config.nodes.";
const POLL = "raft.adaptive_failure_detector.poll_interval";

/** Parses the few relevant Erlang terms, under the key names used since RabbitMQ 3.7. */
function termsIn(source: Source): Entry[] {
  requireRendered(source);
  const text = source.text.replace(/%.*/g, "");
  const terms =
    /\{\s*(cluster_nodes|cluster_partition_handling|net_ticktime|poll_interval)\s*,[\s{]*(\[[^\]{}]*\]|[\w$‹›]+)/g;
  const findLine = countLines(text);
  return [...text.matchAll(terms)].flatMap(({ 1: key, 2: value, index }) => {
    const at = { file: source.file, line: findLine(index) };
    if (key !== "cluster_nodes") return { key: key === "poll_interval" ? POLL : key!, text: value, at };
    return (value!.match(/[^\s,'[\]]+/g) ?? []).map((node, i) => ({ key: `${NODES}${i + 1}`, text: node, at }));
  });
}

function clusterIn(entries: ReadonlyMap<string, Entry>, { file }: Source, notes: Notes): Service {
  const listed = [...entries.values()].filter(({ key }) => key.startsWith(NODES));
  const handling = entries.get("cluster_partition_handling");
  const clustered =
    listed[0] ?? [...entries.values()].find(({ key }) => key.startsWith("cluster_formation.")) ?? handling;
  const at = clustered?.at ?? { file, line: 1 };
  const hosts = [...new Set(listed.map(({ text = "" }) => text))].map(hostOf);
  const nodes: Value<number> =
    hosts.length > 1
      ? { value: hosts.length, why: "nodes that are listed", at }
      : (notes.count(entries.get("cluster_formation.target_cluster_size_hint"), 1) ??
        (clustered
          ? assumed(3, "3 nodes, as the file does not list them (--nodes)")
          : assumed(1, "one node, as the file speaks of no cluster (--nodes)")));
  const size = notes.count(entries.get("quorum_queue.initial_cluster_size"), 1)?.value ?? 3;
  const voters =
    nodes.value > size ? { value: size, why: `members of a quorum queue, on ${nodes.value} nodes`, at } : nodes;
  if (entries.get("default_queue_type")?.text !== "quorum")
    notes.leaveOut(
      at,
      "classic queues, the default here, which are away with their node: the figures are those of a quorum queue",
    );
  const tick = entries.get("net_ticktime");
  if (tick) notes.leaveOut(tick.at, "net_ticktime: quorum queues find a lost node by a detector of their own");
  const way = /^(autoheal|pause_minority|pause_if_all_down)$/.exec(handling?.text ?? "")?.[0] ?? "ignore";
  if (handling && handling.text !== way)
    notes.refuse(handling, "ignore, autoheal, pause_minority or pause_if_all_down");
  return ensemble({
    name: entries.get("cluster_name")?.text ?? "rabbitmq",
    at,
    summary: `RabbitMQ${voters === nodes ? "" : ` of ${nodes.value} nodes`}, partitions: ${way}, a quorum queue`,
    voters,
    hosts: hosts.length === voters.value ? hosts : [],
    platform: "rabbitmq",
    settings: { members: voters, pollInterval: notes.time(entries.get(POLL), "ms") ?? timeOf(POLL, 5000, "ms") },
    timeout: "pollInterval",
    findings: said<Finding>(
      voters.value > 1 &&
        !way.startsWith("pause") && {
          code: "quorum-ignored",
          severity: "warning",
          at: handling?.at ?? at,
          text: `with ${way} and Mnesia, both sides of a partition go on, and what one of them took outside quorum queues is lost when they join`,
          change: "cluster_partition_handling = pause_minority, on three nodes or more",
          effect: ignoredQuorum(voters.value),
        },
    ),
  });
}

import { counted, said } from "../../input/format/said.js";
import { type Entry, entriesOf, hostOf, linesOf } from "../../input/source/source.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import { type Notes, timeOf } from "../description/notes.js";
import { assumed, doesNotStart, type Service } from "../description/service.js";
import { ensemble } from "../description/voters.js";

export const zookeeperConfig: Format = {
  name: "ZooKeeper",
  files: "`zoo.cfg`, its dynamic file, Kafka's `zookeeper.properties`",
  reads: "voting servers, tickTime, syncLimit",
  recognises: ({ text }) => /^[ \t]*(tickTime|syncLimit|clientPort|server\.\d+)[ \t]*=/m.test(text),
  read(sources, notes) {
    const files = sources.map((source) => entriesOf(linesOf(source))).filter((entries) => entries.length > 0);
    const dynamic = files.filter((entries) =>
      entries.every(({ key }) => /^(server\.|group\.|weight\.|version$)/.test(key)),
    );
    const others = files.filter((entries) => !dynamic.includes(entries));
    if (others.length === 0) return dynamic.map((entries) => ensembleIn(entries, false, notes));
    return others.map((entries) => ensembleIn([...entries, ...dynamic.flat()], true, notes));
  },
};

function ensembleIn(all: readonly Entry[], isWhole: boolean, notes: Notes): Service {
  const entries = new Map(all.map((entry) => [entry.key, entry]));
  const listed = [...entries.values()].filter(({ key }) => /^server\./.test(key));
  const voting = listed.filter(
    ({ key, text = "" }) => !/:observer/i.test(text) && entries.get(key.replace("server", "weight"))?.text !== "0",
  );
  const { at } = voting[0] ?? all[0]!;
  const servers =
    listed.length === 0 && entries.has("dynamicConfigFile")
      ? assumed(3, "3 servers, as the dynamicConfigFile that lists them is not given")
      : { value: Math.max(1, voting.length), why: "servers that vote", at };
  const group = all.find(({ key }) => /^(group|weight)\./.test(key));
  if (group) notes.leaveOut(group.at, "groups and weights: a plain majority of the servers is taken");
  // The default is ZooKeeperServer.DEFAULT_TICK_TIME. The common 2000 comes from the sample file.
  const tickTime = notes.time(entries.get("tickTime"), "ms") ?? timeOf("tickTime", 3000, "ms");
  const missing = Object.entries({ initLimit: 10, syncLimit: 5 }).filter(
    ([key]) => isWhole && servers.value > 1 && !entries.has(key),
  );
  const observers = listed.length - voting.length;
  return ensemble({
    name: "zookeeper",
    at,
    summary: said(
      `ZooKeeper, tick ${formatDuration(tickTime.value)}`,
      observers > 0 && `${counted(observers, "observer")} aside`,
    ).join(", "),
    voters: servers,
    hosts: voting.map(({ text = "" }) => hostOf(text)),
    platform: "zookeeper",
    settings: { servers, tickTime, syncLimit: notes.count(entries.get("syncLimit"), 1) },
    timeout: "tickTime",
    findings: missing.map(([key, usual]) =>
      doesNotStart(at, `an ensemble does not start without ${key}`, `${key}=${usual}`),
    ),
  });
}

import {
  extractHost,
  type LocatedConfigEntry,
  parseKeyValueLines,
  splitConfigLines,
} from "../../../input/configFiles/configFileText.js";
import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { createAssumedValue, type ImportedService, withSummary } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { daemonRejectsConfigFinding } from "../../rules/findings.js";
import { buildImportedQuorumService } from "../shared/quorumService.js";

export const zookeeperImporter: ConfigFileImporter = {
  name: "ZooKeeper",
  files: "`zoo.cfg`, its dynamic file, Kafka's `zookeeper.properties`",
  extracts: "voting servers, tickTime, syncLimit",
  recognizes: ({ text }) => /^[ \t]*(tickTime|syncLimit|clientPort|server\.\d+)[ \t]*=/m.test(text),
  parse(sources, notes) {
    const files = sources
      .map((source) => parseKeyValueLines(splitConfigLines(source)))
      .filter((entries) => entries.length > 0);
    const dynamic = files.filter((entries) =>
      entries.every(({ key }) => /^(server\.|group\.|weight\.|version$)/.test(key)),
    );
    const others = files.filter((entries) => !dynamic.includes(entries));
    if (others.length === 0) return dynamic.map((entries) => buildService(entries, false, notes));
    return others.map((entries) => buildService([...entries, ...dynamic.flat()], true, notes));
  },
};

function buildService(
  all: readonly LocatedConfigEntry[],
  isFullConfig: boolean,
  notes: ImportDiagnostics,
): ImportedService {
  const entries = new Map(all.map((entry) => [entry.key, entry]));
  const listed = [...entries.values()].filter(({ key }) => /^server\./.test(key));
  const voting = listed.filter(
    ({ key, text = "" }) => !/:observer/i.test(text) && entries.get(key.replace("server", "weight"))?.text !== "0",
  );
  const { at } = voting[0] ?? all[0]!;
  const servers =
    listed.length === 0 && entries.has("dynamicConfigFile")
      ? createAssumedValue(3, "3 servers, because the dynamicConfigFile that lists them was not passed")
      : { value: Math.max(1, voting.length), origin: "voting servers", at };
  const group = all.find(({ key }) => /^(group|weight)\./.test(key));
  if (group) notes.omit(group.at, "Server groups and weights. The model uses a simple majority.");
  // The default is ZooKeeperServer.DEFAULT_TICK_TIME. The common 2000 comes from the sample file.
  const tickTime = notes.createTimeReader(entries, "ms")("tickTime", 3000);
  const missing = Object.entries({ initLimit: 10, syncLimit: 5 }).filter(
    ([key]) => isFullConfig && servers.value > 1 && !entries.has(key),
  );
  const observers = listed.length - voting.length;
  const uncounted = observers > 0 ? `, ${formatCountWithNoun(observers, "observer")} not counted` : "";
  return buildImportedQuorumService({
    name: "zookeeper",
    at,
    ...withSummary((current) => `ZooKeeper, tickTime ${formatDuration(current(tickTime))}${uncounted}`),
    voters: servers,
    hosts: voting.map(({ text = "" }) => extractHost(text)),
    platform: "zookeeper",
    settings: { servers, tickTime, syncLimit: notes.parseCount(entries.get("syncLimit"), 1) },
    timeout: "tickTime",
    findings: missing.map(([key, typical]) =>
      daemonRejectsConfigFinding(
        at,
        `A ZooKeeper ensemble does not start without ${key}.`,
        `Add \`${key}=${typical}\`.`,
      ),
    ),
  });
}

import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments } from "../../../input/configFiles/yamlConfigTree.js";
import { formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { sumBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import { undefinedIfThrows } from "../../../kernel/undefinedIfThrows.js";

export const CHECK_RENDERED_CONFIG =
  "Check the config files that Ansible writes to the hosts, as in `hasim check haproxy.cfg keepalived.conf`";

const INI_GROUP = /^\[([\w.-]+)(:vars|:children)?\][ \t]*$/m;
const INVENTORY_PATH = /(?:^|[/\\])(?:hosts|inventory)(?:\.ini)?$|inventor(?:y|ies)[/\\][^\n]{0,200}\.ini$/;

const isIniInventory = ({ file, text }: ImportedTextFile): boolean =>
  INI_GROUP.test(text) &&
  (INVENTORY_PATH.test(file) || /^\[[\w.-]+:(?:vars|children)\]|^[\w.-]+[ \t]+ansible_\w+=/m.test(text));

export const isAnsibleInventory = (source: ImportedTextFile): boolean =>
  isIniInventory(source) ||
  (/^ +(?:hosts|children) *:[ \t]*$/m.test(source.text) &&
    (/^all *:/m.test(source.text) || /^ +ansible_host *:/m.test(source.text)) &&
    !/^(?:- |apiVersion)/m.test(source.text));

/** Whether a file is a list of plays, or a role's list of tasks. */
export const isAnsiblePlaybook = ({ file, text }: ImportedTextFile): boolean =>
  /^- /m.test(text) &&
  !/^[\w"']/m.test(text) &&
  (/^[- ] (?:hosts|import_playbook|ansible\.builtin\.\w+) *:/m.test(text) ||
    /(?:^|[/\\])(?:tasks|handlers)[/\\][^/\\]+\.ya?ml$/.test(file));

/** The clusters that the name of a group suggests, with the flags that describe each. */
const DESIGN_BY_GROUP: readonly (readonly [group: RegExp, what: string, flags: string])[] = [
  [/patroni|postgres/, "Patroni", "--arch active-passive --platform patroni"],
  [/etcd|(?:rke2|k3s)[-_]?server|control[-_]?plane|kube[-_]?master/, "etcd", "--arch quorum --platform etcd"],
  [/galera/, "Galera", "--arch quorum --platform galera"],
  [/zookeeper/, "ZooKeeper", "--arch quorum --platform zookeeper"],
];

/** Says how many hosts an inventory has, and how to estimate the cluster that its groups suggest. */
export function adviseOnAnsibleInventory(source: ImportedTextFile): string {
  const groups = isIniInventory(source) ? parseIniGroups(source.text) : parseYamlGroups(source);
  const total = countHosts([...groups.values()].flatMap((hosts) => [...hosts]));
  const clusters = DESIGN_BY_GROUP.flatMap(([pattern, what, flags]) => {
    const nodes = countHosts([...groups].flatMap(([name, hosts]) => (pattern.test(name) ? [...hosts] : [])));
    return nodes > 2 ? [`, or estimate ${what} on ${nodes} hosts with \`hasim run ${flags} --nodes ${nodes}\``] : [];
  });
  const hosts = total > 0 ? `its ${formatCountWithNoun(total, "host")}` : "the hosts";
  return `${CHECK_RENDERED_CONFIG.replace("the hosts", hosts)}${clusters[0] ?? ""}.`;
}

/** Counts distinct hosts. A pattern such as `web[01:04]` stands for several. */
const countHosts = (patterns: readonly string[]): number =>
  sumBy([...new Set(patterns)], (pattern) => {
    const [, first = 0, last = 0] = /\[(\d{1,4}):(\d{1,4})\]/.exec(pattern) ?? [];
    return Math.max(1, Number(last) - Number(first) + 1);
  });

function parseIniGroups(text: string): Map<string, Set<string>> {
  const groups = new Map([["ungrouped", new Set<string>()]]);
  let hosts = groups.get("ungrouped");
  for (const line of text.split("\n").map((line) => line.trim())) {
    const [, group, suffix] = INI_GROUP.exec(line) ?? [];
    if (group) hosts = suffix ? undefined : getOrCompute(groups, group, () => new Set());
    else if (/^\w/.test(line)) hosts?.add(line.split(/\s/, 1)[0]!);
  }
  return groups;
}

/** Aliases can make a small file describe a vast tree. */
const MAX_INVENTORY_GROUPS = 1000;

function parseYamlGroups(source: ImportedTextFile): Map<string, Set<string>> {
  const groups = new Map<string, Set<string>>();
  const queue = [...(undefinedIfThrows(() => parseYamlConfigDocuments(source))?.[0]?.entries ?? [])];
  for (const group of queue) {
    const hosts = getOrCompute(groups, group.key, () => new Set());
    for (const { key } of group.get("hosts").entries) hosts.add(key);
    queue.push(...group.get("children").entries.slice(0, Math.max(0, MAX_INVENTORY_GROUPS - queue.length)));
  }
  return groups;
}

import { said } from "../../input/format/said.js";
import { Block } from "../../input/source/block.js";
import { linesOf, type Source, Unreadable } from "../../input/source/source.js";
import { formatDuration } from "../../input/units/duration.js";
import { findDuplicate } from "../description/lists.js";
import { type Notes, timeOf } from "../description/notes.js";
import type { Fields, Finding, Value } from "../description/service.js";

/** A parsed corosync.conf. */
export interface Ring {
  readonly file: Block;
  readonly version: 1 | 2 | 3;
  /** Lines that are neither a value nor the start or end of a section. */
  readonly stray: readonly Block[];
}

export const isCorosyncConf = ({ text }: Source): boolean => /^[ \t]*(totem|nodelist|quorum)[ \t]*\{/m.test(text);

/**
 * Parses a corosync.conf.
 * @throws UnreadableFileError
 */
export function ringIn(source: Source): Ring {
  const lines = linesOf(source);
  const file = new Block("", lines[0]?.at ?? { file: source.file, line: 1 });
  const open = [file];
  const stray: Block[] = [];
  for (const { text, at } of lines) {
    const around = open.at(-1)!;
    const [, key = "", sign, value = ""] = /^([\w.-]+)\s*([:{])\s*(.*)$/.exec(text) ?? [];
    if (sign === ":") around.add(key, at, ...value.split(/\s+/, 32));
    else if (sign === "{" && value) throw new Unreadable(at, "Corosync reads nothing after {: begin a new line there");
    else if (sign === "{") open.push(around.add(key, at));
    else if (!text.startsWith("}")) stray.push(new Block("", at));
    else if (open.pop() === file) throw new Unreadable(at, "this } closes no section");
  }
  if (open.length > 1) throw new Unreadable(open.at(-1)!.at, "this section has no }; is the file cut off?");
  return { file, version: versionOf(file), stray };
}

/**
 * Infers the Corosync version from settings that only one version supports or requires. No file states it: `version: 2`
 * is the protocol version.
 */
function versionOf(file: Block): Ring["version"] {
  const totem = (key: string) => file.get("totem", key)?.text ?? "";
  const settings = [...file.all("totem"), ...file.all("totem", "interface")].flatMap(({ inside }) => inside);
  if (totem("transport") === "knet" || file.get("system") || settings.some(({ key }) => /^(knet_|link)/.test(key)))
    return 3;
  const nodes = file.all("nodelist", "node");
  if (nodes.length === 0) return file.get("quorum") || totem("crypto_cipher") ? 2 : 1;
  const isUdp = totem("transport").startsWith("udp");
  const encrypts = /^(on|aes|3des)/.test(totem("crypto_cipher") || totem("secauth"));
  const isUnnamed = nodes.some((node) => !node.get("name"));
  const hasOldKeys = totem("secauth") || file.get("totem", "interface", "bindnetaddr");
  return (isUdp && encrypts) || totem("rrp_mode") || (isUnnamed && hasOldKeys) ? 2 : 3;
}

/** Lists the nodes of the nodelist or, in files that predate it, the members of the first interface. */
function membersOf({ file }: Ring): Block[] {
  const listed = file.all("nodelist", "node");
  return listed.length > 0 ? listed : (file.all("totem", "interface")[0]?.all("member") ?? []);
}

export const hostsOf = (ring: Ring): string[] =>
  membersOf(ring)
    .flatMap(({ inside }) => inside.filter(({ key }) => /^name$|addr$/.test(key)))
    .map(({ text }) => text.toLowerCase());

/** Returns the number of nodes, or undefined if they find each other by multicast and `expected_votes` is not set. */
export function nodesOf(ring: Ring, notes: Notes): Value<number> | undefined {
  const members = membersOf(ring);
  if (members[0]) return { value: members.length, why: `${members[0].key} sections`, at: members[0].at };
  const expected = notes.count(ring.file.get("quorum", "expected_votes"), 1);
  const ofDevice = notes.count(ring.file.get("quorum", "device", "votes"))?.value ?? 0;
  return expected && { ...expected, value: Math.max(1, expected.value - ofDevice) };
}

/**
 * Returns the platform's totem settings and a short summary. The default token became 3 s in Corosync 3.1; a value of 0
 * selects the default.
 */
export function timesOf({ file, version }: Ring, nodes: Value<number>, notes: Notes): { ring: Fields; told: string } {
  const unlessZero = (given?: Value<number>) => (given?.value ? given : undefined);
  const time = (key: string) => notes.time(file.get("totem", key), "ms");
  const token = unlessZero(time("token")) ?? timeOf("token", version === 3 ? 3000 : 1000, "ms");
  const isUnlisted = version === 1 || (file.get("totem") && !file.get("nodelist"));
  const coefficient = isUnlisted ? undefined : (time("token_coefficient") ?? timeOf("token_coefficient", 650, "ms"));
  const inForce = token.value + Math.max(0, nodes.value - 2) * (coefficient?.value ?? 0);
  return {
    ring: {
      nodes,
      token,
      tokenCoefficient: coefficient ?? { value: "0s", why: "it counts only with a nodelist" },
      retransmits: unlessZero(notes.count(file.get("totem", "token_retransmits_before_loss_const"))),
      join: unlessZero(time("join")),
      consensus: unlessZero(time("consensus")),
    },
    told: `token ${formatDuration(inForce)}${token.at ? "" : ` (default of ${version === 3 ? "3.1" : `${version}.x`})`}`,
  };
}

export function ringFindings(ring: Ring, nodes: number): Finding[] {
  const { file, version, stray } = ring;
  const totem = file.get("totem");
  const hasLinks = file.all("totem", "interface").length > 1 || file.get("nodelist", "node", "ring1_addr");
  const identities = ["nodeid", "ring0_addr"].flatMap((key) => file.all("nodelist", "node", key));
  const twice = findDuplicate(identities, ({ key, text }) => `${key} ${text}`);
  return said<Finding>(
    stray[0] && {
      code: version === 3 ? "does-not-start" : "setting-ignored",
      severity: version === 3 ? "error" : "note",
      at: stray[0].at,
      text: "this line is no key: value and no section; Corosync 3 refuses it, older ones pass over it",
      change: "add the colon, or make it a comment",
    },
    twice && {
      code: "node-twice",
      severity: "error",
      at: twice.at,
      text: `two nodes have this ${twice.key}: only one of them can be in the ring`,
      change: `give each its own ${twice.key}`,
    },
    totem &&
      nodes > 1 &&
      !hasLinks && {
        code: "single-link",
        severity: "note",
        at: totem.at,
        text: "the ring has one link: unless that is a bond over two switches, one switch parts all nodes",
        change: `add ${version === 3 ? "a ring1_addr to each node" : "a second ring with rrp_mode: passive"}, on another network`,
      },
  );
}

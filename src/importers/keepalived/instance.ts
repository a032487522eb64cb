import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { isPlaceholder } from "../../input/source/source.js";
import { type Notes, timeOf } from "../description/notes.js";
import { doesNotStart, type Finding, type Value } from "../description/service.js";

import { GLUED } from "./blocks.js";

/** A vrrp_instance on one node. Sources: keepalived.conf(5), vrrp.c (vrrp_complete_instance). */
export interface Instance {
  readonly file: Block;
  readonly block: Block;
  readonly addresses: readonly string[];
  /**
   * Undefined if it is a template placeholder. That is tolerated because priority affects timing by less than one
   * advertisement interval.
   */
  readonly priority: Value<number> | undefined;
  readonly advert: Value<number>;
  readonly version: Value<number> | undefined;
  readonly missed: Value<number> | undefined;
  readonly startsAsMaster: boolean;
  /** Whether it takes the address from a live master with a lower priority. */
  readonly preempts: boolean;
}

/** Lists the first word of each line in the blocks with this name. */
export const listIn = (block: Block, name: string): string[] =>
  block.all(name).flatMap(({ inside }) => inside.map(({ key }) => key));

const isPriority = (count: number): boolean => count >= 1 && count <= 255;

export function instanceOf(block: Block, file: Block, notes: Notes): Instance {
  const count = (key: string) => notes.count(block.get(key) ?? file.get("global_defs", `vrrp_${key}`), 1);
  const addresses = listIn(block, "virtual_ipaddress").map((address) => address.split("/")[0]!);
  const isOpen = isPlaceholder(block.get("priority")?.text ?? "");
  const given = isOpen ? undefined : notes.count(block.get("priority"));
  const priority = given && isPriority(given.value) ? given : { value: 100, why: "priority: its default" };
  const startsAsMaster = block.get("state")?.text === "MASTER";
  return {
    file,
    block,
    addresses,
    priority: isOpen ? undefined : priority,
    advert: notes.time(block.get("advert_int"), "s") ?? timeOf("advert_int", 1, "s"),
    version: /:.*:/.test(addresses[0] ?? "") ? { value: 3, why: "IPv6 needs it" } : count("version"),
    missed: count("down_timer_adverts"),
    startsAsMaster,
    preempts: startsAsMaster || !block.get("nopreempt"),
  };
}

/** Reports lines that keepalived rejects or ignores. */
export function instanceFindings({ file, block, startsAsMaster }: Instance): Finding[] {
  const ignored = (
    { at }: Block,
    text: string,
    change: string,
    severity: Finding["severity"] = "warning",
  ): Finding => ({
    code: "setting-ignored",
    severity,
    at,
    text,
    change,
  });
  const filled = (key: string) => block.all(key).findLast(({ text }) => !isPlaceholder(text));
  const [state, priority, patient] = [filled("state"), filled("priority"), block.any("nopreempt", "preempt_delay")];
  const strict = block.get("strict_mode") ?? file.get("global_defs", "vrrp_strict");
  return said(
    block
      .all(GLUED)
      .map((line) =>
        ignored(
          line,
          `without a blank before { keepalived does not know ${line.text}; the figures are as if it did`,
          `${line.text} {`,
          "error",
        ),
      ),
    state &&
      !/^(MASTER|BACKUP)$/.test(state.text) &&
      ignored(
        state,
        "keepalived knows the states MASTER and BACKUP, and takes any other as BACKUP",
        "state BACKUP",
        "note",
      ),
    priority &&
      !isPriority(Number(priority.text)) &&
      ignored(priority, "a priority outside 1 to 255 is taken as 100", "write one from 1 to 254"),
    startsAsMaster &&
      patient &&
      patient.text !== "0" &&
      ignored(
        patient,
        `${patient.key} does nothing with state MASTER: the node takes the address back at once`,
        "state BACKUP",
      ),
    !block.any("virtual_router_id", "include") &&
      doesNotStart(block.at, `${block.text} has no virtual_router_id`, "add one, the same on all its nodes"),
    strict &&
      !/^(off|false|no)$/.test(strict.text) &&
      listIn(block, "unicast_peer").length > 0 &&
      doesNotStart(
        strict.at,
        "unicast peers are refused in strict mode, where the interface can multicast",
        `remove ${strict.key}`,
      ),
  );
}

/**
 * Reports mismatches that make the peers of one address drop each other's advertisements. Only 8 characters of a
 * password count, and none is stored.
 */
export function deafPeers([first, ...others]: readonly [Instance, ...Instance[]]): Finding[] {
  const sent = ({ file, block, version, advert }: Instance) => ({
    virtual_router_id: block.get("virtual_router_id")?.text,
    version: version?.value ?? 2,
    ...(version?.value !== 3 && {
      advert_int: Math.max(1, Math.round(advert.value)),
      authentication: file.get("global_defs", "vrrp_strict")
        ? undefined
        : block.get("authentication", "auth_pass")?.text.slice(0, 8),
    }),
  });
  const expected = new Map(Object.entries(sent(first)));
  return others.flatMap((other) =>
    Object.entries(sent(other))
      .filter(([key, value]) => expected.has(key) && expected.get(key) !== value)
      .map(
        ([key]): Finding => ({
          code: "two-masters",
          severity: "error",
          at: (other.block.get(key) ?? other.block).at,
          text: `${key} is not as in ${first.block.at.file}: the nodes drop each other's advertisements, and both hold the address`,
          change: `write the same ${key} on all nodes`,
        }),
      ),
  );
}

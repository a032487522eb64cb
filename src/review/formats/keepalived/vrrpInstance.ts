import { isTemplatePlaceholder } from "../../../input/configFiles/configFileText.js";
import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ConfigFinding, ImportedValueWithOrigin } from "../../model/importedService.js";
import { createFinding, daemonRejectsConfigFinding } from "../../rules/findings.js";

import { MISSING_SPACE_BEFORE_BRACE_KEY } from "./parseBlocks.js";

/** A vrrp_instance on one node. Sources: keepalived.conf(5), vrrp.c (vrrp_complete_instance). */
export interface VrrpInstance {
  readonly file: ConfigFileDirective;
  readonly block: ConfigFileDirective;
  readonly addresses: readonly string[];
  /**
   * Undefined if it is a template placeholder. That is tolerated because priority affects timing by less than one
   * advertisement interval.
   */
  readonly priority: ImportedValueWithOrigin<number> | undefined;
  readonly advert: ImportedValueWithOrigin<number>;
  readonly version: ImportedValueWithOrigin<number> | undefined;
  readonly missed: ImportedValueWithOrigin<number> | undefined;
  readonly startsAsMaster: boolean;
  /** Whether it takes the address from a live master with a lower priority. */
  readonly preempts: boolean;
}

/** Lists the first word of each line in the blocks with this name. */
export const listKeepalivedBlockEntries = (block: ConfigFileDirective, name: string): string[] =>
  block.findAll(name).flatMap(({ children }) => children.map(({ key }) => key));

const isPriority = (count: number): boolean => count >= 1 && count <= 255;

export function parseVrrpInstance(
  block: ConfigFileDirective,
  file: ConfigFileDirective,
  notes: ImportDiagnostics,
): VrrpInstance {
  const count = (key: string) => notes.parseCount(block.get(key) ?? file.get("global_defs", `vrrp_${key}`), 1);
  const addresses = listKeepalivedBlockEntries(block, "virtual_ipaddress").map((address) => address.split("/")[0]!);
  const isPlaceholder = isTemplatePlaceholder(block.get("priority")?.text ?? "");
  const stated = isPlaceholder ? undefined : notes.parseCount(block.get("priority"));
  const priority = stated && isPriority(stated.value) ? stated : { value: 100, origin: "default for priority" };
  const startsAsMaster = block.get("state")?.text === "MASTER";
  return {
    file,
    block,
    addresses,
    priority: isPlaceholder ? undefined : priority,
    advert: notes.createTimeReader(block, "s")("advert_int", 1),
    version: /:.*:/.test(addresses[0] ?? "") ? { value: 3, origin: "IPv6 requires VRRP version 3" } : count("version"),
    missed: count("down_timer_adverts"),
    startsAsMaster,
    preempts: startsAsMaster || !block.get("nopreempt"),
  };
}

/** Reports lines that keepalived rejects or ignores. */
export function listVrrpInstanceFindings({ file, block, startsAsMaster }: VrrpInstance): ConfigFinding[] {
  const ignored = (
    { at }: ConfigFileDirective,
    text: string,
    change: string,
    severity: ConfigFinding["severity"] = "warning",
  ): ConfigFinding => createFinding("setting-ignored", { severity, at, text, change });
  const findLiteral = (key: string) => block.findAll(key).findLast(({ text }) => !isTemplatePlaceholder(text));
  const state = findLiteral("state");
  const priority = findLiteral("priority");
  const preemptOption = block.findAny("nopreempt", "preempt_delay");
  const strict = block.get("strict_mode") ?? file.get("global_defs", "vrrp_strict");
  return flattenAndDropFalsy(
    block
      .findAll(MISSING_SPACE_BEFORE_BRACE_KEY)
      .map((line) =>
        ignored(
          line,
          `keepalived does not recognize ${line.text} without a space before the "{". The estimates assume that it does.`,
          `Write \`${line.text} {\`.`,
          "error",
        ),
      ),
    state &&
      !/^(MASTER|BACKUP)$/.test(state.text) &&
      ignored(
        state,
        "state must be MASTER or BACKUP. keepalived treats any other value as BACKUP.",
        "Set `state BACKUP`.",
        "note",
      ),
    priority &&
      !isPriority(Number(priority.text)) &&
      ignored(priority, "keepalived replaces a priority outside 1 to 255 with 100.", "Set a priority from 1 to 254."),
    startsAsMaster &&
      preemptOption &&
      preemptOption.text !== "0" &&
      ignored(
        preemptOption,
        `${preemptOption.key} has no effect with state MASTER. The node takes the virtual IP back as soon as it recovers.`,
        "Set `state BACKUP`.",
      ),
    !block.findAny("virtual_router_id", "include") &&
      daemonRejectsConfigFinding(
        block.at,
        `${block.text} has no virtual_router_id.`,
        "Add a `virtual_router_id`, with the same value on all nodes.",
      ),
    strict &&
      !/^(off|false|no)$/.test(strict.text) &&
      listKeepalivedBlockEntries(block, "unicast_peer").length > 0 &&
      daemonRejectsConfigFinding(
        strict.at,
        "In strict mode, keepalived rejects unicast peers if the interface supports multicast.",
        `Remove \`${strict.key}\`.`,
      ),
  );
}

/**
 * Reports mismatches that make the peers of one address drop each other's advertisements. Only 8 characters of a
 * password count, and none is stored.
 */
export function checkVrrpPeersAgree([first, ...others]: readonly [VrrpInstance, ...VrrpInstance[]]): ConfigFinding[] {
  const sent = ({ file, block, version, advert }: VrrpInstance) => ({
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
        ([key]): ConfigFinding =>
          createFinding("two-masters", {
            at: (other.block.get(key) ?? other.block).at,
            text: `${key} differs from ${first.block.at.file}. The nodes drop each other's VRRP advertisements, so both hold the virtual IP (split brain).`,
            change: `Use the same ${key} on all nodes.`,
          }),
      ),
  );
}

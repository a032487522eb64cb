import type { ConfigFileDirective } from "../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import type { ImportDiagnostics } from "../shared/configValueReader.js";
import type { ConfigFinding, ImportedValueWithOrigin } from "../shared/importedService.js";
import { formatFirstFewNames } from "../shared/listHelpers.js";
import { isFenceDevice, type PacemakerCib, parsePacemakerInterval } from "./cib.js";

export const listCibResources = (cib: PacemakerCib): ConfigFileDirective[] =>
  cib.findAll("primitive").filter((block) => !isFenceDevice(block));

const isOn = (pair: ConfigFileDirective | undefined): boolean => /^(true|on|yes|y|1)$/i.test(pair?.text ?? "");
const isOff = (pair: ConfigFileDirective | undefined): boolean => /^(false|off|no|n|0)$/i.test(pair?.text ?? "");

/** Returns the shortest monitor interval of a resource in its active role. */
function findMonitorInterval(
  resource: ConfigFileDirective,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined {
  const monitors = resource.findAll("op").filter((op) => op.text === "monitor" && !isOff(op.get("enabled")));
  const promoted = monitors.filter((op) => /^(master|promoted)$/i.test(op.get("role")?.text ?? ""));
  return (promoted.length > 0 ? promoted : monitors)
    .flatMap((op) => parsePacemakerInterval(op.get("interval"), notes) ?? [])
    .filter(({ value }) => value > 0)
    .sort((a, b) => a.value - b.value)[0];
}

/** Returns the longest monitor interval. The resources are treated as one service, and any of them may fail. */
export const findLongestMonitorInterval = (
  cib: PacemakerCib,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined =>
  listCibResources(cib)
    .flatMap((resource) => findMonitorInterval(resource, notes) ?? [])
    .sort((a, b) => b.value - a.value)
    .map((monitor) => ({ ...monitor, origin: "interval of the slowest monitor" }))[0];

/** Lists the findings for resources, nodes and constraints, one for all that have the same weakness. */
export function listCibResourceFindings(cib: PacemakerCib, notes: ImportDiagnostics): ConfigFinding[] {
  const report = (
    blocks: readonly ConfigFileDirective[],
    code: string,
    text: string,
    change: string,
  ): ConfigFinding | undefined =>
    blocks[0] && {
      code,
      severity: "warning",
      at: blocks[0].at,
      text: `${text} Applies to: ${formatFirstFewNames(blocks.map((block) => block.text))}.`,
      change,
    };
  const resources = listCibResources(cib);
  const ignoresStop = (op: ConfigFileDirective) => op.text === "stop" && op.get("on-fail")?.text === "ignore";
  return flattenAndDropFalsy(
    report(
      resources.filter((block) => !findMonitorInterval(block, notes)),
      "no-monitor",
      "Without a recurring monitor operation, Pacemaker does not notice when a resource fails on a healthy node.",
      "Add `op monitor interval=10s`.",
    ),
    report(
      resources.filter((block) => isOff(block.get("is-managed")) || isOn(block.get("maintenance"))),
      "unmanaged",
      "Pacemaker does not restart or move an unmanaged resource.",
      "Remove `is-managed=false` or `maintenance=true` when the maintenance is done.",
    ),
    report(
      resources.filter((block) => block.findAll("op").some(ignoresStop)),
      "stop-ignored",
      "A failed stop is treated as a success, so the resource may run on two nodes at once.",
      "Remove `on-fail=ignore` from the stop operation.",
    ),
    report(
      resources.filter((block) => isOff(block.get("AUTOMATED_REGISTER"))),
      "rejoins-by-hand",
      "After a failover, there is no standby until an operator registers the old primary.",
      "Set `AUTOMATED_REGISTER=true`, unless you want to inspect the old primary's data first.",
    ),
    report(
      cib.findAll("node").filter((block) => isOn(block.get("standby")) || isOn(block.get("maintenance"))),
      "node-in-standby",
      "A node in standby or maintenance mode cannot take over resources. The estimates assume that it can.",
      "Run `pcs node unstandby` or `pcs node unmaintenance`. With crmsh, run `crm node online` or `crm node ready`.",
    ),
    report(
      cib
        .findAll("location")
        .filter(({ text }) => /^cli-(ban|prefer|standby)-/.test(text) && !/-(rule|expr)/.test(text)),
      "leftover-constraint",
      "A manual move or ban left a location constraint behind. It keeps a resource off a node, or moves it back and causes a second outage.",
      "Run `pcs resource clear` or `crm resource clear`.",
    ),
  );
}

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
      text: `${formatFirstFewNames(blocks.map((block) => block.text))}: ${text}`,
      change,
    };
  const resources = listCibResources(cib);
  const ignoresStop = (op: ConfigFileDirective) => op.text === "stop" && op.get("on-fail")?.text === "ignore";
  return flattenAndDropFalsy(
    report(
      resources.filter((block) => !findMonitorInterval(block, notes)),
      "no-monitor",
      "without a recurring monitor nobody notices a failure while the node lives",
      "add op monitor interval=10s",
    ),
    report(
      resources.filter((block) => isOff(block.get("is-managed")) || isOn(block.get("maintenance"))),
      "unmanaged",
      "what Pacemaker does not manage it neither restarts nor moves",
      "remove is-managed=false or maintenance=true when the work is done",
    ),
    report(
      resources.filter((block) => block.findAll("op").some(ignoresStop)),
      "stop-ignored",
      "a stop that fails counts as done, so that a resource may run on two nodes",
      "remove on-fail=ignore from op stop",
    ),
    report(
      resources.filter((block) => isOff(block.get("AUTOMATED_REGISTER"))),
      "rejoins-by-hand",
      "after a takeover there is no standby until a person has registered the old primary",
      "AUTOMATED_REGISTER=true, unless its data is to be looked at first",
    ),
    report(
      cib.findAll("node").filter((block) => isOn(block.get("standby")) || isOn(block.get("maintenance"))),
      "node-in-standby",
      "a node in standby or maintenance takes nothing over; the figures count on it",
      "pcs node unstandby or unmaintenance; crm node online or ready",
    ),
    report(
      cib
        .findAll("location")
        .filter(({ text }) => /^cli-(ban|prefer|standby)-/.test(text) && !/-(rule|expr)/.test(text)),
      "leftover-constraint",
      "left by a move or a ban, it keeps a resource off a node, or moves it back with a second outage",
      "pcs resource clear, or crm resource clear",
    ),
  );
}

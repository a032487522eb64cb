import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { firstFew } from "../description/lists.js";
import type { Notes } from "../description/notes.js";
import type { Finding, Value } from "../description/service.js";
import { type Cib, intervalOf, isFenceDevice } from "./cib.js";

export const resourcesOf = (cib: Cib): Block[] => cib.all("primitive").filter((one) => !isFenceDevice(one));

const isOn = (pair: Block | undefined): boolean => /^(true|on|yes|y|1)$/i.test(pair?.text ?? "");
const isOff = (pair: Block | undefined): boolean => /^(false|off|no|n|0)$/i.test(pair?.text ?? "");

/** Returns the shortest monitor interval of a resource in its active role. */
function monitorOf(resource: Block, notes: Notes): Value<number> | undefined {
  const monitors = resource.all("op").filter((op) => op.text === "monitor" && !isOff(op.get("enabled")));
  const promoted = monitors.filter((op) => /^(master|promoted)$/i.test(op.get("role")?.text ?? ""));
  return (promoted.length > 0 ? promoted : monitors)
    .flatMap((op) => intervalOf(op.get("interval"), notes) ?? [])
    .filter(({ value }) => value > 0)
    .sort((a, b) => a.value - b.value)[0];
}

/** Returns the longest monitor interval. The resources are treated as one service, and any of them may fail. */
export const slowestMonitor = (cib: Cib, notes: Notes): Value<number> | undefined =>
  resourcesOf(cib)
    .flatMap((resource) => monitorOf(resource, notes) ?? [])
    .sort((a, b) => b.value - a.value)
    .map((monitor) => ({ ...monitor, why: "interval of the slowest monitor" }))[0];

/** Lists the findings for resources, nodes and constraints, one for all that have the same weakness. */
export function resourceFindings(cib: Cib, notes: Notes): Finding[] {
  const of = (found: readonly Block[], code: string, text: string, change: string): Finding | undefined =>
    found[0] && {
      code,
      severity: "warning",
      at: found[0].at,
      text: `${firstFew(found.map((one) => one.text))}: ${text}`,
      change,
    };
  const resources = resourcesOf(cib);
  const ignoresStop = (op: Block) => op.text === "stop" && op.get("on-fail")?.text === "ignore";
  return said(
    of(
      resources.filter((one) => !monitorOf(one, notes)),
      "no-monitor",
      "without a recurring monitor nobody notices a failure while the node lives",
      "add op monitor interval=10s",
    ),
    of(
      resources.filter((one) => isOff(one.get("is-managed")) || isOn(one.get("maintenance"))),
      "unmanaged",
      "what Pacemaker does not manage it neither restarts nor moves",
      "remove is-managed=false or maintenance=true when the work is done",
    ),
    of(
      resources.filter((one) => one.all("op").some(ignoresStop)),
      "stop-ignored",
      "a stop that fails counts as done, so that a resource may run on two nodes",
      "remove on-fail=ignore from op stop",
    ),
    of(
      resources.filter((one) => isOff(one.get("AUTOMATED_REGISTER"))),
      "rejoins-by-hand",
      "after a takeover there is no standby until a person has registered the old primary",
      "AUTOMATED_REGISTER=true, unless its data is to be looked at first",
    ),
    of(
      cib.all("node").filter((one) => isOn(one.get("standby")) || isOn(one.get("maintenance"))),
      "node-in-standby",
      "a node in standby or maintenance takes nothing over; the figures count on it",
      "pcs node unstandby or unmaintenance; crm node online or ready",
    ),
    of(
      cib.all("location").filter(({ text }) => /^cli-(ban|prefer|standby)-/.test(text) && !/-(rule|expr)/.test(text)),
      "leftover-constraint",
      "left by a move or a ban, it keeps a resource off a node, or moves it back with a second outage",
      "pcs resource clear, or crm resource clear",
    ),
  );
}

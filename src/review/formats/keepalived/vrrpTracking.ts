import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import type { ConfigFinding } from "../../model/importedService.js";
import { formatDistinctNames } from "../../model/listHelpers.js";
import { createFinding } from "../../rules/findings.js";
import { listKeepalivedBlockEntries, type VrrpInstance } from "./vrrpInstance.js";

/** One line of track_script, track_process or track_file. */
interface Tracker {
  readonly line: ConfigFileDirective;
  readonly kind: string;
  /** The definition, which keepalived looks for only among the lines already read. */
  readonly definition: ConfigFileDirective | undefined;
  /** With a weight of 0, a failure releases the address regardless of priorities. */
  readonly weight: number;
}

const DEFINED_BY = {
  script: ["vrrp_script"],
  process: ["vrrp_track_process"],
  file: ["track_file", "vrrp_track_file"],
};

const findSyncGroup = ({ file, block }: VrrpInstance): ConfigFileDirective | undefined =>
  file.findAll("vrrp_sync_group").find((group) => listKeepalivedBlockEntries(group, "group").includes(block.text));

/**
 * Lists an instance's trackers. A tracked file's weight is multiplied by the file's content, so it is assumed to be
 * large enough.
 */
function listTrackers(instance: VrrpInstance, notes: ImportDiagnostics): Tracker[] {
  return Object.entries(DEFINED_BY).flatMap(([kind, keys]) =>
    flattenAndDropFalsy(instance.block, findSyncGroup(instance))
      .flatMap((block) => block.findAll(`track_${kind}`))
      .flatMap(({ children }) => children)
      .map((line) => {
        const definition = instance.file.children.find(
          ({ key, text, at }) => keys.includes(key) && text === line.key && at.line <= line.at.line,
        );
        const weight =
          line.text === "weight" ? { ...line, key: "weight", text: line.args[1] } : definition?.get("weight");
        return { line, kind, definition, weight: kind === "file" ? 0 : (notes.parseCount(weight, -254)?.value ?? 0) };
      }),
  );
}

/** Returns an instance's priority while all its trackers succeed. */
export const getHealthyVrrpPriority = (instance: VrrpInstance, notes: ImportDiagnostics): number =>
  listTrackers(instance, notes)
    .filter(({ definition, weight }) => definition && weight > 0)
    .reduce((sum, { weight }) => sum + weight, instance.priority?.value ?? 100);

/**
 * Determines whether the address leaves a master whose service has died while its host is up, with findings if it does
 * not.
 * @param nodes the instances, the master first.
 */
export function analyzeVrrpTracking(
  nodes: readonly [VrrpInstance, ...VrrpInstance[]],
  notes: ImportDiagnostics,
): { failsOver: boolean; findings: ConfigFinding[] } {
  const [master, ...backups] = nodes;
  const trackers = listTrackers(master, notes);
  const check = (trackers: Tracker) =>
    trackers.definition ? checkWeight(trackers, master, backups, notes) : checkDefined(trackers, master);
  const working = trackers.filter((trackers) => check(trackers)?.severity !== "error");
  const isItsOwnService = master.file.get("virtual_server") !== undefined;
  const failsOver = working.length > 0 || (trackers.length === 0 && isItsOwnService);
  const findings = flattenAndDropFalsy(
    ...trackers.map(check),
    !failsOver && trackers.length === 0 && reportNothingTracked(master),
  );
  for (const { kind, definition } of working) if (kind === "script" && definition) noteScriptDelay(definition, notes);
  const effect = failsOver ? undefined : ({ metric: "downtime", fixed: { fields: { node: undefined } } } as const);
  const backupFindings = backups.flatMap((backup) =>
    listTrackers(backup, notes).flatMap((trackers) => checkDefined(trackers, backup) ?? []),
  );
  return { failsOver, findings: [...findings.map((trackers) => ({ ...trackers, effect })), ...backupFindings] };
}

function noteScriptDelay(script: ConfigFileDirective, notes: ImportDiagnostics): void {
  const max =
    (notes.parseTime(script.get("interval"), "s")?.value || 1) * (notes.parseCount(script.get("fall"))?.value || 1);
  notes.omit(
    script.at,
    `The time that ${script.text} needs to detect a failed service (up to ${formatDuration(max)}).`,
  );
}

function checkDefined({ line, kind, definition }: Tracker, { file }: VrrpInstance): ConfigFinding | undefined {
  if (definition || file.get("include") || line.key === "include") return undefined;
  const names = kind === "script" ? file.findAll("vrrp_script").flatMap(({ text }) => text || []) : [];
  const rename =
    names.length > 0
      ? `Track a script that is defined: ${formatDistinctNames(names)}.`
      : "Define it above the vrrp_instance.";
  return createFinding("unknown-script", {
    at: line.at,
    text: `The tracked ${kind} ${line.key} is not defined above this line, so keepalived ignores it. The virtual IP stays on a node whose service has failed.`,
    change: names.includes(line.key) ? "Move its vrrp_script block above this block." : rename,
  });
}

function reportNothingTracked({ file, block }: VrrpInstance): ConfigFinding {
  const script = file.get("vrrp_script");
  return createFinding("nothing-tracked", {
    severity: script ? "warning" : "note",
    at: block.at,
    change: script?.text
      ? `Add a \`track_script\` block that lists ${script.text}.`
      : "Add a `vrrp_script` that checks the service, and list it in a `track_script` block.",
  });
}

function checkWeight(
  tracker: Tracker,
  master: VrrpInstance,
  backups: readonly VrrpInstance[],
  notes: ImportDiagnostics,
): ConfigFinding | undefined {
  const { line, definition, weight } = tracker;
  if (weight === 0) return undefined;
  const at = line.text === "weight" ? line.at : definition!.get("weight")!.at;
  const never = (reason: string): ConfigFinding => {
    const text = `When ${line.key} fails, the virtual IP does not move, unless the script itself stops keepalived. ${reason}`;
    return createFinding("weight-never-moves", { at, text });
  };
  const group = findSyncGroup(master);
  if (
    group &&
    listKeepalivedBlockEntries(group, "group").length > 1 &&
    !group.findAny("sync_group_tracking_weight", "global_tracking")
  )
    return tracker.kind === "script"
      ? never("In a sync group, keepalived ignores scripts that have a weight.")
      : undefined;
  if (master.priority?.value === 255) return never("At priority 255, keepalived ignores checks that have a weight.");
  const failing = Math.max(1, getHealthyVrrpPriority(master, notes) - Math.abs(weight));
  if (backups.length === 0) {
    if (!master.preempts)
      return {
        ...never("If the other nodes also have nopreempt, none of them takes over from a running master."),
        severity: "warning",
      };
    if (!master.startsAsMaster || !master.priority) return undefined;
    const text = `When ${line.key} fails, the virtual IP moves only if the other node's priority, including its weights, is above ${failing}.`;
    return createFinding("weight-unchecked", { at, text });
  }
  const next = backups.find(({ preempts }) => preempts);
  if (!next) return never("With nopreempt, no backup takes over from a running master.");
  const other = getHealthyVrrpPriority(next, notes);
  if (failing < other || !master.priority || !next.priority) return undefined;
  return never(
    `This node's priority only drops to ${failing}, and the peer in ${next.block.at.file} has priority ${other}.`,
  );
}

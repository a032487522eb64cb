import { said } from "../../input/format/said.js";
import type { Block } from "../../input/source/block.js";
import { formatDuration } from "../../input/units/duration.js";
import { firstFew } from "../description/lists.js";
import type { Notes } from "../description/notes.js";
import type { Finding } from "../description/service.js";
import { type Instance, listIn } from "./instance.js";

/** One line of track_script, track_process or track_file. */
interface Tracked {
  readonly line: Block;
  readonly kind: string;
  /** The definition, which keepalived looks for only among the lines already read. */
  readonly definition: Block | undefined;
  /** With a weight of 0, a failure releases the address regardless of priorities. */
  readonly weight: number;
}

const DEFINED_BY = {
  script: ["vrrp_script"],
  process: ["vrrp_track_process"],
  file: ["track_file", "vrrp_track_file"],
};

const groupOf = ({ file, block }: Instance): Block | undefined =>
  file.all("vrrp_sync_group").find((group) => listIn(group, "group").includes(block.text));

/**
 * Lists an instance's trackers. A tracked file's weight is multiplied by the file's content, so it is assumed to be
 * large enough.
 */
function trackedBy(instance: Instance, notes: Notes): Tracked[] {
  return Object.entries(DEFINED_BY).flatMap(([kind, keys]) =>
    said(instance.block, groupOf(instance))
      .flatMap((block) => block.all(`track_${kind}`))
      .flatMap(({ inside }) => inside)
      .map((line) => {
        const definition = instance.file.inside.find(
          ({ key, text, at }) => keys.includes(key) && text === line.key && at.line <= line.at.line,
        );
        const weight =
          line.text === "weight" ? { ...line, key: "weight", text: line.words[1] } : definition?.get("weight");
        return { line, kind, definition, weight: kind === "file" ? 0 : (notes.count(weight, -254)?.value ?? 0) };
      }),
  );
}

/** Returns an instance's priority while all its trackers succeed. */
export const soundPriority = (instance: Instance, notes: Notes): number =>
  trackedBy(instance, notes)
    .filter(({ definition, weight }) => definition && weight > 0)
    .reduce((sum, { weight }) => sum + weight, instance.priority?.value ?? 100);

/**
 * Determines whether the address leaves a master whose service has died while its host is up, with findings if it does
 * not.
 * @param nodes the instances, the master first.
 */
export function trackingOf(
  nodes: readonly [Instance, ...Instance[]],
  notes: Notes,
): { moves: boolean; findings: Finding[] } {
  const [master, ...backups] = nodes;
  const tracked = trackedBy(master, notes);
  const faultOf = (one: Tracked) => (one.definition ? tooLight(one, master, backups, notes) : unknown(one, master));
  const working = tracked.filter((one) => faultOf(one)?.severity !== "error");
  const isItsOwnService = master.file.get("virtual_server") !== undefined;
  const moves = working.length > 0 || (tracked.length === 0 && isItsOwnService);
  const found = said(...tracked.map(faultOf), !moves && tracked.length === 0 && untracked(master));
  for (const { kind, definition } of working) if (kind === "script" && definition) leaveOutTime(definition, notes);
  const effect = moves ? undefined : ({ of: "downtime", mended: { fields: { node: undefined } } } as const);
  const ofBackups = backups.flatMap((backup) => trackedBy(backup, notes).flatMap((one) => unknown(one, backup) ?? []));
  return { moves, findings: [...found.map((one) => ({ ...one, effect })), ...ofBackups] };
}

function leaveOutTime(script: Block, notes: Notes): void {
  const most = (notes.time(script.get("interval"), "s")?.value || 1) * (notes.count(script.get("fall"))?.value || 1);
  notes.leaveOut(script.at, `the time that ${script.text} takes to find a dead service, up to ${formatDuration(most)}`);
}

function unknown({ line, kind, definition }: Tracked, { file }: Instance): Finding | undefined {
  if (definition || file.get("include") || line.key === "include") return undefined;
  const names = kind === "script" ? file.all("vrrp_script").map(({ text }) => text) : [];
  const rename = names.length > 0 ? `track one that there is: ${firstFew(names)}` : "define it above the instance";
  return {
    code: "unknown-script",
    severity: "error",
    at: line.at,
    text: `no ${kind} ${line.key} is defined above this line: keepalived goes on without it, and a dead service keeps the address`,
    change: names.includes(line.key) ? "move its vrrp_script above this block" : rename,
  };
}

function untracked({ file, block }: Instance): Finding {
  const script = file.get("vrrp_script");
  return {
    code: "nothing-tracked",
    severity: script ? "warning" : "note",
    at: block.at,
    text: "no script or process is tracked: the address stays on a node whose service has died",
    change: script
      ? `add a track_script with ${script.text}`
      : "add a vrrp_script that asks the service, and a track_script",
  };
}

function tooLight(tracked: Tracked, master: Instance, backups: readonly Instance[], notes: Notes): Finding | undefined {
  const { line, definition, weight } = tracked;
  if (weight === 0) return undefined;
  const at = line.text === "weight" ? line.at : definition!.get("weight")!.at;
  const change = "remove weight, so that a failure gives the address up";
  const never = (why: string): Finding => {
    const text = `a failure of ${line.key} never moves the address, unless the script itself stops keepalived: ${why}`;
    return { code: "weight-never-moves", severity: "error", at, text, change };
  };
  const group = groupOf(master);
  if (group && listIn(group, "group").length > 1 && !group.any("sync_group_tracking_weight", "global_tracking"))
    return tracked.kind === "script" ? never("in a sync group a script with a weight is ignored") : undefined;
  if (master.priority?.value === 255) return never("at priority 255 what has a weight is ignored");
  const failing = Math.max(1, soundPriority(master, notes) - Math.abs(weight));
  if (backups.length === 0) {
    if (!master.preempts)
      return {
        ...never("with nopreempt, if the others have it too, none takes it from a living master"),
        severity: "warning",
      };
    if (!master.startsAsMaster || !master.priority) return undefined;
    const text = `a failure of ${line.key} moves the address only if the other node's priority, with its weights, is above ${failing}`;
    return {
      code: "weight-unchecked",
      severity: "note",
      at,
      text,
      change: "give the other node's file beside this one",
    };
  }
  const next = backups.find(({ preempts }) => preempts);
  if (!next) return never("with nopreempt no backup takes it from a living master");
  const other = soundPriority(next, notes);
  if (failing < other || !master.priority || !next.priority) return undefined;
  return never(`the priority falls to ${failing}, and that in ${next.block.at.file} is ${other}`);
}

import { reportUnknownName } from "../../input/diagnostics/knownName.js";
import { nearest } from "../../input/diagnostics/nearest.js";
import { type Finding, type PathPart, quote } from "../../input/diagnostics/problem.js";
import type { FaultKind, Members } from "../../platforms/protocol.js";
import type { Absence } from "../../platforms/shared/incident/absences.js";
import type { Drill } from "../scenario.js";

/** One entry of a drill's `faults:` list, as written. */
export interface WrittenFault {
  readonly kind: string;
  /** The name of a member. Defaults to the leader or active node. */
  readonly target?: string | undefined;
  readonly at?: number | undefined;
  readonly for?: number | undefined;
}

/** The target name of the leader or active node. */
const PRIMARY = "primary";

/** The fault that starts the incident, and the members that are unavailable during it. */
type Struck = Pick<Drill, "fault" | "lasts" | "absences">;

const isPrimary = ({ target = PRIMARY }: WrittenFault): boolean => target === PRIMARY;

/** Splits a validated list of faults into the primary's fault and the absences of other members. */
export function struckBy(faults: readonly WrittenFault[], members: Members | undefined): Struck {
  const first = faults.find(isPrimary)!;
  const others = faults.filter((fault) => !isPrimary(fault));
  return {
    fault: first.kind as FaultKind,
    lasts: first.for,
    absences: others.map(({ kind, target, at = 0, for: lasts }) => ({
      member: members!.names.indexOf(target!),
      ...(kind === "hostLoss" ? { kind: "kill" as const, hostLost: true as const } : { kind: kind as Absence["kind"] }),
      at,
      lasts,
      target: target!,
    })),
  };
}

/** Finds faults or members that the platform does not have, and drills that do not start with a fault of the leader. */
export function struckFindings(
  faults: readonly WrittenFault[],
  platform: string,
  known: readonly string[],
  members: Members | undefined,
  path: readonly PathPart[],
): Finding[] {
  const found = faults.flatMap((fault, i) =>
    isPrimary(fault) ? ofPrimary(fault, known, [...path, i]) : ofMember(fault, platform, members, [...path, i]),
  );
  const primaries = faults.flatMap((fault, i) => (isPrimary(fault) ? [i] : []));
  if (primaries.length === 0)
    found.push({
      path,
      message: "strike nobody who leads or serves; one of them begins the drill",
      example: "{kind: kill}",
    });
  for (const i of primaries.slice(1)) {
    const message = "strikes whoever leads a second time: play that as an experiment on a cluster with this platform";
    found.push({ path: [...path, i], message });
  }
  return [...found, ...twiceAway(faults, path)];
}

function ofPrimary({ kind, at = 0 }: WrittenFault, known: readonly string[], path: PathPart[]): Finding[] {
  if (!known.includes(kind)) return [reportUnknownName([...path, "kind"], kind, known)];
  if (at === 0) return [];
  return [
    { path: [...path, "at"], message: "must be 0 s: all times run from the fault of whoever leads", suggestion: "0s" },
  ];
}

function ofMember(
  { kind, target = "" }: WrittenFault,
  platform: string,
  members: Members | undefined,
  path: PathPart[],
): Finding[] {
  if (!members || members.names.length === 0) {
    const message = `the loss of a second member is not modeled for ${platform} with these settings, though it may delay or prevent the failover`;
    return [{ path: [...path, "target"], message, suggestion: PRIMARY }];
  }
  if (!members.names.includes(target)) {
    const message = `no member is called ${quote(target)}; there are ${PRIMARY}, ${members.names.join(", ")}`;
    return [{ path: [...path, "target"], message, suggestion: nearest(target, members.names) }];
  }
  const known = [...members.faults, "hostLoss"];
  return known.includes(kind) ? [] : [reportUnknownName([...path, "kind"], kind, known)];
}

/** Rejects a fault on a member that is already unavailable. */
function twiceAway(faults: readonly WrittenFault[], path: readonly PathPart[]): Finding[] {
  const until = new Map<string, number>();
  const inTime = [...faults.entries()].sort(([, a], [, b]) => (a.at ?? 0) - (b.at ?? 0));
  return inTime.flatMap(([i, fault]): Finding[] => {
    const { target, at = 0, for: lasts = Number.POSITIVE_INFINITY } = fault;
    if (isPrimary(fault)) return [];
    const isAway = (until.get(target!) ?? -1) >= at;
    until.set(target!, at + lasts);
    return isAway ? [{ path: [...path, i, "at"], message: `${target} is away already then` }] : [];
  });
}

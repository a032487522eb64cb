// A container may listen on a port that it does not declare, and a Service may be defined elsewhere. So a path is taken to
// work in the base, and only what a change does to it counts.

import type { PathFault, RequestPath } from "../model/requestPaths.js";

/** What a change does to the path of a request. It is `isCertain` if the files show that the request now fails. */
export interface PathChange {
  readonly kind: PathFault | "noGateway" | "undeclaredPort" | "unknownPort" | "otherPort" | "onlyOtherWays";
  readonly isCertain: boolean;
  readonly path: RequestPath;
}

/** Compares the paths that lead to one service, and returns the worst change. Undefined if requests still arrive. */
export function comparePaths(before: readonly RequestPath[], after: readonly RequestPath[]): PathChange | undefined {
  const vanished = before.filter((old) => !after.some(({ start }) => start === old.start));
  const changes = after.flatMap((path): PathChange | [] => {
    const same = before.filter(({ start }) => start === path.start);
    const counterparts = same[0] ? same : vanished;
    if (!counterparts[0])
      return isContradiction(path) && !path.isSecondary
        ? { kind: path.fault!, isCertain: after.every(({ fault }) => fault), path }
        : [];
    if (counterparts.every(({ isSecondary }) => isSecondary)) return [];
    const found = counterparts.map((old) => comparePath(old, path));
    return found.includes(undefined) ? [] : found[0]!;
  });
  return changes.find(({ isCertain }) => isCertain) ?? changes[0];
}

/** Like `comparePaths` for the ways in from outside, of which one must remain that serves the same users. */
export function compareEntrances(
  before: readonly RequestPath[],
  after: readonly RequestPath[],
): PathChange | undefined {
  const open = before.filter(({ isRestricted }) => !isRestricted);
  const main = (open[0] ? open : before).filter(({ isSecondary }) => !isSecondary);
  const replaces = (old: RequestPath, path: RequestPath): boolean =>
    (old.isRestricted || !path.isRestricted) &&
    (!isWebPort(old) || isWebPort(path) || path.publishedPort === undefined) &&
    (!isContradiction(path) || old.fault !== undefined) &&
    (old.start === path.start ||
      [path.port, old.port].includes(undefined) ||
      old.port === path.port ||
      !before.some(({ start }) => start === path.start));
  const isLost = main[0] && after[0] && !main.some((old) => after.some((path) => replaces(old, path)));
  return (
    comparePaths(before, after) ?? (isLost ? { kind: "onlyOtherWays", isCertain: false, path: after[0]! } : undefined)
  );
}

/** Whether the files contradict each other about a path. Any other fault may be a part that they leave out. */
const isContradiction = ({ fault }: RequestPath): boolean =>
  fault !== undefined && fault !== "noService" && fault !== "noPod";

/** Users need not know such a port, so they would not follow it to another. */
const isWebPort = ({ publishedPort }: RequestPath): boolean => publishedPort === "80" || publishedPort === "443";

const isDeclared = ({ port, listening }: RequestPath): boolean => listening?.declared.includes(port!) === true;

const listShownPorts = ({ listening }: RequestPath): string[] =>
  listening ? [...listening.declared, ...listening.mentioned] : [];

function comparePath(old: RequestPath, path: RequestPath): PathChange | undefined {
  const report = (kind: PathChange["kind"], isCertain = false): PathChange => ({ kind, isCertain, path });
  if (path.fault)
    return !old.fault || (isContradiction(path) && !isContradiction(old)) ? report(path.fault, true) : undefined;
  if (old.hasGateway && path.hasGateway === false) return report("noGateway");
  if (old.fault || path.port === undefined) return undefined;
  const shown = listShownPorts(path);
  const shownBefore = listShownPorts(old);
  const isShown = shown.includes(path.port);
  const showsNewPort = shown.some((port) => !shownBefore.includes(port));
  // To stop declaring a port does not close it.
  if (isDeclared(old) && !isDeclared(path) && path.listening?.declared[0])
    return report("undeclaredPort", !isShown && (path.port !== old.port || showsNewPort));
  if (old.port === undefined) return !isShown && shown[0] ? report("unknownPort") : undefined;
  if (path.port === old.port)
    return shownBefore.includes(path.port) && !isShown && showsNewPort ? report("unknownPort") : undefined;
  if (!isShown) return report("unknownPort");
  // The container has not moved to that port, so it may serve something else there.
  const hadBoth = shownBefore.includes(path.port) && shownBefore.includes(old.port);
  return hadBoth && shown.includes(old.port) ? report("otherPort") : undefined;
}

import { listCalledServices, listTargets } from "../catalog/serviceTraits.js";
import type { ServiceGraph } from "../inference/modeledSystem.js";
import type { ImportedService } from "../model/importedService.js";
import type { RequestPath } from "../model/requestPaths.js";
import { isCarrier } from "../repository/unknownApplications.js";
import { explainNeverWorks } from "../scenario/fatalFindings.js";
import { classifyServices } from "./classifyServices.js";
import { compareEntrances, comparePaths, type PathChange } from "./comparePaths.js";
import { findWaysIn, type Hop, isPublished, listProxies, type WaysIn } from "./waysIn.js";

/** A change to the way on which requests got to a service. It is `isCertain` if the files show that they now fail. */
export interface PathBreak extends Pick<RequestPath, "at" | "origin"> {
  readonly service: string;
  readonly kind: PathChange["kind"] | "notPublished" | "notRouted" | "noProxy" | "unknownCallers";
  readonly isCertain: boolean;
}

type Break = Omit<PathBreak, "service">;

/** One service in the base and after the change, with the ways in of each. */
interface Versions {
  readonly old: ImportedService;
  readonly now: ImportedService;
  readonly before: WaysIn;
  readonly after: WaysIn;
}

/**
 * Follows requests from the outside in, through entry points, load balancers and ports, and lists the services that users
 * need but that a change cuts off. Such a service still runs, so no estimate would show it.
 */
export function checkRequestPaths(base: ServiceGraph, system: ServiceGraph): PathBreak[] {
  const before = findWaysIn(base);
  const after = findWaysIn(system);
  const needs = classifyServices(system);
  return [...after.byName].flatMap(([name, now]) => {
    const isNeeded = before.needed.has(name) || after.needed.has(name);
    if ((!isNeeded && needs.get(name)?.status !== "unconfirmed") || explainNeverWorks(now)) return [];
    const old = before.byName.get(name) ?? { name, at: now.at, summary: "", fields: {} };
    const checks = isNeeded ? [checkEntry, checkProxy, checkRoutes, checkPorts] : [checkUnconfirmed];
    const breaks = checks.flatMap((check) => check({ old, now, before, after }) ?? []);
    const worst = breaks.find(({ isCertain }) => isCertain) ?? breaks[0];
    return worst ? { service: name, ...worst } : [];
  });
}

const toBreak = (change: PathChange | undefined): Break | undefined =>
  change && { kind: change.kind, isCertain: change.isCertain, at: change.path.at, origin: change.path.origin };

const getImageName = ({ program }: ImportedService): string | undefined => program?.image.replace(/[:@][^/]*$/, "");

/** Lists the services that users reach only since the change, apart from backends that no file defines. */
const listNewlyReached = ({ before, after }: Versions): ImportedService[] =>
  [...after.reached]
    .flatMap((name) => (before.reached.has(name) ? [] : (after.byName.get(name) ?? [])))
    .filter(({ stub, entrances = [] }) => !stub || !entrances.some(({ fault }) => fault));

/** Checks that users still reach a service that was published, directly or through another one. */
function checkEntry(versions: Versions): Break | undefined {
  const { old, now, before, after } = versions;
  if (!before.fronts.has(old.name)) return undefined;
  const entrances = old.entrances ?? [];
  const isProxy = !isPublished(old);
  if (isProxy && !after.needed.has(now.name)) return undefined;
  const hops = after.listHopsTo(now.name);
  const isCalled = hops.some(({ caller }) => after.reached.has(caller.name));
  if (isProxy ? now.entrances?.[0] : isPublished(now))
    return toBreak((isCalled ? comparePaths : compareEntrances)(entrances, now.entrances ?? []));
  if (isCalled) return undefined;

  const listTakenOver = (other: ImportedService): RequestPath[] =>
    (other.entrances ?? []).filter(
      ({ start, fault }) =>
        !fault &&
        entrances.some((one) => one.start === start) &&
        !before.byName.get(other.name)?.entrances?.some((one) => one.start === start),
    );
  const successors = [...after.byName.values()].filter((other) => listTakenOver(other)[0]);
  // As in a blue-green deployment, another copy may take its place.
  const copy = successors.find((one) => one.program && getImageName(one) === getImageName(old));
  if (copy) return toBreak(comparePaths(entrances, listTakenOver(copy)));
  const isForDebugging = old.mayBeInternal && after.fronts.size > 0;
  const mayBeReached = isForDebugging || successors[0] || now.entrances?.[0] || listNewlyReached(versions)[0];
  const { origin } = entrances[0] ?? old.exposedBy!;
  return { kind: "notPublished", isCertain: !mayBeReached, at: now.at, origin };
}

/** Checks that the proxy or ingress controller that serves a route is not removed from under it. */
function checkProxy({ old, now, before, after }: Versions): Break | undefined {
  const [proxy] = listProxies(old).filter((name) => before.needed.has(name) && !after.byName.has(name));
  const edge = old.dependsOn?.find(({ name }) => name === proxy);
  const isSameRoute = now.entrances?.[0] && now.entrances[0].start === old.entrances?.[0]?.start;
  if (!edge || !isSameRoute || !after.fronts.has(now.name) || listProxies(now)[0]) return undefined;
  return { kind: "noProxy", isCertain: false, at: now.entrances![0]!.at, origin: edge.name };
}

/** Checks that a load balancer still routes to a service, unless another target or another caller takes over. */
function checkRoutes(versions: Versions): Break | undefined {
  const { now, before, after } = versions;
  const hops = after.listHopsTo(now.name);
  const isRouted = hops.some(({ caller }) => isCarrier(caller));
  const listRouted = (ways: WaysIn, balancer: string): string[] =>
    listCalledServices(ways.byName.get(balancer)!).filter((name) =>
      ways.listHopsTo(name).some(({ caller }) => caller.name === balancer),
    );
  const isCut = ({ caller, edge }: Hop): boolean => {
    if (!isCarrier(caller) || edge.basis.kind !== "route" || !after.byName.has(caller.name)) return false;
    const { emptyRoutes = [] } = after.byName.get(caller.name)!;
    if (edge.name === now.name && edge.paths?.some(({ start }) => emptyRoutes.includes(start))) return true;
    if (isRouted) return false;
    const targets = listRouted(after, caller.name);
    const oldTargets = listRouted(before, caller.name);
    if (targets.some((name) => listTargets(edge).includes(name) || !oldTargets.includes(name))) return false;
    // A load balancer that nothing uses any more may be left without targets.
    return !hops[0] || (!targets[0] && after.needed.has(caller.name));
  };
  const cut = before.listHopsTo(now.name).find(isCut);
  const isUnused = cut && !before.fronts.has(cut.caller.name) && !after.needed.has(cut.caller.name);
  if (!cut || isUnused) return undefined;
  const mayBeReached =
    now.entrances?.[0] ||
    after.byName.get(cut.caller.name)!.otherUses?.some(({ kind }) => kind === "unknownBackend") ||
    listNewlyReached(versions)[0];
  return { kind: "notRouted", isCertain: !mayBeReached, at: now.at, origin: cut.caller.name };
}

/** Checks the ports of a service that users may need. Whatever happens to them, requests may not depend on it. */
function checkUnconfirmed({ old, now }: Versions): Break | undefined {
  const change =
    comparePaths(old.servicePorts ?? [], now.servicePorts ?? []) ??
    (isPublished(now) ? comparePaths(old.entrances ?? [], now.entrances ?? []) : undefined);
  return toBreak(change && { ...change, isCertain: false });
}

/** Checks the ports on the way from each caller or, if no file shows which of them callers use, all of a service's. */
function checkPorts({ old, now, before, after }: Versions): Break | undefined {
  const hops = after.listHopsTo(now.name).filter(({ edge }) => edge.name === now.name);
  const changes = hops.flatMap(({ caller, edge: { paths = [], fallbacks } }): PathChange | [] => {
    const earlier = before
      .listHopsTo(now.name)
      .filter((hop) => hop.caller.name === caller.name || !after.byName.has(hop.caller.name));
    const change = comparePaths(
      earlier.flatMap(({ edge }) => edge.paths ?? []),
      paths,
    );
    // Of several servers, one may be enough.
    return change ? { ...change, isCertain: change.isCertain && !(fallbacks?.[0] && paths[1]) } : [];
  });
  const entrances = after.fronts.has(now.name) ? (now.entrances ?? []) : [];
  const isNewFront = entrances[0] && !before.fronts.has(now.name);
  const added = isNewFront ? comparePaths(old.entrances ?? [], entrances) : undefined;
  const worst = changes.find(({ isCertain }) => isCertain) ?? changes[0] ?? added;
  const known = [...entrances, ...hops.flatMap(({ edge }) => edge.paths ?? [])];
  if (worst || known.some(({ port }) => port) || !after.needed.has(now.name)) return toBreak(worst);

  const oldPorts = old.servicePorts ?? [];
  const ports = now.servicePorts ?? [];
  const main = oldPorts.filter(({ isSecondary }) => !isSecondary);
  const isMoved = main[0] && ports[0] && !main.some((one) => ports.some(({ start }) => start === one.start));
  const moved: Break | undefined =
    isMoved && !entrances[0] ? { ...ports[0]!, kind: "unknownCallers", isCertain: false } : undefined;
  return toBreak(comparePaths(oldPorts, ports)) ?? moved;
}

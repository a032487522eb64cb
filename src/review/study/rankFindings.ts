import { groupBy, sumBy } from "../../kernel/collections.js";
import { type ConfigReviewFinding, FINDING_SEVERITIES } from "../../results/configImportAndReviewSchemas.js";
import type { EndToEndReview } from "../../results/systemReviewSchemas.js";
import { formatDistinctNames } from "../model/listHelpers.js";
import { findRule } from "../model/rules.js";

/** Returns what equal fixes have in common. A chart has a replica count for each component, such as `api.replicas`. */
function identifyFix({ change, settings = [], caveats }: ConfigReviewFinding): unknown {
  const [key] = /(?<=^|\.)replica\w*$/i.exec(settings[0]?.name ?? "") ?? [];
  return key && settings.length === 1 ? [key, settings[0]!.value, caveats] : change;
}

/** Groups the findings that have the same rule and the same fix, in order of first appearance. */
export const groupAlikeFindings = (
  findings: readonly ConfigReviewFinding[],
): [ConfigReviewFinding, ...ConfigReviewFinding[]][] => {
  const seen = new Map<string, number>();
  // Two findings about one service differ in more than their place, so each gets its own group.
  return [
    ...groupBy(findings, (finding) => {
      const { code, severity, service, file } = finding;
      const key = JSON.stringify([code, severity, identifyFix(finding)]);
      const occurrence = seen.get(key + (service || file)) ?? 0;
      seen.set(key + (service || file), occurrence + 1);
      return service ? key + occurrence : key + file + occurrence;
    }).values(),
  ];
};

/** More entry points than this are not followed one by one. */
const MAX_FOLLOWED_ENTRY_POINTS = 100;

/** Counts the entry points that need each service. */
function countEntryPointsPerService({ entryPoints, dependencies }: EndToEndReview): Map<string, number> {
  const edges = groupBy(
    dependencies.filter(({ hard }) => hard),
    ({ from }) => from,
  );
  const counts = new Map<string, number>();
  for (const { name } of entryPoints.length > MAX_FOLLOWED_ENTRY_POINTS ? [] : entryPoints) {
    const needed = new Set([name]);
    for (const current of needed) for (const { to } of edges.get(current) ?? []) needed.add(to);
    for (const service of needed) counts.set(service, (counts.get(service) ?? 0) + 1);
  }
  return counts;
}

/** Lists the entry points, and what they need without any assumed dependency. */
function listKnownNeeds({ entryPoints, dependencies }: EndToEndReview): Set<string> {
  const edges = groupBy(
    dependencies.filter(({ hard, isAssumed }) => hard && !isAssumed),
    ({ from }) => from,
  );
  const known = new Set(entryPoints.map(({ name }) => name));
  for (const current of known)
    for (const { to, fallbacks } of edges.get(current) ?? []) for (const name of [to, ...fallbacks]) known.add(name);
  return known;
}

/**
 * Sorts findings by severity and, within a system of several services, by the downtime that their fix would save,
 * summed over the entry points. A database that loses its data comes first, and a service that is only assumed to be
 * needed comes later.
 * Findings about a service that does not serve users, such as monitoring, become notes.
 * @param isRepository whether the warnings about any service that users do not need become notes too.
 * @param unreached the background work, which keeps its warnings as unconfirmed services do.
 * @param databases the services that lead a group of findings if users need them. Entry points come next.
 */
export function rankFindings(
  findings: readonly ConfigReviewFinding[],
  endToEnd: EndToEndReview | undefined,
  isRepository: boolean,
  databases: ReadonlySet<string>,
  unreached: ReadonlySet<string>,
): ConfigReviewFinding[] {
  const getRank = ({ severity }: ConfigReviewFinding): number => FINDING_SEVERITIES.indexOf(severity);
  if (!endToEnd) return findings.toSorted((a, b) => getRank(a) - getRank(b));
  const services = new Map(endToEnd.services.map((service) => [service.name, service]));
  const graded = findings.map((finding) => {
    const service = services.get(finding.service);
    const isMinor =
      service?.status !== "unconfirmed" &&
      (service?.role || (isRepository && finding.severity === "warning" && !unreached.has(finding.service)));
    // A webhook serves no users, but blocks the pods of those who do.
    const isHarmless = service?.isNeeded === false && finding.code !== "webhook-blocks-itself";
    return isHarmless && isMinor ? { ...finding, severity: "note" as const } : finding;
  });
  // Among equals, the service with the most callers leads, and then the one that the files name first.
  const callers = groupBy(endToEnd.dependencies, ({ to }) => to);
  const order = new Map([...callers].sort(([, a], [, b]) => b.length - a.length).map(([name], i) => [name, i]));
  const getOrder = ({ service }: ConfigReviewFinding): number => order.get(service) ?? -1;
  const known = listKnownNeeds(endToEnd);
  const getDoubt = ({ service }: ConfigReviewFinding): number =>
    !services.has(service) || known.has(service) ? 0 : services.get(service)!.isNeeded ? 1 : 2;
  const reach = countEntryPointsPerService(endToEnd);
  const getSaving = ({ service, effect }: ConfigReviewFinding): number => {
    if (services.get(service)?.isNeeded === false) return 0;
    const saved = effect?.of === "downtime" && effect.mended ? (effect.now.mean ?? 0) - (effect.mended.mean ?? 0) : 0;
    // A finding about a needed service comes before those about other services, even if its effect is unknown.
    return Math.max(saved * (reach.get(service) ?? 1), 1e-3);
  };
  const entries = new Set(endToEnd.entryPoints.map(({ name }) => name));
  const getWeight = ({ service }: ConfigReviewFinding): number =>
    !isRepository || !services.get(service)?.isNeeded ? 0 : databases.has(service) ? 2 : Number(entries.has(service));
  const ranked = groupAlikeFindings(graded)
    .map((group) => ({
      group: group.toSorted(
        (a, b) =>
          getWeight(b) - getWeight(a) ||
          getDoubt(a) - getDoubt(b) ||
          Math.round(getSaving(b) - getSaving(a)) ||
          getOrder(a) - getOrder(b),
      ),
      saving: sumBy(group, getSaving),
      losesDatabase: group.some((finding) => finding.code === "data-not-kept" && getWeight(finding) === 2),
      doubt: group.reduce((least, finding) => Math.min(least, getDoubt(finding)), 2),
    }))
    .sort(
      (a, b) =>
        getRank(a.group[0]!) - getRank(b.group[0]!) ||
        a.doubt - b.doubt ||
        Number(b.losesDatabase) - Number(a.losesDatabase) ||
        b.saving - a.saving,
    )
    .map(({ group }) => group);
  const repeats = new Set(
    [...groupBy(ranked, ([first]) => first!.code).values()].flatMap((same) =>
      same
        .slice(MAX_LEADING_GROUPS_PER_RULE)
        .filter((group) => group !== same.find(([first]) => databases.has(first!.service))),
    ),
  );
  return ranked
    .toSorted((a, b) => getRank(a[0]!) - getRank(b[0]!) || Number(repeats.has(a)) - Number(repeats.has(b)))
    .flat();
}

/**
 * Further groups of one rule come after the other findings of their severity, so that they do not bury those. The first
 * group about a database keeps its place.
 */
const MAX_LEADING_GROUPS_PER_RULE = 2;

/** Reports a finding that applies to several services alike once, on the first service, and names the others in the text. */
export const mergeAlikeFindings = (findings: readonly ConfigReviewFinding[]): ConfigReviewFinding[] =>
  groupAlikeFindings(findings).flatMap(([first, ...others]) =>
    others.length > 0 && findRule(first.code)?.mergesAcrossServices
      ? {
          ...first,
          text: `${first.text} The same applies to ${formatDistinctNames(others.map(({ service }) => service))}.`,
        }
      : [first, ...others],
  );

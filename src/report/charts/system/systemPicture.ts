import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { sum, sumBy } from "../../../kernel/collections.js";
import { getOrCompute } from "../../../kernel/memoize.js";
import {
  ENVIRONMENT_SERVICE_DESCRIPTION,
  type StackResult,
  type StackServiceStructure,
} from "../../../results/serviceStackResult.js";
import type { GraphEdge } from "./layerOrdering.js";
import type { Card, CardLine } from "./systemCards.js";

/** What the picture of a system shows. Both `run` and `plan` provide it. */
export interface SystemPicture extends Pick<StackResult, "scenario" | "seen" | "singlePoints" | "failureDomains"> {
  /** End to end, in seconds per year. */
  readonly downtime: number;
  /** That downtime as a label, which may be "none" or an upper bound. */
  readonly downtimeLabel: string;
  /** True if the user-facing services are separate applications, so that each one's own downtime is what matters. */
  readonly isPortfolio: boolean;
  /** The narrowest scope, beyond that of the picture, in which its targets are not met. */
  readonly widerScopeAtRisk?: string | undefined;
  readonly services: ReadonlyMap<string, PicturedService>;
}

export interface PicturedService extends StackServiceStructure {
  /** The end-to-end downtime per year that would be avoided if it never failed. */
  readonly impact: number;
  /** Its downtime per year, including that from its dependencies, in seconds and as a label. */
  readonly seconds: number;
  readonly downtime: string;
  /** Its own targets. `isMet` is null if the result is inconclusive. */
  readonly targets: readonly { readonly text: string; readonly isMet: boolean | null }[];
  /** What a plan does to it. */
  readonly change?: "new" | "changed" | undefined;
}

type Dependency = PicturedService["dependsOn"][number];

export type DependencyStyle = "hard" | "soft" | "standby";

/** The cards of users, services and choices among services, and the dependencies between them. */
export interface SystemGraph {
  readonly cards: readonly Card[];
  readonly edges: readonly GraphEdge<DependencyStyle>[];
}

const isEnvironment = ({ understood }: PicturedService): boolean => understood === ENVIRONMENT_SERVICE_DESCRIPTION;

/** Lists the services of the scenario, without the entry that stands for the outages of its environment. */
export const listPicturedServices = ({ services }: SystemPicture): [string, PicturedService][] =>
  [...services].filter(([, service]) => !isEnvironment(service));

/** Builds the graph. A dependency that needs only some of its services leads through a card that says how many. */
export function buildSystemGraph(picture: SystemPicture): SystemGraph {
  const services = listPicturedServices(picture);
  const indices = new Map(services.map(([name], i) => [name, i]));
  const cards = services.map(([name, service]) => createServiceCard(picture, name, service));
  const edges: GraphEdge<DependencyStyle>[] = [];
  const addPill = (...lines: CardLine[]): number => cards.push({ kind: "pill", lines }) - 1;
  if (!picture.isPortfolio) {
    const from = addPill({ text: "Users", role: "name" });
    for (const name of picture.seen) edges.push({ from, to: indices.get(name)!, style: "hard" });
  }
  const addChoiceEdges = (from: number, { of, need, failover }: Dependency): number => {
    for (const [i, name] of of.entries())
      edges.push({ from, to: indices.get(name)!, style: failover !== undefined && i >= need ? "standby" : "hard" });
    return from;
  };
  const choices = new Map<string, number>();
  for (const [from, [, service]] of services.entries()) {
    const dependencies = service.dependsOn.filter(({ of }) => indices.has(of[0]!));
    for (const dependency of dependencies) {
      const { of, hard } = dependency;
      const lines = describeChoice(picture, dependency);
      const style = hard ? "hard" : "soft";
      if (lines.length === 0) for (const name of of) edges.push({ from, to: indices.get(name)!, style });
      else if (service.kind === "group" && dependencies.length === 1 && hard) {
        // Such a service is nothing but the choice.
        cards[from] = { ...cards[from]!, lines: [...cards[from]!.lines, ...lines] };
        addChoiceEdges(from, dependency);
      } else {
        const key = JSON.stringify([of, lines]);
        edges.push({
          from,
          to: getOrCompute(choices, key, () => addChoiceEdges(addPill(...lines), dependency)),
          style,
        });
      }
    }
  }
  return { cards, edges };
}

/** Says how many of its services a dependency needs, and how it fails over. Returns nothing if it needs them all. */
function describeChoice({ services }: SystemPicture, dependency: Dependency): CardLine[] {
  const { of, need, failover, failoverSuccess = 1 } = dependency;
  const total = sumBy(of, (name) => services.get(name)!.count ?? 1);
  if (need >= total) return [];
  return flattenAndDropFalsy<CardLine>(
    { text: `needs ${need} of ${total}`, role: "figure" },
    failover !== undefined && toDetail(`failover ${formatRoughDuration(failover)}`),
    failoverSuccess < 1 && toDetail(`${formatPercent(failoverSuccess)} succeed`),
  );
}

const toDetail = (text: string): CardLine => ({ text, role: "detail" });

export const formatDowntimeShare = (share: number): string =>
  share < 0.005 ? "<1%" : `${Math.min(100, Math.round(100 * share))}%`;

/** Describes the downtime that something causes: as a share of the whole, except in a portfolio. */
function describeImpact({ downtime, isPortfolio }: SystemPicture, impact: number): { line: CardLine; share?: number } {
  const time = formatRoughDuration(impact);
  if (isPortfolio) return { line: { text: impact > 0 ? `causes ${time}` : "no downtime", role: "figure" } };
  const share = downtime > 0 ? Math.max(0, impact) / downtime : 0;
  const text = share === 0 ? "0%" : `${formatDowntimeShare(share)}${share < 0.005 ? "" : ` · ${time}`}`;
  return { line: { text, role: "figure" }, share };
}

/** A cause of downtime is highlighted if it is at least this share of the largest, and well above the average. */
const MAJOR_RATIO = 0.6;

function isMajorCause({ services, failureDomains = [], isPortfolio }: SystemPicture, impact: number): boolean {
  const all = [...[...services.values()].map((s) => s.impact), ...failureDomains.map((d) => d.wouldSave ?? 0)];
  return !isPortfolio && impact >= MAJOR_RATIO * Math.max(...all) && impact * all.length > 1.5 * sum(all);
}

const CARD_KINDS = { cluster: "own", external: "bought", group: "pill" } as const;
const MAX_NAMED_SITES = 2;

/** Says where something runs: "in east", "in east, west", "in 3 zones of east". */
function describeLocation({ failureDomains = [] }: SystemPicture, names: readonly string[]): string | false {
  const sites = failureDomains.filter(({ name, kind }) => kind !== "pool" && names.includes(name));
  const [first] = sites;
  if (!first) return false;
  const [parent] = first.in;
  const areSiblings = sites.every((site) => site.in[0] === parent);
  if (sites.length === 1 || (sites.length <= MAX_NAMED_SITES && !(areSiblings && parent)))
    return `in ${names.join(", ")}`;
  const noun = sites.every(({ kind }) => kind === first.kind) && first.kind !== "power" ? first.kind : "site";
  return `in ${formatCountWithNoun(sites.length, noun)}${areSiblings && parent ? ` of ${parent}` : ""}`;
}

function createServiceCard(picture: SystemPicture, name: string, service: PicturedService): Card {
  const { kind, count = 1, nodes, pool, managed, targets, change } = service;
  const homes = (picture.failureDomains ?? []).filter((site) => site.kind !== "pool" && site.services.includes(name));
  // A stack of stated availabilities alone usually describes one's own services too.
  const isMixed = [...picture.services.values()].some((other) => other.kind === "cluster" || other.managed);
  const details = flattenAndDropFalsy(
    kind === "external" && (managed?.name ?? (isMixed && "external")),
    nodes > 0 && formatCountWithNoun(nodes, "node"),
    pool !== undefined && `on ${pool}`,
    describeLocation(
      picture,
      homes.map((site) => site.name),
    ),
  );
  const impact = kind === "group" || picture.isPortfolio ? undefined : describeImpact(picture, service.impact);
  return {
    kind: CARD_KINDS[kind],
    lines: flattenAndDropFalsy<CardLine>(
      { text: count > 1 ? `${name} ×${count}` : name, role: "name" },
      details.map(toDetail),
      change && { text: change, role: "met" },
      (picture.isPortfolio || targets.length > 0) && {
        text: service.downtime === "none" ? "never down" : `down ${service.downtime}`,
        role: "figure",
      },
      targets.map(
        ({ text, isMet }): CardLine =>
          isMet === null
            ? toDetail(`? ${text}`)
            : { text: `${isMet ? "✓" : "✗"} ${text}`, role: isMet ? "met" : "missed" },
      ),
      impact?.line,
    ),
    share: impact?.share,
    isMajor: impact !== undefined && isMajorCause(picture, service.impact),
    isSinglePoint: picture.singlePoints.some((point) => "service" in point && point.service === name),
  };
}

/** A site within another is shown only if it causes more than this share of the downtime, or is a single point. */
const MIN_NESTED_SHARE = 0.02;

/** Creates the cards of what services share: sites, pools of hosts and the environment. */
export function listSharedCards(picture: SystemPicture): Card[] {
  const { failureDomains = [], singlePoints, services } = picture;
  const createCard = (name: string, detail: string, impact: number | null, isSinglePoint: boolean): Card => {
    const figure = impact === null ? undefined : describeImpact(picture, impact);
    const lines = flattenAndDropFalsy<CardLine>({ text: name, role: "name" }, toDetail(detail), figure?.line);
    return { kind: "place", lines, share: figure?.share, isMajor: isMajorCause(picture, impact ?? 0), isSinglePoint };
  };
  const ofDomains = failureDomains.flatMap(({ name, kind, hosts = 0, in: sites, services: residents, wouldSave }) => {
    const isPool = kind === "pool";
    const isSinglePoint = singlePoints.some((point) =>
      "site" in point ? !isPool && point.site === name : isPool && residents.includes(point.service),
    );
    const isNegligible = (wouldSave ?? 0) <= MIN_NESTED_SHARE * picture.downtime && !isSinglePoint;
    if (!isPool && sites.length > 0 && isNegligible) return [];
    const what = isPool ? `pool of ${formatCountWithNoun(hosts, "host")}` : kind;
    return createCard(
      name,
      flattenAndDropFalsy(what, describeLocation(picture, sites)).join(" "),
      wouldSave,
      isSinglePoint,
    );
  });
  return [
    ...ofDomains,
    ...[...services]
      .filter(([, service]) => isEnvironment(service))
      .map(([name, { impact }]) => createCard(name, "affects all services", impact, false)),
  ];
}

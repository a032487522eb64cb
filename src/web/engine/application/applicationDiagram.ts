import { groupBy, unique } from "../../../kernel/collections.js";
import { estimateTextWidth } from "../../../report/charts/style/textWidth.js";
import type { Size } from "../../../report/charts/system/layeredLayout.js";
import { buildSystemGraph, type SystemGraph } from "../../../report/charts/system/systemPicture.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { USER_FACING } from "../../../study/stack/faultTree/singleFailureOutages.js";
import { describeServiceStructure, listUserFacingServices } from "../../../study/stack/stackStructure.js";
import type { PlaybackScenarioAndFaults, ScheduledFault } from "../../shareLink.js";
import { type ApplicationLayouts, layOutApplication } from "./applicationLayout.js";
import { describeDependencies, describeRecovery, labelService } from "./describeService.js";
import { type ClusterDrill, type DirectOutage, findDirectOutages } from "./directOutages.js";
import { type HostLocation, listFailureTargets, listHostLocations, TARGET_IDS } from "./infrastructure.js";
import { type OutageEffect, OutageSpread, type OutageStep } from "./outageSpread.js";
import {
  type DownVerdict,
  explainPermanentOutages,
  findPermanentOutages,
  spreadPermanentOutages,
} from "./permanentOutages.js";

/** Everything that the diagram of a whole application shows, apart from the long-run figures. */
export interface ApplicationDiagram {
  readonly cards: readonly ApplicationCard[];
  readonly layouts: ApplicationLayouts;
  readonly locations: readonly HostLocation[];
  /** Why users are down although nothing has failed, if they are. */
  readonly whyDown: DownVerdict | undefined;
  /** By card, the consequences of the services that never work. Empty if there are none. */
  readonly permanentEffects: ApplicationOutage["effects"];
  /** Undefined while nothing has failed. */
  readonly outage: ApplicationOutage | undefined;
}

/** A service, the users, or a choice among services. */
export interface ApplicationCard {
  readonly title: string;
  readonly label: string;
  readonly service?: {
    readonly id: string;
    readonly name: string;
    readonly kind: "cluster" | "pooled" | "external" | "group";
    /** What it is, how it recovers and what it needs, in short paragraphs. */
    readonly description: readonly string[];
  };
}

/** The consequences of the failures that the user has injected. */
export interface ApplicationOutage {
  /** The ids of what has failed, including everything within a failed site. */
  readonly lost: readonly string[];
  readonly seconds: number;
  /** By card. `hops` counts the dependencies between it and the nearest service that goes down by itself. */
  readonly effects: readonly (OutageEffect & { readonly hops: number })[];
  readonly steps: readonly OutageStep[];
  /** What users see, and how it could be worse. */
  readonly users: OutageEffect & { readonly verdict: string; readonly risk: string };
  /** The clusters that are hit, those that are down longest first, with the fault that each suffers. */
  readonly clusterFaults: readonly { readonly service: string; readonly fault: ScheduledFault }[];
}

/** The services behind a card, and the dependency of theirs that it stands for, if it is a choice. */
type CardSubject = readonly [services: readonly number[], dependency?: number];

/** Builds the diagram of a stack, with the consequences of the injected outage. Targets that it lacks are ignored. */
export function buildApplicationDiagram(
  query: ServiceStackWithDesigns,
  injected: PlaybackScenarioAndFaults["outage"],
  drill: ClusterDrill,
): ApplicationDiagram {
  const { cards, edges, subjects } = buildGraph(query);
  const locations = listHostLocations(query);
  const listEffects = (
    spread: OutageSpread,
    direct: ReadonlyMap<number, DirectOutage>,
  ): ApplicationOutage["effects"] => {
    const origins = [...subjects.keys()].filter(
      (card) => cards[card].service && subjects[card][0].some((member) => direct.get(member)?.seconds),
    );
    const hops = countHops(origins, edges);
    return subjects.map((subject, card) => ({ ...spread.getEffect(...subject), hops: hops.get(card) ?? 0 }));
  };
  const broken = findPermanentOutages(query);
  const diagram = {
    cards,
    locations,
    layouts: layOutApplication(cards.map(measureCard), edges),
    whyDown: explainPermanentOutages(query.stack, broken),
    permanentEffects: broken.size > 0 ? listEffects(spreadPermanentOutages(query.stack, broken), broken) : [],
    outage: undefined,
  };
  const chosen = new Set(Array.isArray(injected?.targets) ? injected.targets : []);
  const targets = [
    ...listFailureTargets(locations),
    ...cards.flatMap(({ service }) => (service ? { ...service, around: [] } : [])),
  ].filter(({ id, around }) => [id, ...around].some((target) => chosen.has(target)));
  if (!injected || !(injected.seconds > 0) || targets.length === 0) return diagram;

  const { seconds } = injected;
  const lost = targets.map(({ id }) => id);
  const direct = findDirectOutages(query, { lost: new Set(lost), seconds }, drill);
  for (const [member, outage] of broken) direct.set(member, outage);
  const spread = new OutageSpread(query.stack, direct, seconds);
  // The spread ends every outage at the repair, which does not help a service that never works.
  const effects = listEffects(spread, direct).map((effect, card) =>
    diagram.permanentEffects[card]?.downUntil ? diagram.permanentEffects[card] : effect,
  );
  const failed = targets.filter(({ around }) => !around.some((id) => chosen.has(id))).map(({ name }) => name);
  const services = cards.flatMap(({ service }, card) =>
    service && !diagram.permanentEffects[card]?.downUntil ? { name: service.name, ...effects[card] } : [],
  );
  const clusterFaults = [...direct]
    .sort(([, a], [, b]) => b.seconds - a.seconds || 0)
    .flatMap(([member, { fault }]) => (fault ? { service: query.stack.members[member].name, fault } : []));
  return {
    ...diagram,
    outage: {
      lost,
      seconds,
      effects,
      steps: spread.listSteps(failed, services),
      users: { ...spread.getEffect([USER_FACING]), ...spread.describeForUsers() },
      clusterFaults,
    },
  };
}

/** Builds the graph of the reports' picture of a system, whose first cards are its services and then its users. */
function buildGraph(query: ServiceStackWithDesigns) {
  const { members, services: dependencies } = query.stack;
  const isEnvironment = (name: string): boolean =>
    members.at(-1)!.name === name && members.length > query.scenario.stack!.members.length;
  const entries = [...groupBy(members.keys(), (member) => members[member].name)]
    .filter(([name]) => !isEnvironment(name))
    .map(([name, copies]) => {
      const structure = describeServiceStructure(query, copies);
      return { name, copies, ...structure, dependsOn: structure.dependsOn.filter(({ of }) => !isEnvironment(of[0])) };
    });
  const graph = buildSystemGraph({
    scenario: query.scenario.title,
    seen: listUserFacingServices(query),
    services: new Map(entries.map((entry) => [entry.name, { ...entry, ...NO_FIGURES, targets: [] }])),
    singlePoints: [],
    downtime: 0,
    downtimeLabel: "",
    isPortfolio: false,
  });
  const cards = graph.cards.map(({ lines: [{ text: title }, ...rest] }, card): ApplicationCard => {
    const entry = entries[card];
    const label = rest.map(({ text }) => text).join(", ");
    if (!entry) return { title, label };
    const {
      name,
      copies: [member],
      understood,
    } = entry;
    const kind = members[member].own?.kind ?? "group";
    const description = [understood, ...describeRecovery(query.stack, member), ...describeDependencies(entry)];
    return {
      title,
      label: labelService(query, member) || label,
      service: { id: TARGET_IDS.service(name), name, kind, description },
    };
  });
  const subjects = cards.map((_, card): CardSubject => {
    if (card <= entries.length) return [entries[card]?.copies ?? [USER_FACING]];
    const { copies } = entries[graph.edges.find(({ to }) => to === card)!.from];
    const names = graph.edges.flatMap(({ from, to }) => (from === card ? entries[to].name : [])).join();
    const listNames = (of: readonly number[]): string => unique(of.map((member) => members[member].name)).join();
    return [copies, dependencies[copies[0]].findIndex(({ of }) => listNames(of) === names)];
  });
  return { cards, edges: graph.edges, subjects };
}

const NO_FIGURES = { impact: 0, seconds: 0, downtime: "" };

const SERVICE_CARD = { minWidth: 164, maxWidth: 290, height: 76 };

function measureCard({ title, label, service }: ApplicationCard): Size {
  const width = Math.max(estimateTextWidth(title, 13, true) + (service ? 50 : 34), estimateTextWidth(label, 12) + 24);
  const { minWidth, maxWidth, height } = SERVICE_CARD;
  return service
    ? { width: Math.ceil(Math.min(maxWidth, Math.max(minWidth, width))), height }
    : { width: Math.ceil(width), height: label ? 46 : 34 };
}

/** Searches breadth-first from the services that go down by themselves to those that depend on them. */
function countHops(origins: readonly number[], edges: SystemGraph["edges"]): Map<number, number> {
  const hops = new Map(origins.map((card) => [card, 0]));
  const dependents = groupBy(edges, ({ to }) => to);
  for (const [card, count] of hops)
    for (const { from } of dependents.get(card) ?? []) if (!hops.has(from)) hops.set(from, count + 1);
  return hops;
}

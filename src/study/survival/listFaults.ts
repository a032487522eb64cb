// The faults that a design is put through.

import { rebuildsServer } from "../../architectures/architecture.js";
import type { ClusterPart } from "../../cluster/clusterPart.js";
import { isDomainWithin, listSitesWithNodes } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { Place } from "../../cluster/failureDomains/place.js";
import type { FaultTarget } from "../../cluster/faultInjection/injectedFault.js";
import { flattenAndDropFalsy, withIndefiniteArticle } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY, MINUTE } from "../../input/units/timeConstants.js";
import { groupBy, range, sum, sumBy } from "../../kernel/collections.js";
import { log1p } from "../../kernel/math/deterministicMath.js";
import { TABLE_FAULTS, type TableFault } from "../../results/survivalResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import type { ScenarioWithDesign } from "../design/scenarioWithDesign.js";
import { findCoordinators, listClusterParts } from "../drill/clusterParts.js";
import type { SingleFault } from "../drill/prepareSingleFault.js";
import { listNetworkFaults } from "../platform/sampleNetworkFaultHandling.js";
import { getRecoveryShare } from "../siteLoss/assessSiteLoss.js";
import { countArbiterNodes, listShards, nameMembers } from "./usualInstallation.js";

/** One row of the table, before it is drilled. The last of its faults is the one that is timed. */
export interface FaultCase {
  readonly fault: TableFault;
  readonly name: string;
  readonly faults: readonly SingleFault[];
  /** The share of such faults that hit the nodes which `faults` names, if those are the worst choice. */
  readonly share?: number;
  /** For a failure domain: its kind, and the names of all that are like it. */
  readonly alike?: { readonly kind: string; readonly names: readonly string[] };
}

/** The length of a power cut, and of a fault for which the scenario has no length. */
export const USUAL_LENGTH = 10 * MINUTE;
/** A fault that follows another comes after this time, which lets votes adjust and an operator finish a failover. */
const GAP = DAY;

const loseServer = (whom: FaultTarget): SingleFault => ({ kind: "shutdown", whom });
const losePart = (part: ClusterPart): SingleFault => ({ kind: "shutdown", whom: [], part });
const thenServer = (first: SingleFault, second: FaultTarget = "primary"): SingleFault[] => [
  { ...first, lasts: 30 * GAP },
  { ...loseServer(second), at: GAP },
];

/** Returns the mean time for which a server boots. */
export const findBootTime = ({ spec }: Scenario): number =>
  Math.round(spec.classes[0]!.modes.find(({ name }) => name === "os")?.repair.mean ?? 0);

/**
 * Lists the faults of a design, apart from a site that is lost for good.
 * @param serves whether each node serves while all are healthy.
 */
export function listFaultCases(subject: ScenarioWithDesign, serves: readonly boolean[]): FaultCase[] {
  const { scenario } = subject;
  const { nodes } = scenario.spec;
  const parts = listClusterParts(subject);
  const [shard, ...otherShards] = listShards(scenario);
  const cases = flattenAndDropFalsy<FaultCase>(
    listMemberCases(scenario, serves),
    // The masters of shards are among the nodes, and have their rows as such.
    parts.flatMap((part) => (shard && part.startsWith("coordinator") ? [] : (describePart(scenario, part) ?? []))),
    nodes > 1 && listNetworkCases(scenario),
    listDomainCases(subject, serves),
    nodes > 1 && {
      fault: "two-at-once",
      name: nodes === 2 ? "Both servers" : "Two servers at once",
      faults: [loseServer("primary"), loseServer("one")],
    },
    nodes > 2 && {
      fault: "in-turn",
      name: "A server, then another",
      faults: thenServer(loseServer("primary"), shard && [shard[1]!]),
      ...(shard && { share: 1 / (1 + otherShards.length) }),
    },
    nodes === 2 &&
      parts.includes("witness") && {
        fault: "witness-then-server",
        name: "Witness, then a server",
        faults: thenServer(losePart("witness")),
      },
    {
      fault: "power",
      name: `All power, for ${formatDuration(USUAL_LENGTH)}`,
      faults: [{ kind: "zoneDown", whom: "all", lasts: USUAL_LENGTH + findBootTime(scenario) }],
    },
  );
  return cases.sort((a, b) => TABLE_FAULTS.indexOf(a.fault) - TABLE_FAULTS.indexOf(b.fault));
}

const nameOne = (noun: string, count: number): string =>
  count === 1 ? `The ${noun}` : withIndefiniteArticle(noun).replace("a", "A");

/** Lists the failure of one member of each kind, an active one first. */
function listMemberCases(scenario: Scenario, serves: readonly boolean[]): FaultCase[] {
  const { nodes } = scenario.spec;
  const { active, standby } = nameMembers(scenario);
  const shards = listShards(scenario);
  const arbiters = countArbiterNodes(scenario);
  const serving = shards.length || serves.filter(Boolean).length;
  const idle = standby ? nodes - serving - arbiters : 0;
  const server = standby && serving === nodes ? nameOne("server", nodes) : nameOne(active, standby ? serving : nodes);
  const arbiter = loseServer([nodes - 1]);
  return flattenAndDropFalsy<FaultCase>(
    { fault: "server", name: server, faults: [loseServer("primary")] },
    idle > 0 && {
      fault: "standby",
      name: nameOne(standby!, idle),
      faults: [loseServer(shards[0] ? [shards[0][1]!] : arbiters > 0 ? [1] : "spare")],
    },
    arbiters > 0 && [
      { fault: "witness", name: nameOne("arbiter", arbiters), faults: [arbiter] },
      { fault: "witness-then-server", name: "Arbiter, then primary", faults: thenServer(arbiter) },
    ],
  );
}

function describePart(scenario: Scenario, part: ClusterPart): FaultCase | undefined {
  const faults = [losePart(part)];
  if (part === "witness" || part === "storage") return { fault: part, name: `The ${part}`, faults };
  const { name, member, count } = findCoordinators(scenario)!;
  if (part === "coordinator")
    return count === 1
      ? undefined
      : {
          fault: part,
          name: member === nameMembers(scenario).active ? `Another ${member}` : nameOne(member, count!),
          faults,
        };
  return { fault: part, name: count === 1 ? name.replace("the", "The") : `All ${member}s`, faults };
}

const roundUpLength = (seconds: number): number =>
  seconds > USUAL_LENGTH ? MINUTE * Math.ceil(seconds / MINUTE) : Math.ceil(seconds);

/** A cut lasts as long as the scenario's own do, at the percentile of the table. */
function listNetworkCases(scenario: Scenario): FaultCase[] {
  const { spec } = scenario;
  const stated = listNetworkFaults(spec).flatMap(
    ({ duration }) => duration?.inverseHazard(-log1p(-getRecoveryShare(scenario))) ?? [],
  );
  const cut = {
    kind: "partition",
    whom: "primary",
    lasts: stated.length > 0 ? roundUpLength(Math.max(...stated)) : USUAL_LENGTH,
  } as const;
  const [site, other] = listSitesWithNodes(spec.sites ?? []);
  const between = other && {
    whom: range(site!.end - site!.first, site!.first),
    cutDomains: [spec.sites!.indexOf(site!)],
  };
  // Without a platform, a witness that both sides reach votes for the first node, which is active at the start. So the
  // row of a server's network also stands for a cut heartbeat link in which the active server loses the witness.
  return [
    {
      fault: "heartbeat",
      name: other ? `The link between ${site!.kind}s` : "The heartbeat link",
      faults: [{ ...cut, ...between, clients: "both" }],
    },
    { fault: "network", name: "A server's network", faults: [{ ...cut, clients: "majority", unplugged: true }] },
  ];
}

/** Lists one of each set of failure domains or racks that hold the same. One that holds all nodes is a power cut, unless they may be rebuilt. */
function listDomainCases({ scenario: { spec }, design }: ScenarioWithDesign, serves: readonly boolean[]): FaultCase[] {
  const { sites = [], network, nodes, quorum, storage, requiredNodes } = spec;
  const { coordinators, outsideVoters, copies } = requiredNodes ?? {};
  const places: (readonly Place[])[] = [
    [quorum?.witness ?? {}],
    [storage ?? {}],
    ...[coordinators, outsideVoters, copies].map((one) => one?.places ?? []),
  ];
  const domains = sites.map(({ kind, name, first, end, fails }, domain) => ({
    kind,
    name,
    domain,
    facts: [fails?.repair.mean, fails?.destroys],
    faults: [{ kind: "zoneDown", whom: range(end - first, first), domains: [domain] } as SingleFault],
  }));
  const racks = (sites.length > 0 ? [] : (network?.racks ?? [])).map(({ name, nodes: count }, rack, all) => ({
    kind: "rack",
    name,
    domain: -1,
    facts: [quorum?.tieBreaker === rack],
    faults: flattenAndDropFalsy(
      loseServer(
        range(
          count,
          sumBy(all.slice(0, rack), (one) => one.nodes),
        ),
      ),
      quorum?.witness?.rack === rack && losePart("witness"),
    ),
  }));
  const described = [...domains, ...racks].flatMap((one) => {
    const held = one.faults[0]!.whom as readonly number[];
    const others = places.map(
      (list) =>
        list.filter(({ node = -1, domain }) => held.includes(node) || isDomainWithin(sites, domain, one.domain)).length,
    );
    const isPowerCut = held.length === nodes && !(rebuildsServer(design) && sites[one.domain]?.fails);
    if (isPowerCut || held.length + sum(others) === 0) return [];
    const roles = held.map((node) => [serves[node], quorum?.votes?.[node], quorum?.votequorum?.autoTieBreaker && node]);
    return { ...one, key: JSON.stringify([one.kind, one.facts, one.faults.length, others, roles]) };
  });
  return [...groupBy(described, ({ key }) => key).values()].map((same) => {
    const alike = { kind: same[0].kind, names: same.map(({ name }) => name) };
    return { fault: "domain", name: nameDomains(alike), faults: same[0].faults, alike };
  });
}

/** Names one failure domain, or any one of several: "Zone b or c". */
export function nameDomains({ kind, names }: NonNullable<FaultCase["alike"]>): string {
  const listed = names.length > 3 ? `${names[0]}, or one of ${names.length - 1} like it` : names.join(" or ");
  return names[0]!.includes(kind) ? listed : `${kind[0]!.toUpperCase()}${kind.slice(1)} ${listed}`;
}

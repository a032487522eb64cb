import { goesByHistory } from "../../cluster/quorum/quorumSpec.js";
import { promotes } from "../../cluster/replication/replicationSection.js";
import { SECTIONS } from "../../cluster/sections.js";
import { domainsAround, innermost } from "../../cluster/site/sitesSpec.js";
import type { ClusterSpec, FailureModeSpec } from "../../cluster/spec.js";
import { YEAR } from "../../input/units/time.js";
import { sumBy, unique } from "../../kernel/collections.js";
import type { Law } from "../../kernel/distributions/law.js";

const sections = Object.values(SECTIONS);

/** Mean repairs (or other delays) that must pass until a start with everything new is forgotten. */
const DELAYS = 20;
/** Mean lives, where a life remembers its age. */
const LIVES = 3;
/** Seconds that nobody waits longer than: what lives, or lasts, so long is hardly met in a replication. */
export const MOST = 1000 * YEAR;

/**
 * Seconds to discard before the long run. With memoryless lives a cluster forgets its start after a few repairs; with
 * others only when each part has been renewed some times; and where it matters which node serves, by class, rack, vote or failure domain, or
 * pods gather where room was left, it takes that long until each slot has moved to where it will be on average: by class its longest life,
 * else until nodes have failed.
 */
export function defaultWarmup(spec: ClusterSpec): number {
  const ageing = livesOfNodes(spec).filter((life) => spec.classes.length > 1 || life.kind !== "exponential");
  const remembering = livesBeside(spec).filter((life) => life.kind !== "exponential");
  const untilMoved = areNodesAlike(spec) ? 0 : betweenFailures(spec);
  const untilRenewed = Math.max(0, ...[...ageing, ...remembering].map(renewedWithin));
  const remembered = Math.max(...sections.map((section) => section.remembers?.(spec) ?? 0));
  const untilForgotten = LIVES * Math.max(untilRenewed, untilMoved, remembered);
  return Math.min(MOST, Math.max(DELAYS * longest(delays(spec)), untilForgotten));
}

/**
 * Seconds in which a life is renewed, about: its mean, but where many fail early and few grow very old it takes as long as those live. What is
 * met at a random time is left for (1 + σ²/μ²)/2 means (the inspection paradox), which the excess of early failures takes once more to fade.
 */
function renewedWithin({ mean, variance }: Law): number {
  if (!Number.isFinite(mean)) return 0;
  const left = Math.max(1, (1 + variance / (mean * mean)) / 2);
  return mean * left * left;
}

const livesOfNodes = (spec: ClusterSpec): Law[] => spec.classes.flatMap((kind) => kind.modes.map((mode) => mode.life));
const livesBeside = (spec: ClusterSpec): Law[] => sections.flatMap((section) => section.lives?.(spec) ?? []);

/** Is there nothing beside the nodes that fails or comes, and could strike several of them at once? */
export const failsByNodes = (spec: ClusterSpec): boolean => livesBeside(spec).length === 0;

/** Standard deviation of a life, as a share of its mean, below which even `LIVES` of them leave the time of the next one known. */
const REGULAR = 0.3;

/** The longest interval at which something comes regularly, such as planned work or the end of a fixed life; 0 where nothing does. */
export function longestCycle(spec: ClusterSpec): number {
  const regular = [...livesOfNodes(spec), ...livesBeside(spec)].filter(
    ({ mean, variance }) => mean < MOST && variance < (REGULAR * mean) ** 2,
  );
  return regular.length === 0 ? 0 : Math.min(MOST, longest(regular) + longestRepair(spec));
}

/**
 * Do lives hardly vary, so that what was new together is old together, for decades? Rounds of planned work meet the service alike at whatever
 * moment they come.
 */
export function goesByAge({ maintenance = [], ...rest }: ClusterSpec): boolean {
  return longestCycle({ ...rest, maintenance: maintenance.filter(({ replaces }) => replaces.length > 0) }) > 0;
}

/** Does it not matter which node serves? */
function areNodesAlike(spec: ClusterSpec): boolean {
  const { network, quorum, pods, sites = [], nodes } = spec;
  const isOneRack = (network?.racks.length ?? 1) === 1;
  const around = (domain: number) =>
    domainsAround(sites, domain).map(({ first, end, fails }) => [end - first, fails?.life.mean]);
  const places = new Set(unique(innermost(sites, nodes)).map((domain) => around(domain).join()));
  return isOneRack && !(quorum && goesByHistory(quorum)) && pods === undefined && places.size <= 1;
}

/**
 * Mean time until a node fails in any way that moves its slot. Of kinds of nodes, by class and place, the two that fail least count: work that
 * stays on one of them leaves it only for another, and it is forgotten which was the first as fast as the two fail together.
 */
function betweenFailures({ classes, sites = [], nodes, commonCause, disruptions = [] }: ClusterSpec): number {
  const domains = innermost(sites, nodes);
  const shocks = [...(commonCause ? [{ ...commonCause, perNode: commonCause.perNode ?? 1 }] : []), ...disruptions];
  const shocked = sumBy(shocks, ({ every, perNode = 0 }) => perNode / every.mean);
  const kinds = new Map<string, number>();
  let node = 0;
  for (const { name, modes, count } of classes) {
    const moving = modes.filter(({ recovery }) => recovery === "failover");
    const perSecond = sumBy(moving.length > 0 ? moving : modes, (mode) => takesNode(mode));
    for (const domain of new Set(domains.subarray(node, node + count))) {
      const struck = sumBy(domainsAround(sites, domain), ({ fails }) => (fails ? 1 / fails.life.mean : 0));
      kinds.set(`${name} ${domain}`, perSecond + struck + shocked);
    }
    node += count;
  }
  const [first = 0, second = first] = [...kinds.values()].sort((a, b) => a - b);
  return first + second > 0 ? 2 / (first + second) : 0;
}

/** How often a mode takes a node, a second: seldom where parts of it are redundant, and replaced while it runs, or a restart helps. */
function takesNode({ life, parts: { count, need, swap, nodeDown }, restarts = [] }: FailureModeSpec): number {
  let rate = count / life.mean;
  for (let failed = 1; failed <= count - need && nodeDown === undefined; failed++) {
    const next = (count - failed) / life.mean;
    rate *= next / (next + failed / swap.mean);
  }
  return restarts.reduce((left, { helps }) => left * (1 - helps), rate);
}

/** Mean of the longest repair, rebuild or manual recovery: what an outage that was never seen might have lasted. */
export function longestRepair(spec: ClusterSpec): number {
  return longest(delays(spec));
}

function delays(spec: ClusterSpec): Law[] {
  const modes = spec.classes.flatMap((kind) => kind.modes);
  return [
    ...modes.flatMap(({ detection, repair, parts }) => [
      detection,
      repair,
      ...(parts.count > 1 ? [parts.swap] : []),
      ...(parts.nodeDown ? [parts.nodeDown] : []),
    ]),
    spec.takeover.law,
    ...(promotes(spec) < 1 ? [spec.takeover.manual] : []),
    ...sections.flatMap((section) => section.delays?.(spec) ?? []),
  ];
}

function longest(laws: readonly Law[]): number {
  return laws.reduce((most, law) => (Number.isFinite(law.mean) ? Math.max(most, law.mean) : most), 0);
}

import type { Activity } from "../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import { Impact } from "../disruption/impact.js";
import type { FaultId, NodeId } from "../ids.js";
import { strikingOrder } from "../node/strikingOrder.js";
import { Role } from "../vocabulary.js";
import { hasRedundantMembers, loseData, markIncident } from "../work/work.js";
import { DISRUPTION_OF, type DomainSpec, domainsAround, holdsData, isIn, isWithin } from "./sitesSpec.js";

const { ACTIVE, LOST, LATENT, BROKEN, RESTARTING } = Role;

interface Domains extends ClusterBench {
  readonly domains: readonly DomainSpec[];
  /** Per domain: the fault that its failure causes on a node, or −1 if it never fails. */
  readonly faults: readonly FaultId[];
  readonly fails: Activity;
  readonly mended: Activity;
  /** Per domain: 1 if it is down. Per node: how many of its enclosing domains are down. */
  readonly down: Int32Array;
  readonly dark: Int32Array;
}

/**
 * Failure domains. When one fails, all its nodes fail, and none is repaired until all the domains that contain it are
 * back. The node then restarts, or is new if the domain was destroyed.
 */
export const domains: ClusterPart = {
  name: "domains",
  faults: ({ sites = [] }) =>
    sites.flatMap(({ kind, fails }) => {
      if (!fails) return [];
      const { detection, restart: repair } = fails;
      return [
        { name: kind, disruption: DISRUPTION_OF[kind], looksLike: "hostLoss", detection, repair, needsCrew: false },
      ];
    }),
  build({ plant: { sites }, faultOf, originOf }) {
    if (!sites) return undefined;
    const first = faultOf("domains");
    let failing = 0;
    const faults = sites.map(({ fails }) => (fails ? first + failing++ : -1));
    return {
      groups: [
        { name: "domain", size: sites.length, classes: sites.map((_, domain) => domain), fields: { down: "value" } },
      ],
      fields: { node: { dark: "label" } },
      activities: { domainFails: { of: "domain", clock: true }, domainMended: { of: "domain" } },
      fails: sites.flatMap(({ name, kind, fails }) =>
        fails ? [{ name: `${kind} ${name}`, fault: kind, count: 1 }] : [],
      ),
      bind(bench) {
        const own: Domains = {
          domains: sites,
          faults,
          fails: bench.activity("domainFails"),
          mended: bench.activity("domainMended"),
          down: bench.view("domain", "down"),
          dark: bench.view("node", "dark"),
          ...bench,
        };
        return {
          ends: {
            domainFails: (domain) => domainFailed(own, domain),
            domainMended: (domain) => domainBack(own, domain),
          },
          blames: { domainFails: (domain) => originOf[faults[domain]!]! },
          hears: {
            begin() {
              for (const domain of sites.keys()) live(own, domain);
            },
          },
          answers: {
            mayRepair: (node) => own.dark[node] === 0,
            isDark: (domain) => downAround(own, domain) > 0,
            isDestroyed: (node) =>
              own.dark[node]! > 0 &&
              sites.some((site, domain) => own.down[domain] === 1 && site.fails!.destroys && isIn(site, node)),
          },
          countFailed(counts, from) {
            let next = from;
            for (const [domain, { fails }] of sites.entries()) if (fails) counts[next++]! += own.down[domain]!;
          },
        };
      },
    };
  },
};

function live({ domains, fails }: Domains, domain: number): void {
  const { fails: failure } = domains[domain]!;
  if (failure) fails.start(domain, failure.life);
}

/**
 * Signals that a domain and those inside it have gone down or come back, except for any that another domain keeps down.
 */
function tell(own: Domains, turned: number, isDown: boolean): void {
  const { first, end } = own.domains[turned]!;
  const origin = own.cluster.originOf[own.faults[turned]!]!;
  for (const [inner, spec] of own.domains.entries()) {
    if (inner < turned || spec.first < first || spec.end > end) continue;
    if (downAround(own, inner) === (isDown ? 1 : 0)) own.signals.domainTurned(inner, isDown, origin);
  }
}

/** Returns how many of a domain and its enclosing domains are down. */
function downAround({ domains, down }: Domains, domain: number): number {
  let count = 0;
  for (let around = domain; around >= 0; around = domains[around]!.within) count += down[around]!;
  return count;
}

/** Fails a domain and every working node in it. Repairs in progress there are suspended. */
function domainFailed(own: Domains, domain: number): void {
  const { domains, faults, nodes, signals, down, dark, mended } = own;
  const spec = domains[domain]!;
  down[domain] = 1;
  if (defeatsRedundancy(own, domain)) markIncident(own, Impact.OUTAGE, own.cluster.originOf[faults[domain]!]!);
  tell(own, domain, true);
  if (spec.fails!.destroys) destroyed(own, domain);
  mended.start(domain, spec.fails!.repair);
  for (let node: NodeId = spec.first; node < spec.end; node++) {
    if (dark[node]!++ > 0) continue;
    const role = nodes.role[node]!;
    if (role === BROKEN || role === RESTARTING) signals.repairHalted(node);
  }
  for (const node of strikingOrder(own)) if (isIn(spec, node)) signals.nodeFails(node, faults[domain]!);
}

/**
 * Returns whether a domain is serving and holds more members than the service can spare, even when all others are
 * healthy.
 */
function defeatsRedundancy({ cluster, domains, nodes, work, gates }: Domains, domain: number): boolean {
  if (!hasRedundantMembers(cluster) || work.halted[0]! > 0) return false;
  const { first, end } = domains[domain]!;
  const site = domainsAround(domains, domain).at(-1)!;
  const members = cluster.plant.recovery ? site.end - site.first : cluster.nodes;
  // A node that hosts pods can carry several members, so any survivor may be enough.
  const needed = cluster.plant.room ? 1 : Math.min(...cluster.needed);
  if (members - (end - first) >= needed) return false;
  for (let node: NodeId = first; node < end; node++) {
    if (nodes.role[node] === ACTIVE || (nodes.role[node]! < LOST && gates.load(node) > 0)) return true;
  }
  return false;
}

/** Brings a domain and its nodes back, except for nodes that other domains still keep down. */
function domainBack(own: Domains, domain: number): void {
  const { domains, down, dark } = own;
  const spec = domains[domain]!;
  down[domain] = 0;
  tell(own, domain, false);
  live(own, domain);
  for (const node of returningOrder(own, spec)) {
    if (--dark[node]! > 0) continue;
    if (spec.fails!.destroys) renew(own, node);
    else if (isHeld(own, node)) own.signals.toRepair(node);
  }
}

/** Destroys a domain's contents: the data, if all of it is there, and the backup, if that is there too. */
function destroyed(own: Domains, domain: number): void {
  const { domains, cluster, signals, faults } = own;
  const { plant } = cluster;
  for (const inner of domains.keys()) if (isWithin(domains, inner, domain)) signals.domainDestroyed(inner);
  if (!holdsData(plant, cluster.nodes, domain)) return;
  const withBackup = isWithin(domains, plant.backupIn, domain);
  loseData(own, 0, withBackup ? "everything" : "storage", cluster.originOf[faults[domain]!]!);
}

/** Returns a domain's nodes ordered so that equivalent ones, with the same role and fault, return together. */
function returningOrder({ nodes }: Domains, { first, end }: DomainSpec): NodeId[] {
  const inside = Array.from({ length: end - first }, (_, i): NodeId => first + i);
  const { role, fault, slotOf } = nodes;
  const holds = (node: NodeId) => (slotOf[node]! >= 0 ? 0 : 1);
  return inside.sort((a, b) => role[a]! - role[b]! || fault[a]! - fault[b]! || holds(a) - holds(b));
}

/** Returns whether a node has been declared down and is waiting for its domain. */
function isHeld({ nodes }: Domains, node: NodeId): boolean {
  const role = nodes.role[node]!;
  return role === BROKEN || role === RESTARTING;
}

/** Replaces a destroyed node with a completely new one. */
function renew({ nodes, work, signals }: Domains, node: NodeId): void {
  const role = nodes.role[node]!;
  if (role !== LOST && role !== LATENT && role !== BROKEN && role !== RESTARTING) return;
  if (role === LOST || role === LATENT) signals.detectionOff(node);
  nodes.fault[node] = -1;
  work.unfinished[node] = 0;
  signals.nodeBack(node, false);
  signals.nodeRenewed(node);
}

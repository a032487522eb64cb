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
  /** Of each domain the fault that its failure is to a node; −1 = it never fails. */
  readonly faults: readonly FaultId[];
  readonly fails: Activity;
  readonly mended: Activity;
  /** Of each domain: 1 = it is down. Of each node: how many of the domains it is in are down. */
  readonly down: Int32Array;
  readonly dark: Int32Array;
}

/**
 * Failure domains: when one fails, every node in it does, and none is repaired until all the domains that it is in are back. Then
 * it starts again; where the domain was destroyed, it is new.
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

/** Who stands in it, or in a domain inside it, hears that it has just gone dark, or is back, unless something else keeps it dark. */
function tell(own: Domains, turned: number, isDown: boolean): void {
  const { first, end } = own.domains[turned]!;
  const origin = own.cluster.originOf[own.faults[turned]!]!;
  for (const [inner, spec] of own.domains.entries()) {
    if (inner < turned || spec.first < first || spec.end > end) continue;
    if (downAround(own, inner) === (isDown ? 1 : 0)) own.signals.domainTurned(inner, isDown, origin);
  }
}

/** How many of a domain and those around it are down. */
function downAround({ domains, down }: Domains, domain: number): number {
  let count = 0;
  for (let around = domain; around >= 0; around = domains[around]!.within) count += down[around]!;
  return count;
}

/** Every node in it that works fails; what is being repaired there is left where it is. */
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

/** Whether a domain is serving and holds more members than the service can spare, even when all others are healthy. */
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

/** It is back, and so are its nodes, but for those that other domains still keep down. */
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

/** What is in it is lost: the data, where all of it is here, and its backup, where that is here too. */
function destroyed(own: Domains, domain: number): void {
  const { domains, cluster, signals, faults } = own;
  const { plant } = cluster;
  for (const inner of domains.keys()) if (isWithin(domains, inner, domain)) signals.domainDestroyed(inner);
  if (!holdsData(plant, cluster.nodes, domain)) return;
  const withBackup = isWithin(domains, plant.backupIn, domain);
  loseData(own, 0, withBackup ? "everything" : "storage", cluster.originOf[faults[domain]!]!);
}

/** Nodes that are alike return together: those with the same fault in the same role. */
function returningOrder({ nodes }: Domains, { first, end }: DomainSpec): NodeId[] {
  const inside = Array.from({ length: end - first }, (_, i): NodeId => first + i);
  const { role, fault, slotOf } = nodes;
  const holds = (node: NodeId) => (slotOf[node]! >= 0 ? 0 : 1);
  return inside.sort((a, b) => role[a]! - role[b]! || fault[a]! - fault[b]! || holds(a) - holds(b));
}

/** Is it declared, and waiting for its domain? */
function isHeld({ nodes }: Domains, node: NodeId): boolean {
  const role = nodes.role[node]!;
  return role === BROKEN || role === RESTARTING;
}

/** A node that stands where one was lost: nothing of the old one is left. */
function renew({ nodes, work, signals }: Domains, node: NodeId): void {
  const role = nodes.role[node]!;
  if (role !== LOST && role !== LATENT && role !== BROKEN && role !== RESTARTING) return;
  if (role === LOST || role === LATENT) signals.detectionOff(node);
  nodes.fault[node] = -1;
  work.unfinished[node] = 0;
  signals.nodeBack(node, false);
  signals.nodeRenewed(node);
}

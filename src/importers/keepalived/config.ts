import { said } from "../../input/format/said.js";
import { type Source, Unreadable } from "../../input/source/source.js";
import { formatDuration } from "../../input/units/duration.js";
import type { Format } from "../description/format.js";
import { firstFew, grouped, withoutEffect } from "../description/lists.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Finding, platformFields, type Service, type Value } from "../description/service.js";
import { blocksIn } from "./blocks.js";
import { deafPeers, type Instance, instanceFindings, instanceOf, listIn } from "./instance.js";
import { soundPriority, trackingOf } from "./tracking.js";
import { realServersIn } from "./virtualServer.js";

export const keepalivedConfig: Format = {
  name: "keepalived",
  files: "`keepalived.conf`, of one node or of each",
  reads: "advert_int, priorities, peers, tracked scripts and their weights, real servers and their checks",
  recognises: ({ text }) =>
    /^[ \t]*(global_defs\s*\{|(vrrp_(instance|script)|virtual_server)[ \t]+[^\s=:])/m.test(text),
  read: servicesIn,
};

/** The VRRP instances that can hold one address, the master first. */
type Router = readonly [Instance, ...Instance[]];

function servicesIn(sources: readonly Source[], notes: Notes): Service[] {
  const files = sources.map((source) => blocksIn(source, notes));
  const instances = files
    .flatMap((file) => file.all("vrrp_instance").map((block) => instanceOf(block, file, notes)))
    .sort((a, b) => soundPriority(b, notes) - soundPriority(a, notes));
  const routers = grouped(instances, isPeer).sort(
    (a, b) => b[0].advert.value - a[0].advert.value || b.length - a.length,
  );
  const clusters = grouped(routers, (one, first) => one.some(({ file }) => first.some((other) => other.file === file)));
  const pools = realServersIn(files, notes);
  if (clusters.length + pools.length === 0)
    throw new Unreadable(
      sources[0]!,
      "is a file of keepalived without a vrrp_instance or a real_server; give the file that has them",
    );
  if (clusters.length === 0) notes.leaveOut(files[0]!.at, "outages of the balancer itself, which has no vrrp_instance");
  const services = clusters.map((cluster, i) => ({
    ...clusterOf(cluster, notes),
    name: i === 0 ? "keepalived" : `keepalived ${i + 1}`,
    dependsOn: pools
      .filter(({ at }) => cluster.flat().some(({ file }) => file.at.file === at.file))
      .map(({ name }) => name),
  }));
  return [...services, ...pools];
}

/**
 * Whether two instances are peers. They are matched by address, because virtual_router_id 51 is used almost everywhere.
 */
function isPeer(one: Instance, other: Instance): boolean {
  const idOf = ({ block }: Instance) => block.get("virtual_router_id")?.text;
  if (one.file === other.file) return false;
  return one.addresses[0]
    ? one.addresses.some((address) => other.addresses.includes(address))
    : idOf(one) === idOf(other);
}

/**
 * Builds one service for all addresses of the same nodes. The first, which is the slowest to move, determines the
 * metrics.
 */
function clusterOf(routers: readonly [Router, ...Router[]], notes: Notes): Omit<Service, "name"> {
  const [router, ...others] = routers;
  const [{ block, advert, version, missed }] = router;
  const tracking = trackingOf(router, notes);
  const addresses = firstFew(routers.flatMap(([master]) => master.addresses));
  const hosts = [
    ...new Set(router.flatMap((one) => said(one.block.get("unicast_src_ip")?.text, listIn(one.block, "unicast_peer")))),
  ];
  const findings = [
    ...tracking.findings,
    ...others.flatMap((other) => trackingOf(other, notes).findings).map(withoutEffect),
    ...routers.flatMap(deafPeers),
    ...routers.flat().flatMap(instanceFindings),
  ];
  return {
    at: block.at,
    summary: `keepalived${addresses && ` for ${addresses}`}, advert_int ${formatDuration(advert.value)}`,
    design: "standbysFollow",
    fields: {
      nodes: nodesOf(router, hosts),
      "node.failures": tracking.moves ? undefined : STAYS,
      ...platformFields("keepalived", { version, advert, backupPriority: backupOf(router, notes), missed }),
    },
    hosts,
    timeout: "platform.settings.advert",
    findings: grouped(findings, isRepeated).map(([first]) => first),
  };
}

const isRepeated = (one: Finding, first: Finding): boolean =>
  one.at.file === first.at.file && (one.text === first.text || (one.severity === "note" && one.code === first.code));

const STAYS: Value = {
  value: { hardware: {}, os: {}, application: { recovery: "in-place" } },
  why: "a service that dies keeps the address until it is started again",
};

function nodesOf(router: Router, hosts: readonly string[]): Value<number> {
  const [{ block }] = router;
  const peers = block.get("unicast_peer");
  const isItselfNamed = router.length > 1 || block.get("unicast_src_ip");
  const named = hosts.length + (isItselfNamed ? 0 : 1);
  if (peers && named >= Math.max(2, router.length))
    return { value: named, why: "this node and unicast_peer", at: peers.at };
  if (router.length > 1) return { value: router.length, why: "as many as files are given" };
  return assumed(2, "2 nodes, as the file does not name the others (--nodes)");
}

function backupOf([first, second]: Router, notes: Notes): Value<number> {
  const backup = second ?? (first.startsAsMaster ? undefined : first);
  if (backup?.priority) return { ...backup.priority, value: Math.min(254, soundPriority(backup, notes)) };
  const priority = Math.max(1, Math.min(100, (first.priority?.value ?? 101) - 1));
  return assumed(priority, `priority ${priority} of the backup, which no file tells`);
}

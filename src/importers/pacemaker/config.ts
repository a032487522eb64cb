import { counted, said } from "../../input/format/said.js";
import { Block } from "../../input/source/block.js";
import { placeText, type Source, Unreadable } from "../../input/source/source.js";
import { MAX_RING_NODES } from "../../platforms/corosync.js";
import { hostsOf, isCorosyncConf, nodesOf, type Ring, ringFindings, ringIn, timesOf } from "../corosync/ring.js";
import type { Format } from "../description/format.js";
import { grouped } from "../description/lists.js";
import type { Notes } from "../description/notes.js";
import { assumed, type Finding, noFailover, platformFields, type Service, type Value } from "../description/service.js";
import { voterFindings } from "../description/voters.js";
import { type Cib, propertyOf } from "./cib.js";
import { cibInXml, isCibXml } from "./cibXml.js";
import { cibInCrm, isCrmText } from "./crmText.js";
import { fencingOf } from "./fencing.js";
import { cibInPcs, isPcsText } from "./pcsText.js";
import { quorumOf, twoWriters } from "./quorum.js";
import { resourceFindings, resourcesOf, slowestMonitor } from "./resources.js";

/**
 * Imports Corosync and Pacemaker together, because a cluster's safety depends on both the votes of one and the fencing
 * of the other.
 */
export const pacemakerConfig: Format = {
  name: "Corosync and Pacemaker",
  files: "`corosync.conf` (1.x to 3.x), `cibadmin --query`, `crm configure show`, `pcs config`",
  reads: "nodes, token, consensus, votes, two_node, quorum device, no-quorum-policy, fencing and its delays, monitors",
  recognises: (source) => [isCorosyncConf, isCibXml, isCrmText, isPcsText].some((is) => is(source)),
  read(sources, notes) {
    const rings = sources.filter(isCorosyncConf).map(ringIn);
    const cibs = putTogether(sources.flatMap((source) => cibIn(source) ?? []));
    const cibOf = (ring: Ring) => cibs.find((cib) => areOne(ring, cib));
    const alone = cibs.filter((cib) => !rings.some((ring) => cibOf(ring) === cib));
    return [
      ...rings.map((ring) => clusterOf(ring, cibOf(ring), notes)),
      ...alone.map((cib) => clusterOf(ringBelow(cib, notes), cib, notes)),
    ];
  },
};

function cibIn(source: Source): Cib | undefined {
  if (isCorosyncConf(source)) return undefined;
  return (isCibXml(source) ? cibInXml : isPcsText(source) ? cibInPcs : cibInCrm)(source);
}

/** Merges fragments. A CIB without nodes is a fragment, as kept for `crm configure load`. */
const putTogether = (cibs: readonly Cib[]): Cib[] =>
  grouped(cibs, (one, first) => !one.get("node") || !first.get("node")).map(
    (parts) =>
      new Block(
        "",
        parts[0].at,
        [],
        parts.flatMap(({ inside }) => inside),
      ),
  );

const namesOf = ({ file }: Ring, cib: Cib | undefined): string[] =>
  said(file.get("totem", "cluster_name")?.text, cib && propertyOf(cib, "cluster-name")?.text);

const nodesIn = (cib: Cib | undefined): string[] => [
  ...new Set(cib?.all("node").map(({ text }) => text.toLowerCase())),
];

/** Whether both describe the same cluster: true unless their names differ and they have no node in common. */
const areOne = (ring: Ring, cib: Cib): boolean =>
  new Set(namesOf(ring, cib)).size < 2 || nodesIn(cib).some((node) => hostsOf(ring).includes(node));

/** Assumes the Corosync version that shipped with this Pacemaker, with its defaults. */
function ringBelow(cib: Cib, notes: Notes): Ring {
  const [stack = "", release = ""] = ["cluster-infrastructure", "dc-version"].map((key) => propertyOf(cib, key)?.text);
  const file = /cman/i.test(stack) ? "cman's cluster.conf" : /heartbeat/i.test(stack) ? "Heartbeat's ha.cf" : undefined;
  const lacking = file ? `${file}, which hasim does not read` : "corosync.conf, which can be given beside this file";
  notes.leaveOut(cib.at, `times and votes in ${lacking}: Corosync's defaults are taken`);
  return { file: cib, version: /openais/i.test(stack) ? 1 : /^[01]\./.test(release) ? 2 : 3, stray: [] };
}

function clusterOf(ring: Ring, cib: Cib | undefined, notes: Notes): Service {
  const named = nodesIn(cib);
  const inCib = named.length > 0 ? { value: named.length, why: "nodes", at: cib!.all("node")[0]!.at } : undefined;
  const nodes = nodesOf(ring, notes) ?? inCib ?? assumed(2, "2 nodes, as the file does not count them");
  const { at } = cib ?? ring.file;
  if (nodes.value > MAX_RING_NODES) throw new Unreadable(nodes.at ?? at, `a ring has at most ${MAX_RING_NODES} nodes`);
  const told =
    nodes.value === 1 ? oneNode(nodes, cib) : cib ? managed(ring, cib, nodes, notes) : bare(ring, nodes, notes);
  return {
    ...told,
    name: namesOf(ring, cib)[0] ?? (cib ? "pacemaker" : "corosync"),
    at,
    design: "failsOver",
    hosts: [...hostsOf(ring), ...named],
    findings: said<Finding>(
      told.findings,
      cib && resourceFindings(cib, notes),
      ringFindings(ring, nodes.value),
      inCib &&
        inCib.value !== nodes.value && {
          code: "files-disagree",
          severity: "warning",
          at: inCib.at,
          text: `${counted(inCib.value, "node")} here, ${nodes.value} in ${placeText(nodes.at!)}, which is taken`,
          change: "name the same nodes in both",
        },
    ),
  };
}

type Cluster = Pick<Service, "summary" | "fields" | "timeout" | "findings">;

const oneNode = (nodes: Value<number>, cib: Cib | undefined): Cluster => ({
  summary: cib ? "Pacemaker" : "Corosync",
  fields: { nodes },
  findings: voterFindings(1, nodes.at!, "node"),
});

/** Describes a Corosync ring without a CIB, so that what runs on it is unknown. */
function bare(ring: Ring, nodes: Value<number>, notes: Notes): Cluster {
  const [times, quorum] = [timesOf(ring, nodes, notes), quorumOf(ring, undefined, nodes.value, notes)];
  notes.leaveOut(
    ring.file.at,
    "fencing and the start of what runs on the ring; Pacemaker's CIB can be given beside it",
  );
  return {
    summary: `Corosync, ${times.told}, ${quorum.told}`,
    fields: { nodes, ...quorum.fields, ...platformFields("corosync", times.ring) },
    timeout: "platform.settings.token",
    findings: [...quorum.findings, ...twoWriters(quorum, undefined, nodes.value)],
  };
}

function managed(ring: Ring, cib: Cib, nodes: Value<number>, notes: Notes): Cluster {
  const [times, quorum] = [timesOf(ring, nodes, notes), quorumOf(ring, cib, nodes.value, notes)];
  const fencing = fencingOf(cib, quorum.kept === "two_node", notes);
  const paused = notes.flag(propertyOf(cib, "maintenance-mode"));
  const byHand = said(
    fencing.byHand,
    paused?.value &&
      noFailover(paused.at!, "in maintenance mode nothing is restarted or moved", "maintenance-mode=false"),
  );
  if (byHand[0]) notes.leaveOut(byHand[0].at, "in the time of a failover, the wait for a person; the downtime has it");
  const resources = resourcesOf(cib);
  if (resources[0])
    notes.leaveOut(
      resources[0].at,
      "constraints, and how long resources take to start: they are one service that any node can run",
    );
  return {
    summary: `Pacemaker with ${counted(resources.length, "resource")}, ${fencing.told}, ${times.told}, ${quorum.told}`,
    fields: {
      nodes,
      ...quorum.fields,
      "fencing.action": fencing.off ? undefined : { value: "immediate", why: "the platform counts its time" },
      coverage: byHand[0] && { value: "0%", why: "each takeover waits for a person", at: byHand[0].at },
      ...platformFields("pacemaker", {
        ...Object.fromEntries(Object.entries(times.ring).map(([key, value]) => [`ring.${key}`, value])),
        quorum: { value: quorum.kept, why: quorum.told },
        monitor: slowestMonitor(cib, notes),
        fencing: fencing.takes,
      }),
      "platform.faults.application": { value: "databaseKill", why: "a resource that dies is found by its monitor" },
    },
    timeout: "platform.settings.ring.token",
    findings: [...byHand, ...quorum.findings, ...twoWriters(quorum, fencing, nodes.value), ...fencing.findings],
  };
}

import type { Activity } from "../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import { Impact } from "../disruption/impact.js";
import type { NodeId, OriginId } from "../ids.js";
import { type DomainSpec, isIn, outermost } from "../site/sitesSpec.js";
import { PHASES, Role } from "../vocabulary.js";
import { halt, loseData, resume } from "../work/work.js";
import type { ReplicationSpec } from "./replicationSection.js";

const STORAGE = PHASES.indexOf("storage");
const { IDLE, ACTIVE, MANUAL, LOST } = Role;

interface Copies extends ClusterBench {
  readonly spec: ReplicationSpec;
  /** True if there is one replica per site, rather than one per node. */
  readonly bySite: boolean;
  readonly places: readonly DomainSpec[];
  /** Single cells: 1 if writes are stalled, and 1 if the link to the replica is cut. */
  readonly stalled: Int32Array;
  readonly cut: Int32Array;
  /** Per node: 1 if it alone has the writes from when it served alone. Empty if this is not tracked. */
  readonly ahead: Int32Array;
  readonly alone: Activity;
  readonly lineCut: Activity;
  readonly lineMended: Activity;
}

/**
 * Data replication to a standby or between sites. With asynchronous replication, whatever the surviving replica lacks
 * is lost. With synchronous replication, writes stall when the last standby, a site or the link is lost, until it
 * returns or the others continue without it.
 */
export const replication: ClusterPart = {
  name: "replication",
  /**
   * The origin of stalled writes. It has no disruption class of its own, and uses that of whatever took the replica
   * down.
   */
  origins({ replication: spec, classes }) {
    if (!spec?.stall) return [];
    const copy = { name: "replication", disruption: classes[0]?.modes[0]?.disruption ?? "node" };
    return [copy, ...(spec.line ? [{ name: "line", disruption: "node" as const }] : [])];
  },
  build({ plant: { replication: spec, hosting, sites = [], recovery }, originNamed }) {
    if (!spec || (recovery && !spec.stall)) return undefined;
    const line = spec.stall && spec.line;
    const [ofCopy, ofLine] = [originNamed("replication"), originNamed("line")];
    return {
      groups: [
        { name: "replication", size: 1, fields: { stalled: "value" } },
        { name: "line", size: line ? 1 : 0, fields: { cut: "value" } },
      ],
      activities: {
        goesOnAlone: { of: "replication" },
        lineCut: { of: "line", clock: true },
        lineMended: { of: "line" },
      },
      fails: line ? [{ name: "line to the copy", fault: "line", count: 1 }] : [],
      bind(bench) {
        const own: Copies = {
          spec,
          bySite: hosting === "shared",
          places: outermost(sites),
          stalled: bench.view("replication", "stalled"),
          cut: bench.view("line", "cut"),
          ahead: spec.stale ? bench.view("node", "ahead") : new Int32Array(0),
          alone: bench.activity("goesOnAlone"),
          lineCut: bench.activity("lineCut"),
          lineMended: bench.activity("lineMended"),
          ...bench,
        };
        const { nodes, bySite, cut } = own;
        return {
          hears: {
            begin: () => line && own.lineCut.start(0, line.life),
            nodeLost(node) {
              if (bySite) return workingAt(own, placeOf(own, node)) === 0 ? siteGone(own, node) : undefined;
              const isLast = nodes.slotOf[node]! < 0 && nodes.count[IDLE] === 0 && nodes.count[ACTIVE]! > 0;
              if (isLast) copyGone(own, whatTook(own, node));
            },
            restartsFailed(node) {
              if (bySite && workingAt(own, placeOf(own, node)) === 0) leftBehind(own, node);
            },
            takeoverWorks(node) {
              const slot = nodes.slotOf[node]!;
              if (!bySite && spec.lag && slot >= 0 && isPromoted(own, node))
                loseData(bench, node, whoPromotes(own, node), own.work.origin[slot]!);
            },
            nodeBack(node) {
              if (!bySite || workingAt(own, placeOf(own, node)) === 1) copyBack(own);
            },
          },
          ends: {
            goesOnAlone: () => goOn(own),
            lineCut() {
              if (hasCopy(own)) copyGone(own, ofLine);
              cut[0] = 1;
              own.lineMended.start(0, line!.repair);
            },
            lineMended() {
              cut[0] = 0;
              own.lineCut.start(0, line!.life);
              copyBack(own);
            },
          },
          blames: { lineCut: () => ofLine },
          answers: {
            // A primary that replicates to a standby notices when it fails.
            ...(!bySite && { staysUnseen: () => false }),
            attribute: (seconds, sums, from) => attribute(own, cut[0] === 1 ? ofLine : ofCopy, seconds, sums, from),
          },
          countFailed(counts, from) {
            if (line) counts[from]! += cut[0]!;
          },
        };
      },
    };
  },
};

/**
 * Returns whether a standby is promoted with its current copy while the server is still down. A standby that was down
 * itself lacks more (see `unreplicatedWritesMechanism`).
 */
function isPromoted({ nodes, work, gates, ahead }: Copies, node: NodeId): boolean {
  if (work.sure[node] === 1 || gates.isAttended(node)) return false;
  return !ahead.some((is, other) => is === 1 && other !== node && nodes.role[other]! >= LOST);
}

/**
 * Returns the cause of a failover's data loss. A replica that lags too much for automatic failover is promoted by an
 * operator, unless a server returns first.
 */
const whoPromotes = ({ spec, nodes }: Copies, node: NodeId) =>
  spec.maxLag !== undefined && nodes.role[node] === MANUAL ? "promotion" : "takeover";

const whatTook = ({ cluster, nodes }: Copies, node: NodeId): OriginId => cluster.originOf[nodes.fault[node]!]!;

/** Stalls writes because their synchronous replica is gone, unless they already continue without it. */
function copyGone(own: Copies, why: OriginId): void {
  const { spec, stalled, cut, alone } = own;
  if (!spec.stall || stalled[0] === 1 || cut[0] === 1) return;
  stalled[0] = 1;
  halt(own, why, Impact.STALL);
  alone.start(0, spec.stall);
}

/** Handles a replica's return, which has no effect while the link to it is cut. */
function copyBack(own: Copies): void {
  if (own.cut[0] !== 1) waitsNoMore(own);
}

function waitsNoMore(own: Copies): void {
  if (own.stalled[0] === 0) return;
  own.alone.cancel(0);
  goOn(own);
}

function goOn(own: Copies): void {
  own.stalled[0] = 0;
  resume(own);
}

/** Handles the loss of a site's last node, alone or with the site. The site no longer replicates the others' writes. */
function siteGone(own: Copies, node: NodeId): void {
  const { inPlace, firstRestart } = own.cluster.faults[own.nodes.fault[node]!]!;
  if (!inPlace && firstRestart < 0) leftBehind(own, node);
  if (servesBeside(own, placeOf(own, node))) copyGone(own, whatTook(own, node));
  else waitsNoMore(own);
}

/** Records the loss of the writes that a site had not yet sent. Site recovery records its own data loss. */
function leftBehind(own: Copies, node: NodeId): void {
  const { spec, cluster, gates } = own;
  if (spec.lag && !cluster.plant.recovery && !gates.isAttended(node))
    loseData(own, node, "takeover", whatTook(own, node));
}

const placeOf = ({ places }: Copies, node: NodeId): DomainSpec => places.find((place) => isIn(place, node))!;

/** Returns how many nodes work at a site. */
function workingAt({ nodes }: Copies, { first, end }: DomainSpec): number {
  let working = 0;
  for (let node = first; node < end; node++) if (nodes.role[node]! < LOST) working++;
  return working;
}

/** Returns whether a node outside this site is serving, and so writing to it. */
function servesBeside({ nodes }: Copies, place: DomainSpec): boolean {
  return nodes.role.some((role, node) => role === ACTIVE && !isIn(place, node));
}

/** Returns whether there is a replica at the other end of the link for writes to wait for. */
function hasCopy(own: Copies): boolean {
  const { nodes, bySite, places } = own;
  if (nodes.count[ACTIVE] === 0) return false;
  if (!bySite) return nodes.count[IDLE]! > 0;
  return places.every((place) => place.end === place.first || workingAt(own, place) > 0);
}

function attribute(
  { stalled, nodes }: Copies,
  origin: OriginId,
  seconds: number,
  sums: Float64Array,
  from: number,
): true | undefined {
  if (stalled[0] === 0 || nodes.count[ACTIVE] === 0) return undefined;
  sums[from + STORAGE]! += seconds;
  sums[from + PHASES.length + origin]! += seconds;
  return true;
}

import type { Activity } from "../../kernel/assembly/part.js";
import type { ClusterBench, ClusterPart } from "../clusterPart.js";
import type { OriginId } from "../ids.js";
import { PHASES, Role } from "../vocabulary.js";
import { halt, loseData, resume } from "../work/work.js";
import {
  abandonUnits,
  isShort,
  renewUnits,
  Unit,
  type Units,
  unitBack,
  unitDown,
  unitFailed,
  unitOut,
  unitRebuilt,
} from "./units.js";

const STORAGE = PHASES.indexOf("storage");
const { DECLARING, PROVISIONING, RESTORING: RESTORING_SERVER } = Role;

/** The states of lost data: being restored, or with nowhere to restore it to. 0 means that the data is intact. */
const RESTORING = 1;
const NOWHERE = 2;

interface Storage extends ClusterBench, Units {
  readonly work: ClusterBench["work"];
  readonly origin: OriginId;
  readonly headFails: Activity;
  readonly headMended: Activity;
  readonly restored: Activity;
  /** Single cells: whether the storage head is down, the data is lost, and its failure domain is down. */
  readonly headDown: Int32Array;
  readonly dataLost: Int32Array;
  readonly dark: Int32Array;
  /** A single cell: the origin that first made the data unavailable. It is read only while the data is unavailable. */
  readonly why: Int32Array;
}

/**
 * Storage that all nodes share. Units fail and are rebuilt. If more fail at once than it tolerates, or the last
 * redundant copy is unreadable, the data is lost and restored from the backup. No node can serve while the data is
 * lost, too few units are reachable for a write, or the storage head or its failure domain is down.
 */
export const storage: ClusterPart = {
  name: "storage",
  origins: (plant) => (plant.storage ? [{ name: "storage", disruption: "node" }] : []),
  build({ plant: { storage: spec }, originNamed }) {
    if (!spec) return undefined;
    const one = { name: "unit of storage", fault: "storage unit", count: spec.units };
    return {
      groups: [
        { name: "unit", size: spec.units, fields: { lost: "value", turn: "rank" } },
        {
          name: "storage",
          size: 1,
          fields: {
            rebuilding: "value",
            waiting: "label",
            missing: "label",
            gone: "label",
            stalled: "label",
            headDown: "value",
            dataLost: "value",
            dark: "value",
            why: "value",
          },
        },
      ],
      activities: {
        unitFails: { of: "unit", clock: true },
        unitRebuilt: { of: "unit" },
        headFails: { of: "storage", clock: true },
        headMended: { of: "storage" },
        restored: { of: "storage" },
        ...(spec.down && { unitDown: { of: "unit", clock: true }, unitBack: { of: "unit" }, unitOut: { of: "unit" } }),
      },
      choices: { readable: { of: "storage", mayFail: true } },
      levels: ["dataLost", ...(spec.minimum === undefined ? [] : ["dataShort"])],
      fails: spec.head ? [one, { name: "head of storage", fault: "storage head", count: 1 }] : [one],
      bind(bench) {
        const { activity, view } = bench;
        const own: Storage = {
          spec,
          origin: originNamed("storage"),
          unitFails: activity("unitFails"),
          unitRebuilt: activity("unitRebuilt"),
          headFails: activity("headFails"),
          headMended: activity("headMended"),
          restored: activity("restored"),
          absence: spec.down && {
            begins: activity("unitDown"),
            ends: activity("unitBack"),
            tooLong: activity("unitOut"),
          },
          readable: bench.choice("readable"),
          lost: view("unit", "lost"),
          turn: view("unit", "turn"),
          rebuilding: view("storage", "rebuilding"),
          waiting: view("storage", "waiting"),
          missing: view("storage", "missing"),
          gone: view("storage", "gone"),
          stalled: view("storage", "stalled"),
          headDown: view("storage", "headDown"),
          dataLost: view("storage", "dataLost"),
          dark: view("storage", "dark"),
          why: view("storage", "why"),
          ...bench,
        };
        const { headDown, dataLost, dark, origin } = own;
        return {
          hears: {
            begin: () => begin(own),
            domainTurned(domain, isDown, why) {
              if (domain !== spec.domain) return;
              if (!isDown && own.dataLost[0] === NOWHERE) restore(own);
              turn(own, dark, isDown ? 1 : 0, why);
            },
            domainDestroyed(domain) {
              if (domain === spec.domain) turns(own, () => destroyed(own));
            },
          },
          ends: {
            unitFails: (unit) =>
              turns(own, () => {
                if (unitFailed(own, unit)) dataGone(own);
              }),
            unitRebuilt: (unit) => turns(own, () => unitRebuilt(own, unit)),
            ...(spec.down && {
              unitDown: (unit: number) => turns(own, () => unitDown(own, unit)),
              unitBack: (unit: number) => turns(own, () => unitBack(own, unit)),
              unitOut: (unit: number) => turns(own, () => unitOut(own, unit)),
            }),
            headFails() {
              own.headMended.start(0, spec.head!.repair);
              turn(own, headDown, 1);
            },
            headMended() {
              own.headFails.start(0, spec.head!.life);
              turn(own, headDown, 0);
            },
            restored() {
              renewUnits(own);
              turn(own, dataLost, 0);
            },
          },
          blames: { unitFails: () => origin, headFails: () => origin, ...(spec.down && { unitDown: () => origin }) },
          answers: { attribute: (seconds, sums, from) => attribute(own, seconds, sums, from) },
          measure(levels, from) {
            levels[from] = dataLost[0] === 0 && !isRebuilt(own) ? 0 : 1;
            if (spec.minimum !== undefined) levels[from + 1] = isShort(own) ? 1 : 0;
          },
          countFailed(counts, from) {
            for (const is of own.lost) if (is !== Unit.WHOLE) counts[from]!++;
            if (spec.head) counts[from + 1]! += headDown[0]!;
          },
        };
      },
    };
  },
};

function begin(own: Storage): void {
  renewUnits(own);
  if (own.spec.head) own.headFails.start(0, own.spec.head.life);
}

/** Sets or clears one of the conditions that make the data unavailable. `cause` is its origin. */
function turn(own: Storage, cell: Int32Array, value: 0 | 1, why = own.origin): void {
  turns(
    own,
    () => {
      cell[0] = value;
    },
    why,
  );
}

/** Applies a change to the storage, and halts the work while the data is unavailable. */
function turns(own: Storage, happens: () => void, why = own.origin): void {
  const before = isOut(own);
  happens();
  const now = isOut(own);
  if (now === before) return;
  own.why[0] = now ? why : 0;
  if (now) halt(own, why);
  else resume(own);
}

/** Returns whether the server and its data are permanently lost, pending a restore of the backup on another server. */
const isRebuilt = ({ nodes: { count } }: Storage): boolean =>
  count[DECLARING]! + count[PROVISIONING]! + count[RESTORING_SERVER]! > 0;

const isOut = (own: Storage): boolean => own.headDown[0]! + own.dataLost[0]! + own.dark[0]! > 0 || isShort(own);

/** Handles a loss with nothing left to rebuild from: the units are replaced and the backup is restored. */
function dataGone(own: Storage): void {
  loseData(own, 0, "storage", own.origin);
  abandonUnits(own);
  restore(own);
}

function restore({ dataLost, restored, spec }: Storage): void {
  dataLost[0] = RESTORING;
  restored.start(0, spec.restore);
}

/** Handles the destruction of the storage's failure domain. The data cannot be restored until the domain is back. */
function destroyed(own: Storage): void {
  abandonUnits(own);
  own.restored.cancel(0);
  own.dataLost[0] = NOWHERE;
}

/** Attributes all downtime to the storage while the data is unavailable, whatever else has failed. */
function attribute(own: Storage, seconds: number, sums: Float64Array, from: number): true | undefined {
  if (!isOut(own)) return undefined;
  sums[from + STORAGE]! += seconds;
  sums[from + PHASES.length + own.why[0]!]! += seconds;
  return true;
}

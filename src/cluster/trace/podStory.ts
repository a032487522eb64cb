import type { Cluster } from "../cluster.js";
import type { ClusterWorld } from "../clusterWorld.js";
import { Role } from "../vocabulary.js";
import { halting } from "../work/disruptions.js";
import { nodeName, type Told } from "./storyWords.js";

const { ACTIVE, TAKING, MANUAL, LOST } = Role;

/** Traces what happens to pods, by comparing each one's location and state before and after an activity. */
export class PodTeller {
  private readonly room: number;
  private readonly placeOf: Int32Array;
  private readonly stateOf: Int32Array;

  constructor({ plant }: Cluster) {
    this.room = plant.room ?? 0;
    this.placeOf = new Int32Array(this.room ? plant.slots : 0);
    this.stateOf = new Int32Array(this.placeOf.length);
  }

  before(world: ClusterWorld): void {
    for (const slot of this.placeOf.keys()) {
      const place = placeOf(world, slot);
      this.placeOf[slot] = place;
      this.stateOf[slot] = place < 0 ? -1 : world.view("place", "state")[place]!;
    }
  }

  after(world: ClusterWorld): Told[] {
    return [...this.placeOf.keys()].flatMap((slot): Told[] => {
      const place = placeOf(world, slot);
      const state = place < 0 ? -1 : world.view("place", "state")[place]!;
      if (place === this.placeOf[slot] && state === this.stateOf[slot]) return [];
      const told = this.change(state, nodeName(Math.floor(place / this.room)));
      return told ? [{ subject: podName(slot), ...told }] : [];
    });
  }

  private change(state: number, node: string): Omit<Told, "subject"> | undefined {
    if (state === LOST) return { what: "lost", detail: `is lost with ${node}` };
    if (state === TAKING) return { what: "takeover", detail: `starts on ${node}, which has room for it` };
    if (state === MANUAL) return { what: "takeover", detail: `does not start on ${node} by itself: a person has to` };
    return state === ACTIVE ? { what: "restored", detail: `serves on ${node}` } : undefined;
  }
}

export const podName = (slot: number): string => `pod ${slot + 1}`;

/** Describes how many pods are serving on a node. */
export function podsOn({ plant: { room = 0 } }: Cluster, world: ClusterWorld, node: number): string {
  const states = world.view("place", "state").subarray(node * room, (node + 1) * room);
  const serving = states.filter((state) => state === ACTIVE).length;
  return `works, ${serving} ${serving === 1 ? "pod serves" : "pods serve"} on it`;
}

const placeOf = (world: ClusterWorld, slot: number): number => world.view("place", "slot").indexOf(slot);

/**
 * Returns the events of a service-wide disruption as it begins, is detected and ends. `index` identifies the disruption
 * whose activity fired.
 */
export function disruptionTold({ plant }: Cluster, activity: string, one: number, world: ClusterWorld): Told[] {
  if (!activity.startsWith("disruption")) return [];
  const { origin, mending } = halting(plant)[one]!;
  const isPlanned = mending === "planned";
  const told = (what: string, detail: string): Told[] => [
    { what, subject: "the service", detail: `${detail} (${origin})` },
  ];
  if (activity === "disruptionMended") return told("over", "may go on");
  const isStopped = world.view("disruption", "state")[one] === 0;
  if (isStopped || (isPlanned && activity === "disruptionFound")) return [];
  if (isPlanned) return told("planned", "is stopped by plan");
  if (activity === "disruptionFound") return told("found", "is known to be broken");
  return told("fault", "is broken, though every node works");
}

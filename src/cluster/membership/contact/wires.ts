import type { ClusterPart, Origin } from "../../clusterPart.js";
import type { NetworkSpec } from "../../network/networkSpec.js";
import { Mark } from "../../vocabulary.js";
import { type GroupsBench, withGroups } from "../groupsBench.js";
import type { Membership } from "../membership.js";
import { startRepair } from "./faultDuration.js";

/** Mechanism for the failure and repair of links, switches and node ports. */
export const wires: ClusterPart = {
  name: "wires",
  origins: ({ membership }) => (membership ? originsOf(membership.network) : []),
  build({ membership }) {
    if (!membership) return undefined;
    const { topology, plan, wireOrigin, portOrigin } = membership;
    const { wires: all, wireClass, rings, nodes } = topology;
    const { nic } = plan.network;
    const ports = topology.ports ? nodes * rings : 0;
    const named = wiresByName(membership);
    return {
      groups: [
        { name: "wire", size: all.length, classes: wireClass, fields: { down: "value", seen: "value" } },
        {
          name: "port",
          size: ports,
          within: "node",
          parent: Array.from({ length: ports }, (_, port) => Math.floor(port / rings)),
          classes: Array.from({ length: ports }, (_, port) => port % rings),
          fields: { down: "value", seen: "value" },
        },
      ],
      fails: [
        ...named.map(({ name, fault, wires }) => ({ name, fault, count: wires.length })),
        ...(ports > 0 ? [{ name: "network card", fault: "nic", count: ports }] : []),
      ],
      activities: {
        /** A link or switch fails, and is repaired. */
        cut: { of: "wire", clock: true },
        mend: { of: "wire" },
        /** A node's port on a ring fails, and is repaired. */
        unplug: { of: "port", clock: true },
        plug: { of: "port" },
      },
      /** Whether the fault outlasts the platform's timeouts. */
      choices: { wireOutcome: { of: "wire" }, portOutcome: { of: "port" } },
      bind(clusterBench) {
        const bench = withGroups(clusterBench);
        const { wireDown, portDown } = bench.state;
        const cut = bench.activity("cut");
        const mend = bench.activity("mend");
        const unplug = bench.activity("unplug");
        const plug = bench.activity("plug");
        const wireOutcome = bench.choice("wireOutcome");
        const portOutcome = bench.choice("portOutcome");
        return {
          hears: {
            begin() {
              for (const [wire, { spec }] of all.entries()) cut.start(wire, spec.life);
              if (nic) for (const port of portDown.keys()) unplug.start(port, nic.life);
            },
          },
          ends: {
            cut: (wire) => turn(bench, wireDown, wire, 1, startRepair(mend, wireOutcome, wire, all[wire]!.spec)),
            mend(wire) {
              cut.start(wire, all[wire]!.spec.life);
              turn(bench, wireDown, wire, 0);
            },
            unplug: (port) => turn(bench, portDown, port, 1, startRepair(plug, portOutcome, port, nic!)),
            plug(port) {
              unplug.start(port, nic!.life);
              turn(bench, portDown, port, 0);
            },
          },
          countFailed(counts, from) {
            for (const [j, { wires }] of named.entries())
              for (const wire of wires) counts[from + j]! += wireDown[wire]!;
            for (const down of portDown) counts[from + named.length]! += down;
          },
          blames: {
            cut: (wire) => wireOrigin[wire]!,
            mend: (wire) => wireOrigin[wire]!,
            unplug: () => portOrigin,
            plug: () => portOrigin,
          },
        };
      },
    };
  },
};

/** Returns the downtime origins of a network. Its faults are in the same disruption class as node failures. */
const originsOf = ({ links, switch: hasSwitches, nic }: NetworkSpec): Origin[] =>
  [...(links.length > 0 ? ["link"] : []), ...(hasSwitches ? ["switch"] : []), ...(nic ? ["nic"] : [])].map((name) => ({
    name,
    disruption: "node",
  }));

/**
 * Marks a link, switch or port as down or up, which may change connectivity. The loss of a redundant path goes
 * unnoticed.
 */
function turn(
  { mark, signals }: GroupsBench,
  down: Int32Array,
  subject: number,
  value: 0 | 1,
  timelines?: number,
): void {
  down[subject] = value;
  mark(Mark.WIRE_TURNED, subject);
  signals.contactTurned(timelines);
}

/** Returns the indexes of identical links and switches, grouped under a name made from their racks. */
function wiresByName({ topology, plan }: Membership): { name: string; fault: string; wires: number[] }[] {
  const rack = (place: number) => plan.network.racks[place % topology.racks]!.name;
  const nameOf = topology.wires.map(({ kind, from, to }) =>
    kind === "link" ? `link ${rack(from)}–${rack(to)}` : `switch ${rack(from)}`,
  );
  const named = new Map(nameOf.map((name) => [name, [] as number[]]));
  for (const [wire, name] of nameOf.entries()) named.get(name)!.push(wire);
  return [...named].map(([name, wires]) => ({ name, fault: topology.wires[wires[0]!]!.kind, wires }));
}

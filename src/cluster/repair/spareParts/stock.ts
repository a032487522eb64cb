import type { ClusterMechanism } from "../../clusterMechanism.js";

/**
 * A stock of spare parts, of which each crew repair takes one. It follows an (S − 1, S) base-stock policy: one part is
 * on order for each that was taken, and one more for each waiting repair.
 */
export const sparePartsMechanism: ClusterMechanism = {
  name: "stock",
  build({ config: { spareParts: spec }, nodes }) {
    if (!spec) return undefined;
    return {
      groups: [
        { name: "shelf", size: 1, fields: { left: "value" } },
        { name: "order", size: spec.parts + nodes, fields: { open: "value" } },
      ],
      activities: { delivery: { of: "order" } },
      bind(context) {
        const left = context.view("shelf", "left");
        const open = context.view("order", "open");
        const queued = context.view("pool", "queued");
        const delivery = context.activity("delivery");
        left[0] = spec.parts;
        const placeOrder = (order: number) => {
          open[order] = 1;
          delivery.start(order, spec.reorder);
        };
        const cancelOrder = (order: number) => {
          open[order] = 0;
          delivery.cancel(order);
        };
        return {
          onGate: { hasSparePart: () => left[0]! > 0 },
          onSignal: {
            crewRepairStarted() {
              left[0]!--;
            },
            settled() {
              const wanted = Math.max(0, spec.parts + sum(queued) - left[0]!);
              for (let more = wanted - sum(open); more > 0; more--) placeOrder(open.indexOf(0));
              for (let fewer = sum(open) - wanted; fewer > 0; fewer--) cancelOrder(open.lastIndexOf(1));
            },
          },
          onComplete: {
            delivery(order) {
              open[order] = 0;
              left[0]!++;
              context.signals.sparePartsArrived();
            },
          },
        };
      },
    };
  },
};

const sum = (cells: Int32Array): number => {
  let total = 0;
  for (const cell of cells) total += cell;
  return total;
};

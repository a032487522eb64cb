import type { ClusterPart } from "../../clusterPart.js";

/**
 * A stock of spare parts, of which each crew repair takes one. It follows an (S − 1, S) base-stock policy: one part is
 * on order for each that was taken, and one more for each waiting repair.
 */
export const stock: ClusterPart = {
  name: "stock",
  build({ plant: { spareParts: spec }, nodes }) {
    if (!spec) return undefined;
    return {
      groups: [
        { name: "shelf", size: 1, fields: { left: "value" } },
        { name: "order", size: spec.parts + nodes, fields: { open: "value" } },
      ],
      activities: { delivery: { of: "order" } },
      bind(bench) {
        const left = bench.view("shelf", "left");
        const open = bench.view("order", "open");
        const queued = bench.view("pool", "queued");
        const delivery = bench.activity("delivery");
        left[0] = spec.parts;
        const place = (order: number) => {
          open[order] = 1;
          delivery.start(order, spec.reorder);
        };
        const callOff = (order: number) => {
          open[order] = 0;
          delivery.cancel(order);
        };
        return {
          answers: { hasPart: () => left[0]! > 0 },
          hears: {
            crewBegins() {
              left[0]!--;
            },
            settled() {
              const wanted = Math.max(0, spec.parts + sum(queued) - left[0]!);
              for (let more = wanted - sum(open); more > 0; more--) place(open.indexOf(0));
              for (let fewer = sum(open) - wanted; fewer > 0; fewer--) callOff(open.lastIndexOf(1));
            },
          },
          ends: {
            delivery(order) {
              open[order] = 0;
              left[0]!++;
              bench.signals.partsCame();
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

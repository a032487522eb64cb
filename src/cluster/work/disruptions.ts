import type { ClusterPart } from "../clusterPart.js";
import type { Plant } from "../plant.js";
import { Mark, PHASES } from "../vocabulary.js";
import { halt, loseData, resume } from "./work.js";

const PLANNED = PHASES.indexOf("planned");
const DETECTION = PHASES.indexOf("detection");

const ABSENT = 0;
const UNSEEN = 1;
const FOUND = 2;

/**
 * Events that stop the whole service at once. Each one occurs, is detected and is fixed independently, even during
 * another.
 */
export const disruptions: ClusterPart = {
  name: "disruptions",
  origins: (plant) => halting(plant).map(({ origin: name, disruption }) => ({ name, disruption })),
  build({ plant, originNamed }) {
    const specs = halting(plant);
    if (specs.length === 0) return undefined;
    return {
      plans: specs.some(({ mending }) => mending === "planned"),
      groups: [{ name: "disruption", size: specs.length, classes: [...specs.keys()], fields: { state: "value" } }],
      activities: {
        disruptionStrikes: { of: "disruption", clock: true },
        disruptionFound: { of: "disruption" },
        disruptionMended: { of: "disruption" },
      },
      /** Whether it is stopped before it reaches every node: 0 yes, 1 no. */
      choices: { reachesAll: { of: "disruption" } },
      bind(bench) {
        const state = bench.view("disruption", "state");
        const strikes = bench.activity("disruptionStrikes");
        const found = bench.activity("disruptionFound");
        const mended = bench.activity("disruptionMended");
        const origins = specs.map(({ origin }) => originNamed(origin));
        const phases = specs.map(({ mending }) => PHASES.indexOf(mending));
        const reachesAll = bench.choice("reachesAll");
        const isStopped = (one: number) => {
          const { stops = 0 } = specs[one]!;
          return stops > 0 && reachesAll(one, [stops, 1 - stops]) === 0;
        };
        const arm = (one: number) => strikes.start(one, specs[one]!.every);
        return {
          hears: {
            begin() {
              for (const one of specs.keys()) arm(one);
            },
          },
          ends: {
            disruptionStrikes(one) {
              if (isStopped(one)) return arm(one);
              state[one] = UNSEEN;
              if (specs[one]!.losesData) loseData(bench, 0, "corruption", origins[one]!);
              if (phases[one] === PLANNED) bench.mark(Mark.PLANNED, 0);
              halt(bench, origins[one]!);
              if (phases[one] !== PLANNED) bench.mark(Mark.UNNOTICED, 1 + one);
              found.start(one, specs[one]!.found);
            },
            disruptionFound(one) {
              state[one] = FOUND;
              if (phases[one] !== PLANNED) bench.mark(Mark.NOTICED, 1 + one);
              mended.start(one, specs[one]!.mended);
            },
            disruptionMended(one) {
              state[one] = ABSENT;
              resume(bench);
              arm(one);
            },
          },
          blames: { disruptionStrikes: (one) => origins[one]! },
          answers: {
            attribute(seconds, sums, from) {
              let present = 0;
              for (const is of state) if (is !== ABSENT) present++;
              if (present === 0) return undefined;
              for (let one = 0; one < state.length; one++) {
                if (state[one] === ABSENT) continue;
                sums[from + (state[one] === UNSEEN ? DETECTION : phases[one]!)]! += seconds / present;
                sums[from + PHASES.length + origins[one]!]! += seconds / present;
              }
              return true;
            },
          },
        };
      },
    };
  },
};

/**
 * Returns the disruptions that stop the whole service. Those that hit individual nodes are shocks (`node/shocks.ts`).
 */
export const halting = ({ disruptions = [] }: Plant) => disruptions.filter(({ perNode }) => perNode === undefined);

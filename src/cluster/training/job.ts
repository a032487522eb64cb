import type { ClusterPart } from "../clusterPart.js";
import type { OriginId } from "../ids.js";
import { PHASES } from "../vocabulary.js";
import { isOut } from "../work/service.js";
import { loseData } from "../work/work.js";

/** The states of the job: running, halted until all slots are available, and restarting. */
const RUNS = 0;
const STANDS = 1;
const BEGINS = 2;

const RESTART = PHASES.indexOf("restart");

/**
 * A job that all slots run together. It stops when any slot is lost or the work is halted. Once everything is available
 * it restarts, and restarts again if something fails meanwhile. Checkpoints are not simulated here: they are computed
 * from how long the job ran (`study/work/`).
 */
export const job: ClusterPart = {
  name: "job",
  build({ plant }) {
    const { restart } = plant;
    return (
      restart && {
        fields: { whole: { job: "value", jobOrigin: "value" } },
        activities: { restart: { of: "whole", reaction: true } },
        bind(bench) {
          const { cluster, nodes, work } = bench;
          const state = bench.view("whole", "job");
          const stoppedBy = bench.view("whole", "jobOrigin");
          const begins = bench.activity("restart");
          const isInPlace = () => !isOut(cluster, nodes, work) && work.halted[0] === (state[0] === RUNS ? 0 : 1);
          const stops = (origin: OriginId) => {
            // If the activity has no origin, blame whatever took a slot, or else the first origin, since every second
            // must be attributed to something.
            stoppedBy[0] =
              origin >= 0
                ? origin
                : Math.max(
                    0,
                    work.lostBy.findIndex((slots) => slots > 0),
                  );
            state[0] = STANDS;
            loseData(bench, 0, "interruption", stoppedBy[0]!);
            // Individual slots of a job are not marked, because marking thousands of them would dominate the run time.
            work.halted[0]!++;
          };
          return {
            ends: {
              restart() {
                state[0] = RUNS;
                stoppedBy[0] = 0;
                work.halted[0]!--;
              },
            },
            hears: {
              settled(origin) {
                const ready = isInPlace();
                if (ready === (state[0] !== STANDS)) return;
                if (state[0] === RUNS) stops(origin);
                else if (ready) {
                  state[0] = BEGINS;
                  begins.start(0, restart);
                } else {
                  state[0] = STANDS;
                  begins.cancel(0);
                }
              },
            },
            answers: {
              attribute(seconds, sums, from) {
                if (state[0] !== BEGINS) return undefined;
                sums[from + RESTART]! += seconds;
                sums[from + PHASES.length + stoppedBy[0]!]! += seconds;
                return true;
              },
            },
          };
        },
      }
    );
  },
};

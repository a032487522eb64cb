import type { ClusterMechanism } from "../clusterMechanism.js";
import type { DowntimeOriginId } from "../ids.js";
import { DOWNTIME_PHASES } from "../nodeRolesAndEventKinds.js";
import { isServiceDown } from "../service/serviceLevel.js";
import { recordDataLoss } from "../service/workSlotStates.js";

/** The states of the job: running, halted until all slots are available, and restarting. */
const RUNNING = 0;
const HALTED = 1;
const RESTARTING = 2;

const RESTART = DOWNTIME_PHASES.indexOf("restart");

/**
 * A job that all slots run together. It stops when any slot is lost or the work is halted. Once everything is available
 * it restarts, and restarts again if something fails meanwhile. Checkpoints are not simulated here: they are computed
 * from how long the job ran (`study/workload/`).
 */
export const trainingJobMechanism: ClusterMechanism = {
  name: "job",
  build({ config }) {
    const { restart } = config;
    return (
      restart && {
        fields: { whole: { job: "value", jobOrigin: "value" } },
        activities: { restart: { of: "whole", reaction: true } },
        bind(context) {
          const { cluster, nodes, work } = context;
          const state = context.view("whole", "job");
          const stoppedBy = context.view("whole", "jobOrigin");
          const restarting = context.activity("restart");
          const isReady = () =>
            !isServiceDown(cluster, nodes, work) && work.halted[0] === (state[0] === RUNNING ? 0 : 1);
          const interrupt = (origin: DowntimeOriginId) => {
            // If the activity has no origin, blame whatever took a slot, or else the first origin, since every second
            // must be attributed to something.
            stoppedBy[0] =
              origin >= 0
                ? origin
                : Math.max(
                    0,
                    work.lostBy.findIndex((slots) => slots > 0),
                  );
            state[0] = HALTED;
            recordDataLoss(context, 0, "interruption", stoppedBy[0]!);
            // Individual slots of a job are not marked, because marking thousands of them would dominate the run time.
            work.halted[0]!++;
          };
          return {
            onComplete: {
              restart() {
                state[0] = RUNNING;
                stoppedBy[0] = 0;
                work.halted[0]!--;
              },
            },
            onSignal: {
              settled(origin) {
                const ready = isReady();
                if (ready === (state[0] !== HALTED)) return;
                if (state[0] === RUNNING) interrupt(origin);
                else if (ready) {
                  state[0] = RESTARTING;
                  restarting.start(0, restart);
                } else {
                  state[0] = HALTED;
                  restarting.cancel(0);
                }
              },
            },
            onGate: {
              attribute(seconds, sums, from) {
                if (state[0] !== RESTARTING) return undefined;
                sums[from + RESTART]! += seconds;
                sums[from + DOWNTIME_PHASES.length + stoppedBy[0]!]! += seconds;
                return true;
              },
            },
          };
        },
      }
    );
  },
};

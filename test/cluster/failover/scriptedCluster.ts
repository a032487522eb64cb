import { withInvariantChecks } from "../../../src/cluster/invariants.js";
import { NodeRole } from "../../../src/cluster/nodeRolesAndEventKinds.js";
import { buildModel } from "../membership/quorumScenarios.js";

/** Every step takes time, so that a test decides when it ends. */
const BASE = {
  architecture: "active-passive",
  node: { failures: { hardware: { mtbf: "1y", mttr: "8h" } } },
  crews: "unlimited",
  detection: "5s",
  failover: "30s",
  manualRecovery: "1h",
  coverage: "90%",
};

/** Builds a cluster whose activities a test completes one by one. A choice takes its first possible branch, unless `branches` names another. */
export function scriptCluster(document: object) {
  const model = withInvariantChecks(buildModel(JSON.stringify({ ...BASE, ...document })));
  const world = model.newWorld();
  const pending = new Map();
  const branches = {};
  /** The weights with which each choice was last made. */
  const weights = {};
  const toKey = (activity, subject) => `${model.activities[activity].name} ${subject}`;
  const scheduler = {
    start: (activity, subject, { mean }, speed = 1) =>
      pending.set(toKey(activity, subject), { activity, subject, mean, speed }),
    cancel: (activity, subject) => pending.delete(toKey(activity, subject)),
    scale: (activity, subject, speed) => Object.assign(pending.get(toKey(activity, subject)) ?? {}, { speed }),
    choose(choice, _, offered) {
      const { name } = model.choices[choice];
      weights[name] = [...offered];
      return branches[name] ?? offered.findIndex((weight) => weight > 0);
    },
    mark() {},
  };
  model.begin(world, scheduler);
  return {
    branches,
    weights,
    /** Returns the mean seconds of a pending activity, such as "takeover 1", at its speed. */
    getMeanTime: (key: string) => pending.get(key) && pending.get(key).mean / pending.get(key).speed,
    /** Completes pending activities, such as "fail 0, detect 0", and returns the role of each node. */
    play(steps: string): string {
      for (const key of steps.split(", ")) {
        if (!pending.get(key)?.speed) throw new Error(`${key} is not running; pending: ${[...pending.keys()]}`);
        const { activity, subject } = pending.get(key);
        pending.delete(key);
        model.fire(activity, subject, world, scheduler);
      }
      return [...world.nodes.role].map((role) => Object.keys(NodeRole)[role]).join(" ");
    },
  };
}

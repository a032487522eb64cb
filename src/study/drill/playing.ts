import type { Design } from "../../architectures/architecture.js";
import type { ClusterWorld } from "../../cluster/clusterWorld.js";
import { type DrillModel, drillModel } from "../../cluster/drillModel.js";
import { CARRIED } from "../../cluster/faultInjection/lanes.js";
import { NO_QUORUM, oneRack, withHandling } from "../../cluster/membership/membershipPlan.js";
import { isClusterModel } from "../../cluster/model.js";
import type { Plant } from "../../cluster/plant.js";
import { DrillStoryteller, HEARD, MISSED } from "../../cluster/trace/drillStory.js";
import { statusOf } from "../../cluster/trace/status.js";
import type { Told } from "../../cluster/trace/storyWords.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import { DOWN } from "../../kernel/model.js";
import { masterKey } from "../../kernel/random/streams.js";
import type { Lane } from "../../results/drill.js";
import type { ExperimentAsked, FaultAsked } from "../../scenario/drill/experiment.js";
import type { Scenario } from "../../scenario/scenario.js";
import { Chronicle, type Entry } from "../../solvers/simulation/drill/chronicle.js";
import { DrillReading, type Playing } from "../../solvers/simulation/drill/drill.js";
import { listNetworkFaults, type NetworkFault } from "../cutTiming.js";
import { decideNetworkFaults } from "../platformNetwork.js";
import { LaneKeeper } from "./laneKeeper.js";
import { losesCutOffNodes, strikesOf } from "./strikes.js";

/** An experiment on a design's cluster, ready to run. */
export interface Stage {
  readonly model: DrillModel;
  readonly reading: DrillReading<ClusterWorld>;
}

/**
 * Builds the model and fault schedule of an experiment.
 * @throws RangeError if the design is not a cluster of nodes.
 */
export function stage(scenario: Scenario, design: Design, experiment: ExperimentAsked): Stage {
  // A platform has its own heartbeats, whose effect is already in its distributions.
  const asked = scenario.platform ? { ...experiment, heartbeats: undefined } : experiment;
  if (!isClusterModel(design.model)) throw new RangeError("this design has no nodes that an experiment could strike");
  const { faults, heartbeats, lasts, background } = asked;
  const model = drillModel(inReach(design.model.cluster.plant, scenario, asked), {
    strikes: strikesOf(scenario, asked),
    heartbeats,
  });
  const appointments = faults.map(({ at, every, lasts: isOver }, subject) => ({
    activity: model.STRIKE,
    subject,
    at,
    every,
    until: lasts,
    ...(isOver !== undefined && { after: { activity: model.LIFT, delay: isOver } }),
  }));
  const carried = model.levels.indexOf(CARRIED);
  const plan = { model, strike: model.STRIKE, carried, appointments, lasts, background };
  return { model, reading: new DrillReading(plan, masterKey(scenario.seed)) };
}

/**
 * Adds a network to the cluster configuration if the experiment injects a partition. A scenario without one gets a
 * network that never fails, in which a partition is detected like a failure; without a quorum, each side keeps serving.
 * A platform decides all of that itself.
 */
function inReach(plant: Plant, scenario: Scenario, { faults, detection }: ExperimentAsked): Plant {
  const { spec, platform } = scenario;
  const cuts = faults.filter(({ kind }) => kind === "partition").map(describeCut);
  if (cuts.length === 0 || losesCutOffNodes(scenario)) return plant;
  const own = plant.membership ?? { network: oneRack(spec.nodes), quorum: NO_QUORUM, fencing: undefined };
  const network = spec.network ? own.network : { ...own.network, detection };
  const handling = platform && decideNetworkFaults(scenario, platform, [...cuts, ...listNetworkFaults(spec)]);
  return { ...plant, membership: withHandling({ ...own, network }, handling) };
}

const describeCut = ({ whom, shape, lasts }: FaultAsked): NetworkFault => ({
  kind: "partition",
  shape: whom === "majorities-ring" ? "ring" : shape,
  duration: lasts === undefined ? undefined : deterministic({ value: lasts }),
});

/** A trial with its event log and the status of every component before and after. */
interface ToldPlaying {
  readonly playing: Playing;
  readonly before: readonly Told[];
  readonly story: readonly Entry<Told>[];
  readonly after: readonly Told[];
  readonly lanes: readonly Lane[];
}

/** Runs one trial and records its events. */
export function playTold({ model, reading }: Stage, replication: number): ToldPlaying {
  const { simulation } = reading;
  const teller = new DrillStoryteller(model);
  const chronicle = new Chronicle<Told>(HEARD, MISSED);
  const levels = new Float64Array(model.levels.length);
  const { cluster } = model;
  const lanes = new LaneKeeper(cluster);
  let state = "";
  let before: readonly Told[] | undefined;
  const settled = () => {
    before ??= statusOf(cluster, simulation.world);
    lanes.look(simulation.now, simulation.world);
    model.measure(simulation.world, levels);
    const now = stateOf(model, levels);
    if (state !== "" && now !== state)
      chronicle.write(simulation.now, { what: "service", subject: "the service", detail: now });
    state = now;
  };
  const ear = {
    before: (_activity: number, _subject: number, world: ClusterWorld) => teller.before(world),
    after: (activity: number, subject: number, world: ClusterWorld, stirs: boolean) => {
      for (const told of teller.after(activity, subject, world, stirs)) chronicle.write(simulation.now, told);
    },
  };
  const playing = reading.play(replication, ear, settled);
  return {
    playing,
    before: before ?? [],
    story: chronicle.inOrder(),
    after: statusOf(cluster, simulation.world),
    lanes: lanes.until(Math.max(simulation.now, playing.trajectory.end)),
  };
}

function stateOf(model: DrillModel, levels: Float64Array): string {
  if (levels[DOWN]! > 0) return "is down";
  return levels[model.levels.indexOf("degraded")]! > 0 ? "is degraded" : "is up, in full";
}

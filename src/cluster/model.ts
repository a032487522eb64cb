import { bring, number, ofOneShape } from "../kernel/assembly/assemble.js";
import type { Bench } from "../kernel/assembly/part.js";
import type { Model } from "../kernel/model.js";
import { fieldView, type Layout } from "../kernel/world.js";
import type { Cluster } from "./cluster.js";
import type { ClusterBench, ClusterPart } from "./clusterPart.js";
import type { ClusterWorld } from "./clusterWorld.js";
import { MembershipWorld } from "./membership/membershipWorld.js";
import { type LiveNodes, nodesOf } from "./node/nodes.js";
import type { Plant } from "./plant.js";
import type { Gates, Signals } from "./signals.js";
import { unfold } from "./unfold.js";
import { PARTS, WIRING } from "./wiring.js";
import { causeNames } from "./work/causes.js";
import { demandTurns } from "./work/demandTurns.js";
import { renumberingOf } from "./work/renumbering.js";
import { workOf } from "./work/work.js";

/** A model that also exposes its compiled cluster, which path observers need in addition to the rewards. */
export interface ClusterModel extends Model<ClusterWorld> {
  readonly cluster: Cluster;
}

/** Returns whether a model was built from a `ClusterConfig`. An architecture may supply a different kind of model. */
export const isClusterModel = (model: Model): model is ClusterModel => "cluster" in model;

/**
 * Builds the model of a cluster: slots on nodes that fail, are detected, failed over and repaired. It is assembled from
 * those `mechanisms` that apply to the configuration.
 */
export function clusterModel(plant: Plant, parts: readonly ClusterPart[] = PARTS): ClusterModel {
  const cluster = unfold(ofOneShape(plant), parts);
  const present = parts.flatMap((part) => {
    const built = part.build(cluster);
    return built ? [{ name: part.name, ...built }] : [];
  });
  const assembly = number(present);
  const { layout, activities, choices, levels, components } = assembly;
  return {
    cluster,
    layout,
    activities,
    choices,
    levels,
    causes: causeNames(cluster),
    services: plant.hosting === "each" ? { count: plant.slots, marked: true } : { count: 1, marked: false },
    renews: !present.some((part) => part.remembers) && !mattersWhoServes(cluster),
    gathers: present.some((part) => part.gathers),
    plans: present.some((part) => part.plans),
    components,
    renumbering: renumberingOf(cluster, layout),
    newWorld(cells = new Int32Array(layout.size)) {
      const { nodes, work, membership, view } = stateOf(cluster, layout, cells);
      const prepare = (bench: Bench<Signals, Gates>): ClusterBench => {
        const live: LiveNodes = { cluster, fail: bench.activity("fail"), ...nodes };
        return { cluster, nodes: live, work, ...bench };
      };
      const live = bring(present, assembly, WIRING, cells, prepare);
      return { cells, nodes, work, membership, view, live };
    },
    begin: ({ live }, declare) => live.begin(declare),
    fire: (activity, subject, { live }, declare) => live.fire(activity, subject, declare),
    measure: ({ live }, into) => live.measure(into),
    attribute({ live }, seconds, sums, from) {
      live.gates.attribute(seconds, sums, from);
    },
    countFailed: ({ live }, counts, from) => live.countFailed(counts, from),
  };
}

function stateOf(cluster: Cluster, layout: Layout, cells: Int32Array): Omit<ClusterWorld, "cells" | "live"> {
  const view = (group: string, field: string) => fieldView(layout, cells, group, field);
  const membership = cluster.membership ? new MembershipWorld(cluster.membership, layout, cells) : null;
  const period = demandTurns(cluster) ? view("demand", "period") : new Int32Array(1);
  return { nodes: nodesOf(view), work: workOf(view, period), membership, view };
}

/** Returns whether it matters which node holds a slot, which is so if slots can move and nodes differ. */
const mattersWhoServes = ({ hasSpares, nodeClass }: Cluster): boolean =>
  hasSpares && nodeClass.some((kind) => kind !== nodeClass[0]);

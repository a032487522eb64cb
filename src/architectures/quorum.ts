import { consensusPlan } from "../cluster/membership/membershipPlan.js";
import { clusterModel } from "../cluster/model.js";
import { zonesOf } from "../cluster/site/sitesSpec.js";
import type { ClusterSpec } from "../cluster/spec.js";
import type { Architecture } from "./architecture.js";
import { atLeastNodes, needWithin, oneNodeCarriesLoad } from "./demands.js";
import { common } from "./hostedSlots.js";

/** A replicated state machine, as in etcd, Consul or ZooKeeper: one member leads, and every write needs a majority. */
export const quorum: Architecture = {
  name: "quorum",
  summary: "one member leads and a majority must agree on every write",
  strategy: "ha",
  defaultNodes: 3,
  majorityDecides: true,
  complaints: (spec) => [
    ...atLeastNodes(spec, 2, "a majority of one is that one"),
    ...needWithin(spec, 1),
    ...oneNodeCarriesLoad(spec),
  ],
  design: (spec) => ({
    model: clusterModel({
      ...common(spec),
      membership: consensusPlan(spec),
      slots: 1,
      need: spec.need ?? 1,
      hosting: "each",
    }),
    understood: understood(spec),
    recoveryPoint: "replicas",
    buys: {
      clusteredNodes: spec.nodes,
      loadBalancers: 0,
      dataCopies: spec.nodes,
      backup: false,
      staffHours: 20 + 10 * spec.nodes,
    },
  }),
};

/** Describes the members, and how many votes make a majority. */
function understood({ nodes, quorum: rules, sites }: ClusterSpec): string {
  const majority = (votes: number) => `${Math.floor(votes / 2) + 1} of them a majority`;
  if (rules?.autopilot?.redundancyZones) {
    const zones = new Set(zonesOf(sites, nodes)).size;
    return `${nodes} members in ${zones} zones, one of each votes, ${majority(zones)}`;
  }
  const votes = (rules?.votes ?? Array<number>(nodes).fill(1)).reduce(
    (sum, one) => sum + one,
    rules?.witness?.votes ?? 0,
  );
  return votes === nodes
    ? `${nodes} members, ${majority(nodes)}`
    : `${nodes} members, ${votes} votes, ${majority(votes)}`;
}

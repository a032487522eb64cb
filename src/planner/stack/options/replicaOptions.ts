import { isClusterModel } from "../../../cluster/clusterModel.js";
import { readBlock, type ServiceFields } from "../../../scenario/scenarioFields.js";
import { buildCandidate } from "../../designs/buildCandidate.js";
import { isRefusal } from "../../designs/refusal.js";
import { describeAddition } from "./changeLabels.js";
import type { ServiceAlone } from "./serviceAlone.js";
import { type ServiceOption, toEntryPatch } from "./serviceOption.js";

/** A service with this many replicas beyond those that it needs gains too little from another. */
const ENOUGH_SPARE_REPLICAS = 2;

/** Offers one more pod to a stateless service that has few to spare, if its nodes have room for it. */
export function listPodOptions(service: ServiceAlone): ServiceOption[] {
  const { context, architecture, today } = service;
  const { scenario, design } = today;
  if (!architecture.placesPods || scenario.state !== "stateless" || scenario.spec.pods?.are === "services") return [];
  if (!isClusterModel(design.model)) return [];
  const { slots, need } = design.model.cluster.config;
  if (slots - need >= ENOUGH_SPARE_REPLICAS) return [];
  const changes = { pods: { ...readBlock(context.document.pods), count: slots + 1, need } };
  const more = buildCandidate(context, architecture, today.nodes, { features: [], changes });
  if (isRefusal(more)) return [];
  return [{ label: describeAddition(1, slots + 1, "pod"), fields: toEntryPatch(service, changes) }];
}

/**
 * Offers one more replica to a service on a pool that has few to spare. Only a service that states `replicas` gets the
 * offer: most virtual machines cannot simply be run twice.
 */
export function listPooledReplicaOptions(entry: ServiceFields, statedPrice: number | undefined): ServiceOption[] {
  const replicas = Number(entry.replicas);
  const need = Number(entry.need ?? 1);
  if (entry.replicas === undefined || replicas - need >= ENOUGH_SPARE_REPLICAS) return [];
  const label = describeAddition(1, replicas + 1, "replica");
  // Without a stated price, a replica costs only the capacity that it takes on the pool.
  return [{ label, fields: { replicas: replicas + 1 }, price: statedPrice && statedPrice / replicas }];
}

import { sumBy } from "../../kernel/collections.js";
import type { ImportedService } from "../model/importedService.js";

/** The largest fleet that is simulated as it is. */
const MAX_FLEET_SIZE = 24;

/**
 * Scales down a large fleet of interchangeable machines, half of which must be up, so that the work of a review does not
 * grow with it. Such a fleet is down only if its zones fail. The small one has two machines in each zone, and a majority
 * in a zone that the real one cannot lose. Any other service is returned as it is.
 */
export function scaleDownFleet(service: ImportedService): ImportedService {
  const { fields, domains = [], pool } = service;
  const path = fields["service.need"] ? "service.need" : "pods.need";
  const nodes = Number(fields.nodes?.value);
  const need = fields[path];
  const countNodes = (zones: typeof domains): number => sumBy(zones, (zone) => zone.nodes);
  const half = Math.floor(nodes / 2);
  const isFleet = need?.value === half && !fields["pods.count"] && !pool && countNodes(domains) === nodes;
  if (!isFleet || nodes <= MAX_FLEET_SIZE) return service;
  const majority = 2 * Math.max(2, domains.length);
  const scaled = domains.map((zone) => ({ ...zone, nodes: nodes - zone.nodes < half ? majority : 2 }));
  const value = countNodes(scaled);
  return {
    ...service,
    domains: scaled,
    fields: { ...fields, nodes: { ...fields.nodes!, value }, [path]: { ...need, value: value / 2 } },
  };
}

/** Adds the assumption that a fleet is scaled down, if it is. */
export function noteScaledFleet(service: ImportedService): ImportedService {
  const scaled = scaleDownFleet(service);
  if (scaled === service) return service;
  const text = `a fleet of ${service.fields.nodes!.value} nodes has the downtime of one of ${scaled.fields.nodes!.value} in the same zones (hasim run simulates all)`;
  return { ...service, assumptions: [...(service.assumptions ?? []), text] };
}

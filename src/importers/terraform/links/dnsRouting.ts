import { groupBy, unique } from "../../../kernel/collections.js";
import { getAttribute, getResourceName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import type { ServiceGraph } from "./serviceGraph.js";

const isSecondary = ({ values }: TerraformResource): number =>
  Number(getAttribute(values, "failover_routing_policy", "type").text === "SECONDARY");

/**
 * Adds Route 53 as a service for each name whose records choose among several services, which are then interchangeable.
 * A record with one target makes no decision, and is not modeled.
 */
export function addDnsRouting(graph: ServiceGraph, edges: Dependencies): CloudComponent[] {
  const records = graph.links.resources.filter(
    ({ type, values, isData }) => type === "aws_route53_record" && !isData && values.get("set_identifier").text,
  );
  return [...groupBy(records, ({ values }) => values.get("name").text).values()].flatMap((sameName) => {
    const routes = sameName
      .toSorted((a, b) => isSecondary(a) - isSecondary(b))
      .flatMap((record) => graph.findRoutes([record], []).map(({ to }) => ({ record, to })))
      .filter(({ to }) => callsOthers(to.kind) || to.kind === "storage");
    if (unique(routes.map(({ to }) => to)).length < 2) return [];
    const { record, to } = routes[0]!;
    const { at } = record;
    const name = getResourceName(record);
    const fields = { managed: { value: "aws-route53", origin: "Route 53", at } };
    const service = { name, at, summary: "Route 53", fields, domains: [] };
    const dns: CloudComponent = {
      ...to,
      service,
      kind: "front",
      resources: [record],
      isOptional: false,
      isSpot: false,
    };
    for (const route of routes)
      edges.add(dns, { to: route.to, at: route.record.at, origin: "DNS records of one name", pool: dns });
    return [dns];
  });
}

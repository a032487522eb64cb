import { groupBy, unique } from "../../../../kernel/collections.js";
import { createRouteEvidence } from "../../../model/evidence.js";
import { getAttribute, getResourceName, isAttributeTrue } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import type { ServiceGraph } from "./serviceGraph.js";

const CUSTOM_DOMAIN = /^aws_api_?gateway\w*_domain_name$/;

const isStandby = (record: TerraformResource): boolean =>
  getAttribute(record.values, "failover_routing_policy", "type").text === "SECONDARY" || hasNoWeight(record);

const hasNoWeight = ({ values }: TerraformResource): boolean =>
  [getAttribute(values, "weighted_routing_policy", "weight"), values.get("weight")].some(({ text }) => text === "0");

const isHealthChecked = ({ values }: TerraformResource): boolean =>
  Boolean(values.get("health_check_id").text) ||
  isAttributeTrue(getAttribute(values, "alias", "evaluate_target_health"));

/** The services that DNS adds, and the targets of its records that cannot take over by themselves. */
interface DnsRouting {
  readonly dns: readonly CloudComponent[];
  readonly idle: readonly CloudComponent[];
}

/**
 * Adds Route 53 as a service for each set of services that the records of a name choose among, which are then
 * interchangeable. The switch between them is taken to be immediate. A record with one target makes no decision, and is
 * not modeled.
 */
export function addDnsRouting(graph: ServiceGraph, edges: Dependencies): DnsRouting {
  const records = graph.links.resources.filter(
    ({ type, values, isData }) => type === "aws_route53_record" && !isData && values.get("set_identifier").text,
  );
  const isEmpty = (to: CloudComponent): boolean => to.kind === "front" && edges.listFrom(to).length === 0;
  const choices = [...groupBy(records, ({ values }) => values.get("name").text).values()].map((sameName) => {
    const all = sameName
      .toSorted((a, b) => Number(isStandby(a)) - Number(isStandby(b)))
      .flatMap((record) =>
        graph.findRoutes([record], [CUSTOM_DOMAIN]).map(({ to, links }) => ({ record, to, at: links[0]!.at })),
      )
      .filter(({ to }) => callsOthers(to.kind) || to.kind === "storage");
    // Route 53 uses a record of weight 0 only once health checks have failed for all others.
    const mayUseAll = sameName.every((record) => hasNoWeight(record) || isHealthChecked(record));
    const used = all.filter(({ record }) => mayUseAll || !hasNoWeight(record));
    return { all, live: used.every(({ to }) => isEmpty(to)) ? used : used.filter(({ to }) => !isEmpty(to)) };
  });
  const live = new Set(choices.flatMap((choice) => choice.live.map(({ to }) => to)));
  const idle = choices.flatMap(({ all }) => all.map(({ to }) => to)).filter((to) => !live.has(to));
  const byTargets = groupBy(
    choices.map((choice) => choice.live).filter((routes) => unique(routes.map(({ to }) => to)).length > 1),
    (routes) => routes.map(({ to }) => to.service.name).join(),
  );
  const dns = [...byTargets.values()].map(([routes]) => {
    const { record, to } = routes[0]!;
    const { at } = record;
    const name = getResourceName(record).replace(/\bmodule\.|\[0\]|\.this(?![\w-])/g, "");
    const fields = { managed: { value: "aws-route53", origin: "Route 53", at } };
    const service = { name, at, summary: "Route 53", fields, domains: [] };
    const pool: CloudComponent = {
      ...to,
      service,
      kind: "front",
      resources: [record],
      isOptional: false,
      isSpot: false,
    };
    const standby = routes.find((route) => route.to !== to && isStandby(route.record))?.to.service.name;
    const origin = `DNS records of one name${standby ? `; ${standby} is the standby` : ""}`;
    for (const route of routes)
      edges.add(pool, { to: route.to, ...createRouteEvidence("publicAddress", route.at, origin), pool });
    return pool;
  });
  return { dns, idle };
}

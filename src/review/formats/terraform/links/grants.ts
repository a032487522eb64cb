import { groupBy } from "../../../../kernel/collections.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import type { CalledAddress } from "../../../model/importedService.js";
import { formatLocalName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers } from "../serviceTypes.js";
import { isAnonymousValue } from "../valueMarkers.js";
import { type CloudProduct, findGrantedProduct } from "./cloudProducts.js";
import type { Dependencies } from "./dependencies.js";
import { API_TYPE, CONNECTORS, IDENTITIES, LAUNCH_SETTINGS, PERMISSIONS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";
import type { ResourceSetting } from "./settings.js";

const mayInvoke = (policy: TerraformResource, graph: ServiceGraph): boolean =>
  graph.links.listSettings(policy).some(({ text }) => text === "lambda:InvokeFunction");

/** A binding on a service names the accounts of its callers, and not its own. */
const isOwnSetting = ({ type }: TerraformResource): boolean => !/^google_\w+_iam_/.test(type);

/** Adds the edges that IAM policies allow. A permission alone does not show that requests need a bucket or a queue. */
export function addPermittedEdges(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const found = components
    .filter(({ kind, resources }) => kind === "application" || kind === "function" || API_TYPE.test(resources[0]!.type))
    .flatMap((from) =>
      graph
        .findRoutes(graph.listMembers(from).filter(isOwnSetting), [PERMISSIONS, LAUNCH_SETTINGS, CONNECTORS])
        .flatMap(({ to, links }) => {
          // A remote module creates its own role from the policy that it is given.
          const policy = links[0]!.from.type === "module" && PERMISSIONS.test(links[0]!.to.type) ? links[0] : undefined;
          const identity = (links.find((link) => IDENTITIES.test(link.to.type)) ?? policy)?.to;
          // A service does not run as an account that one of its variables names.
          const isNamed = links.some((link) => link.isVariable && link.to.type === "google_service_account");
          const isInvoked =
            to.kind === "function" && from.kind === "application" && mayInvoke(links.at(-1)!.from, graph);
          return identity && !isNamed && (isInvoked || !callsOthers(to.kind))
            ? [{ from, to, identity, at: links.at(-1)!.at }]
            : [];
        }),
    );
  for (const ofIdentity of groupBy(found, ({ identity }) => identity).values())
    for (const [to, routes] of groupBy(ofIdentity, (route) => route.to)) {
      const isShared = ofIdentity.some(({ from }) => from !== ofIdentity[0].from);
      if (isShared && edges.listCallers(to).length > 0) continue;
      const isSoft = to.kind !== "database" && to.kind !== "cache";
      for (const { from, identity, at } of routes)
        edges.add(from, {
          to,
          at,
          basis: { kind: "permission" },
          origin: `${formatLocalName(identity)} gives access to it`,
          isSoft,
        });
    }
}

/** Links a Cloud Run service or function to those that only its own account is allowed to invoke. */
export function addInvokerEdges(components: readonly CloudComponent[], graph: ServiceGraph, edges: Dependencies): void {
  const listSettings = (component: CloudComponent, key: RegExp) =>
    graph
      .listMembers(component)
      .flatMap((member) => graph.links.listSettings(member))
      .filter((setting) => key.test(setting.key) && !setting.isVariable);
  const services = components.filter(({ resources }) => /^google_cloud(?:_run|functions)/.test(resources[0]!.type));
  const byAccount = groupBy(services, (one) => listSettings(one, /^service_account(?:_name|_email)?$/)[0]?.text);
  for (const to of services)
    for (const { text, at } of listSettings(to, /^members?$/)) {
      const account = text.replace(/^serviceAccount:/, "").replace("|member⟧", "|email⟧");
      const [from, other] = isAnonymousValue(account) ? [] : (byAccount.get(account) ?? []);
      // A worker or a function is usually invoked through a queue, with the account of the service that enqueues.
      const isSoft = to.kind === "function" || isWorker(to.service);
      if (from && !other)
        edges.add(from, { to, at, basis: { kind: "permission" }, origin: "its account may invoke it", isSoft });
    }
}

/** Lists the settings of a service and of its roles and policies. */
function listPermissionSettings(component: CloudComponent, graph: ServiceGraph): ResourceSetting[] {
  const found = new Set(graph.listMembersWith(component, LAUNCH_SETTINGS).filter(isOwnSetting));
  for (const resource of found)
    for (const { to } of graph.listOutgoing(resource))
      if (PERMISSIONS.test(to.type) || /^google_\w+_iam_/.test(to.type)) found.add(to);
  return [...found].flatMap((resource) => graph.links.listSettings(resource));
}

/** Lists the products that the roles and policies of a service give access to, each with the action or role that does. */
export const listGrants = (
  component: CloudComponent,
  graph: ServiceGraph,
): { product: CloudProduct; setting: ResourceSetting }[] =>
  listPermissionSettings(component, graph).flatMap((setting) => {
    const product = findGrantedProduct(setting.key, setting.text);
    return product ? { product, setting } : [];
  });

/** The stores that a permission to use their data shows to be in use, some only along with a variable. */
const GRANTED_STORES: readonly (readonly [action: RegExp, store: string, variable?: RegExp])[] = [
  [/^es:ESHttp|^aoss:APIAccessAll/, "Elasticsearch"],
  [/^rds-(?:db|data):|^roles\/(?:datastore\.user|cloudsql\.client)$/, "database"],
  [/^dynamodb:Query$/, "DynamoDB"],
  [/^dynamodb:GetItem$/, "DynamoDB", /table/i],
  [/^s3:GetObject$/, "object storage", /bucket/i],
];

/** Lists the stores whose data a service may access, as addresses that the files do not hold. */
export function listGrantedStores(component: CloudComponent, graph: ServiceGraph): CalledAddress[] {
  const settings = listPermissionSettings(component, graph);
  // A shared role may be for the tables of other services, which are in the files.
  const grantsKnownDatabase = graph
    .findRoutes(graph.listMembers(component).filter(isOwnSetting), [PERMISSIONS, LAUNCH_SETTINGS])
    .some(({ to }) => to.kind === "database");
  return listGrants(component, graph).flatMap(({ setting: { text, at } }) => {
    // Firestore has no address, so one that the files define would be counted again as an unknown database.
    if (
      text === "roles/datastore.user" &&
      graph.links.resources.some(({ type }) => type === "google_firestore_database")
    )
      return [];
    const [, store, variable] = GRANTED_STORES.find(([action]) => action.test(text)) ?? [];
    const isNamed = !variable || settings.some(({ key, isVariable }) => isVariable && variable.test(key));
    return store && isNamed && !(store === "DynamoDB" && grantsKnownDatabase)
      ? { store, at, basis: { kind: "permission" }, origin: "an IAM permission" }
      : [];
  });
}

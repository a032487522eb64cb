import { groupBy } from "../../../../kernel/collections.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { createAssumedEvidence, type OtherUse } from "../../../model/evidence.js";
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

/** Lists the DynamoDB tables that a service's policies name in full, but that the files do not define. */
export function listForeignTables(component: CloudComponent, graph: ServiceGraph): OtherUse[] {
  const named = listPermissionSettings(component, graph).flatMap(({ key, text, at, isVariable }) => {
    const [, name] =
      (key === "table_name" ? /^([\w.-]{3,100})$/ : /:dynamodb:.*:table\/([\w.-]{3,100})$/).exec(text) ?? [];
    return name && !isVariable ? { name, at } : [];
  });
  const tables = named[0] ? graph.links.resources.filter(({ type }) => type === "aws_dynamodb_table") : [];
  // A table whose name is not known may be the one that is meant.
  const names = tables.map(({ values }) => values.get("name").text ?? "");
  return named
    .filter(({ name }) => names.every((known) => known !== name && !known.includes("⟦")))
    .map(({ name, at }) => ({ at, kind: "product", origin: `the DynamoDB table ${name}` }));
}

/** Permissions to read or write data, as opposed to those that manage a database. */
const DATA_ACCESS =
  /^roles\/(?:cloudsql\.(?:client|instanceUser)|datastore\.user|spanner\.database(?:User|Reader))$|^rds-(?:db|data):|^dynamodb:(?:\*|\w*Item|Query|Scan)|DynamoDBFullAccess/;

/** The stores that a permission shows to be in use even if no file defines them, some only along with a variable. */
const GRANTED_STORES: readonly (readonly [action: RegExp, store: string, variable?: RegExp])[] = [
  [/^es:ESHttp|^aoss:APIAccessAll/, "Elasticsearch"],
  [/^rds-(?:db|data):|^roles\/datastore\.user$/, "database"],
  [/^dynamodb:Query$/, "DynamoDB"],
  [/^dynamodb:GetItem$/, "DynamoDB", /table/i],
  [/^s3:GetObject$/, "object storage", /bucket/i],
];

const listVariables = (component: CloudComponent, graph: ServiceGraph): ResourceSetting[] =>
  graph
    .listMembersWith(component, LAUNCH_SETTINGS)
    .flatMap((member) => graph.links.listSettings(member))
    .filter(({ isVariable }) => isVariable);

/** Whether a service has a variable such as `DB_NAME` or `POSTGRES_PASSWORD`. */
export const hasDatabaseSetting = (component: CloudComponent, graph: ServiceGraph): boolean =>
  listVariables(component, graph).some(({ key }) => findStoreKind(key)?.family === "database");

/** Lists the stores whose data a service may access, as addresses that the files do not hold. */
export function listGrantedStores(component: CloudComponent, graph: ServiceGraph): CalledAddress[] {
  const variables = listVariables(component, graph);
  // A shared role may be for the tables of other services, which are in the files.
  const grantsKnownDatabase = graph
    .findRoutes(graph.listMembers(component).filter(isOwnSetting), [PERMISSIONS, LAUNCH_SETTINGS])
    .some(({ to }) => to.kind === "database");
  return listGrants(component, graph).flatMap(({ setting: { text, at } }) => {
    const [, store, variable] = GRANTED_STORES.find(([action]) => action.test(text)) ?? [];
    const isNamed = !variable || variables.some(({ key }) => variable.test(key));
    // Beside a database, a bucket mostly holds uploads.
    const isMain = store !== "object storage" || !hasDatabaseSetting(component, graph);
    return store && isNamed && isMain && !(store === "DynamoDB" && grantsKnownDatabase)
      ? { store, at, basis: { kind: "permission" }, origin: "an IAM permission" }
      : [];
  });
}

/** Links a service to the only database of a product whose data it may access, if the permission names no database. */
export function addGrantedDatabases(
  serving: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const databases = serving.filter(({ kind }) => kind === "database");
  const grants = serving
    .filter(({ kind }) => databases[0] && (kind === "application" || kind === "function"))
    .flatMap((from) => listGrants(from, graph).map((grant) => ({ from, ...grant })));
  for (const [{ text, at }, holders] of groupBy(grants, ({ setting }) => setting)) {
    const [{ product }] = holders;
    const [to, other] = databases.filter(({ resources }) => product.types?.test(resources[0]!.type));
    if (!to || other || !DATA_ACCESS.test(text)) continue;
    // A SQL server needs an address. If only some holders of a shared role have one, the permission is for those.
    const configured = holders.filter(
      ({ from }) => to.service.standalone && (edges.has(from, to) || hasDatabaseSetting(from, graph)),
    );
    const reason = `it has permission to use ${product.title}, and this is the only such database`;
    for (const { from } of configured[0] ? configured : holders)
      edges.add(from, { to, ...createAssumedEvidence("granted-database", at, reason) });
  }
}

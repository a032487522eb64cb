import type { CloudComponent } from "../components.js";
import { type CloudProduct, findGrantedProduct } from "./cloudProducts.js";
import type { Dependencies } from "./dependencies.js";
import { LAUNCH_SETTINGS, PERMISSIONS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";
import type { ResourceSetting } from "./settings.js";

/** Lists the products that the roles and policies of a service give access to, each with the action or role that does. */
export function listGrants(
  component: CloudComponent,
  graph: ServiceGraph,
): { product: CloudProduct; setting: ResourceSetting }[] {
  const found = new Set(graph.listMembersWith(component, LAUNCH_SETTINGS));
  for (const resource of found)
    for (const { to } of graph.listOutgoing(resource))
      if (PERMISSIONS.test(to.type) || /^google_\w+_iam_/.test(to.type)) found.add(to);
  return [...found]
    .flatMap((resource) => graph.links.listSettings(resource))
    .flatMap((setting) => {
      const product = findGrantedProduct(setting.key, setting.text);
      return product ? { product, setting } : [];
    });
}

/** Permissions to read or write data, as opposed to those that manage a database. */
const DATA_ACCESS =
  /^roles\/(?:cloudsql\.(?:client|instanceUser)|datastore\.user|spanner\.database(?:User|Reader))$|^rds-(?:db|data):|^dynamodb:(?:\*|\w*Item|Query|Scan)|DynamoDBFullAccess/;

/** Links a service to the only database of a product whose data it may access, if the permission names no database. */
export function addGrantedDatabases(
  serving: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const databases = serving.filter(({ kind }) => kind === "database");
  for (const from of databases[0] ? serving.filter(({ kind }) => kind === "application" || kind === "function") : [])
    for (const { product, setting } of listGrants(from, graph)) {
      if (!DATA_ACCESS.test(setting.text)) continue;
      const [to, other] = databases.filter(({ resources }) => product.types?.test(resources[0]!.type));
      const origin = `assumed: it has permission to use ${product.title}, and this is the only such database`;
      if (to && !other) edges.add(from, { to, at: setting.at, origin });
    }
}

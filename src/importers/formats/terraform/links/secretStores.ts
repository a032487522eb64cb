import { groupBy } from "../../../../kernel/collections.js";
import { createAssumedEvidence } from "../../../model/evidence.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers } from "../serviceTypes.js";
import type { Dependencies } from "./dependencies.js";
import { CONNECTORS, LAUNCH_SETTINGS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";
import type { ResourceSetting } from "./settings.js";

/**
 * Links the services that are given a whole Key Vault, or a path in Parameter Store, to the stores whose addresses it
 * holds. If several services could be meant, a store whose users the files already show is left to those.
 */
export function addSecretStoreEdges(
  components: readonly CloudComponent[],
  graph: ServiceGraph,
  edges: Dependencies,
): void {
  const byType = groupBy(graph.links.resources, ({ type }) => type);
  const parameters = byType.get("aws_ssm_parameter") ?? [];
  const byVault = groupBy(
    byType.get("azurerm_key_vault_secret") ?? [],
    (secret) => graph.listOutgoing(secret).find(({ path }) => path[0] === "key_vault_id")?.to,
  );
  const listSecrets = ({ text, path }: ResourceSetting, member: TerraformResource): readonly TerraformResource[] => {
    if (/^\/[\w-]/.test(text))
      return parameters.filter(({ values }) => values.get("name").text?.startsWith(text.replace(/\/?$/, "/")));
    // A Key Vault reference gives a service only the secret that it names.
    if (byVault.size === 0 || /^@Microsoft|secrets\//.test(text)) return [];
    return graph.listOutgoing(member).flatMap((link) => (`${link.path}` === `${path}` && byVault.get(link.to)) || []);
  };
  const found = components
    .filter(({ kind }) => kind === "application" || kind === "function")
    .flatMap((from) =>
      graph.listMembersWith(from, LAUNCH_SETTINGS).flatMap((member) =>
        graph.links
          .listSettings(member)
          .filter(({ isVariable }) => isVariable)
          .flatMap((setting) =>
            graph.findRoutes(listSecrets(setting, member), [CONNECTORS]).map(({ to }) => ({ from, to, setting })),
          ),
      ),
    )
    .filter(({ to }) => !callsOthers(to.kind));
  for (const [to, readers] of groupBy(found, (route) => route.to)) {
    const isShared = readers.some(({ from }) => from !== readers[0].from);
    if (isShared && edges.listCallers(to).some(({ kind }) => kind !== "front")) continue;
    const isSoft = to.kind !== "database" && to.kind !== "cache";
    for (const { from, setting } of readers)
      edges.add(from, {
        to,
        ...createAssumedEvidence("secret-store", setting.at, `${setting.key} leads to a secret with its address`),
        isSoft,
      });
  }
}

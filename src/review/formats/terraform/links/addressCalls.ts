import { findAddressesInCommand, findAddressesInVariable } from "../../../catalog/addresses.js";
import { getServiceLabel, isInternalHost } from "../../../catalog/hostNames.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { createVariableEvidence } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import { callsOthers } from "../serviceTypes.js";
import { explainUnknownValue } from "../valueMarkers.js";
import type { Dependencies } from "./dependencies.js";
import { listGrantedStores } from "./grants.js";
import { CONNECTORS, LAUNCH_SETTINGS } from "./linkRules.js";
import { isLinkedStore, isObjectStorage } from "./referencedEdges.js";
import type { ServiceGraph } from "./serviceGraph.js";

const SECRET_TYPE = /_(?:ssm_parameter|secret(?:_version)?)$/;

const DATABASE_SECRET = /^(?:DB|DATABASE|POSTGRES|MYSQL|RDS)_(?:\w{1,40}_)?(?:SECRET|CREDENTIALS)(?:_ARN)?$/;

/** Variables for notifications to a team's chat, which requests do not need. */
const CHAT_KEY = /(?:slack|teams|discord).{0,20}hook/i;

/** Lists the addresses in a service's variables and commands that are no references, so that they can be linked across formats. */
export function listCalls(component: CloudComponent, graph: ServiceGraph, edges: Dependencies): CalledAddress[] {
  if (!callsOthers(component.kind)) return [];
  const targets = edges.listFrom(component).map(({ to }) => to);
  const linked = new Set(
    [component, ...targets].flatMap((to) => (to.kind === "application" && to.service.aliases) || []),
  );
  // A reference to one of these does not show which service is called: a module that is not a service, a Container Apps
  // environment, or a secret whose value is not in the files.
  const isOpaque = (target: TerraformResource): boolean =>
    target.type === "module"
      ? !graph.findOwner(target)
      : target.type === "azurerm_container_app_environment" ||
        (SECRET_TYPE.test(target.type) && graph.findRoutes([target], [CONNECTORS]).length === 0);
  const members = graph.listMembersWith(component, LAUNCH_SETTINGS);
  // The role of an Amplify app is for its builds.
  const isBuilder = component.resources[0]!.type === "aws_amplify_app";
  const inCommands = members
    .flatMap((resource) =>
      findAddressesInCommand(
        graph.links
          .listSettings(resource)
          .filter(({ key, isVariable }) => !isVariable && /^(?:command|args)$/i.test(key))
          .map(({ text, at }) => ({ text: text.replace(/⟦[^⟦⟧]*⟧/g, "$$unknown"), at })),
      ),
    )
    .filter((call) => call.store && !call.isUncertain && !isLinkedStore(call, targets));
  return members
    .flatMap((resource) =>
      graph.links
        .listSettings(resource)
        .filter((setting) => setting.isVariable && graph.links.findTargets(setting, resource).every(isOpaque)),
    )
    .flatMap(({ key, text: written, at, isSecretName }) => {
      // A container app is reached under its name in the domain of its environment.
      const text = written.replace(/(?:\.internal)?\.⟦[^⟦⟧|]*\|default_domain⟧/g, "");
      if (CHAT_KEY.test(key)) return [];
      const isKnown = !isSecretName && explainUnknownValue(text) === undefined && !/^arn:|^\/|\$/.test(text);
      // A secret that holds a database's credentials usually holds its address too.
      const credentials = DATABASE_SECRET.test(key)
        ? [{ ...createVariableEvidence(key, at), store: findStoreKind(key)?.name }]
        : [];
      if (!isKnown)
        return [...findAddressesInVariable({ key, text: undefined, at }), ...credentials].filter(
          (call) => call.store && !isLinkedStore(call, targets),
        );
      return findAddressesInVariable({ key, text, at }).filter(
        ({ host = "" }) => !(isInternalHost(host) && linked.has(getServiceLabel(host))),
      );
    })
    .concat(
      inCommands,
      isBuilder || targets.some(({ kind }) => kind === "database") ? [] : listGrantedStores(component, graph),
    )
    .filter(({ store }) => store !== "object storage" || !targets.some(isObjectStorage));
}

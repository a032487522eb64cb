import { groupBy } from "../../../../kernel/collections.js";
import { findAddressesInVariable } from "../../../catalog/addresses.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { getVariableName, type OtherUse } from "../../../model/evidence.js";
import type { CloudComponent } from "../components.js";
import { explainUnknownValue, listResourceReferences } from "../valueMarkers.js";
import { type CloudProduct, findProductByPrefix, findProductByType } from "./cloudProducts.js";
import type { Dependencies } from "./dependencies.js";
import { listGrants } from "./grants.js";
import { CONNECTORS, LAUNCH_SETTINGS } from "./linkRules.js";
import { isUserPool } from "./providerApis.js";
import { isLinkedStore, NOT_CALLED } from "./referencedEdges.js";
import type { ServiceGraph } from "./serviceGraph.js";
import type { ResourceSetting } from "./settings.js";

/** Variables that name another service by something other than its address. */
const SERVICE_KEY =
  /(?:^|-)(?:issuer|authority|tenant-id|(?:bucket|table|queue|topic)(?:-(?:name|arn|id))?)$|(?:oidc|oauth2?|auth0|okta|sso|saml)-(?:\w+-)?(?:domain|client-id)$|(?<!^(?:admin|app|internal|secret|service))-(?:api-?(?:key|token)|client-key|token-id)$|(?<!^(?:azure|arm)|identity)-client-id$/;

/** Variables for telemetry, and for links that pages only show. */
const NOT_NEEDED = anyWord(`app(?:lication)?-?insights sentry otel datadog dd new-?relic splunk logs? analytics gtm rum
  feedback survey privacy terms help support contact docs? guidance logo link inner start website docker registry`);

/** Stands for an address that the files do not hold. */
const SOME_HOST = "unknown.host";

/** Whether a variable's name or value shows that it points to another service. */
function pointsToService(
  { key, text, at }: ResourceSetting,
  isIndirect: boolean,
  used: readonly CloudComponent[],
): boolean {
  const words = toWords(key);
  if (NOT_CALLED.test(words) || /^(?:true|false|none|null|[\d.]{0,6})$/i.test(text)) return false;
  if (SERVICE_KEY.test(words)) return true;
  const value = isIndirect && !/^\w{2,20}:\/\//.test(text) ? SOME_HOST : text.replace(/⟦[^⟦⟧]*⟧/g, SOME_HOST);
  const readsAddress = listResourceReferences(text).some(
    ({ address, attribute }) => /(?:^|\.)data\./.test(address) && /host|ur[il]|endpoint|fqdn|dns_name/.test(attribute),
  );
  const calls = findAddressesInVariable({ key, text: value, at });
  if (
    isIndirect &&
    calls.some((call) => /database|cache/.test(findStoreKind(call.store)?.family ?? "") && isLinkedStore(call, used))
  )
    return false;
  return (
    readsAddress ||
    calls.some(
      ({ isSoft, isUncertain }) =>
        (!isSoft || /smtp|mail/.test(words)) && (!isUncertain || value.startsWith("https://")),
    )
  );
}

/** Returns what the variables for one service share: `search` for SEARCH_URL and SEARCH_API_KEY. */
const getStem = (key: string): string =>
  toWords(key).replace(/-(?:api-)?(?:key|token|url|endpoint|host|name|arn)$/, "");

const dropRepeats = (uses: readonly OtherUse[]): OtherUse[] =>
  [...groupBy(uses, ({ name, origin }) => name ?? origin).values()].map(([first]) => first);

const BUCKET_HOST = /\.s3[.-].{0,80}amazonaws\.com$|storage\.googleapis\.com$|\.(?:blob|web)\.core\.windows\.net$/;

/** Lists the identity providers of a load balancer, CDN or gateway, and its backends that are not in the files. */
function listOtherBackends(front: CloudComponent, graph: ServiceGraph, edges: Dependencies): OtherUse[] {
  const hasProvider = edges.listFrom(front).some(({ to }) => isUserPool(to));
  return graph.listMembers(front).flatMap((member) =>
    graph.links.listSettings(member).flatMap(({ key, path, text, at }): OtherUse | [] => {
      if (/^(?:issuer|provider_arns|user_pool_(?:arn|id))$/.test(key))
        return hasProvider ? [] : { at, kind: "product", origin: "an identity provider" };
      const isBackend = /^origins?$/.test(path[0]!)
        ? key === "domain_name"
        : /uri$/.test(key) && /^https?:(?!.*stageVariables)/.test(text);
      const isLinked = () =>
        graph
          .listOutgoing(member)
          .filter(
            (link) =>
              link.path[0] === "connection_id" ||
              (link.path[0] === path[0] && (link.path[1] === path[1] || !/^\d/.test(link.path[1] ?? ""))),
          )
          .some(({ to }) => graph.findOwner(to) ?? graph.findRoutes([to], [CONNECTORS])[0]);
      if (!isBackend || isLinked()) return [];
      return BUCKET_HOST.test(text)
        ? { at, kind: "product", origin: "a bucket that is defined elsewhere" }
        : { at, kind: "unknownBackend", origin: "a backend that hasim could not identify" };
    }),
  );
}

/**
 * Lists what the variables and permissions of a service name, apart from the services of the system. Each is named by
 * its variable or its product, and never by a variable's value.
 * @param calls the addresses and permissions that count as dependencies.
 */
export function listOtherUses(
  component: CloudComponent,
  graph: ServiceGraph,
  edges: Dependencies,
  calls: readonly Pick<OtherUse, "at">[],
): OtherUse[] {
  if (component.kind === "front") return dropRepeats(listOtherBackends(component, graph, edges));
  if (component.kind !== "application" && component.kind !== "function") return [];
  const members = graph.listMembersWith(component, LAUNCH_SETTINGS);
  const linked = edges.listFrom(component).map(({ to }) => to.resources[0]!.type);
  const used = edges.listFrom(component).map(({ to }) => to);
  const stems = new Set(edges.listFrom(component).map((edge) => getStem(getVariableName(edge))));
  const describe = (product: CloudProduct | undefined, { at }: ResourceSetting): OtherUse[] =>
    product && !linked.some((type) => product.types?.test(type))
      ? [{ at, kind: "product", name: product.title, origin: product.title }]
      : [];
  const linksByKey = groupBy(
    members.flatMap((member) => graph.listOutgoing(member)),
    ({ key }) => key,
  );
  const configured = members.flatMap((resource) =>
    graph.links.listSettings(resource).flatMap((setting) => {
      const { key, text, at, isVariable } = setting;
      if (!isVariable || NOT_NEEDED.test(toWords(key))) return [];
      const targets = [
        ...graph.links.findTargets(setting, resource),
        ...(linksByKey.get(key) ?? []).map(({ to }) => to),
      ];
      const [, prefix] = /^arn:[^:]*:([\w-]+):/.exec(text) ?? [];
      const product =
        targets.map(({ type }) => findProductByType(type)).find(Boolean) ??
        findProductByPrefix(text.startsWith("@Microsoft.KeyVault") ? "key-vault" : (prefix ?? ""));
      if (targets.some((target) => graph.findOwner(target))) return [];
      const isLinked =
        stems.has(getStem(key)) || (targets.length > 0 && graph.findRoutes(targets, [CONNECTORS]).length > 0);
      const isIndirect = setting.isSecretName || product !== undefined || explainUnknownValue(text) !== undefined;
      return [
        ...(!isLinked && pointsToService(setting, isIndirect, used)
          ? [{ at, kind: "variable", name: key, origin: key } as const]
          : []),
        ...describe(product, setting),
      ];
    }),
  );
  const grants = listGrants(component, graph);
  const called = grants.flatMap(({ product, setting }) => (calls.some(({ at }) => at === setting.at) ? product : []));
  const granted = grants.flatMap(({ product, setting }) =>
    called.includes(product) ? [] : describe(product, setting),
  );
  const [balancer] = ["load_balancer", "target_group_arns"].flatMap((key) => members[0]!.values.get(key).items);
  const isBehindOther = balancer && !edges.listCallers(component).some(({ kind }) => kind === "front");
  const fronts: OtherUse[] = isBehindOther
    ? [{ at: balancer.at, kind: "unknownProxy", origin: "a load balancer that is defined elsewhere" }]
    : [];
  return dropRepeats([...fronts, ...configured, ...granted]);
}

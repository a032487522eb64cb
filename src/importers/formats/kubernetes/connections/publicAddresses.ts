import { groupBy, unique } from "../../../../kernel/collections.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { API_WORD, anyWord, toWords } from "../../../catalog/words.js";
import { getVariableName } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import type { ExternalRoute } from "./routes.js";
import type { ServiceDirectory } from "./serviceDirectory.js";

const LOGIN_WORD = anyWord("keycloak oidc issuer");

/**
 * Creates a function that finds the service that a workload, or the page that it serves, calls at a public address of
 * the cluster. Only the address of an API, an identity provider or a store counts, because most others are links.
 * @param services the names of the services that an edge can lead to.
 */
export function createPublicAddressResolver(
  routes: readonly ExternalRoute[],
  directory: ServiceDirectory,
  services: ReadonlySet<string>,
): (call: CalledAddress, caller: string) => string | undefined {
  const byDomain = groupBy(
    routes.flatMap((route) => route.domains.map((domain) => ({ domain, route }))),
    ({ domain }) => domain,
  );
  return (call, caller) => {
    const { host = "", store } = call;
    const kind = findStoreKind(store)?.pattern;
    const role =
      byDomain.has(host) &&
      (kind ?? [API_WORD, LOGIN_WORD].find((words) => words.test(toWords(getVariableName(call)))));
    if (!role) return undefined;
    const served = unique(
      byDomain
        .get(host)!
        .flatMap(
          ({ route }) => directory.resolve(route.host, route.namespace).names.find((name) => services.has(name)) ?? [],
        ),
    );
    const named = served.filter((name) => role.test(toWords(name)));
    // A site that calls an API at its own host means the server beside it.
    const rest = role === API_WORD && served.includes(caller) ? served.filter((name) => /server$/.test(name)) : [];
    const [found, other] = kind || served.length > 1 ? (named[0] ? named : rest) : served;
    return other || found === caller ? undefined : found;
  };
}

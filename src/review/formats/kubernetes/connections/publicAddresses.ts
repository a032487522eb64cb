import { groupBy, unique } from "../../../../kernel/collections.js";
import { findStoreKind } from "../../../catalog/storeKinds.js";
import { hasWord } from "../../../catalog/words.js";
import { getVariableName } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import type { ExternalRoute } from "./routes.js";
import type { ServiceDirectory } from "./serviceDirectory.js";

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
    const kind = findStoreKind(store);
    const role = (["api", "login"] as const).find((one) => hasWord(getVariableName(call), one));
    if (!byDomain.has(host) || !(kind ?? role)) return undefined;
    const served = unique(
      byDomain
        .get(host)!
        .flatMap(
          ({ route }) => directory.resolve(route.host, route.namespace).names.find((name) => services.has(name)) ?? [],
        ),
    );
    const named = served.filter((name) => (kind ? findStoreKind(name) === kind : hasWord(name, role!)));
    // A site that calls an API at its own host means the server beside it.
    const rest =
      !kind && role === "api" && served.includes(caller) ? served.filter((name) => /\bserver$/.test(name)) : [];
    const [found, other] = kind || served.length > 1 ? (named[0] ? named : rest) : served;
    return other || found === caller ? undefined : found;
  };
}

import type { ConfigReviewFinding } from "../../results/configImportAndReviewSchemas.js";
import { TO_RETIRE } from "./checkLostServices.js";
import type { PathBreak } from "./checkRequestPaths.js";

export const PATH_BROKEN = "request-path-broken";

const ALIGN_PORTS = "Send requests to the port on which the container listens, and declare that port.";

/** For each kind of break: what happened to the route, address or load balancer named by `origin`, and the fix. */
const WORDING: Readonly<Record<PathBreak["kind"], readonly [cause: (origin: string) => string, change: string]>> = {
  notPublished: [(origin) => `its way in from outside is gone (${origin})`, `Publish it again. ${TO_RETIRE}`],
  notRouted: [
    (origin) => `the route to it from ${origin} is gone`,
    `Restore its listener, rule and attachment. ${TO_RETIRE}`,
  ],
  onlyOtherWays: [
    (origin) => `only a way in that users may not take remains (${origin})`,
    "Restore the way in that users take.",
  ],
  noProxy: [(origin) => `${origin}, which served its route, is gone`, "Restore the proxy."],
  noGateway: [(origin) => `the Gateway of ${origin} is not in the files`, "Restore the Gateway, or correct its name."],
  noListener: [
    (origin) => `the Gateway has no listener for ${origin}`,
    "Restore the listener, or correct the route's `parentRefs`.",
  ],
  noService: [
    (origin) => `${origin} names a Service that is not in the files`,
    "Restore the Service, or correct its name.",
  ],
  noServicePort: [
    (origin) => `${origin} uses a port that the Service does not have`,
    "Change the Service's port and its callers together.",
  ],
  noPod: [
    (origin) => `the selector of its Service matches no pod (${origin})`,
    "Make the selector match the labels in `spec.template.metadata`.",
  ],
  noNamedPort: [
    (origin) => `its pods have no port with the name in \`targetPort\` (${origin})`,
    "Give `targetPort` the name of a container's port.",
  ],
  undeclaredPort: [
    (origin) => `${origin} leads to a port that is not among those that its containers declare`,
    ALIGN_PORTS,
  ],
  unknownPort: [(origin) => `the files do not show that it listens on the port that ${origin} leads to`, ALIGN_PORTS],
  otherPort: [
    (origin) => `${origin} now leads to another of its ports`,
    "Check that it serves the same requests there.",
  ],
  unknownCallers: [
    (origin) => `the port of ${origin} changes, and the files do not show which port its callers use`,
    "Keep the old port beside the new one, or give the port in each caller's address.",
  ],
};

export function describePathBreak({ service, kind, isCertain, at, origin }: PathBreak): ConfigReviewFinding {
  const [describeCause, change] = WORDING[kind];
  const text = `Requests ${isCertain ? "" : "may "}no longer reach ${service}: ${describeCause(origin)}.`;
  return { code: PATH_BROKEN, severity: "warning", service, ...at, text, change, effect: null };
}

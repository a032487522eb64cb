import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { getVariableName, type ImportEvidence } from "../../model/evidence.js";
import type { CalledAddress } from "../../model/importedService.js";
import type { ListeningPorts, RequestPath } from "../../model/requestPaths.js";
import { listMentionedPorts } from "../shared/mentionedPorts.js";
import { type ComposeContainer, getCommandText } from "./containers.js";

/** Matches a mapping that is not for debugging: from a host port below 1000, or for UDP. */
export const WELL_KNOWN_PORT = /^([\d.]*:)?[1-9]\d{0,2}:\d+(\/\w+)?$|\/udp$/;
export const LOCAL_PORT = /^(?:127\.|localhost:|\[?::1\]?:)/;

/** The label or variable that tells a routing proxy the port of a container. */
const ROUTED_PORT = /^(?:traefik\.(?:.*\.loadbalancer\.server\.)?port|VIRTUAL_PORT)$/i;

const getContainerPort = ({ key }: YamlConfigNode): string => key.split(":").at(-1)!;

function readListeningPorts(container: ComposeContainer): ListeningPorts {
  const { get, environment } = container;
  const check = get("healthcheck", "test");
  return {
    declared: get("expose").items.flatMap(({ text }) => text?.replace(/\/tcp$/, "") ?? []),
    mentioned: listMentionedPorts(
      [getCommandText(container), ...[check, ...check.items].map(({ text }) => text)],
      [...environment.values()],
    ),
  };
}

/** Follows the requests to the ports that the members of a service publish. */
export function tracePublishedPorts(members: readonly ComposeContainer[]): RequestPath[] {
  return members.flatMap((container) => {
    const ports = container.get("ports").entries;
    const open = ports.filter(({ key }) => !LOCAL_PORT.test(key));
    const wellKnown = open.filter(({ key }) => WELL_KNOWN_PORT.test(key));
    const main = new Set(wellKnown[0] ? wellKnown : [open[0] ?? ports[0]]);
    const listening = readListeningPorts(container);
    return ports.map((mapping): RequestPath => {
      const published = mapping.key.split(":").at(-2);
      return {
        start: `port ${published}`,
        publishedPort: published,
        at: mapping.at,
        origin: "a published port",
        port: getContainerPort(mapping),
        listening,
        // Without a port of the host, Docker picks one at random.
        isRestricted: LOCAL_PORT.test(mapping.key) || !published,
        isSecondary: !main.has(mapping),
      };
    });
  });
}

/** Follows the requests that a container asks a proxy such as Traefik to send it. */
export function traceProxyRoute(container: ComposeContainer, { at, origin }: ImportEvidence): RequestPath {
  const { get } = container;
  const setting = [get("labels"), get("deploy", "labels"), get("environment")]
    .flatMap(({ entries }) => entries)
    .find(({ key }) => ROUTED_PORT.test(key));
  return { start: "proxy", at: setting?.at ?? at, origin, port: setting?.text, listening: readInnerPorts(container) };
}

/** Follows the requests for an address of a container. Returns no path if the address does not show its port. */
export function traceCall(call: CalledAddress, callee: ComposeContainer): RequestPath[] {
  const { at, origin, port = call.impliedPort } = call;
  if (port === undefined) return [];
  return [{ start: getVariableName(call), at, origin, port: String(port), listening: readInnerPorts(callee) }];
}

/** To another container, a published port shows where this one listens too. */
function readInnerPorts(container: ComposeContainer): ListeningPorts {
  const { declared, mentioned } = readListeningPorts(container);
  return { declared, mentioned: [...mentioned, ...container.get("ports").entries.map(getContainerPort)] };
}

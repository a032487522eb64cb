import type { ImportEvidence } from "./evidence.js";

/**
 * Why a request gets no further: the files lack the Service, the Service lacks the port or matches no pod, the pod has no
 * port of the name that the Service forwards to, or the Gateway has no listener for the route.
 */
export type PathFault = "noService" | "noServicePort" | "noPod" | "noNamedPort" | "noListener";

/** What the files show of the ports on which a container listens. Each is written as `formatPort` does. */
export interface ListeningPorts {
  /** Its `containerPort` or `expose`. A container may listen on others too. */
  readonly declared: readonly string[];
  /** The numbers that its health checks, its command and variables such as PORT contain. */
  readonly mentioned: readonly string[];
}

/**
 * How far the files let one follow a request to a container. Files often leave a part of that way out, so a path says
 * little by itself: it is compared with the same path in another revision. Its ports are never displayed.
 */
export interface RequestPath extends Pick<ImportEvidence, "at" | "origin"> {
  /** Identifies where it starts, such as a host name, a published port or a variable. Several paths can share one. */
  readonly start: string;
  /** For a way in from outside that is no route by host name: the port that users connect to. */
  readonly publishedPort?: string | undefined;
  readonly fault?: PathFault | undefined;
  /** The container's port at which it ends, if the files give one. */
  readonly port?: string | undefined;
  readonly listening?: ListeningPorts | undefined;
  /** For a route that names a Gateway: whether that is in the files. */
  readonly hasGateway?: boolean | undefined;
  /** Set if users may be unable to take it, as with a port on localhost or a node port. */
  readonly isRestricted?: boolean | undefined;
  /** Set if another port of the service is more likely the one for users. */
  readonly isSecondary?: boolean | undefined;
}

/** Writes a port with its protocol, unless that is TCP: "8080", "53/udp". */
export const formatPort = (port: string, protocol = "tcp"): string =>
  protocol.toLowerCase() === "tcp" ? port : `${port}/${protocol.toLowerCase()}`;

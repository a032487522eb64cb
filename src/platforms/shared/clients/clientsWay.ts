import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { Law } from "../../../kernel/distributions/law.js";
import { uniform } from "../../../kernel/distributions/uniform.js";
import type { Step } from "../incident/steps.js";
import { type Backoff, backoff } from "./backoff.js";
import type { ClientsSettings } from "./clientsSettings.js";

/** How clients get from a fault to being served again. */
export interface ClientsWay {
  /**
   * When the new location becomes discoverable: as soon as the service is restored, or when the model marks
   * `ANNOUNCED`.
   */
  readonly told: "served" | "announced";
  /** The discovery steps from then until a client's lookup returns the new location. */
  readonly learn: readonly Step[];
  /** How clients retry. If absent, they are notified and reconnect at once. */
  readonly retry?: Backoff;
  /** What blocks clients that wait for a reply from the failed node. If absent, the node refuses them at once. */
  readonly held?: Held;
}

/** A request that gets no reply. */
interface Held {
  /** Fraction of the clients that are blocked. */
  readonly share: number;
  /** Time from the fault until the request times out. If absent, the client never gives up. */
  readonly silence?: Law;
  /** TCP retransmissions of the request. One that reaches a new owner of the address is refused at once. */
  readonly resend?: Backoff;
  /** How these clients retry. Each failed attempt takes the connect timeout. */
  readonly retry?: Backoff;
}

/** Recovery of clients that are notified at once or never lose the service, such as a library on the node itself. */
export const AT_ONCE: ClientsWay = { told: "served", learn: [] };

/** The longest interval between two TCP retransmissions (net/ipv4/tcp_timer.c). */
const RESEND_MOST = 120;

/**
 * Builds the client recovery from the `clients:` settings. A client passes each step at its own random phase: DNS
 * expiry, a driver's refresh and a load balancer's check fall uniformly within their intervals.
 * @param silent whether the failed node is unresponsive.
 * @throws RangeError if the lower bound of a range exceeds its upper bound.
 */
export function clientsWay(settings: ClientsSettings = {}, silent = false): ClientsWay {
  const { connect = 0 } = settings;
  const held = heldBy(settings, connect);
  const retry = attempts(settings, 0);
  return { told: "served", learn: learning(settings), ...(retry && { retry }), ...(silent && held && { held }) };
}

function learning({ ttl = 0, refresh = 0, checkEvery = 0, checksPassed = 1 }: ClientsSettings): Step[] {
  return [
    { name: "name expires", law: within(ttl) },
    { name: "driver looks", law: within(refresh) },
    { name: "next check", law: within(checkEvery) },
    { name: "checks passed", law: deterministic({ value: checkEvery * (checksPassed - 1) }) },
  ].filter(({ law }) => law.mean > 0);
}

function heldBy(settings: ClientsSettings, connect: number): Held | undefined {
  const { attached: share = 1, silenceTo = 0, resend = 0 } = settings;
  const { silenceFrom = silenceTo } = settings;
  if (silenceFrom > silenceTo) throw new RangeError(exceeds("silenceFrom", silenceFrom, "silenceTo", silenceTo));
  if (silenceTo === 0 && resend === 0) return undefined;
  const retry = attempts(settings, connect);
  return {
    share,
    ...(silenceTo > 0 && { silence: between(silenceFrom, silenceTo) }),
    ...(resend > 0 && { resend: backoff({ first: resend, most: Math.max(resend, RESEND_MOST), jitter: 0, vain: 0 }) }),
    ...(retry && { retry }),
  };
}

function attempts({ retry = 0, retryMost = retry, jitter = 0 }: ClientsSettings, vain: number): Backoff | undefined {
  if (retry > retryMost) throw new RangeError(exceeds("retry", retry, "retryMost", retryMost));
  return retry === 0 ? undefined : backoff({ first: retry, most: retryMost, jitter, vain });
}

const within = (interval: number): Law => between(0, interval);

const between = (from: number, to: number): Law => (from === to ? deterministic({ value: to }) : uniform({ from, to }));

const exceeds = (one: string, value: number, other: string, limit: number): string =>
  `clients.${one} (${value} s) exceeds clients.${other} (${limit} s)`;

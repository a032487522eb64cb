/**
 * One packet sent by an agent that is trying to renew its lease. Its phase determines what happens if the link is up.
 */
interface Send {
  /** Seconds since the agent's first attempt. */
  readonly at: number;
  /**
   * The existing connection, the first round over the other members, the request for the member list, or the last
   * round.
   */
  readonly of: "connection" | "round" | "members" | "lastRound";
}

/** When a Patroni agent that cannot reach etcd sends its packets, and when it gives up. */
export interface Retries {
  /** The packets in time order. All except requests for the member list renew the lease. */
  readonly sends: readonly Send[];
  /** Seconds after the first attempt at which an agent that has reached no member demotes its database. */
  readonly givesUpAt: number;
}

/**
 * Send times of an unacknowledged TCP segment: retransmitted after 0.2 s, with the timeout doubling each time (RFC
 * 6298; Linux TCP_RTO_MIN).
 */
const AGAIN = [0, 0.2, 0.6, 1.4, 3, 6.2, 12.6, 25.4, 51];
/** Send times of an unanswered SYN, which is first retransmitted after 1 s (RFC 6298, 2.1). */
const SYN_AGAIN = [0, 1, 3, 7, 15, 31, 63];
/** Patroni makes no attempt with fewer seconds left than this. */
export const LEAST_ATTEMPT = 1;
/** The shortest pause between retry rounds in seconds, and the number of possible jitter values, 0.01 s apart. */
export const PAUSE = 0.1;
export const JITTERS = 81;

/**
 * Returns the packets that Patroni sends to renew its lease in etcd while all of them are dropped. It tries all
 * `members`, starting with its existing connection, and gives each a share of `retryTimeout`. It then asks every member
 * for the member list, however long that takes, pauses, and starts another round if a second is left. So it gives up
 * after between 5/6 of retry_timeout (one member) and twice that timeout (if it is short). `pause` is the drawn pause,
 * 0.1 to 0.9 s. All times are in seconds.
 * Sources: Patroni 3.0 to 4.1, patroni/dcs/etcd.py (_calculate_timeouts, _do_http_request, api_execute,
 * _get_machines_list), patroni/utils.py (Retry).
 */
export function etcdRetries(retryTimeout: number, members: number, pause: number): Retries {
  const { attempt, tries } = shares(members, retryTimeout);
  const connect = Math.max(1, attempt / 2);
  const sends: Send[] = AGAIN.filter((after) => after < attempt).map((at) => ({ at, of: "connection" }));
  let now = attempt;
  const connects = (count: number, timeout: number, of: Send["of"]) => {
    for (let i = 0; i < count; i++, now += timeout)
      for (const after of SYN_AGAIN) if (after < timeout) sends.push({ at: now + after, of });
  };
  connects((members - 1) * tries, connect, "round");
  connects(members * tries, connect, "members");
  const left = shares(members, retryTimeout - pause - now);
  if (left.members > 0) {
    now += pause;
    connects(left.members * left.tries, Math.max(1, left.attempt / 2), "lastRound");
    connects(members * tries, connect, "members");
  }
  return { sends, givesUpAt: now };
}

/** Returns Patroni's retry schedule for each possible pause. All are equally likely. */
export const retriesWith = (retryTimeout: number, members: number): Retries[] =>
  Array.from({ length: JITTERS }, (_, drawn) => etcdRetries(retryTimeout, members, PAUSE + drawn / 100));

/** Returns how many members are tried within `time`, the timeout of each attempt, and the attempts per member. */
function shares(members: number, time: number): { members: number; attempt: number; tries: number } {
  const asked = Math.min(members, Math.floor(time / LEAST_ATTEMPT));
  if (asked < 1) return { members: 0, attempt: 0, tries: 0 };
  const most = asked < members ? 1 : 4 - Math.min(members, 3);
  const tries = Math.max(1, Math.min(most, Math.floor(time / asked / LEAST_ATTEMPT)));
  return { members: asked, attempt: time / asked / tries, tries };
}

/**
 * One packet sent by an agent that is trying to renew its lease. Its phase determines what happens if the link is up.
 */
interface RenewalPacket {
  /** Seconds since the agent's first attempt. */
  readonly at: number;
  /**
   * The existing connection, the first round over the other members, the request for the member list, or the last
   * round.
   */
  readonly phase: "connection" | "round" | "members" | "lastRound";
}

/** When a Patroni agent that cannot reach etcd sends its packets, and when it gives up. */
export interface EtcdRetrySchedule {
  /** The packets in time order. All except requests for the member list renew the lease. */
  readonly sends: readonly RenewalPacket[];
  /** Seconds after the first attempt at which an agent that has reached no member demotes its database. */
  readonly givesUpAt: number;
}

/**
 * Send times of an unacknowledged TCP segment: retransmitted after 0.2 s, with the timeout doubling each time (RFC
 * 6298; Linux TCP_RTO_MIN).
 */
const RETRANSMIT_TIMES = [0, 0.2, 0.6, 1.4, 3, 6.2, 12.6, 25.4, 51];
/** Send times of an unanswered SYN, which is first retransmitted after 1 s (RFC 6298, 2.1). */
const SYN_RETRANSMIT_TIMES = [0, 1, 3, 7, 15, 31, 63];
/** Patroni makes no attempt with fewer seconds left than this. */
export const MIN_ETCD_ATTEMPT_TIME = 1;
/** The shortest pause between retry rounds in seconds, and the number of possible jitter values, 0.01 s apart. */
export const MIN_ETCD_RETRY_PAUSE = 0.1;
export const ETCD_RETRY_JITTER_VALUE_COUNT = 81;

/**
 * Returns the packets that Patroni sends to renew its lease in etcd while all of them are dropped. It tries all
 * `members`, starting with its existing connection, and gives each a share of `retryTimeout`. It then asks every member
 * for the member list, however long that takes, pauses, and starts another round if a second is left. So it gives up
 * after between 5/6 of retry_timeout (one member) and twice that timeout (if it is short). `pause` is the drawn pause,
 * 0.1 to 0.9 s. All times are in seconds.
 * Sources: Patroni 3.0 to 4.1, patroni/dcs/etcd.py (_calculate_timeouts, _do_http_request, api_execute,
 * _get_machines_list), patroni/utils.py (Retry).
 */
export function buildEtcdRetrySchedule(retryTimeout: number, members: number, pause: number): EtcdRetrySchedule {
  const { attempt, tries } = splitTimeout(members, retryTimeout);
  const connect = Math.max(1, attempt / 2);
  const sends: RenewalPacket[] = RETRANSMIT_TIMES.filter((after) => after < attempt).map((at) => ({
    at,
    phase: "connection",
  }));
  let now = attempt;
  const addConnects = (count: number, timeout: number, phase: RenewalPacket["phase"]) => {
    for (let i = 0; i < count; i++, now += timeout)
      for (const after of SYN_RETRANSMIT_TIMES) if (after < timeout) sends.push({ at: now + after, phase });
  };
  addConnects((members - 1) * tries, connect, "round");
  addConnects(members * tries, connect, "members");
  const left = splitTimeout(members, retryTimeout - pause - now);
  if (left.members > 0) {
    now += pause;
    addConnects(left.members * left.tries, Math.max(1, left.attempt / 2), "lastRound");
    addConnects(members * tries, connect, "members");
  }
  return { sends, givesUpAt: now };
}

/** Returns Patroni's retry schedule for each possible pause. All are equally likely. */
export const listEtcdRetrySchedules = (retryTimeout: number, members: number): EtcdRetrySchedule[] =>
  Array.from({ length: ETCD_RETRY_JITTER_VALUE_COUNT }, (_, drawn) =>
    buildEtcdRetrySchedule(retryTimeout, members, MIN_ETCD_RETRY_PAUSE + drawn / 100),
  );

/** Returns how many members are tried within `time`, the timeout of each attempt, and the attempts per member. */
function splitTimeout(members: number, time: number): { members: number; attempt: number; tries: number } {
  const tried = Math.min(members, Math.floor(time / MIN_ETCD_ATTEMPT_TIME));
  if (tried < 1) return { members: 0, attempt: 0, tries: 0 };
  const maxTries = tried < members ? 1 : 4 - Math.min(members, 3);
  const tries = Math.max(1, Math.min(maxTries, Math.floor(time / tried / MIN_ETCD_ATTEMPT_TIME)));
  return { members: tried, attempt: time / tried / tries, tries };
}

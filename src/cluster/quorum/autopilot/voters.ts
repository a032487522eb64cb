/** Input to Autopilot. Per server: whether it is present, whether it votes (1 or 0), and its zone index from 0. */
export interface Servers {
  readonly there: readonly boolean[];
  readonly votes: ArrayLike<number>;
  readonly zoneOf: ArrayLike<number>;
}

/**
 * Returns which servers should vote, as 1 or 0 per server. Normally all present servers vote, and dead ones are removed
 * and no longer count. With redundancy zones, one per zone votes, preferably its current voter. For a lost zone, a
 * server from the zone with the most non-voters substitutes.
 * Source: HashiCorp, documentation of Consul's Autopilot (dead server cleanup, redundancy zones).
 */
export function votersOf({ there, votes, zoneOf }: Servers, redundancyZones: boolean): Int32Array {
  if (!redundancyZones) return Int32Array.from(there, (is) => (is ? 1 : 0));
  const voters = new Int32Array(there.length);
  const zones = zonesIn(zoneOf);
  const first = new Int32Array(zones).fill(NOBODY);
  /** Per zone: the number of present servers that are not voters. */
  const left = new Int32Array(zones);
  for (let server = 0; server < there.length; server++) {
    if (!there[server]) continue;
    const zone = zoneOf[server]!;
    left[zone]!++;
    if (first[zone] === NOBODY || votes[server]! > votes[first[zone]!]!) first[zone] = server;
  }
  let empty = 0;
  const seat = (server: number) => {
    if (server === NOBODY) return empty++;
    voters[server] = 1;
    return left[zoneOf[server]!]!--;
  };
  for (const server of first) seat(server);
  for (let seats = empty; seats > 0; seats--) seat(standIn({ there, votes, zoneOf }, voters, left));
  return voters;
}

const NOBODY = -1;

function zonesIn(zoneOf: ArrayLike<number>): number {
  let last = 0;
  for (let server = 0; server < zoneOf.length; server++) last = Math.max(last, zoneOf[server]!);
  return last + 1;
}

/**
 * Returns a server to vote for a lost zone: a current substitute, or else one from the zone with the most non-voters.
 */
function standIn({ there, votes, zoneOf }: Servers, voters: Int32Array, left: Int32Array): number {
  const worth = (server: number) => votes[server]! * 1e6 + left[zoneOf[server]!]!;
  let best = NOBODY;
  for (let server = 0; server < there.length; server++) {
    if (!there[server] || voters[server] === 1) continue;
    if (best === NOBODY || worth(server) > worth(best)) best = server;
  }
  return best;
}

/** Input to Autopilot. Per server: whether it is present, whether it votes (1 or 0), and its zone index from 0. */
export interface ConsulAutopilotServerStates {
  readonly present: readonly boolean[];
  readonly votes: ArrayLike<number>;
  readonly zones: ArrayLike<number>;
}

/**
 * Returns which servers should vote, as 1 or 0 per server. Normally all present servers vote, and dead ones are removed
 * and no longer count. With redundancy zones, one per zone votes, preferably its current voter. For a lost zone, a
 * server from the zone with the most non-voters substitutes.
 * Source: HashiCorp, documentation of Consul's Autopilot (dead server cleanup, redundancy zones).
 */
export function selectAutopilotVoters(
  { present, votes, zones: zoneOf }: ConsulAutopilotServerStates,
  redundancyZones: boolean,
): Int32Array {
  if (!redundancyZones) return Int32Array.from(present, (flag) => (flag ? 1 : 0));
  const voters = new Int32Array(present.length);
  const zones = countZones(zoneOf);
  const first = new Int32Array(zones).fill(NONE);
  /** Per zone: the number of present servers that are not voters. */
  const spares = new Int32Array(zones);
  for (let server = 0; server < present.length; server++) {
    if (!present[server]) continue;
    const zone = zoneOf[server]!;
    spares[zone]!++;
    if (first[zone] === NONE || votes[server]! > votes[first[zone]!]!) first[zone] = server;
  }
  let empty = 0;
  const promote = (server: number) => {
    if (server === NONE) return empty++;
    voters[server] = 1;
    return spares[zoneOf[server]!]!--;
  };
  for (const server of first) promote(server);
  for (let vacancies = empty; vacancies > 0; vacancies--)
    promote(pickSubstitute({ present, votes, zones: zoneOf }, voters, spares));
  return voters;
}

const NONE = -1;

function countZones(zoneOf: ArrayLike<number>): number {
  let last = 0;
  for (let server = 0; server < zoneOf.length; server++) last = Math.max(last, zoneOf[server]!);
  return last + 1;
}

/**
 * Returns a server to vote for a lost zone: a current substitute, or else one from the zone with the most non-voters.
 */
function pickSubstitute(
  { present, votes, zones }: ConsulAutopilotServerStates,
  voters: Int32Array,
  spares: Int32Array,
): number {
  const priority = (server: number) => votes[server]! * 1e6 + spares[zones[server]!]!;
  let best = NONE;
  for (let server = 0; server < present.length; server++) {
    if (!present[server] || voters[server] === 1) continue;
    if (best === NONE || priority(server) > priority(best)) best = server;
  }
  return best;
}

/**
 * Returns the probability that fewer than `need` of `nodes` are up if each is down independently with probability
 * `down`: the binomial sum Σ C(n,i) qⁱ(1−q)ⁿ⁻ⁱ over i > n − k. It is accumulated node by node, so that small
 * probabilities keep their precision.
 */
export function kOutOfNUnavailability(nodes: number, need: number, down: number): number {
  const spares = nodes - need;
  if (spares < 0) return 1;
  /** Probability by the number of nodes down so far. `tooMany` is the absorbing overflow. */
  const byDownCount = new Float64Array(spares + 1);
  byDownCount[0] = 1;
  let tooMany = 0;
  for (let node = 0; node < nodes; node++) {
    tooMany += byDownCount[spares]! * down;
    for (let i = spares; i > 0; i--) byDownCount[i] = byDownCount[i]! * (1 - down) + byDownCount[i - 1]! * down;
    byDownCount[0]! *= 1 - down;
  }
  return tooMany;
}

/**
 * Returns the probability that fewer than `need` of `nodes` are up in the machine-repairman model (M/M/c//N), in which
 * each of `crews` repairs one node at a time. `ratio` is a node's MTTR divided by its MTTF.
 */
export const repairQueueUnavailability = (nodes: number, need: number, ratio: number, crews: number): number =>
  averageOverRepairs(nodes, ratio, crews, (up) => (up < need ? 1 : 0));

/**
 * Returns the mean fraction of `need` nodes that is missing in the machine-repairman model (M/M/c//N). `need` may be
 * fractional.
 */
export const meanCapacityShortfall = (nodes: number, need: number, ratio: number, crews: number): number =>
  averageOverRepairs(nodes, ratio, crews, (up) => Math.max(0, need - up) / need);

/** Unnormalized probabilities are scaled down by this factor before they can overflow. */
const RESCALE = 1e100;

/** The steady-state mean of a function of the nodes that are up in an M/M/c//N queue. */
function averageOverRepairs(nodes: number, ratio: number, crews: number, value: (up: number) => number): number {
  let weight = 1;
  let total = 1;
  let sum = value(nodes);
  for (let down = 1; down <= nodes && weight > 0; down++) {
    weight *= ((nodes - down + 1) * ratio) / Math.min(down, crews);
    total += weight;
    sum += weight * value(nodes - down);
    if (total > RESCALE) [weight, total, sum] = [weight / RESCALE, total / RESCALE, sum / RESCALE];
  }
  return sum / total;
}

/**
 * Returns the mean fraction of `slots` single-node services that are down if each of `nodes` is down independently with
 * probability `down` and any node can run any service: Σ P(fewer than i are up)/slots over i = 1…slots.
 */
export function meanFractionOfServicesDown(nodes: number, slots: number, down: number): number {
  let sum = 0;
  for (let i = 1; i <= slots; i++) sum += kOutOfNUnavailability(nodes, i, down);
  return sum / slots;
}

/**
 * Returns the fewest nodes that, spread evenly over zones, leave `need` after the loss of any zone: k·z/(z − 1),
 * rounded up.
 * @param zones two or more.
 */
export const minNodesToSurviveZoneLoss = (need: number, zones: number): number => need + Math.ceil(need / (zones - 1));

/** Once waiting for room adds less than this share to the other downtime, more hosts meet no further target. */
export const NEGLIGIBLE_GAIN = 0.01;

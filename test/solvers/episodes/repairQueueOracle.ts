// The exact downtime of a cluster whose nodes queue for one technician: the M/G/1 queue with a finite source.
// It shares no code with hasim.
import fc from "fast-check";

const HOUR = 3600;
const DAY = 24 * HOUR;
const YEAR = 365.25 * DAY;

/** A repair time, in seconds. */
export type RepairTime =
  | { readonly fixed: number }
  | { readonly median: number; readonly sigma: number }
  | { readonly mean: number; readonly shape: number }
  | { readonly usual: RepairTime; readonly rare: RepairTime; readonly rareShare: number };

/** An active-passive cluster, which serves while any node works. */
export interface RepairQueue {
  readonly nodes: number;
  readonly mtbf: number;
  readonly repair: RepairTime;
  /** True if every node has its own technician. The downtime then depends only on the mean repair time. */
  readonly isParallel?: boolean;
}

const DETECTION = 10;
const FAILOVER = 60;

type Quadrature = (readonly [seconds: number, probability: number])[];

const total = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);
const average = (rule: Quadrature, f: (seconds: number) => number) => total(rule.map(([t, p]) => p * f(t)));

/** The trapezoidal rule, which converges exponentially for a smooth density that vanishes at both ends. */
function integrate(from: number, to: number, density: (z: number) => number, toSeconds: (z: number) => number) {
  const grid = Array.from({ length: 1001 }, (_, i) => from + ((to - from) * i) / 1000);
  const mass = total(grid.map(density));
  return grid.map((z) => [toSeconds(z), density(z) / mass] as const);
}

function discretize(repair: RepairTime): Quadrature {
  if ("fixed" in repair) return [[repair.fixed, 1]];
  if ("sigma" in repair)
    return integrate(
      -9,
      12,
      (z) => Math.exp((-z * z) / 2),
      (z) => repair.median * Math.exp(repair.sigma * z),
    );
  if ("shape" in repair) {
    const unit = integrate(
      -30,
      5,
      (z) => Math.exp(z - Math.exp(z)),
      (z) => Math.exp(z / repair.shape),
    );
    const scale = repair.mean / average(unit, (t) => t);
    return unit.map(([t, p]) => [scale * t, p]);
  }
  return [
    ...discretize(repair.usual).map(([t, p]) => [t, p * (1 - repair.rareShare)] as const),
    ...discretize(repair.rare).map(([t, p]) => [t, p * repair.rareShare] as const),
  ];
}

const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);

/** Returns the share of time with 0, 1, … `nodes` failed nodes. */
export function solveRepairQueue({ nodes, mtbf, repair, isParallel }: RepairQueue): number[] {
  const rule = discretize(repair);
  const mean = average(rule, (t) => t);
  const upTo = (count: number) => Array.from({ length: count + 1 }, (_, k) => k);
  if (isParallel) return upTo(nodes).map((k) => (choose(nodes, k) * (mean / mtbf) ** k) / (1 + mean / mtbf) ** nodes);
  const failuresDuringRepair = (working: number) =>
    upTo(working).map((k) =>
      average(rule, (t) => choose(working, k) * (-Math.expm1(-t / mtbf)) ** k * Math.exp((-(working - k) * t) / mtbf)),
    );
  // The chain of the nodes that a finished repair leaves behind falls by at most one, so each cut gives the next term.
  const left = [1];
  for (let j = 1; j < nodes; j++) {
    const upward = left.map((p, i) => {
      const failed = Math.max(1, i);
      return p * total(failuresDuringRepair(nodes - failed).slice(j + 1 - failed));
    });
    left.push(total(upward) / failuresDuringRepair(nodes - j)[0]);
  }
  // As many failures find j failed nodes as repairs leave j behind.
  const cycle = total(left) * mean + mtbf / nodes;
  const shares = left.map((p, j) => (p * mtbf) / (nodes - j) / cycle);
  return [...shares, 1 - total(shares)];
}

/** Returns the seconds of downtime a year: while all nodes are down, and for each failover. */
export function computeExactDowntime(queue: RepairQueue): number {
  const allDown = solveRepairQueue(queue)[queue.nodes];
  return YEAR * (allDown + ((1 - allDown) * (DETECTION + FAILOVER)) / queue.mtbf);
}

function writeRepairTime(repair: RepairTime): string {
  if ("fixed" in repair) return `{deterministic: ${repair.fixed}s}`;
  if ("sigma" in repair)
    return `{lognormal: {mean: ${Math.round(repair.median * Math.exp(repair.sigma ** 2 / 2))}s, sigma: ${repair.sigma}}}`;
  if ("shape" in repair) return `{weibull: {mean: ${repair.mean}s, shape: ${repair.shape}}}`;
  const write = (weight: number, part: RepairTime) => `{weight: ${weight}, distribution: ${writeRepairTime(part)}}`;
  return `{mixture: [${write(1 - repair.rareShare, repair.usual)}, ${write(repair.rareShare, repair.rare)}]}`;
}

/** Writes the scenario without its architecture and size, as a plan takes it. */
export const writeQueueInputs = ({ nodes, mtbf, repair, isParallel }: RepairQueue): string => `
node: {failures: {box: {mtbf: ${mtbf}s}}}
mttr: ${writeRepairTime(repair)}
crews: ${isParallel ? nodes : 1}
detection: ${DETECTION}s
failover: ${FAILOVER}s
coverage: 100%
state: stateless
environment: none
`;

export const writeQueueScenario = (queue: RepairQueue): string =>
  `architecture: active-passive\nnodes: ${queue.nodes}${writeQueueInputs(queue)}`;

const logUniform = (low: number, high: number) =>
  fc.integer({ min: 0, max: 1000 }).map((i) => Number((low * (high / low) ** (i / 1000)).toPrecision(3)));

const narrowTime = (low: number, high: number): fc.Arbitrary<RepairTime> =>
  fc.oneof(
    fc.record({ fixed: logUniform(low, high) }),
    fc.record({ median: logUniform(low, high), sigma: logUniform(0.3, 1) }),
    fc.record({ mean: logUniform(low, high), shape: logUniform(0.8, 2) }),
  );

/** Clusters of two to five nodes, whose repairs take from hours to months. */
export const randomRepairQueue: fc.Arbitrary<RepairQueue> = fc.noBias(
  fc.record({
    nodes: fc.integer({ min: 2, max: 5 }),
    mtbf: logUniform(YEAR / 2, 10 * YEAR),
    repair: fc.oneof(
      fc.record({ median: logUniform(HOUR, 7 * DAY), sigma: logUniform(0.8, 2.3) }),
      fc.record({ mean: logUniform(4 * HOUR, 60 * DAY), shape: logUniform(0.25, 1.2) }),
      fc.record({
        usual: narrowTime(HOUR, 2 * DAY),
        rare: narrowTime(7 * DAY, 180 * DAY),
        rareShare: logUniform(1e-4, 0.2),
      }),
    ),
  }),
);

const fromPercentiles = (median: number, p95: number) => ({ median, sigma: Math.log(p95 / median) / 1.6448536 });
const MEAN_OF_36_HOURS = { median: 36 * HOUR * Math.exp(-(1.3 ** 2) / 2), sigma: 1.3 };

/** Clusters whose downtime, in seconds a year, was computed separately. */
export const KNOWN_QUEUES = [
  { nodes: 3, mtbf: 3 * YEAR, repair: fromPercentiles(4 * HOUR, 5 * DAY), downtime: 1157 },
  { nodes: 4, mtbf: YEAR, repair: MEAN_OF_36_HOURS, downtime: 135 },
  { nodes: 3, mtbf: YEAR, repair: MEAN_OF_36_HOURS, downtime: 326 },
  { nodes: 4, mtbf: YEAR, repair: fromPercentiles(4 * HOUR, 48 * HOUR), downtime: 87 },
  { nodes: 2, mtbf: 3 * YEAR, repair: fromPercentiles(4 * HOUR, 5 * DAY), downtime: 2558 },
];

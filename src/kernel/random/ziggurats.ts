import { exp, log } from "../math/maths.js";
import { erfc } from "../math/special/erf.js";

// Tables for the ziggurat method, with 256 layers of equal area (Marsaglia & Tsang 2000). The layer is chosen by bits
// that are not used for the position (Doornik 2005). Layer i spans 0 to X[i]; layer 0 is the base, including the tail.
// The tables and the rare slow path use deterministic math; the fast path only multiplies and compares.
const LAYERS = 256;
export const EXPONENTIAL_TAIL = 7.69711747013104972;
export const NORMAL_TAIL = 3.6541528853610088;

interface Ziggurat {
  /** Width of layer i divided by 2^32 (by 2^31 if the position is signed). */
  readonly scale: Float64Array;
  /** Positions in layer i below `inner[i]` are certain to lie under the density. */
  readonly inner: Float64Array;
  /** Density at the outer edge of layer i. */
  readonly density: Float64Array;
}

function ziggurat(
  tail: number,
  area: number,
  positions: number,
  density: (x: number) => number,
  inverse: (y: number) => number,
): Ziggurat {
  const edge = new Float64Array(LAYERS + 1);
  edge[0] = area / density(tail);
  edge[1] = tail;
  for (let i = 1; i < LAYERS - 1; i++) edge[i + 1] = inverse(density(edge[i]) + area / edge[i]);
  return {
    scale: edge.slice(0, LAYERS).map((x) => x / positions),
    inner: edge.slice(1),
    density: edge.map(density),
  };
}

const NORMAL_AREA =
  NORMAL_TAIL * exp(-0.5 * NORMAL_TAIL * NORMAL_TAIL) + 1.2533141373155003 * erfc(NORMAL_TAIL * Math.SQRT1_2);

const exponentialTable = ziggurat(
  EXPONENTIAL_TAIL,
  (EXPONENTIAL_TAIL + 1) * exp(-EXPONENTIAL_TAIL),
  4294967296,
  (x) => exp(-x),
  (y) => -log(y),
);
export const EXPONENTIAL_SCALE = exponentialTable.scale;
export const EXPONENTIAL_INNER = exponentialTable.inner;
export const EXPONENTIAL_DENSITY = exponentialTable.density;

const normalTable = ziggurat(
  NORMAL_TAIL,
  NORMAL_AREA,
  2147483648,
  (x) => exp(-0.5 * x * x),
  (y) => Math.sqrt(-2 * log(y)),
);
export const NORMAL_SCALE = normalTable.scale;
export const NORMAL_INNER = normalTable.inner;
export const NORMAL_DENSITY = normalTable.density;

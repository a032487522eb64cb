import { exp, log } from "../math/deterministicMath.js";
import { erfc } from "../math/special/erf.js";

// Tables for the ziggurat method, with 256 layers of equal area (Marsaglia & Tsang 2000). The layer is chosen by bits
// that are not used for the position (Doornik 2005). Layer i spans 0 to X[i]; layer 0 is the base, including the tail.
// The tables and the rare slow path use deterministic math; the fast path only multiplies and compares.
const LAYERS = 256;
export const ZIGGURAT_EXP_TAIL_START = 7.69711747013104972;
export const ZIGGURAT_NORMAL_TAIL_START = 3.6541528853610088;

interface Ziggurat {
  /** Width of layer i divided by 2^32 (by 2^31 if the position is signed). */
  readonly scale: Float64Array;
  /** Positions in layer i below `inner[i]` are certain to lie under the density. */
  readonly inner: Float64Array;
  /** Density at the outer edge of layer i. */
  readonly density: Float64Array;
}

function buildZiggurat(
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
  ZIGGURAT_NORMAL_TAIL_START * exp(-0.5 * ZIGGURAT_NORMAL_TAIL_START * ZIGGURAT_NORMAL_TAIL_START) +
  1.2533141373155003 * erfc(ZIGGURAT_NORMAL_TAIL_START * Math.SQRT1_2);

const exponentialTable = buildZiggurat(
  ZIGGURAT_EXP_TAIL_START,
  (ZIGGURAT_EXP_TAIL_START + 1) * exp(-ZIGGURAT_EXP_TAIL_START),
  4294967296,
  (x) => exp(-x),
  (y) => -log(y),
);
export const ZIGGURAT_EXP_LAYER_WIDTHS = exponentialTable.scale;
export const ZIGGURAT_EXP_ACCEPT_LIMITS = exponentialTable.inner;
export const ZIGGURAT_EXP_DENSITY = exponentialTable.density;

const normalTable = buildZiggurat(
  ZIGGURAT_NORMAL_TAIL_START,
  NORMAL_AREA,
  2147483648,
  (x) => exp(-0.5 * x * x),
  (y) => Math.sqrt(-2 * log(y)),
);
export const ZIGGURAT_NORMAL_LAYER_WIDTHS = normalTable.scale;
export const ZIGGURAT_NORMAL_ACCEPT_LIMITS = normalTable.inner;
export const ZIGGURAT_NORMAL_DENSITY = normalTable.density;

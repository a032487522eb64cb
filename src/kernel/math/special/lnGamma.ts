import { evaluatePolynomial, log } from "../deterministicMath.js";

// The log-gamma function, built only from +, -, *, / and deterministicMath.ts so that every engine returns identical
// bits. Methods and coefficients follow fdlibm.

const GAMMA_TWO = [
  7.72156649015328655494e-2, 3.22467033424113591611e-1, 6.73523010531292681824e-2, 2.05808084325167332806e-2,
  7.38555086081402883957e-3, 2.89051383673415629091e-3, 1.19270763183362067845e-3, 5.10069792153511336608e-4,
  2.20862790713908385557e-4, 1.08011567247583939954e-4, 2.52144565451257326939e-5, 4.4864094961891516015e-5,
];
const GAMMA_MINIMUM_AT = 1.46163214496836224576;
const GAMMA_MINIMUM = -1.21486290535849611461e-1;
const GAMMA_MINIMUM_LOW = -3.63867699703950536541e-18;
const GAMMA_MIDDLE = [
  4.83836122723810047042e-1, -1.47587722994593911752e-1, 6.46249402391333854778e-2, -3.27885410759859649565e-2,
  1.79706750811820387126e-2, -1.0314224129834143745e-2, 6.10053870246291332635e-3, -3.6845201678113825676e-3,
  2.2596478090061247225e-3, -1.40346469989232843813e-3, 8.81081882437654011382e-4, -5.38595305356740546715e-4,
  3.15632070903625950361e-4, -3.12754168375120860518e-4, 3.35529192635519073543e-4,
];
const GAMMA_ONE_U = [
  -7.72156649015328655494e-2, 6.32827064025093366517e-1, 1.45492250137234768737, 9.77717527963372745603e-1,
  2.28963728064692451092e-1, 1.33810918536787660377e-2,
];
const GAMMA_ONE_V = [
  1, 2.45597793713041134822, 2.12848976379893395361, 7.69285150456672783825e-1, 1.04222645593369134254e-1,
  3.2170924228242391181e-3,
];
const GAMMA_ABOVE_S = [
  -7.72156649015328655494e-2, 2.14982415960608852501e-1, 3.25778796408930981787e-1, 1.46350472652464452805e-1,
  2.6642270303363860956e-2, 1.84028451407337715652e-3, 3.19475326584100867617e-5,
];
const GAMMA_ABOVE_R = [
  1, 1.39200533467621045958, 7.21935547567138069525e-1, 1.71933865632803078993e-1, 1.86459191715652901344e-2,
  7.77942496381893596434e-4, 7.32668430744625636189e-6,
];
const GAMMA_STIRLING = [
  8.33333333333329678849e-2, -2.7777777772877553647e-3, 7.936505586430195585e-4, -5.95187557450339963135e-4,
  8.36339918996282139126e-4, -1.63092934096575273989e-3,
];

/** ln of the gamma function for x >= 0, relative error about 1e-15 (its zeros at 1 and 2 included); NaN below 0. */
export function lnGamma(x: number): number {
  if (!(x >= 0)) return NaN;
  if (x < 8.5e-22) return -log(x);
  if (x === 1 || x === 2) return 0;
  if (x < 2) {
    const down = x <= 0.9 ? 1 : 0;
    const base = down === 1 ? -log(x) : 0;
    const shifted = x + down;
    if (shifted >= 1.7316) {
      const y = down === 1 ? 1 - x : 2 - x;
      return base + (y * evaluatePolynomial(GAMMA_TWO, y) - 0.5 * y);
    }
    if (shifted >= 1.2316) {
      const y = x - (GAMMA_MINIMUM_AT - down);
      return base + (GAMMA_MINIMUM + (y * y * evaluatePolynomial(GAMMA_MIDDLE, y) - GAMMA_MINIMUM_LOW));
    }
    const y = down === 1 ? x : x - 1;
    return base + (-0.5 * y + (y * evaluatePolynomial(GAMMA_ONE_U, y)) / evaluatePolynomial(GAMMA_ONE_V, y));
  }
  if (x < 8) {
    const whole = Math.floor(x);
    const y = x - whole;
    let product = 1;
    for (let i = 2; i < whole; i++) product *= y + i;
    return 0.5 * y + (y * evaluatePolynomial(GAMMA_ABOVE_S, y)) / evaluatePolynomial(GAMMA_ABOVE_R, y) + log(product);
  }
  if (x > 2.9e17) return x * (log(x) - 1);
  const z = 1 / x;
  return (x - 0.5) * (log(x) - 1) + (4.18938533204672725052e-1 + z * evaluatePolynomial(GAMMA_STIRLING, z * z));
}

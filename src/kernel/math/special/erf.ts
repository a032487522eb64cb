import { upperHalf } from "../../portable.js";
import { evaluatePolynomial, exp } from "../deterministicMath.js";

// The error function, built only from +, -, *, / and deterministicMath.ts so that every engine returns identical bits.
// Methods and coefficients follow fdlibm.

const ERF_AT_1 = 8.45062911510467529297e-1;
const ERF_SMALL_P = [
  1.28379167095512558561e-1, -3.2504210724700149937e-1, -2.84817495755985104766e-2, -5.77027029648944159157e-3,
  -2.37630166566501626084e-5,
];
const ERF_SMALL_Q = [
  1, 3.97917223959155352819e-1, 6.50222499887672944485e-2, 5.08130628187576562776e-3, 1.32494738004321644526e-4,
  -3.9602282787753681232e-6,
];
const ERF_ONE_P = [
  -2.36211856075265944077e-3, 4.14856118683748331666e-1, -3.72207876035701323847e-1, 3.18346619901161753674e-1,
  -1.10894694282396677476e-1, 3.54783043256182359371e-2, -2.166375594868790843e-3,
];
const ERF_ONE_Q = [
  1, 1.06420880400844228286e-1, 5.40397917702171048937e-1, 7.18286544141962662868e-2, 1.26171219808761642112e-1,
  1.36370839120290507362e-2, 1.1984499846799107417e-2,
];
const ERFC_MID_R = [
  -9.86494403484714822705e-3, -6.93858572707181764372e-1, -1.05586262253232909814e1, -6.23753324503260060396e1,
  -1.62396669462573470355e2, -1.84605092906711035994e2, -8.12874355063065934246e1, -9.81432934416914548592,
];
const ERFC_MID_S = [
  1, 1.96512716674392571292e1, 1.376577541435190426e2, 4.34565877475229228821e2, 6.45387271733267880336e2,
  4.29008140027567833386e2, 1.08635005541779435134e2, 6.57024977031928170135, -6.04244152148580987438e-2,
];
const ERFC_FAR_R = [
  -9.86494292470009928597e-3, -7.99283237680523006574e-1, -1.77579549177547519889e1, -1.60636384855821916062e2,
  -6.37566443368389627722e2, -1.02509513161107724954e3, -4.83519191608651397019e2,
];
const ERFC_FAR_S = [
  1, 3.03380607434824582924e1, 3.25792512996573918826e2, 1.53672958608443695994e3, 3.19985821950859553908e3,
  2.55305040643316442583e3, 4.74528541206955367215e2, -2.24409524465858183362e1,
];

/** erf(x)/x - 1 for |x| < 0.84375. */
function erfSmall(x: number): number {
  const z = x * x;
  return evaluatePolynomial(ERF_SMALL_P, z) / evaluatePolynomial(ERF_SMALL_Q, z);
}

/** erf(x) - ERF_AT_1 for 0.84375 <= x < 1.25. */
function erfNearOne(x: number): number {
  return evaluatePolynomial(ERF_ONE_P, x - 1) / evaluatePolynomial(ERF_ONE_Q, x - 1);
}

/** ln(erfc(x)·x·exp(x²)) + 0.5625 for x >= 1.25. */
function erfcExponent(x: number): number {
  const s = 1 / (x * x);
  return x < 2.857142857142857
    ? evaluatePolynomial(ERFC_MID_R, s) / evaluatePolynomial(ERFC_MID_S, s)
    : evaluatePolynomial(ERFC_FAR_R, s) / evaluatePolynomial(ERFC_FAR_S, s);
}

/** Returns erfc(x) for x >= 1.25. exp(-x²) is split into two exact parts to keep precision in the far tail. */
function erfcTail(x: number): number {
  if (x >= 28) return 0;
  const z = upperHalf(x);
  return (exp(-z * z - 0.5625) * exp((z - x) * (z + x) + erfcExponent(x))) / x;
}

/** The error function 2/sqrt(pi) · the integral of exp(-t²) from 0 to x, error about 1 ulp. */
export function erf(x: number): number {
  const a = Math.abs(x);
  if (a < 0.84375) return x + x * erfSmall(x);
  if (Number.isNaN(x)) return x;
  const magnitude = a < 1.25 ? ERF_AT_1 + erfNearOne(a) : 1 - erfcTail(a);
  return x < 0 ? -magnitude : magnitude;
}

/** 1 - erf(x), relative error below 1e-14 also in the far tail (0 from x = 27.3). */
export function erfc(x: number): number {
  if (Number.isNaN(x)) return x;
  if (x < 0.25) return x > -0.84375 ? 1 - (x + x * erfSmall(x)) : 1 - erf(x);
  if (x < 0.84375) return 0.5 - (x * erfSmall(x) + (x - 0.5));
  if (x < 1.25) return 1 - ERF_AT_1 - erfNearOne(x);
  return erfcTail(x);
}

/** Returns erfc(x)·exp(x²) for x >= 1.25, which stays in range where erfc itself underflows. */
export function erfcScaled(x: number): number {
  return exp(erfcExponent(x) - 0.5625) / x;
}

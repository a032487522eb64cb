// Elementary functions that return identical bits on every JavaScript engine. They use only + - * / sqrt and bit views
// of a Float64, which IEEE 754 and ECMAScript specify exactly (unlike Math.log, Math.exp, Math.pow …). Methods and
// coefficients follow fdlibm (Sun Microsystems 1993, freely distributable; www.netlib.org/fdlibm) and its descendants
// in FreeBSD msun and musl, rewritten for TypeScript.

import { highWord, type int, truncated, upperHalf, withHighWord } from "../portable.js";

const LN2_HI = 6.9314718036912381649e-1;
const LN2_LO = 1.90821492927058770002e-10;
const INV_LN2 = 1.4426950408889634;
const TWO_54 = 18014398509481984;
const TWO_1023 = 8.98846567431158e307;
const TWO_1022 = TWO_1023 / 2;
const TWO_M1022 = 2.2250738585072014e-308;
/**
 * High word of sqrt(1/2); adding ONE - SQRT_HALF to a high word makes its exponent that of the nearest power of two.
 */
const SQRT_HALF = 0x3fe6a09e;
const ONE = 0x3ff00000;

const POWERS_OF_TWO = new Float64Array(2046);
for (let i = 0, power = TWO_M1022; i < POWERS_OF_TWO.length; i++, power *= 2) POWERS_OF_TWO[i] = power;

/**
 * Returns 2^n for -1022 <= n <= 1023. Uses a table, because a CPU stalls when it reads as one float what it just wrote
 * as two halves.
 */
function powerOfTwo(n: int): number {
  return POWERS_OF_TWO[1022 + n];
}

/** Returns x * 2^n for |n| <= 2000, which covers every result of `exp` and `pow`. */
function ldexp(x: number, n: int): number {
  if (n > 1023) return x * TWO_1023 * powerOfTwo(n - 1023 > 1023 ? 1023 : n - 1023);
  if (n >= -1022) return x * powerOfTwo(n);
  const rest = n + 969;
  return x * (TWO_M1022 * 9007199254740992) * powerOfTwo(rest < -1022 ? -1022 : rest);
}

/** Evaluates c[0] + c[1]·x + c[2]·x² + … by Horner's rule. */
export function evaluatePolynomial(c: readonly number[], x: number): number {
  let sum = c[c.length - 1];
  for (let i = c.length - 2; i >= 0; i--) sum = c[i] + x * sum;
  return sum;
}

/** Returns ln(1+f) - f + f²/2 by the odd series in s = f/(2+f), for sqrt(1/2) <= 1+f < sqrt(2). */
function logSeries(f: number, halfSquare: number): number {
  const s = f / (2 + f);
  const z = s * s;
  const w = z * z;
  const even = w * (3.999999999940941908e-1 + w * (2.222219843214978396e-1 + w * 1.531383769920937332e-1));
  const odd =
    z *
    (6.66666666666673513e-1 +
      w * (2.857142874366239149e-1 + w * (1.818357216161805012e-1 + w * 1.479819860511658591e-1)));
  return s * (halfSquare + (odd + even));
}

/** Natural logarithm, error below 1 ulp. log(0) = -Infinity, NaN below 0. */
export function log(x: number): number {
  if (x >= TWO_M1022 && x < TWO_1022) return logScaled(x, 0);
  if (x === 0) return -Infinity;
  if (!(x > 0)) return NaN;
  if (x === Infinity) return x;
  return x < 1 ? +logScaled(x * TWO_54, -54) : +logScaled(x / TWO_54, 54);
}

/** Returns ln(x * 2^exponent) for 2^-1022 <= x < 2^1022. */
function logScaled(x: number, exponent: number): number {
  const nearest = ((highWord(x) + (ONE - SQRT_HALF)) >> 20) - 1023;
  const k = nearest + exponent;
  const f = x * powerOfTwo(-nearest) - 1;
  const halfSquare = 0.5 * f * f;
  return logSeries(f, halfSquare) + k * LN2_LO - halfSquare + f + k * LN2_HI;
}

/**
 * Returns ln(1 + x) without cancellation for small x, with an error below 1 ulp. log1p(-1) = -Infinity; NaN below -1.
 */
export function log1p(x: number): number {
  if (!(x > -1)) return x === -1 ? -Infinity : NaN;
  if (x === Infinity) return x;
  if (x < 1.1e-16 && x > -1.1e-16) return x;
  let k = 0;
  let f = x;
  let correction = 0;
  if (x <= -0.2928 || x >= 0.4142) {
    const u = 1 + x;
    const high = highWord(u) + (ONE - SQRT_HALF);
    k = (high >> 20) - 1023;
    if (k < 54) correction = (k >= 2 ? 1 - (u - x) : x - (u - 1)) / u;
    f = withHighWord(u, (high & 0xfffff) + SQRT_HALF) - 1;
  }
  const halfSquare = 0.5 * f * f;
  return logSeries(f, halfSquare) + (k * LN2_LO + correction) - halfSquare + f + k * LN2_HI;
}

/** Returns c = r - r²·P(r²), such that exp(r) = 1 + r + r·c/(2-c), for |r| <= ln(2)/2. */
function expRemainder(r: number): number {
  const z = r * r;
  return (
    r -
    z *
      (1.66666666666666019037e-1 +
        z *
          (-2.77777777770155933842e-3 +
            z * (6.61375632143793436117e-5 + z * (-1.6533902205465251539e-6 + z * 4.13813679705723846039e-8))))
  );
}

/** e^x, error below 1 ulp. */
export function exp(x: number): number {
  if (!(x <= 709.782712893384)) return x > 0 ? Infinity : x;
  if (x < -745.1332191019411) return 0;
  const k = truncated(INV_LN2 * x + (x < 0 ? -0.5 : 0.5));
  const high = x - k * LN2_HI;
  const low = k * LN2_LO;
  const r = high - low;
  const c = expRemainder(r);
  const y = 1 + ((r * c) / (2 - c) - low + high);
  return k >= -1022 && k <= 1023 ? y * powerOfTwo(k) : +ldexp(y, k);
}

/** Returns e^x - 1 without cancellation for small x, with an error below 1 ulp. */
export function expm1(x: number): number {
  if (Number.isNaN(x) || x >= 709.782712893384) return Number.isNaN(x) ? x : exp(x);
  if (x < -38) return -1;
  if (x < 5.5e-17 && x > -5.5e-17) return x;
  let k = 0;
  let r = x;
  let c = 0;
  if (x > 0.34657359027997264 || x < -0.34657359027997264) {
    k = truncated(INV_LN2 * x + (x < 0 ? -0.5 : 0.5));
    const high = x - k * LN2_HI;
    const low = k * LN2_LO;
    r = high - low;
    c = high - r - low;
  }
  const half = 0.5 * r;
  const z = r * half;
  const r1 =
    1 +
    z *
      (-3.33333333333331316428e-2 +
        z *
          (1.58730158725481460165e-3 +
            z * (-7.93650757867487942473e-5 + z * (4.00821782732936239552e-6 + z * -2.01099218183624371326e-7))));
  const t = 3 - r1 * half;
  let e = z * ((r1 - t) / (6 - r * t));
  if (k === 0) return r - (r * e - z);
  e = r * (e - c) - c - z;
  if (k === -1) return 0.5 * (r - e) - 0.5;
  if (k === 1) return r < -0.25 ? -2 * (e - (r + 0.5)) : 1 + 2 * (r - e);
  if (k < 0 || k > 56) return ldexp(r - e + 1, k) - 1;
  if (k < 20) return (r - e + (1 - powerOfTwo(-k))) * powerOfTwo(k);
  return (r - (e + powerOfTwo(-k)) + 1) * powerOfTwo(k);
}

/**
 * Returns x^y for x >= 0, with an error below 2 ulp; NaN for x < 0. log2(x) is carried as a high and a low part, 64
 * bits in total.
 */
export function pow(x: number, y: number): number {
  if (y === 0) return 1;
  if (y === 1 || Number.isNaN(x)) return x;
  if (!(x >= 0) || Number.isNaN(y)) return NaN;
  if (y === 2) return x * x;
  if (y === 0.5) return Math.sqrt(x);
  if (y === -1) return 1 / x;
  if (x === 1) return 1;
  if (x === 0 || x === Infinity) return (x === 0) === y > 0 ? 0 : Infinity;
  if (y > 1e21 || y < -1e21) return x > 1 === y > 0 ? Infinity : 0;

  let n = 0;
  let a = x;
  if (x < TWO_M1022) {
    a *= TWO_54;
    n = -54;
  }
  const bits = highWord(a);
  n += (bits >> 20) - 1023;
  const fraction = bits & 0xfffff;
  let high = fraction | ONE;
  // Reduce a to near 1 or 1.5: [sqrt(3)/2, sqrt(3/2)] or [sqrt(3/2), sqrt(3)].
  const anchor = fraction > 0x3988e && fraction < 0xbb67a ? 1.5 : 1;
  if (fraction >= 0xbb67a) {
    n += 1;
    high -= 0x00100000;
  }
  a = withHighWord(a, high);
  const u = a - anchor;
  const v = 1 / (a + anchor);
  const s = u * v;
  const sHigh = upperHalf(s);
  const sumHigh = withHighWord(0, ((high >> 1) | 0x20000000) + 0x00080000 + (anchor === 1.5 ? 0x40000 : 0));
  const sumLow = a - (sumHigh - anchor);
  const sLow = v * (u - sHigh * sumHigh - sHigh * sumLow);
  const z = s * s;
  const series =
    z *
      z *
      (5.99999999999994648725e-1 +
        z *
          (4.28571428578550184252e-1 +
            z *
              (3.33333329818377432918e-1 +
                z * (2.72728123808534006489e-1 + z * (2.30660745775561754067e-1 + z * 2.06975017800338417784e-1))))) +
    sLow * (sHigh + s);
  const square = sHigh * sHigh;
  const cubicHigh = upperHalf(3 + square + series);
  const cubicLow = series - (cubicHigh - 3 - square);
  const p = sHigh * cubicHigh;
  const q = sLow * cubicHigh + cubicLow * s;
  const pHigh = upperHalf(p + q);
  const pLow = q - (pHigh - p);
  const zHigh = 9.61796700954437255859e-1 * pHigh;
  const offsetHigh = anchor === 1.5 ? 5.84962487220764160156e-1 : 0;
  const offsetLow = anchor === 1.5 ? 1.35003920212974897128e-8 : 0;
  const zLow = -7.02846165095275826516e-9 * pHigh + pLow * 9.61796693925975554329e-1 + offsetLow;
  const logHigh = upperHalf(zHigh + zLow + offsetHigh + n);
  const logLow = zLow - (logHigh - n - offsetHigh - zHigh);

  const yHigh = upperHalf(y);
  const low = (y - yHigh) * logHigh + y * logLow;
  const main = yHigh * logHigh;
  const exponent = low + main;
  if (Number.isNaN(exponent) || exponent > 1024.0001) return x > 1 === y > 0 ? Infinity : 0;
  if (exponent < -1075.0001) return 0;
  const whole = Math.floor(exponent + 0.5);
  const rest = main - whole;
  const t = upperHalf(low + rest);
  const lnHigh = t * 6.93147182464599609375e-1;
  const lnLow = (low - (t - rest)) * 6.93147180559945286227e-1 + t * -1.90465429995776804525e-9;
  const r = lnHigh + lnLow;
  const error = lnLow - (r - lnHigh);
  const c = expRemainder(r);
  return ldexp(1 - ((r * c) / (c - 2) - (error + r * error) - r), whole);
}

import { exp } from "../math/deterministicMath.js";
import { type int, unsigned } from "../portable.js";
import {
  ZIGGURAT_EXP_ACCEPT_LIMITS,
  ZIGGURAT_EXP_DENSITY,
  ZIGGURAT_EXP_LAYER_WIDTHS,
  ZIGGURAT_EXP_TAIL_START,
  ZIGGURAT_NORMAL_ACCEPT_LIMITS,
  ZIGGURAT_NORMAL_DENSITY,
  ZIGGURAT_NORMAL_LAYER_WIDTHS,
  ZIGGURAT_NORMAL_TAIL_START,
} from "./zigguratTables.js";

/** 2^-52. */
const UNIFORM_STEP = 2.220446049250313e-16;
/** 2^-24: scales the 24 bits that remain of the word that chose the ziggurat layer to a fraction. */
const STEP = 5.9604644775390625e-8;
const HALF_STEP = STEP / 2;

/**
 * A stream of random numbers from the sfc32 generator (Chris Doty-Humphrey, PractRand), with 128 bits of state in four
 * integers. A seed gives the same numbers on every engine. Drawing allocates nothing: the unary plus before slow-path
 * calls tells the JIT compiler that the result is a number, without which it would box the results of both paths.
 */
export class RandomStream {
  private a: int = 0;
  private b: int = 0;
  private c: int = 0;
  private counter: int = 0;
  /** The second output of `nextPair`. */
  private low: int = 0;

  /** Seeds the stream from 128 bits, given as four 32-bit integers. */
  seed(a: int, b: int, c: int, d: int): void {
    let counter = d | 0;
    // Twelve warm-up steps of `uint32`, inlined to keep the state in registers.
    for (let i = 0; i < 12; i++) {
      const out = (a + b + counter) | 0;
      counter = (counter + 1) | 0;
      a = b ^ (b >>> 9);
      b = (c + (c << 3)) | 0;
      c = (((c << 21) | (c >>> 11)) + out) | 0;
    }
    this.a = a;
    this.b = b;
    this.c = c;
    this.counter = counter;
  }

  /** Writes the generator's state to four integers starting at `at`. */
  save(into: Int32Array, at: int): void {
    into[at] = this.a;
    into[at + 1] = this.b;
    into[at + 2] = this.c;
    into[at + 3] = this.counter;
  }

  /** Restores a state written by `save`. */
  load(from: Int32Array, at: int): void {
    this.a = from[at];
    this.b = from[at + 1];
    this.c = from[at + 2];
    this.counter = from[at + 3];
  }

  /** An integer uniform on 0 … 2^32 - 1. */
  uint32(): number {
    const { b, c, counter } = this;
    const out = (this.a + b + counter) | 0;
    this.counter = (counter + 1) | 0;
    this.a = b ^ (b >>> 9);
    this.b = (c + (c << 3)) | 0;
    this.c = (((c << 21) | (c >>> 11)) + out) | 0;
    return unsigned(out);
  }

  /**
   * Generates two signed 32-bit outputs without storing the state in between. Returns the first and leaves the second
   * in `low`.
   */
  private nextPair(): int {
    const { b, c, counter } = this;
    const high = (this.a + b + counter) | 0;
    const nextB = (c + (c << 3)) | 0;
    const nextC = (((c << 21) | (c >>> 11)) + high) | 0;
    const low = ((b ^ (b >>> 9)) + nextB + counter + 1) | 0;
    this.counter = (counter + 2) | 0;
    this.a = nextB ^ (nextB >>> 9);
    this.b = (nextC + (nextC << 3)) | 0;
    this.c = (((nextC << 21) | (nextC >>> 11)) + low) | 0;
    this.low = low;
    return high;
  }

  /** Uniform on the open interval (0, 1): the odd multiples of 2^-53, symmetric about one half. */
  uniform(): number {
    const high: number = this.nextPair() >>> 6;
    const low: number = this.low >>> 6;
    return (high * 67108864 + low + 0.5) * UNIFORM_STEP;
  }

  /** Exponential with mean 1, always > 0. */
  exponential(): number {
    const high = unsigned(this.nextPair());
    const { low } = this;
    const i = low & 255;
    const x = (high + ((low >>> 8) * STEP + HALF_STEP)) * ZIGGURAT_EXP_LAYER_WIDTHS[i];
    return x < ZIGGURAT_EXP_ACCEPT_LIMITS[i] ? x : +this.exponentialSlowPath(i, x);
  }

  /** Normal with mean 0 and standard deviation 1. */
  normal(): number {
    const high: number = this.nextPair();
    const { low } = this;
    const i = low & 255;
    const x = (high + ((low >>> 8) * STEP + HALF_STEP)) * ZIGGURAT_NORMAL_LAYER_WIDTHS[i];
    return Math.abs(x) < ZIGGURAT_NORMAL_ACCEPT_LIMITS[i] ? x : +this.normalSlowPath(i, x);
  }

  /** Handles the 1% of ziggurat draws that fall into the wedge of layer i or into the tail. */
  private exponentialSlowPath(i: int, x: number): number {
    if (i === 0) return ZIGGURAT_EXP_TAIL_START + this.exponential();
    const floor = ZIGGURAT_EXP_DENSITY[i];
    const y = floor + this.uniform() * (ZIGGURAT_EXP_DENSITY[i + 1] - floor);
    return y < exp(-x) ? x : this.exponential();
  }

  private normalSlowPath(i: int, x: number): number {
    if (i === 0) {
      // Marsaglia's tail method: rejection sampling from a shifted exponential.
      for (;;) {
        const excess = this.exponential() / ZIGGURAT_NORMAL_TAIL_START;
        if (2 * this.exponential() > excess * excess)
          return x < 0 ? -ZIGGURAT_NORMAL_TAIL_START - excess : ZIGGURAT_NORMAL_TAIL_START + excess;
      }
    }
    const floor = ZIGGURAT_NORMAL_DENSITY[i];
    const y = floor + this.uniform() * (ZIGGURAT_NORMAL_DENSITY[i + 1] - floor);
    return y < exp(-0.5 * x * x) ? x : this.normal();
  }
}

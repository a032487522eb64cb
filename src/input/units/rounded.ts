import { DAY, HOUR, MINUTE } from "./time.js";

/** Up to the next time of three digits, in the unit a person would use: what is printed is then what was judged. Seconds. */
export const roundedUp = (seconds: number): number => rounded(seconds, Math.ceil);

/** Down to the last such time. */
export const roundedDown = (seconds: number): number => rounded(seconds, Math.floor);

function rounded(seconds: number, whole: (x: number) => number): number {
  const unit = [100 * HOUR, HOUR, MINUTE, 1].find((least) => seconds >= least) ?? 1e-3;
  const size = unit === 100 * HOUR ? DAY : unit;
  const digits = seconds / size;
  const scale = digits < 10 ? 100 : digits < 100 ? 10 : 1;
  return (whole(digits * scale) / scale) * size;
}

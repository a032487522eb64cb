import { DAY, HOUR, MINUTE } from "./time.js";

/**
 * Rounds seconds up to three significant digits in the display unit, so that the printed value is the one that was
 * evaluated.
 */
export const roundedUp = (seconds: number): number => rounded(seconds, Math.ceil);

/** Rounds seconds down to three significant digits in the display unit. */
export const roundedDown = (seconds: number): number => rounded(seconds, Math.floor);

function rounded(seconds: number, whole: (x: number) => number): number {
  const unit = [100 * HOUR, HOUR, MINUTE, 1].find((least) => seconds >= least) ?? 1e-3;
  const size = unit === 100 * HOUR ? DAY : unit;
  const digits = seconds / size;
  const scale = digits < 10 ? 100 : digits < 100 ? 10 : 1;
  return (whole(digits * scale) / scale) * size;
}

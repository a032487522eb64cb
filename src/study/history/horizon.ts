import { type Problem, quote } from "../../input/diagnostics/problem.js";
import { parseDuration } from "../../input/units/duration.js";
import { YEAR } from "../../input/units/time.js";

const LONGEST_YEARS = 100;

/** Reads the period to forecast, such as `180d`, `6 months` or `year`, in seconds. Adds what is wrong with it to `problems`. */
export function parseHorizon(given: unknown, problems: Problem[]): number | undefined {
  if (given === undefined) return undefined;
  const refuse = (message: string, suggestion = "180d"): undefined =>
    void problems.push({ file: "--forecast", path: "", message, suggestion });
  const text = String(given).trim();
  const [, count, unit] = /^([1-9]\d{0,2}) ?(m?)$/i.exec(text) ?? [];
  if (unit) return refuse(`${quote(text)} can mean minutes or months`, `${count}months`);
  if (count) return refuse(`${quote(text)} has no unit`, `${count}d`);
  const parsed = parseDuration(/^(day|week|month|quarter|year)$/i.test(text) ? `1 ${text}` : text);
  if (!("value" in parsed)) return refuse(parsed.message, parsed.suggestion);
  if (parsed.value <= 0 || parsed.value > LONGEST_YEARS * YEAR)
    return refuse(`${quote(text)} must be longer than 0 and at most ${LONGEST_YEARS} years`);
  return parsed.value;
}

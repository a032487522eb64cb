import { hundredth, leadingNumber } from "./digits.js";
import { parseDuration } from "./duration.js";
import { flowIn, LONGEST, periods, TIMES } from "./period.js";
import { type Kind, reader, type Way } from "./quantity.js";

const RATE: Kind<number> = {
  name: "rate",
  accepted: "such as 2/y, 0.001/h, 2.9%/y",
  words: TIMES.words,
  ways,
  fault: (text) =>
    flowIn(text) ? undefined : { message: "does not say in which time (a rate is a number per s, min, h, d, w or y)" },
};

/** Parses an event rate (`2/y`, `0.001/h`, `2.9%/y`, `AFR 2.9%`) into events per second ≥ 0. */
export const parseRate = reader(RATE);

const COUNTED = /^(%|percent|times|x|failures?|faults?|outages?|crash(?:es)?|events?|incidents?)?$/i;

/**
 * Rewrites datasheet notation as a plain rate: AFR (percent per year, for disks) and FIT (failures per 10⁹ hours, for
 * electronics).
 */
const asRate = (text: string): string =>
  text
    .replace(/^afr(?: of |\s*=?\s*)(\S.*%)$/i, "$1/y")
    .replace(/%\s*afr$/i, "%/y")
    .replace(/(?<=\d)\s*fits?$/i, "e-9/h")
    .replace(/^once\b/i, "1")
    .replace(/^twice\b/i, "2");

function ways(written: string): readonly Way<number>[] {
  const text = asRate(written);
  const flow = flowIn(text);
  if (!flow) return inSeveral(text);
  const amount = leadingNumber(flow.of);
  if (!amount || !COUNTED.test(amount.rest)) return [];
  const isPercent = /^[%p]/i.test(amount.rest);
  return amount.readings
    .flatMap(({ number, digits }) =>
      periods(flow.per).map((period) => ({
        value: (isPercent ? hundredth(digits) : number) / period.value,
        written: `${digits}${isPercent ? "%" : ""}/${period.written}`,
      })),
    )
    .filter(({ value }) => value === 0 || value * LONGEST >= 1);
}

/** Interprets a rate whose period is a full duration: `1/5y`, `1 per 5 years`, `every 5 years`. */
function inSeveral(text: string): readonly Way<number>[] {
  const [, of = "", time = ""] = /^(.*?)\s*(?:\/|\b(?:per|in|every)\s)\s*(\d.*)$/i.exec(text) ?? [];
  const amount = leadingNumber(of === "" ? "1" : of);
  const period = parseDuration(time);
  if (!amount || !COUNTED.test(amount.rest) || amount.rest === "%" || !("value" in period) || period.value === 0)
    return [];
  return amount.readings.map(({ number, digits }) => ({ value: number / period.value, written: `${digits}/${time}` }));
}

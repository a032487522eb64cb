import { listDurations, parseDuration } from "./duration.js";
import { flowIn, periods } from "./period.js";
import { type Parsed, reader } from "./quantity.js";
import { parseMaxShare, parseShare } from "./share.js";

/** Parses a fraction of time in [0, 1]: `1h/month`, `8h a year` or `0.1%`. A month is a twelfth of a year. */
export function parseTimeShare(text: string): Parsed<number> {
  const share = parseMaxShare(text);
  return "value" in share || share.isUnclear || /^[\d.,\s]*%?$/.test(text) ? share : parseTimes(text);
}

/**
 * Parses an availability, written as a percentage (`99.9%`) or as the downtime it allows (`43 min/month`), into a
 * fraction in [0, 1].
 */
export function parseAvailability(text: string): Parsed<number> {
  const share = parseShare(text);
  if ("value" in share || !flowIn(text.trim())) return share;
  const downtime = parseTimes(text);
  if ("value" in downtime) return { value: 1 - downtime.value };
  return downtime.isUnclear ? { message: downtime.message, isUnclear: true } : share;
}

const parseTimes = reader<number>({
  name: "share of time",
  accepted: "a time in each period, 1h/month, or a share of it, 0.1%",
  words: [],
  bound: "upper",
  released: { form: /^[\d.Ea-zµμ +-]+\/ *[a-z]+$/, way: 0 },
  ways(text) {
    const flow = flowIn(text);
    if (!flow) return [];
    return listDurations(flow.of)
      .flatMap((time) =>
        periods(flow.per, true).map(({ value, written }) => ({
          value: time.value / value,
          written: `${time.written}/${written}`,
        })),
      )
      .filter(({ value }) => value <= 1);
  },
  fault(text) {
    const { of, per } = flowIn(text) ?? { of: text };
    if (!("value" in parseDuration(of)) || (per && periods(per).length === 0)) return undefined;
    if (per) return { message: "is more than the whole period" };
    return { message: `does not say in which time: write ${text}/month or ${text}/y` };
  },
});

import { quoteValueForMessage } from "../diagnostics/inputProblem.js";
import { parseEventRate } from "./eventRate.js";
import { START_RATES } from "./plausibleRanges.js";
import { type QuantityParseResult, withPlausibleRange } from "./quantityParser.js";

/** Parses the rate at which VMs start, such as `500/h` or `10 VMs per minute`, to starts per second. */
export function parseStartRate(text: string): QuantityParseResult<number> {
  const rate = text.replace(/\s*(?:vms?|machines?|servers?|starts?)\b/i, "").trim();
  const parsed = withPlausibleRange(parseEventRate, START_RATES)(rate);
  if ("value" in parsed ? parsed.value > 0 : parsed.isAmbiguous) return parsed;
  const quoted = quoteValueForMessage(text);
  return Number(rate) > 0
    ? { message: `${quoted} has no unit of time`, suggestion: `${rate}/h` }
    : { message: `${quoted} is not a rate above 0 (such as 1000/h)` };
}

import { ARCHITECTURES } from "../architectures/registry.js";
import { doesOneJob } from "../cluster/traits.js";
import type { InvalidInput } from "../input/diagnostics/problem.js";
import type { Assumption } from "../input/presets/assumption.js";
import { HOUR, YEAR } from "../input/units/time.js";
import { barredBy } from "./candidates/barred.js";
import { purchasesOf } from "./candidates/candidates.js";
import { workersOf } from "./candidates/sizes.js";
import { type Asked, readQuestion } from "./question.js";

/**
 * Gives a training job that has no downtime cost a default one: the price of its nodes, which sit idle while it makes
 * no progress. Any other request is returned unchanged.
 */
export function priceIdleNodes(asked: Asked): Asked | InvalidInput {
  const { base, question } = asked;
  const allowed = ARCHITECTURES.filter((architecture) => barredBy(asked, architecture) === undefined);
  if (base.downtimeCost || !allowed.every(doesOneJob)) return asked;
  const withoutSpares = allowed
    .flatMap((architecture) => purchasesOf(asked, architecture, workersOf(base)))
    .flatMap((one) => (typeof one === "string" ? [] : [one.infrastructure]));
  const perHour = Number(((Math.min(...withoutSpares) * HOUR) / YEAR).toFixed(2));
  if (!(perHour > 0 && Number.isFinite(perHour))) return asked;
  const value = `${perHour} ${base.prices.currency}/h`;
  const priced = readQuestion({ ...question, overrides: { ...question.overrides, downtimeCost: value } });
  const source = "idle nodes cost their price: the job's infrastructure without spares";
  const idlePrice: Assumption = { what: "downtimeCost", value, grade: "assumed", source, preset: "" };
  return "problems" in priced ? priced : { ...priced, idlePrice };
}

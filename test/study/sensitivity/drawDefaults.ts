import { buildDistribution } from "../../../src/input/distributions/buildFromNotation.js";
import { distributionSchema } from "../../../src/input/distributions/notationSchema.js";
import { overridePreset, type Preset } from "../../../src/input/presets/catalog.js";
import { scaleDurations } from "../../../src/input/units/scaleDurations.js";
import { buildDesignIfValid } from "../../../src/jobs/run/documentVariants.js";
import type { RunRequest } from "../../../src/jobs/run.js";
import type { ScenarioWithDesign } from "../../../src/study/design/scenarioWithDesign.js";
import { listDefaultsUsedByDesign } from "../../../src/study/design/usedDefaults.js";

/** Draws log-uniformly. A range from zero has half of its draws below the assumed value, uniformly. */
function drawNumber([low, value, high]: number[], u: number): number {
  if (low > 0) return low * (high / low) ** u;
  if (u < 0.5) return 2 * u * value;
  return value > 0 ? drawNumber([value, value, high], 2 * u - 1) : (2 * u - 1) * high;
}

/** Writes a drawn chance or time in scenario notation. Any other preset keeps its value. */
function drawPreset({ id, low, value, high }: Preset, u: number): unknown {
  const values = [low, value, high];
  if (String(value).endsWith("%")) {
    const percents = values.map((text) => Number.parseFloat(String(text)));
    const failures = percents.map((percent) => 100 - percent).reverse();
    const isSuccess = /(coverage|success|stops|helps|rush)$/i.test(id);
    return `${(isSuccess ? 100 - drawNumber(failures, u) : drawNumber(percents, u)).toFixed(6)}%`;
  }
  if (typeof value === "number" || !distributionSchema.safeParse(value).success) return value;
  const means = values.map((one) => buildDistribution(distributionSchema.parse(one)).mean);
  const mean = drawNumber(means, u);
  return Object(value).exponential ? { exponential: `${mean.toFixed(6)}s` } : scaleDurations(value, mean / means[1]);
}

/** Builds a scenario many times with its defaults drawn from their ranges, as a Latin hypercube sample. */
export function* drawDefaults(
  { subject, parsed, catalog }: RunRequest<ScenarioWithDesign>,
  count: number,
): Generator<ScenarioWithDesign> {
  let state = 20_270_101;
  const random = (): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state;
  };
  const used = listDefaultsUsedByDesign(subject.scenario, subject.design).map(({ preset }) => preset);
  const presets = [...catalog.presets.values()].filter(({ id, low }) => used.includes(id) && low !== undefined);
  const quantiles = presets.map(() =>
    Array.from({ length: count }, (_, i) => ({ u: (i + 0.5) / count, order: random() })).sort(
      (a, b) => a.order - b.order,
    ),
  );
  for (let draw = 0; draw < count; draw++) {
    const drawn = presets.reduce(
      (all, one, i) => overridePreset(all, one.id, drawPreset(one, quantiles[i][draw].u)),
      catalog,
    );
    const query = buildDesignIfValid(parsed.withPresets(drawn));
    if (query) yield query;
  }
}

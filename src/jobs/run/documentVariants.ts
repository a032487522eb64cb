// Variants of a scenario with one key of its document changed.

import { timeToFailureSchema } from "../../input/distributions/notationSchema.js";
import {
  dataRateSchema,
  dataSizeSchema,
  durationSchema,
  fractionSchema,
} from "../../input/document/quantityFieldSchemas.js";
import { summarizePresetValue } from "../../input/presets/summarizePresetValue.js";
import { serializeDuration } from "../../input/units/duration.js";
import { scaleDurations } from "../../input/units/scaleDurations.js";
import { listEntries } from "../../kernel/collections.js";
import { withField } from "../../scenario/commandLineOverrides.js";
import type { ScenarioParseResult } from "../../scenario/parseScenario.js";
import { buildDesignFromScenario } from "../../study/design/buildDesignFromScenario.js";
import type { ScenarioWithDesign } from "../../study/design/scenarioWithDesign.js";
import { withRoughPlatformTiming } from "../../study/platform/platformFaultTiming.js";
import type { RangeEnd, VariedDefault, VariedStatedValue } from "../../study/whatMattersMost/findWhatMattersMost.js";
import type { ParsedValidScenario } from "../requests/resolveScenarioDesigns.js";

/** About as far as the ends of a preset's range lie from its value. */
const FACTOR = 4;

/** Matches the blocks that say what is asked about a system, and not how it behaves. */
const QUESTION = /^(needs\.)?(objectives|slo|horizon|warmup|prices|downtimeCost|experiment|drill|expect|title|seed)$/;

/** Returns a lower and a higher value of a time, a chance, a size or a rate, and nothing for anything else. */
function listOtherValues(value: unknown): unknown[] {
  if (typeof value === "number") return [];
  const factors = [1 / FACTOR, FACTOR];
  if (timeToFailureSchema.safeParse(value).success) return factors.map((factor) => scaleDurations(value, factor));
  const [share, size, rate] = [fractionSchema, dataSizeSchema, dataRateSchema].map(
    (schema) => schema.safeParse(value).data,
  );
  if (share !== undefined) return [share / FACTOR, 1 - (1 - share) / FACTOR].map((one) => `${(100 * one).toFixed(6)}%`);
  const amount = size ?? rate;
  return amount ? factors.map((factor) => `${Math.ceil(amount * factor)}B${size ? "" : "/s"}`) : [];
}

/** Builds the design of a changed scenario; undefined if the change has made it invalid. */
export function buildDesignIfValid(changed: ScenarioParseResult): ScenarioWithDesign | undefined {
  const built = "scenario" in changed ? buildDesignFromScenario(changed.scenario) : undefined;
  return built && "design" in built ? built : undefined;
}

/** Lists the quantities that a scenario states, each with variants in which it is lower and higher. */
export function listStatedValueVariants(parsed: ParsedValidScenario): VariedStatedValue[] {
  const visit = (value: unknown, path: readonly string[], names: readonly string[]): VariedStatedValue[] => {
    if (QUESTION.test(path.join("."))) return [];
    const others = listOtherValues(value);
    if (others.length === 0)
      return listEntries(value).flatMap(([key, inner]) =>
        visit(inner, [...path, key], [...names, (Array.isArray(value) && Object(inner).name) || key]),
      );
    return [
      {
        what: names.join("."),
        value: summarizePresetValue({ value }) ?? String(value),
        variants: others.map(
          (other) => () => buildDesignIfValid(parsed.withDocument(withField(parsed.document, path, other))),
        ),
      },
    ];
  };
  return visit(parsed.document, [], []);
}

const PLATFORM_SETTINGS = "platform.settings.";

/** Lists the times that a platform leaves at their defaults, each with variants in which it is halved and doubled, as far as the platform allows. */
export const listTimeoutVariants = ({ scenario }: ScenarioWithDesign, parsed: ParsedValidScenario): VariedDefault[] =>
  scenario.assumptions.flatMap(({ what, value, kind }) => {
    const seconds = what.startsWith(PLATFORM_SETTINGS) && kind === "quantity" && durationSchema.safeParse(value).data;
    if (!seconds) return [];
    const name = what.slice(PLATFORM_SETTINGS.length);
    const describeEnd = (time: number): RangeEnd => {
      const changed = parsed.withDocument(withField(parsed.document, what.split("."), serializeDuration(time)));
      const changes = "scenario" in changed ? changed.scenario.platform?.changes : [];
      const used = serializeDuration(changes?.find((change) => change.name === name)?.used ?? time);
      return {
        value: used,
        setWith: ["--set", `${name}=${used}`],
        build: () => buildDesignIfValid(changed),
        buildRough: () =>
          buildDesignIfValid(
            "scenario" in changed ? { ...changed, scenario: withRoughPlatformTiming(changed.scenario) } : changed,
          ),
      };
    };
    return { what, value, best: describeEnd(seconds / 2), worst: describeEnd(2 * seconds) };
  });

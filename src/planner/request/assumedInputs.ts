import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { advice, flag, say, toTypedText } from "../../input/format/messages/message.js";
import type { AssumedDefault } from "../../input/presets/assumedDefault.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { createPresetDefaultsTracker, getPreset } from "../../input/presets/defaultsTracker.js";
import type { ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { ASSUMED_INPUT_WARNING_CODE } from "../../study/warnings/inputWarnings.js";

/** An input that an answer needs and the request omits, with the warning that says what is used instead. */
export interface AssumedInput {
  readonly overrides: ScenarioOverrides;
  readonly assumptions: readonly AssumedDefault[];
  readonly warning: ScenarioWarning;
}

/** Assumes the period that a growing demand is sized for. */
export function assumeHorizon(catalog: PresetCatalog): AssumedInput {
  const defaults = createPresetDefaultsTracker(catalog);
  defaults.seconds("horizon", "hosts.horizon");
  const value = String(getPreset(catalog, "hosts.horizon").value);
  return {
    overrides: { "needs.horizon": value },
    assumptions: defaults.assumptions,
    warning: {
      code: ASSUMED_INPUT_WARNING_CODE,
      ...toTypedText(say`the growth is assumed to last ${value}${advice`; set ${flag("--horizon")}`}`),
    },
  };
}

/** Assumes the target that the spares of a load are counted for. */
export function assumeAvailability(catalog: PresetCatalog): AssumedInput {
  const defaults = createPresetDefaultsTracker(catalog);
  defaults.fraction("objectives.availability", "hosts.availability");
  const value = String(getPreset(catalog, "hosts.availability").value);
  return {
    overrides: { "objectives.availability": value },
    assumptions: defaults.assumptions,
    warning: {
      code: ASSUMED_INPUT_WARNING_CODE,
      ...toTypedText(say`a target of ${value} is assumed${advice`; set ${flag("--availability")}`}`),
    },
  };
}

import { InputError } from "../../input/diagnostics/inputError.js";
import { applyDesignControlToScenario, NOT_APPLIED } from "./designControls.js";
import { listDesignControls } from "./experimentPlayback.js";

/**
 * Sets one control as `applyDesignControlToScenario` does, and refuses an option that its list would not show afterwards.
 * @throws InputError
 */
export const changeDesign: typeof applyDesignControlToScenario = (text, service, drill, name, value) => {
  const changed = applyDesignControlToScenario(text, service, drill, name, value);
  const shown = listDesignControls(changed.scenario, service).find((control) => control.name === name);
  if (!shown?.options || shown.value === value) return changed;
  const message = `${shown.label} cannot be "${value}", because other settings of this scenario make it "${shown.value}"`;
  throw new InputError([{ file: NOT_APPLIED, path: "", message }]);
};

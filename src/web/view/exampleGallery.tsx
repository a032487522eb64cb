import { EXAMPLES } from "../examples.js";
import { selectedService } from "../state/applicationState.js";
import { currentPlayback } from "../state/playbackState.js";
import { playScenarioFromStart } from "../state/scenarioAndFaultActions.js";

export const ExampleGallery = () => (
  <nav class="gallery" aria-label="Examples">
    {EXAMPLES.map(({ name, summary, icon, setting }) => (
      <button
        key={name}
        type="button"
        aria-current={currentPlayback.value?.setting.scenario === setting.scenario}
        onClick={() => {
          selectedService.value = undefined;
          playScenarioFromStart(setting);
        }}
      >
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d={icon} />
        </svg>
        <b>{name}</b> <small>{summary}</small>
      </button>
    ))}
  </nav>
);

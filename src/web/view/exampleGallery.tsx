import { EXAMPLES } from "../examples.js";
import { selectedService } from "../state/applicationState.js";
import { hasOwnDesign, preview } from "../state/playedDesign.js";
import { playOwnDesign, playScenarioFromStart } from "../state/scenarioAndFaultActions.js";

export const ExampleGallery = () => (
  <nav class="gallery" aria-label="Examples">
    {EXAMPLES.map(({ name, summary, icon, setting }) => (
      <button
        key={name}
        type="button"
        aria-current={preview.value === setting.scenario}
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

/** Leads back from an example, or from a design that another tab has opened. */
export const PreviewNote = () =>
  preview.value !== undefined && hasOwnDesign.value ? (
    <div class="card" role="status">
      <p class="row">
        This is not your design. If you change it, it takes the place of yours.
        <button type="button" class="small" onClick={playOwnDesign}>
          Show my design
        </button>
      </p>
    </div>
  ) : null;

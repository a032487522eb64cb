import { activeTab } from "../state/activeTab.js";
import { isChanging } from "../state/changeQueue.js";
import { refusedText, retryRefusedText } from "../state/refusedText.js";
import { FieldProblem } from "./parts/formFields.js";

/** Shows a question or a design that has an error, so that the user can correct it. */
export function RefusedScenario() {
  const refused = refusedText.value;
  if (!refused || (refused.isOfDesign && activeTab.value !== "simulate")) return null;
  const { text, message } = refused;
  const edit = (edited: string) => (refusedText.value = { ...refused, text: edited });
  return (
    <section class="card stack" aria-labelledby="refused-title">
      <h2 id="refused-title">Correct this scenario to open it</h2>
      <textarea
        aria-labelledby="refused-title"
        aria-describedby="refused-problem"
        aria-invalid="true"
        spellcheck={false}
        // A change that is under way may replace the text.
        readOnly={isChanging.value}
        rows={Math.min(16, text.split("\n").length)}
        value={text}
        onInput={(event) => edit(event.currentTarget.value)}
      />
      <FieldProblem id="refused-problem" text={message} />
      <div class="row">
        <button type="button" class="main" onClick={retryRefusedText}>
          Open the scenario
        </button>
        {!refused.isOfDesign && (
          <button type="button" onClick={() => (refusedText.value = undefined)}>
            Cancel
          </button>
        )}
      </div>
    </section>
  );
}

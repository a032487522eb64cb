import { correctRefusedSetup, refusedSetup } from "../state/scenarioAndFaultActions.js";
import { FieldProblem } from "./parts/formFields.js";

/** Shows the scenario of a link that has an error, so that the user can correct it. */
export function RefusedScenario() {
  const refused = refusedSetup.value;
  if (!refused) return null;
  const { setting, message } = refused;
  const edit = (scenario: string) => (refusedSetup.value = { setting: { ...setting, scenario }, message });
  return (
    <section class="card stack" aria-labelledby="refused-title">
      <h2 id="refused-title">Correct this scenario to open it</h2>
      <textarea
        aria-labelledby="refused-title"
        aria-describedby="refused-problem"
        aria-invalid="true"
        spellcheck={false}
        rows={Math.min(16, setting.scenario.split("\n").length)}
        value={setting.scenario}
        onInput={(event) => edit(event.currentTarget.value)}
      />
      <FieldProblem id="refused-problem" text={message} />
      <button type="button" class="main" onClick={correctRefusedSetup}>
        Open the scenario
      </button>
    </section>
  );
}

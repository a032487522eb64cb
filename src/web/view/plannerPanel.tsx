import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { download } from "../downloadFile.js";
import type { PlannerFormQuestion } from "../engine/plannerForm.js";
import type { PlannerRecommendation } from "../engine/plannerRecommendation.js";
import {
  clearPlannerRecommendation,
  plannerFormAnswers,
  plannerRecommendation,
  requestPlannerRecommendation,
} from "../state/plannerState.js";
import { currentPlayback } from "../state/playbackState.js";
import { playScenarioFromStart, quickCallEngineWorker } from "../state/scenarioAndFaultActions.js";
import { VERDICT_CLASSES } from "./renderInline.js";
import { EquivalentCliCommand } from "./scenarioEditAndExportPanel.js";

export function PlannerFormPanel() {
  const fields = useSignal<readonly PlannerFormQuestion[]>([]);
  const advice = useRef<HTMLDivElement>(null);
  const refresh = async () => {
    const { questions, needs } = await quickCallEngineWorker.call(
      "buildPlannerQuestionnaire",
      plannerFormAnswers.value,
    );
    fields.value = questions;
    return questions.some(({ complaint: validationError }) => validationError) ? undefined : needs;
  };
  const submit = async (event: Event) => {
    event.preventDefault();
    const needs = await refresh();
    if (needs === undefined) plannerRecommendation.value = "Correct the marked answers first.";
    else {
      await requestPlannerRecommendation(needs);
      // The result appears below the form, which may fill the screen. A user who has moved on is not disturbed.
      if (document.activeElement?.closest(".decide form"))
        requestAnimationFrame(() => advice.current?.scrollIntoView({ block: "nearest" }));
    }
  };
  const result = plannerRecommendation.value;
  return (
    <section class="card decide" aria-label="Plan">
      <h2>Plan</h2>
      <StackPlanNote />
      <details onToggle={refresh}>
        <summary>Enter your requirements to get a recommended design</summary>
        <form onSubmit={submit} onChange={refresh}>
          <div class="fields">
            {fields.value.map((question) => (
              <Question key={question.name} {...question} />
            ))}
          </div>
          <button type="submit" class="main">
            Recommend a design
          </button>
        </form>
      </details>
      <p role="status" class={typeof result === "string" ? "" : "spoken"}>
        {typeof result === "string" ? result : "The plan is ready."}
      </p>
      <div class="advice" ref={advice}>
        {typeof result !== "string" && <Recommendation {...result} />}
      </div>
    </section>
  );
}

function Question({ name, question, answer, ifBlank, complaint: validationError }: PlannerFormQuestion) {
  const field = {
    id: name,
    value: plannerFormAnswers.value[name] ?? "",
    "aria-invalid": validationError !== undefined,
    onInput({ currentTarget }: { currentTarget: { value: string } }) {
      plannerFormAnswers.value = { ...plannerFormAnswers.value, [name]: currentTarget.value };
      clearPlannerRecommendation();
    },
  };
  return (
    <label for={name}>
      {question}
      {typeof answer === "string" ? (
        <input {...field} placeholder={`such as ${answer}`} />
      ) : (
        <select {...field}>
          <option value="">Not specified</option>
          {answer.map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
      {validationError ? (
        <span class="complaint">{validationError}</span>
      ) : (
        ifBlank && <small>If blank: {ifBlank}</small>
      )}
    </label>
  );
}

function Recommendation({ headline, reasons, tone, evidence, report, scenario, needs, text }: PlannerRecommendation) {
  return (
    <>
      <div class={`conclusion ${VERDICT_CLASSES[tone!]}`}>
        <div>
          <h3>{headline}</h3>
          {reasons.map((reason) => (
            <p key={reason}>{reason}</p>
          ))}
        </div>
        <div class="row">
          <button type="button" class="main" onClick={() => download("plan.html", report)}>
            Download report
          </button>
          {scenario !== null && (
            <button type="button" onClick={() => playScenarioFromStart({ scenario }).then(() => scrollTo(0, 0))}>
              Simulate this design
            </button>
          )}
        </div>
      </div>
      <div dangerouslySetInnerHTML={{ __html: evidence }} />
      <EquivalentCliCommand name="plan" file="needs.yaml" text={needs} />
      <details>
        <summary>Output of this command</summary>
        <pre>{text}</pre>
      </details>
    </>
  );
}

/** Says how to plan for a stack. The page leaves out that planner, which would make it too large. */
function StackPlanNote() {
  const play = currentPlayback.value;
  if (!play?.application) return null;
  return (
    <div class="change">
      <p>
        The form below plans one service on its own. To find the best changes to this whole application, save the
        scenario and run this command with <code>--budget</code>, <code>--availability</code> or{" "}
        <code>--downtime-cost</code>.
      </p>
      <EquivalentCliCommand name="plan" file="stack.yaml" text={play.setting.scenario} />
    </div>
  );
}

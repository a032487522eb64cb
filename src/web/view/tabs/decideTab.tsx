import { useSignal } from "@preact/signals";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import type { NamedDesign } from "../../engine/jobs/decide.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import type { Field } from "../../forms/field.js";
import { SERVICE_FIELDS } from "../../forms/jobFields.js";
import { userNoticeMessage } from "../../state/activeTab.js";
import {
  caveats,
  decideSubject,
  needsText,
  reasons,
  serviceForm,
  settleSiteTargets,
  verdict,
} from "../../state/decideState.js";
import { withDefaultLabel } from "../../state/defaultLabels.js";
import { watchFailure } from "../../state/scenarioAndFaultActions.js";
import type { Takeaway } from "../../state/takeAway.js";
import { AnswerTables, Caveats, CommandFold, DownloadButtons, InputProblems, LiveCard } from "../parts/answerParts.js";
import { ExampleMark, listExampleParts } from "../parts/exampleMark.js";
import { FormFields, SubjectSwitch } from "../parts/formFields.js";
import { OwnValues } from "../parts/ownValues.js";
import { DecisionMap } from "./decisionMap.js";
import { SiteRecovery } from "./siteRecovery.js";

export function DecideTab() {
  const chooser = <SubjectSwitch subject={decideSubject} labels={{ service: "One service", site: "A whole site" }} />;
  if (decideSubject.value === "site") return <SiteRecovery chooser={chooser} />;
  const problems = verdict.problems.value;
  const usual = needsText.value === undefined ? SERVICE_FIELDS : SERVICE_FIELDS.map(withScenarioHint);
  const fields = withStatedDefaults(usual, serviceForm.value).map(withDefaultLabel);
  const answer = reasons.result.value;
  const isOutdated = problems.length > 0;
  return (
    <div class="job">
      <LiveCard label="Answer" class="lead" isBusy={verdict.isBusy.value} isOutdated={isOutdated}>
        <ExampleMark parts={listExampleParts(serviceForm, fields)} />
        <InputProblems problems={problems} fields={fields} />
        {verdict.result.value ? (
          <Recommendation design={verdict.result.value.chosen} />
        ) : (
          <h1 class="muted">{isOutdated ? "No answer yet" : "Evaluating the designs…"}</h1>
        )}
      </LiveCard>
      <section
        class="card inputs"
        aria-label="Inputs"
        onChange={({ target }) => settleSiteTargets((target as HTMLElement).id === "field-survive")}
      >
        {chooser}
        <FormFields fields={usual} form={serviceForm} problems={problems} />
      </section>
      <div class="evidence">
        <DecisionMap isOutdated={isOutdated} />
        <LiveCard label="Reasons" class="figures" isBusy={reasons.isBusy.value} isOutdated={isOutdated}>
          <h2>Why{reasons.isBusy.value && <small> (weighing the alternatives…)</small>}</h2>
          {!isOutdated && <InputProblems problems={reasons.problems.value} fields={fields} />}
          {answer && (
            <>
              <p class="conclusion">{answer.conclusion.join(" ")}</p>
              <AnswerTables {...answer} />
              {!reasons.isBusy.value && <FollowingCaveats />}
            </>
          )}
        </LiveCard>
        <OwnValues answer={caveats.result.value} fields={usual} form={serviceForm} problems={problems} />
        <CommandFold title="Scenario and command" command={answer?.command ?? []} files={answer?.files ?? []}>
          <label class="stack">
            Further requirements, as a scenario. The fields override it.
            <textarea
              spellcheck={false}
              placeholder={"needs:\n  constraints: {platforms: [patroni]}"}
              value={needsText.value ?? ""}
              onInput={({ currentTarget }) => (needsText.value = currentTarget.value || undefined)}
            />
          </label>
        </CommandFold>
      </div>
    </div>
  );
}

/** Shows the caveats of the table once they are known, and never those of an earlier one. */
function FollowingCaveats() {
  const [problem] = caveats.problems.value;
  const found = caveats.result.value;
  if (caveats.isBusy.value)
    return (
      <p class="muted" aria-busy>
        Checking what could make this wrong…
      </p>
    );
  if (reasons.problems.value.length > 0) return null;
  if (problem)
    return (
      <p class="problems bad" role="alert">
        The caveats could not be computed: {problem.message}
      </p>
    );
  return found ? <Caveats {...found} /> : null;
}

const withScenarioHint = (field: Field): Field => (field.stops?.length ? { ...field, hint: "from scenario" } : field);

const TAKEAWAY: Takeaway = {
  name: "decision",
  chart: "map",
  getAnswer: () => reasons.whenCurrent(),
  getFullResult: async () => ({
    kind: "plan",
    result: await reasons.worker.call("planServiceWithMap", { form: serviceForm.value, needs: needsText.value }),
  }),
};

const CHOICE_TITLES = { neither: "Neither HA nor DR", dr: "DR", ha: "HA", both: "HA and DR" };

/** The fields that decide between the choices. */
const DECIDING_FIELDS = ["rto", "rpo", "downtime-cost", "availability", "budget", "survive"];

/** Whether the choice is open until downtime has a price. Empty fields tell that before the table does. */
const dependsOnPrice = (): boolean =>
  reasons.isBusy.value
    ? needsText.value === undefined && DECIDING_FIELDS.every((name) => !serviceForm.value[name])
    : reasons.result.value?.dependsOnPrice === true;

function Recommendation({ design }: { design: NamedDesign | null }) {
  const isWaiting = useSignal(false);
  const isOpen = dependsOnPrice();
  const title = design && `${CHOICE_TITLES[design.choice]}: ${design.outline}`;
  const watch = async () => {
    isWaiting.value = true;
    const scenario = (await reasons.whenCurrent())?.scenario;
    const name = (await verdict.whenCurrent())?.chosen?.outline;
    if (scenario && name) await watchFailure({ name, scenario });
    else userNoticeMessage.value = "There is no recommended design to play.";
    isWaiting.value = false;
  };
  return (
    <>
      <div class="conclusion" aria-live="polite">
        <h1>
          {design
            ? isOpen
              ? "It depends on what an hour of downtime costs you"
              : title
            : "No design meets these targets"}
        </h1>
        {design ? (
          <p>
            {isOpen && `If that is next to nothing, the cheapest design wins: ${design.outline}. `}
            About <b>{formatRoughMoney(design.infrastructure, design.currency)}</b> a year, and{" "}
            <b>{formatRoughDuration(design.downtimePerYear)}</b> of downtime.
            {design.details.length > 0 && ` With ${design.details.join(", ")}.`}
            {design.isCloseCall && " It lies at a target, and probably meets it."}
          </p>
        ) : (
          <p>Choose a colored cell of the map, or read below what to relax.</p>
        )}
      </div>
      <div class="row actions">
        <button type="button" class="main" disabled={!design} aria-busy={isWaiting.value} onClick={watch}>
          {isWaiting.value ? "Preparing…" : "Watch it fail"}
        </button>
        <DownloadButtons takeaway={TAKEAWAY} />
      </div>
    </>
  );
}

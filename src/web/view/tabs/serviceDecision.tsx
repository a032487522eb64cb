import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { formatRoughMoney } from "../../../input/format/numbers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import type { NamedDesign } from "../../engine/jobs/decide.js";
import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import { FIELDS_OF_VIEWS } from "../../forms/jobFields.js";
import { userNoticeMessage } from "../../state/activeTab.js";
import { caveats, decisionGrid, reasons, verdict } from "../../state/decideState.js";
import { withDefaultLabel } from "../../state/defaultLabels.js";
import { draftProblems, shownForm } from "../../state/formEdits.js";
import { watchFailure } from "../../state/scenarioAndFaultActions.js";
import { refusedFiles, unloadedTables } from "../../state/tables.js";
import type { Takeaway } from "../../state/takeAway.js";
import { AnswerTables, Caveats, DownloadButtons, InputProblems, LiveCard } from "../parts/answerParts.js";
import { ExampleMark, listExampleParts } from "../parts/exampleMark.js";
import { FormFields } from "../parts/formFields.js";
import { OwnValues } from "../parts/ownValues.js";
import { QuestionFold } from "../parts/questionFold.js";
import { ReadFiles } from "../parts/readFiles.js";
import { withSiteHints } from "../parts/siteHints.js";
import { TableFiles } from "../parts/tableFiles.js";
import { DecisionMap } from "./decisionMap.js";

/** Decides between HA and DR for one service. */
export function ServiceDecision({ shown, chooser }: { shown: ShownQuestion; chooser: ComponentChildren }) {
  const problems = [...draftProblems.value, ...verdict.problems.value];
  const usual = withSiteHints(FIELDS_OF_VIEWS.service, shownForm.value);
  const fields = withStatedDefaults(usual, shownForm.value).map(withDefaultLabel);
  const answer = reasons.result.value;
  const isOutdated = problems.length > 0;
  return (
    <div class="job">
      <LiveCard label="Answer" class="lead" isBusy={verdict.isBusy.value} isOutdated={isOutdated}>
        <ExampleMark parts={listExampleParts(shown, fields)} />
        <InputProblems problems={problems} fields={fields} />
        {verdict.result.value ? (
          <Recommendation design={verdict.result.value.chosen} />
        ) : (
          <h1 class="muted">{isOutdated ? "No answer yet" : "Evaluating the designs…"}</h1>
        )}
      </LiveCard>
      <section class="card inputs" aria-label="Inputs">
        {chooser}
        {refusedFiles.value.length + unloadedTables.value.length > 0 && <TableFiles hint="" />}
        <FormFields fields={usual} form={shownForm} problems={problems} />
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
        <OwnValues answer={caveats.result.value} fields={usual} form={shownForm} problems={problems} />
        <ReadFiles />
        <QuestionFold shown={shown} />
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

const TAKEAWAY: Takeaway = {
  name: "decision",
  chart: "map",
  getAnswer: () => reasons.whenCurrent(),
  getFullResult: async () => ({
    kind: "plan",
    result: await reasons.worker.call("planServiceWithMap", (await reasons.whenCurrent())!.files[0]!.text),
  }),
};

const CHOICE_TITLES = { neither: "Neither HA nor DR", dr: "DR", ha: "HA", both: "HA and DR" };

/** The fields that decide between the choices. */
const DECIDING_FIELDS = ["rto", "rpo", "downtime-cost", "availability", "budget", "survive"];

/** Whether the choice is open until downtime has a price. Empty fields tell that before the table does. */
const dependsOnPrice = (): boolean =>
  reasons.isBusy.value
    ? DECIDING_FIELDS.every((name) => !shownForm.value[name])
    : reasons.result.value?.dependsOnPrice === true;

/** Only the plan knows whether today's design meets the targets as it is, or needs its safeguards first. */
function nameDesign({ isToday, choice, outline }: NamedDesign): string {
  if (!isToday) return `${CHOICE_TITLES[choice]}: ${outline}`;
  const [kept = `Keep what you run today: ${outline}`] = reasons.isBusy.value
    ? []
    : (reasons.result.value?.conclusion ?? []);
  return kept;
}

function Recommendation({ design }: { design: NamedDesign | null }) {
  const isWaiting = useSignal(false);
  const isOpen = dependsOnPrice();
  const title = design && nameDesign(design);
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
          <WayOut />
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

/** Says what to relax, in the words of the plan. */
function WayOut() {
  const hasCells = decisionGrid.value?.cells.flat().some(Boolean);
  const advice = reasons.isBusy.value ? ["Finding what to relax…"] : (reasons.result.value?.conclusion ?? []);
  return (
    <p>
      {advice.join(" ")}
      {hasCells && " Each colored cell of the map has a design."}
    </p>
  );
}

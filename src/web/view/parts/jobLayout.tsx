import type { ComponentChildren } from "preact";
import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { download } from "../../downloadFile.js";
import type { JobAnswer, KindedResult } from "../../engine/jobs/jobAnswer.js";
import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import type { Field } from "../../forms/field.js";
import { withDefaultLabel } from "../../state/defaultLabels.js";
import { draftProblems, shownForm } from "../../state/formEdits.js";
import type { LiveResult } from "../../state/liveResult.js";
import { readTables } from "../../state/tables.js";
import { AnswerTables, Caveats, Conclusion, DownloadButtons, InputProblems, LiveCard } from "./answerParts.js";
import { ExampleMark, listExampleParts } from "./exampleMark.js";
import { FormFields } from "./formFields.js";
import { OwnValues } from "./ownValues.js";
import { QuestionFold } from "./questionFold.js";
import { ResultChart } from "./resultChart.js";

interface JobProps {
  /** The name of the downloads. */
  readonly name: string;
  readonly shown: ShownQuestion;
  readonly job: Pick<LiveResult<JobAnswer>, "problems" | "isBusy" | "whenCurrent" | "result">;
  readonly fields: readonly Field[];
  /** What stands above the fields. */
  readonly inputs: ComponentChildren;
  /** What the tab says until its first answer. */
  readonly waiting: string;
  /** The charts to show, of which the first is the one to download. Default: the main one. */
  readonly charts?: readonly string[];
  /** Computes the result for the report, if that shows more than the tab. */
  readonly getFullResult?: () => Promise<KindedResult>;
  readonly actions?: ComponentChildren;
  /** Cards above and below the chart. */
  readonly above?: ComponentChildren;
  readonly below?: ComponentChildren;
}

/** Says why the tables allow no answer. */
function describeLack(): string | undefined {
  const { isComplete = true, missing = [], accounts = [] } = readTables.value ?? {};
  if (isComplete) return undefined;
  if (missing.length > 0) return `Open ${joinWithAnd(missing)} to see the answer.`;
  return `Correct ${accounts.find(({ problems }) => problems.length > 0)!.name} to see the answer.`;
}

/** Lays out a tab: its inputs, and beside them the conclusion, the chart, the table and the caveats. */
export function JobLayout(props: JobProps) {
  const {
    name,
    shown,
    job,
    fields,
    inputs,
    waiting,
    charts = [undefined],
    getFullResult,
    actions,
    above,
    below,
  } = props;
  const lack = describeLack();
  const answer = lack ? undefined : job.result.value;
  const problems = [...draftProblems.value, ...job.problems.value];
  const state = { isBusy: job.isBusy.value, isOutdated: problems.length > 0 };
  const [chart] = charts;
  const takeaway = {
    name,
    getAnswer: () => job.whenCurrent(),
    ...(chart && { chart }),
    ...(getFullResult && { getFullResult }),
  };
  const saveList = async () => {
    const list = (await job.whenCurrent())?.list;
    if (list) download(list.name, list.csv);
  };
  return (
    <div class="job">
      <LiveCard label="Answer" class="lead" {...state}>
        <ExampleMark parts={listExampleParts(shown, fields)} />
        <InputProblems problems={problems} fields={withStatedDefaults(fields, shownForm.value).map(withDefaultLabel)} />
        {answer ? (
          <Conclusion {...answer} />
        ) : (
          <h1 class="muted">{lack ?? (problems.length > 0 ? "No answer yet" : waiting)}</h1>
        )}
        {answer && (
          <div class="row actions">
            {actions}
            {answer.list && (
              <button type="button" onClick={saveList}>
                {answer.list.label}
              </button>
            )}
            <DownloadButtons takeaway={takeaway} />
          </div>
        )}
      </LiveCard>
      <section class="card inputs" aria-label="Inputs">
        {inputs}
        <FormFields key={shown.view} fields={fields} form={shownForm} problems={problems} />
      </section>
      <div class="evidence">
        {above}
        {answer && (
          <LiveCard label="Evidence" class="figures" {...state}>
            {charts.map((one) => (
              <ResultChart key={one} source={answer.source} name={one} />
            ))}
            <AnswerTables {...answer} />
            <Caveats {...answer} />
          </LiveCard>
        )}
        <OwnValues answer={answer} fields={fields} form={shownForm} problems={problems} />
        {below}
        <QuestionFold shown={shown} />
      </div>
    </div>
  );
}

/** Stands in for a tab until it has the question. */
export const Loading = () => (
  <h1 class="muted" aria-busy>
    Loading…
  </h1>
);

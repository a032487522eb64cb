import type { ReadonlySignal, Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { JobAnswer } from "../../engine/jobs/jobAnswer.js";
import { withStatedDefaults } from "../../forms/defaultFields.js";
import type { Field, Form } from "../../forms/field.js";
import { withDefaultLabel } from "../../state/defaultLabels.js";
import type { LiveResult } from "../../state/liveResult.js";
import type { OpenTables } from "../../state/openTables.js";
import {
  AnswerTables,
  Caveats,
  CommandFold,
  Conclusion,
  DownloadButtons,
  InputProblems,
  LiveCard,
} from "./answerParts.js";
import { ExampleMark, listExampleParts } from "./exampleMark.js";
import { OwnValues } from "./ownValues.js";
import { ResultChart } from "./resultChart.js";

interface JobProps {
  /** The name of the downloads. */
  readonly name: string;
  readonly job: Pick<LiveResult<JobAnswer>, "problems" | "isBusy" | "whenCurrent"> & {
    readonly result: ReadonlySignal<JobAnswer | undefined>;
  };
  readonly fields: readonly Field[];
  readonly form: Signal<Form>;
  readonly inputs: ComponentChildren;
  /** What the tab says until its first answer. */
  readonly waiting: string;
  /** What it says in place of an answer, if it lacks a file. */
  readonly lacks?: string | false;
  readonly tables?: OpenTables;
  /** Whether the example's tables are of no use here. */
  readonly hidesExampleTables?: boolean;
  readonly actions?: ComponentChildren;
  /** Cards above and below the chart. */
  readonly above?: ComponentChildren;
  readonly below?: ComponentChildren;
}

/** Lays out a tab: its inputs, and beside them the conclusion, the chart, the table and the caveats. */
export function JobLayout(props: JobProps) {
  const { name, job, fields, form, inputs, waiting, lacks, tables, hidesExampleTables, actions, above, below } = props;
  const answer = lacks ? undefined : job.result.value;
  // A problem of a whole file has no other subject than that file.
  const problems = job.problems.value.map((problem) =>
    !problem.line && !problem.path && tables?.files.value.some(({ name }) => name === problem.file)
      ? { ...problem, path: problem.file }
      : problem,
  );
  const state = { isBusy: job.isBusy.value || tables?.isBusy.value === true, isOutdated: problems.length > 0 };
  return (
    <div class="job">
      <LiveCard label="Answer" class="lead" {...state}>
        <ExampleMark parts={listExampleParts(form, fields, hidesExampleTables ? undefined : tables)} />
        <InputProblems problems={problems} fields={withStatedDefaults(fields, form.value).map(withDefaultLabel)} />
        {answer ? (
          <Conclusion {...answer} />
        ) : (
          <h1 class="muted">{lacks || (problems[0] ? "No answer yet" : waiting)}</h1>
        )}
        {answer && (
          <div class="row actions">
            {actions}
            <DownloadButtons takeaway={{ name, getAnswer: () => job.whenCurrent() }} />
          </div>
        )}
      </LiveCard>
      <section class="card inputs" aria-label="Inputs">
        {inputs}
      </section>
      <div class="evidence">
        {above}
        {answer && (
          <LiveCard label="Evidence" class="figures" {...state}>
            <ResultChart source={answer.source} />
            <AnswerTables {...answer} />
            <Caveats {...answer} />
          </LiveCard>
        )}
        <OwnValues answer={answer} fields={fields} form={form} problems={problems} />
        {below}
        {answer && <CommandFold {...answer} />}
      </div>
    </div>
  );
}

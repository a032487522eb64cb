import type { ReadonlySignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { JobAnswer } from "../../engine/jobs/jobAnswer.js";
import type { Field } from "../../forms/field.js";
import type { LiveResult } from "../../state/liveResult.js";
import {
  AnswerTables,
  Caveats,
  CommandFold,
  Conclusion,
  DownloadButtons,
  InputProblems,
  LiveCard,
} from "./answerParts.js";
import { ResultChart } from "./resultChart.js";

interface JobProps {
  /** The name of the downloads. */
  readonly name: string;
  readonly job: Pick<LiveResult<JobAnswer>, "problems" | "isBusy" | "whenCurrent"> & {
    readonly result: ReadonlySignal<JobAnswer | undefined>;
  };
  readonly fields: readonly Field[];
  readonly inputs: ComponentChildren;
  /** What the tab says until its first answer. */
  readonly waiting: string;
  /** What it says in place of an answer, if it lacks a file. */
  readonly lacks?: string | false;
  readonly isReading?: boolean;
  readonly actions?: ComponentChildren;
  /** Cards above and below the chart. */
  readonly above?: ComponentChildren;
  readonly below?: ComponentChildren;
}

/** Lays out a tab: its inputs, and beside them the conclusion, the chart, the table and the caveats. */
export function JobLayout(props: JobProps) {
  const { name, job, fields, inputs, waiting, lacks, isReading, actions, above, below } = props;
  const answer = lacks ? undefined : job.result.value;
  const problems = job.problems.value;
  const state = { isBusy: job.isBusy.value || isReading === true, isOutdated: problems.length > 0 };
  return (
    <div class="job">
      <LiveCard label="Answer" class="lead" {...state}>
        <InputProblems problems={problems} fields={fields} />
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
        {below}
        {answer && <CommandFold {...answer} />}
      </div>
    </div>
  );
}

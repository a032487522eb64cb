import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { flag } from "../../../input/format/messages/message.js";
import type { Caveat } from "../../../report/answer/answer.js";
import type { DisplayedAnswer, DisplayedCaveats } from "../../engine/jobs/jobAnswer.js";
import { describeProblem, type Field, isProblemOf } from "../../forms/field.js";
import { wordForPage } from "../../forms/wordForPage.js";
import { type DownloadKind, downloadAnswer, type Takeaway } from "../../state/takeAway.js";
import { renderCodeSpans, VERDICT_CLASSES } from "../renderInline.js";

/** A card whose content follows the inputs. While it is behind them, it shows progress and fades. */
export const LiveCard = (props: {
  label: string;
  class: string;
  isBusy: boolean;
  isOutdated?: boolean;
  children: ComponentChildren;
}) => (
  <section
    class={`card live ${props.class}${props.isOutdated ? " outdated" : ""}`}
    aria-label={props.label}
    aria-busy={props.isBusy}
  >
    {props.isBusy && <div class="progress" role="progressbar" aria-label="Computing" />}
    {props.children}
  </section>
);

/** Shows an answer's first sentence as the heading of the tab, and the others below it. */
export const Conclusion = ({
  verdict,
  conclusion: [first, ...rest],
}: Pick<DisplayedAnswer, "verdict" | "conclusion">) => (
  <div class="conclusion" aria-live="polite">
    <h1>
      <VerdictBadge verdict={verdict} /> {first}
    </h1>
    {rest.length > 0 && <p>{rest.join(" ")}</p>}
  </div>
);

export const VerdictBadge = ({ verdict }: Pick<DisplayedAnswer, "verdict">) =>
  verdict ? <b class={`badge ${VERDICT_CLASSES[verdict.tone!] ?? "idle"}`}>{verdict.text}</b> : null;

/** Says that the answer is outdated by invalid input, and shows the problems that no field shows. */
export function InputProblems({ problems, fields }: { problems: readonly Problem[]; fields: readonly Field[] }) {
  if (problems.length === 0) return null;
  const describe = (problem: Problem): string => {
    const field = fields.find((one) => isProblemOf(one, problem));
    if (field) return `Correct “${field.label}” to update the answer.`;
    const { file, line, path } = problem;
    const place = file.startsWith("--")
      ? wordForPage(flag(file), fields)
      : [line && `${file}, line ${line}`, path].filter(Boolean).join(", ");
    return `${place && `${place}: `}${describeProblem(problem, fields)}`;
  };
  return (
    <div class="problems bad" role="alert">
      {[...new Set(problems.map(describe))].map((text) => (
        <p key={text}>{renderCodeSpans(text)}</p>
      ))}
    </div>
  );
}

/** Gives each cell the header of its column, which a narrow screen shows above it. */
function labelCells(box: HTMLElement | null): void {
  for (const table of box?.querySelectorAll("table") ?? []) {
    const headers = table.tHead?.rows[0]?.cells;
    for (const cell of table.querySelectorAll<HTMLTableCellElement>("tbody > tr > *"))
      if (cell.textContent) cell.dataset.label = headers?.[cell.cellIndex]?.textContent ?? "";
  }
}

export const AnswerTables = ({ tables }: Pick<DisplayedAnswer, "tables">) => (
  <div key={tables} ref={labelCells} class="tables" dangerouslySetInnerHTML={{ __html: tables }} />
);

const renderCaveat = ({ text, warningCode }: Caveat) => (
  <li key={text}>
    {warningCode !== undefined && <b class="warning">Warning: </b>}
    {renderCodeSpans(text)}
  </li>
);

/** Lists what could make an answer wrong. */
export const Caveats = ({ caveats, otherCaveats }: DisplayedCaveats) => (
  <div class="caveats">
    {caveats.length > 0 && <ul>{caveats.map(renderCaveat)}</ul>}
    {otherCaveats.length > 0 && (
      <details>
        <summary>More caveats ({otherCaveats.length})</summary>
        <ul>{otherCaveats.map(renderCaveat)}</ul>
      </details>
    )}
  </div>
);

const DOWNLOADS: Readonly<Record<DownloadKind, string>> = { report: "Report", chart: "Chart", table: "Table" };

export function DownloadButtons({ takeaway }: { takeaway: Takeaway }) {
  const pending = useSignal<DownloadKind>();
  const start = async (kind: DownloadKind) => {
    if (pending.value) return;
    pending.value = kind;
    await downloadAnswer(takeaway, kind);
    pending.value = undefined;
  };
  return (
    <div class="row downloads">
      {(Object.keys(DOWNLOADS) as DownloadKind[]).map((kind) => (
        <button
          key={kind}
          type="button"
          aria-label={`Download the ${kind}`}
          aria-busy={pending.value === kind}
          onClick={() => start(kind)}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d={pending.value === kind ? "M8 2a6 6 0 1 1-6 6" : "M8 2v8M4.5 7 8 10.5 11.5 7M3 13.5h10"} />
          </svg>
          {DOWNLOADS[kind]}
        </button>
      ))}
    </div>
  );
}

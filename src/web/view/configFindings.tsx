import type { DisplayedFinding, DisplayedReview } from "../../api/reviewForPage.js";
import type { Block } from "../../report/format/document.js";
import { describeFixedFigures } from "../formatTimeAndMetricChanges.js";
import { appliedFixes, configReview, toggleFix } from "../state/configFilesState.js";
import { metricsByScenario } from "../state/longRunMetrics.js";
import { givenScenario } from "../state/playedDesign.js";
import { playScenarioFromStart } from "../state/scenarioAndFaultActions.js";
import { renderInline } from "./renderInline.js";

/** Further findings are folded, unless they are errors, so that the simulation stays near. */
const MAX_UNFOLDED_FINDINGS = 6;
const SEVERITY_CLASSES = { error: "bad", warning: "doubt", note: "idle" };

export function ConfigFindings({ review }: { review: DisplayedReview }) {
  const { findings, limits } = review;
  const unfolded = Math.max(MAX_UNFOLDED_FINDINGS, findings.filter(({ severity }) => severity === "error").length);
  const scenario = appliedFixes.value?.system ?? review.scenario;
  return (
    <>
      <FindingList review={review} findings={findings.slice(0, unfolded)} />
      {findings.length > unfolded && (
        <details>
          <summary>{findings.length - unfolded} more</summary>
          <FindingList review={review} findings={findings.slice(unfolded)} />
        </details>
      )}
      <details>
        <summary>What is assumed, and what is not modeled</summary>
        <div class="limits">{limits.map(renderBlock)}</div>
      </details>
      {givenScenario.value !== scenario && (
        <p class="aside">
          The simulation below shows a different scenario.{" "}
          <button type="button" class="small" onClick={() => playScenarioFromStart({ scenario })}>
            Simulate these files
          </button>
        </p>
      )}
    </>
  );
}

/** Qualifies the figures of a scenario that derives from the reviewed files. */
export function ReviewCaveat() {
  const scenario = givenScenario.value;
  const review = configReview.value;
  if (typeof review !== "object" || scenario !== (appliedFixes.value?.system ?? review.scenario)) return null;
  // Fixes change the scenario, but the range is that of the files.
  const label = scenario === review.scenario ? "Until services are confirmed" : "Range before the fixes";
  const text = review.range ? `${label}: ${review.range}. ${review.caveat}` : review.caveat;
  return text !== "" && <p class="caveat doubt">{text}</p>;
}

const FindingList = ({ review, findings }: { review: DisplayedReview; findings: readonly DisplayedFinding[] }) =>
  findings.length > 0 && (
    <div class="findings">
      {findings.map((finding) => (
        <Finding key={finding} review={review} {...finding} />
      ))}
    </div>
  );

function Finding({ review, severity, blocks, fix }: DisplayedFinding & { review: DisplayedReview }) {
  const { fixes = [], before = "", after = "" } = appliedFixes.value ?? {};
  const isApplied = fix !== undefined && fixes.includes(fix.index);
  const [was, now] = [before, after].map((scenario) => metricsByScenario.value.get(scenario));
  const change = fix?.index === fixes.at(-1) && was?.printed && now?.printed ? describeFixedFigures(was, now) : "";
  return (
    <article class={`finding ${isApplied ? "good" : SEVERITY_CLASSES[severity]}`}>
      {blocks.map(renderBlock)}
      {fix ? (
        <footer>
          <button type="button" class={isApplied ? "" : "main"} onClick={() => toggleFix(review, fix.index)}>
            {isApplied ? "Undo fix" : "Apply fix"}
          </button>
          <span role="status">
            {isApplied &&
              `Applied to ${fix.standalone ? `${fix.standalone}, simulated by itself` : "the scenario"}.${change && ` ${change}`}`}
          </span>
        </footer>
      ) : (
        <footer class="aside">Nothing to apply to the scenario.</footer>
      )}
    </article>
  );
}

/** Renders the kinds of block that a review has. */
export function renderBlock(block: Block) {
  if (block.kind === "headline") return <p class="headline">{renderInline(block.text)}</p>;
  if (block.kind === "heading") return <h3>{renderInline(block.text)}</h3>;
  if (block.kind === "paragraph") return <p>{renderInline(block.text)}</p>;
  if (block.kind === "table")
    return (
      <table>
        {[...(block.header ? [block.header] : []), ...block.rows].map((row) => (
          <tr key={row}>
            {row.map((cell) => (
              <td key={cell}>{renderInline(cell)}</td>
            ))}
          </tr>
        ))}
      </table>
    );
  return (
    block.kind === "list" && (
      <ul>
        {block.items.map((item) => (
          <li key={item}>{renderInline(item)}</li>
        ))}
      </ul>
    )
  );
}

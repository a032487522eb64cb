import type { Block } from "../../report/format/document.js";
import type { DisplayedFinding, DisplayedReview } from "../engine/configFindings.js";
import { describeMetricsChange } from "../formatTimeAndMetricChanges.js";
import { appliedFixes, configImport, toggleFix } from "../state/configFilesState.js";
import { metricsByScenario } from "../state/longRunMetrics.js";
import { currentPlayback } from "../state/playbackState.js";
import { playScenarioFromStart } from "../state/scenarioAndFaultActions.js";
import { renderInline } from "./renderInline.js";

/** Further findings are folded, unless they are errors, so that the simulation stays near. */
const MAX_UNFOLDED_FINDINGS = 6;
const SEVERITY_CLASSES = { error: "bad", warning: "doubt", note: "idle" };

export function ConfigFindings({ review: { findings, limits } }: { review: DisplayedReview }) {
  const unfolded = Math.max(MAX_UNFOLDED_FINDINGS, findings.filter(({ severity }) => severity === "error").length);
  const scenario = appliedFixes.value?.system ?? configImport.value!.scenario!;
  return (
    <>
      <FindingList findings={findings.slice(0, unfolded)} />
      {findings.length > unfolded && (
        <details>
          <summary>{findings.length - unfolded} more</summary>
          <FindingList findings={findings.slice(unfolded)} />
        </details>
      )}
      <details>
        <summary>What is assumed, and what is not modeled</summary>
        <div class="limits">{limits.map(renderBlock)}</div>
      </details>
      {currentPlayback.value?.setting.scenario !== scenario && (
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

const FindingList = ({ findings }: { findings: readonly DisplayedFinding[] }) =>
  findings.length > 0 && (
    <div class="findings">
      {findings.map((finding) => (
        <Finding key={finding} {...finding} />
      ))}
    </div>
  );

function Finding({ severity, blocks, fix }: DisplayedFinding) {
  const { fixes = [], before = "", after = "" } = appliedFixes.value ?? {};
  const isApplied = fix !== undefined && fixes.includes(fix);
  const [was, now] = [before, after].map((scenario) => metricsByScenario.value.get(scenario));
  // The finding's own effect is a quick estimate, which can differ a little.
  const change =
    fix === fixes.at(-1) && was?.printed && now?.printed
      ? `: ${describeMetricsChange(was, now)}, in a separate, full run`
      : "";
  return (
    <article class={`finding ${isApplied ? "good" : SEVERITY_CLASSES[severity]}`}>
      {blocks.map(renderBlock)}
      {fix ? (
        <footer>
          <button type="button" class={isApplied ? "" : "main"} onClick={() => toggleFix(fix)}>
            {isApplied ? "Undo fix" : "Apply fix"}
          </button>
          <span role="status">
            {isApplied &&
              `Applied to ${fix.standalone ? `${fix.standalone}, simulated by itself` : "the scenario"}${change}.`}
          </span>
        </footer>
      ) : (
        <footer class="aside">Nothing to apply to the scenario.</footer>
      )}
    </article>
  );
}

/** Renders the kinds of block that findings and their limits have. */
function renderBlock(block: Block) {
  if (block.kind === "heading") return <h3>{renderInline(block.text)}</h3>;
  if (block.kind === "paragraph") return <p>{renderInline(block.text)}</p>;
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

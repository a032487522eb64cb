import { useRef } from "preact/hooks";
import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatMoneyAmount, formatRoughMoney, formatYearlyRate } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatAvailability } from "../../input/units/fraction.js";
import type { DisplayedAssessment, DisplayedAvailabilityMetrics } from "../engine/availabilityMetrics.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { formatPreliminary, formatPreliminaryAvailability } from "../formatPreliminaryDuration.js";
import { describeMetricsChange, formatDowntime } from "../formatTimeAndMetricChanges.js";
import { errorsByScenario, metricsByScenario, scenarioAwaitingMetrics } from "../state/longRunMetrics.js";
import { previousPlayback } from "../state/playbackState.js";
import { changeDesignControlAndReplay, pendingDesignControlValues } from "../state/scenarioAndFaultActions.js";
import { ReviewCaveat } from "./configFindings.js";
import { renderInline } from "./renderInline.js";

const TARGET_CLASSES = { met: "good", missed: "bad", inconclusive: "doubt" };

export function LongRunMetricsPanel({ play }: { play: ExperimentPlayback }) {
  const { scenario } = play.setting;
  const metrics = metricsByScenario.value.get(scenario);
  // While a slider moves, the previous metrics stay grayed out until the next ones arrive.
  const last = useRef(metrics);
  last.current = metrics ?? (errorsByScenario.value.has(scenario) ? undefined : last.current);
  const error = errorsByScenario.value.get(scenario);
  const subject = play.application
    ? ", end to end"
    : metrics && metrics.services > 1
      ? `, per service (${metrics.services} services)`
      : "";
  return (
    <div class="answer" aria-busy={!metrics?.printed && !error}>
      <h2>
        Long-term average{subject}{" "}
        {!metrics?.printed && !error && <small>{metrics ? "(refining…)" : "(computing…)"}</small>}
      </h2>
      <ReviewCaveat scenario={scenario} />
      {error && <p class="complaint">{error}</p>}
      {last.current && last.current.scopes.length > 1 && (
        <ScopeTable {...last.current} chosen={pendingDesignControlValues.value.scope ?? play.scope} />
      )}
      {last.current && <HeadlineMetrics {...last.current} />}
      <p class="change" role="status" aria-busy={scenarioAwaitingMetrics.value !== undefined}>
        {metrics && describeChange(play, metrics)}
      </p>
      {metrics?.printed && (
        <>
          {metrics.verdict && (
            <p class="verdict">
              {renderInline(metrics.verdict.summary)} {metrics.verdict.sentence}
            </p>
          )}
          {metrics.verdict?.targets.map(({ verdict, text }) => (
            <p key={text} class="verdict">
              <b class={TARGET_CLASSES[verdict]}>{verdict}</b> {text}
            </p>
          ))}
          <details>
            <summary>
              Full results
              {metrics.warnings.length > 0 && ` (${formatCountWithNoun(metrics.warnings.length, "warning")})`}
            </summary>
            <pre>{metrics.printed.text}</pre>
          </details>
        </>
      )}
    </div>
  );
}

/** Shows the downtime and the verdicts in each scope, and lets the user choose the one that decides. */
function ScopeTable({ assessment, scopes, legend, verdict, chosen }: DisplayedAssessment & { chosen: string }) {
  return (
    <>
      <table class="scopes">
        <thead>
          <tr>
            <th scope="col">Scope that decides</th>
            <th scope="col">Downtime/year</th>
            {verdict && <th scope="col">{verdict.label}</th>}
          </tr>
        </thead>
        <tbody>
          {scopes.map((row, i) => (
            <tr key={row.scope}>
              <th scope="row">
                <label>
                  <input
                    type="radio"
                    name="scope"
                    checked={row.scope === chosen}
                    onChange={() => changeDesignControlAndReplay("scope", row.scope)}
                  />
                  <b>{row.scope}</b>
                  <small>{`${i > 0 ? "+ " : ""}${row.causes}`}</small>
                </label>
              </th>
              <td>{row.downtime}</td>
              {row.verdict && <td>{renderInline(row.verdict)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      <p class="causes">{legend}</p>
      <h3>In the {assessment.scope} scope</h3>
    </>
  );
}

function HeadlineMetrics(metrics: DisplayedAvailabilityMetrics) {
  const { unavailability, outagesPerYear, cost, services, falseFailovers, printed } = metrics;
  const { infrastructureCost, currency } = metrics.assessment;
  const all = services > 1 ? `, all ${services} services` : "";
  const estimate = printed ? formatPointEstimate : formatPreliminary;
  const { mean, low, high } = unavailability;
  const availability = { mean: mean === null ? null : 1 - mean, low: 1 - high, high: 1 - low };
  return (
    <dl>
      <Metric
        name="availability"
        text={
          printed
            ? formatPointEstimate(availability, formatAvailability)
            : formatPreliminaryAvailability(unavailability)
        }
      />
      <Metric name="downtime/year" text={formatDowntime(metrics)} />
      <Metric name={`infrastructure cost/year${all}`} text={formatMoneyAmount(infrastructureCost, currency)} />
      {cost.outage ? (
        <Metric
          name={`downtime cost/year${all}`}
          text={estimate(cost.outage, (amount) => formatRoughMoney(amount, currency))}
        />
      ) : (
        <Metric name="outages" text={estimate(outagesPerYear, formatYearlyRate)} />
      )}
      {falseFailovers >= 0.01 && <Metric name="false failovers" text={formatYearlyRate(falseFailovers)} />}
    </dl>
  );
}

const Metric = ({ name, text }: { name: string; text: string }) => (
  <div>
    <dt>{name}</dt>
    <dd>
      <b>{text}</b>
    </dd>
  </div>
);

function describeChange({ controls, setting }: ExperimentPlayback, now: DisplayedAvailabilityMetrics): string {
  const other = previousPlayback.value;
  const was =
    other && other.setting.scenario !== setting.scenario && metricsByScenario.value.get(other.setting.scenario);
  if (!was) return "";
  const changes = controls.flatMap(({ name, label, value, range }) => {
    const old = other.controls.find((control) => control.name === name)?.value ?? value;
    const unit = range?.unit ?? "";
    return old === value ? [] : [`${label} ${old || "default"}${unit} → ${value || "default"}${unit}`];
  });
  const roughly = was.printed && now.printed ? "" : " (preliminary)";
  return `${changes.join(", ") || "Since the change"}${roughly}: ${describeMetricsChange(was, now)}.`;
}

import { useRef } from "preact/hooks";
import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatMoneyAmount, formatRoughMoney, formatYearlyRate } from "../../input/format/numbers.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { formatAvailability } from "../../input/units/fraction.js";
import type { DisplayedAvailabilityMetrics, ProductionForecastText } from "../engine/availabilityMetrics.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { formatPreliminary, formatPreliminaryAvailability } from "../formatPreliminaryDuration.js";
import { describeMetricsChange, formatDowntime } from "../formatTimeAndMetricChanges.js";
import { errorsByScenario, metricsByScenario, scenarioAwaitingMetrics } from "../state/longRunMetrics.js";
import { previousPlayback } from "../state/playbackState.js";

const VERDICT_CLASSES = { met: "good", missed: "bad", undecided: "doubt" };
const VERDICT_LABELS = { met: "met", missed: "missed", undecided: "inconclusive" };

export function LongRunMetricsPanel({ play }: { play: ExperimentPlayback }) {
  const { scenario } = play.setting;
  const metrics = metricsByScenario.value.get(scenario);
  // While a slider moves, the previous metrics stay grayed out until the next ones arrive.
  const last = useRef(metrics);
  last.current = metrics ?? (errorsByScenario.value.has(scenario) ? undefined : last.current);
  const error = errorsByScenario.value.get(scenario);
  const scope = play.application
    ? ", end to end"
    : metrics && metrics.services > 1
      ? `, per service (${metrics.services} services)`
      : "";
  return (
    <div class="answer" aria-busy={!metrics?.printed && !error}>
      <h2>
        Long-term average{scope}{" "}
        {!metrics?.printed && !error && <small>{metrics ? "(refining…)" : "(computing…)"}</small>}
      </h2>
      {error && <p class="complaint">{error}</p>}
      {last.current?.forecast && <ForecastMetrics {...last.current.forecast} />}
      {last.current && <HeadlineMetrics {...last.current} />}
      <p class="change" role="status" aria-busy={scenarioAwaitingMetrics.value !== undefined}>
        {metrics && describeChange(play, metrics)}
      </p>
      {metrics?.printed && (
        <>
          {metrics.objectives.map(({ verdict, name, asked, got }) => (
            <p key={name + asked} class="verdict">
              <b class={VERDICT_CLASSES[verdict]}>{VERDICT_LABELS[verdict]}</b> {name}: {got} (target: {asked})
            </p>
          ))}
          {metrics.forecast?.risks.map((risk) => (
            <p key={risk} class="verdict">
              <b class="doubt">at risk</b> {risk}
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

/**
 * Shows the downtime of the cluster alone next to the forecast for production, and a heading for the metrics that
 * follow.
 */
function ForecastMetrics({ isModeled, subject, alone, inProduction, context }: ProductionForecastText) {
  return (
    <>
      <dl>
        <Metric name={`${subject} downtime/year`} text={alone} />
        <Metric name="in production" text={inProduction} />
      </dl>
      <p class="causes">{context}</p>
      <h3>{isModeled ? "In production" : subject === "stack" ? "Stack only" : "Cluster only"}</h3>
    </>
  );
}

function HeadlineMetrics(metrics: DisplayedAvailabilityMetrics) {
  const { unavailability, outagesPerYear, cost, services, falseFailovers, printed } = metrics;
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
      <Metric name={`infrastructure cost/year${all}`} text={formatMoneyAmount(cost.infrastructure, cost.currency)} />
      {cost.outage ? (
        <Metric
          name={`downtime cost/year${all}`}
          text={estimate(cost.outage, (amount) => formatRoughMoney(amount, cost.currency))}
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

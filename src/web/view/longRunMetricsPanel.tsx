import { effect } from "@preact/signals";
import { useRef } from "preact/hooks";
import { formatPointEstimate } from "../../input/format/estimates.js";
import { formatMoneyAmount, formatRoughMoney, formatYearlyRate } from "../../input/format/numbers.js";
import { formatAvailability } from "../../input/units/fraction.js";
import type { DisplayedAvailabilityMetrics } from "../engine/availabilityMetrics.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import type { JobAnswer } from "../engine/jobs/jobAnswer.js";
import { EXAMPLES } from "../examples.js";
import { formatPreliminary, formatPreliminaryAvailability } from "../formatPreliminaryDuration.js";
import { describeMetricsChange, formatDowntime } from "../formatTimeAndMetricChanges.js";
import { listStatedDefaults } from "../forms/defaultFields.js";
import { withDefaultLabel } from "../state/defaultLabels.js";
import { errorsByScenario, metricsByScenario, scenarioAwaitingMetrics } from "../state/longRunMetrics.js";
import { currentPlayback, previousPlayback } from "../state/playbackState.js";
import { preview } from "../state/playedDesign.js";
import { changeDesignControlAndReplay, pendingDesignControlValues } from "../state/scenarioAndFaultActions.js";
import {
  applySimulatedDefaults,
  baseScenario,
  simulatedDefaultProblems,
  simulatedDefaults,
} from "../state/simulatedDefaults.js";
import { ReviewCaveat } from "./configFindings.js";
import { AnswerTables, Caveats, DownloadButtons, InputProblems, LiveCard, VerdictBadge } from "./parts/answerParts.js";
import { ExampleMark } from "./parts/exampleMark.js";
import { OwnValues } from "./parts/ownValues.js";
import { renderInline } from "./renderInline.js";

/** Returns a scenario's metrics. While a slider moves, the previous ones stay until the next arrive. */
function useLatestMetrics(scenario: string) {
  const metrics = metricsByScenario.value.get(scenario);
  const error = errorsByScenario.value.get(scenario);
  const last = useRef(metrics);
  last.current = metrics ?? (error === undefined ? last.current : undefined);
  return { metrics, latest: last.current, error, isBusy: !metrics?.printed && error === undefined };
}

/** Waits for the final metrics of the scenario on display. */
const waitForAnswer = (): Promise<JobAnswer | undefined> =>
  new Promise((resolve) => {
    const stop = effect(() => {
      const { scenario } = currentPlayback.value!.setting;
      const answer = metricsByScenario.value.get(scenario)?.printed?.answer;
      if (!answer && !errorsByScenario.value.has(scenario)) return;
      resolve(answer);
      queueMicrotask(() => stop());
    });
  });

/** Shows the scenario's question, and its downtime and cost in the long run. */
export function LongRunAnswer({ play }: { play: ExperimentPlayback }) {
  const { scenario } = play.setting;
  const { metrics, latest, error, isBusy } = useLatestMetrics(scenario);
  const answer = metrics?.printed?.answer;
  return (
    <LiveCard label="Answer" class="lead answer" isBusy={isBusy}>
      <ExampleMark
        parts={EXAMPLES.filter(({ setting }) => setting.scenario === preview.value).map(({ name }) => name)}
      />
      <div class="conclusion">
        <h1>{play.title ?? (play.application ? "Application" : play.result.experiment.architecture)}</h1>
        <p>
          {answer && <VerdictBadge {...answer} />} {answer?.conclusion.join(" ")}
          {isBusy && <span class="muted">{metrics ? "A first estimate, refining…" : "Computing…"}</span>}
        </p>
      </div>
      <ReviewCaveat />
      {error && <p class="complaint">{error}</p>}
      <div class="row actions">
        {latest && <HeadlineMetrics {...latest} />}
        <DownloadButtons takeaway={{ name: "simulation", play, getAnswer: waitForAnswer }} />
      </div>
      <p class="change" role="status" aria-busy={scenarioAwaitingMetrics.value !== undefined}>
        {metrics && describeChange(play, metrics)}
      </p>
    </LiveCard>
  );
}

/** Shows the table and the caveats of `hasim run`, once the metrics are final. */
export function LongRunEvidence({ play }: { play: ExperimentPlayback }) {
  const answer = metricsByScenario.value.get(play.setting.scenario)?.printed?.answer;
  const problems = simulatedDefaultProblems.value;
  const stated = listStatedDefaults([], simulatedDefaults.value).map(withDefaultLabel);
  return (
    <>
      {answer && (
        <section class="card long-run" aria-label="In the long run">
          <h2>In the long run</h2>
          <AnswerTables {...answer} />
          <Caveats {...answer} />
        </section>
      )}
      <OwnValues
        key={baseScenario.value}
        answer={answer}
        fields={[]}
        form={simulatedDefaults}
        problems={problems}
        onChange={applySimulatedDefaults}
      >
        <InputProblems problems={problems} fields={stated} />
      </OwnValues>
    </>
  );
}

/** Shows the downtime and the verdicts in each scope, and lets the user choose the one that decides. */
export function ScopeChooser({ play }: { play: ExperimentPlayback }) {
  const { latest } = useLatestMetrics(play.setting.scenario);
  if (!latest || latest.scopes.length < 2) return null;
  const chosen = pendingDesignControlValues.value.scope ?? play.scope;
  return (
    <div class="stack">
      <table class="scopes">
        <thead>
          <tr>
            <th scope="col">Count downtime from</th>
            <th scope="col">A year</th>
            {latest.verdictLabel && <th scope="col">{latest.verdictLabel}</th>}
          </tr>
        </thead>
        <tbody>
          {latest.scopes.map((row, i) => (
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
      <small>{latest.legend}</small>
    </div>
  );
}

function HeadlineMetrics(metrics: DisplayedAvailabilityMetrics) {
  const { unavailability, outagesPerYear, losses, services, falseFailovers, printed } = metrics;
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
      <Metric name={services > 1 ? "downtime/year per service" : "downtime/year"} text={formatDowntime(metrics)} />
      <Metric name={`infrastructure cost/year${all}`} text={formatMoneyAmount(infrastructureCost, currency)} />
      {losses ? (
        <Metric
          name={`expected losses/year${all}`}
          text={estimate(losses, (amount) => formatRoughMoney(amount, currency))}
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

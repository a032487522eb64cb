import type { ComponentChildren } from "preact";
import { formatDuration } from "../../input/units/duration.js";
import { formatAvailability } from "../../input/units/fraction.js";
import type {
  ApplicationCard,
  ApplicationDiagram,
  ApplicationOutage,
} from "../engine/application/applicationDiagram.js";
import type { DownVerdict } from "../engine/application/permanentOutages.js";
import type { DisplayedAvailabilityMetrics } from "../engine/availabilityMetrics.js";
import { formatDowntime } from "../formatTimeAndMetricChanges.js";
import type { PlaybackScenarioAndFaults } from "../shareLink.js";
import {
  changeRepairTime,
  outageStep,
  playClusterOfService,
  repairSeconds,
  restoreAll,
  selectedService,
  showOutageStep,
} from "../state/applicationState.js";
import { errorsByScenario, metricsByScenario } from "../state/longRunMetrics.js";
import { HostLocations, ServiceGraph, ShareBar, type ShareLookup } from "./applicationDiagram.js";
import { ReviewCaveat } from "./configFindings.js";
import { renderCodeSpans } from "./renderInline.js";

type Service = NonNullable<ApplicationCard["service"]>;

/** Shows the details of a service and, for a cluster, moves on to its failover. */
async function openService({ name, kind }: Service): Promise<void> {
  selectedService.value = name;
  if (kind === "cluster") await playClusterOfService(name);
  requestAnimationFrame(() => {
    if (kind === "cluster") document.querySelector<HTMLElement>(".theatre h2")?.focus({ preventScroll: true });
    document.querySelector(kind === "cluster" ? ".theatre" : ".service-details")?.scrollIntoView({ block: "nearest" });
  });
}

/** Shows a whole application: its diagram, the causes of its downtime, and the consequences of injected failures. */
export function ApplicationPanel(props: { application: ApplicationDiagram; setting: PlaybackScenarioAndFaults }) {
  const { application, setting } = props;
  const { outage, cards, locations, whyDown } = application;
  const metrics = metricsByScenario.value.get(setting.scenario);
  const total = metrics?.downtimePerYear.mean;
  const getShare: ShareLookup = (kind, name) => {
    const seconds = metrics?.causes?.find((cause) => cause.kind === kind && cause.name === name)?.seconds;
    return total && seconds !== undefined ? { seconds, share: Math.max(0, seconds) / total } : undefined;
  };
  const diagram = { application, getShare, failed: outage ? setting.outage!.targets : [] };
  const selected = cards.find(({ service }) => service && service.name === selectedService.value)?.service;
  return (
    <section class="card application" aria-label="Application">
      {whyDown ? <DownBanner {...whyDown} /> : <Verdict users={outage?.users} hasLocations={locations.length > 0} />}
      <ServiceGraph {...diagram} open={openService} />
      <HostLocations {...diagram} locations={locations} />
      <div class="application-summary">
        {outage && <OutageLog {...outage} />}
        <div class="service-details" role="status">
          {selected && <ServiceDetails {...selected} />}
        </div>
        {metrics ? (
          <DowntimeCauses metrics={metrics} getShare={getShare} count={outage || selected ? 3 : 6}>
            <ReviewCaveat />
          </DowntimeCauses>
        ) : (
          !errorsByScenario.value.has(setting.scenario) && <p class="aside">Estimating the downtime…</p>
        )}
      </div>
    </section>
  );
}

export const DownBanner = ({ verdict, reasons }: DownVerdict) => (
  <p class="impact bad" role="status">
    {verdict}
    {reasons.map((reason) => (
      <span key={reason}>{renderCodeSpans(reason)}</span>
    ))}
  </p>
);

/** Says what users see or, while nothing has failed, what to do. */
function Verdict({ users, hasLocations }: { users: ApplicationOutage["users"] | undefined; hasLocations: boolean }) {
  const tone = !users ? "idle" : users.downUntil > 0 ? "bad" : users.degradedUntil > 0 ? "doubt" : "good";
  return (
    <p class={`impact ${tone}`} role="status">
      {users?.verdict ??
        `Switch off a service${hasLocations ? ", a site or a host" : ""} to see the failure spread. Select a service to see how it recovers.`}
    </p>
  );
}

const REPAIR_TIMES = [60, 600, 3600, 4 * 3600, 24 * 3600];

function OutageLog({ users, steps }: ApplicationOutage) {
  return (
    <div class="outage">
      <ol>
        {steps.map(({ at, text }, step) => (
          <li key={at}>
            <button type="button" aria-current={step === outageStep.value} onClick={() => showOutageStep(step)}>
              <b>{formatDuration(at)}</b> <span>{text}</span>
            </button>
          </li>
        ))}
      </ol>
      {users.risk && <small>{users.risk}</small>}
      <p class="row">
        <label class="row">
          Repair after
          <select value={repairSeconds.value} onChange={(event) => changeRepairTime(Number(event.currentTarget.value))}>
            {REPAIR_TIMES.map((seconds) => (
              <option key={seconds} value={seconds}>
                {formatDuration(seconds)}
              </option>
            ))}
          </select>
        </label>
        <button type="button" class="last" onClick={restoreAll}>
          Restore all
        </button>
      </p>
    </div>
  );
}

const ServiceDetails = ({ name, description: [summary, ...paragraphs] }: Service) => (
  <>
    <h2>
      {name} <small>{summary}</small>
    </h2>
    {paragraphs.map((text) => (
      <p key={text}>{text}</p>
    ))}
  </>
);

function DowntimeCauses(props: {
  metrics: DisplayedAvailabilityMetrics;
  getShare: ShareLookup;
  count: number;
  children: ComponentChildren;
}) {
  const { metrics, getShare, count, children } = props;
  const { downtimePerYear, unavailability, causes = [], assessment, scopes } = metrics;
  if (!downtimePerYear.mean) return <h2>No downtime was observed</h2>;
  const largest = causes.filter(({ seconds }) => seconds >= 0.005 * downtimePerYear.mean!).slice(0, count);
  return (
    <div class="ranking">
      <h2>
        Down {unavailability.mean! >= 1 ? "all year" : `${formatDowntime(metrics)} per year`}{" "}
        <small>{formatAvailability(1 - unavailability.mean!)} available</small>
      </h2>
      {children}
      {largest.map(({ name, kind }) => (
        <p key={kind + name}>
          <span>
            {name} {kind !== "service" && !name.includes(kind) && <small>({kind})</small>}
          </span>
          <ShareBar {...getShare(kind, name)!} />
        </p>
      ))}
      <small>
        Each share is the downtime that would be avoided if that part never failed, so shares can overlap.
        {scopes.length > 1 && ` These figures are in the ${assessment.scope} scope.`}
        {scopes.length > 1 && assessment.scope !== "production" && ` In production, expect ${scopes.at(-1)!.downtime}.`}
      </small>
    </div>
  );
}

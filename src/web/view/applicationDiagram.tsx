import type { ComponentChildren } from "preact";
import { formatDuration, formatRoughDuration } from "../../input/units/duration.js";
import type { ApplicationCard, ApplicationDiagram } from "../engine/application/applicationDiagram.js";
import type { ApplicationLayout, ApplicationLayouts } from "../engine/application/applicationLayout.js";
import type { HostLocation } from "../engine/application/infrastructure.js";
import type { OutageEffect } from "../engine/application/outageSpread.js";
import { outageStep, selectedService, toggleFailure } from "../state/applicationState.js";
import { useWidth } from "./useWidth.js";

/** Returns the share of the end-to-end downtime that a service or site causes; undefined while it is being computed. */
export type ShareLookup = (kind: string, name: string) => { share: number; seconds: number } | undefined;

interface DiagramProps {
  readonly application: ApplicationDiagram;
  /** The ids of what the user has failed. */
  readonly failed: readonly string[];
  readonly getShare: ShareLookup;
}

const formatShare = (share: number): string =>
  share > 0 && share < 0.005 ? "<1%" : `${Math.min(100, Math.round(100 * share))}%`;

/** Returns the moment of the outage that is on display, in seconds. */
const getMoment = ({ outage }: ApplicationDiagram): number => outage?.steps[outageStep.value]?.at ?? 0;

/** Describes the state of a service at a moment of the outage; undefined if it is not affected. */
function describeState({ downUntil, degradedUntil, isHit }: OutageEffect, now: number) {
  const length = Number.isFinite(downUntil) ? formatDuration(downUntil) : "good";
  if (now < downUntil) return { tone: "bad", text: `✕ down for ${length}` };
  if (now < degradedUntil) return { tone: "doubt", text: "! degraded" };
  if (downUntil > 0) return { tone: "busy", text: `✓ back after ${length}` };
  return isHit ? { tone: "good", text: "✓ stays up" } : undefined;
}

/** Text is not scaled beyond these factors. A diagram that is still too wide scrolls, or on a phone becomes a column. */
const SCALE = { min: 0.78, max: 1.4 };
const PREFERRED_HEIGHT = 380;
const PHONE_WIDTH = 560;
const MARGIN = 24;

function chooseLayout({ wide, narrow }: ApplicationLayouts, room: number): ApplicationLayout {
  const fitting = wide.filter(({ width }) => room / width >= SCALE.min);
  if (fitting.length === 0 && room < PHONE_WIDTH) return narrow;
  const measureFit = ({ width, height }: ApplicationLayout) => Math.min(room / width, PREFERRED_HEIGHT / height);
  return (fitting.length > 0 ? fitting : wide).reduce((a, b) => (measureFit(b) > measureFit(a) ? b : a));
}

/** Draws the services and their dependencies. A failure reaches each service a moment after what it depends on. */
export function ServiceGraph(props: DiagramProps & { open(service: ApplicationCard["service"] & {}): void }) {
  const { application, failed, getShare, open } = props;
  const { box, width: room } = useWidth();
  const { width, height, boxes, edges } = chooseLayout(application.layouts, room - MARGIN);
  const scale = Math.max(
    SCALE.min,
    Math.min(SCALE.max, (room - MARGIN) / width, Math.max(1, PREFERRED_HEIGHT / height)),
  );
  const toSize = (pixels: number): string => `${(pixels * scale) / 16}rem`;
  const now = getMoment(application);
  const effects = application.outage?.effects ?? application.permanentEffects;
  const states = effects.map((effect) => describeState(effect, now));
  const getDelay = (card: number, more = 0) => ({
    "--hops": now === 0 && effects[card] ? effects[card].hops + more : 0,
  });
  return (
    <div ref={box} class="stage graph">
      <div style={{ width: toSize(width), height: toSize(height), fontSize: toSize(13) }}>
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
          {edges.map(({ line, arrow, style, to }) => (
            <g key={line} class={states[to]?.tone === "bad" ? "bad" : ""} style={getDelay(to, 0.5)}>
              <path class={style} d={line} />
              <path d={arrow} />
            </g>
          ))}
        </svg>
        {application.cards.map(({ title, label, service }, card) => {
          const position = Object.fromEntries(Object.entries(boxes[card]).map(([side, at]) => [side, toSize(at)]));
          const state = states[card];
          const impact = service && service.kind !== "group" ? getShare("service", service.name) : undefined;
          const classes = [service ? `service ${service.kind}` : "pill", state?.tone ?? ""];
          return (
            <div key={service?.id ?? card} class={classes.join(" ")} style={{ ...position, ...getDelay(card) }}>
              {service ? (
                <>
                  <button
                    type="button"
                    class="open"
                    title={title}
                    aria-current={selectedService.value === service.name}
                    onClick={() => open(service)}
                  >
                    <b>{title}</b>
                    <span>{state?.text ?? label}</span>
                    {impact && <ShareBar {...impact} />}
                    {state && service.kind === "group" && <span>{label}</span>}
                  </button>
                  <FailButton id={service.id} name={service.name} failed={failed} />
                </>
              ) : (
                <>
                  <b>{title}</b>
                  <span>{label}</span>
                </>
              )}
            </div>
          );
        })}
      </div>
    </div>
  );
}

export const ShareBar = ({ share, seconds }: { share: number; seconds: number }) => (
  <small class="share" style={{ "--share": `${Math.min(100, 100 * share)}%` }}>
    {formatShare(share)}
    {share >= 0.005 ? ` · ${formatRoughDuration(seconds)}/year` : " of downtime"}
  </small>
);

const POWER_ICON = (
  <svg viewBox="0 0 16 16" aria-hidden="true">
    <path d="M8 2v6M4.8 4.2a5 5 0 1 0 6.4 0" />
  </svg>
);

function FailButton(props: {
  id: string;
  name: string;
  failed: readonly string[];
  children?: ComponentChildren;
  /** What the button shows after the name. Voice control needs all its visible text in the label. */
  detail?: string;
  isLost?: boolean;
}) {
  const { id, name, failed, children, detail, isLost } = props;
  const isFailed = failed.includes(id);
  return (
    <button
      type="button"
      class={isLost ? "fail bad" : "fail"}
      title={`${isFailed ? "Restore" : "Fail"} ${name}`}
      aria-label={detail ? `Fail ${name} ${detail}` : `Fail ${name}`}
      aria-pressed={isFailed}
      onClick={() => toggleFailure(id)}
    >
      {POWER_ICON}
      {children}
    </button>
  );
}

/** The hosts of a location that are listed. The rest are counted. */
const MAX_HOSTS = 12;
/** The services on a host that are listed. The rest are counted. */
const MAX_SERVICES = 6;

const formatList = (names: readonly string[]): string =>
  names.slice(0, MAX_SERVICES).join(", ") +
  (names.length > MAX_SERVICES ? ` and ${names.length - MAX_SERVICES} more` : "");

/** Draws sites within one another, with their hosts and the services that run there. */
export function HostLocations(props: DiagramProps & { locations: readonly HostLocation[] }) {
  const { application, failed, getShare, locations } = props;
  const { outage } = application;
  const isLost = (id = ""): boolean => !!outage && getMoment(application) < outage.seconds && outage.lost.includes(id);
  if (locations.length === 0) return null;
  return (
    <div class="locations">
      {locations.map(({ id, name, kind, hosts, services, inside }) => {
        const impact = getShare(id ? kind : "pool", name);
        return (
          <div key={id ?? name} class={isLost(id) ? "location bad" : "location"}>
            <p class="row">
              {id ? (
                <FailButton id={id} name={name} failed={failed}>
                  <b>{name}</b>
                </FailButton>
              ) : (
                <b>{name}</b>
              )}
              {impact && <small class="last">{formatShare(impact.share)} of downtime</small>}
            </p>
            {hosts.length > 0 && (
              <div class="hosts">
                {hosts.slice(0, MAX_HOSTS).map((host) => (
                  <FailButton
                    key={host.id}
                    id={host.id}
                    name={host.name}
                    detail={formatList(host.services)}
                    failed={failed}
                    isLost={isLost(host.id)}
                  >
                    <span>
                      {host.name} <small>{formatList(host.services)}</small>
                    </span>
                  </FailButton>
                ))}
                {hosts.length > MAX_HOSTS && <small>and {hosts.length - MAX_HOSTS} more</small>}
              </div>
            )}
            {services.length > 0 && <small>Runs {formatList(services)}</small>}
            <HostLocations {...props} locations={inside} />
          </div>
        );
      })}
    </div>
  );
}

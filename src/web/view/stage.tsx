import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { counted } from "../../input/format/said.js";
import { spanAt } from "../axis.js";
import type { Actor } from "../engine/cast.js";
import type { Play } from "../engine/play.js";
import { notice } from "../state/changes.js";
import { axis, moment } from "../state/player.js";
import { felt, LOOKS } from "./looks.js";
import { seated, TO_NETWORK } from "./seats.js";
import { CUT, DISK, hit, way } from "./strikes.js";

/**
 * Draws the cluster at the current playback time. All animation derives from that time, so it pauses with the playback.
 */
export function Stage({ play }: { play: Play }) {
  const { box, width } = useWidth();
  const { seats, frames, network, height } = seated(play.actors, width);
  const now = moment.value;
  const beat = axis.value.placeOf(now) % 1;
  const clients = felt(spanAt(play.result.requests, now));
  const isSplit = play.result.lanes.some(({ spans }) => spanAt(spans, now).state === "two at once");
  const middle = width / 2;
  return (
    <div ref={box} class={isSplit ? "stage split" : "stage"}>
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing with buttons in it. */}
      <svg viewBox={`0 0 ${width} ${height}`} role="group" aria-label="The cluster">
        {frames.map(({ place, ...frame }) => (
          <rect key={`${frame.x} ${frame.y}`} class="place" rx="12" {...frame} />
        ))}
        <path class="wire" d={network} />
        {seats.map(({ actor, x, y }) => {
          const tone = requestsTo(actor, now);
          const from = y === seats[0].y ? `M${middle} 46C${middle} 76 ${x} 56 ${x} 90` : `M${x} ${y - 56}`;
          return (
            tone && (
              <path
                key={actor.name}
                class={`requests ${tone}`}
                d={`${from}V${y - 32}`}
                stroke-dashoffset={-48 * beat}
              />
            )
          );
        })}
        <g class={`clients ${isSplit ? "alarm" : clients.tone}`} transform={`translate(${middle} 28)`}>
          <rect x={isSplit ? -150 : -100} y="-17" width={isSplit ? 300 : 200} height="34" rx="17" />
          <text>{isSplit ? "!! Split brain: two writers" : `clients ${clients.text}`}</text>
        </g>
        {frames.map(({ place, x, y, width }) => (
          <Target key={`${x} ${y}`} label={`${way.value.verb} ${place.name}`} act={() => hit(place.target)}>
            <rect class="touch" x={x} y={y} width={width} height="26" rx="12" />
            <text class="heading" x={x + 10} y={y + 14}>
              {shortened(place.name, (width - 20) / 7.5)}
            </text>
          </Target>
        ))}
        {seats.map(({ actor, x, y }) => (
          <g key={actor.name} transform={`translate(${x} ${y})`}>
            <Server actor={actor} now={now} timeout={play.timeout} />
            {seats.length > 1 && <Link actor={actor} now={now} beat={beat} />}
          </g>
        ))}
      </svg>
      <Facts play={play} now={now} />
    </div>
  );
}

/** Measures an element's width in sixteenths of its font size, so that the drawing scales with the surrounding text. */
function useWidth() {
  const box = useRef<HTMLDivElement>(null);
  const width = useSignal(800);
  useLayoutEffect(() => {
    const measure = () => {
      width.value = (16 * box.current!.clientWidth) / Number.parseFloat(getComputedStyle(box.current!).fontSize) || 800;
    };
    measure();
    addEventListener("resize", measure);
    return () => removeEventListener("resize", measure);
  }, []);
  return { box, width: width.value };
}

const shortened = (name: string, letters: number): string =>
  name.length > letters ? `${name.slice(0, letters - 1)}…` : name;

const hitAt = ({ hits }: Actor, kind: string, now: number) =>
  hits.find((one) => one.kind === kind && one.from <= now && now < one.to);

const isDown = (actor: Actor, now: number): boolean => /^(failed|restarts)/.test(spanAt(actor.spans, now).state);

/**
 * Returns the CSS class of the requests flowing to a node, if any. They keep flowing to a failed node until the failure
 * is detected.
 */
function requestsTo({ spans }: Actor, now: number): string | undefined {
  const span = spanAt(spans, now);
  if (span.state === "serves") return "good";
  const isMissed = span.state === "failed, unseen" && spans[spans.indexOf(span) - 1]?.state === "serves";
  return isMissed || span.state === "one of two writers" ? "bad" : undefined;
}

/**
 * Returns the fraction of the ring around a node to draw. It empties as a timeout runs out, and fills during a
 * failover.
 */
function arcOf(actor: Actor, now: number, timeout: number): number {
  const { state, from, to } = spanAt(actor.spans, now);
  const done = (now - from) / (to - from);
  if (LOOKS[state][0] === "busy") return done;
  if (state === "to be fenced") return 1 - done;
  if (state === "failed, unseen")
    return isDown(actor, to) ? 1 - done : 1 - (now - from) / Math.max(timeout, 1.1 * (to - from));
  const cut = hitAt(actor, CUT.kind, now);
  return cut?.found && now < cut.found ? (cut.found - now) / (cut.found - cut.from) : 0;
}

function Server({ actor, now, timeout }: { actor: Actor; now: number; timeout: number }) {
  const { name, spans, votes } = actor;
  const { state } = spanAt(spans, now);
  const [tone, sign] = LOOKS[state];
  const arc = arcOf(actor, now, timeout);
  const down = isDown(actor, now);
  const hasDisk = !(down && hitAt(actor, DISK.kind, now));
  const strike = (how = way.value) => {
    if (down && how.kind !== CUT.kind)
      notice.value = `${name} is down already. Strike another, or go to another moment.`;
    else hit(name, how);
  };
  return (
    <>
      <Target label={`${way.value.verb} ${name}: ${state}`} act={strike}>
        <g class={`server ${tone}`}>
          <circle class="touch" r="41" />
          <circle class="body" r="29" />
          {arc > 0 && (
            <circle class="arc" r="36" pathLength="1" stroke-dasharray={`${arc} 1`} transform="rotate(-90)" />
          )}
          <text class="sign">{sign}</text>
          <text class="name" y="50">
            {name}
          </text>
          <text class="state" y="66">
            {state}
          </text>
        </g>
      </Target>
      {votes > 0 && (
        <g class={down ? "vote idle" : "vote busy"} transform="translate(-36 29)">
          <title>{counted(down ? 0 : votes, "vote")}</title>
          <rect x="-8" y="-8" width="16" height="16" rx="3" />
          <text>{down ? 0 : votes}</text>
        </g>
      )}
      <Target label={`${DISK.verb} ${name}`} act={() => strike(DISK)}>
        <g class={hasDisk ? "disk idle" : "disk bad"} transform="translate(37 29)">
          <circle class="touch" r="14" />
          <path d="M-7-5v10a7 3 0 0 0 14 0v-10a7 3 0 0 0-14 0a7 3 0 0 0 14 0" />
          {!hasDisk && <path d="M-10 10 10-10" />}
        </g>
      </Target>
    </>
  );
}

/** Draws a node's network link, with its heartbeat moving along it. */
function Link({ actor, now, beat }: { actor: Actor; now: number; beat: number }) {
  const top = TO_NETWORK - 27;
  const isCut = hitAt(actor, CUT.kind, now) !== undefined;
  const beats = !isCut && (!isDown(actor, now) || hitAt(actor, DISK.kind, now) !== undefined);
  return (
    <Target label={`cut the link of ${actor.name}`} act={() => hit(actor.name, CUT)}>
      <rect class="touch" x="-18" y={top} width="36" height="32" rx="8" />
      <path class="wire" d={isCut ? `M0 ${top}v4m0 19v4` : `M0 ${top}v27`} />
      {isCut && <path class="cut" d={`M-6 ${top + 7}l12 12m0-12l-12 12`} />}
      {beats && (
        <path
          class="heart"
          transform={`translate(0 ${top + 5 + 22 * beat})`}
          d="M0 5-5 0a3 3 0 0 1 5-3.5 3 3 0 0 1 5 3.5z"
        />
      )}
    </Target>
  );
}

/** Wraps a part of the drawing in which a fault can be injected, by mouse or keyboard. */
function Target({ label, act, children }: { label: string; act(): void; children: ComponentChildren }) {
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    act();
  };
  return (
    // biome-ignore lint/a11y: SVG has no button, and spells tabindex in lowercase.
    <g class="target" role="button" tabindex={0} onClick={() => act()} onKeyDown={onKeyDown}>
      <title>{label}</title>
      {children}
    </g>
  );
}

/** Shows the state of the cluster as a whole: network, quorum, fencing and data. */
function Facts({ play: { result, actors, witness, fencing, data }, now }: { play: Play; now: number }) {
  const [network, quorum] = ["network", "quorum"].map((name) => {
    const lane = result.lanes.find((one) => one.name === name);
    return lane && spanAt(lane.spans, now).state;
  });
  const fenced = actors.filter(({ spans }) => spanAt(spans, now).state === "to be fenced").map(({ name }) => name);
  const { nodes } = result.experiment;
  return (
    <ul class="facts">
      {network === "divided" && <li class="doubt">network divided</li>}
      <li class={quorum === "lost" ? "bad" : "idle"}>
        {quorum ? `quorum ${quorum}` : "no quorum asked"}
        {witness && ", a witness votes too"}
      </li>
      {fenced.length > 0 ? (
        <li class="doubt">↯ fencing {fenced.join(", ")}</li>
      ) : (
        <li class="idle">{fencing ? "fence ready" : "no fence"}</li>
      )}
      <li class="idle">{data}</li>
      {nodes > actors.length && (
        <li class="idle">
          {actors.length} of {nodes} nodes drawn
        </li>
      )}
    </ul>
  );
}

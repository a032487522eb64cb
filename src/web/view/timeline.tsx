import { roughDuration } from "../../input/units/duration.js";
import type { ExperimentResult } from "../../results/drill.js";
import type { Play } from "../engine/play.js";
import { set, swapFutures } from "../state/changes.js";
import { axis, before, goTo, isPlaying, moment, playOrPause, speed, stepBack, stepForward } from "../state/player.js";
import { clock } from "../words.js";
import { felt, LOOKS } from "./looks.js";

interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly tone: string;
  readonly text: string;
}

const MOST_LANES = 12;

export function Timeline({ play }: { play: Play }) {
  const other = before.value;
  const lanes = play.result.lanes.filter(
    ({ name, spans }) => name.startsWith("node") || (name !== "writers" && spans.length > 1),
  );
  const jumps = axis.value
    .jumps()
    .map(({ from, to }) => ({ from, to, tone: "jump", text: `» ${roughDuration(to - from)}` }));
  return (
    <>
      <Transport />
      <div class="lanes">
        {lanes.slice(0, MOST_LANES).map(({ name, spans }) => (
          <Lane
            key={name}
            name={name.replace(" to node-", "…")}
            stretches={spans.map((span) => ({
              ...span,
              tone: LOOKS[span.state][0],
              text: `${LOOKS[span.state][1]} ${span.state}`,
            }))}
          />
        ))}
        <Lane name="clients" stretches={feltIn(play.result)} />
        {other && <Lane name="… before" stretches={feltIn(other.result)} />}
        <Lane name="" stretches={jumps} />
        <Cursor />
      </div>
      <div class="outcome" role="status">
        <p class="row">
          <b>{play.outcome.text}</b>
          <NextStep play={play} />
        </p>
        {other && (
          <p class="row aside">
            Before the change: {other.outcome.text}
            <button type="button" class="small" onClick={swapFutures}>
              Go to that future
            </button>
          </p>
        )}
      </div>
    </>
  );
}

function NextStep({ play: { outcome, faults, divisible, guarded, controls } }: { play: Play }) {
  if (outcome.kind === "split brain" && guarded)
    return <span>Both sides write until the cut is noticed; in a quorum architecture they cannot.</span>;
  if (outcome.kind === "split brain" && divisible)
    return (
      <button type="button" class="main" onClick={() => set("guard", "on")}>
        Prevent it: add quorum and fencing
      </button>
    );
  if (faults.at(-1)?.fault.kind !== "freeze") return null;
  if (outcome.kind === "failover") return <span>It was only frozen. Which time-out would have waited for it?</span>;
  if (!controls.some(({ name, value }) => name === "stalls" && value === "never")) return null;
  return (
    <button type="button" onClick={() => set("stalls", "every 7d")}>
      And if it freezes every week?
    </button>
  );
}

/**
 * Lists the segments of what clients experience, overlaid with the periods of split brain, which they do not notice.
 */
function feltIn({ requests, lanes }: ExperimentResult): Stretch[] {
  const changes = requests
    .map((span) => ({ from: span.from, ...felt(span) }))
    .filter(({ text }, i, all) => text !== all[i - 1]?.text);
  const splits = lanes.flatMap(({ spans }) => spans).filter(({ state }) => state === "two at once");
  return [
    ...changes.map((one, i) => ({ ...one, to: changes[i + 1]?.from ?? Number.POSITIVE_INFINITY })),
    ...splits.map((span) => ({ ...span, tone: "alarm", text: "!! split brain" })),
  ];
}

function Lane({ name, stretches }: { name: string; stretches: readonly Stretch[] }) {
  const percent = (time: number) => (100 * axis.value.placeOf(time)) / axis.value.length;
  return (
    <div class="lane" aria-hidden="true">
      <span>{name}</span>
      <div>
        {stretches.map(({ from, to, tone, text }) => (
          <span
            key={`${from} ${tone}`}
            class={tone}
            style={{ left: `${percent(from)}%`, right: `${100 - percent(to)}%` }}
          >
            {text}
          </span>
        ))}
      </div>
    </div>
  );
}

const KEYS: Readonly<Record<string, () => void>> = { ArrowLeft: stepBack, ArrowRight: stepForward, " ": playOrPause };

/** Draws the playback cursor, a slider that lies over the lanes. */
function Cursor() {
  const place = axis.value.placeOf(moment.value) / axis.value.length;
  const onKeyDown = (event: KeyboardEvent) => {
    if (!KEYS[event.key] || event.altKey) return;
    event.preventDefault();
    KEYS[event.key]();
  };
  return (
    <div class="cursor">
      <input
        type="range"
        aria-label="Moment"
        aria-valuetext={clock(moment.value)}
        min="0"
        max="1"
        step="0.002"
        value={place}
        onKeyDown={onKeyDown}
        onInput={(event) => goTo(axis.value.momentAt(event.currentTarget.valueAsNumber * axis.value.length))}
      />
      <i style={{ left: `${100 * place}%` }} />
    </div>
  );
}

function Transport() {
  const jump = axis.value.jumps().find(({ from, to }) => from < moment.value && moment.value < to);
  const faster = (factor: number) => () => {
    speed.value = Math.max(1 / 4, Math.min(16, speed.value * factor));
  };
  return (
    <div class="row transport">
      <Key name="Step back" act={stepBack} icon="M3 3h2v10H3zM13 3v10L6 8z" />
      <Key
        name={isPlaying.value ? "Pause" : "Play"}
        act={playOrPause}
        icon={isPlaying.value ? "M4 3h3v10H4zM9 3h3v10H9z" : "M4 2v12l10-6z"}
      />
      <Key name="Step forward" act={stepForward} icon="M11 3h2v10h-2zM3 3v10l7-5z" />
      <b class="clock">{clock(moment.value)}</b>
      <span class="aside jumping">
        {jump && `» time jumps ${roughDuration(jump.to - jump.from)} to the next event`}
      </span>
      <span class="row last">
        <Key name="Slower" act={faster(1 / 2)} icon="M3 7h10v2H3z" />
        {speed.value}×
        <Key name="Faster" act={faster(2)} icon="M3 7h10v2H3zM7 3h2v10H7z" />
      </span>
    </div>
  );
}

const Key = ({ name, act, icon }: { name: string; act(): void; icon: string }) => (
  <button type="button" class="key" aria-label={name} title={name} onClick={act}>
    <svg viewBox="0 0 16 16" aria-hidden="true">
      <path d={icon} />
    </svg>
  </button>
);

import { useSignal } from "@preact/signals";
import type { DisplayedEvent, ExperimentPlayback } from "../engine/experimentPlayback.js";
import { formatPlaybackTime } from "../formatTimeAndMetricChanges.js";
import { isPlaying, playbackTime, seekPlayback } from "../state/playbackState.js";

const EventText = ({ label, subject, detail }: DisplayedEvent) => (
  <span>
    <small>{label}</small> <b>{subject}</b> {detail}
  </span>
);

/** Shows the most recent events. Screen readers announce them when stepping, but not during playback. */
export function LatestEventsCaption({ play: { result, events, whyDown } }: { play: ExperimentPlayback }) {
  const past = events.filter(({ at, what }) => at <= playbackTime.value && what !== "heartbeat");
  const latest = past.filter(({ at }) => at === past.at(-1)!.at).slice(-3);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: long text is scrolled with the keyboard.
    <p tabIndex={0} class="sentence" aria-live={isPlaying.value ? "off" : "polite"}>
      {latest.length === 0 && !whyDown && <span>The cluster is healthy ({result.experiment.understood}).</span>}
      {latest.map((event, i) => (
        <EventText key={i} {...event} />
      ))}
    </p>
  );
}

export function PlaybackEventLogPanel({ play: { events, notes } }: { play: ExperimentPlayback }) {
  const isOpen = useSignal(false);
  return (
    <>
      {notes.map((note) => (
        <p key={note} class="aside">
          {note}
        </p>
      ))}
      <details onToggle={(toggle) => (isOpen.value = toggle.currentTarget.open)}>
        <summary>Event log</summary>
        <ol class="story">
          {isOpen.value &&
            events.map((event, i) => (
              <li key={i}>
                <button type="button" onClick={() => seekPlayback(event.at)}>
                  {formatPlaybackTime(event.at)}
                </button>
                <EventText {...event} />
              </li>
            ))}
        </ol>
      </details>
    </>
  );
}

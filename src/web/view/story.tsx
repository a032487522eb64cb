import { useSignal } from "@preact/signals";
import type { Happening } from "../../results/drill.js";
import type { Play } from "../engine/play.js";
import { goTo, isPlaying, moment } from "../state/player.js";
import { clock } from "../words.js";

const Told = ({ what, subject, detail }: Happening) => (
  <span>
    <small>{what}</small> <b>{subject}:</b> {detail}
  </span>
);

/** Shows the most recent events. Screen readers announce them when stepping, but not during playback. */
export function Sentence({ play: { result } }: { play: Play }) {
  const past = result.timeline.filter(({ at, what }) => at <= moment.value && what !== "heartbeat");
  const latest = past.filter(({ at }) => at === past.at(-1)!.at).slice(-3);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: long text is scrolled with the keyboard.
    <p tabIndex={0} class="sentence" aria-live={isPlaying.value ? "off" : "polite"}>
      {latest.length === 0 && <span>All is well: {result.experiment.understood}.</span>}
      {latest.map((one, i) => (
        <Told key={i} {...one} />
      ))}
    </p>
  );
}

export function Story({ play: { result, notes } }: { play: Play }) {
  const isOpen = useSignal(false);
  return (
    <>
      {notes.map((note) => (
        <p key={note} class="aside">
          {note}
        </p>
      ))}
      <details onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
        <summary>The whole story</summary>
        <ol class="story">
          {isOpen.value &&
            result.timeline.map((one, i) => (
              <li key={i}>
                <button type="button" onClick={() => goTo(one.at)}>
                  {clock(one.at)}
                </button>
                <Told {...one} />
              </li>
            ))}
        </ol>
      </details>
    </>
  );
}

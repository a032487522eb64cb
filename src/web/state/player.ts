import { batch, computed, effect, signal } from "@preact/signals";
import { Axis } from "../axis.js";
import type { Play } from "../engine/play.js";

/** The playback on display. `previousPlayback` is the one from before the last change. */
export const shown = signal<Play>();
export const before = signal<Play>();

export const axis = computed(() => new Axis([shown.value, before.value].map((one) => one?.result.timeline ?? [])));
export const moment = signal(0);
export const isPlaying = signal(false);
export const speed = signal(1);

export function goTo(time: number): void {
  batch(() => {
    isPlaying.value = false;
    moment.value = Math.max(0, Math.min(time, axis.value.end));
  });
}

/** Starts playing from `time`. If the user prefers reduced motion, it pauses at the next fault instead. */
export function playFrom(time: number): void {
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  goTo(isStill ? (shown.value?.result.faults.find(({ at }) => at >= time)?.at ?? time) : time);
  isPlaying.value = !isStill;
}

export function playOrPause(): void {
  if (moment.value >= axis.value.end) moment.value = 0;
  isPlaying.value = !isPlaying.value;
}

const events = computed(() => new Axis([shown.value!.result.timeline]).moments);
export const stepForward = (): void => goTo(events.value.find((at) => at > moment.value) ?? axis.value.end);
export const stepBack = (): void => goTo(events.value.findLast((at) => at < moment.value) ?? 0);

/** Limits the time step, so that a page that was hidden resumes where it was. */
const LONGEST_FRAME = 0.25;

effect(() => {
  if (!isPlaying.value) return;
  let last: number | undefined;
  let frame = requestAnimationFrame(function advance(now) {
    const passed = Math.min(LONGEST_FRAME, (now - (last ?? now)) / 1000);
    last = now;
    frame = requestAnimationFrame(advance);
    if (passed > 0) moment.value = axis.value.momentAt(axis.value.placeOf(moment.value) + passed * speed.value);
    if (moment.value >= axis.value.end) isPlaying.value = false;
  });
  return () => cancelAnimationFrame(frame);
});

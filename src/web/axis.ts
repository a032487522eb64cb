import type { ExperimentResult } from "../results/drill.js";

/** Seconds on the screen from one event to the next: at least, at most, and before the first. */
const SHORTEST = 0.4;
const LONGEST = 2.5;
const OPENING = 0.7;
/** Seconds shown after the last event. */
const AFTERMATH = 2;

/** Time as it is played and drawn: seconds take about seconds, and a long wait takes no longer than a short one. */
export class Axis {
  /** The moments at which something happens, between start and end; and for each the seconds of playing until it. */
  readonly moments: readonly number[];
  private readonly places: number[] = [0];
  readonly end: number;
  readonly length: number;

  constructor(stories: readonly ExperimentResult["timeline"][]) {
    const events = stories.flat().flatMap(({ at, what }) => (what === "heartbeat" ? [] : [at]));
    const moments = [...new Set([0, ...events])].sort((a, b) => a - b);
    this.end = moments.at(-1)! + AFTERMATH;
    this.moments = [...moments, this.end];
    for (const [i, from] of moments.entries()) {
      const shown = Math.min(i === 0 ? OPENING : LONGEST, Math.max(SHORTEST, this.moments[i + 1] - from));
      this.places.push(this.places[i] + shown);
    }
    this.length = this.places.at(-1)!;
  }

  placeOf(moment: number): number {
    return carried(moment, this.moments, this.places);
  }

  momentAt(place: number): number {
    return carried(place, this.places, this.moments);
  }

  /** The stretches over which time jumps. */
  jumps(): { from: number; to: number }[] {
    return this.moments
      .slice(1)
      .map((to, i) => ({ from: this.moments[i], to }))
      .filter(({ from, to }) => to - from > 4 * LONGEST);
  }
}

/** From one rising scale to another, straight between their marks and no further than their ends. */
function carried(value: number, from: readonly number[], to: readonly number[]): number {
  const i = from.findLastIndex((mark) => mark <= value);
  if (i < 0 || i === from.length - 1) return to[Math.max(0, i)];
  return to[i] + ((value - from[i]) / (from[i + 1] - from[i])) * (to[i + 1] - to[i]);
}

/** The span that a moment lies in; the last one goes on. */
export const spanAt = <Span extends { readonly from: number }>(spans: readonly Span[], moment: number): Span =>
  spans.findLast(({ from }) => from <= moment) ?? spans[0];

import type { TimeSpan } from "./historyTypes.js";

/** Appends a span to a list in time order, extending the last one if they touch. */
export function appendOrExtendTimeSpan<One extends TimeSpan>(spans: One[], span: One): void {
  const last = spans.at(-1);
  if (last && span.from <= last.to) spans[spans.length - 1] = { ...last, to: Math.max(last.to, span.to) };
  else spans.push(span);
}

/** Removes from `spans` the time that `holes` cover. Each list must be in time order and free of overlaps. */
export function subtractTimeSpans<One extends TimeSpan>(spans: readonly One[], holes: readonly TimeSpan[]): One[] {
  const rest: One[] = [];
  let first = 0;
  for (const span of spans) {
    while (first < holes.length && holes[first]!.to <= span.from) first++;
    let from = span.from;
    for (let i = first; i < holes.length && holes[i]!.from < span.to; i++) {
      if (holes[i]!.from > from) rest.push({ ...span, from, to: holes[i]!.from });
      from = holes[i]!.to;
    }
    if (from < span.to) rest.push({ ...span, from });
  }
  return rest;
}

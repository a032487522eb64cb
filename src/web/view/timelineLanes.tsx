import { type ComponentChildren, Fragment } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { ChaosExperimentResult } from "../../results/drillResult.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { findTimelineSpanAt } from "../playbackTimeScale.js";
import { playbackTimeScale } from "../state/playbackState.js";
import { chooseTimeAxisLabels } from "../timeAxisLabels.js";
import { describeClientImpact, TIMELINE_STATE_STYLES } from "./timelineStateStyles.js";

interface Segment {
  readonly from: number;
  readonly to: number;
  readonly tone: string;
  readonly sign: string;
  readonly text: string;
}

const MAX_LANES = 12;

/**
 * Draws a lane for each node and for the requests, above a time axis. A label that does not fit in its segment is shown
 * in a legend instead. `other` is the playback from before the last change, and `children` lie over the lanes.
 */
export function TimelineLanes({
  play,
  other,
  children,
}: {
  play: ExperimentPlayback;
  other: ExperimentPlayback | undefined;
  children: ComponentChildren;
}) {
  const all = play.lanes;
  const lanes = [
    ...all.slice(0, MAX_LANES).map(({ name, spans }) => ({
      name: name.replace(" to node-", "–"),
      segments: spans.map((span): Segment => {
        const [tone, sign] = TIMELINE_STATE_STYLES[span.state];
        return { ...span, tone, sign, text: play.stateLabels[span.state] };
      }),
    })),
    { name: "requests", segments: listClientSegments(play.result) },
    ...(other ? [{ name: "(before)", segments: listClientSegments(other.result) }] : []),
  ];
  const root = useRef<HTMLDivElement>(null);
  const [{ widthEm, unlabeled }, setLayout] = useState({ widthEm: 0, unlabeled: [] as string[] });
  useLayoutEffect(() => {
    const element = root.current!;
    const measure = () => setLayout(measureLanes(element));
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    measure();
    observer.observe(element);
    return () => observer.disconnect();
  }, [play, other]);
  const segments = lanes.flatMap((lane) => lane.segments);
  const scale = playbackTimeScale.value;
  const keyMoments = [...listClientSegments(play.result), ...segments].map(({ from }) => from);
  const jumps = scale.jumps();
  return (
    <>
      <div class="lanes" ref={root}>
        {lanes.map((lane) => (
          <Lane key={lane.name} {...lane} />
        ))}
        <div class="axis" aria-hidden="true">
          <span>time</span>
          <div>
            {jumps.map((jump) => (
              <i key={jump.from} style={toInsets(jump)} />
            ))}
            {chooseTimeAxisLabels(scale, keyMoments, widthEm).map(({ text, at, left }) => (
              <Fragment key={left}>
                {at !== undefined && <b style={{ left: `${100 * at}%` }} />}
                <span style={{ left: `${100 * left}%` }}>{text}</span>
              </Fragment>
            ))}
          </div>
        </div>
        {children}
      </div>
      <p class="row legend" aria-hidden="true">
        {unlabeled.map((label) => {
          const segment = segments.find(({ text }) => text === label);
          return (
            segment && (
              <span key={label} class={segment.tone}>
                {segment.sign} {label}
              </span>
            )
          );
        })}
        <small>
          {all.length > MAX_LANES && `${formatCountWithNoun(all.length - MAX_LANES, "more row")} not shown. `}
          Time is not to scale.{jumps.length > 0 && " Long waits are dotted."}
        </small>
      </p>
    </>
  );
}

/** Measures the width of the time axis, and finds the labels that fit in none of their segments. */
function measureLanes(root: HTMLElement): { widthEm: number; unlabeled: string[] } {
  const labels = [...root.querySelectorAll<HTMLElement>(".lane div span span:last-child")];
  const shown = new Set(labels.filter(({ offsetTop }) => offsetTop === 0).map(({ textContent }) => textContent));
  return {
    widthEm: root.querySelector(".axis div")!.clientWidth / Number.parseFloat(getComputedStyle(root).fontSize),
    unlabeled: [...new Set(labels.map(({ textContent }) => textContent))].filter((text) => !shown.has(text)),
  };
}

/** Lists the segments of what clients experience. A split brain, which they do not notice, takes precedence. */
function listClientSegments({ requests, lanes }: ChaosExperimentResult): Segment[] {
  const writers = lanes.find(({ name }) => name === "writers")?.spans ?? [];
  const describeAt = (moment: number) =>
    findTimelineSpanAt(writers, moment)?.state === "two at once"
      ? { tone: "alarm", sign: "!!", text: "split brain" }
      : describeClientImpact(findTimelineSpanAt(requests, moment));
  const changes = [...requests, ...writers]
    .map(({ from }) => ({ from, ...describeAt(from) }))
    .sort((a, b) => a.from - b.from)
    .filter(({ text }, i, all) => text !== all[i - 1]?.text);
  return changes.map((change, i) => ({ ...change, to: changes[i + 1]?.from ?? Number.POSITIVE_INFINITY }));
}

function toInsets({ from, to }: Pick<Segment, "from" | "to">): { left: string; right: string } {
  const scale = playbackTimeScale.value;
  const percent = (time: number) => (100 * scale.toPosition(time)) / scale.length;
  return { left: `${percent(from)}%`, right: `${100 - percent(to)}%` };
}

const Lane = ({ name, segments }: { name: string; segments: readonly Segment[] }) => (
  <div class="lane" aria-hidden="true">
    <span>{name}</span>
    <div>
      {segments.map((segment) => (
        <span key={`${segment.from} ${segment.tone}`} class={segment.tone} style={toInsets(segment)}>
          <span>{segment.sign}</span>
          <span>{segment.text}</span>
        </span>
      ))}
    </div>
  </div>
);

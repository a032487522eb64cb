import { signal, useSignal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { FailedCluster, SharedFault } from "../../engine/jobs/failClusters.js";
import { formatPlaybackTime } from "../../formatTimeAndMetricChanges.js";
import { PlaybackTimeScale } from "../../playbackTimeScale.js";
import { failedClusters, sharedFault, shownComparison } from "../../state/compareState.js";
import { openInSimulate } from "../../state/scenarioAndFaultActions.js";
import { ClusterDiagramAt } from "../clusterDiagramView.js";
import { InputProblems, LiveCard } from "../parts/answerParts.js";

/** Counts the presses of a fault's button, each of which plays it from the start. */
export const faultPlayCount = signal(0);

const TITLES: Readonly<Record<SharedFault, string>> = { server: "A server fails", site: "The site is lost" };

/** Plays one fault in all compared designs, on one clock. */
export function SideBySide({ fault }: { fault: SharedFault }) {
  const isBusy = failedClusters.isBusy.value || shownComparison.isBusy.value;
  // The last result is of other designs, or of the other fault.
  const clusters = isBusy ? undefined : failedClusters.result.value;
  const heading = useRef<HTMLDivElement>(null);
  useEffect(() => heading.current!.scrollIntoView({ block: "nearest" }), [faultPlayCount.value]);
  return (
    <LiveCard label="Side by side" class="side-by-side" isBusy={isBusy}>
      <div ref={heading} class="row">
        <h2>{TITLES[fault]}</h2>
        <span class="aside">
          The median of nine trials of each design. The table has the time that 90% stay within.
        </span>
        <button type="button" class="small last" onClick={() => (sharedFault.value = undefined)}>
          Hide
        </button>
      </div>
      <InputProblems problems={failedClusters.problems.value} fields={[]} />
      {clusters && <Playback clusters={clusters} />}
    </LiveCard>
  );
}

function Playback({ clusters }: { clusters: readonly FailedCluster[] }) {
  const scale = useMemo(() => {
    // What follows the last recovery, such as the repair, adds nothing to the comparison.
    const last = Math.max(...clusters.map(({ play, backAt }) => backAt ?? play.faults[0].at + 2 * play.timeout));
    return new PlaybackTimeScale(
      clusters.map(({ play, repairAt }) => play.result.timeline.filter(({ at }) => at <= last + 1e-3 && at < repairAt)),
    );
  }, [clusters]);
  const position = useSignal(0);
  const frame = useRef(0);
  useEffect(() => {
    position.value = scale.length;
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
    let start: number | undefined;
    position.value = 0;
    frame.current = requestAnimationFrame(function advance(time) {
      start ??= time;
      position.value = Math.min(scale.length, (time - start) / 1000);
      if (position.value < scale.length) frame.current = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame.current);
  }, [scale, faultPlayCount.value]);
  const now = scale.toMoment(position.value);
  const sinceFault = formatPlaybackTime(Math.max(0, now - clusters[0].play.faults[0].at));
  return (
    <>
      <div class="row scrubber">
        <b class="clock">{sinceFault}</b>
        <input
          type="range"
          aria-label="Time since the fault"
          aria-valuetext={sinceFault}
          min={0}
          max={1}
          step={0.005}
          value={position.value / scale.length}
          onInput={({ currentTarget }) => {
            cancelAnimationFrame(frame.current);
            position.value = currentTarget.valueAsNumber * scale.length;
          }}
        />
      </div>
      <div class="clusters">
        {clusters.map(({ name, play, backAt, outcome, copies = 1 }, i) => {
          const isKnown = now >= (backAt ?? scale.moments.at(-2)!);
          return (
            <article key={`${i} ${name}`}>
              <div class="row">
                <h3>{name}</h3>
                <button
                  type="button"
                  class="small last"
                  aria-label={`Open ${name} in Simulate`}
                  onClick={() => openInSimulate(play.setting)}
                >
                  Open
                </button>
              </div>
              <p class={`badge ${isKnown ? (backAt === null ? "bad" : "good") : "idle"}`}>{isKnown ? outcome : "…"}</p>
              <div inert>
                <ClusterDiagramAt play={play} now={now} scale={scale} />
              </div>
              {copies > 1 && <small>1 of {copies} clusters shown. The requests are those of all.</small>}
            </article>
          );
        })}
      </div>
    </>
  );
}

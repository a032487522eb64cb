import type { ComponentChildren } from "preact";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { DiagramNode } from "../engine/diagramModel.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { findTimelineSpanAt, type PlaybackTimeScale } from "../playbackTimeScale.js";
import { userNoticeMessage } from "../state/activeTab.js";
import { playbackTime, playbackTimeScale } from "../state/playbackState.js";
import { layOutClusterDiagram, NODE_TO_NETWORK_PX } from "./diagramLayout.js";
import {
  injectSelectedFault,
  PARTITION_FAULT_OPTION,
  STORAGE_DISCONNECT_FAULT_OPTION,
  selectedFaultOption,
} from "./faultControls.js";
import { describeClientImpact, TIMELINE_STATE_STYLES } from "./timelineStateStyles.js";
import { useWidth } from "./useWidth.js";

/** Draws the cluster at the current playback time. */
export const AnimatedClusterDiagram = ({ play }: { play: ExperimentPlayback }) => (
  <ClusterDiagramAt play={play} now={playbackTime.value} scale={playbackTimeScale.value} />
);

/** Draws the cluster at a moment. All animation derives from that moment, so it pauses with the playback. */
export function ClusterDiagramAt({
  play,
  now,
  scale,
}: {
  play: ExperimentPlayback;
  now: number;
  scale: PlaybackTimeScale;
}) {
  const { box, width } = useWidth();
  const { positions, frames, network, height, cell } = layOutClusterDiagram(play.actors, width);
  const beat = scale.toPosition(now) % 1;
  const clients = describeClientImpact(findTimelineSpanAt(play.result.requests, now));
  const isSplit = play.result.lanes.some(({ spans }) => findTimelineSpanAt(spans, now).state === "two at once");
  const middle = width / 2;
  return (
    <div ref={box} class={isSplit ? "stage split" : "stage"}>
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing with buttons in it. */}
      <svg viewBox={`0 0 ${width} ${height}`} role="group" aria-label="Cluster diagram">
        {frames.map(({ place: domain, ...frame }) => (
          <rect key={`${frame.x} ${frame.y}`} class="place" rx="12" {...frame} />
        ))}
        <path class="wire" d={network} />
        {positions.map(({ actor: node, x, y }) => {
          const tone = getRequestTone(node, now);
          const from = y === positions[0].y ? `M${middle} 46C${middle} 76 ${x} 56 ${x} 90` : `M${x} ${y - 56}`;
          return (
            tone && (
              <path key={node.name} class={`requests ${tone}`} d={`${from}V${y - 32}`} stroke-dashoffset={-48 * beat} />
            )
          );
        })}
        <g class={`clients ${isSplit ? "alarm" : clients.tone}`} transform={`translate(${middle} 28)`}>
          <rect x={isSplit ? -150 : -115} y="-17" width={isSplit ? 300 : 230} height="34" rx="17" />
          <text>{isSplit ? "!! Split brain: two writers" : `${clients.sign} requests ${clients.text}`}</text>
        </g>
        {frames.map(({ place: domain, x, y, width }) => (
          <Target
            key={`${x} ${y}`}
            label={`${selectedFaultOption.value.verb} ${domain.name}`}
            onActivate={domain.target ? () => injectSelectedFault(domain.target!) : undefined}
          >
            <rect class="touch" x={x} y={y} width={width} height="26" rx="12" />
            <text class="heading" x={x + 10} y={y + 14} {...fitText(domain.name, width - 20, 7.5)}>
              {domain.name}
            </text>
          </Target>
        ))}
        {positions.map(({ actor: node, x, y }) => (
          <g key={node.name} transform={`translate(${x} ${y})`}>
            <Server node={node} now={now} play={play} width={cell} />
            {play.result.experiment.nodes > 1 && !node.isRecoveryPlace && <Link node={node} now={now} beat={beat} />}
          </g>
        ))}
      </svg>
      <ClusterStatus play={play} now={now} />
    </div>
  );
}

/** Returns the SVG attributes that condense a text, if it would be wider than `width`. */
const fitText = (text: string, width: number, charWidth: number) =>
  text.length * charWidth > width ? { textLength: width, lengthAdjust: "spacingAndGlyphs" } : {};

const findActiveFault = ({ hits }: DiagramNode, kind: string, now: number) =>
  hits.find((fault) => fault.kind === kind && fault.from <= now && now < fault.to);

const isDown = (node: DiagramNode, now: number): boolean =>
  /^(failed|restarts)/.test(findTimelineSpanAt(node.spans, now).state);

/**
 * Returns the CSS class of the requests flowing to a node, if any. They keep flowing to a failed node until the failure
 * is detected.
 */
function getRequestTone({ spans }: DiagramNode, now: number): string | undefined {
  const span = findTimelineSpanAt(spans, now);
  if (span.state === "serves") return "good";
  const isMissed = span.state === "failed, unseen" && spans[spans.indexOf(span) - 1]?.state === "serves";
  return isMissed || span.state === "one of two writers" ? "bad" : undefined;
}

/**
 * Returns the fraction of the ring around a node to draw. It empties as a timeout runs out, and fills during a
 * failover.
 */
function getRingFraction(node: DiagramNode, now: number, timeout: number): number {
  const { state, from, to } = findTimelineSpanAt(node.spans, now);
  const done = (now - from) / (to - from);
  if (TIMELINE_STATE_STYLES[state][0] === "busy") return done;
  if (state === "to be fenced") return 1 - done;
  if (state === "failed, unseen")
    return isDown(node, to) ? 1 - done : 1 - (now - from) / Math.max(timeout, 1.1 * (to - from));
  const cut = findActiveFault(node, PARTITION_FAULT_OPTION.kind, now);
  return cut?.detectedAt && now < cut.detectedAt ? (cut.detectedAt - now) / (cut.detectedAt - cut.from) : 0;
}

function Server({
  node,
  now,
  play,
  width,
}: {
  node: DiagramNode;
  now: number;
  play: ExperimentPlayback;
  width: number;
}) {
  const { name, spans, votes } = node;
  const { state } = findTimelineSpanAt(spans, now);
  const [tone, sign] = TIMELINE_STATE_STYLES[state];
  const label = play.stateLabels[state];
  const arc = getRingFraction(node, now, play.timeout);
  const down = isDown(node, now);
  const hasDisk = !(down && findActiveFault(node, STORAGE_DISCONNECT_FAULT_OPTION.kind, now));
  const inject = (action = selectedFaultOption.value) => {
    if (down && action.kind !== PARTITION_FAULT_OPTION.kind)
      userNoticeMessage.value = `${name} is already down. Choose another node, or another point on the timeline.`;
    else injectSelectedFault(name, action);
  };
  return (
    <>
      <Target
        label={`${selectedFaultOption.value.verb} ${name} (${label})`}
        onActivate={node.isRecoveryPlace ? undefined : inject}
      >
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
          <text class="state" y="66" {...fitText(label, width - 10, 6.2)}>
            {label}
          </text>
        </g>
      </Target>
      {votes > 0 && (
        <g class={down ? "vote idle" : "vote busy"} transform="translate(-36 29)">
          <title>{formatCountWithNoun(down ? 0 : votes, "vote")}</title>
          <rect x="-8" y="-8" width="16" height="16" rx="3" />
          <text>{down ? 0 : votes}</text>
        </g>
      )}
      <Target
        label={`${STORAGE_DISCONNECT_FAULT_OPTION.verb} ${name}`}
        onActivate={node.isRecoveryPlace ? undefined : () => inject(STORAGE_DISCONNECT_FAULT_OPTION)}
      >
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
function Link({ node, now, beat }: { node: DiagramNode; now: number; beat: number }) {
  const top = NODE_TO_NETWORK_PX - 27;
  const isCut = findActiveFault(node, PARTITION_FAULT_OPTION.kind, now) !== undefined;
  const beats =
    !isCut && (!isDown(node, now) || findActiveFault(node, STORAGE_DISCONNECT_FAULT_OPTION.kind, now) !== undefined);
  return (
    <Target
      label={`disconnect the network link of ${node.name}`}
      onActivate={() => injectSelectedFault(node.name, PARTITION_FAULT_OPTION)}
    >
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
function Target({
  label,
  onActivate,
  children,
}: {
  label: string;
  onActivate: (() => void) | undefined;
  children: ComponentChildren;
}) {
  if (!onActivate) return <g>{children}</g>;
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    onActivate();
  };
  return (
    // biome-ignore lint/a11y: SVG has no button, and spells tabindex in lowercase.
    <g class="target" role="button" tabindex={0} onClick={() => onActivate()} onKeyDown={onKeyDown}>
      <title>{label}</title>
      {children}
    </g>
  );
}

const FENCING_LABELS = { none: "fencing off", "self-fencing": "self-fencing", on: "fencing on" };

/** Shows the state of the cluster as a whole: network, quorum, fencing and data. */
function ClusterStatus({
  play: { result, actors, witness, fencing, data, stateLabels },
  now,
}: {
  play: ExperimentPlayback;
  now: number;
}) {
  const [network, quorum] = ["network", "quorum"].map((name) => {
    const lane = result.lanes.find((lane) => lane.name === name);
    return lane && findTimelineSpanAt(lane.spans, now).state;
  });
  const fenced = actors
    .filter(({ spans }) => findTimelineSpanAt(spans, now).state === "to be fenced")
    .map(({ name }) => name);
  const { nodes } = result.experiment;
  const drawn = actors.filter(({ isRecoveryPlace }) => !isRecoveryPlace).length;
  return (
    <ul class="facts">
      {network === "divided" && <li class="doubt">network partitioned</li>}
      <li class={quorum === "lost" ? "bad" : "idle"}>
        {quorum ? stateLabels[quorum] : "quorum off"}
        {witness && " (with witness)"}
      </li>
      {fenced.length > 0 ? (
        <li class="doubt">↯ fencing {fenced.join(", ")}</li>
      ) : (
        <li class="idle">{FENCING_LABELS[fencing]}</li>
      )}
      <li class="idle">{data}</li>
      {nodes > drawn && (
        <li class="idle">
          {drawn} of {nodes} nodes shown
        </li>
      )}
    </ul>
  );
}

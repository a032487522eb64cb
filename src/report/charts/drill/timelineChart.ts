import type { LaneState } from "../../../cluster/trace/lanes.js";
import { formatDuration } from "../../../input/units/duration.js";
import type { ExperimentResult, Lane } from "../../../results/drill.js";
import { type Chart, encodeCategory, type Piece, pieces, roomFor, rows, SMALL, titled, WIDTH } from "../chart.js";
import { shortened } from "../style/textWidth.js";
import { COLOURS } from "../style/theme.js";
import { timeUnitFor } from "../style/time.js";
import { latencyPanel, requestsPanel } from "./requestPanels.js";
import { ALARM, RIVALS, rivalry, rivalryTold, timeOf, type Window } from "./window.js";

/** The maximum number of timeline rows. If there are more, only those whose state changes are drawn. */
const MOST_ROWS = 24;
const WIDEST = 170;

/** States that need no attention are gray, so that color marks what is happening. */
const QUIET: readonly string[] = ["stands by", "whole", "held", "one at most"] satisfies LaneState[];
const LOUD: Readonly<Record<string, string>> = {
  serves: COLOURS[0],
  "takes over": COLOURS[4],
  recovering: COLOURS[4],
  "not noticed": COLOURS[1],
  "failed, unseen": COLOURS[1],
  failed: COLOURS[6],
  restarts: COLOURS[9],
  suspected: COLOURS[7],
  "to be fenced": COLOURS[7],
  "may not serve": COLOURS[5],
  divided: COLOURS[5],
  lost: COLOURS[5],
  reconciles: COLOURS[3],
  [RIVALS]: ALARM,
  "two at once": ALARM,
};

/**
 * Creates the timeline of a drill's first trial: the injected faults, the state of each node, the network and the
 * quorum, and the effect on requests. Split brain is marked across all panels.
 */
export function timelineChart(result: ExperimentResult): Chart {
  const { scenario, experiment, requests } = result;
  const [from, to] = span(result);
  const rivals = result.lanes.flatMap(({ spans }) => spans.filter(({ state }) => state === "two at once"));
  const lanes = [...faultLanes(result, to), ...mostTelling(result.lanes)].map(({ name, spans }) => ({
    name: shortened(name, WIDEST, SMALL),
    spans: spans.map((one) => ({ ...one, from: Math.max(from, one.from), to: Math.min(to, one.to) })),
  }));
  const names = Math.max(60, roomFor(lanes.map(({ name }) => name)));
  const window = { from, to, names, width: WIDTH - names - 30, unit: timeUnitFor(to), rivals };
  const hasLatency = requests.some(({ latency }) => latency !== null);
  const panels = [
    lanesPanel(lanes, window),
    requestsPanel(requests, window, !hasLatency),
    ...(hasLatency ? [latencyPanel(requests, window)] : []),
  ];
  const subtitle = `${experiment.architecture}: ${experiment.understood}; ${toldOf(experiment.faults)}`;
  const resolve = { scale: { color: "independent", strokeDash: "independent" } };
  return { title: titled(scenario, subtitle), spacing: 12, vconcat: panels, resolve };
}

/** The maximum number of faults that are listed individually. */
const MOST_FAULTS = 6;

function toldOf(faults: ExperimentResult["experiment"]["faults"]): string {
  const more = faults.length - MOST_FAULTS;
  return [...faults.slice(0, MOST_FAULTS).map(told), ...(more > 0 ? [`and ${more} more`] : [])].join(", ");
}

const told = ({ at, kind, target, told: more }: ExperimentResult["experiment"]["faults"][number]): string =>
  [kind, target, "at", formatDuration(at), more].filter((part) => part !== "").join(" ");

/**
 * Chooses the time range from shortly before the first fault to shortly after the last change. Drawing all of a long
 * experiment would hide the events.
 */
function span({ faults, lanes, requests, experiment: { lasts } }: ExperimentResult): [number, number] {
  const first = Math.min(lasts, ...faults.map(({ at }) => at));
  const changes = [...lanes.flatMap(({ spans }) => spans.slice(1)), ...requests.slice(1)].map(({ from }) => from);
  const last = Math.max(first, ...changes.filter((at) => at < lasts));
  const margin = Math.max(5, (last - first) / 6);
  return faults.length === 0 ? [0, lasts] : [Math.max(0, first - margin), Math.min(lasts, last + margin)];
}

interface Row {
  readonly name: string;
  readonly spans: readonly { readonly from: number; readonly to: number; readonly state: string }[];
}

/** Builds the timeline rows for injected faults: from injection to detection, and from detection to full service. */
function faultLanes({ faults }: ExperimentResult, end: number): Row[] {
  const ownName = ({ kind, target }: (typeof faults)[number]) => `${kind} ${target}`;
  const isCrowded = new Set(faults.map(ownName)).size > MOST_FAULTS;
  const nameOf = isCrowded ? () => "faults" : ownName;
  return [...new Set(faults.map(nameOf))].map((name) => ({
    name,
    spans: faults
      .filter((fault) => nameOf(fault) === name)
      .flatMap(({ at, detectedAfter, recoveredAfter }) => {
        const over = recoveredAfter === null ? end : at + recoveredAfter;
        const noticed = detectedAfter === null ? over : at + detectedAfter;
        const unseen = { from: at, to: noticed, state: "not noticed" };
        return over > noticed ? [unseen, { from: noticed, to: over, state: "recovering" }] : [unseen];
      }),
  }));
}

function mostTelling(lanes: readonly Lane[]): readonly Lane[] {
  if (lanes.length <= MOST_ROWS) return lanes;
  const changing = lanes.filter(({ spans }) => spans.length > 1).slice(0, MOST_ROWS);
  return lanes.filter((lane) => changing.includes(lane));
}

function lanesPanel(lanes: readonly Row[], window: Window) {
  const { from, to, width, names, unit } = window;
  const order = lanes.map(({ name }) => name);
  const drawn = lanes.flatMap(({ name: row, spans }) =>
    spans
      .filter((one) => one.to > one.from)
      .map((one): Piece => ({ row, name: one.state, from: one.from / unit.seconds, to: one.to / unit.seconds })),
  );
  const y = { ...rows(order), axis: { minExtent: names + 8 } };
  const x = timeOf(window, false);
  const scale = (width * unit.seconds) / (to - from);
  const happening = drawn.filter(({ name }) => name in LOUD);
  const states = Object.keys(LOUD).filter((state) => happening.some(({ name }) => name === state));
  const range = states.map((state) => LOUD[state as keyof typeof LOUD]);
  const colour = encodeCategory("name", states, range);
  return {
    width,
    height: { step: 24 },
    layer: [
      ...pieces(
        drawn.filter(({ name }) => QUIET.includes(name)),
        y,
        x,
        scale,
      ),
      ...pieces(happening, y, x, scale, colour),
      ...rivalry(window, x),
      ...rivalryTold(window, x),
    ],
  };
}

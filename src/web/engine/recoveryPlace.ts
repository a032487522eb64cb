// A strategy's place of recovery has no nodes in the model: its servers take the names of those they replace.
// The page draws it as a place of its own, and leaves the replaced nodes down.
import { isPlacePrepared } from "../../cluster/siteRecovery/recoveryStrategy.js";
import type { TimelineState } from "../../cluster/trace/timelineStates.js";
import { unique } from "../../kernel/collections.js";
import type { ChaosExperimentResult, ComponentStateTimeline, DrillTimelineEvent } from "../../results/drillResult.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";
import { findTimelineSpanAt } from "../playbackTimeScale.js";
import type { ClusterDiagram, DiagramFailureDomain, DiagramNode } from "./diagramModel.js";

type Spans = ComponentStateTimeline["spans"];

interface PlayedCluster extends ClusterDiagram {
  readonly result: ChaosExperimentResult;
  readonly events: readonly DrillTimelineEvent[];
}

/** A node whose work has gone to the place of recovery, with times in seconds. */
interface Move {
  readonly node: DiagramNode;
  readonly declaredAt: number;
  readonly replacedAt: number;
}

/** The states of a running node. The place of recovery shows the first that any of its servers has. */
const RUNNING_STATES: readonly TimelineState[] = ["serves", "takes over", "stands by"];

/** A node that runs again while its fault still lasts has been replaced. */
function findMove(node: DiagramNode, replacesOneServer: boolean): Move | undefined {
  const hits = node.hits.filter(({ kind }) => replacesOneServer || kind === "zoneDown");
  const down = node.spans.find(
    ({ state, to }, i) =>
      state === "failed" &&
      RUNNING_STATES.includes(node.spans[i + 1]?.state) &&
      hits.some((hit) => hit.from < to && to < hit.to),
  );
  return down && { node, declaredAt: down.from, replacedAt: down.to };
}

function traceStandby(moves: readonly Move[], end: number): Spans {
  const getState = (at: number): TimelineState => {
    const states = moves
      .filter(({ declaredAt }) => declaredAt <= at)
      .map(({ node, replacedAt }) => (at < replacedAt ? "takes over" : findTimelineSpanAt(node.spans, at).state));
    return RUNNING_STATES.find((state) => states.includes(state)) ?? states[0] ?? "stands by";
  };
  return unique([0, ...moves.flatMap(({ node }) => node.spans.map(({ from }) => from))])
    .toSorted((a, b) => a - b)
    .map((from) => ({ from, state: getState(from) }))
    .filter(({ state }, i, all) => state !== all[i - 1]?.state)
    .map((span, i, all) => ({ ...span, to: all[i + 1]?.from ?? end }));
}

/** Attributes what a replaced node does to the place of recovery. */
function retell(event: DrillTimelineEvent, moves: readonly Move[], standby: string): DrillTimelineEvent[] {
  const move = moves.find(({ node, replacedAt }) => node.name === event.subject && replacedAt <= event.at);
  if (!move) return [event];
  if (event.what === "over") return event.at === move.replacedAt ? [event] : [];
  if (event.what === "takeover") return [{ ...event, subject: standby, detail: "starts the service" }];
  if (event.what === "restored") return [{ ...event, subject: standby, detail: "is now active" }];
  return [{ ...event, subject: `the replacement of ${event.subject}` }];
}

/** Adds a scenario's place of recovery, if it has one, to the diagram, the lanes and the events of its playback. */
export function showRecoveryPlace<Play extends PlayedCluster>(play: Play, { spec, siteLoss, prices }: Scenario): Play {
  const { recovery } = siteLoss;
  if (spec.recovery || !isPlacePrepared(recovery)) return play;
  const end = play.result.experiment.lasts;
  const moves = play.actors.flatMap((node) => findMove(node, spec.recoveryPlace !== undefined) ?? []);
  const keepDown = (spans: Spans): Spans => {
    const move = moves.find(({ node }) => node.spans === spans);
    if (!move) return spans;
    return [...spans.filter(({ from }) => from < move.declaredAt), { state: "failed", from: move.declaredAt, to: end }];
  };
  const cloud = prices.name === "cloud" ? "elsewhere" : "cloud";
  const standby: DiagramNode = {
    name: recovery.strategy === "restore" ? "backup" : recovery.strategy.replace("-", " "),
    spans: traceStandby(moves, end),
    domains: [{ name: recovery.place === "cloud" ? cloud : "second site" }],
    votes: 0,
    hits: [],
    isRecoveryPlace: true,
  };
  const home: DiagramFailureDomain = { name: "your site" };
  const actors = play.actors.map((node) => ({
    ...node,
    spans: keepDown(node.spans),
    domains: node.domains.length > 0 ? node.domains : [home],
  }));
  const subject = recovery.strategy === "restore" ? "the restored backup" : `the ${standby.name}`;
  return {
    ...play,
    actors: [...actors, standby],
    lanes: [...play.lanes.map((lane) => ({ ...lane, spans: keepDown(lane.spans) })), standby],
    events: play.events.flatMap((event) => retell(event, moves, subject)),
  };
}

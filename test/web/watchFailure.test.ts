// @module-tag deep
import { describe, expect, it } from "vitest";
import { type ExperimentPlayback, simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { failClusters, setUpFailure } from "../../src/web/engine/jobs/failClusters.js";
import { findTimelineSpanAt } from "../../src/web/playbackTimeScale.js";
import { describeClientImpact } from "../../src/web/view/timelineStateStyles.js";

const RACKS = "sites: [{name: a, kind: rack, nodes: 1}, {name: b, kind: rack, nodes: 1}]";
const ZONES = `sites: [${["a", "b", "c"].map((name) => `{name: ${name}, kind: zone, nodes: 1}`)}]`;
const withRecovery = (design: string, strategy = "pilot-light"): string =>
  `${design}\nbackup: {every: 24h}\nrecovery: {strategy: ${strategy}, place: cloud}\nneeds: {survive: site}\n`;
const listFinalStates = ({ actors }: ExperimentPlayback): string[] => actors.map(({ spans }) => spans.at(-1).state);

describe("a place of recovery", () => {
  it.each([
    ["architecture: single", "pilot-light"],
    ["architecture: active-passive\nplatform: {name: patroni}", "warm-standby"],
    ["architecture: active-active\nstate: stateless", "hot-standby"],
    [`architecture: active-passive\n${RACKS}`, "restore"],
  ])("takes over from the lost site of %j as a %s", (design, strategy) => {
    const play = simulateExperimentPlayback(setUpFailure({ name: "it", scenario: withRecovery(design, strategy) }));
    const { spans } = play.actors.at(-1);
    expect(spans.map(({ state }) => state)).toEqual(["stands by", "takes over", "serves"]);
    expect(listFinalStates(play)).toEqual([...Array(play.result.experiment.nodes).fill("failed"), "serves"]);
    expect(play.result.requests.at(-1).failed).toBe(0);
    expect(play.events.findLast(({ what }) => what === "restored").subject).not.toMatch(/node/);
  });

  it.each([
    ["single", "2d", ["failed", "serves"]],
    ["single", "1min", ["serves", "stands by"]],
    ["active-passive", "4h", ["stands by", "serves", "stands by"]],
  ])("replaces a server only if nothing else does: %s, off for %s", (architecture, lasts, states) => {
    const faults = [{ at: "2s", kind: "shutdown", target: "primary", for: lasts }];
    const play = simulateExperimentPlayback({ scenario: withRecovery(`architecture: ${architecture}`), faults });
    expect(listFinalStates(play)).toEqual(states);
  });
});

it.each(["pilot-light", "multi-site", `quorum\n${ZONES}`])("offers the loss of a site, which %j survives", (design) => {
  const scenario = `architecture: ${design}\n`;
  const { siteLoss } = simulateExperimentPlayback({ scenario });
  const { faults, result } = simulateExperimentPlayback({ scenario, faults: [siteLoss] });
  expect(faults).toEqual([{ at: 2, fault: siteLoss }]);
  expect(result.faults[0].recoveredAfter).toBeLessThan(86_400);
});

it("fails one service in five, whether they share a cluster or not", () => {
  const clusters = [
    { name: "shared", scenario: "architecture: n+1\nnodes: 6\n" },
    { name: "pairs", scenario: "architecture: active-passive\n", copies: 5 },
  ];
  const describeImpacts = (fault) =>
    failClusters(clusters, fault).map(
      ({ play }) => describeClientImpact(findTimelineSpanAt(play.result.requests, 3)).text,
    );
  expect(describeImpacts("server")).toEqual(["20% failing", "20% failing"]);
  expect(describeImpacts("site")).toEqual(["failing", "failing"]);
});

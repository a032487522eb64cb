// @module-tag deep

import { describe, expect, it } from "vitest";
import { failureCauseIndex } from "../../../src/cluster/disruption/failureCause.js";
import { HOUR, MINUTE } from "../../../src/input/units/timeConstants.js";
import { lazily } from "../../../src/kernel/memoize.js";
import { EpisodeRecoveries } from "../../../src/metrics/episodeEstimates.js";
import {
  type EpisodeSolution,
  refineRecoveries,
  sketchRecoveries,
  solveEpisodes,
} from "../../../src/solvers/episodes/solveEpisodes.js";
import { sampleCases } from "../../sampling.js";
import { buildCluster, simulateRtoCompliance } from "./longSimulations.js";

const PAIR = `architecture: active-passive
nodes: 2
quorum: {policy: majority, witness: {kind: cloud}, stop: immediate}`;

const listDomains = (kind: string, names: readonly string[]) =>
  `sites: ${JSON.stringify(names.map((name) => ({ name, kind, nodes: 1 })))}`;

/** In each, many late recoveries of a rare class follow a failure that came during a repair. */
const DESIGNS = [
  {
    name: "an async pair in two zones",
    rto: 30,
    text: `${PAIR}\nreplication: {mode: async}\n${listDomains("zone", ["a", "b"])}`,
  },
  { name: "a sync pair", rto: 4 * HOUR, text: `${PAIR}\nreplication: {mode: sync}` },
  {
    name: "an async pair in two sites",
    rto: 5 * MINUTE,
    text: `${PAIR}\nreplication: {mode: async}\n${listDomains("site", ["a", "b"])}`,
  },
  {
    name: "a quorum in three sites",
    rto: 4 * HOUR,
    text: `architecture: quorum\nnodes: 3\n${listDomains("site", ["a", "b", "c"])}`,
  },
];

const EVENTS = 1.2e7;

describe.each(sampleCases(4, DESIGNS))("the RTO compliance of $name", ({ rto, text }) => {
  const cluster = buildCluster(`${text}
environment: none
repairContract: next-business-day
failover: {lognormal: {mean: 15s, sigma: 0.5}}`)!;
  const simulate = lazily(() => simulateRtoCompliance(cluster, rto, EVENTS));

  it.each([solveEpisodes, refineRecoveries, sketchRecoveries].map((solve) => [solve.name, solve] as const))(
    "agrees with a long simulation in every class, by %s",
    (_, solve) => {
      const recoveries = new EpisodeRecoveries(solve(cluster.design.model) as EpisodeSolution, 1, "disruption");
      expect(simulate().length).toBeGreaterThan(1);
      for (const { of, share } of simulate()) {
        const solved = recoveries.estimateCompliance([failureCauseIndex(of)], () => rto)!;
        expect.soft(solved.low, of).toBeLessThanOrEqual(share.high);
        expect.soft(solved.high, of).toBeGreaterThanOrEqual(share.low);
      }
    },
  );
});

// @module-tag deep
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { range, sum } from "../../src/kernel/collections.js";
import { simulateChaosExperiment } from "../../src/study/drill/simulateExperiment.js";
import { buildDesign } from "./networkCutHelpers.js";

const ARCHITECTURES = { etcd: "quorum", galera: "active-active", keepalived: "active-passive" };
const SEEDS = 7;
/** When the first fault is injected, in seconds. */
const START = 60;
/** Seconds between the kills or stops of several targets, as in the trials. */
const SPACING = 12;
/** Seconds watched after a pause or a cut, as in the trials. */
const AFTERMATH = 10;
/** Gaps in service of about this many seconds were also measured where the fault had no effect. */
const RESOLUTION = 1;

/** The durations that the model is known to get wrong. bench/daemons/README.md lists them. */
const KNOWN_MISMATCHES: Readonly<Record<string, readonly (keyof Outcome)[]>> = {
  // Without pre-vote, these elections took about twice as long as modeled.
  "etcd,3,election=2s preVote=false,mute,2 3,15": ["down"],
  "etcd,3,election=2s preVote=false,mute,1 2,15": ["downAfter"],
  // The model does not pause writes when a node rejoins.
  "galera,3,,drop,3,25": ["downAfter"],
  // The model assumes that clients lose a master that is cut off. The trial's client did not.
  "keepalived,2,,drop,1,15": ["down"],
};

/** What a client saw in one trial. The fixture's header defines the fields. */
interface Outcome {
  readonly down: number;
  readonly staysDown: boolean;
  readonly hasElection: boolean;
  readonly downAfter: number;
  readonly twoMasters: number;
}

function parseRow(line: string) {
  const [platform, nodes, settings, fault, targets, lasts, , ...columns] = line.split(",");
  const [down, elections, downAfter, , twoMasters] = columns.map((column) => column.split(" "));
  return {
    name: [platform, nodes, settings, fault, targets, lasts].join(),
    platform: platform as keyof typeof ARCHITECTURES,
    nodes: Number(nodes),
    settings,
    fault,
    targets,
    lasts: Number(lasts),
    hasLeader: elections[0] !== "",
    measured: down.map(
      (gap, i): Outcome => ({
        down: Number.parseFloat(gap),
        staysDown: gap.endsWith("+"),
        hasElection: Number(elections[i]) > 0,
        downAfter: Number(downAfter[i]),
        twoMasters: Number(twoMasters[i]),
      }),
    ),
  };
}
type Row = ReturnType<typeof parseRow>;

const rows = readFileSync(new URL("../fixtures/faultOutcomes.csv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .slice(1)
  .map(parseRow);

/** Returns a row's faults, the time at which they end, and the length of the experiment. */
function describeExperiment({ platform, fault, targets, lasts }: Row) {
  const target = targets.split(" ").map((number) => `node-${number}`);
  if (fault === "kill" || fault === "stop") {
    const end = START + SPACING * (target.length - 1) + lasts;
    const faults = target.map((node, i) => ({ at: `${START + SPACING * i}s`, kind: fault, target: node, for: "1h" }));
    return { faults, end, length: end };
  }
  // etcd's packets were dropped on TCP connections that would otherwise have carried the other direction.
  const shape = platform === "etcd" && fault === "drop" ? "split" : "one-way";
  const kind = fault === "freeze" ? { kind: "freeze" } : { kind: "partition", shape };
  const faults = [{ at: `${START}s`, ...kind, target, for: `${lasts}s` }];
  return { faults, end: START + lasts, length: START + lasts + AFTERMATH };
}

function simulateOutcome(row: Row, seed: number): Outcome {
  const { faults, end, length } = describeExperiment(row);
  const pairs = row.settings === "" ? [] : row.settings.split(" ").map((pair) => pair.split("="));
  const settings = Object.fromEntries(pairs.map(([key, value]) => [key, /^\d/.test(value) ? value : value === "true"]));
  const { scenario, design } = buildDesign({
    architecture: ARCHITECTURES[row.platform],
    nodes: row.nodes,
    platform: { name: row.platform, settings },
    coverage: "100%",
    objectives: { rtoAt: "server" },
    seed,
    experiment: { faults, lasts: `${length}s` },
  });
  const { requests, timeline, splitBrainSeconds } = simulateChaosExperiment(scenario, design, scenario.experiment);
  const gaps: { from: number; to: number }[] = [];
  for (const { from, to } of requests.filter(({ served }) => served === 0)) {
    const last = gaps.at(-1);
    if (last?.to === from) last.to = to;
    else gaps.push({ from, to });
  }
  const longest = (some: typeof gaps) => Math.max(0, ...some.map(({ from, to }) => to - from));
  return {
    down: longest(gaps.filter(({ from }) => from < end)),
    staysDown: gaps.some(({ from, to }) => from <= end - row.lasts / 2 && to >= end),
    hasElection: timeline.some(({ what, at }) => what === "restored" && at < end),
    downAfter: longest(gaps.filter(({ from }) => from >= end)),
    twoMasters: splitBrainSeconds,
  };
}

const mean = (values: readonly number[]) => sum(values) / values.length;
const variance = (values: readonly number[]) =>
  sum(values.map((value) => (value - mean(values)) ** 2)) / (values.length - 1);

/** Lists the fields in which two sets of trials differ: flags by their majority, and durations by their mean. */
function listMismatches(simulated: readonly Outcome[], { measured, hasLeader }: Row): (keyof Outcome)[] {
  const select = (key: keyof Outcome) =>
    [simulated, measured].map((outcomes) => outcomes.map((outcome) => Number(outcome[key])));
  const flags = hasLeader ? (["staysDown", "hasElection"] as const) : (["staysDown"] as const);
  return [
    ...flags.filter((key) => {
      const [actual, expected] = select(key);
      return mean(actual) > 0.5 !== mean(expected) > 0.5;
    }),
    ...(["down", "downAfter", "twoMasters"] as const).filter((key) => {
      const [actual, expected] = select(key);
      const error = Math.sqrt(variance(actual) / actual.length + variance(expected) / expected.length);
      return !(Math.abs(mean(actual) - mean(expected)) < RESOLUTION + 3 * error);
    }),
  ];
}

describe("an experiment has the outcome measured on the real daemon", () => {
  it.each(rows.map((row) => [row.name, row] as const))("%s", (_, row) => {
    const simulated = range(SEEDS).map((seed) => simulateOutcome(row, seed));
    expect(listMismatches(simulated, row), JSON.stringify(simulated)).toEqual(KNOWN_MISMATCHES[row.name] ?? []);
  });
});

// @module-tag deep
import { expect, test } from "vitest";
import { sampleCases } from "../../sampling.js";
import { runHasim } from "../runCli.js";
import { expectMergeMatchesRun, readFiles, runShards } from "./shardHelpers.js";

const VISUAL_FLAGS = "--chart a.svg --report a.html";
const files = { "s.yaml": "architecture: n+1\nnodes: 3\n" };

test("merges a sweep with an infeasible point and a missed objective", () =>
  expectMergeMatchesRun(
    "sweep s.yaml --vary nodes=1,3,4 --method monte-carlo --runs 20 --rto 1s",
    ["--json --csv a.csv"],
    { files, code: 1 },
  ));

test("merges a Monte Carlo run and compares it with an outage history", () =>
  expectMergeMatchesRun("run s.yaml --method monte-carlo --runs 300", ["--json --history outages.csv --impact major"], {
    files,
    mergeFiles: readFiles("scenarios/files", ["outages.csv"]),
  }));

test.for(
  sampleCases(3, [
    ["scenarios/reference", "cold-deterministic.yaml", "rare-event"],
    ["scenarios/reference", "cold-deterministic.yaml", "auto"],
    ["scenarios", "ml-inference-pool.yaml", "auto"],
  ] as const),
)("merges a run of %s/%s with the method %s", ([folder, name, method]) =>
  expectMergeMatchesRun(`run ${name} --method ${method} --runs 300`, ["--json --csv a.csv"], {
    files: readFiles(folder, [name]),
  }),
);

test("merges a run that is too short for a block", async () => {
  const call = "run s.yaml --method monte-carlo --runs 2 --json";
  const merged = await runHasim(["merge", "."], await runShards(call, 2, files));
  expect(merged).toMatchObject({ code: 0, stdout: (await runHasim(call.split(" "), files)).stdout });
});

test("merges an experiment", () =>
  expectMergeMatchesRun("drill node-shutdown.yaml --trials 70", [`--details --junit a.xml ${VISUAL_FLAGS}`, "--json"], {
    files: readFiles("scenarios/drills", ["node-shutdown.yaml"]),
  }));

import { describe, expect, it } from "vitest";
import { capacity } from "../../../src/index.js";
import { createTempFolder, runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";

/** The p99 of the response time in an M/M/c queue: Erlang C from its sums, and the wait added to the service by integration. */
function computeErlangP99(workers: number, takes: number, demand: number): number {
  const load = demand * takes;
  let term = 1;
  let below = 0;
  for (let k = 1; k <= workers; k++) [below, term] = [below + term, (term * load) / k];
  const waits = term / (term + below * (1 - load / workers));
  const drain = workers / takes - demand;
  const findSlower = (seconds: number): number => {
    const step = seconds / 2000;
    let late = Math.exp(-seconds / takes);
    for (let at = step / 2; at < seconds; at += step)
      late += (step / takes) * Math.exp(-at / takes) * waits * Math.exp(-drain * (seconds - at));
    return late;
  };
  let low = 0;
  let high = 100;
  while (high - low > 1e-6)
    [low, high] = findSlower((low + high) / 2) > 0.01 ? [(low + high) / 2, high] : [low, (low + high) / 2];
  return high;
}

const ask = async (command: string, folder?: string) => {
  const { code, stdout, stderr } = await runHasim(command.split(" "), {}, folder);
  return { code, stderr, stdout, text: stdout.replace(/\s+/g, " ") };
};

describe("the size for a latency", () => {
  /** Each node works on two requests at once. */
  const size = (latencyP99: string) =>
    capacity(
      { needs: { services: [{ demand: "17/s", capacityPerNode: "2/s", maxUtilization: "100%", latencyP99 }] } },
      { "requests.takes": "1s" },
    );

  it("is the smallest that meets the target by Erlang C, with all nodes up", () => {
    const p99 = (nodes: number): number => computeErlangP99(2 * nodes, 1, 17);
    const { latency, purchase, assessment } = size(`${((p99(11) + p99(12)) / 2).toFixed(4)}s`);
    expect([purchase!.hosts, latency!.minimumNodes, latency!.decidesSize]).toEqual([12, 12, true]);
    expect(latency!.p99).toBeCloseTo(p99(12), 3);
    expect(latency!.p99OneDown).toBeCloseTo(p99(11), 3);
    expect(assessment.targets.map(({ verdict }) => verdict)).toEqual(["met", "met"]);
  });

  it("adds no node for a target that the time of a request alone misses", () => {
    const { latency, purchase, assessment } = size("3s");
    expect([purchase!.hosts, latency!.minimumNodes, assessment.targets[1]!.verdict]).toEqual([10, null, "missed"]);
    expect(latency!.p99WithoutQueue).toBeCloseTo(Math.log(100), 6);
  });
});

describe("an inference pool", { tags: "deep" }, () => {
  const POOL = "--demand 340/s --capacity-per-node 45/s --host gpus=4,price=$118k --latency-p99 2s";

  it.each(["capacity", "plan"])("%s asks how long a request takes", async (command) => {
    const { code, text } = await ask(`${command} ${POOL} --availability 99.9%`);
    expect(code).not.toBe(0);
    expect(text).toContain("until you say how long one request takes (--request-time)");
    expect(text).not.toContain("rules out");
  });

  it("has the same latency from its saved question, and from the run of its size", { tags: "release" }, async () => {
    const folder = createTempFolder();
    const sized = await ask(
      `capacity ${POOL} --request-time 400ms --save question.yaml --out size.yaml --json`,
      folder,
    );
    const { latency } = JSON.parse(sized.stdout);
    expect([sized.code, latency.p99]).toEqual([0, expect.closeTo(computeErlangP99(11 * 18, 0.4, 340), 3)]);
    expect(JSON.parse((await ask("capacity question.yaml --json", folder)).stdout).latency).toEqual(latency);
    const { figures } = JSON.parse((await ask("run size.yaml --runs 2 --json", folder)).stdout);
    expect([figures.latencyP99.mean, figures.latencyP99OneLost.mean]).toEqual([latency.p99, latency.p99OneDown]);
  });

  it("does not pass in run, if the time of a request was never stated", async () => {
    const folder = createTempFolder();
    await ask(`capacity ${POOL} --out size.yaml`, folder);
    const { assessment } = JSON.parse((await ask("run size.yaml --runs 2 --json", folder)).stdout);
    expect(assessment.targets.find(({ name }) => name === "p99 latency").verdict).toBe("inconclusive");
  });

  it.each(sampleCases(3, ["capacity", "capacity --arch active-active", "plan"]))(
    "%s uses the time of a request",
    async (command) => {
      const { code, text } = await ask(`${command} ${POOL} --request-time 1s`);
      expect([code, text]).toEqual([1, expect.stringMatching(/4\.6\d?s/)]);
    },
  );
});

describe("a training job", { tags: "deep" }, () => {
  const JOB = "--gpus 128 --host gpus=8,price=$290k";

  it.each([
    ["", "run"],
    [" --budget $2M/y", "plan"],
  ])("with '%s' gets an order, beside every key of %s", { tags: "release" }, async (more, other) => {
    const { purchase, ...rest } = JSON.parse((await ask(`capacity ${JOB}${more} --json`)).stdout);
    expect(rest).toEqual(JSON.parse((await ask(`${other} ${JOB}${more} --json`)).stdout));
    expect(purchase.orders).toMatchObject([{ hosts: 128 / 8 + 1, cost: 17 * 290_000 }]);
    expect(purchase.totalCost / 5).toBeCloseTo(rest.assessment.infrastructureCost, 2);
    expect((await ask(`capacity ${JOB}${more}`)).text).toMatch(/^Buy 17 servers for \$4,930,000/);
  });
});

it("orders the fewest spares that meet the availability of a training job", { tags: "deep" }, async () => {
  const job = "capacity --gpus 500 --availability 99% --json";
  const free = await ask(job);
  const { spares } = JSON.parse(free.stdout).gpuJob;
  expect(free.code).toBe(0);
  expect((await ask(`${job} --spares ${spares - 1}`)).code).toBe(1);
});

// The key `answer` of each kind of result. The corpus holds all its questions to the same law.

import { describe, expect, it } from "vitest";
import { compare, drill, simulate } from "../../src/index.js";
import { buildPlanAnswer } from "../../src/report/answer/planAnswer.js";
import { shortAnswerSchema } from "../../src/results/shortAnswerSchema.js";
import { runHasim } from "../cli/runCli.js";
import { REPOSITORY, runCommand } from "../corpus/answerSystem.js";
import { buildScreen } from "../corpus/laws/screen.js";
import { compareWithScreen, listContradictions } from "../corpus/laws/shortAnswer.js";
import { splitCommand } from "../corpus/questions.js";
import { sampleCases } from "../sampling.js";

const VMS = "scenarios/inventory/vms.csv";

async function printAnswer(command: string) {
  const { code, stdout } = await runHasim([...splitCommand(command), "--format", "answer"], {}, REPOSITORY);
  return { code, answer: JSON.parse(stdout) };
}

it("the main job answers with the figures of its screen", async () => {
  const { answer } = await printAnswer("run --arch n+1 --nodes 6");
  expect(Object.keys(answer)).toEqual(Object.keys(shortAnswerSchema.shape));
  expect(answer).toMatchObject({ verdict: null, design: "6-node n+1", servers: 6, scope: "cluster", choice: null });
  expect(answer.downtimeSecondsPerYear).toBeCloseTo(106, 0);
  expect(answer.availability).toBe(1 - answer.downtimeSecondsPerYear / (8766 * 3600));
  expect(answer.bill[0]).toEqual({
    item: "server",
    kind: "hardware",
    quantity: 6,
    unitPrice: 12_000,
    costPerYear: 14_400,
  });
  expect(answer.priceNow).toBe(72_000);
});

describe("the answer", { tags: "deep" }, () => {
  it.each(
    sampleCases(12, [
      "run --arch active-passive --rto 1m --rpo 1m --availability 99.99% --downtime-cost '$5000/h' --survive site",
      "solve --arch quorum --scope infrastructure",
      "run scenarios/stack/web-and-database-tiers.yaml",
      "compare --rto 5m",
      "compare --arch single,active-passive --services 3 --downtime-cost '$5000/h'",
      "plan --rto 2m --budget '$50k/y' --downtime-cost '$5000/h' --architectures single,active-passive",
      "plan scenarios/stack/web-and-database-tiers.yaml --budget '$25k/y'",
      `plan ${VMS} --rto node=10m,site=8h --rpo 1d --growth 5%`,
      "plan scenarios/recovery/vms.csv --tiers scenarios/recovery/tiers.csv",
      `capacity ${VMS} --quotes scenarios/inventory/quotes.csv --budget '$100k'`,
      "capacity --demand 5000/s --capacity-per-node 800/s --availability 99.9% --downtime-cost '$100/h'",
      "drill --arch active-passive --fault all --rto 2m",
    ]),
  )("of %s opens its JSON, has the figures of its screen, and can be printed alone", async (command) => {
    const { result, isMet } = await runCommand(command);
    expect(Object.keys(result)[0]).toBe("answer");
    const screen = result.candidates ? buildPlanAnswer(result) : buildScreen({ result });
    const compared = compareWithScreen(result.answer, screen);
    expect(compared.length).toBeGreaterThan(1);
    expect(compared.filter(Boolean)).toEqual([]);
    expect(listContradictions(result.answer, screen, result.results ? undefined : isMet)).toEqual([]);
    expect(result.answer.bill.filter(({ item }) => item === "other costs")).toEqual([]);
    expect(await printAnswer(command)).toEqual({ code: isMet ? 0 : 1, answer: result.answer });
  });

  it("of an inventory's plan is that of its hosts, also where the JSON is that of a stack", async () => {
    const command = `plan scenarios/inventory/office.csv --rto 10m`;
    const { result } = await runCommand(command);
    expect(result.answer.priceNow).toBe(result.total.now);
    expect((await printAnswer(command)).answer).toEqual(result.answer);
  });

  it("gives the limit and the figure of each target as numbers", async () => {
    const { answer } = await printAnswer(`capacity ${VMS} --rto node=10m --availability 99.9% --budget '$20k'`);
    const limits = Object.fromEntries(answer.targets.map(({ name, limit }) => [name, limit]));
    expect(limits).toEqual({ availability: 0.999, rto: 600, budget: 20_000 });
    expect(answer.targets.find(({ name }) => name === "budget")).toMatchObject({
      value: answer.priceNow,
      verdict: "missed",
    });
  });

  it("names the target that rules out every option", async () => {
    const unmet = await printAnswer("plan --rto 1s --architectures single");
    expect(unmet.answer.targets).toMatchObject([{ name: "rto", verdict: "missed" }]);
  });

  it("has the same loss for a failed server as the RPO that judges it", async () => {
    const judged = await printAnswer("run --arch warm-standby --rpo node=0s");
    const { answer } = await printAnswer("compare --arch warm-standby,active-passive");
    expect(judged.answer.targets[0].value).toBeGreaterThan(0);
    const { serverFails } = answer.rows.find(({ name }) => name.includes("warm-standby"));
    expect(serverFails.dataLossSeconds).toBe(judged.answer.targets[0].value);
  });

  it("is inconclusive under a doubt about a table, even without a target", async () => {
    const files = { "v.csv": "Name,vCPUs,Memory (GB),Seats\nweb,4,16,400\ndb,8,32,300\n" };
    const { result, isMet } = await runCommand("capacity v.csv --host cores=32,memory=512GB", files);
    expect([result.answer.verdict, isMet]).toEqual(["inconclusive", false]);
  });

  it("opens the results of the library", () => {
    const pair = { architecture: "active-passive" };
    const results = [
      simulate(pair),
      compare([{ architecture: "single" }, pair]),
      drill({ drill: { platform: "etcd", fault: "kill" } }),
    ];
    expect(results.map((result) => Object.keys(result)[0])).toEqual(["answer", "answer", "answer"]);
    expect(results[1].answer.costPerYear).toBe(results[0].answer.costPerYear);
  });
});

it("a command without an answer refuses --format answer", async () => {
  const { code, stderr } = await runHasim(["nines", "--format", "answer"]);
  expect([code, stderr]).toEqual([2, expect.stringContaining("text, json or markdown")]);
});

// @module-tag deep

import { describe, expect, it } from "vitest";
import { type Prompter, runScenarioWizard } from "../../src/cli/init/scenarioWizard.js";
import { check, simulate } from "../../src/index.js";
import { range } from "../../src/kernel/collections.js";
import { sampleCases } from "../sampling.js";
import { runHasim } from "./runCli.js";

/**
 * Creates a prompter that answers questions containing a given phrase. Other questions get an empty answer or the first
 * choice.
 */
function createFakeUser(answers: Readonly<Record<string, string>>) {
  const validationErrors: string[] = [];
  const answerTo = (question: string) => Object.entries(answers).find(([word]) => question.includes(word))?.[1];
  const prompter: Prompter = {
    choose: async (question, options) => answerTo(question) ?? options[0]!.value,
    input: async (question, validate) => {
      const text = answerTo(question) ?? "";
      const error = validate(text);
      if (error === undefined) return text;
      validationErrors.push(error);
      return /, such as (\S+)/.exec(question)![1]!;
    },
  };
  return { asker: prompter, complaints: validationErrors };
}

describe("the interview for a scenario", () => {
  it("writes each answer with a comment", async () => {
    const { asker: prompter, complaints: validationErrors } = createFakeUser({
      "RTO (maximum": "48h",
      "Cost of downtime": "$20/h",
    });
    const { aim, text } = await runScenarioWizard(prompter);
    expect([aim, validationErrors, check(text)]).toEqual(["plan", [], []]);
    expect(text).toMatch(/rto: 48h # .*RTO/);
  });

  it("asks about sites only if relevant, and asks for the platform", async () => {
    const { asker: prompter, complaints: validationErrors } = createFakeUser({
      "RTO (maximum": "1min",
      "number of sites": "2",
      "third site": "false",
      "cluster software": "patrony",
    });
    const { text } = await runScenarioWizard(prompter);
    expect(validationErrors).toEqual([expect.stringMatching(/"patrony".*try patroni/)]);
    expect(check(text)).toEqual([]);
    expect(text).toMatch(/max: 2 #/);
    expect(text).toMatch(/third: false #/);
    expect(text).not.toContain("automaticSiteFailover");
    expect((await runScenarioWizard(createFakeUser({ "number of sites": "1" }).asker)).text).not.toMatch(
      /(third|cloud|platforms):/,
    );
  });

  it("says what Enter does in every question, and that a blank answer leaves the loss of a site uncovered", async () => {
    const questions: string[] = [];
    const { text } = await runScenarioWizard({
      choose: async (_, options) => options[0]!.value,
      input: async (question) => {
        questions.push(question);
        return "";
      },
    });
    expect(questions).toContain("RTO (maximum time to recover from a failure), such as 15min [Enter: no RTO]");
    for (const question of questions) expect(question).toMatch(/\[Enter: .+\]$/);
    expect(questions.find((question) => question.includes("sites"))).toContain("do not cover the loss of a site");
    expect(text).toContain("The targets do not cover the loss of a site");
  });

  it("reads a load without a unit as requests per second", async () => {
    const { asker: prompter } = createFakeUser({ "Peak load": "4000", "Capacity of one node": "90000/min" });
    expect((await runScenarioWizard(prompter)).text).toMatch(/demand: 4000\/s #.*capacityPerNode: 90000\/min #/s);
  });

  it("produces a valid scenario if every question is skipped", async () => {
    const { text } = await runScenarioWizard(createFakeUser({}).asker);
    expect(check(text)).toEqual([]);
  });

  it("produces a design that can be simulated", async () => {
    const { asker: prompter } = createFakeUser({
      "want to do": "run",
      "Which architecture": "n+1",
      "Number of nodes": "6",
      "RTO (maximum": "2min",
    });
    const { aim, text } = await runScenarioWizard(prompter);
    expect(aim).toBe("run");
    expect(simulate(text, {}, { maxEvents: 1000 })).toMatchObject({
      architecture: "n+1",
      nodes: 6,
      rto: { objective: 120 },
    });
  });

  it("writes the environment, and which outages the RTO covers", async () => {
    const answer = async (answers: Record<string, string>) =>
      (await runScenarioWizard(createFakeUser(answers).asker)).text;
    expect(await answer({ "Where does": "server-room" })).toMatch(/^environment: server-room #/m);
    const design = { "want to do": "run", "RTO (maximum": "2min" };
    expect(await answer({ ...design, "Where does": "cloud" })).toMatch(/^environment: cloud #.*covers: cluster #/ms);
    expect(await answer({ ...design, "Where does": "none" })).not.toContain("covers");
  });

  it("explains an invalid answer at the question it belongs to", async () => {
    const { asker: prompter, complaints: validationErrors } = createFakeUser({
      "RTO (maximum": "2 parsec",
      "Peak load": "4000/s",
      "Capacity of one node": "",
    });
    const { text } = await runScenarioWizard(prompter);
    expect(validationErrors).toHaveLength(2);
    expect(validationErrors[0]).toContain("a value is required");
    expect(validationErrors[1]).toContain('"2 parsec"');
    expect(check(text)).toEqual([]);
  });

  it("accepts another currency, and converts the default prices", async () => {
    const { asker, complaints } = createFakeUser({ "Cost of downtime": "€12000/h", "US dollar": "0.8" });
    const { text } = await runScenarioWizard(asker);
    expect([complaints, check(text)]).toEqual([[], []]);
    expect(text).toMatch(/exchange: 0.8 EUR #/);
  });

  it("accepts every value that it suggests, whatever was chosen before", async () => {
    const rejected: string[] = [];
    for (const run of sampleCases(5, range(24))) {
      let choices = 0;
      await runScenarioWizard({
        choose: async (_, options) =>
          options[(choices++ === 0 ? run : (run >> 1) + (run >> choices)) % options.length]!.value,
        input: async (question, validate) => {
          const example = /, such as (.+) \[/.exec(question)![1]!;
          const text = run % 3 === 0 && question.startsWith("Cost of") ? "€1M/h" : example;
          const error = validate(text);
          if (error) rejected.push(`${question}: ${error}`);
          return error ? "" : text;
        },
      });
    }
    expect(rejected.join("\n")).toBe("");
  });

  it("rejects an impossible design during the interview", async () => {
    const { asker: prompter, complaints: validationErrors } = createFakeUser({
      "want to do": "run",
      "Which architecture": "active-passive",
      "Number of nodes": "1",
    });
    await runScenarioWizard(prompter);
    expect(validationErrors).toHaveLength(1);
  });
});

describe("hasim init", () => {
  it("suggests an alternative if there is no terminal, and writes nothing", async () => {
    const { code, stderr, stdout, files } = await runHasim(["init"]);
    expect([code, stdout, files]).toEqual([2, "", []]);
    expect(stderr).toContain("hasim plan --rto");
    expect(stderr.trim().split("\n")).toHaveLength(1);
  });

  it("never overwrites an existing file", async () => {
    const { code, stderr } = await runHasim(["init", "mine.yaml"], { "mine.yaml": "architecture: n+1" });
    expect(code).toBe(2);
    expect(stderr).toContain("already exists");
  });
});

import { describe, expect, it } from "vitest";
import { loadCatalogue } from "../../../src/api/catalogue.js";
import { questionFrom, stackFrom } from "../../../src/api/given.js";
import { answer } from "../../../src/study/answer.js";
import { type Ask, DEFAULT_ASK } from "../../../src/study/method/ask.js";
import { answerStack } from "../../../src/study/stack/stackAnswer.js";

loadCatalogue();

/** Creates a clock that advances by a millisecond on every read. */
function looked(milliseconds: number): Pick<Ask, "left" | "goOn"> {
  let left = milliseconds;
  return { left: () => --left, goOn: () => --left > 0 };
}

describe("a time limit", () => {
  it("also ends a fixed number of replications, says so, and can be replayed from the reported length", () => {
    const { scenario, design } = questionFrom("architecture: n+1\nnodes: 4", {});
    const ask: Ask = { ...DEFAULT_ASK, method: "crude", replications: 5_000 };
    const cut = answer(scenario, design, { ...ask, ...looked(60) });
    const { replications, choice } = cut;
    expect(replications).toBeLessThan(5_000);
    expect(cut.notes.join()).toContain(`the time was over after ${replications} of 5000 replications`);
    const again = answer(scenario, design, { ...ask, replications, length: choice.length });
    for (const figure of ["unavailability", "outageDuration", "timeToRecover"] as const)
      expect(again[figure]).toEqual(cut[figure]);
  });

  it("ends the generation of a chain with advice", () => {
    const { scenario, design } = questionFrom("architecture: n+1\nnodes: 5", {});
    expect(() => answer(scenario, design, { ...DEFAULT_ASK, method: "exact", ...looked(2) })).toThrow(/--max-time/);
  });

  it("is shared among the services of a stack, each of which gets a result", () => {
    const services = Array.from({ length: 20 }, (_, i) => `    s${i}: {architecture: active-passive, nodes: 2}`);
    const question = stackFrom(["stack:", "  services:", ...services].join("\n"), {});
    const { services: found } = answerStack(question, { ...DEFAULT_ASK, ...looked(100) });
    expect(Object.values(found).filter(({ own }) => own === null)).toEqual([]);
  });
});

// @module-tag deep
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createVotequorumDriver } from "./votequorumDriver.js";
import { type ReferenceOptions, ReferenceVotequorum } from "./votequorumReference.js";

interface Sequence {
  readonly options: ReferenceOptions;
  readonly steps: readonly string[];
}

/**
 * Generates valid options. The default of wait_for_all under two_node, and a tie-breaker disabling two_node, are tested
 * elsewhere.
 */
const arbitraryOptions = (nodes: number, weighted: boolean): fc.Arbitrary<ReferenceOptions> =>
  fc
    .record({
      votes: fc.array(fc.integer({ min: weighted ? 0 : 1, max: weighted ? 3 : 1 }), {
        minLength: nodes,
        maxLength: nodes,
      }),
      twoNode: fc.boolean(),
      waitForAll: fc.boolean(),
      tie: fc.oneof(
        fc.constantFrom("none" as const, "lowest" as const, "highest" as const),
        fc.shuffledSubarray([...Array(nodes).keys()], { minLength: 1 }),
      ),
      lastManStanding: fc.boolean(),
      allowDownscale: fc.boolean(),
    })
    .filter(({ votes, tie, waitForAll, lastManStanding, twoNode }) => {
      const odd = votes.reduce((a, b) => a + b, 0) % 2 === 1;
      if (lastManStanding && votes.some((v) => v > 1)) return false;
      return tie === "none" || (!twoNode && (!odd || waitForAll));
    });

/** Generates valid steps from a random verb and a random choice per node. */
const arbitrarySteps = (nodes: number): fc.Arbitrary<string[]> =>
  fc
    .array(
      fc.record({
        verb: fc.constantFrom("split", "split", "heal", "kill", "term", "start", "wait", "reform"),
        of: fc.array(fc.integer({ min: 0, max: 2 }), { minLength: nodes, maxLength: nodes }),
      }),
      { maxLength: 14 },
    )
    .map((choices) => {
      const runs = new Array<boolean>(nodes).fill(true);
      return choices.flatMap(({ verb, of }) => {
        const ids = [...of.keys()];
        if (verb === "split") {
          const parts = [0, 1, 2].map((p) => ids.filter((id) => of[id] === p).map((id) => id + 1));
          return [
            `split ${parts
              .filter((part) => part.length > 0)
              .map((part) => part.join("+"))
              .join("|")}`,
          ];
        }
        if (!["kill", "term", "start"].includes(verb)) return [verb];
        const chosen = ids.filter((id) => of[id] === 0 && runs[id] === (verb !== "start"));
        for (const id of chosen) runs[id] = verb === "start";
        return chosen.length > 0 ? [`${verb} ${chosen.map((id) => id + 1).join("|")}`] : [];
      });
    });

const arbitrarySequences = (weighted: boolean): fc.Arbitrary<Sequence> =>
  fc.integer({ min: 2, max: 6 }).chain((nodes) =>
    fc
      .record({ options: arbitraryOptions(nodes, weighted), steps: arbitrarySteps(nodes) })
      .map(({ options, steps }) => ({
        options,
        steps: [`start ${options.votes.map((_, id) => id + 1).join("|")}`, ...steps],
      })),
  );

function expectAgreement({ options, steps }: Sequence): void {
  const { tie, ...same } = options;
  const driver = createVotequorumDriver({ ...same, autoTieBreaker: tie });
  const reference = new ReferenceVotequorum(options);
  for (const step of steps) {
    driver.play(step);
    reference.play(step);
    const actual = options.votes.map((_, id) =>
      driver.world.running[id] === 1 ? `${driver.world.quorate[id] === 1} ${driver.numbers(id + 1).join(" ")}` : "none",
    );
    expect(actual, step).toEqual(reference.answers());
  }
}

describe("votequorum against a literal port of votequorum.c", () => {
  it("agrees message by message, under every pair of options", () => {
    fc.assert(fc.property(arbitrarySequences(false), expectAgreement), { numRuns: 200 });
  });

  it("agrees when nodes have weighted votes", () => {
    fc.assert(fc.property(arbitrarySequences(true), expectAgreement), { numRuns: 200 });
  });
});

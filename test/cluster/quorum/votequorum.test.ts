// Corosync 3.1.7 went through 65 sequences of starts, failures and partitions, with each node in its own network
// namespace. They cover two_node, wait_for_all, auto_tie_breaker, last_man_standing, allow_downscale, a quorum device,
// and combinations of options. After each step, the study recorded which nodes had quorum, and how they counted the
// votes. These tests replay the 643 observations, from votequorum.csv and votequorumPairs.csv in test/fixtures.

import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { CorosyncConfQuorumSettings } from "../../../src/cluster/quorum/corosync/votequorumSettings.js";
import { createVotequorumDriver, parseNodeList, type VotequorumDriver } from "./votequorumDriver.js";

const oneVoteEach = (nodes: number): number[] => new Array<number>(nodes).fill(1);

/** The table's option names as votequorum settings. */
const options: Record<string, (nodes: number) => Omit<CorosyncConfQuorumSettings, "votes">> = {
  default: () => ({}),
  two_node: () => ({ twoNode: true }),
  two_node_nowfa: () => ({ twoNode: true, waitForAll: false }),
  wfa: () => ({ waitForAll: true }),
  atb: () => ({ autoTieBreaker: "lowest" }),
  atb_list_3_2: () => ({ autoTieBreaker: [2, 1] }),
  lms: () => ({ lastManStanding: true }),
  lms_wfa: () => ({ lastManStanding: true, waitForAll: true }),
  allow_downscale: () => ({ allowDownscale: true }),
  qdevice_ffsplit_tblowest_votes1: () => ({ device: { algorithm: "ffsplit", tieBreaker: "lowest", votes: 1 } }),
  qdevice_lms_tblowest_votes2: () => ({ device: { algorithm: "lms", tieBreaker: "lowest", votes: 2 } }),
};

interface Row {
  readonly line: string;
  readonly run: string;
  readonly nodes: number;
  readonly options: string;
  readonly step: number;
  readonly action: string;
  readonly side: string;
  readonly quorate: string;
  readonly numbers: number[];
}

function readRows(): Row[] {
  const text = readFileSync(new URL("../../fixtures/votequorum.csv", import.meta.url), "utf8");
  const lines = text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return lines.slice(1).map((line) => {
    const [n = "", option = "", scenario = "", step, action = "", side = "", quorate = "", ...rest] = line.split(",");
    return {
      line,
      run: [n, option, scenario].join(","),
      nodes: Number(n),
      options: option,
      step: Number(step),
      action,
      side,
      quorate,
      numbers: rest.slice(0, 3).map(Number),
    };
  });
}

const rows = readRows();
const runs = [...new Set(rows.map(({ run }) => run))];

/**
 * Replays the steps of one run and calls `atRow` for each row at its step. A step without rows killed the last live
 * node.
 */
function replay(run: string, atRow: (row: Row, driver: VotequorumDriver) => void): void {
  const runRows = rows.filter((row) => row.run === run);
  const [{ nodes, options: option }] = runRows;
  const driver = createVotequorumDriver({ votes: oneVoteEach(nodes), ...options[option](nodes) });
  for (let step = 0; step <= Math.max(...runRows.map((row) => row.step)); step++) {
    const here = runRows.filter((row) => row.step === step);
    const living = [...driver.world.running.keys()].filter((node) => driver.world.running[node] === 1);
    driver.settle(here[0]?.action ?? `kill ${living.map((node) => node + 1).join("|")}`);
    for (const row of here) atRow(row, driver);
  }
}

describe("pairs of options measured on real corosync 3.1.7", () => {
  const options: Record<string, Omit<CorosyncConfQuorumSettings, "votes">> = {
    lms_atb_lowest: { lastManStanding: true, autoTieBreaker: "lowest" },
    lms_atb_lowest_early: { lastManStanding: true, autoTieBreaker: "lowest" },
    lms_atb_highest: { lastManStanding: true, autoTieBreaker: "highest" },
    lms_atb_list: { lastManStanding: true, autoTieBreaker: [2, 1] },
    lms_atb_wfa: { lastManStanding: true, autoTieBreaker: "lowest", waitForAll: true },
    lms_wfa: { lastManStanding: true, waitForAll: true },
    atb_wfa: { autoTieBreaker: "lowest", waitForAll: true },
  };
  const text = readFileSync(new URL("../../fixtures/votequorumPairs.csv", import.meta.url), "utf8");
  const measured = text
    .trimEnd()
    .split("\n")
    .filter((line) => !line.startsWith("#"))
    .slice(1)
    .map((line) => line.split(","));
  const replayed = [...new Set(measured.map(([n, option, run]) => `${n},${option},${run}`))];

  it("are in the fixture", () => expect([measured.length, replayed.length]).toEqual([352, 16]));

  it.each(replayed)("%s: every node matches the daemon, including expected votes and quorum", (run) => {
    const runRows = measured.filter(([n, option, name]) => `${n},${option},${name}` === run);
    const [nodes, option] = runRows[0];
    const driver = createVotequorumDriver({ votes: oneVoteEach(Number(nodes)), ...options[option] });
    const actual: string[] = [];
    const steps = [...new Set(runRows.map(([, , , step]) => Number(step)))];
    for (const step of steps) {
      const here = runRows.filter((row) => Number(row[3]) === step);
      if (option.endsWith("_early") && step > 0) driver.play(here[0][4]);
      else driver.settle(here[0][4]);
      for (const [, , , , action, node] of here) {
        actual.push([step, action, node, driver.quorate(node), ...driver.numbers(Number(node))].join(","));
      }
    }
    expect(actual).toEqual(runRows.map((row) => row.slice(3).join(",")));
  });
});

describe("the table measured on real corosync 3.1.7", () => {
  it("is in the fixture", () => {
    expect([rows.length, runs.length]).toEqual([291, 49]);
    expect(rows.filter(({ quorate }) => quorate.includes("/")).map(({ line }) => line)).toEqual([
      "4,atb,kills_hi,4,start 2,1+2,No/Yes,4,2,3,Quorate AutoTieBreaker,1",
      "4,lms,kills_hi,4,start 2,1+2,No/Yes,2,2,2,Quorate LastManStanding,1",
      "4,lms_wfa,kills_hi,4,start 2,1+2,No/Yes,2,2,2,Quorate WaitForAll LastManStanding,1",
    ]);
  });

  it("is reproduced row by row: who is quorate, and the first node's votes, expected votes and quorum", () => {
    const missed: string[] = [];
    let reproduced = 0;
    for (const run of runs) {
      replay(run, (row, driver) => {
        const [first = 0] = parseNodeList(row.side);
        const actual = [driver.quorate(row.side), ...driver.numbers(first + 1)].join(" ");
        if (actual === [row.quorate, ...row.numbers].join(" ")) reproduced++;
        else missed.push(`${row.line} -> ${actual}`);
      });
    }
    expect(missed).toEqual([]);
    expect(reproduced).toBe(291);
  });
});

describe("failure sequences", () => {
  const replayed = (
    settings: Omit<CorosyncConfQuorumSettings, "votes">,
    nodes: number,
    ...steps: string[]
  ): VotequorumDriver => {
    const driver = createVotequorumDriver({ votes: oneVoteEach(nodes), ...settings });
    driver.settle(
      `start ${oneVoteEach(nodes)
        .map((_, node) => node + 1)
        .join("|")}`,
    );
    for (const step of steps) driver.settle(step);
    return driver;
  };

  it("a node that was never quorate has no tie-breaker, and keeps disagreeing with its partner", () => {
    const atb = replayed({ autoTieBreaker: "lowest" }, 4, "kill 4", "kill 3", "kill 2", "start 2");
    expect([atb.quorate("1"), atb.quorate("2")]).toEqual(["Yes", "No"]);
    atb.settle("reform");
    expect([atb.quorate("1"), atb.quorate("2")]).toEqual(["Yes", "No"]);
  });

  it("a node that rejoins a shrunken cluster learns its size when the ring next forms", () => {
    const lms = replayed({ lastManStanding: true }, 4, "kill 4", "kill 3", "kill 2", "start 2");
    expect([lms.quorate("1"), lms.quorate("2"), lms.numbers(2)]).toEqual(["Yes", "No", [4, 2, 3]]);
    lms.settle("reform");
    expect([lms.quorate("1+2"), lms.numbers(2)]).toEqual(["Yes", [2, 2, 2]]);
  });

  it("the lowest node is that of the last quorate membership", () => {
    const halves = replayed({ autoTieBreaker: "lowest" }, 4, "split 1|2+3+4");
    halves.settle("split 1|2+3|4");
    expect([halves.quorate("1"), halves.quorate("2+3"), halves.quorate("4")]).toEqual(["No", "Yes", "No"]);
  });

  it("the tie-breaker applies to two halves of six nodes, but not to three pairs", () => {
    const six = replayed({ autoTieBreaker: "lowest" }, 6, "split 1+2|3+4|5+6");
    expect(["1+2", "3+4", "5+6"].map(six.quorate)).toEqual(["No", "No", "No"]);
    six.settle("heal");
    six.settle("split 1+2+3|4+5+6");
    expect(["1+2+3", "4+5+6"].map(six.quorate)).toEqual(["Yes", "No"]);
    const highest = replayed({ autoTieBreaker: "highest" }, 6, "split 1+2+3|4+5+6");
    expect(["1+2+3", "4+5+6"].map(highest.quorate)).toEqual(["No", "Yes"]);
  });

  it("a tie-breaker on an odd number of nodes is ignored without wait_for_all", () => {
    expect(replayed({ autoTieBreaker: "lowest" }, 5).rules.tieBreaker).toBe("none");
    expect(replayed({ autoTieBreaker: "lowest", waitForAll: true }, 5).rules.tieBreaker).toBe("lowest");
  });

  it("last_man_standing goes down to two nodes, and to one only if it is the tie-breaker", () => {
    const lms = { lastManStanding: true } as const;
    expect(replayed(lms, 4, "kill 4", "kill 3").quorate("1+2")).toBe("Yes");
    expect(replayed(lms, 4, "kill 4", "kill 3", "kill 2").quorate("1")).toBe("No");
    const both = { lastManStanding: true, autoTieBreaker: "lowest" } as const;
    expect(replayed(both, 4, "kill 4", "kill 3", "kill 2").quorate("1")).toBe("Yes");
    expect(replayed(both, 4, "kill 1", "kill 2", "kill 3").quorate("4")).toBe("No");
  });

  it("two losses within one window are too fast for last_man_standing", () => {
    const lms = replayed({ lastManStanding: true }, 4);
    lms.play("kill 4");
    lms.settle("kill 3");
    expect([lms.quorate("1+2"), lms.numbers(1)]).toEqual(["No", [4, 2, 3]]);
  });

  it("a message with no new information triggers no recount, so it does not lower the quorum under allow_downscale", () => {
    // The quorum is 3, because expected votes never count below the configured five. Two of the three remaining nodes
    // are inquorate.
    const options = { lastManStanding: true, allowDownscale: true } as const;
    const five = replayed(options, 5, "split 1+4+5|2+3", "split 1+5|2+3+4");
    expect([five.quorate("1+5"), five.numbers(1)]).toEqual(["No", [3, 2, 3]]);
  });

  it("last_man_standing can leave two quorate sides, if nodes dropped one by one form a majority of the old votes", () => {
    const lms = replayed({ lastManStanding: true }, 5, "split 1|2+3+4+5", "split 1|2|3+4+5", "split 1|2|3|4+5");
    lms.settle("split 1+2+3|4+5");
    expect([lms.quorate("1+2+3"), lms.quorate("4+5")]).toEqual(["Yes", "Yes"]);
  });

  it("wait_for_all does not prevent this for the last dropped node, which had lowered its expected votes to three", () => {
    const options = { lastManStanding: true, waitForAll: true } as const;
    const lms = replayed(options, 5, "split 1|2+3+4+5", "split 1|2|3+4+5", "split 1|2|3|4+5", "split 1+2+3|4+5");
    expect([lms.quorate("1+2"), lms.quorate("3"), lms.quorate("4+5")]).toEqual(["No", "Yes", "Yes"]);
  });

  it("a tie-breaker can also leave two quorate sides, if a node changes sides after the tie-breaker was cut off", () => {
    const even = replayed({ autoTieBreaker: "lowest" }, 4, "split 1|2+3+4", "split 1+4|2+3");
    expect([even.quorate("1"), even.quorate("2+3")]).toEqual(["Yes", "Yes"]);
    const odd = replayed({ autoTieBreaker: "lowest", waitForAll: true }, 3, "split 1+3|2", "split 1|2+3");
    expect([odd.quorate("1"), odd.quorate("2+3")]).toEqual(["Yes", "Yes"]);
  });

  it("two_node keeps both sides quorate after a split, so fencing must decide", () => {
    const pair = replayed({ twoNode: true }, 2, "split 1|2");
    expect([pair.quorate("1"), pair.quorate("2")]).toEqual(["Yes", "Yes"]);
  });

  it("wait_for_all waits only once", () => {
    const wfa = createVotequorumDriver({ votes: oneVoteEach(4), waitForAll: true });
    wfa.settle("start 1|2|3");
    expect(wfa.quorate("1+2+3")).toBe("No");
    wfa.settle("start 4");
    wfa.settle("split 1+2+3|4");
    expect([wfa.quorate("1+2+3"), wfa.quorate("4")]).toEqual(["Yes", "No"]);
  });

  it("with lms, qnetd picks the partition with more connected nodes, or else the tie-breaker's", () => {
    const device = { algorithm: "lms", tieBreaker: "highest", votes: 3 } as const;
    const more = replayed({ device }, 4, "splitboth 1+2+3|4");
    expect([more.quorate("1+2+3"), more.quorate("4")]).toEqual(["Yes", "No"]);
    const even = replayed({ device }, 4, "splitboth 1+2|3+4");
    expect([even.quorate("1+2"), even.quorate("3+4")]).toEqual(["No", "Yes"]);
  });

  it("with lms, qnetd does not move its vote to a newly connected partition", () => {
    const device = { algorithm: "lms", tieBreaker: "lowest", votes: 1 } as const;
    const pair = replayed({ device }, 2, "split 1|2+qnetd", "splitboth 1|2");
    expect([pair.quorate("1"), pair.quorate("2")]).toEqual(["No", "Yes"]);
  });

  it("rejects what Corosync rejects", () => {
    const device = { algorithm: "ffsplit", tieBreaker: "lowest", votes: 1 } as const;
    expect(() => createVotequorumDriver({ votes: oneVoteEach(2), device, twoNode: true })).toThrow("two_node");
    expect(() => createVotequorumDriver({ votes: oneVoteEach(4), device, autoTieBreaker: "lowest" })).toThrow(
      "auto_tie_breaker",
    );
    expect(() =>
      createVotequorumDriver({ votes: oneVoteEach(3), autoTieBreaker: "lowest", lastManStanding: true }),
    ).toThrow("odd");
    expect(() => createVotequorumDriver({ votes: [1, 0.5] })).toThrow("whole number");
  });
});

describe("properties", () => {
  const safe: Record<string, (nodes: number) => Omit<CorosyncConfQuorumSettings, "votes">> = {
    majority: () => ({}),
    waitForAll: () => ({ waitForAll: true }),
    ffsplit: () => ({ device: { algorithm: "ffsplit", tieBreaker: "lowest", votes: 1 } }),
    lms: (nodes) => ({ device: { algorithm: "lms", tieBreaker: "highest", votes: nodes - 1 } }),
  };

  /** Generates a step that splits the nodes into up to three partitions, heals them, or kills or starts a node. */
  const arbitraryStep = (nodes: number): fc.Arbitrary<string> =>
    fc.oneof(
      fc.array(fc.integer({ min: 0, max: 2 }), { minLength: nodes, maxLength: nodes }).map((part) => {
        const parts = [0, 1, 2].map((p) => part.flatMap((of, node) => (of === p ? [node + 1] : [])).join("+"));
        return `splitboth ${parts.filter((text) => text !== "").join("|")}`;
      }),
      fc.constant("heal"),
      fc.integer({ min: 1, max: nodes }).map((node) => `kill ${node}`),
      fc.integer({ min: 1, max: nodes }).map((node) => `start ${node}`),
    );

  const quorateSides = (driver: VotequorumDriver, steps: readonly string[]): number => {
    const nodes = driver.rules.nodes;
    let split = "";
    let max = 0;
    for (const step of steps) {
      driver.settle(step);
      if (step.startsWith("split")) split = step.slice("splitboth ".length);
      if (step === "heal") split = "";
      const sides =
        split === ""
          ? [
              oneVoteEach(nodes)
                .map((_, node) => node + 1)
                .join("+"),
            ]
          : split.split("|");
      max = Math.max(max, sides.filter((side) => driver.quorate(side).includes("Yes")).length);
    }
    return max;
  };

  it.each(Object.keys(safe))("no two partitions are quorate if expected votes never decrease: %s", (name) => {
    const sequence = fc
      .integer({ min: 2, max: 6 })
      .chain((nodes) =>
        fc.record({ nodes: fc.constant(nodes), steps: fc.array(arbitraryStep(nodes), { maxLength: 12 }) }),
      );
    fc.assert(
      fc.property(sequence, ({ nodes, steps }) => {
        const driver = createVotequorumDriver({ votes: oneVoteEach(nodes), ...safe[name](nodes) });
        const started = [
          `start ${oneVoteEach(nodes)
            .map((_, node) => node + 1)
            .join("|")}`,
          ...steps,
        ];
        return quorateSides(driver, started) <= 1;
      }),
      { numRuns: 100 },
    );
  });

  it.each(["lowest", "highest", "list"] as const)(
    "a single split of a healthy cluster leaves at most one side quorate: %s",
    (tie) => {
      const sequence = fc
        .integer({ min: 2, max: 7 })
        .chain((nodes) => arbitraryStep(nodes).map((step) => ({ nodes, step })));
      fc.assert(
        fc.property(sequence, ({ nodes, step }) => {
          const autoTieBreaker = tie === "list" ? [nodes - 1, 0] : tie;
          const driver = createVotequorumDriver({ votes: oneVoteEach(nodes), autoTieBreaker, waitForAll: true });
          return (
            quorateSides(driver, [
              `start ${oneVoteEach(nodes)
                .map((_, node) => node + 1)
                .join("|")}`,
              step,
            ]) <= 1
          );
        }),
        { numRuns: 100 },
      );
    },
  );

  it("a copy of the cells behaves like the original", () => {
    const original = createVotequorumDriver({ votes: oneVoteEach(4), lastManStanding: true, waitForAll: true });
    for (const step of ["start 1|2|3|4", "split 1|2+3+4"]) original.settle(step);
    const copy = createVotequorumDriver({ votes: oneVoteEach(4), lastManStanding: true, waitForAll: true });
    for (const step of ["start 1|2|3|4", "split 1|2+3+4"]) copy.play(step);
    copy.world.cells.set(original.world.cells);
    for (const driver of [original, copy]) for (const step of ["split 1|2|3+4", "heal"]) driver.settle(step);
    expect([...copy.world.cells]).toEqual([...original.world.cells]);
  });
});

import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PendingEventHeap } from "../../src/kernel/pendingEventHeap.js";
import { RandomStream } from "../../src/kernel/random/randomStream.js";

/** A slow but obviously correct reference: a list that is kept sorted by time and stamp. */
class SortedList {
  private entries: { time: number; id: number; stamp: number }[] = [];

  schedule(time: number, id: number, stamp: number): void {
    this.entries.push({ time, id, stamp });
    this.entries.sort((a, b) => a.time - b.time || a.stamp - b.stamp);
  }
  earliest(): number {
    return this.entries[0]?.time ?? Infinity;
  }
  take(): { time: number; id: number; stamp: number } | undefined {
    return this.entries.shift();
  }
  clear(): void {
    this.entries = [];
  }
  get size(): number {
    return this.entries.length;
  }
}

describe("Agenda", () => {
  it("returns entries in time order, with their stamps", () => {
    const agenda = new PendingEventHeap(4);
    agenda.schedule(30, 1, 100);
    agenda.schedule(10, 2, 200);
    agenda.schedule(20, 3, 300);
    expect(agenda.nextTime()).toBe(10);
    expect([agenda.take(), agenda.takenTime, agenda.takenStamp]).toEqual([2, 10, 200]);
    expect([agenda.take(), agenda.takenTime, agenda.takenStamp]).toEqual([3, 20, 300]);
    expect(agenda.size).toBe(1);
    expect([agenda.take(), agenda.takenTime, agenda.takenStamp]).toEqual([1, 30, 100]);
    expect([agenda.size, agenda.nextTime(), agenda.take()]).toEqual([0, Infinity, -1]);
  });

  it("orders equal times by stamp, regardless of insertion order", () => {
    const agenda = new PendingEventHeap(2);
    for (let id = 0; id < 100; id++) agenda.schedule(5, id, (37 * id) % 100);
    const inOrder = Array.from({ length: 100 }, (_, stamp) => (73 * stamp) % 100);
    for (let stamp = 0; stamp < 50; stamp++) {
      expect(agenda.take()).toBe(inOrder[stamp]);
      agenda.schedule(5, 100 + stamp, 100 + stamp);
    }
    for (let stamp = 50; stamp < 100; stamp++) expect(agenda.take()).toBe(inOrder[stamp]);
    for (let id = 100; id < 150; id++) expect(agenda.take()).toBe(id);
  });

  it("lets an owner cancel an entry by advancing its stamp", () => {
    const agenda = new PendingEventHeap(2);
    const stamps = [0, 0];
    agenda.schedule(1, 0, stamps[0]);
    agenda.schedule(2, 1, stamps[1]);
    stamps[0]++;
    agenda.schedule(3, 0, stamps[0]);
    const fired: number[] = [];
    while (agenda.size > 0) {
      const id = agenda.take();
      if (stamps[id] === agenda.takenStamp) fired.push(agenda.takenTime);
    }
    expect(fired).toEqual([2, 3]);
  });

  it("removes everything when cleared, including a vacant root", () => {
    const agenda = new PendingEventHeap(2);
    agenda.schedule(1, 1, 0);
    agenda.schedule(2, 2, 0);
    agenda.take();
    agenda.clear();
    expect([agenda.size, agenda.nextTime(), agenda.take()]).toEqual([0, Infinity, -1]);
    agenda.schedule(7, 7, 0);
    expect([agenda.size, agenda.take()]).toEqual([1, 7]);
  });

  it("behaves like a sorted list under any sequence of operations", { tags: "deep" }, () => {
    // Few distinct times, so that ties are common.
    const action = fc.oneof(
      { weight: 60, arbitrary: fc.record({ time: fc.nat({ max: 12 }), id: fc.nat() }) },
      { weight: 50, arbitrary: fc.constant("take" as const) },
      { weight: 20, arbitrary: fc.constant("earliest" as const) },
      { weight: 1, arbitrary: fc.constant("clear" as const) },
    );
    fc.assert(
      fc.property(fc.array(action, { maxLength: 300, size: "max" }), (actions) => {
        const agenda = new PendingEventHeap(1);
        const reference = new SortedList();
        for (const [n, step] of actions.entries()) {
          if (step === "clear") {
            agenda.clear();
            reference.clear();
          } else if (step === "earliest") {
            expect(agenda.nextTime()).toBe(reference.earliest());
          } else if (step === "take") {
            const expected = reference.take();
            const id = agenda.take();
            if (expected === undefined) expect(id).toBe(-1);
            else expect({ time: agenda.takenTime, id, stamp: agenda.takenStamp }).toEqual(expected);
          } else {
            // Unique stamps in arbitrary order.
            const stamp = (97 * n) % 307;
            agenda.schedule(step.time, step.id, stamp);
            reference.schedule(step.time, step.id, stamp);
          }
          expect(agenda.size).toBe(reference.size);
        }
      }),
      { numRuns: 60 },
    );
  });

  it("keeps 100,000 entries in order under continuous insertion and removal", () => {
    const agenda = new PendingEventHeap(16);
    const stream = new RandomStream();
    stream.seed(1, 2, 3, 4);
    const pending = 100_000;
    for (let id = 0; id < pending; id++) agenda.schedule(stream.exponential(), id, 0);
    let now = 0;
    for (let i = 0; i < 200_000; i++) {
      const id = agenda.take();
      if (agenda.takenTime < now) throw new Error("out of order");
      now = agenda.takenTime;
      agenda.schedule(now + stream.exponential(), id, 0);
    }
    expect(agenda.size).toBe(pending);
    expect(Math.abs(now - 2)).toBeLessThan(0.05);
    const ids = new Set<number>();
    while (agenda.size > 0) ids.add(agenda.take());
    expect(ids.size).toBe(pending);
  });
});

import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { withPool } from "../../src/kernel/tasks/task.js";
import { Dispatcher } from "../../src/parallel/dispatcher.js";
import { cores, Threads } from "../../src/parallel/threads.js";
import { Blocks } from "../../src/study/method/blocks.js";

/** The mocked clock, in milliseconds. */
let now = 0;

let threads: Threads | undefined;

beforeEach(() => {
  vi.spyOn(performance, "now").mockImplementation(() => now);
  vi.stubEnv("SLURM_CPUS_PER_TASK", "2");
});

afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  await threads?.close();
});

it("explicitly requested threads start after half a second", () => {
  threads = new Threads(2);
  expect(threads.count(0)).toBe(0);
  now += 499;
  expect(threads.count(0)).toBe(0);
  now += 2;
  expect(threads.count(0)).toBe(1);
});

it.skipIf(cores() < 2)("by default, the second of two cores is left to the JIT compiler during warm-up", () => {
  threads = new Threads(undefined);
  threads.count(0);
  now += 7999;
  expect(threads.count(0)).toBe(0);
  now += 2;
  expect(threads.count(0)).toBe(1);
});

it.skipIf(cores() < 2)("work that is forecast to be long starts threads at once", () => {
  threads = new Threads(undefined);
  const pool = new Dispatcher([threads]);
  const [short, long] = [{}, {}];
  for (const work of [short, long]) pool.advanced(work, 0);
  now += 100;
  pool.advanced(short, 0.2);
  expect(pool.room()).toBe(0);
  pool.advanced(long, 0.01);
  expect(pool.room()).toBeGreaterThan(0);
});

describe.skipIf(cores() < 2)("replications", () => {
  /**
   * Runs replications of a millisecond each, with a pause after each stopping check.
   * @returns whether a thread was started.
   */
  function startsThread(looks: readonly { until: number; made: number }[], pause = 0): Promise<boolean> {
    threads = new Threads(undefined);
    vi.spyOn(threads, "offer").mockImplementation(() => {});
    const pool = new Dispatcher([threads]);
    const blocks = new Blocks(() => ({ name: "none", about: {}, part: [], run: () => null }));
    return withPool(pool, () => {
      let done = 0;
      for (const { until, made } of looks) {
        blocks.until = until;
        for (; done < made; done++, now++) blocks.after(done, 1000 * done);
        blocks.drop();
        now += pause;
      }
      return pool.room() > 0;
    });
  }

  it.each([
    [500, false],
    [800, true],
  ])("of unknown number start a thread after a while: %d ms, %s", async (made, starts) => {
    expect(await startsThread([{ until: Number.POSITIVE_INFINITY, made }])).toBe(starts);
  });

  it("do not appear slow because of other work between two stopping checks", async () => {
    const looks = [100, 1200].map((until) => ({ until, made: until }));
    expect(await startsThread(looks, 1000)).toBe(false);
  });
});

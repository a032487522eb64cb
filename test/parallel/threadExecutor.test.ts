import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { withTaskPool } from "../../src/kernel/tasks/taskPool.js";
import { TaskDispatcher } from "../../src/parallel/taskDispatcher.js";
import { countAvailableCores, ThreadExecutor } from "../../src/parallel/threadExecutor.js";
import { MonteCarloBatchScheduler } from "../../src/study/method/replicationBatchScheduler.js";

/** The mocked clock, in milliseconds. */
let now = 0;

let threads: ThreadExecutor | undefined;

beforeEach(() => {
  vi.spyOn(performance, "now").mockImplementation(() => now);
  vi.spyOn(process, "cpuUsage").mockImplementation(() => ({ user: 1000 * now, system: 0 }));
  vi.stubEnv("SLURM_CPUS_PER_TASK", "2");
});

afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  await threads?.close();
});

it("explicitly requested threads start after half a second", () => {
  threads = new ThreadExecutor(2);
  expect(threads.capacity(0)).toBe(0);
  now += 499;
  expect(threads.capacity(0)).toBe(0);
  now += 2;
  expect(threads.capacity(0)).toBe(1);
});

it.skipIf(countAvailableCores() < 2)(
  "by default, the second of two cores is left to the JIT compiler during warm-up",
  () => {
    threads = new ThreadExecutor(undefined);
    threads.capacity(0);
    now += 7999;
    expect(threads.capacity(0)).toBe(0);
    now += 2;
    expect(threads.capacity(0)).toBe(1);
  },
);

it.skipIf(countAvailableCores() < 2)("work that is forecast to be long starts threads at once", () => {
  threads = new ThreadExecutor(undefined);
  const pool = new TaskDispatcher([threads]);
  const short = {};
  const long = {};
  for (const work of [short, long]) pool.reportProgress(work, 0);
  now += 100;
  pool.reportProgress(short, 0.2);
  expect(pool.lookahead()).toBe(0);
  pool.reportProgress(long, 0.01);
  expect(pool.lookahead()).toBeGreaterThan(0);
});

describe.skipIf(countAvailableCores() < 2)("replications", () => {
  /**
   * Runs replications of a millisecond each, with a pause after each stopping check.
   * @returns whether a thread was started.
   */
  function startsThread(checks: readonly { until: number; made: number }[], pause = 0): Promise<boolean> {
    threads = new ThreadExecutor(undefined);
    vi.spyOn(threads, "submit").mockImplementation(() => {});
    const pool = new TaskDispatcher([threads]);
    const blocks = new MonteCarloBatchScheduler(() => ({ name: "none", about: {}, part: [], run: () => null }));
    return withTaskPool(pool, () => {
      let done = 0;
      for (const { until, made } of checks) {
        blocks.until = until;
        for (; done < made; done++, now++) blocks.takeBlock(done, 1000 * done);
        blocks.drop();
        now += pause;
      }
      return pool.lookahead() > 0;
    });
  }

  it.each([
    [500, false],
    [800, true],
  ])("of unknown number start a thread after a while: %d ms, %s", async (made, starts) => {
    expect(await startsThread([{ until: Number.POSITIVE_INFINITY, made }])).toBe(starts);
  });

  it("do not appear slow because of other work between two stopping checks", async () => {
    const checks = [100, 1200].map((until) => ({ until, made: until }));
    expect(await startsThread(checks, 1000)).toBe(false);
  });
});

it("starts no thread for short work that a busy machine draws out", () => {
  threads = new ThreadExecutor(2);
  vi.mocked(process.cpuUsage).mockReturnValue({ user: 1000 * now, system: 0 });
  threads.capacity(0);
  now += 60_000;
  expect(threads.capacity(0)).toBe(0);
});

import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { Dispatcher } from "../../src/pool/dispatcher.js";
import { cores, Threads } from "../../src/pool/threads.js";

/** Milliseconds on the clock, and those that all cores together have worked. */
const time = { now: 0, worked: 0 };

function pass(milliseconds: number, busyCores: number): void {
  time.now += milliseconds;
  time.worked += milliseconds * busyCores;
}

let threads: Threads | undefined;

beforeEach(() => {
  vi.spyOn(performance, "now").mockImplementation(() => time.now);
  vi.spyOn(process, "cpuUsage").mockImplementation((before) => ({
    user: 1000 * time.worked - (before?.user ?? 0),
    system: 0,
  }));
  vi.stubEnv("SLURM_CPUS_PER_TASK", "2");
});

afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  await threads?.close();
});

it("threads that are asked for start after half a second, however busy the cores are", () => {
  threads = new Threads(2);
  expect(threads.count(0)).toBe(0);
  pass(499, 2);
  expect(threads.count(0)).toBe(0);
  pass(2, 2);
  expect(threads.count(0)).toBe(1);
});

it.skipIf(cores() < 2)("unless told, a thread waits for a core that is idle", () => {
  threads = new Threads(undefined);
  threads.count(0);
  pass(1000, 1.5);
  expect(threads.count(0)).toBe(0);
  pass(1000, 1.1);
  expect(threads.count(0)).toBe(1);
});

it.skipIf(cores() < 2)("work whose pace shows that it is long starts them at once", () => {
  threads = new Threads(undefined);
  const pool = new Dispatcher([threads]);
  const [short, long] = [{}, {}];
  for (const work of [short, long]) pool.advanced(work, 0);
  pass(100, 2);
  pool.advanced(short, 0.2);
  expect(pool.room()).toBe(0);
  pool.advanced(long, 0.01);
  expect(pool.room()).toBeGreaterThan(0);
});

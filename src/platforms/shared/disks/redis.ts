import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { DiskReaction } from "../incident/disk.js";

/** What a Redis server does whose disk hangs, whoever watches it. */
export const SLOW_APPEND: DiskReaction<"freeze"> = {
  as: "freeze",
  after: deterministic({ value: 2 }),
  does: "with appendonly the master puts its writes off for 2 s, and then stands still in one",
  source: "redis aof.c",
};

// The ways to say when a node with `--heartbeat` is declared down.

import { createInputError } from "../../input/diagnostics/inputError.js";
import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import { parseDuration, serializeDuration } from "../../input/units/duration.js";
import { quantity } from "../../input/units/optionParsers.js";
import { type Flags, parseIntegerFlag } from "../../jobs/question/flagValues.js";
import { printAssumption } from "../terminal/inputWarnings.js";
import { stringFlag } from "./flagHelpers.js";

const GROUP = "Failures and recovery:";

/** The flags that only complete `--heartbeat`. */
export const HEARTBEAT_FLAGS = {
  "missed-heartbeats": stringFlag(
    GROUP,
    "With --heartbeat, the number of missed heartbeats after which a node is declared down.",
  ),
  timeout: stringFlag(
    GROUP,
    "With --heartbeat, the silence after which a node is declared down: a multiple of the interval, such as 20s.",
  ),
};

/**
 * Reads `--heartbeat 5s` with `--missed-heartbeats 4`, `--timeout 20s` or `--detection 20s` as `--heartbeat 5s,4`.
 * Returns the flags to change.
 * @throws InputError if they contradict each other, or if there is no heartbeat to complete.
 */
export function joinHeartbeatFlags(flags: Flags): Flags {
  const own = Object.keys(HEARTBEAT_FLAGS).filter((name) => flags[name] !== undefined);
  if (flags.heartbeat === undefined) {
    if (own.length === 0) return {};
    const others =
      own[0] === "timeout" ? "; other timeouts are --detection, --max-time, and those of a platform in --set" : "";
    throw createInputError(`--${own[0]}`, `needs the interval of the heartbeats${others}`, "--heartbeat 1s");
  }
  const given = flags.detection === undefined ? own : [...own, "detection"];
  const [every = "", stated] = String(flags.heartbeat)
    .split(",")
    .map((part) => part.trim());
  const interval = parseDuration(every);
  if (given.length === 0) return {};
  const removed = Object.fromEntries(given.map((name) => [name, undefined]));
  // The flag reports its own faulty value.
  if (!("value" in interval && interval.value > 0)) return removed;
  const counts = given.map((name) => countMisses(name, flags[name], interval.value));
  const misses = stated === undefined ? counts[0]! : Number(stated);
  const other = counts.findIndex((count) => count !== misses);
  if (other >= 0)
    throw createInputError(
      `--${given[other]}`,
      `means ${formatCountWithNoun(counts[other]!, "missed heartbeat")}, but --${stated === undefined ? given[0] : "heartbeat"} says ${stated ?? misses}; keep one of them`,
    );
  if (given.includes("detection"))
    printAssumption(
      `you gave --detection ${flags.detection} with a heartbeat; this uses it as the timeout, after ${misses} missed heartbeats`,
    );
  return { ...removed, heartbeat: stated === undefined ? `${every},${misses}` : flags.heartbeat };
}

/** @throws InputError if a timeout is no multiple of the interval. */
function countMisses(name: string, text: unknown, interval: number): number {
  if (name === "missed-heartbeats") return parseIntegerFlag(`--${name}`, text, 1);
  const count = quantity(parseDuration)(String(text), `--${name}`) / interval;
  const whole = Math.max(1, Math.round(count));
  if (Math.abs(count - whole) < 1e-9 * whole) return whole;
  throw createInputError(
    `--${name}`,
    `"${text}" is not a multiple of the heartbeat interval of ${serializeDuration(interval)}`,
    serializeDuration(whole * interval),
  );
}

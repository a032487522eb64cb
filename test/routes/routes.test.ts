import fc from "fast-check";
import { describe, it } from "vitest";
import {
  checkCapacity,
  checkCluster,
  checkCurrentSetup,
  checkPlan,
  checkRepository,
  clusters,
  loads,
  questions,
  repositories,
} from "./routes.js";

/** Each group of routes, with its generator and the number of systems in the deep group. */
const ROUTES = [
  ["flags, a scenario, a stack, compare and a stack's plan", clusters, checkCluster, 70],
  ["plan --today and run", clusters, checkCurrentSetup, 40],
  ["plan --out and run", questions, checkPlan, 30],
  ["capacity and run", loads, checkCapacity, 40],
  ["check, run and import on a folder", repositories, checkRepository, 40],
] as const;

describe.each(ROUTES)("one system gets one answer from %s", (_, systems, check, count) => {
  const [first, ...others] = fc
    .sample<unknown>(systems, { seed: 1, numRuns: count })
    .map((system) => [JSON.stringify(system), system]);
  it.each([first])("%s", (_, system) => check(system));
  it.each(others.map((entry, i) => [i + 2, ...entry]))("%i: %s", { tags: "deep" }, (_i, _, system) => check(system));
});

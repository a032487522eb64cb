import { expect, it } from "vitest";
import { enforceEventLimit, TooManyEventsError } from "../../../src/solvers/simulation/eventLimit.js";
import { runHasim } from "../runCli.js";

const server = `
architecture: single
nodes: 1
node: {failures: {loose contact: {mtbf: 10s, mttr: 1s}}}
`;

it("a scenario with too many events is rejected with a short message, as soon as that can be predicted", async () => {
  const args = ["run", "server.yaml", "--method", "monte-carlo", "--years", "1000"];
  const { stderr, stdout, code } = await runHasim(args, { "server.yaml": server });
  expect(stdout).toBe("");
  expect(stderr).toMatch(/^hasim: a single run has more than 30 million events, .* shorten the period/);
  expect(code).toBe(2);
});

it("a Markov chain that is too large is rejected with a short message, not as an internal error", async () => {
  const servers = {
    "servers.yaml":
      "architecture: n+1\nnodes: 12\nnode: {failures: {a: {mtbf: 1y, mttr: 8h}, b: {mtbf: 2y, mttr: 4h}}}\n",
  };
  const { stderr, stdout, code } = await runHasim(["solve", "servers.yaml", "--max-states", "50"], servers);
  expect(stdout).toBe("");
  expect(stderr).toMatch(/^hasim: the Markov chain has .* simulate instead/);
  expect(code).toBe(2);
});

it("the event limit allows for a run slowing down, but never exceeds its maximum", () => {
  expect(enforceEventLimit(1e5, 1, 300)).toBe(3e7);
  expect(enforceEventLimit(3e7, 1, 1)).toBe(3e7);
  expect(() => enforceEventLimit(1e5, 1, 1000)).toThrow(TooManyEventsError);
  expect(() => enforceEventLimit(3e7 + 1, 1, 1)).toThrow(TooManyEventsError);
});

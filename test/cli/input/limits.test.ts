// @module-tag deep
import { describe, expect, it } from "vitest";
import { simulate } from "../../../src/index.js";
import { decodeShareLink, encodeShareLink } from "../../../src/web/shareLink.js";
import { runHasim } from "../runCli.js";

/** A scenario with one failure per ten million years, which no event limit stops. */
const RELIABLE = "architecture: n+1\nnodes: 5000\nnode: {failures: {rare: {mtbf: 10000000y, mttr: 1h}}}\n";

describe("input beyond a limit is rejected before memory is allocated", () => {
  it.each([
    ["run n+1 --nodes 5000 --horizon 900000y", "more than 30 million events"],
    ["run reliable.yaml --horizon 900000y --method monte-carlo", "services × years must be at most 100 million"],
    ["run single --runs 999999999999", "the limit is 1000000000"],
    ["solve single --phases repair=999999999", "more than 300000 states"],
  ])("%s", async (args, message) => {
    const before = process.memoryUsage().arrayBuffers;
    const { code, stderr } = await runHasim(args.split(" "), { "reliable.yaml": RELIABLE });
    expect(stderr).toContain(message);
    expect(code).toBe(2);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(500e6);
  });

  it.each([
    ["1%", "at most 100000"],
    ["{share: 1%, burst: 100}", "at most 1000 "],
  ])("too many missed heartbeats under a loss of %s", async (loss, message) => {
    const text = `architecture: active-passive\nnetwork: {loss: ${loss}}\ndetection: {heartbeat: {every: 1s, misses: 999999999}}`;
    expect(await runHasim(["run", "s.yaml"], { "s.yaml": text })).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    });
  });

  it("in the library", () => {
    expect(() => simulate("architecture: single", {}, { replications: 1e12 })).toThrow("at most 1000000000");
  });

  it("on the web page, for a link that decompresses to a huge size", async () => {
    const hash = await encodeShareLink({ setting: { scenario: " ".repeat(65 * 1024 * 1024) } });
    await expect(decodeShareLink(hash)).rejects.toThrow("damaged");
  });
});

describe("an experiment that reaches the event limit", () => {
  const drill = (at: string, network = "network: {loss: 0.01%}\n") => {
    const faults = `[{at: 1min, kind: loss, share: 0.01%, target: node-2, for: 1min}, {at: ${at}, kind: kill, target: primary}]`;
    const experiment = `{lasts: 30d, thresholds: [errorRate == 0], faults: ${faults}}`;
    const text = `architecture: active-passive\ndetection: {heartbeat: {every: 1s, misses: 3}}\n${network}experiment: ${experiment}`;
    return runHasim(["drill", "s.yaml"], { "s.yaml": text });
  };

  it("is rejected, not passed, if a fault has not been injected yet", async () => {
    expect(await drill("20d")).toMatchObject({ code: 2, stderr: expect.stringContaining("limit of 1000000 events") });
  });

  it("does not reach it with heartbeats that cannot be lost", async () => {
    expect(await drill("20d", "")).toMatchObject({ code: 1, stderr: "" });
  });
});

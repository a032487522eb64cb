// @module-tag deep
import { describe, expect, it } from "vitest";
import { runHasim } from "./runCli.js";

const unwrap = (text: string): string => text.replace(/\s+/g, " ");

describe("hasim models", () => {
  it("opens with a sentence, and counts and explains the grades", async () => {
    const { stdout } = await runHasim(["models", "platforms.etcd"]);
    expect(stdout.split("\n")[0]).toBe('hasim has 8 default values matching "platforms.etcd".');
    expect(unwrap(stdout)).toMatch(/measured 0 from .* derived 0 .* vendor 6 from the .* estimate 1 a .* choice 1 a /);
    expect(unwrap(stdout)).toContain("Setting: Number of voting members, including the leader.");
    expect(unwrap(stdout)).toContain("Setting: Initial delay before a client retries");
    expect(stdout).not.toContain("{default}");
  });

  it("shows the grade derived, which JSON has beside the released grade", async () => {
    const run = async (...args: string[]) => (await runHasim(args)).stdout;
    const solve = ["solve", "--arch", "single"];
    const graded = { grade: "measured", derived: true };
    expect(unwrap(await run("models", "failures.hardware.life"))).toMatch(/derived 1 .* Source \(derived\)/);
    expect(JSON.parse(await run("models", "failures.hardware.life", "--json"))).toMatchObject([graded]);
    expect(JSON.parse(await run("models", "failures.gpu.life", "--json"))[0]).not.toHaveProperty("derived");
    expect(unwrap(await run(...solve, "--details"))).toContain("mean 34.5 years (derived)");
    const { assumptions, forecast } = JSON.parse(await run(...solve, "--json"));
    expect(assumptions).toContainEqual(
      expect.objectContaining({ ...graded, source: expect.stringContaining("more than 5 of 64,000 servers") }),
    );
    for (const used of [assumptions, forecast.assumptions])
      expect(used).toContainEqual(expect.objectContaining(graded));
  });

  it("explains only the terms that occur in the list", async () => {
    const { stdout } = await runHasim(["models", "site.zone"]);
    expect(unwrap(stdout)).toContain("life time between failures (MTBF)");
    expect(stdout).not.toContain("mended");
  });

  it.each([
    ["patroni", "platforms.patroni"],
    ["repiar", "repair"],
  ])("suggests a group for %s", async (prefix, group) => {
    const { stderr } = await runHasim(["models", prefix]);
    expect(unwrap(stderr)).toContain(`"hasim models ${group}"`);
  });
});

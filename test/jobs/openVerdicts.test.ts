// @module-tag deep
import { describe, expect, it } from "vitest";
import { runHasim } from "../cli/runCli.js";

async function ask(command: string) {
  const { code, stdout, stderr } = await runHasim(command.split(" "));
  expect(code, stderr).toBeLessThan(2);
  return { code, stdout, text: stdout.replace(/\s+/g, " ") };
}
const solve = async (command: string) => JSON.parse((await ask(`${command} --method episodes --json`)).stdout);

describe("the RTO of a single server, which a repair would meet", () => {
  it.each([
    ["--rto 3d", "missed", "copy"],
    ["--rto node=3d", "missed", "copy"],
    ["--rto 3d --scope infrastructure", "missed", "copy"],
    ["--rto 3d --set backup.every=1d", "inconclusive", "restore"],
    ["--rto application=3d", "met", undefined],
    ["--rto 3d --state stateless", "met", undefined],
  ])("with %s is %s in run and compare", async (flags, verdict, lacks) => {
    const { results } = await solve(`compare --arch single,backup-and-restore --safeguards false ${flags}`);
    for (const { rto, objectives, assessment } of [
      results[0],
      await solve(`run --arch single --safeguards false ${flags}`),
    ]) {
      expect([rto.verdict, objectives[0].verdict, rto.lacks]).toEqual([verdict, verdict, lacks]);
      expect(assessment.targets[0].verdicts.cluster === "met").toBe(verdict === "met");
    }
    expect(results[1].rto.verdict).toBe("met");
  });

  it("is missed in a plan that adds no safeguards", async () => {
    const { text } = await ask(
      "plan --arch single --safeguards false --rto 3d --set needs.safeguards.waive=[storage,backup]",
    );
    expect(text).toMatch(/Neither \S+ ✗/);
  });
});

it("names a method that decides a target within the solver's error", async () => {
  const { unavailability } = await solve("run --arch single --safeguards false");
  const target = `--scope cluster --availability ${(100 * (1 - 1.005 * unavailability.mean)).toFixed(8)}%`;
  const question = `compare --arch single,active-passive --safeguards false ${target}`;
  expect(await ask(question)).toMatchObject({ code: 1, text: expect.stringContaining("use --method exact") });
  expect(await ask(`${question} --method exact`)).toMatchObject({
    code: 0,
    text: expect.not.stringContaining("--method"),
  });
});

it("offers a way out that works if every target must be relaxed, and settings tuned", async () => {
  const plan = "plan --arch active-passive --safeguards false --max-nodes 2";
  const { text } = await ask(`${plan} --rto 1s --rpo 1ms --availability 99.9999% --budget $10k/y`);
  const [, availability, rto, rpo, budget] =
    /availability of (\S+), an RTO of (\S+), an RPO of (\S+) and a budget of (\S+)/.exec(text)!;
  const relaxed = `--availability ${availability} --rto ${rto} --rpo ${rpo} --budget ${budget}/y`;
  expect((await ask(`${plan} ${relaxed}`)).code).toBe(0);
});

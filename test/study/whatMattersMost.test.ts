import { execFileSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import type { RunResult } from "../../src/results/runResult.js";
import { includeVariedDefaults, runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";

includeVariedDefaults();

const FILES = {
  "pilot.yaml": `
architecture: active-passive
prices: cloud
recovery:
  strategy: pilot-light
  detect: 2min
  declare: 2min
  steps: [{name: scaleUp, takes: 10min}, {name: redirect, takes: 1min}]`,
};
const PAIR = "--arch active-passive";
const PILOT_LIGHT = "pilot.yaml --survive region --rto region=30m";
const LARGE_RESTORE = `${PAIR} --data-size 40TB --survive site --recovery-place cloud --rto site=48h`;

async function print(command: string, ...more: string[]): Promise<string> {
  const { stdout, stderr } = await runHasim([...command.split(" "), ...more], FILES);
  expect(stderr).toBe("");
  return stdout;
}
const run = async (flags: string, ...more: string[]): Promise<RunResult> =>
  JSON.parse(await print(`run ${flags} --method episodes --json`, ...more));
const unwrap = (text: string): string => text.replace(/\s+/g, " ");

/** Returns the arguments that a shell makes of the first hint on a screen. */
const pasteHint = (screen: string): string[] =>
  execFileSync("sh", ["-c", `printf '%s\\n' ${/Set yours:\s+(.+)/.exec(screen)![1]}`], { encoding: "utf8" })
    .trimEnd()
    .split("\n");

describe("what matters most", () => {
  it("is the chance of a failed launch, without which the stated times add up", async () => {
    const { what, failure, share } = (await run(PILOT_LIGHT, "--failover-time", "30s")).whatMattersMost!;
    expect([what, share]).toEqual(["recovery.steps.scaleUp.rush", 0.9]);
    expect(failure!.chance).toBeCloseTo(0.1, 9);
    expect(failure!.secondsWithout).toBeCloseTo((2 + 2 + 10 + 1) * 60 + 30, 6);
  });

  it("is the user's own value if that decides a miss", { tags: "deep" }, async () => {
    const found = (await run(`${PAIR} --failover-time 30m --detection 10s --rto 5m`)).whatMattersMost!;
    expect(found).toMatchObject({ metric: "rto", isMet: false, what: "failover", isStated: true });
    expect(found.seconds / 1810).toBeCloseTo(1, 2);
  });
});

describe("what matters most", { tags: "deep" }, () => {
  it("saves the difference of two transfer times with a faster restore", async () => {
    const { seconds, alternative } = (await run(LARGE_RESTORE)).whatMattersMost!;
    expect(seconds - alternative!.seconds).toBeCloseTo(40e12 / 100e6 - 40e12 / 680e6, 0);
  });

  it("gives the percentile of a lognormal failover that never fails", async () => {
    const { what, failure } = (
      await run(`${PAIR} --safeguards false --scope cluster --detection 5s --rto 5m --compliance 99%`)
    ).whatMattersMost!;
    expect(what).toBe("coverage");
    const p99 = 5 + 30 * Math.exp(-0.125 + 0.5 * 2.3263);
    expect(Math.abs(failure!.secondsWithout / p99 - 1)).toBeLessThan(0.05);
  });

  it.each(
    sampleCases(
      3,
      [
        ["--rto 70s --availability 99.9%", "rto"],
        ["--rto 1d --availability 99.9995%", "downtime"],
        ["--rto 70s --availability 99.9999%", "downtime"],
      ],
      2,
    ),
  )("with %s is about the %s", async (targets, metric) =>
    expect((await run(`${PAIR} ${targets}`)).whatMattersMost!.metric).toBe(metric),
  );

  it("is no default if the design itself misses the target", async () =>
    expect((await run("--arch single --safeguards false --rpo 1h")).whatMattersMost).toBeUndefined());

  it.each(
    sampleCases(15, [
      ["--arch n+1 --nodes 6", "failures.application.repair"],
      [PILOT_LIGHT, "recovery.steps.scaleUp.rush"],
      [LARGE_RESTORE, "backup.restore.rate"],
      [`${PAIR} --data-size 1TB --survive site --recovery-place cloud --rto site=7h`, "backup.restore.oneTerabyte"],
      ["--arch backup-and-restore --survive site --rto site=7d", "recovery.leadTime"],
      [`${PAIR} --safeguards false --rto 20s`, "takeover"],
      [`${PAIR} --rto 20s`, "replication.stall"],
      [`${PAIR} --rto 5m --compliance 99%`, "coverage"],
      [`${PAIR} --scope cluster --availability 99.9999%`, "failures.application.life"],
      [`${PAIR} --availability 99.9999%`, "disruption.network.every"],
      ["--arch single --rto 4h", "repair"],
      ["--arch active-active --rto 2s", "detection"],
      ["--arch backup-and-restore --rpo 4h", "backup.every"],
      ["--platform patroni --rto 40s", "platform.settings.ttl"],
      ["--platform redis-sentinel", "takeoverFailed"],
    ]),
  )("in run %s is %s, which the pasted hint replaces", async (flags, what) => {
    const before = await run(flags);
    const after = await run(flags, ...pasteHint(await print(`run ${flags} --method episodes`)));
    expect(before.whatMattersMost!.what).toBe(what);
    const isAssumed = ({ assumptions }: RunResult) => assumptions.some((one) => one.what === what);
    expect([before, after].map(isAssumed)).toEqual([true, false]);
    expect(after.warnings.filter((warning) => "field" in warning)).toEqual([]);
  });
});

describe("a default screen", { tags: "deep" }, () => {
  it.each(
    sampleCases(
      4,
      ["--arch single", "--arch backup-and-restore", "--platform patroni", `${PAIR} --set replication.mode=async`],
      3,
    ),
  )("does not say that %s loses no data", async (flags) =>
    expect(unwrap(await print(`run ${flags} --method episodes`))).not.toContain("no data"),
  );
});

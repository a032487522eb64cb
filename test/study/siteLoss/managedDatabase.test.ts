import { describe, expect, it } from "vitest";
import { runHasim } from "../../cli/runCli.js";
import { sampleCases } from "../../sampling.js";
import { assessLoss } from "./siteLossHelpers.js";

const MINUTE = 60;
const IN_CLOUD = { prices: "cloud", needs: { survive: "region" } };

/** Every step has a fixed time and works, so that a recovery takes their sum. */
const FIXED_STEPS = {
  "recovery.steps.scaleUp.takes": "10m",
  "recovery.steps.scaleUp.success": "100%",
  "recovery.steps.scaleUp.rush": "100%",
  "recovery.steps.promote.takes": "4m",
  "recovery.steps.promote.success": "100%",
  "recovery.steps.redirect.takes": "1m",
};
const FIXED = { ...IN_CLOUD, failover: "30s", defaults: FIXED_STEPS };
const DECISION = { detect: "90s", declare: "0s" };

describe.each(["rds", "aurora"])("the remote replica of %s", (platform) => {
  it.each([
    ["pilot-light", 1.5 + 10 + 4 + 1 + 0.5],
    ["warm-standby", 1.5 + 4 + 1 + 0.5],
    ["hot-standby", 1.5 + 4 + 1 + 0.5],
  ])("is promoted as a %s, and is not verified", (strategy, minutes) => {
    const { recoveryTime } = assessLoss({ ...FIXED, platform, recovery: { ...DECISION, strategy } });
    expect(recoveryTime).toBeCloseTo(minutes * MINUTE, 0);
  });

  it.each(["pilot-light", "warm-standby", "hot-standby"])("takes as long in the architecture %s", (strategy) => {
    const asStrategy = assessLoss({ ...FIXED, platform, recovery: { ...DECISION, strategy } });
    const asArchitecture = assessLoss({ ...FIXED, platform, architecture: strategy, recovery: DECISION });
    expect(asArchitecture.recoveryTime).toBeCloseTo(asStrategy.recoveryTime!, 0);
  });
});

describe("the recovery of a managed database", () => {
  const warm = { ...DECISION, strategy: "warm-standby" };

  it("waits for the promotion even if it is automatic", () => {
    const recovery = { ...warm, declare: "automatic", thirdSite: true };
    expect(assessLoss({ ...FIXED, platform: "aurora", recovery }).recoveryTime).toBeCloseTo(7 * MINUTE, 0);
  });

  it("keeps a verification whose time is stated", () => {
    const defaults = { ...FIXED_STEPS, "recovery.steps.verify.takes": "3m", "recovery.steps.verify.success": "100%" };
    const { recoveryTime } = assessLoss({ ...FIXED, defaults, platform: "aurora", recovery: warm });
    expect(recoveryTime).toBeCloseTo(10 * MINUTE, 0);
  });

  it("keeps to stated steps", () => {
    const recovery = { ...warm, steps: [{ name: "redirect", takes: "2m" }] };
    expect(assessLoss({ ...FIXED, platform: "aurora", recovery }).recoveryTime).toBeCloseTo(4 * MINUTE, 0);
  });

  it("has the percentile of its lognormal promotion by default", () => {
    // 5% fail and take hours, so the 90th percentile is the 0.9 / 0.95 quantile of the others, at z = 1.62.
    const promotion = 5 * MINUTE * Math.exp(0.5 * 1.62 - 0.5 ** 2 / 2);
    const { recoveryTime } = assessLoss({ ...IN_CLOUD, failover: "30s", platform: "aurora", recovery: warm });
    expect(recoveryTime! / (3 * MINUTE + promotion)).toBeCloseTo(1, 1);
  });

  it("leaves the steps of a database that you run yourself", () => {
    const { recoveryTime } = assessLoss({ ...FIXED, platform: "patroni", recovery: warm });
    expect(recoveryTime).toBeGreaterThan(20 * MINUTE);
  });

  it.each(sampleCases(2, ["aws-aurora", "aws-rds-multi-az"]))(
    "promotes %s in a stack's plan",
    { tags: "deep" },
    async (managed) => {
      const stack = { services: { db: { managed } } };
      const files = { "s.yaml": JSON.stringify({ prices: "cloud", defaults: FIXED_STEPS, stack }) };
      // Without the start of the service, the steps take 6m 30s.
      const plan = (rto: string) =>
        runHasim(
          ["plan", "s.yaml", "--survive", "region", "--set", "recovery.declare=0s", "--rto", `region=${rto}`],
          files,
        );
      expect((await plan("9m")).code).toBe(0);
      expect((await plan("6m")).code).toBe(1);
    },
  );
});

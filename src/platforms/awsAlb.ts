import { z } from "zod";
import { checksFailed } from "../cluster/detectors/checks.js";
import { span } from "../input/distributions/lawNotation.js";
import { block, count, duration } from "../input/document/fields.js";
import { deterministic } from "../kernel/distributions/deterministic.js";
import { uniform } from "../kernel/distributions/uniform.js";
import { platform } from "./platform.js";
import { NODE_FAULTS } from "./protocol.js";
import { anyDisk, DISK_FAULTS } from "./shared/incident/disk.js";
import { inSteps } from "./shared/incident/steps.js";
import { inS } from "./shared/settings/fields.js";
import { between, rounded, rulesFrom, type SettingRule } from "./shared/settings/settingRule.js";

const settings = block({
  interval: inS.span.describe("HealthCheckIntervalSeconds: {default}."),
  timeout: inS.span.describe("HealthCheckTimeoutSeconds: {default}."),
  unhealthy: count.describe("UnhealthyThresholdCount."),
  healthy: count.describe("HealthyThresholdCount, for a target that was unhealthy; a new one passes one check."),
  launchFrom: duration.describe("Launch until the application answers, at least: {default}."),
  launchTo: span.describe("Launch until the application answers, at most: 300s."),
  healthCheckType: z
    .enum(["ELB", "EC2"])
    .describe("Health check type of the Auto Scaling group; EC2: an instance that still runs is not replaced.")
    .optional(),
});
type Settings = z.output<typeof settings>;

const { refusesNumber, refusesTime } = rulesFrom<Settings>(
  "Elastic Load Balancing API 2015-12-01, CreateTargetGroup; ValidationError of the service (terraform-provider-aws issue 48070)",
);

const rules: readonly SettingRule<Settings>[] = [
  refusesTime("interval", rounded(1), "HealthCheckIntervalSeconds is a whole number of seconds"),
  refusesTime("interval", between(5, 300), "HealthCheckIntervalSeconds must be between 5 and 300"),
  refusesTime("timeout", rounded(1), "HealthCheckTimeoutSeconds is a whole number of seconds"),
  refusesTime("timeout", between(2, 120), "HealthCheckTimeoutSeconds must be between 2 and 120"),
  refusesTime(
    "timeout",
    (timeout, { interval }) => Math.min(timeout, interval - 1),
    "the health check interval must be greater than the timeout",
  ),
  refusesNumber("unhealthy", between(2, 10), "UnhealthyThresholdCount must be between 2 and 10"),
  refusesNumber("healthy", between(2, 10), "HealthyThresholdCount must be between 2 and 10"),
];

/** Time until Auto Scaling checks instance health and launches a replacement. Assumed to be at most a minute. */
const REACTION = uniform({ from: 0, to: 60 });

/**
 * Failover model of an Application Load Balancer with an Auto Scaling group that uses its health checks (health check
 * type ELB). A target leaves the rotation after `unhealthy` failed checks, and requests go to the other targets from
 * then on. The group then replaces the instance. The replacement counts as the same node of the design, and as restored
 * once it passes its first check. A target that shuts down gracefully is deregistered first.
 * Sources: Elastic Load Balancing and EC2 Auto Scaling user guides; "after your target is registered, it must pass one
 * health check".
 */
export const awsAlb = platform({
  name: "aws-alb",
  otherNames: ["alb"],
  isProvided: true,
  runs: ["sharesLoad"],
  settings,
  rules,
  faults: NODE_FAULTS,
  inPlace: [...NODE_FAULTS, ...DISK_FAULTS],
  disk: () => ({
    ...anyDisk({ as: "kill", does: "a check whose page writes to the disk gets an error" }),
    diskSlow: { as: "freeze", does: "a check whose page writes to the disk hangs" },
  }),
  told: () => ({
    affected: "requests that are sent to this target, until it is taken for unhealthy",
    oldLeader: "is ended by Auto Scaling, which launches another",
  }),
  incident({ interval, timeout, unhealthy, launchFrom, launchTo, healthCheckType }, fault) {
    const fails = fault === "kill" ? 0 : timeout;
    const out = [
      { name: "next check", law: uniform({ from: 0, to: interval }) },
      {
        name: "failed checks",
        law: deterministic({
          value: checksFailed({ every: interval, misses: unhealthy, timeout: fails, fixedRate: true }),
        }),
        ends: "detected" as const,
      },
    ];
    if (healthCheckType === "EC2" && (fault === "kill" || fault === "freeze")) return inSteps(out);
    const left = [{ name: "deregistered", law: deterministic({ value: 0 }), ends: "detected" as const }];
    return inSteps([
      ...(fault === "stop" ? left : out),
      { name: "reaction", law: REACTION },
      { name: "launch", law: uniform({ from: launchFrom, to: launchTo }) },
      { name: "first check", law: uniform({ from: 0, to: interval }), ends: "restored" },
    ]);
  },
});

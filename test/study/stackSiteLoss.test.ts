// @module-tag deep
import { expect, test } from "vitest";
import { runHasim } from "../cli/runCli.js";

const PAIR = "architecture: active-passive, mtbf: 1y, replication: {mode: sync}";
const ZONES = "sites: [{name: a, kind: zone}, {name: b, kind: zone}]";
const ONE_SITE = `services: {db: {${PAIR}}}`;
const TWO_ZONES = `${ZONES}, services: {db: {${PAIR}, in: [a, b]}}`;
const TARGETS = "--rto 4h --rpo 15m";

async function ask(command: string, stack: string, needs: string) {
  const [name, ...flags] = command.split(" ");
  const files = { "s.yaml": `stack: {${stack}}\nneeds: {${needs}}` };
  const { code, stdout } = await runHasim([name!, "s.yaml", ...flags, "--json"], files);
  return { code, result: JSON.parse(stdout) };
}

test("a stack in one site meets the targets that a second site implies only with a recovery", async () => {
  const { code, result } = await ask(`plan ${TARGETS} --max-sites 2`, ONE_SITE, "constraints: {keep: all}");
  const { restoreOnly, tiers } = result.disasterRecovery;
  expect([restoreOnly.tiers[0].verdict, tiers[0].strategy, tiers[0].verdict]).toEqual(["missed", "pilot-light", "met"]);
  expect([code, result.recommendation.changes]).toEqual([0, []]);
});

test("survive: none leaves the plain limit on sites", async () => {
  const { code, result } = await ask(
    `plan ${TARGETS} --max-sites 2`,
    ONE_SITE,
    "survive: none, constraints: {keep: all}",
  );
  expect([code, result.today.meetsTargets]).toEqual([0, true]);
});

const withBackup = (backup: string) => `services: {db: {${PAIR}, backup: ${backup}}}`;
const web = (zone: string) => `{architecture: single, state: stateless, mtbf: 1y, mttr: 1min, in: [${zone}]}`;

test.each([
  ["one site", ONE_SITE, "site", TARGETS, ["missed", "missed"]],
  [
    "one site with logs shipped every 5 min",
    withBackup("{logs: 5min, in: off-site}"),
    "site",
    TARGETS,
    ["missed", "met"],
  ],
  ["one site with a daily backup", withBackup("{every: 24h}"), "region", "--rpo 15m", ["missed"]],
  ["two zones", TWO_ZONES, "zone", TARGETS, ["met", "met"]],
  ["two zones", TWO_ZONES, "region", TARGETS, ["missed", "missed"]],
  [
    "a service in each zone, both needed",
    `${ZONES}, services: {x: ${web("a")}, y: ${web("b")}}`,
    "zone",
    "--rto 4h",
    ["missed"],
  ],
  [
    "a service in each zone, both rebuilt in time",
    `${ZONES}, services: {x: ${web("a")}, y: ${web("b")}}`,
    "zone",
    "--rto 1y",
    ["inconclusive"],
  ],
  [
    "a service in each zone, either enough",
    `${ZONES}, services: {x: ${web("a")}, y: ${web("b")}, app: {dependsOn: [{anyOf: [x, y]}]}}`,
    "zone",
    "--rto 4h",
    ["inconclusive"],
  ],
  [
    "a managed database in several zones",
    "services: {db: {managed: aws-rds-multi-az, backup: {every: 24h}}}",
    "region",
    TARGETS,
    ["missed", "missed"],
  ],
  ["one site", ONE_SITE, "", "--rpo region=15m", ["missed"]],
  ["one site with a backup elsewhere", withBackup("{every: 24h, in: off-site}"), "", "--rpo region=48h", ["met"]],
  ["one site with a backup in no stated place", withBackup("{every: 24h}"), "", "--rpo region=48h", ["inconclusive"]],
  ["one site without a target", ONE_SITE, "site", "--availability 99%", ["met", "inconclusive"]],
])("run judges the loss of a place for %s, case %#", async (_, stack, place, targets, verdicts) => {
  const { code, result } = await ask(`run ${targets} --max-events 5000`, stack, place && `survive: ${place}`);
  const { assessment } = result.results?.[0] ?? result;
  expect(assessment.targets.map(({ verdict }) => verdict)).toEqual(verdicts);
  expect(code).toBe(verdicts.every((verdict) => verdict === "met") ? 0 : 1);
});

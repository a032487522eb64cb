// Laws of a plan's recovery from a dead server and a lost site.
import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { groupBy } from "../../../src/kernel/collections.js";
import { runDrill } from "../../study/drill/siteLossHelpers.js";
import { assessLoss, listDrillViolations } from "../../study/siteLoss/siteLossHelpers.js";
import type { Answer } from "../answerSystem.js";
import { forEachScreen, type Violation } from "./law.js";

/** Covers the detection of a failed server, and the error of two estimates of a quantile. */
const SLACK = { factor: 1.1, seconds: 10 };

/** The 90th percentile of the default reboot, for which no standby is used, with the start of the service. */
const REBOOT = 10 * 60;

const blameDetails =
  ({ command }: Answer) =>
  (problem: string): Violation => ({ problem, commands: [`${command} --details`] });

const blameDrill =
  ({ command }: Answer) =>
  (problem: string): Violation => ({
    problem,
    commands: [`${command} --out exported.yaml`, "drill exported.yaml --fault all"],
  });

/** No option's place of recovery is much slower for a dead server than for a lost site. */
export const checkIdleStandbys = forEachScreen(({ comparison }, answer) =>
  comparison!.rows
    .flatMap(({ id, serverFailure, disasterRecovery }) => {
      // A training job has no recovery from a lost site.
      const { place, recoveryTime: afterSite = null } = disasterRecovery ?? {};
      if (afterSite === null || place === "new-hardware") return [];
      const afterServer = serverFailure!.recoveryTime ?? Number.POSITIVE_INFINITY;
      const isIdle = afterServer > Math.max(REBOOT, SLACK.factor * afterSite + SLACK.seconds);
      return isIdle ? [`${id} takes ${afterServer}s for a server and ${afterSite}s for the site.`] : [];
    })
    .map(blameDetails(answer)),
);

/** No design costs less than it would without its place of recovery, or with fewer nodes. */
export const checkContainedDesigns = forEachScreen((_, answer) => {
  const { considered } = answer.result.outcome;
  const alike = groupBy(considered, ({ architecture, repairContract, settings }) =>
    [architecture, repairContract, settings].join(),
  );
  const pairs = [
    ...considered.flatMap((one) => (one.local ? [[one, one.local]] : [])),
    ...[...alike.values()].flatMap((sizes) =>
      sizes.flatMap((one) => sizes.filter(({ nodes }) => nodes < one.nodes).map((smaller) => [one, smaller])),
    ),
  ];
  return pairs
    .filter(([whole, part]) => whole.infrastructure < part.infrastructure)
    .map(([whole, part]) => blameDetails(answer)(`${whole.id} costs less than ${part.id}.`));
});

const TRIALS = 200;

/** If a drill takes down a server of the recommendation, the RTO is missed in no more trials than chance explains. */
export const checkDeadServer = forEachScreen(({ recommendation, comparison }, answer) => {
  const rto = comparison?.recoveryTargets?.serverFailure.rto;
  // The drill of a node that shares a load measures its return, and not an outage.
  const document = recommendation?.scenario as { state: string } | undefined;
  if (!rto || document?.state !== "stateful" || recommendation!.closeCall) return [];
  const percentile = Math.floor(100 * (0.9 - 3 * Math.sqrt((0.9 * 0.1) / TRIALS)));
  const faults = [{ at: "0s", kind: "shutdown", target: "primary" }];
  const experiment = { faults, lasts: "10s", trials: TRIALS, thresholds: [`ttr p${percentile} <= ${rto}s`] };
  return runDrill({ ...document, objectives: undefined, experiment })
    .thresholds.filter(({ passed }) => !passed)
    .map(({ expression, value }) => blameDrill(answer)(`A dead server gives ${value}, against ${expression}.`));
});

/** A drill confirms the loss that the recommendation is said to survive. Its link is fast enough, and more data never helps. */
export const checkSiteLoss = forEachScreen(({ recommendation }, answer) => {
  const stated = recommendation?.disasterRecovery;
  if (!stated?.isRequired) return [];
  const document = recommendation!.scenario as { needs: { data?: object } };
  const size = `${(10 * (stated.data?.size ?? 1e12)) / 1e12}TB`;
  const [same, larger] = [document, { ...document, needs: { ...document.needs, data: { size } } }].map(assessLoss);
  return flattenAndDropFalsy(
    (same!.recoveryTime !== stated.recoveryTime || same!.dataLoss !== stated.dataLoss) &&
      `The exported scenario recovers in ${same!.recoveryTime}s and loses ${same!.dataLoss}s.`,
    stated.link && stated.link.bitsPerSecond < stated.link.averageBitsPerSecond && "The link is too slow.",
    (larger!.recoveryTime! < same!.recoveryTime! || larger!.cost < same!.cost) && `${size} is faster or cheaper.`,
    listDrillViolations(document),
  ).map(blameDrill(answer));
});

import { listOccupiedPlaces } from "../../../src/cluster/failureDomains/separateSites.js";
import { sumCostOfClusters } from "../../../src/study/cost/annualCost.js";
import { buildDesignFromScenario } from "../../../src/study/design/buildDesignFromScenario.js";
import { summarizeDisasterRecovery } from "../../../src/study/siteLoss/summarizeRecovery.js";
import { parseValidScenario } from "../../scenario/fixtures.js";
import { runDrill } from "../drill/siteLossHelpers.js";

/** Returns what the loss of its site does to the design of a scenario, and the annual cost of that design. */
export function assessLoss(document: object) {
  const found = buildDesignFromScenario(parseValidScenario(JSON.stringify(document)));
  if ("validationErrors" in found) throw new Error(JSON.stringify(found.validationErrors));
  const cost = sumCostOfClusters(1, found.scenario, found.design);
  return { ...summarizeDisasterRecovery(found), cost, spec: found.scenario.spec };
}

const TRIALS = 200;

/**
 * Destroys each place of a design in a drill. Lists what takes longer or loses more than stated, in more trials than
 * chance explains: three standard errors of their share.
 */
export function listDrillViolations(document: object): string[] {
  const { recoveryTime, dataLoss, share, lostPlace, spec } = assessLoss(document);
  const places = listOccupiedPlaces(spec, lostPlace);
  const percentile = Math.floor(100 * (share - 3 * Math.sqrt((share * (1 - share)) / TRIALS)));
  const thresholds = [`ttr p${percentile} <= ${recoveryTime}s`, `dataLoss p${percentile} <= ${dataLoss}s`];
  return (places.length > 0 ? places.map(({ name }) => `zone:${name}`) : ["all"]).flatMap((target) => {
    const faults = [{ at: "0s", kind: "zoneDown", target, destroys: true }];
    return runDrill({
      ...document,
      objectives: undefined,
      experiment: { faults, lasts: "10s", trials: TRIALS, thresholds },
    })
      .thresholds.filter(({ passed }) => !passed)
      .map(({ expression, value }) => `losing ${target} gives ${value}, against ${expression}`);
  });
}

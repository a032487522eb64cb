import { addDependentEstimates } from "../../kernel/statistics/estimateArithmetic.js";
import { listClusterFailures } from "../failures/clusterFailures.js";
import type { Failures } from "../failures/failureRow.js";
import { reportTargets } from "../failures/reportTargets.js";
import type { DataLossRates, PricedDesign } from "../objectiveDefinition.js";
import type { RpoResult } from "../objectiveResultSchemas.js";
import type { RtoRpoObjective } from "../rtoRpoTargets.js";
import type { ObjectiveComplianceOptions } from "../verdict.js";
import { incidentFreeYearProbability, UNKNOWN_FRACTION_INTERVAL } from "../verdict.js";
import { ClusterDataLoss, UNKNOWN_LOSSES } from "./clusterDataLoss.js";

/**
 * Reports the RPO of a cluster. Null for a stateless service, and if there is neither an RPO nor a loss to report.
 * @param onlyVerdict true to skip `lossPerIncident`, whose quantiles need a search.
 * @param divideRows replaces rows by finer ones.
 */
export function computeRpoResult(
  cluster: Pick<PricedDesign, "scenario" | "design">,
  { rpo, compliance }: ObjectiveComplianceOptions & { readonly rpo?: RtoRpoObjective | undefined },
  rates: DataLossRates,
  onlyVerdict = false,
  divideRows = (failures: Failures): Failures => failures,
): RpoResult | null {
  if (cluster.scenario.state === "stateless") return null;
  const losses = new ClusterDataLoss(cluster, rates, compliance);
  if (rpo === undefined) {
    const figures = losses.summarize(undefined, true);
    return (
      figures.lossPerIncident && {
        objective: null,
        ...figures,
        kept: UNKNOWN_FRACTION_INTERVAL,
        verdict: "inconclusive",
      }
    );
  }
  const failures = listClusterFailures(cluster, {
    compliance,
    rtoFrom: "disruption",
    rates,
    estimate: () => UNKNOWN_FRACTION_INTERVAL,
  });
  return reportTargets(
    divideRows(failures),
    "rpo",
    rpo,
    { compliance },
    {
      ofTarget: (target) => losses.summarize(target, !onlyVerdict),
      ofAll(targets) {
        const violationsPerYear = targets.map((one) => one.violationsPerYear).reduce(addDependentEstimates);
        return { ...UNKNOWN_LOSSES, violationsPerYear, yearWithout: incidentFreeYearProbability(violationsPerYear) };
      },
    },
  );
}

import { countHostsNeeded } from "../../cluster/stack/pools/homePlacement.js";
import { mixDistributions } from "../../cluster/stack/pools/poolFailures.js";
import type { PoolModel } from "../../cluster/stack/pools/poolModel.js";
import { groupBy, sumBy } from "../../kernel/collections.js";
import { listQuadraturePoints } from "../../kernel/math/machineRepair.js";
import { type PredictedOutages, predictOverlappingRepairs, withOverlapMargin } from "./overlappingRepairs.js";

/** Predicts the times in which a pool has too few hosts for its replicas. Each counts as an outage. */
export function predictPoolOutages({ pool, failures }: PoolModel): PredictedOutages[] {
  const failing = failures.hostModes.filter(({ rate }) => rate > 0);
  const outages = [...groupBy(failing, (mode) => mode.needsCrew)].flatMap(([needsCrew, modes]) =>
    predictOverlappingRepairs({
      machines: pool.hosts,
      tolerated: Math.max(0, pool.hosts - countHostsNeeded(pool)),
      rate: sumBy(modes, ({ rate }) => rate),
      repair: listQuadraturePoints(
        mixDistributions(modes.map(({ rate, repair }) => ({ weight: rate, distribution: repair }))),
      ),
      crews: needsCrew ? failures.crews : Number.POSITIVE_INFINITY,
      otherwiseDown: 0,
      isSharded: false,
    }),
  );
  return withOverlapMargin(outages);
}

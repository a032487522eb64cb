import type { DisruptionSpec } from "../../../cluster/disruption/serviceWideDisruptionSpec.js";
import { exactEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import { createOutageSource, type OwnFailures } from "../faultTree/outageSources.js";

/** Adds the deploys that stop a service to its own failures. They are planned, so no RTO covers them. */
export function addDeployOutages(own: OwnFailures, { every, mended }: DisruptionSpec): OwnFailures {
  const share = mended.mean / (every.mean + mended.mean);
  if (share === 0) return own;
  const deploys = createOutageSource(share, mended);
  const failures = own.outagesPerYear.mean! * (1 - share);
  const planned = deploys.outagesPerYear.mean!;
  const total = failures + planned;
  return {
    ...own,
    unavailability: exactEstimate(share + own.unavailability.mean! * (1 - share)),
    outagesPerYear: exactEstimate(total),
    listKinds: () => [
      ...own.listKinds().map((kind) => ({ ...kind, share: (kind.share * failures) / total })),
      ...deploys.listKinds().map((kind) => ({ ...kind, share: planned / total, disruption: null })),
    ],
  };
}

import type { StackResult } from "../../../results/serviceStackResult.js";

/** A service, site or pool, with the end-to-end downtime per year that would be avoided if it never failed. */
export interface DowntimeCause {
  readonly name: string;
  /** "service", "pool" or the kind of site. */
  readonly kind: string;
  readonly seconds: number;
}

type Impacts = Pick<StackResult, "failureDomains"> & {
  readonly services: Record<string, { readonly wouldSave: number }>;
};

/** Lists the causes of a stack's downtime, the largest first. */
export const listDowntimeCauses = ({ services, failureDomains = [] }: Impacts): DowntimeCause[] =>
  [
    ...Object.entries(services).map(([name, { wouldSave }]) => ({ name, kind: "service", seconds: wouldSave })),
    ...failureDomains.flatMap(({ name, kind, wouldSave }) =>
      wouldSave === null ? [] : { name, kind, seconds: wouldSave },
    ),
  ].sort((a, b) => b.seconds - a.seconds);

import { joinWithAnd } from "../../../input/format/wordingHelpers.js";
import type { ServiceStackSpec } from "../../../scenario/resolvedScenarioTypes.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { USER_FACING } from "../../../study/stack/faultTree/singleFailureOutages.js";
import type { DirectOutage } from "./directOutages.js";
import { OutageSpread } from "./outageSpread.js";

/** Why an application or a cluster is down although nothing has failed. */
export interface DownVerdict {
  readonly verdict: string;
  readonly reasons: readonly string[];
}

type PermanentOutages = ReadonlyMap<number, DirectOutage & { readonly reason: string }>;

/** Finds the services that never work, by index, such as one that is scaled to 0 or whose daemon rejects its config. */
export const findPermanentOutages = ({ clusters }: ServiceStackWithDesigns): PermanentOutages =>
  new Map(
    clusters.flatMap((cluster, member) => {
      const reason = cluster?.scenario.spec.neverWorks;
      return reason === undefined ? [] : [[member, { seconds: Number.POSITIVE_INFINITY, reason }]];
    }),
  );

export const spreadPermanentOutages = (stack: ServiceStackSpec, outages: PermanentOutages): OutageSpread =>
  new OutageSpread(stack, outages, Number.POSITIVE_INFINITY);

/** Says which of these services keep users down, and why. Undefined if users do without them. */
export function explainPermanentOutages(stack: ServiceStackSpec, outages: PermanentOutages): DownVerdict | undefined {
  const keepUsersDown = (some: PermanentOutages): boolean =>
    some.size > 0 && spreadPermanentOutages(stack, some).getEffect([USER_FACING]).downUntil > 0;
  if (!keepUsersDown(outages)) return undefined;
  const needed = [...outages].filter((outage) => keepUsersDown(new Map([outage])));
  // Alternatives keep users down only together.
  const causes = new Map(
    (needed.length > 0 ? needed : [...outages]).map(([member, { reason }]) => [stack.members[member].name, reason]),
  );
  const names = joinWithAnd([...causes.keys()]);
  return {
    verdict: `The application is down, because ${names} ${causes.size > 1 ? "do" : "does"} not work.`,
    reasons: [...causes].map(([name, reason]) => `${causes.size > 1 ? `${name}: ` : ""}${reason}.`),
  };
}

import { getPoolScheduler, listVitalHosts } from "../../../cluster/stack/pools/homePlacement.js";
import { flattenAndDropFalsy, formatCountWithNoun, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatRoughDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import type { StackServiceStructure } from "../../../results/serviceStackResult.js";
import type { ExternalService, ServiceStackSpec } from "../../../scenario/resolvedScenarioTypes.js";
import { listPoolMembers } from "../../../scenario/stack/resolvePools.js";
import type { ServiceStackWithDesigns } from "../../../study/stack/clusterDesignsAndDomains.js";
import { getHostScenario, listWorkloadFailures } from "../../../study/stack/pools/poolAnalysis.js";
import { findMedianRestart, listHostLossTimings } from "./directOutages.js";

/** Says in a few words what a service is. */
export function labelService({ stack, clusters }: ServiceStackWithDesigns, member: number): string {
  const { own } = stack.members[member];
  if (own?.kind === "external") return own.managed?.name ?? `external, ${formatPercent(1 - own.unavailability)}`;
  if (own?.kind === "pooled") {
    const { replicas, need } = own.workload;
    return formatCountWithNoun(replicas, "replica") + (replicas > 1 ? `, needs ${need}` : "");
  }
  const scenario = clusters[member]?.scenario;
  if (!scenario) return "";
  return scenario.spec.nodes === 1 ? "single server" : `${scenario.spec.nodes}-node ${scenario.architecture}`;
}

/** Explains, in short paragraphs, how a service recovers. That is left to the cluster diagram for a cluster. */
export function describeRecovery(stack: ServiceStackSpec, member: number): string[] {
  const { own } = stack.members[member];
  if (!own) return ["It has no servers of its own, and recovers with its dependencies."];
  if (own.kind === "external") return describeExternalRecovery(stack, own);
  return own.kind === "pooled" ? describeRescheduling(stack, own.pool, member) : [];
}

function describeExternalRecovery(stack: ServiceStackSpec, service: ExternalService): string[] {
  const { managed, siteFailover, unavailability, outage, sites = [] } = service;
  const failover = managed?.failoverTime;
  const names = joinWithAnd(sites.map((site) => stack.sites[site].name));
  return flattenAndDropFalsy(
    siteFailover
      ? `If the active instance or its zone fails, the provider fails over to a standby in about ${formatRoughDuration(siteFailover.mean)}.`
      : !!failover && `If its instance fails, the provider replaces it in about ${formatRoughDuration(failover)}.`,
    unavailability > 0
      ? `It is down by itself for ${formatRoughDuration(unavailability * YEAR)} per year, in outages of ${formatRoughDuration(outage.mean)} on average, which only its operator can end.`
      : "It has no outages of its own.",
    sites.length > 0 && `It is also down while ${names} ${sites.length > 1 ? "are down at the same time" : "is down"}.`,
  );
}

function describeRescheduling(stack: ServiceStackSpec, index: number, member: number): string[] {
  const spec = stack.pools![index];
  const workload = listPoolMembers(stack, index).indexOf(member);
  const failures = listWorkloadFailures(spec)[workload];
  const { detection, held, start } = findMedianRestart(listHostLossTimings(failures));
  const [detected, started] = [detection, start].map(({ mean }) => formatRoughDuration(mean));
  const { replicas, pinnedTo } = spec.pool.workloads[workload];
  const isVital = listVitalHosts(getPoolScheduler(spec.pool), workload).length > 0;
  const needsOperator = held?.mean === getHostScenario(spec.scenario).spec.takeover.manual.mean;
  const wait = `stays bound to that host ${needsOperator ? "until an operator releases it, after about" : "for"}`;
  return flattenAndDropFalsy(
    isVital
      ? `The loss of ${replicas > 1 ? "one" : "its"} host can take it down.`
      : "It has enough replicas to survive the loss of any one host.",
    held
      ? `A host failure is detected after about ${detected}. The replica ${held.mean > 0 ? `${wait} ${formatRoughDuration(held.mean)}, and ` : ""}then starts on another host${pinnedTo ? " in the same site" : ""} in ${started}, if there is room.`
      : `A replica cannot leave its host. It waits for the repair, and then starts in ${started}.`,
    failures.crashes &&
      `A replica that crashes restarts in place, in about ${formatRoughDuration(failures.crashes.outage.mean)}.`,
  );
}

/** Explains what the dependencies of a service mean for it. */
export function describeDependencies({ dependsOn }: StackServiceStructure): string[] {
  const listNames = (isHard: boolean): string =>
    joinWithAnd(
      dependsOn
        .filter(({ hard }) => hard === isHard)
        .map(({ of, need }) => (need < of.length ? `${need} of (${of.join(", ")})` : of.join(", "))),
      isHard ? "and" : "or",
    );
  const hard = listNames(true);
  const soft = listNames(false);
  return flattenAndDropFalsy<string>(
    hard !== "" && `It needs ${hard}.`,
    soft !== "" && `Without ${soft}, it is degraded.`,
    ...dependsOn.map(
      ({ of, failover }) =>
        failover !== undefined && `Switching away from ${of[0]} takes about ${formatRoughDuration(failover)}.`,
    ),
  );
}

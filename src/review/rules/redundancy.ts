// The rules on redundancy that several formats share. A reader gives the facts and the fix, in its own notation.

import { majoritySize } from "../../cluster/quorum/majority.js";
import {
  isLoopbackOrWildcardHost,
  isTemplatePlaceholder,
  type SourceLocation,
} from "../../input/configFiles/configFileText.js";
import { SCALED_TO_ZERO } from "../model/configValueReader.js";
import type {
  ConfigFinding,
  Fix,
  ImportedFailureDomain,
  ImportedService,
  ImportedServicePatch,
} from "../model/importedService.js";
import { assignZonesRoundRobin, buildZoneFailureDomains, PLACEHOLDER_ZONES } from "../model/zones.js";
import { createFinding } from "./findings.js";

/** A service that has only one instance. */
interface SingleInstance {
  readonly name: string;
  readonly at: SourceLocation;
  /** What the instance is called: "pod", "container", "broker". */
  readonly unit: string;
  /** What else it fails with. */
  readonly place?: "node" | "host" | "zone" | undefined;
  /** Set if a platform starts another elsewhere when it fails. */
  readonly isReplaced?: boolean | undefined;
  /** Set for a data store that needs a standby, because a replica would not have its data. */
  readonly needsStandby?: boolean | undefined;
}

function describeSingleInstance({ name, unit, place, isReplaced, needsStandby }: SingleInstance): string {
  if (needsStandby)
    return `${name} has no standby, so it is down whenever its one ${unit}${place ? ` or that ${place}` : ""} fails.`;
  if (unit === "pod") return `${name} has only one pod, so every crash, node failure and node drain is an outage.`;
  return isReplaced
    ? `${name} runs a single ${unit}. Whenever that fails, the service is down until a replacement has started.`
    : `${name} has only one ${unit}, so it is down whenever that ${place ? `${unit} or its ${place} ` : ""}fails.`;
}

/**
 * Reports `single-replica` or `no-standby`.
 * @param fixed the service after the fix, if a model can quantify that.
 */
export const reportSingleInstance = (instance: SingleInstance, fix: Fix, fixed?: ImportedServicePatch): ConfigFinding =>
  createFinding(instance.needsStandby ? "no-standby" : "single-replica", {
    at: instance.at,
    text: describeSingleInstance(instance),
    ...fix,
    ...(fixed && { effect: { metric: "downtime", fixed } }),
  });

/** @param evidence what shows it, unless that is the reported line. */
export const reportMissingBackups = (name: string, at: SourceLocation, fix: Fix, evidence?: string): ConfigFinding =>
  createFinding("no-backups", {
    at,
    text: `${name} has no automatic backups${evidence ? ` (${evidence})` : ""}, so deleted or corrupted data cannot be restored.`,
    ...fix,
  });

/** Reports several nodes that are all in one zone. */
export function checkAllNodesInOneZone(
  at: SourceLocation,
  subject: string,
  domains: readonly ImportedFailureDomain[],
  change: string,
): ConfigFinding | false {
  const [zone, other] = domains;
  if (!zone || other || zone.nodes < 2) return false;
  const text = `All nodes of ${subject} are in ${zone.name}, so an outage of that zone takes them all down.`;
  const spread = buildZoneFailureDomains(assignZonesRoundRobin(zone.nodes, PLACEHOLDER_ZONES));
  return createFinding("one-zone", { at, text, change, effect: { metric: "downtime", fixed: { domains: spread } } });
}

/**
 * Detects nodes that share an address and so fail together. Returns their hosts as failure domains, and a finding.
 * @param needsAll whether the loss of any node is an outage. More hosts then only add failures, until that is fixed.
 */
export function detectNodesOnSameHost(
  hosts: readonly string[],
  at: SourceLocation,
  needsAll = false,
): Pick<ImportedService, "domains"> & { findings: ConfigFinding[] } {
  const names = hosts.map((host) => (isLoopbackOrWildcardHost(host) ? "localhost" : host));
  const domains = [...new Set(names)].map(
    (name): ImportedFailureDomain => ({ name, kind: "host", nodes: names.filter((other) => other === name).length }),
  );
  const [fullest] = domains.toSorted((a, b) => b.nodes - a.nodes);
  if (domains.length === hosts.length || hosts.some(isTemplatePlaceholder)) return { findings: [] };
  const separate = hosts.map((_, i): ImportedFailureDomain => ({ name: `host ${i + 1}`, kind: "host", nodes: 1 }));
  const finding = createFinding("one-host", {
    at,
    text: `${fullest!.nodes} of the ${hosts.length} nodes run on ${fullest!.name}. If that host fails, they fail together.`,
    change: needsAll
      ? "First make the service survive the loss of one node. Then run each node on its own host."
      : "Run each node on its own host.",
    effect: needsAll ? undefined : { metric: "downtime", fixed: { domains: separate } },
  });
  return { domains, findings: [finding] };
}

/**
 * Reports a single voter or an even number of voters.
 * @param cluster the subject of the message: "etcd" or "The control plane".
 * @param voter what one voter is called: "member" or "pod".
 */
export function checkVoterCount(voters: number, at: SourceLocation, cluster: string, voter: string): ConfigFinding[] {
  if (voters > 1 && voters % 2 === 1) return [];
  const enough = Math.max(3, voters + 1);
  const fix = {
    at,
    change: `Add ${voters === 1 ? `two more ${voter}s, each on its own host` : `one more ${voter}`}, for a total of ${enough}.`,
    effect: { metric: "downtime", conditions: { domains: [] }, fixed: { fields: { nodes: enough } } },
  } as const;
  if (voters === 1)
    return [
      createFinding("single-voter", {
        text: `${cluster} has only one ${voter}, which is a single point of failure.`,
        ...fix,
      }),
    ];
  const text =
    voters === 2
      ? `${cluster} has 2 ${voter}s and needs both for quorum, so it stops if either one fails.`
      : `${cluster} has ${voters} ${voter}s and needs ${majoritySize(voters)} for quorum. It tolerates no more failures than with ${voters - 1}, and has one more ${voter} that can fail.`;
  return [createFinding("even-voters", { severity: voters === 2 ? "error" : "warning", text, ...fix })];
}

/** Makes a service down if its count only stands in for 0. Its other findings would be about that stand-in. */
export function reportIfScaledToZero<Service extends ImportedService>(service: Service): Service {
  const count = Object.values(service.fields).find((field) => field?.isZero && field.value === 1);
  if (!count) return service;
  const text = `${service.name} is scaled to 0, so it is down.`;
  const finding = createFinding("scaled-to-zero", { isFatal: true, at: count.at ?? service.at, text });
  return { ...service, summary: SCALED_TO_ZERO, findings: [finding] };
}

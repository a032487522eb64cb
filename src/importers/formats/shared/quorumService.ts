import { majoritySize } from "../../../cluster/quorum/majority.js";
import type { SourceLocation } from "../../../input/configFiles/configFileText.js";
import {
  buildPlatformScenarioFields,
  buildTwoRackPartitionPatch,
  type ConfigFinding,
  type FindingBeforeAfterSpec,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { detectNodesOnSameHost } from "./colocatedNodes.js";

/** The part of a service that follows from its settings, wherever these are written. */
export type ImportedCluster = Pick<ImportedService, "summary" | "design" | "fields" | "timeoutPath" | "findings">;

/** A majority-quorum cluster as a config file describes it. */
interface QuorumCluster extends Pick<ImportedService, "name" | "at" | "summary" | "findings"> {
  readonly voters: ImportedValueWithOrigin<number>;
  /** The host of each voter; empty if the file does not name them. */
  readonly hosts: readonly string[];
  readonly platform: string;
  readonly settings: ImportedScenarioFields;
  /** The name of the failover timeout among `settings`. */
  readonly timeout: string;
}

/**
 * Builds the service for a majority-quorum cluster. A single voter has no protocol to model, and so no platform.
 */
export function buildImportedQuorumService({
  voters,
  platform,
  settings,
  timeout,
  findings = [],
  ...rest
}: QuorumCluster): ImportedService {
  const shared = detectNodesOnSameHost(rest.hosts, rest.at, voters.value < 3);
  return {
    ...rest,
    design: "majorityDecides",
    fields: { nodes: voters, ...(voters.value > 1 && buildPlatformScenarioFields(platform, settings)) },
    domains: shared.domains,
    timeoutPath: `platform.settings.${timeout}`,
    findings: [...findings, ...checkVoterCount(voters.value, rest.at, "The cluster", "member"), ...shared.findings],
  };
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
      {
        code: "single-voter",
        severity: "warning",
        text: `${cluster} has only one ${voter}, which is a single point of failure.`,
        ...fix,
      },
    ];
  const text =
    voters === 2
      ? `${cluster} has 2 ${voter}s and needs both for quorum, so it stops if either one fails.`
      : `${cluster} has ${voters} ${voter}s and needs ${majoritySize(voters)} for quorum. It tolerates no more failures than with ${voters - 1}, and has one more ${voter} that can fail.`;
  return [{ code: "even-voters", severity: voters === 2 ? "error" : "warning", text, ...fix }];
}

/**
 * Builds the effect that compares the split-brain rate when both sides of a partition continue with that when only the
 * majority does.
 */
export function buildIgnoredQuorumBeforeAfterSpec(nodes: number): FindingBeforeAfterSpec {
  const { domains, fields } = buildTwoRackPartitionPatch(nodes);
  return {
    metric: "splitBrains",
    conditions: {
      design: "standbysFollow",
      domains,
      fields: { ...fields, platform: undefined, "quorum.noQuorumPolicy": "ignore" },
    },
    fixed: { design: "majorityDecides", fields: { quorum: undefined } },
  };
}

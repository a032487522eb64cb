import {
  buildPlatformScenarioFields,
  buildTwoRackPartitionPatch,
  type FindingBeforeAfterSpec,
  type ImportedScenarioFields,
  type ImportedService,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { checkVoterCount, detectNodesOnSameHost } from "../../rules/redundancy.js";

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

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
export type ImportedCluster = Pick<
  ImportedService,
  "summary" | "summarize" | "design" | "fields" | "otherPlatforms" | "timeoutPath" | "findings"
> & {
  /** What its summary says after the product's name, for a reader that writes its own summary. */
  readonly details?: readonly string[];
};

/** A majority-quorum cluster as a config file describes it. */
interface QuorumCluster extends Pick<ImportedService, "at" | "summary" | "summarize" | "findings"> {
  readonly voters: ImportedValueWithOrigin<number>;
  readonly platform: string;
  readonly settings: ImportedScenarioFields;
  /** The name of the failover timeout among `settings`. */
  readonly timeout: string;
}

/** Describes a majority-quorum cluster. A single voter has no protocol to model, and so no platform. */
export function describeQuorumCluster(cluster: QuorumCluster): ImportedCluster {
  const { at, summary, summarize, voters, platform, settings, timeout, findings = [] } = cluster;
  return {
    summary,
    summarize,
    design: "majorityDecides",
    fields: { nodes: voters, ...(voters.value > 1 && buildPlatformScenarioFields(platform, settings)) },
    timeoutPath: `platform.settings.${timeout}`,
    findings: [...findings, ...checkVoterCount(voters.value, at, "The cluster", "member")],
  };
}

/** Builds the service for such a cluster. `hosts` has that of each voter, or is empty if the file does not name them. */
export function buildImportedQuorumService(given: QuorumCluster & { name: string; hosts: string[] }): ImportedService {
  const { name, at, hosts, voters } = given;
  const cluster = describeQuorumCluster(given);
  const shared = detectNodesOnSameHost(hosts, at, voters.value < 3);
  return { ...cluster, name, at, hosts, domains: shared.domains, findings: [...cluster.findings!, ...shared.findings] };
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

import { formatCountWithNoun } from "../../input/format/wordingHelpers.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { findNodeRequirement, type PlatformCluster } from "../../platforms/clusterRules/nodesNeeded.js";
import { getWriteCopies } from "../../platforms/clusterRules/writeCopies.js";
import type { PlatformName } from "../../platforms/registry.js";
import { resolvePlatformSettings } from "../../platforms/shared/settings/platformDefaults.js";
import { PLATFORM_SETTING_SCHEMAS } from "../../platforms/shared/settings/schemasByPlatform.js";
import type { ConfigFinding, ImportedService } from "../model/importedService.js";
import { getServiceNodeCount } from "../scenario/toScenario.js";
import { getImportedPlatformSettings } from "./daemonSettingLimits.js";
import { createFinding } from "./findings.js";

/** The settings that make writes wait for copies, the one that a finding should point at first. */
const DECIDING_SETTINGS = [
  ...["synchronousModeStrict", "syncStandbys", "minReplicas", "writeConcern"],
  ...["minInSyncReplicas", "offsetsReplicationFactor", "minSize"],
];

interface Remedy {
  readonly change: string;
  readonly nodes: number;
  readonly settings?: Readonly<Record<string, unknown>>;
}

/** Returns the usual way to leave one copy to spare. */
function chooseRemedy(platform: PlatformName, nodes: number, needed: number): Remedy {
  const more = nodes < 3 ? "Run 3 nodes. " : "";
  const atLeastThree = Math.max(3, nodes);
  switch (platform) {
    case "kafka":
      return {
        change: `${more}Use a replication factor of 3 for all topics and for \`offsets.topic.replication.factor\`, with \`min.insync.replicas\` 2.`,
        nodes: atLeastThree,
        settings: { replicationFactor: 3, offsetsReplicationFactor: 3, minInSyncReplicas: 2, controllers: 3 },
      };
    case "ceph":
      return {
        change: `${more}Give the pool a \`size\` of 3 and a \`min_size\` of 2.`,
        nodes: atLeastThree,
        settings: { size: 3, minSize: 2 },
      };
    case "mongodb":
      return {
        change: `${more}Use \`w: majority\`, and data-bearing members instead of arbiters.`,
        nodes: atLeastThree,
        settings: { writeConcern: "majority", arbiters: 0 },
      };
    default:
      return {
        change: needed === 2 && nodes === 2 ? "Add a third node." : `Run ${needed + 1} nodes.`,
        nodes: needed + 1,
      };
  }
}

/** Describes a service to the rules of its platform. Undefined if it has none, or its settings are invalid. */
function toPlatformCluster(service: ImportedService, catalog: PresetCatalog): PlatformCluster | undefined {
  const name = service.fields["platform.name"]?.value as PlatformName | undefined;
  const given = name && PLATFORM_SETTING_SCHEMAS[name].safeParse(getImportedPlatformSettings(service)).data;
  if (!given) return undefined;
  const { settings } = resolvePlatformSettings(name, given, catalog);
  return { name, settings, nodes: getServiceNodeCount(service), majorityDecides: service.design === "majorityDecides" };
}

/** Checks whether a cluster needs every node, for its writes or for a majority, so that it has no failover time. */
export function survivesNoLoss(service: ImportedService, catalog: PresetCatalog): boolean {
  const cluster = toPlatformCluster(service, catalog);
  if (!cluster || cluster.nodes < 2) return false;
  const { kind, needed } = findNodeRequirement(cluster);
  // The votes of any other design are in its `quorum` section.
  return needed >= cluster.nodes && (kind === "writeCopies" || service.design === "majorityDecides");
}

/**
 * Returns the service with a finding if its writes need every node, or more nodes than it has. The estimates use the
 * same rule, so the two agree. An earlier finding of this kind is replaced.
 */
export function checkWriteCopies<S extends ImportedService>(service: S, catalog: PresetCatalog): S {
  const setting = DECIDING_SETTINGS.map((name) => service.fields[`platform.settings.${name}`]).find(Boolean);
  const cluster = setting && toPlatformCluster(service, catalog);
  if (!cluster) return service;
  const { name: platform, settings, nodes } = cluster;
  const others = (service.findings ?? []).filter(
    ({ code }) => code !== "strict-without-spare" && code !== "too-few-copies",
  );
  const { needed = 0, reason = "" } = getWriteCopies(platform, settings, nodes) ?? {};
  const isReported = others.some(({ code }) => ["unreplicated-topics", "single-voter", "even-voters"].includes(code));
  if (needed < nodes || (needed === nodes && isReported)) return { ...service, findings: others };
  const { change, ...remedy } = chooseRemedy(platform, nodes, needed);
  const fixed = Object.entries(remedy.settings ?? {}).map(([name, value]) => [`platform.settings.${name}`, value]);
  const common = {
    at: setting.at ?? service.at,
    change,
    effect: { metric: "downtime", fixed: { fields: { nodes: remedy.nodes, ...Object.fromEntries(fixed) } } },
  } as const;
  const size = formatCountWithNoun(nodes, "node");
  const finding: ConfigFinding =
    needed > nodes
      ? createFinding("too-few-copies", {
          isFatal: true,
          text: `Writes never succeed with ${size}: ${reason}.`,
          ...common,
        })
      : createFinding("strict-without-spare", {
          text: `Writes block while ${nodes === 2 ? "either node" : `any of the ${size}`} is down, even for a restart: ${reason}.`,
          ...common,
        });
  return { ...service, findings: [finding, ...others] };
}

/** Checks whether the settings that a file states leave a single node unable to write. */
export function needsSeveralNodes({ fields }: Pick<ImportedService, "fields">): boolean {
  const platform = fields["platform.name"]?.value as PlatformName | undefined;
  return platform !== undefined && getWriteCopies(platform, getImportedPlatformSettings({ fields }), 1) !== undefined;
}

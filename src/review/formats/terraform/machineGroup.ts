import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import {
  type ConfigFinding,
  createAssumedValue,
  type Fix,
  type ImportedScenarioFields,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";
import { reportMissingBackups } from "../../rules/redundancy.js";
import { assumeUnknown, explainUnknownAttribute, type ImportedSize } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { getOriginalKey } from "./translatedResource.js";

/** The machines, containers or database instances that a resource stands for, in provider-neutral terms. */
export interface TerraformMachineGroup {
  /** A short description, such as "RDS database". */
  readonly label: string;
  readonly role: "machines" | "containers" | "database" | "cache" | "kubernetes";
  /** Machine groups with the same value form one service. Defaults to the resource's address. */
  readonly partOf?: string | undefined;
  readonly nodes: ImportedValueWithOrigin<number>;
  /**
   * The zones to which nodes are assigned in turn, their number if the file does not name them, or an empty list if it
   * is unknown.
   */
  readonly zones: readonly string[] | number;
  readonly size?: ImportedSize | undefined;
  /** What to write to get a second node in another zone. */
  readonly fix: Fix | string;
  /** What to write to spread several nodes over zones, if that is something else. */
  readonly spreadFix?: Fix | string | undefined;
  /** The fields of its cluster that apply once there is a second node. */
  readonly failover?: ImportedScenarioFields | undefined;
  /** Set if the provider runs it. The cluster is then only its standalone form. */
  readonly managed?: ManagedChoice | undefined;
  /** The product of a database or cache, such as "postgres". */
  readonly engine?: string | undefined;
  /** Set for a read replica, which counts only if an application is configured to use it. */
  readonly isReadReplica?: boolean;
  /** Whether the provider may reclaim the machines at any time. */
  readonly isSpot?: boolean;
  /** Whether a lost machine is replaced in any of the zones, as by an Auto Scaling group. */
  readonly isReplaced?: boolean;
  readonly maxNodes?: number | undefined;
  readonly assumed?: readonly string[];
  /** Lists its own findings, given the name of its service. */
  readonly listFindings?: (name: string) => readonly (ConfigFinding | false | undefined)[];
}

/** The managed services that a resource can be. Its nodes and zones decide which one it is. */
interface ManagedChoice {
  /** The service when it is in one zone. */
  readonly zonal: string;
  /** The service when it spans zones. Default: the same. */
  readonly redundant?: string;
  /** The number of instances that are charged for, if it is not that of the nodes. */
  readonly instances?: ImportedValueWithOrigin<number> | undefined;
  readonly takeover?: ImportedValueWithOrigin | undefined;
  /** The word for one of its nodes. Default: instance. */
  readonly unit?: string;
}

/** Readers by Terraform resource type. A reader returns a string to say why a resource is omitted. */
export type TerraformResourceReaders = Readonly<
  Record<
    string,
    (
      resource: TerraformResource,
      inventory: TerraformInventory,
      notes: ImportDiagnostics,
    ) => TerraformMachineGroup | TerraformMachineGroup[] | string
  >
>;

/** The end of a `for_each` key that only numbers a machine or names its zone: `web-1`, `b`, `us-east-1a`. */
const REPLICA_SUFFIX =
  /(?:^|[-_. ])(?:[a-z]{2}-[a-z]{4,9}-\d[a-z]|[a-z]{2,15}-[a-z]{4,9}\d{1,2}-[a-z]|(?:az|zone)?[-_]?\d?[a-f])$|[-_. ]?\d{1,4}$/;

const NUMBERED_REGION = /^(?:eastus|westus|australiacentral)\d$/;

/** Returns the address without the indexes of `count`, and without what only numbers the keys of `for_each`. */
export const findTierAddress = (address: string): string =>
  address.replace(/\[\d+\]/g, "").replace(/\["([^"]{0,100})"\]/g, (_, key: string) => {
    const stem = NUMBERED_REGION.test(key) ? key : key.replace(REPLICA_SUFFIX, "");
    return stem && `["${stem}"]`;
  });

/** Creates the group of one machine. Machines created by the same `count`, or by numbered keys, are treated as replicas. */
export function createSingleMachineGroup(
  { address, at, whyCountUnknown }: TerraformResource,
  label: string,
  zones: readonly string[],
): TerraformMachineGroup {
  return {
    label,
    role: "machines",
    partOf: findTierAddress(address),
    nodes: whyCountUnknown
      ? assumeUnknown("the instance count", 1, whyCountUnknown)
      : { value: 1, origin: "one instance", at },
    zones,
    fix: "Run a second instance in another zone, behind a load balancer.",
    assumed: address.includes('["')
      ? [
          "in a for_each, machines with keys like web-1 and web-2 are replicas, and those with keys like web and db are separate services",
        ]
      : [],
  };
}

/** Returns a node count of 1, or 2 if the setting enables a standby. */
export const countNodesWithStandby = (
  setting: ImportedValueWithOrigin,
  hasStandby: boolean,
): ImportedValueWithOrigin<number> => ({ ...setting, value: hasStandby ? 2 : 1 });

/** Returns the instance count of a service that scales with its requests, of which at least `min` instances run. */
export function countAutoscaledInstances(
  min: ImportedValueWithOrigin<number> | undefined,
  max: ImportedValueWithOrigin<number> | undefined,
): ImportedValueWithOrigin<number> {
  if (max?.value === 1) return max;
  return min && min.value > 1
    ? min
    : createAssumedValue(2, "a service that scales with its requests runs 2 instances on average");
}

export const SYNC_REPLICATION_FIELDS: ImportedScenarioFields = {
  "replication.mode": { value: "sync", origin: "the provider replicates synchronously to the standby" },
};

export const ASYNC_REPLICATION_FIELDS: ImportedScenarioFields = { "replication.mode": { value: "async", origin: "" } };

/** Lists the assumption that backups are on, if the setting that decides it cannot be evaluated. */
export function assumeBackups(setting: YamlConfigNode): string[] {
  const cause = explainUnknownAttribute(setting);
  return cause ? [`backups are on (${getOriginalKey(setting)} is unknown, because ${cause})`] : [];
}

/** Reports that a setting, or its default if it is absent, turns backups off. */
export const reportBackupsOff = (name: string, { at, key, exists }: YamlConfigNode, fix: Fix): ConfigFinding =>
  reportMissingBackups(name, at, fix, exists ? undefined : `${key} is not set, and they are off by default`);

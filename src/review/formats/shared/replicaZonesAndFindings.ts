import { majoritySize } from "../../../cluster/quorum/majority.js";
import { groupBy } from "../../../kernel/collections.js";
import {
  createAssumedValue,
  type ImportedScenarioFields,
  type ImportedValueWithOrigin,
} from "../../model/importedService.js";

/** Groups items by key, in order of first appearance. */
export const groupByKey = <T>(items: readonly T[], getKey: (item: T) => unknown): [T, ...T[]][] => [
  ...groupBy(items, getKey).values(),
];

/** Returns the leading part of a text that is a valid name. A line that ran into it may contain secrets. */
export const extractLeadingIdentifier = (text = ""): string | undefined =>
  /^(?!__)[\p{L}\d_.$‹›{}-]{1,120}/u.exec(text)?.[0];

/** The scenario fields for rented machines, which the provider replaces. */
export const CLOUD_VM_SCENARIO_FIELDS: ImportedScenarioFields = {
  prices: { value: "cloud", origin: "the nodes are cloud instances" },
  repairContract: { value: "cloud-replace", origin: "the cloud provider replaces failed instances" },
};

/** Returns the assumed number of replicas that must be up, which no file states. */
export const assumeMinHealthyReplicas = (replicas: number, needsQuorum = false): ImportedValueWithOrigin<number> => {
  if (replicas === 1) return { value: 1, origin: "" };
  return needsQuorum
    ? createAssumedValue(
        majoritySize(replicas),
        "a majority of the replicas must be up, because the image is that of a quorum-based system",
      )
    : createAssumedValue(Math.ceil(replicas / 2), "half of a service's replicas can carry its full load");
};

import { getCliFlagForField } from "../cliFlagForField.js";
import { FLAGGED_FIELDS } from "../overrides/flaggedFields.js";
import { questionSchema } from "./questionSchema.js";

/** The keys under `needs:` that say the same as a key outside it. A plan prefers these, and a simulation reads the others. */
const FIELDS_OF_NEEDS: readonly (readonly [inNeeds: string, outside: string])[] = [
  ["needs.objectives", "objectives"],
  ["needs.downtimeCost", "downtimeCost"],
  ["needs.slaCredit", "slaCredit"],
  ["needs.horizon", "horizon"],
  ["needs.backup", "backup"],
  ...["demand", "capacityPerNode", "minimum", "maxUtilization"].map(
    (key) => [`needs.services.0.${key}`, `service.${key}`] as const,
  ),
];

/** Checks whether a path is a block's own, or that of a key inside it. */
export const isWithin = (path: string, block: string): boolean => path === block || path.startsWith(`${block}.`);

/** Returns the path outside `needs:` that says the same as this one, if there is one. */
export function findPathOutsideNeeds(path: string): string | undefined {
  const pair = FIELDS_OF_NEEDS.find(([inNeeds]) => isWithin(path, inNeeds));
  return pair && pair[1] + path.slice(pair[0].length);
}

/** Returns the path under `needs:` that says the same as this one, if there is one. */
export function findPathInNeeds(path: string): string | undefined {
  const pair = FIELDS_OF_NEEDS.find(([, outside]) => isWithin(path, outside));
  return pair && pair[0] + path.slice(pair[1].length);
}

/** The keys whose flag is not named after their last part. An inventory and a history of load are arguments instead. */
const OTHER_FLAGS: Readonly<Record<string, string | undefined>> = {
  "tables.inventory": undefined,
  "tables.load": undefined,
  "tables.applications": "tiers",
  "tables.outages": "history",
  run: undefined,
  "compare.subject": undefined,
  "compare.designs": undefined,
  "capacity.subject": undefined,
  "capacity.platforms": "platform",
  // Its value "site" says the same as that flag.
  "plan.subject": "survive",
  "plan.architecture": "arch",
  "history.service": "history-service",
  "compare.architectures": "arch",
  "compare.platforms": "platform",
  "prices.like": "prices",
  "needs.services.0.count": undefined,
  "needs.services.0.kind": undefined,
  "needs.today.architecture": "arch",
  "needs.today.nodes": "nodes",
  "needs.today.repairContract": "repair-contract",
};

const QUESTION_PATHS = Object.entries(questionSchema.shape).flatMap(([section, schema]) => {
  const inner = schema.unwrap();
  return "shape" in inner ? Object.keys(inner.shape).map((key) => `${section}.${key}`) : [section];
});

/** These are blocks, but can be written as the value of their flag. */
const SHORT_BLOCKS = ["platform", "storage", "quorum", "slo"];

const FLAGS_BY_PATH: ReadonlyMap<string, string | undefined> = new Map([
  ...[...FLAGGED_FIELDS, ...QUESTION_PATHS, ...SHORT_BLOCKS].map(
    (path) => [path, getCliFlagForField(path).slice(2)] as const,
  ),
  ...Object.entries(OTHER_FLAGS),
]);

/** Returns the name of the flag that sets a key, without its dashes. */
export const findFlagOfKey = (path: string): string | undefined =>
  FLAGS_BY_PATH.get(path) ?? FLAGS_BY_PATH.get(findPathOutsideNeeds(path) ?? "");

const BLOCKS_WITH_FLAGS: ReadonlySet<string> = new Set(
  [...FLAGS_BY_PATH.keys(), "platform.settings.*"].flatMap((path) =>
    path.split(".").map((_, i, keys) => keys.slice(0, i).join(".")),
  ),
);

/** Checks whether a block has keys that a flag sets by themselves. */
export const hasFlaggedKeys = (path: string): boolean =>
  BLOCKS_WITH_FLAGS.has(path) || BLOCKS_WITH_FLAGS.has(findPathOutsideNeeds(path) ?? "*");

/** Finds the key for a flag in one section of a question. */
export const findKeyOfFlag = (section: string, flag: string): string | undefined =>
  QUESTION_PATHS.find((path) => isWithin(path, section) && !namesSubject(path) && FLAGS_BY_PATH.get(path) === flag);

/** Checks whether a key chooses among the subjects of a job. */
export const namesSubject = (path: string): boolean => /^(compare|plan|capacity)\.subject$/.test(path);

/** Checks whether a key is in the section of one job, where it overrides the rest of the file. */
export const isOfOneJob = (path: string): boolean => /^(compare|plan|capacity)\./.test(path) && !namesSubject(path);

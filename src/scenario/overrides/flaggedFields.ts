import { foldCaseAndSeparators as fold } from "../../input/document/foldCaseAndSeparators.js";
import { OBJECTIVE_FLAG_HELP } from "../../objectives/registry.js";
import { getCliFlagForField, POWER_PRICE_FIELD, REBOOT_TIME_FIELD } from "../cliFlagForField.js";

/** The flag that sets any field. */
export const SET_FLAG = "--set";

/** The value of an override that removes a top-level key. No flag can have it. */
export const REMOVED = "\0";

/** By block, the keys that have a flag of their own. A test compares them with the flags of the commands. */
const FLAGGED_KEYS: Readonly<Record<string, string>> = {
  "": `architecture nodes gpus zones siteCount regions standby fencing safeguards partitionClients state environment mtbf mttr repairContract crews
    detection failover coverage restartTime startTime stalls scope downtimeCost prices host license horizon warmup seed
    ${REBOOT_TIME_FIELD} ${POWER_PRICE_FIELD}`,
  "service.": "need spares demand capacityPerNode minimum maxUtilization",
  "requests.": "takes",
  "objectives.": `${Object.keys(OBJECTIVE_FLAG_HELP).join(" ")} covers compliance`,
  "checkpoints.": "every takes",
  "backup.": "every takes in",
  "quorum.": "policy witness",
  "storage.": "kind",
  "network.": "partitions",
  "platform.": "name",
  "prices.": "server instance exchange",
  "recovery.": "strategy place replica space leadTime people startRate",
  "slo.": "target window longerThan",
  "drill.": "platform fault faults for trials thresholds",
  "experiment.": "trials thresholds",
  "needs.":
    "survive countSiteLoss siteLossEvery budget prices dataLossCost dataValue immutableCopy today upgrades thorough",
  "needs.data.": "size restoreRate dailyChange writeRate writePeak link",
  "needs.backup.": "every takes",
  "needs.services.0.": "count kind growth season peak latencyP99 demand capacityPerNode minimum",
  "needs.sites.": "max distances third writeWithin",
  "needs.safeguards.": "required waive",
  "needs.constraints.": `maxNodes repairContracts architectures platforms cloud settings newPractices keep downgrades
    automaticSiteFailover`,
};

/** The paths of all fields that have a flag. */
export const FLAGGED_FIELDS: readonly string[] = Object.entries(FLAGGED_KEYS).flatMap(([block, keys]) =>
  keys.split(/\s+/).map((key) => block + key),
);

/** Returns the flag that an override is attributed to: that of its field, or else `--set`. A plan moves some fields into `needs:`. */
export const getFlagOfOverride = (path: string): string =>
  [path, path.replace(/^needs\./, "")].some((field) => FLAGGED_FIELDS.includes(field))
    ? getCliFlagForField(path)
    : SET_FLAG;

/** Returns the flag of an override that was given under another name: `--set`, unless a stack took a flag's field as a default. */
export const getFlagOfRespelled = (path: string, spelling: string): string =>
  path.replaceAll("\\", "") === `defaults.${spelling}` ? getFlagOfOverride(spelling) : SET_FLAG;

/** Finds the field that a flag sets, by the flag's name. */
export const findFieldOfFlag = (name: string): string | undefined =>
  FLAGGED_FIELDS.find((field) => fold(getCliFlagForField(field)) === fold(name));

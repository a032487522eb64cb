import type { Argv } from "yargs";
import type { PlanInputs } from "../../jobs/plan/siteRecovery.js";
import { RECOVERY_HOST_OPTIONS, toFlagName } from "../../jobs/requests/purchaseOptions.js";
import type { PlanRequest } from "../../planner/request/planRequest.js";
import type { CommandTables } from "../capacityFiles.js";
import type { Flags } from "./flagHelpers.js";
import { stringFlag } from "./flagHelpers.js";
import { withHostFlag } from "./hostFlag.js";
import { withPurchaseFlags } from "./purchaseFlags.js";
import { DISASTER_RECOVERY_GROUP } from "./scenarioFlags.js";

export const RECOVERY_TABLE_FLAGS = {
  tiers: stringFlag(
    DISASTER_RECOVERY_GROUP,
    "A .csv or .xlsx table of tiers, with the columns Tier, Match, RTO, RPO, Ransomware RTO, Ransomware RPO, Downtime cost, After and Runs twice. It plans the recovery of a whole inventory or stack.",
  ),
  restores: stringFlag(
    DISASTER_RECOVERY_GROUP,
    "A table of timed restores, with their size and duration. It replaces --restore-rate.",
  ),
};

const RECOVERY_FLAGS = {
  ...RECOVERY_TABLE_FLAGS,
  csv: stringFlag("Output:", "Write the runbook for a lost site to this .csv file: each VM in order, with its times."),
};

/** The flags for the hosts at the place of recovery that are no flags of a plan already. */
const HOST_FLAGS = RECOVERY_HOST_OPTIONS.map(toFlagName).filter(
  (name) => !["license", "spares", "max-utilization"].includes(name),
);

/** Those of them that a single cluster has too. */
const CLUSTER_HOST_FLAGS = ["host", "power-price"];

/** The flags that apply only to the recovery of a whole site. */
export const SITE_RECOVERY_FLAGS = [...Object.keys(RECOVERY_FLAGS), ...HOST_FLAGS].filter(
  (name) => !CLUSTER_HOST_FLAGS.includes(name),
);

/** Adds the flags for the recovery of a whole site. */
export const withRecoveryFlags = <T>(yargs: Argv<T>): Argv<T> =>
  withHostFlag(
    withPurchaseFlags(
      yargs.options(RECOVERY_FLAGS) as Argv<T>,
      HOST_FLAGS.filter((name) => !CLUSTER_HOST_FLAGS.includes(name)),
    ),
    " For an inventory, a model to buy.",
  );

/** Whether the flags ask for the recovery of a whole site, if the input is an inventory or a stack. */
export const asksForSiteRecovery = ({ survive, tiers, restores, link }: Flags): boolean =>
  (tiers ?? restores ?? link) !== undefined || (survive !== undefined && !/^none$/i.test(String(survive)));

/** Collects what the flags and the tables say about the recovery of a whole site. */
export function readPlanInputs(
  flags: Flags,
  { inventory, tiers, restores, quotes, account }: CommandTables,
  scenario: PlanRequest,
): PlanInputs {
  const ofHosts = RECOVERY_HOST_OPTIONS.filter((name) => inventory ?? HOST_FLAGS.includes(toFlagName(name)));
  const stated = Object.fromEntries([...ofHosts, "cluster"].map((name) => [name, flags[toFlagName(name)]]));
  return { scenario, inventory, recovery: { ...stated, tiers, restores, quotes }, account };
}

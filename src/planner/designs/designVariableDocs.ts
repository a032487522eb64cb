import { REPLICATION_CHOICE_DOC_ROW } from "./choices/dataReplication.js";
import type { DesignVariableDocRow } from "./choices/designChoice.js";
import { CHECKPOINT_CHOICE_DOC_ROW } from "./choices/jobCheckpointIntervals.js";
import { PLACEMENT_CHOICE_DOC_ROW } from "./choices/nodePlacement.js";
import { ARBITRATION_CHOICE_DOC_ROW } from "./choices/partitionArbitration.js";
import { PLATFORM_CHOICE_DOC_ROW } from "./choices/platforms.js";
import { RECOVERY_CHOICE_DOC_ROW } from "./choices/recoveryStrategies.js";
import { RESTART_CHOICE_DOC_ROW } from "./choices/restartInPlace.js";
import { TUNABLE_SETTINGS } from "./settings/registry.js";

/** Everything that a plan varies, as a table for the docs: what is bought, its design choices and its settings. */
export const DESIGN_VARIABLE_DOC_ROWS: readonly DesignVariableDocRow[] = [
  {
    varies: "architecture: single server, active-passive, active-active, quorum, two sites and so on",
    costs: "`staffHour`, `loadBalancer`, `clusterLicence`",
    fixedBy: "`constraints.architectures`, `constraints.cloud`",
  },
  {
    varies:
      "number of nodes: enough to meet the targets and survive the loss of a failure domain, and more if they pay for themselves",
    costs: "`server` or `instance`, and all other per-node prices",
    fixedBy: "`--nodes`, `constraints.maxNodes`",
  },
  {
    varies: "repair contract, and whether servers are bought or rented",
    costs: "the repair contract, `prices`",
    fixedBy: "`constraints.repairContracts`, `prices`",
  },
  ...[
    PLACEMENT_CHOICE_DOC_ROW,
    REPLICATION_CHOICE_DOC_ROW,
    RECOVERY_CHOICE_DOC_ROW,
    ARBITRATION_CHOICE_DOC_ROW,
    RESTART_CHOICE_DOC_ROW,
    PLATFORM_CHOICE_DOC_ROW,
    CHECKPOINT_CHOICE_DOC_ROW,
  ],
  {
    varies:
      "the team's practices, if the plan includes an environment: canary releases, faster rollback, on-call, overload protection, dependency fallbacks",
    costs: "`staffHour`; see [practices](practices.md)",
    fixedBy: "`constraints.newPractices: false`",
  },
  ...TUNABLE_SETTINGS.map(({ varies, costs }) => ({ varies, costs, fixedBy: "`constraints.settings: false`" })),
];

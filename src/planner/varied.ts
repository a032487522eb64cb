import { whoDecides } from "./candidates/variants/arbiters.js";
import { howOftenSaved } from "./candidates/variants/checkpoints.js";
import { howCopied } from "./candidates/variants/copies.js";
import { whereNodesStand } from "./candidates/variants/places.js";
import { onWhichPlatform } from "./candidates/variants/platforms.js";
import { whatIsRestarted } from "./candidates/variants/restarts.js";
import type { Varied } from "./candidates/variants/way.js";
import { SETTINGS } from "./settings/settings.js";

/** Everything that a plan varies, as a table for the docs: what is bought, its design choices and its settings. */
export const VARIED: readonly Varied[] = [
  {
    varies: "the design: one server, a pair, several that share the work, voters, two sites…",
    costs: "`staffHour`, `loadBalancer`, `clusterLicence`",
    keptBy: "`constraints.architectures`, `constraints.cloud`",
  },
  {
    varies:
      "how many nodes: enough for the objectives and for the loss of a failure domain, and more while the next one pays",
    costs: "`server` or `instance`, with all that is paid for a node",
    keptBy: "`--nodes`, `constraints.maxNodes`",
  },
  {
    varies: "who repairs, and how soon; whether machines are bought or rented",
    costs: "the repair contract, `prices`",
    keptBy: "`constraints.repairContracts`, `prices`",
  },
  ...[whereNodesStand, howCopied, whoDecides, whatIsRestarted, onWhichPlatform, howOftenSaved],
  {
    varies:
      "in an environment, the team's practices: canary releases, faster rollback, on-call, overload protection, dependency fallbacks",
    costs: "`staffHour`; see [practices](#practices-against-hardware)",
    keptBy: "`constraints.newPractices: false`",
  },
  ...SETTINGS.map(({ varies, costs }) => ({ varies, costs, keptBy: "`constraints.settings: false`" })),
];

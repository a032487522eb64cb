import type { HostingEnvironmentName } from "../../scenario/environment/environmentSchema.js";
import type { DowntimeScope } from "../../scenario/environment/scope.js";
import { SCOPES } from "../../scenario/environment/scope.js";
import type { ScopeOptions } from "../../study/configReview/systemScope.js";
import type { Flags } from "./flagHelpers.js";
import { choiceFlag, stringFlag } from "./flagHelpers.js";

/** The flag `--scope` of the commands that read config files but take no other scenario flags. */
export const SCOPE_FLAG = {
  ...stringFlag("Input:", "Which causes of downtime decide. Default: infrastructure for a folder, otherwise cluster."),
  ...choiceFlag(SCOPES),
};

/** Reads `--scope` and `--environment` for an imported system.  */
export const readScopeFlags = ({ scope, environment }: Flags): ScopeOptions => ({
  scope: scope as DowntimeScope | undefined,
  environment: environment as HostingEnvironmentName | undefined,
});

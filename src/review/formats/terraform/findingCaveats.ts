// What can keep a finding about Terraform code from being true, or its fix from taking effect.

import { formatSourceLocation } from "../../../input/configFiles/configFileText.js";
import type { ConfigFinding } from "../../model/importedService.js";
import { addCaveat } from "../../rules/findings.js";
import { findSetting, getSettingName } from "./attributes.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { isExampleFile } from "./source/variableFiles.js";

/** Adds a caveat to a finding that depends on a variable's default or on an example file, which a pipeline may override. */
export function nameDecidingDefault({ defaults }: TerraformInventory, finding: ConfigFinding): ConfigFinding {
  const variable = defaults?.get(formatSourceLocation(finding.at));
  if (/\.tfvars\b/.test(finding.at.file) && isExampleFile(finding.at.file))
    return { ...finding, text: `${finding.text} This assumes that production has the values of the example file.` };
  if (!variable) return finding;
  const { name } = variable;
  const named = { ...finding, text: `${finding.text} This assumes the default of the variable \`${name}\`.` };
  const isSet = finding.settings?.some((setting) => setting.name === name);
  return isSet ? named : addCaveat(named, { kind: "decidingVariable", subject: name });
}

/** Adds a caveat to a fix that changes an argument which one of these resources lists in `ignore_changes`. */
export function nameIgnoredChange(resources: readonly TerraformResource[], finding: ConfigFinding): ConfigFinding {
  const isChanged = (resource: TerraformResource, key: string): boolean =>
    findSetting(resource, key)?.at === finding.at ||
    (finding.settings ?? []).some(({ name }) => key === "all" || name === getSettingName(resource, key));
  const [subject] = resources.flatMap((one) => (one.ignoredChanges ?? []).filter((key) => isChanged(one, key)));
  return subject ? addCaveat(finding, { kind: "ignoredChange", subject }) : finding;
}

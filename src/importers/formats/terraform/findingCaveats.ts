// What can keep a finding about Terraform code from being true, or its fix from taking effect.

import { formatSourceLocation } from "../../../input/configFiles/configFileText.js";
import type { ConfigFinding } from "../../model/importedService.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { isExampleFile } from "./source/variableFiles.js";

/** Adds a caveat to a finding that depends on a variable's default or on an example file, which a pipeline may override. */
export function nameDecidingDefault({ defaults }: TerraformInventory, finding: ConfigFinding): ConfigFinding {
  const variable = defaults?.get(formatSourceLocation(finding.at));
  if (/\.tfvars\b/.test(finding.at.file) && isExampleFile(finding.at.file))
    return { ...finding, text: `${finding.text} This assumes that production has the values of the example file.` };
  if (!variable) return finding;
  const { name, flag } = variable;
  // The block that a fix would add exists, and the variable turns it on.
  const change =
    flag === undefined
      ? finding.change
      : finding.change.replace(/^Add (`\w+ \{[^`]*`)/, `Set \`${name} = ${!flag}\`, and make sure that this gives $1`);
  return {
    ...finding,
    text: `${finding.text} This assumes the default of the variable \`${name}\`.`,
    change: change.includes(`\`${name} `) ? change : `${change} The variable to change is \`${name}\`.`,
  };
}

/** Adds a caveat to a fix that changes an argument which one of these resources lists in `ignore_changes`. */
export function nameIgnoredChange(resources: readonly TerraformResource[], finding: ConfigFinding): ConfigFinding {
  const ignored = resources
    .flatMap(({ ignoredChanges = [] }) => ignoredChanges)
    .find((name) => finding.change.includes(name === "all" ? " = " : `\`${name} `));
  if (!ignored) return finding;
  const caveat = `Terraform will not apply that while \`ignore_changes\` covers \`${ignored}\`, so change the running resource too.`;
  return { ...finding, change: `${finding.change} ${caveat}` };
}

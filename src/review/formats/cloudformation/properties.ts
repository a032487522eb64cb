import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlList,
  createYamlMapping,
  createYamlScalar,
  withoutYamlKeys,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import type { Stack } from "./stack.js";

/** Lists a resource's properties, as the other parts of its template complete them. */
export function listProperties(stack: Stack, declaration: YamlConfigNode, type: string): readonly YamlConfigNode[] {
  const { root } = stack.template;
  const own = declaration.get("Properties");
  if (type === "Serverless::Function") return addGlobals(own, root.get("Globals", "Function")).entries;
  if (type === "ElasticBeanstalk::Environment") return addTemplateOptions(own, root.get("Resources")).entries;
  if (type === "ECS::Service") return addTaskDefinition(own, root.get("Resources")).entries;
  if (/^Serverless::(?:Http)?Api$/.test(type)) return dropUnusedAuthorizers(own, stack).entries;
  // The files and commands of cfn-init are part of a machine's user data.
  return [...own.entries, declaration.get("Metadata", "AWS::CloudFormation::Init").withKey("UserDataInit")];
}

function addGlobals(own: YamlConfigNode, globals: YamlConfigNode): YamlConfigNode {
  const shared = globals.get("Environment", "Variables");
  const added = own.get("Environment", "Variables");
  const environment = createYamlMapping(own.get("Environment"), [withYamlEntries(shared, added.entries)]);
  return withYamlEntries(globals, [...own.entries, environment]);
}

/** Puts the options of a Beanstalk environment's ConfigurationTemplate before its own, which override them. */
function addTemplateOptions(own: YamlConfigNode, resources: YamlConfigNode): YamlConfigNode {
  const shared = resources.get(own.get("TemplateName", "Ref").text ?? "", "Properties", "OptionSettings");
  if (!shared.isList) return own;
  const options = createYamlList(shared, [...shared.items, ...own.get("OptionSettings").items]);
  return withYamlEntries(own, [options, createYamlScalar(own.get("TemplateName"), undefined)]);
}

/** With CodeDeploy, each deployment names the task definition, and the service need not. */
function addTaskDefinition(own: YamlConfigNode, resources: YamlConfigNode): YamlConfigNode {
  if (own.get("TaskDefinition").exists || !own.get("DeploymentController").exists) return own;
  const [task, other] = resources.entries.filter((one) => one.get("Type").text === "AWS::ECS::TaskDefinition");
  if (!task || other) return own;
  const reference = createYamlScalar({ key: "Ref", at: task.at }, task.key);
  return withYamlEntries(own, [createYamlMapping(own.get("TaskDefinition"), [reference])]);
}

/** Drops the authorizers of an API if a condition turns the default one off, and no function asks for one. */
function dropUnusedAuthorizers(own: YamlConfigNode, stack: Stack): YamlConfigNode {
  const byDefault = own.get("Auth", "DefaultAuthorizer");
  if (!byDefault.exists || stack.evaluate(byDefault).node.exists) return own;
  const isAskedFor = stack.template.root
    .get("Resources")
    .entries.flatMap((resource) => resource.get("Properties", "Events").entries)
    .some((event) => own.get("Auth", "Authorizers", event.get("Properties", "Auth", "Authorizer").text ?? "").exists);
  return isAskedFor ? own : withoutYamlKeys(own, "Auth");
}

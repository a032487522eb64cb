import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import type { Fix } from "../../../model/importedService.js";
import type { TranslatedAttributes, TranslatedValue } from "../translatedResource.js";
import type { ModuleInputs } from "./moduleInputs.js";

/** A resource that a module creates. */
export interface ModuleResource {
  /** Its address within the module, such as `aws_subnet.private[0]`. */
  readonly address: string;
  readonly attributes: TranslatedAttributes;
  /** Its line and its key, if it comes from one entry of an argument and is a service of its own. */
  readonly at?: SourceLocation;
  readonly key?: string | undefined;
  /** The fixes, by finding code, that are not a change to one argument. */
  readonly fixes?: Readonly<Record<string, Fix | string>> | undefined;
}

/** The part of a registry module that matters for availability. */
export interface ModuleDefinition {
  /** The resource to which an output refers unless `outputs` lists it. */
  readonly main: string | ((inputs: ModuleInputs) => string);
  /** Lists its resources. Security groups and the `create` switch are handled for all modules alike. */
  listResources(inputs: ModuleInputs): (ModuleResource | false)[];
  readonly outputs?: Readonly<Record<string, (inputs: ModuleInputs) => TranslatedValue>>;
}

/** Definitions by registry address without the provider, and with `//` before a submodule's name. */
export type ModuleDefinitions = Readonly<Record<string, ModuleDefinition>>;

/** Defines a module that wraps one resource. `switchName` is an argument that turns it off. */
export const defineWrapper = (
  main: string,
  listAttributes: (inputs: ModuleInputs) => TranslatedAttributes,
  switchName = "create",
  fixes?: ModuleResource["fixes"],
): ModuleDefinition => ({
  main,
  listResources: (inputs) => [
    inputs.isTrue(switchName, true) && { address: main, attributes: listAttributes(inputs), fixes },
  ],
});

export const SECURITY_GROUP = "aws_security_group.this";

/** Returns the security groups that an argument lists, and the one that the module creates. */
export function listSecurityGroups(inputs: ModuleInputs, name: string, own = SECURITY_GROUP): TranslatedValue[] {
  const given = inputs.get(name);
  return [...(given.text === undefined ? given.items : [given]), inputs.refer(own)];
}

/** The arguments, in all modules and versions, that admit traffic to a module's security group. */
const INGRESS_RULE_INPUTS = [
  "security_group_rules",
  "security_group_ingress_rules",
  "ingress_with_source_security_group_id",
  "computed_ingress_with_source_security_group_id",
];

/** Creates a module's security group, with the groups that it admits. */
export function createSecurityGroup(inputs: ModuleInputs): ModuleResource {
  const rules = INGRESS_RULE_INPUTS.map((name) => inputs.get(name))
    .flatMap(({ entries, items }) => [...entries, ...items])
    .filter((rule) => rule.get("type").text !== "egress")
    .map((rule) => inputs.enter(rule))
    .map((rule) => ({
      ...rule.pick("from_port", "to_port"),
      security_groups: [rule.get(["referenced_security_group_id", "source_security_group_id"])],
    }));
  const allowed = inputs.get(["allowed_security_group_ids", "allowed_security_groups"]);
  return {
    address: SECURITY_GROUP,
    attributes: { ingress: [...rules, allowed.exists ? { security_groups: allowed } : undefined] },
  };
}

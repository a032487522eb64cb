import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { buildConfigNode, type TranslatedValue } from "../translatedResource.js";
import { explainUnknownValue, formatResourceReference } from "../valueMarkers.js";
import type { RegistryModuleCall } from "./moduleCall.js";

/** The arguments of a module call, or of one entry of an argument such as `eks_managed_node_groups`. */
export class ModuleInputs {
  /** @param assumptions collects what had to be assumed, for the whole call. */
  constructor(
    readonly call: RegistryModuleCall,
    readonly assumptions = new Set<string>(),
  ) {}

  /** Returns an argument, or the module's default for it. `names` are its spellings in different versions. */
  get(names: string | readonly string[], moduleDefault?: TranslatedValue): YamlConfigNode {
    const spellings = [names].flat();
    for (const name of spellings) {
      const node = this.call.readInput(name);
      if (node.exists || this.call.isNull?.(name)) return node.withKey(name);
    }
    return buildConfigNode(spellings[0]!, this.call.at, moduleDefault);
  }

  /** Returns the arguments that a module passes on under the same name. */
  pick(...names: readonly string[]): Record<string, YamlConfigNode> {
    return Object.fromEntries(names.map((name) => [name, this.get(name)]));
  }

  /** Reads a switch. One that cannot be evaluated is assumed to have its default. */
  isTrue(names: string | readonly string[], moduleDefault: boolean): boolean {
    const { key, text } = this.get(names);
    if (text === "true" || text === "false") return text === "true";
    this.assumeIfUnknown(text, `\`${key}\` of ${this.call.address} is ${moduleDefault}`);
    return moduleDefault;
  }

  /** Returns the length of a list. One that cannot be evaluated is assumed to have `assumedLength` items. */
  count(name: string, assumedLength: number): number {
    const { text, items } = this.get(name);
    const isUnknown = this.assumeIfUnknown(text, `\`${name}\` of ${this.call.address} has ${assumedLength} entries`);
    return isUnknown ? assumedLength : items.length;
  }

  /**
   * Returns the entries of a map or list of objects, by key or index. One that cannot be evaluated is assumed to have
   * one entry, all of whose values are unknown.
   * @param defaults the argument that supplies what an entry leaves out.
   */
  each(name: string, defaults?: string): [key: string, inputs: ModuleInputs][] {
    const node = this.get(name);
    const isUnknown = this.assumeIfUnknown(node.text, `\`${name}\` of ${this.call.address} has one entry`);
    const entries = isUnknown ? [node.withKey("default")] : [...node.entries, ...node.items];
    const fallback = entries.length > 0 && defaults ? this.get(defaults) : undefined;
    return entries.map((entry, i) => [node.items.length > 0 ? String(i) : entry.key, this.enter(entry, fallback)]);
  }

  /** Returns the attributes of an object as arguments. */
  enter(object: YamlConfigNode, fallback?: YamlConfigNode): ModuleInputs {
    const readInput = (name: string): YamlConfigNode =>
      object.text !== undefined ? object : object.get(name).exists ? object.get(name) : (fallback ?? object).get(name);
    // An unknown object is one assumption, not one for each attribute.
    const assumptions = object.text === undefined ? this.assumptions : undefined;
    return new ModuleInputs({ ...this.call, at: object.at, readInput, isNull: () => false }, assumptions);
  }

  /** Writes the marker for a resource of the module, given by its address within it. */
  refer(address: string, attribute = "id"): string {
    return formatResourceReference(`${this.call.address}.${address}`, attribute);
  }

  /** Returns a value that the module derives from an argument, at that argument's line. */
  derive(name: string, value: string | number | boolean): YamlConfigNode {
    return new YamlConfigNode(name, this.get(name).at, String(value));
  }

  private assumeIfUnknown(text: string | undefined, assumption: string): boolean {
    const cause = explainUnknownValue(text ?? "");
    if (cause !== undefined) this.assumptions.add(`${assumption}, because ${cause}`);
    return cause !== undefined;
  }
}

/** Finds the values with this key at any depth. */
export const findNestedValues = (node: YamlConfigNode, key: string): YamlConfigNode[] =>
  [...node.entries, ...node.items].flatMap((child) => (child.key === key ? [child] : findNestedValues(child, key)));

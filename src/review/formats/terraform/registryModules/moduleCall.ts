import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import type { TerraformResource } from "../parseResources.js";

/** One instance of a `module` block whose source is not in the repository. */
export interface RegistryModuleCall {
  /** The full address, such as `module.app.module.db["eu"]`. */
  readonly address: string;
  readonly at: SourceLocation;
  readonly source: string;
  /** The version constraint, as written. */
  readonly version?: string | undefined;
  /**
   * Evaluates one argument; one that is absent or null does not exist. Arguments are read only when they are needed,
   * because two modules may use each other's outputs.
   */
  readInput(name: string): YamlConfigNode;
  /** Whether an argument is set to null, which replaces the module's default. */
  isNull?(name: string): boolean;
}

/** What a well-known module creates and returns. */
export interface TranslatedModule {
  listResources(): TerraformResource[];
  /** Returns an output. Its strings are markers that refer to the module's resources, or say that it is unknown. */
  readOutput(name: string): YamlConfigNode;
}

import { type SourceLocation, UnparsableFileError } from "../../../../input/configFiles/configFileText.js";
import { TERRAFORM_SHOW_COMMAND } from "../parseResources.js";

/** How deeply brackets and blocks may nest in a file, and expressions and values in an evaluation. */
export const MAX_NESTING_DEPTH = 400;
export const MAX_MODULE_DEPTH = 16;
/** The most instances of resources and modules in one root module. */
const MAX_INSTANCES = 20_000;
/** The most steps for one root module. A step is one expression, or the handling of a few elements. */
const MAX_STEPS = 2_000_000;
/** The most elements in one value, counting nested ones. A larger value is unknown. */
export const MAX_VALUE_SIZE = 100_000;
/** How many characters of a string count as one element. */
export const CHARACTERS_PER_ELEMENT = 16;
export const MAX_STRING_LENGTH = MAX_VALUE_SIZE * CHARACTERS_PER_ELEMENT;

/** Counts the work on one root module, and refuses to go beyond the limits. */
export class EvaluationBudget {
  /** How many expressions are being evaluated inside each other. */
  depth = 0;
  private steps = 0;
  private instances = 0;

  /** @throws UnparsableFileError */
  spendSteps(count: number, at: SourceLocation): void {
    this.steps += count;
    if (this.steps > MAX_STEPS)
      throw createLimitError(at, `takes more than ${MAX_STEPS / 1e6} million steps to evaluate`);
  }

  /** @throws UnparsableFileError */
  addInstances(count: number, at: SourceLocation): void {
    this.instances += count;
    if (this.instances > MAX_INSTANCES)
      throw createLimitError(at, `creates more than ${MAX_INSTANCES / 1000},000 resources and modules`);
  }
}

export const createLimitError = (at: SourceLocation, excess: string): UnparsableFileError =>
  new UnparsableFileError(
    at,
    `is part of a root module that ${excess}; check the JSON of a plan instead`,
    TERRAFORM_SHOW_COMMAND,
  );

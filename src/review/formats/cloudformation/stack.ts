import { UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlList,
  createYamlMapping,
  createYamlScalar,
  withoutYamlKeys,
  withYamlEntries,
} from "../../../input/configFiles/yamlTreeEdits.js";
import { inferEnvironment } from "../../catalog/environments.js";
import { getFileName } from "../../model/paths.js";
import { namesBuildArtifact } from "../terraform/buildArtifacts.js";
import {
  formatMissingInput,
  formatResourceReference,
  formatUnknownValue,
  listResourceReferences,
} from "../terraform/valueMarkers.js";
import type { ProductionValueFinder } from "./environmentParameters.js";
import {
  createUnknownNode,
  type EvaluationScope,
  INTRINSIC_FUNCTIONS,
  PRODUCTION_NAME,
  splitText,
  toText,
  UNKNOWN_REGION,
} from "./intrinsicFunctions.js";
import type { Template } from "./template.js";

/** Limits on a template with its nested stacks. A long text counts as several values. */
const MAX_VALUES = 500_000;
const CHARACTERS_PER_VALUE = 64;
const MAX_EVALUATION_DEPTH = 300;

/** A value, with what had to be assumed to evaluate it. */
export interface EvaluatedValue {
  readonly node: YamlConfigNode;
  readonly assumptions: readonly string[];
}

/** What a stack can ask about the others. */
export interface StackLinks {
  /** The depth of the evaluation in progress, which imports carry from stack to stack. */
  depth: number;
  findExport(name: string): EvaluatedValue | undefined;
  readonly findProductionValue: ProductionValueFinder;
  /** Those of the assumptions that give a parameter its value. */
  readonly parameterAssumptions: Set<string>;
}

/** Names a stored parameter among the exports, whose names have no blank. Only its words count, as in a placeholder. */
export const toStoredName = (name: string): string => `Parameter Store ${name.match(/\w+/g)?.join("_")}`;

export const UNKNOWN_STACK_NAME = formatUnknownValue("the stack's name is chosen at deployment");

/** A dynamic reference, or a template expression that `createImportedTextFile` has replaced. */
const DEPLOY_TIME_TEXT = /\$‹[^‹›]*›|\{\{resolve:/g;
const DEPLOY_TIME_VALUE = formatUnknownValue("it is filled in at deployment");
/** What evaluation leaves of `{{resolve:ssm:NAME:VERSION}}`. */
const STORED_PARAMETER = /^⟦[^⟧]*⟧ssm:([^:]+)(?::\d+)?\}\}$/;
/** What `createImportedTextFile` leaves of one that has no variable. */
const STORED_PLACEHOLDER = /^\$‹resolve_ssm_(?!secure_)(\w+?)(?:_\d+)?›$/;

/** A template with values for its parameters. Evaluates each of its values on demand. */
export class Stack {
  /** The nested stacks whose templates are among the files, by logical ID. */
  readonly children = new Map<string, Stack>();
  private readonly cache = new Map<string, EvaluatedValue>();
  private readonly budget: { values: number };

  /** @param parent the stack that nests this one, and the resource that does so. */
  constructor(
    readonly name: string,
    readonly template: Template,
    readonly links: StackLinks,
    readonly parent?: { readonly stack: Stack; readonly resource: YamlConfigNode },
  ) {
    this.budget = parent?.stack.budget ?? { values: MAX_VALUES };
  }

  getAddress(logicalId: string): string {
    return `${this.name}.${logicalId}`;
  }

  /** @throws UnparsableFileError beyond the limits. */
  evaluate(node: YamlConfigNode): EvaluatedValue {
    const assumptions = new Set<string>();
    return { node: this.createScope(assumptions).evaluate(node), assumptions: [...assumptions] };
  }

  /** Evaluates the `Condition` of a resource or an output. */
  checkCondition(owner: YamlConfigNode): { readonly holds: boolean; readonly assumptions: readonly string[] } {
    const condition = owner.get("Condition");
    if (condition.text === undefined) return { holds: true, assumptions: [] };
    const { node, assumptions } = this.evaluateCondition(condition.text);
    return { holds: node.text === "true", assumptions };
  }

  evaluateOutput(name: string): EvaluatedValue {
    const value = this.template.root.get("Outputs", name, "Value");
    return this.evaluateOnce(`output ${name}`, value, () =>
      value.exists ? flatten(this.evaluate(value)) : unknown(value, `${this.name} has no output ${name}`),
    );
  }

  private evaluateOnce(label: string, use: YamlConfigNode, compute: () => EvaluatedValue): EvaluatedValue {
    if (!this.cache.has(label)) {
      this.cache.set(label, unknown(use, `${label} refers to itself`));
      this.cache.set(label, compute());
    }
    return this.cache.get(label)!;
  }

  /** A comparison with an unknown value is false, which is an assumption. */
  private evaluateCondition(name: string): EvaluatedValue {
    const definition = this.template.root.get("Conditions", name);
    return this.evaluateOnce(`condition ${name}`, definition, () => {
      const assumptions = new Set<string>();
      const causes = [] as string[];
      const node = this.createScope(assumptions, causes).evaluate(definition);
      const cause = definition.exists ? causes[0] : "it is not defined";
      if (cause) assumptions.add(`The condition ${name} is assumed to be ${node.text === "true"}, because ${cause}`);
      return { node, assumptions: [...assumptions] };
    });
  }

  private evaluateParameter(declaration: YamlConfigNode): EvaluatedValue {
    const { key: name } = declaration;
    if (/^true$/i.test(declaration.get("NoEcho").text ?? ""))
      return unknown(declaration, `parameter ${name} is secret`);
    const value = this.evaluateArgument(declaration);
    if (!this.parent && value.node.text === "" && namesBuildArtifact(name))
      return unknown(declaration, `parameter ${name} is empty until a deployment sets it`);
    if (!declaration.get("Type").text?.startsWith("AWS::SSM::Parameter::Value")) return value;
    const stored = this.links.findExport(toStoredName(toText(value.node)));
    return stored ? flatten(stored) : unknown(declaration, `parameter ${name} comes from the Parameter Store`);
  }

  /** Evaluates what is passed for a parameter, or else its default. */
  private evaluateArgument(declaration: YamlConfigNode): EvaluatedValue {
    const { key: name } = declaration;
    const passed = this.parent?.resource.get("Properties", "Parameters", name) ?? this.template.parameters?.get(name);
    const given = passed && flatten((this.parent?.stack ?? this).evaluate(passed));
    if (given?.node.exists) return given;
    const compared = this.parent ? undefined : this.links.findProductionValue(this.template, declaration);
    const byDefault = declaration.get("Default");
    const assume = (node: YamlConfigNode, assumption: string): EvaluatedValue => {
      this.links.parameterAssumptions.add(assumption);
      return { node, assumptions: [assumption] };
    };
    // Staging is deployed for real, so it may be what the template is for.
    if (compared && inferEnvironment([byDefault.text ?? ""]) === "staging")
      return assume(byDefault, `The parameter ${name} has its default, and is not ${compared.text}`);
    if (compared && byDefault.exists)
      return assume(compared, `The parameter ${name} is ${compared.text}, and not its default`);
    if (declaration.get("Default").exists) return flatten(this.evaluate(declaration.get("Default")));
    const production =
      declaration.get("AllowedValues").items.find(({ text = "" }) => PRODUCTION_NAME.test(text)) ?? compared;
    return production
      ? assume(production, `The parameter ${name}, which has no default, is ${production.text}`)
      : { node: createYamlScalar(declaration, formatMissingInput(`parameter ${name}`)), assumptions: [] };
  }

  private resolve(use: YamlConfigNode, name: string, attribute: string | undefined, scope: EvaluationScope) {
    const declaration = this.template.root.get("Parameters", name);
    if (declaration.exists && attribute === undefined) {
      const value = this.evaluateOnce(`parameter ${name}`, use, () => this.evaluateParameter(declaration));
      const isList = /^(CommaDelimitedList|List<)/.test(declaration.get("Type").text ?? "");
      return isList ? { ...value, node: splitText(value.node, ",", scope) } : value;
    }
    const child = this.children.get(name);
    if (child && attribute?.startsWith("Outputs.")) return child.evaluateOutput(attribute.slice("Outputs.".length));
    return { node: createYamlScalar(use, this.formatReference(name, attribute)), assumptions: [] };
  }

  private formatReference(name: string, attribute = "id"): string | undefined {
    if (name === "AWS::NoValue") return undefined;
    if (name === "AWS::Region") return UNKNOWN_REGION;
    if (name === "AWS::Partition") return "aws";
    if (name === "AWS::URLSuffix") return "amazonaws.com";
    if (name === "AWS::StackName" && !this.parent) return UNKNOWN_STACK_NAME;
    if (name === "AWS::StackName") return formatResourceReference(this.name, "name");
    // SAM adds resources of its own, whose names start with "Serverless".
    return this.template.root.get("Resources", name).exists || name.startsWith("Serverless")
      ? formatResourceReference(this.getAddress(name), attribute)
      : formatUnknownValue(name.startsWith("AWS::") ? `${name} is known only at deployment` : "it is not defined");
  }

  private get isProduction(): boolean {
    return this.parent?.stack.isProduction ?? (this.template.environment ?? "prod") === "prod";
  }

  private createScope(assumptions: Set<string>, unknownComparisons: string[] = []): EvaluationScope {
    const use = ({ node, assumptions: made }: EvaluatedValue): YamlConfigNode => {
      scope.charge(node, made.length, node.text?.length);
      for (const assumption of made) assumptions.add(assumption);
      return node;
    };
    const scope: EvaluationScope = {
      mappings: this.template.root.get("Mappings"),
      isProduction: this.isProduction,
      includes: this.template.includes,
      evaluate: (node) => {
        scope.charge(node, 1, node.text?.length);
        try {
          if (++this.links.depth > MAX_EVALUATION_DEPTH)
            throw new UnparsableFileError(node.at, `nests values more than ${MAX_EVALUATION_DEPTH} levels deep`);
          const value = evaluateNode(node, scope);
          const [, name] = STORED_PARAMETER.exec(value.text ?? "") ?? STORED_PLACEHOLDER.exec(node.text ?? "") ?? [];
          const stored = name && this.links.findExport(toStoredName(name));
          return (stored ? createYamlScalar(node, toText(use(stored))) : value).withKey(node.key);
        } finally {
          this.links.depth--;
        }
      },
      resolve: (node, name, attribute) => use(this.resolve(node, name, attribute, scope)),
      isConditionTrue: (name) => use(this.evaluateCondition(name)).text === "true",
      importValue: (name) =>
        use(
          this.links.findExport(toText(name)) ?? unknown(name, "it is imported from a stack that is not in the files"),
        ),
      assume: (assumption) => assumptions.add(assumption),
      noteUnknownComparison: (cause) => unknownComparisons.push(cause),
      charge: ({ at }, values, characters = 0) => {
        this.budget.values -= values + characters / CHARACTERS_PER_VALUE;
        if (this.budget.values < 0)
          throw new UnparsableFileError(at, `expands to more than ${MAX_VALUES} values; split the template`);
      },
    };
    return scope;
  }
}

const unknown = (use: YamlConfigNode, cause: string): EvaluatedValue => ({
  node: createUnknownNode(use, cause),
  assumptions: [],
});

/** Parameters and outputs are always strings. */
const flatten = (value: EvaluatedValue): EvaluatedValue =>
  value.node.exists ? { ...value, node: createYamlScalar(value.node, toText(value.node)) } : value;

function evaluateNode(node: YamlConfigNode, scope: EvaluationScope): YamlConfigNode {
  const { text, entries } = node;
  if (!node.exists) return node;
  if (text !== undefined) {
    const isBoolean = /^(true|false)$/i.test(text);
    return createYamlScalar(node, isBoolean ? text.toLowerCase() : text.replace(DEPLOY_TIME_TEXT, DEPLOY_TIME_VALUE));
  }
  const evaluateAll = (nodes: readonly YamlConfigNode[]) =>
    nodes.map((child) => scope.evaluate(child)).filter(({ exists }) => exists);
  if (node.isList) return createYamlList(node, evaluateAll(node.items));
  const [call] = entries.length === 1 ? entries : [];
  // An IAM statement has a `Condition` too, but that is a mapping.
  const isCall = call && (/^(Ref$|Fn::)/.test(call.key) || (call.key === "Condition" && call.text !== undefined));
  const location = scope.evaluate(node.get("Fn::Transform", "Parameters", "Location")).text;
  const included = location && scope.includes?.get(getFileName(location));
  // The keys of an included file replace those beside the transform.
  if (included)
    return isCall
      ? scope.evaluate(included)
      : withYamlEntries(scope.evaluate(withoutYamlKeys(node, "Fn::Transform")), scope.evaluate(included).entries);
  if (!isCall) return createYamlMapping(node, evaluateAll(entries));
  const result =
    INTRINSIC_FUNCTIONS.get(call.key)?.(call, scope) ?? createUnknownNode(node, `hasim does not evaluate ${call.key}`);
  if (typeof result === "boolean") return createYamlScalar(node, String(result));
  // A dependency is shown where the reference is used, and not in the stack that exports or passes it.
  const isPassed = result.at.file !== node.at.file && listResourceReferences(result.text ?? "").length > 0;
  return isPassed ? createYamlScalar(node, result.text) : result;
}

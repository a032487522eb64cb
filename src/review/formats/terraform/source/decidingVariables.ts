import { formatSourceLocation, type SourceLocation } from "../../../../input/configFiles/configFileText.js";
import { groupBy, isObject, unique } from "../../../../kernel/collections.js";
import type { ImportDiagnostics, OmissionWriter } from "../../../model/configValueReader.js";
import { formatDistinctNames } from "../../../model/listHelpers.js";
import type { VariableDefault } from "../parseResources.js";
import type { Scope } from "./scope.js";
import { type Block, type Expression, getStaticText } from "./syntax/ast.js";
import { isMap, type Value } from "./values.js";

/** The types, and the words in the names of modules, that are worth a note if they are turned off. */
const MAIN_RESOURCE =
  /(?:^|[_-])(?:a?lb|nlb|(?:nat|application)_gateway|cloudfront(?:_distribution)?|cdn|frontdoor(?:_profile)?|url_map|backend_bucket|traffic_manager_profile|accelerator|cluster|instance|flexible_server|mssql_database|replica|replication_group|failover_group|redis(?:_cache)?|rds|aurora|(?<!athena_|catalog_)database|(?:ecs|run|run_v2)_service|(?:web|container)_app|autoscaling_group|autoscale_setting|scale_set|node_(?:group|pool))$/;

/** Lists the references to variables and locals in an expression, such as `var.size`. */
function listNamedValues(node: unknown): string[] {
  if (!isObject(node)) return [];
  const text = getStaticText(node as Expression);
  return text && /^(?:var|local)\./.test(text) ? [text] : Object.values(node).flatMap(listNamedValues);
}

function lookUp(reference: string, scope: Scope): Value | undefined {
  const [namespace = "", name = ""] = reference.split(".");
  const data = scope.lookup(namespace)?.data;
  return isMap(data) ? data.get(name) : undefined;
}

/** Records which variables of a root module decide what it creates. */
export class DecidingVariables {
  /** The defaults that are in effect, by their own lines and by those of the conditions that test them. */
  readonly defaults = new Map<string, VariableDefault>();
  private readonly turnedOff: { name: string; at: SourceLocation; cause: string }[] = [];

  addDefault(name: string, { at }: Value): void {
    if (at) this.defaults.set(formatSourceLocation(at), { name, at });
  }

  /** Records the conditional arguments and dynamic blocks of a resource that test a default. */
  addConditions({ attributes, blocks }: Block, scope: Scope): void {
    const tests = [
      ...[...attributes.values()].flatMap((value) =>
        value.kind === "conditional" ? [[value.at, value.condition] as const] : [],
      ),
      ...blocks.map((block) => [block.at, block.attributes.get("for_each")] as const),
    ];
    for (const [line, test] of tests) {
      const [reference, other] = unique(listNamedValues(test?.kind === "conditional" ? test.condition : test));
      const at = reference && !other ? lookUp(reference, scope)?.at : undefined;
      const found = at && this.defaults.get(formatSourceLocation(at));
      if (found) this.defaults.set(formatSourceLocation(line), found);
    }
  }

  /**
   * Records a block that has no instances.
   * @param contents for a module, the types of its resources.
   */
  addTurnedOff({ type, labels, attributes, at }: Block, scope: Scope, contents: readonly string[]): void {
    if (type === "data" || ![labels[0] ?? "", ...contents].some((name) => MAIN_RESOURCE.test(name))) return;
    const size = attributes.get("count") ?? attributes.get("for_each");
    // A module's variable is known to its users by the name that it has in the root module.
    const names = listNamedValues(size?.kind === "conditional" ? size.condition : size).map(
      (reference) => lookUp(reference, scope)?.name ?? reference.split(".")[1]!,
    );
    const cause = formatDistinctNames(names.map((name) => `\`${name}\``));
    this.turnedOff.push({ name: [...(type === "module" ? [type] : []), ...labels].join("."), at, cause });
  }

  noteTurnedOff(notes: ImportDiagnostics | undefined): void {
    const sorted = this.turnedOff.toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
    const describe: OmissionWriter = (list) =>
      [...groupBy(sorted, ({ cause }) => cause)]
        .map(([cause, same]) => `${list(same.map(({ name }) => name))} (turned off by ${cause || "a fixed count"})`)
        .join("; ");
    if (sorted[0])
      notes?.omit(sorted[0].at, (list) => `Resources that are not created with these settings: ${describe(list)}.`);
  }
}

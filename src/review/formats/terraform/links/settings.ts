import type { SourceLocation } from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { isObject } from "../../../../kernel/collections.js";
import { undefinedIfThrows } from "../../../../kernel/undefinedIfThrows.js";

/** One string in the values of a resource. */
export interface ResourceSetting {
  /** The keys and list indexes that lead to it, or to the JSON document that holds it. */
  readonly path: readonly string[];
  /** The name of the attribute or variable that it is the value of. */
  readonly key: string;
  /** Whether it is an environment variable or an app setting. */
  readonly isVariable: boolean;
  /** Set if the text only says where a variable's value is stored, as the name and version of a secret do. */
  readonly isSecretName?: boolean;
  readonly text: string;
  readonly at: SourceLocation;
}

/** Values are not searched below this depth of nesting. */
const MAX_SETTING_DEPTH = 16;
/** Only this many characters of a string, such as a boot script, are searched for names. */
const MAX_SEARCHED_LENGTH = 100_000;

const VARIABLES_KEY =
  /^(?:variables|(?:map_)?environment|(?:\w+_)?env(?:ironment)?_var(?:iable)?s|env|app_settings|setting|connection_string|(?:map_|runtime_environment_)?secrets)$/i;
const SECRET_KEY = /^(?:value_?from|value_source|secret_name)$/i;
const NAME = /^[A-Za-z_][\w.-]{0,79}$/;
/** An assignment in a script or an env file. */
const ASSIGNMENT = /^[ \t]*(?:export |-e |--env |echo ["']?)?([A-Z][A-Z\d_]{1,79})=(.*)$/gm;

type Context = Omit<ResourceSetting, "text">;

const isTemplateFile = ({ file, line }: SourceLocation): boolean =>
  line === 1 && !/\.(?:tf|tofu|tfvars|tfstate|hcl)(?:\.json)?$/.test(file);

/** Moves each variable of a rendered template to the first line that names it. */
function locateInTemplate(settings: readonly ResourceSetting[], text: string): ResourceSetting[] {
  const lines = new Map<string, number>();
  for (const [i, line] of text.slice(0, MAX_SEARCHED_LENGTH).split("\n").entries())
    for (const [word] of line.matchAll(/\w+/g)) if (!lines.has(word)) lines.set(word, i + 1);
  return settings.map((setting) =>
    setting.isVariable ? { ...setting, at: { ...setting.at, line: lines.get(setting.key) ?? 1 } } : setting,
  );
}

/** Returns where a setting refers to a resource: in a rendered template, the first line that does. */
export function locateReference({ text, at, isVariable }: ResourceSetting, address: string): SourceLocation {
  const index =
    !isVariable && /\.(?:sh|ps1|t(?:f?t?|m)pl)$/.test(at.file) && at.line === 1 ? text.indexOf(`⟦${address}|`) : -1;
  return index < 0 ? at : { ...at, line: text.slice(0, index).split("\n").length };
}

/**
 * Lists the strings in a resource's values, with those inside JSON documents and the variables that scripts set. Policy
 * statements that deny access are left out.
 */
export function listResourceSettings(values: YamlConfigNode): ResourceSetting[] {
  const settings: ResourceSetting[] = [];
  const enter = (outer: Context, key: string, name: unknown): Pick<Context, "key" | "isVariable" | "isSecretName"> => {
    const isSecretName = outer.isSecretName || SECRET_KEY.test(key);
    // A variable is either an entry of a map, or an item of a list with a name and a value.
    if (outer.isVariable) return { key: outer.key, isVariable: true, isSecretName };
    // Modules give such lists names of their own.
    const isInVariables =
      VARIABLES_KEY.test(outer.key) || (/^value(?:_?from)?$/i.test(key) && /^[A-Z][A-Z\d_]+$/.test(String(name)));
    const hasName = typeof name === "string" && key.toLowerCase() !== "name";
    const own = isInVariables && hasName ? name : key;
    const isVariable = isInVariables && !VARIABLES_KEY.test(key) && (hasName || name === undefined);
    return { key: NAME.test(own) ? own : outer.key, isVariable, isSecretName: isSecretName && hasName };
  };
  const addJson = (value: unknown, context: Context, depth: number): void => {
    if (typeof value === "string") settings.push({ ...context, text: value });
    if (!isObject(value) || depth > MAX_SETTING_DEPTH) return;
    const { Name, name = Name, Effect } = value as Record<string, unknown>;
    if (Effect === "Deny") return;
    for (const [key, item] of Object.entries(value))
      addJson(item, Array.isArray(value) ? context : { ...context, ...enter(context, key, name) }, depth + 1);
  };
  const addText = (whole: string, context: Context): void => {
    const json = /^\s{0,20}[[{]/.test(whole) ? undefinedIfThrows((): unknown => JSON.parse(whole)) : undefined;
    if (json !== undefined) return addJson(json, context, 0);
    const text = whole.slice(0, MAX_SEARCHED_LENGTH);
    for (const [, key, value] of text.includes("\n") ? text.matchAll(ASSIGNMENT) : [])
      settings.push({ ...context, key: key!, isVariable: true, text: value!.trim().replace(/^["']|["']$/g, "") });
    settings.push({ ...context, text });
  };
  const add = (node: YamlConfigNode, context: Context): void => {
    const { path } = context;
    // A Cloud Function names such a variable with `key`, and its other fields only locate the secret.
    const key = path.at(-2) === "secret_environment_variables" ? node.get("key").text : undefined;
    if (key && NAME.test(key)) {
      const { text = "", at } = node.get("secret");
      settings.push({ path, key, isVariable: true, isSecretName: true, text, at });
      return;
    }
    if (node.text) {
      const start = settings.length;
      addText(node.text, { ...context, at: node.at });
      if (node.at.file !== values.at.file && isTemplateFile(node.at))
        settings.push(...locateInTemplate(settings.splice(start), node.text));
    }
    if (path.length > MAX_SETTING_DEPTH || ["effect", "Effect"].some((name) => node.get(name).text === "Deny")) return;
    for (const [i, item] of node.items.entries()) add(item, { ...context, path: [...path, String(i)] });
    for (const [key, child] of node.keyedEntries)
      add(child, { ...context, ...enter(context, key, node.get("name").text), path: [...path, key] });
  };
  add(values, { path: [], key: "", isVariable: false, at: values.at });
  return settings;
}

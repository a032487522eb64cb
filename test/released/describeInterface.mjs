// Describes what a build offers to programs, for the records in interface/ and for the test that compares it with them.

/**
 * Maps each flag to the commands that have it. A choice has an entry of its own, as `--method=exact`, and so has an argument.
 * @param print runs hasim with these arguments, and returns what it prints.
 */
export async function describeFlags(print) {
  const commandsByFlag = new Map();
  for (const [, command] of (await print(["--help"])).matchAll(/^ {2}([a-z]+) {2}/gm))
    for (const flag of parseHelpFlags(await print([command, "--help-all"])))
      commandsByFlag.set(flag, [...(commandsByFlag.get(flag) ?? []), command]);
  return commandsByFlag;
}

function parseHelpFlags(help) {
  const entries = help.slice(help.indexOf("\nUsage: ")).split(/\n(?! {3})/);
  return entries.flatMap((entry) => {
    const names = entry.match(/^ {2}((?:--?[\w-]+(?:, )?)+|\w+)(?: <[^>]+>)? {2}/)?.[1].split(", ") ?? [];
    const text = entry.replace(/\s+/g, " ");
    const aliases = text.match(/ Same as ([^.]+)\./)?.[1].split(" or ") ?? [];
    const choices = text.match(/ Values: ([^.]+)\./)?.[1].split(/, | \(or /) ?? [];
    const values = ["", ...choices.map((choice) => `=${choice.replace(")", "")}`)];
    return [...names, ...aliases].flatMap((name) => values.map((value) => name + value));
  });
}

/** Lists the exports in the text of `src/index.ts`: a value as its name, and a type as `type NAME`. */
export function listExports(source) {
  const statements = [...source.matchAll(/^export (type )?\{([^}]+)\}/gm)];
  return statements.flatMap(([, prefix = "", names]) =>
    names.match(/\w[\w ]*/g).map((name) => prefix + name.trim().replace(/\w+ as /, "")),
  );
}

/**
 * Maps the path of each object in the results, such as `plan.options[]`, to the types of its keys. A key that may be
 * left out also has the type `absent`.
 * @param print runs hasim with these arguments, and returns what it prints.
 */
export async function describeJsonKeys(print) {
  const choices = parseHelpFlags(await print(["schema", "--help-all"]));
  const formats = choices.flatMap((choice) => choice.match(/^of=(?!scenario$)(.+)/)?.[1] ?? []);
  const objects = [];
  for (const format of formats) {
    const schema = JSON.parse(await print(["schema", format]));
    objects.push(...listObjects(schema, [schema], format, []));
  }
  return new Map(objects);
}

/** Lists the schemas that a value may have, without unions and references. */
function listAlternatives(root, node) {
  if (node.$ref) return listAlternatives(root, root.$defs[node.$ref.replace("#/$defs/", "")]);
  const union = node.anyOf ?? node.oneOf;
  return union ? union.flatMap((part) => listAlternatives(root, part)) : [node];
}

/**
 * Lists the objects at and below a path. The alternatives of a union are merged.
 * @param enclosing the schemas above the path, at which a recursive schema ends.
 */
function listObjects(root, nodes, path, enclosing) {
  const alternatives = nodes.flatMap((node) => listAlternatives(root, node)).filter((one) => !enclosing.includes(one));
  const descend = (name, inner) =>
    inner.length === 0 ? [] : listObjects(root, inner, path + name, [...enclosing, ...alternatives]);
  const objects = alternatives.filter(({ properties }) => properties);
  const keys = [...new Set(objects.flatMap(({ properties }) => Object.keys(properties)))];
  const listSchemas = (key) => objects.flatMap(({ properties }) => properties[key] ?? []);
  const listTypes = (key) => {
    const schemas = listSchemas(key).flatMap((node) => listAlternatives(root, node));
    const types = schemas.flatMap(({ type = "any" }) => type).map((type) => (type === "integer" ? "number" : type));
    const isAlwaysPresent = objects.every(({ required = [] }) => required.includes(key));
    return [...new Set(types), ...(isAlwaysPresent ? [] : ["absent"])];
  };
  const items = alternatives.flatMap(({ items, prefixItems }) => prefixItems ?? items ?? []);
  const entries = alternatives.flatMap(({ additionalProperties }) => additionalProperties || []);
  return [
    ...(keys.length > 0 ? [[path, new Map(keys.map((key) => [key, listTypes(key)]))]] : []),
    ...keys.flatMap((key) => descend(`.${key}`, listSchemas(key))),
    ...descend("[]", items),
    ...descend(".*", entries),
  ];
}

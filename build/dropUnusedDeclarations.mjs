/** Collects the names in a syntax tree, except those of properties. */
function collectNames(node, names = new Set()) {
  if (node.type === "Identifier") names.add(node.name);
  for (const key in node) {
    const isPropertyName = (key === "property" || key === "key") && !node.computed;
    if (node[key] && typeof node[key] === "object" && !isPropertyName) collectNames(node[key], names);
  }
  return names;
}

/**
 * Removes the top-level declarations that nothing refers to from a bundle in the IIFE format. The bundler keeps those
 * that call a function, such as every schema, in case the call has a side effect.
 */
export async function dropUnusedDeclarations(bundle) {
  const { parseAst } = await import("rolldown/parseAst");
  const statements = parseAst(bundle).body[0].expression.callee.body.body;
  const declarations = new Map();
  const used = new Set();
  for (const statement of statements) {
    const names = (statement.declarations ?? [statement]).flatMap(({ id }) => (id ? [...collectNames(id)] : []));
    if (names.length === 0) used.add(statement);
    for (const name of names) declarations.set(name, [...(declarations.get(name) ?? []), statement]);
  }
  for (const statement of used)
    for (const name of collectNames(statement))
      for (const declaration of declarations.get(name) ?? []) used.add(declaration);
  return `(function(){${statements.flatMap((one) => (used.has(one) ? bundle.slice(one.start, one.end) : [])).join("\n")}})();`;
}

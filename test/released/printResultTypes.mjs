// Prints the library's return types: node test/released/printResultTypes.mjs dist/index.d.ts >test/released/0.2.0/types.ts
import { resolve } from "node:path";
import ts from "typescript";

/** The modules whose functions return the results of commands. */
const COMMAND_MODULES =
  /\/api\/(libraryCommands|importConfigFiles|fitAndCompareHistory|sweepAndCompareStacks|capacityAndTrace|sloImport|recoveryPlan)\.d\.ts$/;

/**
 * Formats the return types of the library's commands, and all types that they refer to, as TypeScript source. String
 * literal types are widened to `string`, because later releases may add values.
 */
function formatResultTypes(entry) {
  const program = ts.createProgram([entry], {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    strict: true,
  });
  const checker = program.getTypeChecker();
  const { Any, Unknown, StringLike, NumberLike, BooleanLike, Null, Undefined, NonPrimitive } = ts.TypeFlags;
  const PLAIN = [
    [Any | Unknown, "unknown"],
    [StringLike, "string"],
    [NumberLike, "number"],
    [BooleanLike, "boolean"],
    [Null, "null"],
    [Undefined, "undefined"],
    [NonPrimitive, "object"],
  ];
  /** The name and members of each interface found so far, by type. */
  const named = new Map();
  const getInterfaceName = (type, name = type.symbol.name) => {
    if (!named.has(type)) {
      const duplicates = [...named.values()].filter((other) => other.originalName === name).length;
      const declaration = { originalName: name, name: duplicates === 0 ? name : `${name}${duplicates + 1}` };
      named.set(type, declaration);
      declaration.members = formatMembers(type);
    }
    return named.get(type).name;
  };
  /** The anonymous types that are being formatted. One that contains itself needs a name. */
  const open = new Set();
  const formatType = (type) => {
    const plain = PLAIN.find(([flags]) => type.flags & flags);
    if (plain) return plain[1];
    if (type.isUnion()) return [...new Set(type.types.map(formatType))].join(" | ");
    if (checker.isArrayLikeType(type)) return `readonly (${formatType(type.getNumberIndexType())})[]`;
    if (type.isClassOrInterface()) return getInterfaceName(type);
    if (open.has(type)) return getInterfaceName(type, "Recursive");
    open.add(type);
    const members = formatMembers(type);
    open.delete(type);
    return members;
  };
  const formatMembers = (type) => {
    const others = checker
      .getIndexInfosOfType(type)
      .map((index) => `readonly [key: string]: ${formatType(index.type)};`);
    const own = checker.getPropertiesOfType(type).map((property) => {
      const isOptional = property.flags & ts.SymbolFlags.Optional;
      return `readonly ${JSON.stringify(property.name)}${isOptional ? "?" : ""}: ${formatType(checker.getTypeOfSymbol(property))};`;
    });
    return `{ ${[...own, ...others].join(" ")} }`;
  };
  const signatures = checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)))
    .map((exported) => checker.getAliasedSymbol(exported))
    .filter(({ declarations }) => COMMAND_MODULES.test(declarations[0].getSourceFile().fileName))
    .flatMap((symbol) => checker.getTypeOfSymbol(symbol).getCallSignatures());
  if (signatures.length === 0) throw new Error(`${entry} exports nothing from ${COMMAND_MODULES}`);
  // Types that are derived from a schema are anonymous, so they take the name in the signature, or else the function's.
  const names = signatures.flatMap((signature) => {
    const type = checker.getAwaitedType(signature.getReturnType());
    // A union is made of the results of other signatures.
    if (type.isUnion()) return [];
    const declaration = signature.getDeclaration();
    const functionName = (declaration.name ?? declaration.parent.name).text;
    const name = declaration.type.getText().match(/^(\w+)(\[\])?$/)?.[1] ?? `${functionName}Result`;
    return getInterfaceName(checker.isArrayType(type) ? checker.getTypeArguments(type)[0] : type, name);
  });
  const declared = [...named.values()].map(({ name, members }) => `interface ${name} ${members}`);
  return [`export type { ${[...new Set(names)].join(", ")} };`, ...declared].join("\n\n");
}

process.stdout.write(`// The library's return types.\n${formatResultTypes(resolve(process.argv[2]))}\n`);

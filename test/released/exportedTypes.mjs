// The library's types as a graph, down to every nested field. A compiler would accept a type that has lost an optional field.
import ts from "typescript";

const { Any, Unknown, StringLike, NumberLike, BooleanLike, Null, VoidLike, Never, TypeParameter } = ts.TypeFlags;
/** Literal types are widened, because later releases may add values. */
const PRIMITIVES = [
  [Any | Unknown | TypeParameter, "unknown"],
  [StringLike, "string"],
  [NumberLike, "number"],
  [BooleanLike, "boolean"],
  [Null, "null"],
  [VoidLike, "undefined"],
];

const isPublic = ({ valueDeclaration }) =>
  !valueDeclaration || !(ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.Private);

/**
 * Describes all that a module exports, as a list of `[kinds, members]` that begins with the module. The alternatives of a union are merged.
 * A field that only some of them have is also of the kind `absent`.
 * A member refers to its type by index, and is a field (`.name`), an element (`[]`), a parameter (`(0)`) or a result (`()`).
 */
export function describeExports(entry) {
  const options = { module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2023, strict: true, types: ["node"] };
  const program = ts.createProgram([entry], options);
  const checker = program.getTypeChecker();
  const findFileOfInterface = ({ symbol }) =>
    symbol?.flags & ts.SymbolFlags.Interface ? symbol.declarations[0].getSourceFile() : undefined;

  /** Returns the kind of a type that is no union, and its members as `[name, type]`. */
  function inspect(type) {
    const parts = type.isIntersection() ? type.types : [type];
    const primitive = PRIMITIVES.find(([flags]) => parts.some((part) => part.flags & flags));
    if (primitive) return [primitive[1], []];
    if (checker.isArrayLikeType(type)) return ["array", [["[]", type.getNumberIndexType()]]];
    const file = findFileOfInterface(type);
    if (file && program.isSourceFileDefaultLibrary(file))
      return [type.symbol.name, (type.target ? checker.getTypeArguments(type) : []).map((one, i) => [`<${i}>`, one])];
    // The types of other packages are theirs to keep, and the generic methods of Zod's expand without end.
    if (file && program.isSourceFileFromExternalLibrary(file)) return ["object", []];
    const fields = type
      .getProperties()
      .filter(isPublic)
      .map((field) => [`.${field.name}`, checker.getTypeOfSymbol(field)]);
    const elements = checker.getIndexInfosOfType(type).map((index) => ["[]", index.type]);
    const calls = [...type.getCallSignatures(), ...type.getConstructSignatures()].flatMap((signature) => [
      ...signature.parameters.map((parameter, i) => [`(${i})`, checker.getTypeOfSymbol(parameter)]),
      ["()", signature.getReturnType()],
    ]);
    return [calls.length > 0 ? "function" : "object", [...fields, ...elements, ...calls]];
  }

  const nodes = [[["object"], {}]];
  const indices = new Map();
  function addNode(types, mayBeAbsent = false) {
    const alternatives = [...new Set(types.flatMap((type) => (type.isUnion() ? type.types : type)))];
    const inspected = alternatives.filter(({ flags }) => !(flags & Never)).map(inspect);
    const kinds = [...new Set(inspected.map(([kind]) => kind))].sort().concat(mayBeAbsent ? "absent" : []);
    const members = inspected.flatMap(([, own]) => own);
    const key = JSON.stringify([kinds, members.map(([name, { id }]) => [name, id])]);
    if (!indices.has(key)) {
      const targets = {};
      indices.set(key, nodes.push([kinds, targets]) - 1);
      const objects = inspected.filter(([kind]) => kind === "object").length;
      for (const name of new Set(members.map(([name]) => name))) {
        const found = members.filter(([other]) => other === name).map(([, type]) => type);
        targets[name] = addNode(found, name.startsWith(".") && found.length < objects);
      }
    }
    return indices.get(key);
  }

  for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)))) {
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    if (symbol.flags & ts.SymbolFlags.Value) nodes[0][1][exported.name] = addNode([checker.getTypeOfSymbol(symbol)]);
    else nodes[0][1][`type ${exported.name}`] = addNode([checker.getDeclaredTypeOfSymbol(symbol)]);
  }
  return nodes;
}

const isSubset = (kinds, others) =>
  others.includes("unknown") ||
  kinds.every(
    (kind) => kind === "absent" || others.includes(kind) || (kind === "undefined" && others.includes("absent")),
  );

/** What a program reads may not gain kinds, and what it passes may not lose any. A type on its own may serve for either. */
const IS_COMPATIBLE = {
  read: (released, current) => isSubset(current, released),
  passed: isSubset,
  either: (released, current) => isSubset(current, released) || isSubset(released, current),
};

function getUse(member, parentUse) {
  if (member.startsWith("type ") || parentUse === "either") return "either";
  return /^\(\d/.test(member) === (parentUse === "read") ? "passed" : "read";
}

/** Lists the members of a release's exports that are gone or have another type, each by its shortest path. */
export function listBrokenExports(released, current) {
  const broken = new Map();
  const queue = new Map([["", { path: "", pair: [0, 0], use: "read" }]]);
  for (const { path, pair, use } of queue.values())
    for (const [member, before] of Object.entries(released[pair[0]][1])) {
      const after = current[pair[1]][1][member];
      const next = { path: path + member, pair: [before, after], use: getUse(member, use) };
      const [old, kinds] = [released[before][0], current[after]?.[0]];
      const key = `${next.pair} ${next.use}`;
      if (kinds && IS_COMPATIBLE[next.use](old, kinds)) {
        if (!queue.has(key)) queue.set(key, next);
      } else if (!broken.has(pair[0] + member)) {
        const change = kinds ? `was ${old.join(" | ")}, is ${kinds.join(" | ")}` : "is gone";
        broken.set(pair[0] + member, `${next.path} ${change}`);
      }
    }
  return [...broken.values()];
}

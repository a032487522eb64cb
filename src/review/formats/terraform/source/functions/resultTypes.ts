import type { Value, ValueType } from "../values.js";
import {
  createCollectionType,
  createPrimitiveType,
  createStructuralType,
  getType,
  unifyElementTypes,
  unifyTypes,
} from "../valueTypes.js";

const listOf = (element?: ValueType): ValueType => createCollectionType("list", element);

/**
 * Returns the type that a function's result is converted to. Without one, a new sequence is a tuple and a new mapping is
 * an object.
 */
export function findResultType(name: string, args: readonly Value[]): ValueType | undefined {
  const element = args[0]?.type?.element;
  const kinds = args.map(({ type }) => type?.kind);
  switch (name) {
    case "cidrsubnets":
    case "compact":
    case "formatlist":
    case "sort":
    case "split":
      return listOf(createPrimitiveType("string"));
    case "range":
      return listOf(createPrimitiveType("number"));
    case "distinct":
    case "regexall":
      return listOf(element);
    case "chunklist":
      return listOf(listOf(element));
    case "keys":
      return element && listOf(createPrimitiveType("string"));
    case "reverse":
    case "slice":
    case "values":
      return element && listOf(element);
    case "zipmap":
      return kinds[1] === "list" ? createCollectionType("map", args[1]!.type!.element) : undefined;
    case "coalesce":
      return unifyTypes(args.map(getType));
    case "concat":
      return kinds.every((kind) => kind === "list") ? unifyTypes(args.map(getType)) : undefined;
    case "merge":
      return args.every(({ type }) => type?.signature === args[0]!.type?.signature) ? args[0]?.type : undefined;
    case "setproduct": {
      const row = createStructuralType(
        "tuple",
        args.map((list, i) => [`${i}`, unifyElementTypes([getType(list)])]),
      );
      return createCollectionType(kinds.includes("set") ? "set" : "list", row);
    }
    default:
      return undefined;
  }
}

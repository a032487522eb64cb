import { getRecordedFactoryCall, replayFactoryCall } from "../kernel/tasks/replayableFactories.js";

/**
 * Serializes a task's input as JSON, giving the same text for equal inputs. Each array starts with a type tag. An
 * object that occurs again is written as a reference, because solvers distinguish distributions by identity.
 * @throws TypeError for a function or class instance that is not inside an object from a replayable factory.
 */
export function serializeTaskInput(input: object): string {
  const seen = new Map<object, number>();
  const encode = (value: unknown): unknown => {
    if (value === undefined) return ["nothing"];
    if (Object.is(value, -0)) return ["number", "-0"];
    if (typeof value === "number" && !Number.isFinite(value)) return ["number", String(value)];
    if (!(value instanceof Object)) return value;
    if (seen.has(value)) return ["again", seen.get(value)];
    const encoded = encodeObject(value);
    seen.set(value, seen.size);
    return encoded;
  };
  const encodeObject = (value: object): unknown => {
    const call = getRecordedFactoryCall(value);
    if (call) return ["made", call.name, ...call.args.map(encode)];
    if (Array.isArray(value)) return ["list", ...Array.from(value, encode)];
    if (Object.getPrototypeOf(value) === Object.prototype) return mapValues(value, encode);
    throw new TypeError(`a task input contains a ${value.constructor.name} that no replayable factory created`);
  };
  return JSON.stringify(encode(input));
}

/** Rebuilds a task's input from the output of `serializeTaskInput`. */
export function deserializeTaskInput(text: string): object {
  const seen: object[] = [];
  const remember = (object: object): object => seen[seen.push(object) - 1]!;
  const decode = (encoded: unknown): unknown => {
    if (!(encoded instanceof Object)) return encoded;
    if (!Array.isArray(encoded)) return remember(mapValues(encoded, decode));
    const [kind, first] = encoded;
    if (kind === "number") return Number(first);
    if (kind === "again") return seen[first];
    if (kind === "list") return remember(encoded.slice(1).map(decode));
    return kind === "made"
      ? remember(replayFactoryCall({ name: first, args: encoded.slice(2).map(decode) }))
      : undefined;
  };
  return decode(JSON.parse(text)) as object;
}

const mapValues = (object: object, transform: (value: unknown) => unknown): object =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, transform(value)]));

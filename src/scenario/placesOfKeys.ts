import { alike } from "../input/document/keys.js";
import { writingsOfKeys } from "../input/document/synonyms.js";
import { scenarioJsonSchema } from "./schema.js";

interface Shape {
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly items?: Shape;
  readonly anyOf?: readonly Shape[];
  readonly additionalProperties?: Shape | boolean;
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Shape>>;
}

interface Known {
  readonly places: ReadonlyMap<string, readonly string[]>;
  /** Maps every spelling and synonym to its key. */
  readonly writings: ReadonlyMap<string, string>;
}

let known: Known | undefined;

/**
 * Returns the paths at which a key is allowed in a scenario: "need" → ["service.need"]. Accepts any spelling or
 * synonym: pre-vote for `preVote`, MTBF for `life`.
 */
export function placesOf(key: string): readonly string[] {
  if (known === undefined) {
    const places = everyPlace();
    known = { places, writings: writingsOfKeys([...places.keys()]) };
  }
  return known.places.get(known.writings.get(alike(key)) ?? "") ?? [];
}

function everyPlace(): Map<string, string[]> {
  const places = new Map<string, string[]>();
  const within: string[] = [];
  const whole = scenarioJsonSchema() as Shape;
  const walk = (given: Shape, path: string): void => {
    const name = given.$ref?.replace("#/$defs/", "");
    // Visit a recursive definition only once.
    if (name !== undefined && within.includes(name)) return;
    if (name !== undefined) within.push(name);
    const shape = name === undefined ? given : whole.$defs![name]!;
    for (const [key, inner] of Object.entries(shape.properties ?? {})) {
      // A stack's services repeat the scenario's fields; report only the shorter path.
      if (path.startsWith("stack.") && places.has(key)) continue;
      const here = path === "" ? key : `${path}.${key}`;
      const others = places.get(key) ?? [];
      if (!others.includes(here)) places.set(key, [...others, here]);
      walk(inner, here);
    }
    for (const branch of shape.anyOf ?? []) walk(branch, path);
    if (shape.items) walk(shape.items, `${path}[]`);
    if (typeof shape.additionalProperties === "object") walk(shape.additionalProperties, `${path}.<name>`);
    if (name !== undefined) within.pop();
  };
  walk(whole, "");
  return places;
}

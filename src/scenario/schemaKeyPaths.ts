import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { mapSpellingsToCanonicalKeys } from "../input/document/synonyms.js";
import { lazily } from "../kernel/memoize.js";
import { buildNormalizedScenarioJsonSchema } from "./schema.js";

interface JsonSchemaNode {
  readonly properties?: Readonly<Record<string, JsonSchemaNode>>;
  readonly items?: JsonSchemaNode;
  readonly anyOf?: readonly JsonSchemaNode[];
  readonly oneOf?: readonly JsonSchemaNode[];
  readonly additionalProperties?: JsonSchemaNode | boolean;
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, JsonSchemaNode>>;
}

interface KeyIndex {
  readonly paths: ReadonlyMap<string, readonly string[]>;
  /** Maps every spelling and synonym to its key. */
  readonly spellings: ReadonlyMap<string, string>;
}

const getKeyIndex = lazily((): KeyIndex => {
  const paths = indexKeyPaths();
  return { paths, spellings: mapSpellingsToCanonicalKeys([...paths.keys()]) };
});

/** Lists the paths of all keys of a scenario. `[]` stands for the index of a list, and `<name>` for a name. */
export const listSchemaPaths = (): string[] => [...getKeyIndex().paths.values()].flat();

/**
 * Returns the paths at which a key is allowed in a scenario: "need" → ["service.need"]. Accepts any spelling or
 * synonym: pre-vote for `preVote`, MTTF for `mtbf`.
 */
export function findSchemaPathsForKey(key: string): readonly string[] {
  const keyIndex = getKeyIndex();
  return keyIndex.paths.get(keyIndex.spellings.get(foldCaseAndSeparators(key)) ?? "") ?? [];
}

function indexKeyPaths(): Map<string, string[]> {
  const paths = new Map<string, string[]>();
  const openRefs: string[] = [];
  const root = buildNormalizedScenarioJsonSchema() as JsonSchemaNode;
  const walk = (node: JsonSchemaNode, path: string): void => {
    const name = node.$ref?.replace("#/$defs/", "");
    // Visit a recursive definition only once.
    if (name !== undefined && openRefs.includes(name)) return;
    if (name !== undefined) openRefs.push(name);
    const shape = name === undefined ? node : root.$defs![name]!;
    for (const [key, inner] of Object.entries(shape.properties ?? {})) {
      // A stack's services repeat the scenario's fields; report only the shorter path.
      if (path.startsWith("stack.") && paths.has(key)) continue;
      const here = path === "" ? key : `${path}.${key}`;
      const others = paths.get(key) ?? [];
      if (!others.includes(here)) paths.set(key, [...others, here]);
      // An upgrade repeats the fields of a stack.
      if (here !== "needs.upgrades") walk(inner, here);
    }
    for (const branch of shape.anyOf ?? shape.oneOf ?? []) walk(branch, path);
    if (shape.items) walk(shape.items, `${path}[]`);
    if (typeof shape.additionalProperties === "object") walk(shape.additionalProperties, `${path}.<name>`);
    if (name !== undefined) openRefs.pop();
  };
  walk(root, "");
  return paths;
}

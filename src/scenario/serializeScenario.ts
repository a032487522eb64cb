import { Document, visit } from "yaml";

/** Blocks of up to this many characters are written on one line. */
const MAX_INLINE_LENGTH = 90;

/**
 * Serializes a scenario's data in the format of the original text. JSON stays JSON, because a bare 1 means 100% there
 * but is ambiguous in YAML.
 */
export function serializeScenario(data: unknown, original: string): string {
  if (/^\s*\{\s*"/.test(original)) return `${JSON.stringify(data, null, 2)}\n`;
  const yaml = new Document(data, { aliasDuplicateObjects: false });
  visit(yaml, {
    Collection(_, block) {
      block.flow = block !== yaml.contents && JSON.stringify(block).length <= MAX_INLINE_LENGTH;
    },
  });
  return yaml.toString({ lineWidth: 0, flowCollectionPadding: false });
}

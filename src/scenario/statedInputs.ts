import { flag, forTerminal, type Message } from "../input/format/messages/message.js";
import { formatDefaultName } from "../input/presets/formatDefaultName.js";
import { isObject, listEntries } from "../kernel/collections.js";
import { getFlagOfOverride, getFlagOfRespelled, REMOVED, SET_FLAG } from "./overrides/flaggedFields.js";

/** A field that the user has set, as opposed to a default. */
export interface StatedInput {
  /** How the user set it: a flag such as "--max-sites", or a path such as "needs.sites.max". */
  readonly name: string;
  /** As it was written. Empty for a block or a list. */
  readonly value: string;
}

/** Refers in a message to the name of an input: a flag, `--set` with its key, a path or a file. */
export function nameInput(name: string): Message {
  if (name.startsWith(`${SET_FLAG} `)) return forTerminal(name, name.slice(SET_FLAG.length + 1));
  return name.startsWith("--") ? flag(name) : name;
}

/** The fields that the user has set, by their dotted path. It leaves out what is inside `stack:`. */
export type StatedInputs = Readonly<Record<string, StatedInput>>;

/** The blocks whose fields are listed too. */
const OPENED_BLOCK =
  /^(detection|quorum|replication|service|objectives|recovery|backup(\.restore)?|needs(\.\w+(\.\d+)?)?)$/;

function listFields(block: unknown, prefix: string): [string, StatedInput][] {
  return listEntries(block).flatMap(([key, value]): [string, StatedInput][] => {
    if (value === undefined) return [];
    const path = prefix + key;
    const inside = OPENED_BLOCK.test(path) ? listFields(value, `${path}.`) : [];
    return [[path, { name: path, value: isObject(value) ? "" : String(value) }], ...inside];
  });
}

/** Lists ransomware under `needs.survive`, where users write it. */
function joinSurvived({ "needs.surviveRansomware": ransomware, ...fields }: StatedInputs): StatedInputs {
  if (ransomware?.value !== "true") return fields;
  const place = fields["needs.survive"]?.value;
  return { ...fields, "needs.survive": { name: "needs.survive", value: place ? `${place},ransomware` : "ransomware" } };
}

/**
 * Names the flag behind an override.
 * @param spelling the name that `--set` was given, if that is known.
 */
export function nameOverride(path: string, spelling?: string): string {
  const name = spelling === undefined ? getFlagOfOverride(path) : getFlagOfRespelled(path, spelling);
  const key = path.replace(/^(defaults|platform\.settings)\.|\\/g, "");
  return name === SET_FLAG ? `${name} ${spelling ?? formatDefaultName(key)}` : name;
}

/** Lists the fields of a normalized scenario document and those that flags set. */
export function listStatedInputs(
  document: unknown,
  overrides: Readonly<Record<string, string>> = {},
  spellings?: ReadonlyMap<string, string>,
): StatedInputs {
  const flags = Object.entries(overrides)
    .filter(([, value]) => value !== REMOVED)
    .map(([path, value]): [string, StatedInput] => [
      // This flag sets the node's failure modes.
      path === "mtbf" ? "node" : path,
      { name: nameOverride(path, spellings?.get(path)), value },
    ]);
  return { ...joinSurvived(Object.fromEntries(listFields(document, ""))), ...Object.fromEntries(flags) };
}

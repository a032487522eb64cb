// The format of the files in answers/: a line with a question, then an indented line for each kind of figure.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The values behind an answer, by kind and name, such as `{bill: {server: "4800"}}`. */
export type Figures = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Figures by the name of their question. */
export type Store = ReadonlyMap<string, Figures>;

export const STORE_FOLDER = join(import.meta.dirname, "answers");

export const locateStore = (system: string): string => join(STORE_FOLDER, `${system}.txt`);

const INDENT = "  ";
/** Stands for the last line of the same kind. */
const REPEAT = "as above";

export function formatStore(store: Store): string {
  const last = new Map<string, string>();
  const formatKind = ([kind, values]: [string, Figures[string]]): string => {
    const text = Object.entries(values)
      .map(([name, value]) => `${name}=${value}`)
      .join("; ");
    const isRepeat = last.get(kind) === text && text.length > 2 * REPEAT.length;
    last.set(kind, text);
    return `${INDENT}${kind}: ${isRepeat ? REPEAT : text}\n`;
  };
  return [...store].map(([name, figures]) => `${name}\n${Object.entries(figures).map(formatKind).join("")}`).join("\n");
}

const splitAt = (text: string, separator: string): [string, string] => {
  const at = text.indexOf(separator);
  return [text.slice(0, at), text.slice(at + separator.length)];
};

export function parseStore(text: string): Store {
  const store = new Map<string, Figures>();
  const last = new Map<string, Figures[string]>();
  let figures: Record<string, Figures[string]> = {};
  for (const line of text.split(/\r?\n/).filter(Boolean)) {
    if (line.startsWith(INDENT)) {
      const [kind, values] = splitAt(line.slice(INDENT.length), ": ");
      if (values !== REPEAT) last.set(kind, Object.fromEntries(values.split("; ").map((one) => splitAt(one, "="))));
      figures[kind] = last.get(kind)!;
    } else {
      figures = {};
      store.set(line, figures);
    }
  }
  return store;
}

/** Reads the stored answers about a system. A new system has none. */
export function readStore(system: string): Store {
  const file = locateStore(system);
  return parseStore(existsSync(file) ? readFileSync(file, "utf8") : "");
}

import { Block } from "../../input/source/block.js";
import { hostOf, linesOf, type Source, wordsOf } from "../../input/source/source.js";
import type { Notes } from "../description/notes.js";
import type { Value } from "../description/service.js";

const SECTION =
  /^(global|defaults|frontend|backend|listen|peers|resolvers|userlist|mailers|cache|program|ring|http-errors|fcgi-app|log-forward|log-profile|crt-store|traces|acme)$/;

/**
 * Parses the frontend, backend and listen sections of files read in sequence, each with the lines of its defaults
 * before its own. `option x`, `no option x` and `timeout x` each count as one keyword.
 * @throws UnreadableFileError
 */
export function proxiesIn(sources: readonly Source[], notes: Notes): Block[] {
  const sections: Block[] = [];
  const allDefaults: Block[] = [];
  for (const { key, at, words } of sources.flatMap((source) => statementsOf(source, notes))) {
    if (!SECTION.test(key)) {
      sections.at(-1)?.inside.push(new Block(key, at, words));
      continue;
    }
    const from = words.includes("from") ? words.at(-1) : undefined;
    const defaults = from
      ? allDefaults.findLast(({ text }) => text === from)
      : key === "defaults"
        ? undefined
        : allDefaults.at(-1);
    sections.push(new Block(key, at, words, [...(defaults?.inside ?? [])]));
    if (key === "defaults") allDefaults.push(sections.at(-1)!);
  }
  return sections.filter(({ key }) => ["frontend", "backend", "listen"].includes(key));
}

/** Parses the statements of a file, substituting the variables that it sets or gives a default. */
function statementsOf(source: Source, notes: Notes): Block[] {
  const variables = new Map<string, string | undefined>();
  const filled = (word: string) =>
    word.replace(/\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)/g, (all, a, usual, b) => variables.get(a ?? b) ?? usual ?? all);
  const taken: boolean[] = [];
  return linesOf(source, /(?<!\\)#.*/).flatMap(({ text, at }) => {
    const written = wordsOf(text);
    const [first = ""] = written;
    if (first === ".if") notes.leaveOut(at, "the condition of .if: it is taken to hold");
    if (/^\.(elif|else|endif)$/.test(first)) taken.pop();
    if (/^\.(if|elif|else)$/.test(first)) taken.push(first === ".if");
    if (taken.includes(false)) return [];
    if (/^(pre)?setenv$/.test(first)) variables.set(written[1] ?? "", written[2]);
    const length = first === "no" ? 3 : first === "option" || first === "timeout" ? 2 : 1;
    return [new Block(written.slice(0, length).join(" "), at, written.slice(length).map(filled))];
  });
}

export function optionOf(proxy: Block, name: string): Block | undefined {
  const last = proxy.any(`option ${name}`, `no option ${name}`, name);
  return last?.key.startsWith("no ") ? undefined : last;
}

export interface Server {
  readonly name: string;
  readonly address: string;
  readonly host: string;
  /** Each word of the server line and of earlier `default-server` lines, with the next word as its argument. */
  readonly options: Block;
  readonly isBackup: boolean;
  readonly isChecked: boolean;
  /** Whether it is a slot of a `server-template`, which DNS may fill or leave empty. */
  readonly isSlot: boolean;
}

/** Parses the servers that receive requests, now or when others are down. */
export function serversOf(proxy: Block, notes: Notes): Server[] {
  const optionsIn = ({ words, at }: Block, from: number) =>
    words.slice(from).map((word, i) => new Block(word, at, [words[from + i + 1] ?? ""]));
  const usual: Block[] = [];
  return proxy.inside.flatMap((line): Server[] => {
    if (line.key === "default-server") for (const option of optionsIn(line, 0)) usual.push(option);
    const isSlot = line.key === "server-template";
    if (line.key !== "server" && !isSlot) return [];
    const address = line.words[isSlot ? 2 : 1] ?? "";
    if (address === "") notes.refuse(line, "a name and an address");
    const options = new Block("", line.at, [], [...usual, ...optionsIn(line, isSlot ? 3 : 2)]);
    const is = (key: string, opposite = `no-${key}`) => options.any(key, opposite)?.key === key;
    if (is("disabled", "enabled") || options.get("weight")?.text === "0") return [];
    const isChecked = is("check") || is("track");
    const server = {
      name: line.text,
      address,
      host: hostIn(address),
      options,
      isBackup: is("backup"),
      isChecked,
      isSlot,
    };
    return new Array(isSlot ? slotsOf(line, notes) : 1).fill(server);
  });
}

/** Returns the host of a server address. The port follows the last colon, even in an IPv6 address without brackets. */
function hostIn(address: string): string {
  if (/^(unix@|abnsz?@|sockpair@|\/)/.test(address)) return "localhost";
  return /^(?:\w+@)?([\da-f]*:[\da-f:]+):\d*$/i.exec(address)?.[1] ?? hostOf(address);
}

function slotsOf({ key, at, words: [, text = ""] }: Block, notes: Notes): number {
  const [, first = 1, last] = /^(?:(\d+)-)?(\d{1,4})$/.exec(text) ?? [];
  const slots = Number(last) - Number(first) + 1;
  return slots > 0 ? slots : (notes.refuse({ key, at, text }, "a number of servers, or a range such as 1-3") ?? 0);
}

const MS = { us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

export const inSeconds = (why: string, value: number): Value<number> => ({
  value: Number(value.toPrecision(12)),
  why,
  written: (seconds) => (Number.isInteger(seconds) ? `${seconds}s` : `${Number((seconds * 1000).toPrecision(12))}ms`),
});

/** Parses an HAProxy duration, in milliseconds unless it has a unit. 0 is treated as unset. */
export function timeIn(entry: Block | undefined, notes: Notes): Value<number> | undefined {
  if (!entry) return undefined;
  const [, count, unit = "ms"] = /^(\d{1,12})(?:(us|ms|s|m|h|d)[a-z]*)?$/.exec(entry.text) ?? [];
  if (count === undefined) return notes.refuse(entry, "a whole number with a unit, such as 2s or 500ms");
  const seconds = (Number(count) * MS[unit as keyof typeof MS]) / 1000;
  return seconds > 0 ? { ...inSeconds(entry.key, seconds), at: entry.at } : undefined;
}

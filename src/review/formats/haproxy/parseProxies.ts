import {
  extractHost,
  type ImportedTextFile,
  splitConfigLines,
  tokenizeLine,
} from "../../../input/configFiles/configFileText.js";
import { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { createDurationWithUnit, type ImportDiagnostics } from "../../model/configValueReader.js";
import type { ImportedValueWithOrigin } from "../../model/importedService.js";

const SECTION =
  /^(global|defaults|frontend|backend|listen|peers|resolvers|userlist|mailers|cache|program|ring|http-errors|fcgi-app|log-forward|log-profile|crt-store|traces|acme)$/;

/**
 * Parses the frontend, backend and listen sections of files read in sequence, each with the lines of its defaults
 * before its own. `option x`, `no option x` and `timeout x` each count as one keyword.
 * @throws UnparsableFileError
 */
export function parseHaproxyProxies(
  sources: readonly ImportedTextFile[],
  notes: ImportDiagnostics,
): ConfigFileDirective[] {
  const sections: ConfigFileDirective[] = [];
  const allDefaults: ConfigFileDirective[] = [];
  for (const { key, at, args } of sources.flatMap((source) => parseStatements(source, notes))) {
    if (!SECTION.test(key)) {
      sections.at(-1)?.children.push(new ConfigFileDirective(key, at, args));
      continue;
    }
    const from = args.includes("from") ? args.at(-1) : undefined;
    const defaults = from
      ? allDefaults.findLast(({ text }) => text === from)
      : key === "defaults"
        ? undefined
        : allDefaults.at(-1);
    sections.push(new ConfigFileDirective(key, at, args, [...(defaults?.children ?? [])]));
    if (key === "defaults") allDefaults.push(sections.at(-1)!);
  }
  return sections.filter(({ key }) => ["frontend", "backend", "listen"].includes(key));
}

/** Parses the statements of a file, substituting the variables that it sets or gives a default. */
function parseStatements(source: ImportedTextFile, notes: ImportDiagnostics): ConfigFileDirective[] {
  const variables = new Map<string, string | undefined>();
  const substitute = (word: string) =>
    word.replace(
      /\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)/g,
      (match, a, fallback, b) => variables.get(a ?? b) ?? fallback ?? match,
    );
  const branches: boolean[] = [];
  return splitConfigLines(source, /(?<!\\)#.*/).flatMap(({ text, at }) => {
    const tokens = tokenizeLine(text);
    const [first = ""] = tokens;
    if (first === ".if") notes.omit(at, "The condition of this .if block, which is treated as true.");
    if (/^\.(elif|else|endif)$/.test(first)) branches.pop();
    if (/^\.(if|elif|else)$/.test(first)) branches.push(first === ".if");
    if (branches.includes(false)) return [];
    if (/^(pre)?setenv$/.test(first)) variables.set(tokens[1] ?? "", tokens[2]);
    const length = first === "no" ? 3 : first === "option" || first === "timeout" ? 2 : 1;
    return [new ConfigFileDirective(tokens.slice(0, length).join(" "), at, tokens.slice(length).map(substitute))];
  });
}

export function findHaproxyOption(proxy: ConfigFileDirective, name: string): ConfigFileDirective | undefined {
  const last = proxy.findAny(`option ${name}`, `no option ${name}`, name);
  return last?.key.startsWith("no ") ? undefined : last;
}

export interface HaproxyServer {
  readonly name: string;
  readonly address: string;
  readonly host: string;
  /** Each word of the server line and of earlier `default-server` lines, with the next word as its argument. */
  readonly options: ConfigFileDirective;
  readonly isBackup: boolean;
  readonly isChecked: boolean;
  /** Whether it is a slot of a `server-template`, which DNS may fill or leave empty. */
  readonly isTemplateSlot: boolean;
}

/** Parses the servers that receive requests, now or when others are down. */
export function parseHaproxyServers(proxy: ConfigFileDirective, notes: ImportDiagnostics): HaproxyServer[] {
  const parseOptions = ({ args, at }: ConfigFileDirective, from: number) =>
    args.slice(from).map((word, i) => new ConfigFileDirective(word, at, [args[from + i + 1] ?? ""]));
  const defaults: ConfigFileDirective[] = [];
  return proxy.children.flatMap((line): HaproxyServer[] => {
    if (line.key === "default-server") for (const option of parseOptions(line, 0)) defaults.push(option);
    const isTemplateSlot = line.key === "server-template";
    if (line.key !== "server" && !isTemplateSlot) return [];
    const address = line.args[isTemplateSlot ? 2 : 1] ?? "";
    if (address === "") notes.reject(line, "a name and an address");
    const options = new ConfigFileDirective(
      "",
      line.at,
      [],
      [...defaults, ...parseOptions(line, isTemplateSlot ? 3 : 2)],
    );
    const isSet = (key: string, opposite = `no-${key}`) => options.findAny(key, opposite)?.key === key;
    if (isSet("disabled", "enabled") || options.get("weight")?.text === "0") return [];
    const isChecked = isSet("check") || isSet("track");
    const server = {
      name: line.text,
      address,
      host: extractServerHost(address),
      options,
      isBackup: isSet("backup"),
      isChecked,
      isTemplateSlot,
    };
    return new Array(isTemplateSlot ? countTemplateSlots(line, notes) : 1).fill(server);
  });
}

/** Returns the host of a server address. The port follows the last colon, even in an IPv6 address without brackets. */
function extractServerHost(address: string): string {
  if (/^(unix@|abnsz?@|sockpair@|\/)/.test(address)) return "localhost";
  return /^(?:\w+@)?([\da-f]*:[\da-f:]+):\d*$/i.exec(address)?.[1] ?? extractHost(address);
}

function countTemplateSlots({ key, at, args: [, text = ""] }: ConfigFileDirective, notes: ImportDiagnostics): number {
  const [, first = 1, last] = /^(?:(\d+)-)?(\d{1,4})$/.exec(text) ?? [];
  const slots = Number(last) - Number(first) + 1;
  return slots > 0 ? slots : (notes.reject({ key, at, text }, "a number of servers, or a range such as 1-3") ?? 0);
}

const MS = { us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Parses an HAProxy duration, in milliseconds unless it has a unit. 0 is treated as unset. */
export function parseHaproxyDuration(
  entry: ConfigFileDirective | undefined,
  notes: ImportDiagnostics,
): ImportedValueWithOrigin<number> | undefined {
  if (!entry) return undefined;
  const [, count, unit = "ms"] = /^(\d{1,12})(?:(us|ms|s|m|h|d)[a-z]*)?$/.exec(entry.text) ?? [];
  if (count === undefined) return notes.reject(entry, "a whole number with a unit, such as 2s or 500ms");
  const seconds = (Number(count) * MS[unit as keyof typeof MS]) / 1000;
  return seconds > 0 ? { ...createDurationWithUnit(entry.key, seconds), at: entry.at } : undefined;
}

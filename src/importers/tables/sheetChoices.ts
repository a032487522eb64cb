import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { advice, flag, forTerminal, type Message, say } from "../../input/format/messages/message.js";
import { listSome } from "../../input/format/wordingHelpers.js";
import { groupBy } from "../../kernel/collections.js";
import type { Sheet } from "./sheets.js";

const fold = (name: string): string => name.trim().toLowerCase();

/** Returns the name of a sheet's file, without its folder. */
export const getFileName = ({ file }: Sheet): string => file.replace(/^.*[\\/](?=.)/, "");

/** Whether the name of a sheet says that it sums up others. */
export const isSummary = ({ name = "" }: Sheet): boolean =>
  /summary|totals?\b|overview|pivot|dashboard|übersicht|zusammenfassung/i.test(name);

const MAX_NAMED_SHEETS = 6;

const nameSheets = (sheets: readonly Sheet[]): string =>
  listSome(
    sheets.map(({ name, isHidden }) => `${quoteValueForMessage(name)}${isHidden ? " (hidden)" : ""}`),
    MAX_NAMED_SHEETS,
  );

/** The sheets that the user names. Each applies to every workbook of a command in which it holds the table that is sought. */
export class SheetChoices {
  /** The names of the sheets that there were to choose from. */
  readonly seen = new Set<string>();
  private readonly used = new Set<string>();

  constructor(readonly names: readonly string[] = []) {}

  has = ({ name }: Sheet): boolean => name !== undefined && this.names.some((one) => fold(one) === fold(name));

  /** Of the tables in each file, keeps those on the sheets that the user names; else the visible ones; else all. */
  select<Found extends { readonly sheet: Sheet }>(tables: readonly Found[]): Found[] {
    return [...groupBy(tables, ({ sheet }) => sheet.file).values()].flatMap((same) => {
      const named = same.filter(({ sheet }) => this.has(sheet));
      const visible = same.filter(({ sheet }) => !sheet.isHidden);
      return named[0] ? named : visible[0] ? visible : same;
    });
  }

  /**
   * Records which sheets were read. For each workbook in which hasim chose them, it returns a sentence that says so.
   * @param contents what was read, such as "tiers".
   * @param fitting the sheets that could be read instead.
   */
  account(contents: string, all: readonly Sheet[], read: readonly Sheet[], fitting: readonly Sheet[]): Message[] {
    for (const { name } of all) if (name !== undefined) this.seen.add(name);
    for (const { name = "" } of read) this.used.add(fold(name));
    return [...groupBy(read, ({ file }) => file)].flatMap(([file, same]) => {
      const others = all.filter((sheet) => sheet.file === file && sheet.rows[1] && !read.includes(sheet));
      if (same.some(this.has) || (!others[0] && !same[0].isHidden)) return [];
      const other = others.find((sheet) => fitting.includes(sheet) && !/['\p{Cc}]/u.test(sheet.name!));
      const hint = other ? advice` To read another, use ${flag("--sheet", `'${other.name}'`)}.` : "";
      return say`Read the ${contents} from the sheet${same[1] ? "s" : ""} ${nameSheets(same)} of ${getFileName(same[0])}${others[0] ? `, and none from ${nameSheets(others)}` : ""}.${hint}`;
    });
  }

  /** @throws UnparsableFileError if a sheet that the user named was not read. */
  checkAllUsed(): void {
    const unused = this.names.find((name) => !this.used.has(fold(name)));
    if (unused === undefined) return;
    const known = [...this.seen];
    const reject = (message: Message, fix?: string) => new UnparsableFileError({ file: "--sheet" }, message, fix);
    if (!known[0]) throw reject("applies to a workbook, but none was given; remove the flag");
    if (known.some((name) => fold(name) === fold(unused)))
      throw reject(
        say`${quoteValueForMessage(unused)} has no table that this command needs${advice`; name its columns with ${flag("--columns")}${forTerminal(", or remove the flag")}`}`,
      );
    const names = known.map((name) => quoteValueForMessage(name));
    throw reject(
      `no workbook has a sheet ${quoteValueForMessage(unused)}; the sheets are ${listSome(names, 20)}`,
      findClosestMatch(unused, known),
    );
  }
}

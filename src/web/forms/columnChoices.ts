// The roles of columns, in the notation of `--columns`.

/** One role. `role` includes a unit that the header lacks, as in "memory (MB)". */
interface ColumnChoice {
  readonly text: string;
  readonly header: string;
  readonly role: string;
}

const ADDED_UNIT = / \([MGT]B\)$/;

/** @param headers those of the table. A unit that is part of one is not taken for an added one. */
export const splitColumnChoices = (columns = "", headers: readonly string[] = []): ColumnChoice[] =>
  columns
    .split(/,(?=\s*[\w-]+\s*=)/)
    .filter(Boolean)
    .map((text) => {
      const [, role = "", name = ""] = /^\s*([\w-]+)\s*=\s*(.*?)\s*$/.exec(text) ?? [];
      const header = headers.includes(name) ? name : name.replace(ADDED_UNIT, "");
      return { text, header, role: role + name.slice(header.length) };
    });

/** Gives a column a role, or with "" the one that its header says. Most roles have one column, so another of the table gives it up. */
export function chooseColumnRole(columns: string, headers: readonly string[], header: string, to: string): string {
  const [name = ""] = to.split(" ");
  const isRival = (choice: ColumnChoice): boolean =>
    headers.includes(choice.header) && choice.role.split(" ")[0] === name && !/^(?:ignore|storage)$/.test(name);
  const others = splitColumnChoices(columns, headers).filter((choice) => choice.header !== header && !isRival(choice));
  return [...others.map(({ text }) => text), ...(to ? [`${name}=${header}${to.slice(name.length)}`] : [])].join();
}

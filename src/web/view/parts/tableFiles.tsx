import { useRef } from "preact/hooks";
import type { TableKind } from "../../../api/recognizeTables.js";
import { download } from "../../downloadFile.js";
import type { FileAccount, TableFile } from "../../engine/jobs/readTables.js";
import { describeProblem, type Field } from "../../forms/field.js";
import { LOAD_UNIT, TABLE_FIELDS } from "../../forms/jobFields.js";
import { wordForPage } from "../../forms/wordForPage.js";
import type { OpenTables } from "../../state/openTables.js";
import { FieldProblem } from "./formFields.js";

/** The flags that messages about a file may name. */
const FILE_FIELDS: readonly Field[] = [...TABLE_FIELDS, LOAD_UNIT];

/** Pairs the open files with how they were read, which is unknown while they are being read. */
const listFiles = (tables: OpenTables): [TableFile, FileAccount | undefined][] =>
  tables.files.value.map((file, i) => [file, tables.opened.value?.tables.accounts[i]]);

/** Shows a button that opens files, and the open ones. A file that is refused says why. */
export function FilePicker(props: {
  tables: OpenTables;
  hint: string;
  /** Whether the example's files are of no use here. */
  hidesExample?: boolean;
  onOpen(files: readonly File[]): void;
  onExample(): void;
}) {
  const { tables, hint, hidesExample, onOpen, onExample } = props;
  const picker = useRef<HTMLInputElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  // A control that disappears hands on the focus.
  const withFocusKept = (act: () => void) => () => {
    act();
    button.current!.focus();
  };
  const files = listFiles(tables).filter(([file]) => !(hidesExample && tables.isExample(file)));
  return (
    <div class="picker">
      <button ref={button} type="button" onClick={() => picker.current!.click()}>
        Open files
      </button>
      <p class="aside">{hint} Files never leave your browser.</p>
      <input
        ref={picker}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget }) => {
          onOpen([...currentTarget.files!]);
          currentTarget.value = "";
        }}
      />
      {tables.unloaded.value.map((text) => (
        <FieldProblem key={text} text={`Not used: ${text}`} />
      ))}
      {files.map(([file, account], i) => (
        <div key={`${i} ${file.name}`} class="opened">
          <button
            type="button"
            class={`small file ${account?.problems[0] ? "bad" : "idle"}`}
            aria-label={`Remove ${file.name}`}
            onClick={withFocusKept(() => tables.close(file))}
          >
            {file.name} <span aria-hidden="true">×</span>
          </button>
          {account?.problems.map((problem) => (
            <FieldProblem key={problem.message} text={`Not used: ${describeProblem(problem, FILE_FIELDS)}`} />
          ))}
        </div>
      ))}
      {files.length === 0 && !hidesExample && (
        <button type="button" class="small" onClick={withFocusKept(onExample)}>
          Show the example
        </button>
      )}
    </div>
  );
}

/** Says what was read from each file, and lets the user correct what it holds and what its columns mean. */
export function ReadFiles(props: {
  tables: OpenTables;
  kinds: Readonly<Partial<Record<TableKind, string>>>;
  hidesExample?: boolean;
}) {
  const { tables, kinds, hidesExample } = props;
  // The last accounts stay while a correction is read, so that its list keeps the focus.
  const accounts = tables.reading.result.value?.tables.accounts ?? [];
  const files = tables.files.value.flatMap((file, i) =>
    accounts[i]?.name === file.name && !(hidesExample && tables.isExample(file)) ? { file, account: accounts[i] } : [],
  );
  if (files.length === 0) return null;
  return (
    <section class="card read-files" aria-label="What was read" aria-busy={tables.isBusy.value}>
      <h2>What was read</h2>
      {files.map(({ file, account }, i) => (
        <div key={`${i} ${file.name}`}>
          <p>
            <b>{file.name}</b>{" "}
            {account.problems[0] ? (
              <span class="complaint">is not used.</span>
            ) : (
              wordForPage(account.summary, FILE_FIELDS)
            )}
          </p>
          {file.held ? (
            <HeldColumns headers={file.held.headers} />
          ) : (
            <details>
              <summary>Columns of {file.name}</summary>
              <div class="column-roles">
                <label>
                  The file holds
                  <select
                    value={file.kind}
                    onChange={({ currentTarget }) =>
                      tables.correct(file, { kind: currentTarget.value as TableKind, roles: {} })
                    }
                  >
                    {Object.entries({ [file.kind]: file.kind, ...kinds }).map(([kind, label]) => (
                      <option key={kind} value={kind}>
                        {label}
                      </option>
                    ))}
                  </select>
                </label>
                {account.sheets[1] && (
                  <label>
                    Sheet
                    <select
                      value={file.sheet ?? ""}
                      onChange={({ currentTarget }) =>
                        tables.correct(file, { sheet: currentTarget.value || undefined, roles: {} })
                      }
                    >
                      <option value="">automatic</option>
                      {account.sheets.map((name) => (
                        <option key={name} value={name}>
                          {name}
                        </option>
                      ))}
                    </select>
                  </label>
                )}
                {account.columns.map((column, j) => (
                  <ColumnRole key={`${j} ${column.header}`} {...{ tables, file, column }} roles={account.roles} />
                ))}
              </div>
              {tables.isExample(file) && (
                <button type="button" class="small" onClick={() => download(file.name, file.bytes as BlobPart)}>
                  Save {file.name}
                </button>
              )}
            </details>
          )}
        </div>
      ))}
    </section>
  );
}

/** Says what the page has of a file that was passed to `hasim explore`. */
const HeldColumns = ({ headers }: { headers: readonly string[] }) => (
  <p class="aside">
    {headers.length > 0
      ? `The page holds only the columns that were used: ${headers.join(", ")}. To use others, open the file.`
      : "The page holds only the names and figures that were used."}
  </p>
);

const toWords = (role: string): string => role.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

function ColumnRole(props: {
  tables: OpenTables;
  file: TableFile;
  column: FileAccount["columns"][number];
  roles: readonly string[];
}) {
  const { tables, file, column, roles } = props;
  const { header, role, unit } = column;
  const chosen = Object.entries(file.roles ?? {}).find(([one]) => one === header)?.[1];
  const choose = (to: string) => {
    // Most roles have one column, so another that was given it goes back to what its header says.
    const others = Object.entries(file.roles ?? {}).filter(
      ([one, had]) => one !== header && (had.split(" ")[0] !== to.split(" ")[0] || /^(?:ignore|storage)/.test(to)),
    );
    tables.correct(file, { roles: Object.fromEntries(to ? [...others, [header, to]] : others) });
  };
  return (
    <label>
      {header}
      <select value={chosen ?? ""} onChange={({ currentTarget }) => choose(currentTarget.value)}>
        <option value="">
          {chosen ? "as its header says" : role ? `${toWords(role)}${unit ? `, in ${unit}` : ""}` : "not used"}
        </option>
        {[...roles.toSorted(), "ignore"].map((one) => (
          <option key={one} value={one}>
            {toWords(one)}
          </option>
        ))}
      </select>
    </label>
  );
}

import type { TableRole } from "../../../api/namedTables.js";
import { download } from "../../downloadFile.js";
import type { FileAccount } from "../../engine/tables/fileAccount.js";
import { chooseColumnRole, splitColumnChoices } from "../../forms/columnChoices.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import type { EditableForm, Form } from "../../forms/field.js";
import { LOAD_UNIT, TABLE_FIELDS } from "../../forms/jobFields.js";
import type { TableFile } from "../../forms/tableFile.js";
import { wordForPage } from "../../forms/wordForPage.js";
import { quickCallEngineWorker } from "../../state/changeQueue.js";
import { shownForm } from "../../state/formEdits.js";
import { shownQuestion } from "../../state/question.js";
import { changeRole, reading, refusedFiles, retryFile, usedTables } from "../../state/tables.js";

const ROLE_LABELS: Readonly<Record<TableRole, string>> = {
  inventory: "VMs and hosts",
  load: "a history of load",
  quotes: "quotes",
  tiers: "tiers of VMs",
  applications: "applications",
  restores: "timed restores",
};

interface ListedFile {
  readonly file: TableFile;
  readonly account: FileAccount;
  /** The fields `columns`, `sheet` and `load-unit`. */
  readonly choices: EditableForm;
  setRole(role: TableRole): void;
}

function listFiles(): ListedFile[] {
  // The last accounts stay while a correction is read, so that its list keeps the focus.
  const accounts = reading.result.value?.accounts ?? [];
  const value: Form = { ...shownQuestion.value!.choices, ...shownForm.value };
  const used = usedTables.value!.files.flatMap((file): ListedFile[] => {
    const account = accounts.find(({ name }) => name === file.name);
    const isHidden = isExampleFile(file.name) && shownQuestion.value!.view === "load";
    if (!account || isHidden) return [];
    return [{ file, account, choices: { value, edit: shownForm.edit }, setRole: (role) => changeRole(file, role) }];
  });
  const refused = refusedFiles.value.map(({ account, ...offer }): ListedFile => {
    const edit = (values: Form) => retryFile({ ...offer, choices: { ...offer.choices, ...values } });
    const setRole = (role: TableRole) => retryFile({ file: offer.file, role });
    return { file: offer.file, account, choices: { value: offer.choices ?? {}, edit }, setRole };
  });
  return [...used, ...refused];
}

/** Says what was read from each file, and lets the user correct what it holds and what its columns mean. */
export function ReadFiles() {
  const files = listFiles();
  if (files.length === 0) return null;
  return (
    <section class="card read-files" aria-label="What was read" aria-busy={reading.isBusy.value}>
      <h2>What was read</h2>
      {files.map((listed, i) => {
        const { file, account } = listed;
        return (
          <div key={`${i} ${file.name}`}>
            <p>
              <b>{file.name}</b>{" "}
              {account.problems.length > 0 ? (
                <span class="complaint">is not used.</span>
              ) : (
                wordForPage(account.summary, TABLE_FIELDS)
              )}
            </p>
            {file.held ? <HeldColumns headers={file.held.headers} /> : <Columns {...listed} />}
          </div>
        );
      })}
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

const List = (props: {
  label: string;
  value: string;
  options: readonly (readonly [string, string])[];
  choose(value: string): void;
}) => (
  <label>
    {props.label}
    <select value={props.value} onChange={({ currentTarget }) => props.choose(currentTarget.value)}>
      {props.options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  </label>
);

function Columns({ file, account, choices, setRole }: ListedFile) {
  const { columns = "", sheet = "", "load-unit": unit = "" } = choices.value;
  const sheets = sheet.split("\n").filter(Boolean);
  const headers = account.columns.map(({ header }) => header);
  const chosen = splitColumnChoices(columns, headers);
  const otherSheets = sheets.filter((name) => !account.sheets.includes(name));
  const isRefused = account.problems.length > 0;
  const mayBeLoad = account.role === "load" || (account.role === "inventory" && isRefused);
  const save = async () =>
    download(file.name, (await quickCallEngineWorker.call("toInputFile", file)).bytes as BlobPart);
  return (
    <details ref={(details) => void (details && isRefused && !file.cells && details.setAttribute("open", ""))}>
      <summary>Columns of {file.name}</summary>
      <div class="column-roles">
        {!isExampleFile(file.name) && !file.cells && (
          <List
            label="The file holds"
            value={account.role}
            options={Object.entries(ROLE_LABELS)}
            choose={(role) => setRole(role as TableRole)}
          />
        )}
        {mayBeLoad && (
          <List
            label={LOAD_UNIT.label}
            value={unit}
            options={LOAD_UNIT.options!}
            choose={(value) => choices.edit({ "load-unit": value })}
          />
        )}
        {account.sheets.length > 1 && (
          <List
            label="Sheet"
            value={sheets.find((name) => account.sheets.includes(name)) ?? ""}
            options={[["", "automatic"], ...account.sheets.map((name) => [name, name] as const)]}
            choose={(name) => choices.edit({ sheet: [...otherSheets, name].filter(Boolean).join("\n") })}
          />
        )}
        {account.columns.map(({ header, role, unit: ofColumn }, i) => {
          const stated = chosen.find((choice) => choice.header === header)?.role;
          const found = role ? `${toWords(role)}${ofColumn ? `, in ${ofColumn}` : ""}` : "not used";
          const roles = new Set([...account.columnRoles.toSorted(), "ignore", stated ?? "ignore"]);
          return (
            <List
              key={`${i} ${header}`}
              label={header}
              value={stated ?? ""}
              options={[
                ["", stated ? "as its header says" : found],
                ...[...roles].map((one) => [one, toWords(one)] as const),
              ]}
              choose={(to) => choices.edit({ columns: chooseColumnRole(columns, headers, header, to) })}
            />
          );
        })}
      </div>
      {(isExampleFile(file.name) || file.cells) && (
        <button type="button" class="small" onClick={save}>
          Save {file.name}
        </button>
      )}
    </details>
  );
}

import { useRef } from "preact/hooks";
import type { FileAccount } from "../../engine/tables/fileAccount.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import { describeProblem } from "../../forms/field.js";
import { findFiles, toFileName } from "../../forms/findFiles.js";
import { TABLE_FIELDS } from "../../forms/jobFields.js";
import { openFiles } from "../../state/question.js";
import { readTables, refusedFiles, removeTable, unloadedTables, usedTables } from "../../state/tables.js";
import { FieldProblem } from "./formFields.js";

/** Lists the problems of a file that no cell shows. */
const describeProblems = (account: FileAccount | undefined): string[] =>
  (account?.problems ?? [])
    .filter(({ file }) => !file.startsWith("--cell"))
    .map((problem) => describeProblem(problem, TABLE_FIELDS));

const MISSING = "This file is not open. Open it, or remove it from the question.";

/** Shows the files that a view uses, those that it lacks, and those that were refused, with the reason. */
export function TableFiles({ hint }: { hint: string }) {
  const box = useRef<HTMLDivElement>(null);
  const renderFile = (name: string, problems: readonly string[], remove?: () => void) => (
    <div key={`${name} ${problems}`} class="opened">
      <button
        type="button"
        class={`small file ${problems.length > 0 ? "bad" : "idle"}`}
        aria-label={remove && `Remove ${name}`}
        disabled={!remove}
        onClick={() => {
          remove!();
          // A control that disappears hands on the focus.
          box.current!.focus();
        }}
      >
        {name} {remove && <span aria-hidden="true">×</span>}
      </button>
      {problems.map((text) => (
        <FieldProblem key={text} text={text} />
      ))}
    </div>
  );
  const named = usedTables.value!.named.flatMap(({ role, paths, isUsed }) =>
    paths.flatMap((path) => {
      const files = findFiles(path, openFiles.value);
      if (files.length === 0) return renderFile(toFileName(path), [MISSING], () => removeTable(path));
      // The example would take the place of its own subject again.
      const isFixed = isExampleFile(path) && (role === "inventory" || role === "applications");
      return files
        .filter(({ name }) => isUsed || !isExampleFile(name))
        .map(({ name }) => {
          const account = readTables.value?.accounts.find((one) => one.name === name);
          return renderFile(name, describeProblems(account), isFixed ? undefined : () => removeTable(name));
        });
    }),
  );
  return (
    <div ref={box} class="picker" tabIndex={-1}>
      <p class="aside">{hint} Files never leave your browser.</p>
      {unloadedTables.value.map((text) => (
        <FieldProblem key={text} text={`Not used: ${text}`} />
      ))}
      {named}
      {refusedFiles.value.map((refused) =>
        renderFile(
          refused.file.name,
          describeProblems(refused.account).map((text) => `Not used: ${text}`),
          () => (refusedFiles.value = refusedFiles.value.filter((other) => other !== refused)),
        ),
      )}
    </div>
  );
}

import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import type { Field } from "../../forms/field.js";

/** Marks an answer that rests on something that the user has not stated. */
export const ExampleMark = ({ parts }: { parts: readonly string[] }) =>
  parts.length === 0 ? null : (
    <p class="example-mark">
      <b>Example</b> {parts.join(", ")}
    </p>
  );

/** Names the tables and the fields that a tab still has from its example. */
export const listExampleParts = ({ tables, examples }: ShownQuestion, fields: readonly Field[]): string[] => [
  ...tables.flatMap(({ paths, isUsed }) => (isUsed ? paths.filter(isExampleFile) : [])),
  ...fields.filter(({ name }) => examples.includes(name)).map(({ label }) => label),
];

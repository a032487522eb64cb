import type { Signal } from "@preact/signals";
import type { Field, Form } from "../../forms/field.js";
import type { OpenTables } from "../../state/openTables.js";
import { tabForms } from "../../state/sharedValues.js";

/** Marks an answer that rests on something that the user has not stated. */
export const ExampleMark = ({ parts }: { parts: readonly string[] }) =>
  parts.length === 0 ? null : (
    <p class="example-mark">
      <b>Example</b> {parts.join(", ")}
    </p>
  );

/** Names the tables and the fields that a tab still has from its example. */
export function listExampleParts(form: Signal<Form>, fields: readonly Field[], tables?: OpenTables): string[] {
  const { example } = [...tabForms.values()].find((tab) => tab.form === form)!;
  return [
    ...(tables?.files.value.filter(tables.isExample).map(({ name }) => name) ?? []),
    ...fields.filter(({ name }) => example.untouched.value.includes(name)).map(({ label }) => label),
  ];
}

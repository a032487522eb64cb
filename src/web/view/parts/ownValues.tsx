import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import type { DisplayedCaveats } from "../../engine/jobs/jobAnswer.js";
import { listNamedDefaults, listStatedDefaults } from "../../forms/defaultFields.js";
import type { EditableForm, Field } from "../../forms/field.js";
import { withDefaultLabel } from "../../state/defaultLabels.js";
import { FormField } from "./formFields.js";

interface OwnValuesProps {
  readonly answer: DisplayedCaveats | undefined;
  /** The usual fields of the tab. Those in plain view are not repeated. */
  readonly fields: readonly Field[];
  readonly form: EditableForm;
  readonly problems: readonly Problem[];
  /** Called when the user has finished a value. */
  readonly onChange?: () => void;
  readonly children?: ComponentChildren;
}

/** Offers a field for each default that an answer names, and shows those that have been replaced. */
export function OwnValues({ answer, fields, form, problems, onChange, children }: OwnValuesProps) {
  // An answer stops naming a default as soon as it is typed over, but its field must stay in place.
  const kept = useSignal<readonly Field[]>([]);
  const named = listNamedDefaults(answer ? [...answer.caveats, ...answer.otherCaveats] : []).filter(
    ({ name }) => !fields.some((field) => field.name === name && !field.isFolded),
  );
  const shown = [...kept.value, ...listStatedDefaults(fields, form.value), ...named].filter(
    ({ name }, i, all) => all.findIndex((other) => other.name === name) === i,
  );
  if (shown.length === 0) return null;
  return (
    <section
      class="card own-values"
      aria-label="Your own values"
      onFocusIn={() => (kept.value = shown)}
      onChange={onChange}
    >
      <div class="row">
        <h2>Your own values</h2>
        <span class="aside">The answer depends on these. A blank one is assumed.</span>
      </div>
      {children}
      {shown.map(withDefaultLabel).map((field) => (
        <FormField
          key={field.name}
          id={`own-${encodeURIComponent(field.name)}`}
          field={field}
          fields={fields}
          form={form}
          problems={problems}
        />
      ))}
    </section>
  );
}

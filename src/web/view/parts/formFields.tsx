import type { Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { describeProblem, type Field, type Form, isProblemOf } from "../../forms/field.js";
import { editForm } from "../../state/sharedValues.js";

interface FormProps {
  readonly fields: readonly Field[];
  readonly form: Signal<Form>;
  readonly problems: readonly Problem[];
}

/** Returns the index of the stop that is nearest to a value, by their ratio. Undefined if it is blank or invalid. */
export function findNearestStop({ stops = [], measure }: Field, text = ""): number | undefined {
  const value = text.trim() === "" ? undefined : measure?.(text.trim());
  if (value === undefined || Number.isNaN(value)) return undefined;
  const distances = stops.map((stop) => {
    const at = measure!(stop)!;
    return at === value ? 0 : Math.abs(at - value) / (Math.abs(at) + Math.abs(value));
  });
  return distances.indexOf(Math.min(...distances));
}

/** Shows the fields of a form, with the less usual ones folded away. Each shows its own problem. */
export function FormFields({ fields, form, problems, children }: FormProps & { children?: ComponentChildren }) {
  const render = (field: Field) => <FormField key={field.name} {...{ field, fields, form, problems }} />;
  const folded = fields.filter(({ isFolded }) => isFolded);
  const entered = folded.filter(({ name }) => form.value[name]?.trim()).length;
  const hasProblem = folded.some((field) => problems.some((problem) => isProblemOf(field, problem)));
  return (
    <>
      {fields.filter(({ isFolded }) => !isFolded).map(render)}
      {children}
      {folded.length > 0 && (
        <details ref={(details) => void (details && hasProblem && details.setAttribute("open", ""))}>
          <summary>More settings{entered > 0 && ` (${entered} set)`}</summary>
          <div class="stack">{folded.map(render)}</div>
        </details>
      )}
    </>
  );
}

export function FormField(props: FormProps & { field: Field; id?: string }) {
  const { field, fields, form, problems, id = `field-${field.name}` } = props;
  const { name, label, hint, stops = [], options, whenOn } = field;
  const value = form.value[name] ?? "";
  const problem = problems.find((one) => isProblemOf(field, one));
  const enter = (text: string) => editForm(form, { [name]: text });
  const control = { id, "aria-invalid": problem !== undefined, "aria-describedby": problem && `${id}-problem` };
  const stop = findNearestStop(field, value);
  return (
    <div class={`field ${whenOn ? "switch" : options ? "list" : "text"}`}>
      <label for={id}>{label}</label>
      {whenOn ? (
        <input
          {...control}
          type="checkbox"
          role="switch"
          aria-checked={value !== ""}
          checked={value !== ""}
          onChange={({ currentTarget }) => enter(currentTarget.checked ? whenOn : "")}
        />
      ) : options ? (
        <select {...control} value={value} onChange={({ currentTarget }) => enter(currentTarget.value)}>
          {options.map(([option, text]) => (
            <option key={option} value={option}>
              {text}
            </option>
          ))}
        </select>
      ) : (
        <input
          {...control}
          value={value}
          placeholder={hint}
          autocomplete="off"
          spellcheck={false}
          onInput={({ currentTarget }) => enter(currentTarget.value)}
        />
      )}
      {stops.length > 0 && (
        <input
          type="range"
          class={stop === undefined ? "unset" : ""}
          aria-label={`${label}, slider`}
          aria-valuetext={value || hint}
          min={0}
          max={stops.length - 1}
          value={stop ?? 0}
          onInput={({ currentTarget }) => enter(stops[currentTarget.valueAsNumber])}
        />
      )}
      {problem && <FieldProblem id={`${id}-problem`} text={describeProblem(problem, fields)} />}
    </div>
  );
}

export const FieldProblem = ({ id, text }: { id?: string; text: string }) => (
  <p id={id} class="complaint" role="alert">
    {text.replace(/^./, (first) => first.toUpperCase())}
  </p>
);

/** Chooses what a tab is about. */
export function SubjectSwitch<Subject extends string>({
  subject,
  labels,
}: {
  subject: Signal<Subject>;
  labels: Readonly<Record<Subject, string>>;
}) {
  return (
    <div class="segments">
      {(Object.keys(labels) as Subject[]).map((one) => (
        <button key={one} type="button" aria-pressed={subject.value === one} onClick={() => (subject.value = one)}>
          {labels[one]}
        </button>
      ))}
    </div>
  );
}

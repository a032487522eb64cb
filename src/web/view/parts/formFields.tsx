import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Problem } from "../../../input/diagnostics/inputProblem.js";
import { describeProblem, type EditableForm, type Field, isProblemOf } from "../../forms/field.js";
import type { View } from "../../forms/views.js";
import { shownQuestion, showView } from "../../state/question.js";

interface FormProps {
  readonly fields: readonly Field[];
  readonly form: EditableForm;
  readonly problems: readonly Problem[];
}

/** Returns the index of the stop that is nearest to a value, by their ratio. Undefined if it is blank or invalid. */
export function findNearestStop({ stops = [], measure }: Field, text = ""): number | undefined {
  if (stops.includes(text.trim())) return stops.indexOf(text.trim());
  const value = text.trim() === "" ? undefined : measure?.(text.trim());
  if (value === undefined || Number.isNaN(value)) return undefined;
  const distances = stops.map((stop) => {
    const at = measure!(stop);
    if (at === undefined) return 1;
    return at === value ? 0 : Math.abs(at - value) / (Math.abs(at) + Math.abs(value));
  });
  return distances.indexOf(Math.min(...distances));
}

/** Shows the fields of a form, with the less usual ones folded away. Each shows its own problem. */
export function FormFields({ fields, form, problems, children }: FormProps & { children?: ComponentChildren }) {
  const render = (field: Field) => <FormField key={field.name} {...{ field, fields, form, problems }} />;
  // A value from another tab or from a file changes this answer too, so it is in plain view.
  const [stated] = useState(() => form.value);
  const folded = fields.filter(({ name, isFolded }) => isFolded && !stated[name]);
  const entered = folded.filter(({ name }) => form.value[name]?.trim()).length;
  const hasProblem = folded.some((field) => problems.some((problem) => isProblemOf(field, problem)));
  return (
    <>
      {fields.filter((field) => !folded.includes(field)).map(render)}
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
  const enter = (text: string) => form.edit({ [name]: text });
  const control = { id, "aria-invalid": problem !== undefined, "aria-describedby": problem && `${id}-problem` };
  const stop = findNearestStop(field, value);
  const complaint = problem && <FieldProblem id={`${id}-problem`} text={describeProblem(problem, fields)} />;
  if (field.isMultiple) return <Ticks {...{ field, value, enter }}>{complaint}</Ticks>;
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
          {addStatedOptions(options, [value]).map(([option, text]) => (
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
      {complaint}
    </div>
  );
}

/** A question may state values that a list does not offer. */
const addStatedOptions = (options: NonNullable<Field["options"]>, values: readonly string[]): typeof options => [
  ...options,
  ...values.filter((value) => options.every(([option]) => option !== value)).map((value) => [value, value] as const),
];

function Ticks(props: { field: Field; value: string; enter(text: string): void; children: ComponentChildren }) {
  const { field, value, enter, children } = props;
  const ticked = value.split(/,\s*/).filter(Boolean);
  const options = addStatedOptions(field.options!, ticked);
  const toggle = (toggled: string) =>
    enter(options.flatMap(([name]) => (ticked.includes(name) !== (name === toggled) ? name : [])).join());
  // An architecture is known by its name, and with fewer than two, the usual ones would be compared.
  const isByName = field.name === "arch";
  return (
    <fieldset id={`field-${field.name}`} class={isByName ? "ticks" : "ticks inline"}>
      <legend>{field.label}</legend>
      {options.map(([name, text]) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={ticked.includes(name)}
            disabled={isByName && ticked.length <= 2 && ticked.includes(name)}
            onChange={() => toggle(name)}
          />
          <b>{isByName ? name : text}</b> {isByName && <small>{text}</small>}
        </label>
      ))}
      {children}
    </fieldset>
  );
}

export const FieldProblem = ({ id, text }: { id?: string; text: string }) => (
  <p id={id} class="complaint" role="alert">
    {text.replace(/^./, (first) => first.toUpperCase())}
  </p>
);

/** Chooses what a tab is about. */
export const ViewSwitch = ({ labels }: { labels: Readonly<Partial<Record<View, string>>> }) => (
  <div class="segments">
    {(Object.keys(labels) as View[]).map((view) => (
      <button key={view} type="button" aria-pressed={shownQuestion.value?.view === view} onClick={() => showView(view)}>
        {labels[view]}
      </button>
    ))}
  </div>
);

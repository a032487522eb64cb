// Keeps the targets and prices of all tabs the same, and remembers which values are the user's own.
import { batch, type Signal, signal } from "@preact/signals";
import type { Form } from "../forms/field.js";
import { type FormName, nameShared, selectShared } from "../forms/sharedFields.js";
import { ExampleValues } from "./exampleValues.js";

/** The form of a tab. */
export interface TabForm {
  readonly form: Signal<Form>;
  readonly example: ExampleValues;
}

export const tabForms = new Map<FormName, TabForm>();

/** Creates the form of a tab, which opens with an example. */
export function createTabForm(name: FormName, example: Form): TabForm {
  const form = signal(example);
  const created = { form, example: new ExampleValues(form, example) };
  tabForms.set(name, created);
  return created;
}

/** The shared values that Simulate has yet to write into its scenario. */
export const valuesForSimulate = signal<Form>({});

/** Gives shared values to every form but the one that they come from. */
export function shareValues(shared: Form, source: FormName | "simulate"): void {
  batch(() => {
    for (const [name, { example }] of tabForms) if (name !== source) example.overwrite(nameShared(shared, name));
    const ofService = nameShared(shared, "service");
    if (source !== "simulate" && Object.keys(ofService).length > 0)
      valuesForSimulate.value = { ...valuesForSimulate.peek(), ...ofService };
  });
}

/** Applies the user's change to a form. Setting the signal itself, as a link or an example does, shares nothing. */
export function editForm(form: Signal<Form>, values: Form): void {
  const changed = Object.fromEntries(
    Object.entries(values).filter(([name, text]) => text !== (form.value[name] ?? "")),
  );
  const [name] = [...tabForms].find(([, tab]) => tab.form === form) ?? [];
  batch(() => {
    form.value = { ...form.value, ...values };
    if (name) shareValues(selectShared(changed, name), name);
  });
}

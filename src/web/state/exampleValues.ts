import { effect, type Signal, signal } from "@preact/signals";
import type { Form } from "../forms/field.js";

/** Tracks which values of a form are still those of its example. They say nothing about the user's own files. */
export class ExampleValues {
  /** Their names. */
  readonly untouched = signal<readonly string[]>([]);

  constructor(
    private readonly form: Signal<Form>,
    private readonly example: Form,
  ) {
    this.untouched.value = Object.keys(example);
    effect(() => {
      this.untouched.value = this.listUnchanged(this.untouched.peek(), form.value);
    });
  }

  /** Returns the form without them. */
  omitUntouched = (): Form =>
    Object.fromEntries(Object.entries(this.form.peek()).filter(([name]) => !this.untouched.peek().includes(name)));

  /** Clears them, and keeps what the user has entered. */
  clear(): void {
    this.form.value = this.omitUntouched();
  }

  /** Puts them back into the blank fields. */
  refill(): void {
    const blank = Object.entries(this.example).filter(([name]) => !this.form.peek()[name]?.trim());
    this.form.value = { ...this.form.peek(), ...Object.fromEntries(blank) };
    this.untouched.value = [...this.untouched.peek(), ...blank.map(([name]) => name)];
  }

  /** Sets values that the user has stated elsewhere, even if they equal those of the example. */
  overwrite(values: Form): void {
    if (Object.keys(values).length === 0) return;
    this.form.value = { ...this.form.peek(), ...values };
    this.untouched.value = this.untouched.peek().filter((name) => !(name in values));
  }

  /** Shows the form of a link or a file. If it `isOwn`, as one that was made with files is, none of its values is an example. */
  restore(form: Form, isOwn = false): void {
    this.form.value = form;
    this.untouched.value = isOwn ? [] : this.listUnchanged(Object.keys(this.example), form);
  }

  private listUnchanged(names: readonly string[], form: Form): string[] {
    return names.filter((name) => form[name] === this.example[name]);
  }
}

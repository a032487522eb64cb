import { effect, type Signal } from "@preact/signals";
import type { Form } from "../forms/field.js";

/** Tracks which values of a form are still those of its example. They say nothing about the user's own files. */
export class ExampleValues {
  private untouched: readonly string[];

  constructor(
    private readonly form: Signal<Form>,
    private readonly example: Form,
  ) {
    this.untouched = Object.keys(example);
    effect(() => {
      this.untouched = this.listUnchanged(this.untouched, form.value);
    });
  }

  /** Clears them, and keeps what the user has entered. */
  clear(): void {
    this.form.value = Object.fromEntries(
      Object.entries(this.form.peek()).filter(([name]) => !this.untouched.includes(name)),
    );
  }

  /** Puts them back into the blank fields. */
  refill(): void {
    const blank = Object.entries(this.example).filter(([name]) => !this.form.peek()[name]?.trim());
    this.form.value = { ...this.form.peek(), ...Object.fromEntries(blank) };
    this.untouched = [...this.untouched, ...blank.map(([name]) => name)];
  }

  /** Shows the form of a link. If that was made with files, all its values were meant for them. */
  restore(form: Form, hadFiles = false): void {
    this.form.value = form;
    this.untouched = hadFiles ? [] : this.listUnchanged(Object.keys(this.example), form);
  }

  private listUnchanged(names: readonly string[], form: Form): string[] {
    return names.filter((name) => form[name] === this.example[name]);
  }
}

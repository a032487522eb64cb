import { type Signal, signal } from "@preact/signals";
import { getSetKey } from "../forms/defaultFields.js";
import type { Field } from "../forms/field.js";
import { quickCallEngineWorker } from "./changeQueue.js";

const labels = new Map<string, Signal<string>>();

/** Labels a field for `--set` in words. Until the engine has supplied them, the label is its key. */
export function withDefaultLabel(field: Field): Field {
  const key = getSetKey(field.name);
  if (key === undefined) return field;
  if (!labels.has(key)) {
    const label = signal(key);
    labels.set(key, label);
    quickCallEngineWorker
      .call("labelDefault", key)
      .catch(() => key)
      .then((text) => (label.value = text));
  }
  return { ...field, label: labels.get(key)!.value };
}

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Control } from "../engine/controls.js";
import type { Play } from "../engine/play.js";
import { pending, set } from "../state/changes.js";
import { shown } from "../state/player.js";

const IN_SIGHT = 6;

export function Controls({ play: { controls } }: { play: Play }) {
  const all = controls.map((control) => {
    const Kind = control.options ? Choice : control.range ? Slider : Written;
    return <Kind key={control.name} {...control} value={pending.value[control.name] ?? control.value} />;
  });
  if (all.length === 0) return null;
  return (
    <>
      <div class="fields controls">{all.slice(0, IN_SIGHT)}</div>
      <details>
        <summary>More settings</summary>
        <div class="fields">{all.slice(IN_SIGHT)}</div>
      </details>
    </>
  );
}

const Choice = ({ name, label, value, options }: Control) => (
  <label>
    {label}
    <select value={value} onChange={(event) => set(name, event.currentTarget.value)}>
      {options?.map((option) => (
        <option key={option}>{option}</option>
      ))}
    </select>
  </label>
);

function Slider({ name, label, value, range, fixed }: Control) {
  const { unit, ...ends } = range!;
  const setOut = useRef<Play | undefined>(undefined);
  const slide = (to: string) => {
    setOut.current ??= shown.value;
    set(name, to, setOut.current);
  };
  if (fixed)
    return (
      <p class="slider aside">
        {label} <span>{fixed}</span>
      </p>
    );
  return (
    <label class="slider">
      {label}

      <input
        type="range"
        {...ends}
        value={value}
        onInput={(event) => slide(event.currentTarget.value)}
        onChange={() => (setOut.current = undefined)}
      />
      <b>{value === "0" ? "none" : value + unit}</b>
    </label>
  );
}

function Written({ name, label, value, hint }: Control) {
  const typed = useSignal<string>();
  const enter = (text: string) => {
    set(name, text);
    typed.value = undefined;
  };
  return (
    <label>
      {label}
      <input
        value={typed.value ?? value}
        placeholder={hint}
        onInput={(event) => (typed.value = event.currentTarget.value)}
        onChange={(event) => enter(event.currentTarget.value)}
      />
    </label>
  );
}

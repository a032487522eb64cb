import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { DesignSettingControl } from "../engine/designControls.js";
import type { ExperimentPlayback } from "../engine/experimentPlayback.js";
import { describeProblem } from "../forms/field.js";
import { currentPlayback } from "../state/playbackState.js";
import { openedSetupCount } from "../state/playedDesign.js";
import { changeDesignControlAndReplay, pendingDesignControlValues } from "../state/scenarioAndFaultActions.js";
import { FieldProblem } from "./parts/formFields.js";

const VISIBLE_CONTROLS = 5;

export function DesignControls({ play: { controls } }: { play: ExperimentPlayback }) {
  const fields = controls.map((control) => {
    const Kind = control.options ? Choice : control.range ? Slider : TextField;
    // What was typed, but rejected, belongs to its setup.
    const key = `${control.name} ${Kind === TextField && openedSetupCount.value}`;
    return <Kind key={key} {...control} value={pendingDesignControlValues.value[control.name] ?? control.value} />;
  });
  if (fields.length === 0) return null;
  return (
    <>
      <div class="fields controls">{fields.slice(0, VISIBLE_CONTROLS)}</div>
      <details>
        <summary>More settings</summary>
        <div class="fields">{fields.slice(VISIBLE_CONTROLS)}</div>
      </details>
    </>
  );
}

const Choice = ({ name, label, value, options }: DesignSettingControl) => (
  <label>
    {label}
    <select value={value} onChange={(event) => changeDesignControlAndReplay(name, event.currentTarget.value)}>
      {options?.map((option) => (
        <option key={option}>{option}</option>
      ))}
    </select>
  </label>
);

function Slider({ name, label, value, range, disabledReason }: DesignSettingControl) {
  const { unit, ...ends } = range!;
  const baseline = useRef<ExperimentPlayback | undefined>(undefined);
  const slide = (to: string) => {
    baseline.current ??= currentPlayback.value;
    changeDesignControlAndReplay(name, to, baseline.current);
  };
  if (disabledReason)
    return (
      <p class="slider aside">
        {label} <span>{disabledReason}</span>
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
        onChange={() => (baseline.current = undefined)}
      />
      <b>{value === "0" ? "none" : value + unit}</b>
    </label>
  );
}

function TextField({ name, label, value, hint }: DesignSettingControl) {
  const typed = useSignal<string>();
  const problem = useSignal("");
  const enter = (text: string) => {
    typed.value = undefined;
    problem.value = "";
    changeDesignControlAndReplay(name, text, undefined, ({ message, problems }) => {
      typed.value ??= text;
      problem.value = problems?.[0] ? describeProblem(problems[0], []) : message;
    });
  };
  return (
    <div>
      <label>
        {label}
        <input
          value={typed.value ?? value}
          placeholder={hint}
          aria-invalid={problem.value !== ""}
          onInput={(event) => (typed.value = event.currentTarget.value)}
          onChange={(event) => enter(event.currentTarget.value)}
        />
      </label>
      {problem.value !== "" && <FieldProblem text={problem.value} />}
    </div>
  );
}

import { useSignal } from "@preact/signals";
import type { Advice, Asked } from "../engine/advice.js";
import { quick, show } from "../state/changes.js";
import { advice, answers, decide, forgetAdvice } from "../state/plan.js";
import { Command } from "./take.js";

export function Decide() {
  const asked = useSignal<readonly Asked[]>([]);
  const ask = async () => {
    const { questions, needs } = await quick.ask("questionsAfter", answers.value);
    asked.value = questions;
    return questions.some(({ complaint }) => complaint) ? undefined : needs;
  };
  const submit = async (event: Event) => {
    event.preventDefault();
    const needs = await ask();
    if (needs === undefined) advice.value = "An answer above has to be mended first.";
    else decide(needs);
  };
  return (
    <section class="card decide" aria-label="Decide">
      <h2>Decide</h2>
      <details onToggle={ask}>
        <summary>What should I build? Answer what you know.</summary>
        <form onSubmit={submit} onChange={ask}>
          <div class="fields">
            {asked.value.map((one) => (
              <Question key={one.name} {...one} />
            ))}
          </div>
          <button type="submit" class="main">
            Advise me
          </button>
        </form>
      </details>
      <div role="status" class="advice">
        {typeof advice.value === "string" ? advice.value : <Advised {...advice.value} />}
      </div>
    </section>
  );
}

function Question({ name, question, answer, complaint }: Asked) {
  const field = {
    id: name,
    value: answers.value[name] ?? "",
    "aria-invalid": complaint !== undefined,
    onInput({ currentTarget }: { currentTarget: { value: string } }) {
      answers.value = { ...answers.value, [name]: currentTarget.value };
      forgetAdvice();
    },
  };
  return (
    <label for={name}>
      {question}
      {typeof answer === "string" ? (
        <input {...field} placeholder={`such as ${answer}`} />
      ) : (
        <select {...field}>
          <option value="">not said</option>
          {answer.map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
      {complaint && <span class="complaint">{complaint}</span>}
    </label>
  );
}

function Advised({ sentence, lists, scenario, needs, text }: Advice) {
  return (
    <>
      <p class="row">
        <b>{sentence}</b>
        {scenario !== null && (
          <button type="button" onClick={() => show({ scenario }).then(() => scrollTo(0, 0))}>
            Play this design
          </button>
        )}
      </p>
      {lists.map(([title, items]) => (
        <div key={title}>
          <h3>{title}</h3>
          <ul>
            {items.map((item) => (
              <li key={item}>{item}</li>
            ))}
          </ul>
        </div>
      ))}
      <details>
        <summary>Warnings, and what comes next</summary>
        <pre>{text}</pre>
      </details>
      <Command name="plan" file="needs.yaml" text={needs} />
    </>
  );
}

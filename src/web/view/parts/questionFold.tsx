import { useSignal } from "@preact/signals";
import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import { QUESTION_FILE, VIEWS } from "../../forms/views.js";
import { enqueueAction } from "../../state/changeQueue.js";
import { commitText } from "../../state/question.js";

/** Folds away the question that a tab answers, and the command that gives the same answer. */
export function QuestionFold({ shown }: { shown: ShownQuestion }) {
  const typed = useSignal({ base: shown.text, text: shown.text });
  const text = typed.value.base === shown.text ? typed.value.text : shown.text;
  return (
    <details class="card reproduce">
      <summary>Question and command</summary>
      <div class="stack">
        <pre class="shell">
          hasim {VIEWS[shown.view].job} {QUESTION_FILE}
        </pre>
        <label class="stack">
          The question that this tab answers. You can add any key of a scenario.
          <textarea
            spellcheck={false}
            rows={Math.min(16, text.split("\n").length + 2)}
            placeholder={"needs:\n  constraints: {platforms: [patroni]}"}
            value={text}
            onInput={({ currentTarget }) => (typed.value = { base: shown.text, text: currentTarget.value })}
          />
        </label>
        {text !== shown.text && (
          <button type="button" class="main" onClick={() => enqueueAction(() => commitText(text))}>
            Apply changes
          </button>
        )}
      </div>
    </details>
  );
}

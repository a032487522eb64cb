// The fields of Compare, Decide and Buy. They show the question, and write to it.
import { computed, signal } from "@preact/signals";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import type { EngineError } from "../engineWorker.js";
import { type EditableForm, type Form, toFlag } from "../forms/field.js";
import type { View } from "../forms/views.js";
import { enqueueAction, toProblems, quickCallEngineWorker as worker } from "./changeQueue.js";
import { commit, question, shownQuestion } from "./question.js";

/** Text that a field shows in place of the question's value: until that is written, and while the user types on. */
export interface Draft {
  readonly view: View;
  readonly values: Form;
  readonly isWritten?: true;
  /** Why it could not be written. */
  readonly problems?: readonly Problem[];
}

export const drafts = signal<readonly Draft[]>([]);

const shownDrafts = computed(() => drafts.value.filter(({ view }) => view === shownQuestion.value?.view));

export const draftProblems = computed(() => shownDrafts.value.flatMap(({ problems = [] }) => problems));

const identify = ({ view, values }: Draft): string => `${view} ${Object.keys(values)}`;

/** The last edit. The next one of the same field starts where that did, so that no half-typed value leaves a trace. */
let last: { readonly id: string; readonly before: string; readonly after: string } | undefined;

export function enterValues(view: View, values: Form): Promise<void> {
  const draft: Draft = { view, values };
  const id = identify(draft);
  drafts.value = [...drafts.value.filter((other) => !other.isWritten && identify(other) !== id), draft];
  const replace = (...next: Draft[]) => (drafts.value = drafts.value.flatMap((one) => (one === draft ? next : one)));
  return enqueueAction(async () => {
    if (!drafts.value.includes(draft)) return;
    const before = last?.id === id && last.after === question.value ? last.before : question.value;
    try {
      await commit({ question: await worker.call("editQuestion", before, view, values) });
      last = { id, before, after: question.value };
      const isTyping = document.activeElement?.matches("input:not([type])");
      replace(...(isTyping ? [{ ...draft, isWritten: true as const }] : []));
    } catch (error) {
      const file = toFlag({ name: Object.keys(values)[0]! });
      replace({ ...draft, problems: toProblems(error as EngineError).map((problem) => ({ ...problem, file })) });
    }
  });
}

addEventListener("focusout", () => {
  if (drafts.value.some(({ isWritten }) => isWritten))
    drafts.value = drafts.value.filter(({ isWritten }) => !isWritten);
});

/** The site's targets from before its loss was switched off. A question cannot hold them meanwhile. */
export const parkedSiteTargets = signal<Form>({});

const SITE_TARGETS = ["site-rto", "site-rpo"];

/** Keeps the switch for the site's loss and its targets in step. */
function withSiteTargets(values: Form): Form {
  if (values.survive === "site") return { ...parkedSiteTargets.value, ...values };
  if (values.survive !== "") return values;
  const form = shownForm.value;
  const stated = SITE_TARGETS.filter((name) => form[name]);
  parkedSiteTargets.value = Object.fromEntries(stated.map((name) => [name, form[name]]));
  return { ...values, ...Object.fromEntries(stated.map((name) => [name, ""])) };
}

/** The form of the view on display. */
export const shownForm: EditableForm = {
  get value(): Form {
    return Object.assign({}, shownQuestion.value?.form, ...shownDrafts.value.map(({ values }) => values));
  },
  edit(values) {
    const { view } = shownQuestion.value!;
    const hasSwitch = ["service", "architectures", "designs"].includes(view);
    void enterValues(view, hasSwitch ? withSiteTargets(values) : values);
  },
};

// The answers of the views that read tables, and of the plan for a stack.
import { computed, effect } from "@preact/signals";
import type { JobAnswer } from "../engine/jobs/jobAnswer.js";
import { toKey } from "../exampleAnswers.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { isChanging } from "./changeQueue.js";
import { LiveResult } from "./liveResult.js";
import { findShown } from "./question.js";
import { reading, readTables, usedTables } from "./tables.js";

const awaitsInputs = computed(() => isChanging.value || reading.isBusy.value);

const createJob = (view: "service" | "applications" | "site" | "inventory" | "load"): LiveResult<JobAnswer> =>
  new LiveResult<JobAnswer>(
    () => {
      const shown = findShown(view);
      const read = readTables.value;
      if (!shown || !read?.isComplete || (view === "service" && !shown.isStack)) return undefined;
      const { text } = shown;
      const { key } = usedTables.value!;
      return {
        key: toKey(view, text, key),
        subject: view === "applications" ? toKey(key, { ...shown.form, budget: undefined }) : key,
        run: (worker) =>
          view === "inventory" || view === "load"
            ? worker.call("answerPurchase", text, view, read.tables)
            : worker.call("answerPlan", text, view, read.tables),
      };
    },
    // The worker for applications keeps what does not depend on the budget.
    { restarts: view !== "applications", awaitsInputs, findBuilt: findBuiltAnswer },
  );

export const tableJobs = {
  service: createJob("service"),
  applications: createJob("applications"),
  site: createJob("site"),
  inventory: createJob("inventory"),
  load: createJob("load"),
};

/** The tables for which the worker has searched a plan within a budget. */
let budgetedTables: string | undefined;

// The first such search takes longest, so it is done before the slider moves.
effect(() => {
  const { result, isBusy, problems, worker } = tableJobs.applications;
  const shown = findShown("applications");
  const read = readTables.value;
  const cost = result.value?.fullCost;
  if (!shown || !read?.isComplete || !cost || isBusy.value || problems.value.length > 0) return;
  if (budgetedTables === usedTables.value!.key) return;
  budgetedTables = usedTables.value!.key;
  worker
    .call("editQuestion", shown.text, "applications", { budget: `${Math.ceil(cost.amount / 2)} ${cost.currency}/y` })
    .then((text) => worker.call("answerPlan", text, "applications", read.tables))
    // The slider's own search reports any problem.
    .catch(() => {});
});

// The answers of the views that read tables, and of the plan for a stack.
import { computed } from "@preact/signals";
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
      const subject = usedTables.value!.key;
      return {
        key: toKey(view, text, subject),
        subject,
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

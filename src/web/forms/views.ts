export const TABS = ["simulate", "compare", "decide", "buy"] as const;
export type Tab = (typeof TABS)[number];

/** What a tab other than Simulate can be about: each view has a job, and is one value of that job's key `subject`. */
export const VIEWS = {
  architectures: { tab: "compare", job: "compare" },
  designs: { tab: "compare", job: "compare" },
  service: { tab: "decide", job: "plan" },
  applications: { tab: "decide", job: "plan" },
  site: { tab: "decide", job: "plan" },
  inventory: { tab: "buy", job: "capacity" },
  load: { tab: "buy", job: "capacity" },
} as const;
export type View = keyof typeof VIEWS;

/** The tabs that have views. */
export type JobTab = (typeof VIEWS)[View]["tab"];

/** The name under which the question is saved, and by which messages refer to it. */
export const QUESTION_FILE = "question.yaml";

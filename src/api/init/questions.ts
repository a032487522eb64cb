import { ARCHITECTURES, findArchitecture } from "../../architectures/registry.js";
import type { FieldPathSegment } from "../../input/diagnostics/inputProblem.js";
import { parseLossRate } from "../../input/units/money.js";
import { formatExampleExchangeRate } from "../../scenario/prices/pricesSchema.js";

/** The answers so far, keyed by field path, such as `needs.downtimeCost`. */
type Answers = ReadonlyMap<string, string>;

/** One choice of a multiple-choice question in `hasim init`. */
export interface InitQuestionOption {
  readonly value: string;
  readonly label: string;
}

/** A question of `hasim init` about one scenario field. */
export interface InitQuestion {
  readonly path: readonly FieldPathSegment[];
  readonly question: string;
  /** The comment written next to the field in the scenario file. */
  readonly comment: string;
  /** The choices, or an example of a valid free-text answer. */
  readonly answer: readonly InitQuestionOption[] | string;
  /** The question is asked only if this returns true. */
  readonly when?: (answers: Answers) => boolean;
  /** What a blank free-text answer means, such as "no RTO". A question without it requires an answer. */
  readonly ifBlank?: string | undefined;
  /** The unit that is added to an answer that is only a number. */
  readonly unit?: string;
}

/** The goals that `hasim init` offers. Each value is the command that will run the scenario. */
export const INIT_GOALS = [
  { value: "plan", label: "Get a recommended design for my requirements" },
  { value: "run", label: "Estimate the availability of a design I already have" },
] as const satisfies readonly InitQuestionOption[];

export type InitGoal = (typeof INIT_GOALS)[number]["value"];

const servicePath = (field: string): readonly FieldPathSegment[] => ["needs", "services", 0, field];

/** A question shared by plans and designs, which store the answer under different paths. */
const RTO = {
  question: "RTO (maximum time to recover from a failure)",
  comment: "recovery time objective (RTO)",
  answer: "15min",
  ifBlank: "no RTO",
};
const AVAILABILITY = {
  question: "Availability target",
  comment: "availability target; planned maintenance counts as downtime",
  answer: "99.9%",
  ifBlank: "no target",
};
const DOWNTIME_COST = {
  question: "Cost of downtime",
  comment: "cost of downtime",
  answer: "$500/h",
  ifBlank: "ignore this cost",
};

const ENVIRONMENT: InitQuestion = {
  path: ["environment"],
  question: "Where does the service run?",
  comment: "cloud, datacenter or server-room selects the typical outages around the service",
  answer: [
    { value: "datacenter", label: "Data center with redundant power and cooling" },
    { value: "cloud", label: "Public cloud" },
    { value: "server-room", label: "Server room in an office or on a campus" },
    { value: "none", label: "Ignore the environment and count only cluster failures" },
  ],
};

const KIND_PATH = "needs.services.0.kind";
const MAX_SITES_PATH = "needs.sites.max";

/** Questions about sites and platforms, each asked only if earlier answers make it relevant. */
const CONSTRAINT_QUESTIONS: readonly InitQuestion[] = [
  {
    path: ["needs", "sites", "max"],
    question: "Maximum number of sites (data centers, zones or regions)",
    comment: "maximum number of sites; with 2 or more, the RTO and RPO also apply to the loss of a site",
    answer: "2",
    ifBlank: "no limit, and the targets do not cover the loss of a site",
    when: (answers) => answers.get(KIND_PATH) !== "batch",
  },
  {
    path: ["needs", "sites", "distances", 0],
    question: "Distance between the two sites",
    comment: "distance to the second site; synchronous replication adds 14µs per km to each write",
    answer: "400km",
    ifBlank: "unknown",
    when: (answers) => answers.get(MAX_SITES_PATH) === "2" && answers.get(KIND_PATH) !== "stateless",
  },
  {
    path: ["needs", "sites", "third"],
    question: "Is a third site available for a quorum witness?",
    comment: "a witness at a third site distinguishes a site outage from a WAN link failure",
    answer: [
      { value: "true", label: "Yes, it can host a small server that both sites can reach" },
      { value: "false", label: "No" },
    ],
    when: (answers) => answers.get(MAX_SITES_PATH) === "2" && answers.get(KIND_PATH) !== "stateless",
  },
  {
    path: ["needs", "constraints", "automaticSiteFailover"],
    question: "Is automatic failover to another site allowed?",
    comment: "if false, an operator must start a site failover",
    answer: [
      { value: "true", label: "Yes" },
      { value: "false", label: "No, an operator must decide" },
    ],
    when: (answers) => Number(answers.get(MAX_SITES_PATH)) > 1 && answers.get("needs.sites.third") !== "false",
  },
  {
    path: ["needs", "constraints", "cloud"],
    question: "Can the design use cloud instances?",
    comment: "if false, the plan uses no cloud instances or managed services",
    answer: [
      { value: "true", label: "Yes" },
      { value: "false", label: "No" },
    ],
    when: (answers) => Number(answers.get(MAX_SITES_PATH)) > 1,
  },
  {
    path: ["needs", "constraints", "platforms", 0],
    question: "Required platform (cluster software)",
    comment: 'failover uses the timeouts of this platform; see "hasim models platforms"',
    answer: "patroni",
    ifBlank: "generic failover times",
    when: (answers) => answers.has("needs.objectives.rto") && answers.get(KIND_PATH) !== "batch",
  },
];

const PLAN_QUESTIONS: readonly InitQuestion[] = [
  {
    path: servicePath("kind"),
    question: "What kind of service is it?",
    comment: "stateless, stateful, batch or training",
    answer: [
      { value: "stateful", label: "Stateful, such as a database" },
      { value: "stateless", label: "Stateless, such as a web or API tier" },
      { value: "batch", label: "Batch job, such as a nightly report" },
    ],
  },
  ENVIRONMENT,
  {
    path: servicePath("count"),
    question: "Number of identical services",
    comment: "number of identical services, which can share a spare node",
    answer: "2",
    ifBlank: "1",
  },
  {
    path: servicePath("demand"),
    question: "Peak load per service (requests/s)",
    comment: "peak load per service",
    answer: "1000/s",
    unit: "/s",
    ifBlank: "one node can handle it",
  },
  {
    path: servicePath("capacityPerNode"),
    question: "Capacity of one node (requests/s)",
    comment: "load that one node can handle",
    answer: "1500/s",
    unit: "/s",
    when: (answers) => answers.has("needs.services.0.demand"),
  },
  { path: ["needs", "objectives", "rto"], ...RTO },
  {
    path: ["needs", "objectives", "rpo"],
    question: "RPO (maximum data loss, as a time)",
    comment: "recovery point objective (RPO)",
    answer: "1h",
    ifBlank: "no RPO",
    when: (answers) => answers.get(KIND_PATH) !== "stateless",
  },
  { path: ["needs", "objectives", "availability"], ...AVAILABILITY },
  { path: ["needs", "downtimeCost"], ...DOWNTIME_COST },
  {
    path: ["needs", "budget"],
    question: "Infrastructure budget",
    comment: "limit on servers, repair contracts and other fixed costs",
    answer: "$100k/y",
    ifBlank: "no limit",
  },
  {
    path: ["needs", "constraints", "newPractices"],
    question: "Can the plan propose new practices, such as canary releases?",
    comment: "if false, the plan proposes no new practices, such as canary releases or faster rollback",
    answer: [
      { value: "true", label: "Yes" },
      { value: "false", label: "No, we buy this software or cannot change how it is run" },
    ],
    when: (answers) => answers.get("environment") !== "none",
  },
  ...CONSTRAINT_QUESTIONS,
];

const RUN_QUESTIONS: readonly InitQuestion[] = [
  {
    path: ["architecture"],
    question: "Which architecture does it use?",
    comment: `one of ${ARCHITECTURES.map(({ name }) => name).join(", ")}`,
    answer: ARCHITECTURES.map(({ name, summary }) => ({ value: name, label: `${name}: ${summary}` })),
  },
  {
    path: ["nodes"],
    question: "Number of nodes (including spares)",
    comment: "number of nodes, including spares",
    answer: "3",
    ifBlank: "the architecture's default",
  },
  ENVIRONMENT,
  { path: ["objectives", "rto"], ...RTO },
  {
    path: ["objectives", "covers"],
    question: "Which outages does the RTO apply to?",
    comment: "cluster applies the RTO to cluster failures only; all includes site and release outages",
    answer: [
      { value: "cluster", label: "Cluster failures only" },
      { value: "all", label: "All outages, including bad releases and the loss of a site" },
    ],
    when: (answers) => answers.has("objectives.rto") && answers.get("environment") !== "none",
  },
  { path: ["objectives", "availability"], ...AVAILABILITY },
  { path: ["downtimeCost"], ...DOWNTIME_COST },
];

/** Returns the currency of an answer that is money per time; undefined for any other answer. */
export function findCurrency(answer: unknown): string | undefined {
  const parsed = parseLossRate(String(answer));
  return "value" in parsed ? parsed.value.currency : undefined;
}

/** Returns the first currency among the answers that is not the price lists' own. */
export const findForeignCurrency = (answers: Iterable<unknown>): string | undefined =>
  [...answers].map(findCurrency).find((currency) => currency !== undefined && currency !== "USD");

/** Creates the question for the rate at which the price lists are converted. */
export const createExchangeRateQuestion = (currency: string): InitQuestion & { readonly answer: string } => ({
  path: ["prices", "exchange"],
  question: `Value of one US dollar in ${currency} (to convert the default prices)`,
  comment: "the value of one US dollar, at which the default prices are converted",
  answer: formatExampleExchangeRate(currency),
  ifBlank: formatExampleExchangeRate(currency),
  unit: ` ${currency}`,
});

const QUESTIONS: Readonly<Record<InitGoal, readonly InitQuestion[]>> = { plan: PLAN_QUESTIONS, run: RUN_QUESTIONS };

/**
 * Yields the questions that apply, with examples that fit. The caller adds each answer to `answers` before
 * it takes the next question.
 */
export function* generateInitQuestions(goal: InitGoal, answers: Answers): Generator<InitQuestion> {
  for (const step of QUESTIONS[goal]) {
    if (step.when && !step.when(answers)) continue;
    yield { ...step, answer: adaptExample(step, answers) };
  }
  const currency = findForeignCurrency(answers.values());
  if (currency) yield createExchangeRateQuestion(currency);
}

/** Returns an example that goes with the earlier answers: in their currency, or a size that their architecture allows. */
function adaptExample({ path, answer }: InitQuestion, answers: Answers): InitQuestion["answer"] {
  if (typeof answer !== "string") return answer;
  if (path[0] === "nodes") return String(findArchitecture(answers.get("architecture") ?? "")?.defaultNodes ?? answer);
  const currency = findForeignCurrency(answers.values());
  return currency ? answer.replace(/^\$(\w+)/, `$1 ${currency}`) : answer;
}

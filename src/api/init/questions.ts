import { ARCHITECTURES } from "../../architectures/registry.js";
import type { FieldPathSegment } from "../../input/diagnostics/inputProblem.js";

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
  /** The question cannot be skipped. */
  readonly required?: true;
}

/** The goals that `hasim init` offers. Each value is the command that will run the scenario. */
export const INIT_GOALS = [
  { value: "plan", label: "What should I build?" },
  { value: "run", label: "How available is the design I have in mind?" },
] as const satisfies readonly InitQuestionOption[];

export type InitGoal = (typeof INIT_GOALS)[number]["value"];

const servicePath = (field: string): readonly FieldPathSegment[] => ["needs", "services", 0, field];

/** A question shared by plans and designs, which store the answer under different paths. */
const RTO = {
  question: "When something fails, how soon must it be back?",
  comment: "longest time to recover (RTO)",
  answer: "15min",
};
const AVAILABILITY = {
  question: "How much of the time must it be up?",
  comment: "share of time up, planned work included",
  answer: "99.9%",
};
const DOWNTIME_COST = { question: "What does an outage cost?", comment: "per time of it", answer: "$500/h" };

const ENVIRONMENT: InitQuestion = {
  path: ["environment"],
  question: "Where does it run?",
  comment: "where it runs: adds site, network and release outages",
  answer: [
    { value: "datacenter", label: "in a datacenter, with redundant power and cooling" },
    { value: "cloud", label: "in a public cloud" },
    { value: "server-room", label: "in a server room of an office or a campus" },
    { value: "none", label: "leave that out: count only failures of the cluster" },
  ],
};

const KIND_PATH = "needs.services.0.kind";
const MAX_SITES_PATH = "needs.sites.max";

/** Questions about sites and platforms, each asked only if earlier answers make it relevant. */
const CONSTRAINT_QUESTIONS: readonly InitQuestion[] = [
  {
    path: ["needs", "sites", "max"],
    question: "In how many sites could it stand?",
    comment: "most sites with servers: regions, zones or buildings",
    answer: "2",
    when: (answers) => answers.get(KIND_PATH) !== "batch",
  },
  {
    path: ["needs", "sites", "distances", 0],
    question: "How far apart are they?",
    comment: "a write that waits for a copy there takes 14 µs a kilometre",
    answer: "400km",
    when: (answers) => answers.get(MAX_SITES_PATH) === "2" && answers.get(KIND_PATH) !== "stateless",
  },
  {
    path: ["needs", "sites", "third"],
    question: "Is there a third place, from which both can be seen?",
    comment: "a vote there tells a lost site from a cut line",
    answer: [
      { value: "true", label: "yes, a small machine can stand there" },
      { value: "false", label: "no" },
    ],
    when: (answers) => answers.get(MAX_SITES_PATH) === "2" && answers.get(KIND_PATH) !== "stateless",
  },
  {
    path: ["needs", "constraints", "automaticSiteFailover"],
    question: "May it fail over to another site by itself?",
    comment: "false: a person declares that a site is lost",
    answer: [
      { value: "true", label: "yes" },
      { value: "false", label: "no, a person has to declare that a site is lost" },
    ],
    when: (answers) => Number(answers.get(MAX_SITES_PATH)) > 1 && answers.get("needs.sites.third") !== "false",
  },
  {
    path: ["needs", "constraints", "cloud"],
    question: "May servers be rented by the hour?",
    comment: "false: nothing that takes a cloud",
    answer: [
      { value: "true", label: "yes" },
      { value: "false", label: "no, there is no cloud" },
    ],
    when: (answers) => Number(answers.get(MAX_SITES_PATH)) > 1,
  },
  {
    path: ["needs", "constraints", "platforms", 0],
    question: "Which cluster software does it have to run on?",
    comment: "fails over with its timeouts; hasim models platforms has them",
    answer: "patroni",
    when: (answers) => answers.has("needs.objectives.rto") && answers.get(KIND_PATH) !== "batch",
  },
];

const PLAN_QUESTIONS: readonly InitQuestion[] = [
  {
    path: servicePath("kind"),
    question: "What kind of service is it?",
    comment: "stateless, stateful, batch or training",
    answer: [
      { value: "stateful", label: "it keeps data of its own, as a database does" },
      { value: "stateless", label: "it keeps none: any server can take over at once" },
      { value: "batch", label: "it computes something now and then, as a report at night" },
    ],
  },
  ENVIRONMENT,
  {
    path: servicePath("count"),
    question: "How many such services are there?",
    comment: "so many alike; several can share a spare",
    answer: "1",
  },
  {
    path: servicePath("demand"),
    question: "How much is asked of one at its busiest?",
    comment: "requests or work at the busiest time",
    answer: "4000/s",
  },
  {
    path: servicePath("capacityPerNode"),
    question: "How much of that does one server carry?",
    comment: "what one server carries",
    answer: "1500/s",
    when: (answers) => answers.has("needs.services.0.demand"),
    required: true,
  },
  {
    path: ["needs", "objectives", "rto"],
    ...RTO,
  },
  {
    path: ["needs", "objectives", "rpo"],
    question: "How much of the latest data may be lost then?",
    comment: "oldest state to recover to (RPO)",
    answer: "1h",
    when: (answers) => answers.get("needs.services.0.kind") !== "stateless",
  },
  {
    path: ["needs", "objectives", "availability"],
    ...AVAILABILITY,
  },
  {
    path: ["needs", "downtimeCost"],
    ...DOWNTIME_COST,
  },
  {
    path: ["needs", "budget"],
    question: "What may the infrastructure cost at most?",
    comment: "servers, repair contract and what else is paid whether anything fails or not",
    answer: "$50k/y",
  },
  ...CONSTRAINT_QUESTIONS,
];

const RUN_QUESTIONS: readonly InitQuestion[] = [
  {
    path: ["architecture"],
    question: "Which design is it?",
    comment: ARCHITECTURES.map(({ name }) => name).join(", "),
    answer: ARCHITECTURES.map(({ name, summary }) => ({ value: name, label: `${name}: ${summary}` })),
  },
  {
    path: ["nodes"],
    question: "How many servers are there, spares included?",
    comment: "spares included",
    answer: "3",
  },
  ENVIRONMENT,
  {
    path: ["objectives", "rto"],
    ...RTO,
  },
  {
    path: ["objectives", "covers"],
    question: "Which outages must end within that time?",
    comment: "cluster: the RTO covers failures of the cluster; all: those of the environment too",
    answer: [
      { value: "cluster", label: "failures of the cluster itself" },
      { value: "all", label: "all of them, bad releases and the loss of a site included" },
    ],
    when: (answers) => answers.has("objectives.rto") && answers.get("environment") !== "none",
  },
  {
    path: ["objectives", "availability"],
    ...AVAILABILITY,
  },
  { path: ["downtimeCost"], ...DOWNTIME_COST },
];

export const INIT_QUESTIONS: Readonly<Record<InitGoal, readonly InitQuestion[]>> = {
  plan: PLAN_QUESTIONS,
  run: RUN_QUESTIONS,
};

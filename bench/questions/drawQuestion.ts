import { listFlagExamples } from "../../test/cli/question/questions.js";
import { createDraws, type Draws } from "./draws.js";
import { drawTables } from "./drawTables.js";

export interface GeneratedQuestion {
  /** The job and its arguments, as typed after `hasim`. */
  readonly args: readonly string[];
  /** The text of each table that it names. */
  readonly tables: Readonly<Record<string, string>>;
}

/** What each job may be asked about. A flag without a value gets one from `COMMON_VALUES`. */
const SUBJECTS = {
  run: ["--arch", "--platform", "--arch --availability"],
  compare: ["", "--arch single,active-passive,n+1", "--arch active-active,quorum", "--platform patroni,pacemaker"],
  drill: ["--arch", "--platform", "--arch --fault all", "--platform --fault all"],
  plan: [
    "--rto",
    "--availability",
    "--downtime-cost",
    "--demand --capacity-per-node --state stateless --availability",
    "applications.csv",
    "vms.csv --quotes quotes.csv",
  ],
  capacity: [
    "--demand --capacity-per-node",
    "--demand --capacity-per-node --growth --availability",
    "vms.csv --quotes quotes.csv",
  ],
};
const JOBS = Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[];

/** The flags that most questions have, with their values. Any other flag has the example of its help. */
const COMMON_VALUES: Readonly<Record<string, readonly string[]>> = {
  "--arch": ["active-passive", "n+1", "active-active", "quorum", "orchestrated"],
  "--platform": ["patroni", "etcd", "pacemaker", "consul", "kubernetes", "galera"],
  "--nodes": ["3", "5", "6", "12"],
  "--zones": ["2", "3"],
  "--rto": ["1m", "5m", "1h", "4h"],
  "--rpo": ["0s", "5m", "1h", "26h"],
  "--availability": ["99.5%", "99.9%", "99.95%", "99.99%"],
  "--downtime-cost": ["$500/h", "$8000/h", "$5000/min"],
  "--data-size": ["200GB", "4TB", "50TB"],
  "--mtbf": ["1y", "3y", "10y"],
  "--demand": ["900/s", "4000/s", "12000/s"],
  "--capacity-per-node": ["300/s", "1000/s", "2500/s"],
  "--growth": ["10%", "40%"],
};

/** A load takes both of these flags. */
const LOAD_FLAGS = ["--demand", "--capacity-per-node"];

/** Most subjects refuse these flags, so they are not drawn as common ones. */
const FOR_FEW_SUBJECTS = [...LOAD_FLAGS, "--growth", "--availability", "--arch"];

const FEWEST_FLAGS = 2;
const MOST_FLAGS = 6;

function drawSubject(job: keyof typeof SUBJECTS, { pick }: Draws): string[] {
  const words = pick(SUBJECTS[job]).split(" ").filter(Boolean);
  const lacksValue = (i: number) => words[i].startsWith("--") && (words[i + 1]?.startsWith("--") ?? true);
  return words.flatMap((word, i) => (lacksValue(i) ? [word, pick(COMMON_VALUES[word])] : [word]));
}

/** Draws a question, which depends only on the seed and its index. Two in three of its flags are common ones. */
export async function drawQuestion(seed: string, index: number): Promise<GeneratedQuestion> {
  const draws = createDraws(`${seed} ${index}`);
  const job = JOBS[index % JOBS.length];
  const declared = await listFlagExamples(job);
  const common = declared.filter(([flag]) => flag in COMMON_VALUES && !FOR_FEW_SUBJECTS.includes(flag));
  const args = [job, ...drawSubject(job, draws)];
  for (let left = draws.between(FEWEST_FLAGS, MOST_FLAGS); left > 0; left--) {
    const unused = draws.pick([common, common, declared]).filter(([flag]) => !args.includes(flag));
    const [flag, ...example] = draws.pick(unused);
    args.push(flag, ...(flag in COMMON_VALUES ? [draws.pick(COMMON_VALUES[flag])] : example));
  }
  if (LOAD_FLAGS.some((flag) => args.includes(flag)))
    for (const flag of LOAD_FLAGS) if (!args.includes(flag)) args.push(flag, draws.pick(COMMON_VALUES[flag]));
  return { args, tables: drawTables(args, draws) };
}

/** Writes arguments so that they can be pasted into a shell. */
export const formatArgs = (args: readonly string[]): string =>
  args.map((word) => (/^[\w%+,./=:-]+$/.test(word) ? word : `'${word}'`)).join(" ");

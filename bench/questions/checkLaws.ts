// Holds one answer to the laws of the corpus that need no other.
import { parseDuration } from "../../src/input/units/duration.js";
import type { AnsweredSystem } from "../../test/corpus/answerSystem.js";
import { checkBillTotal } from "../../test/corpus/laws/billTotal.js";
import { checkDenyingWarnings } from "../../test/corpus/laws/denyingWarnings.js";
import { checkFaultTables } from "../../test/corpus/laws/faultTable.js";
import { checkEach } from "../../test/corpus/laws/law.js";
import { checkLossCurve } from "../../test/corpus/laws/lossCurve.js";
import { checkShortAnswer } from "../../test/corpus/laws/shortAnswer.js";
import { checkTickedFigures } from "../../test/corpus/laws/tickedFigures.js";
import { isClusterPlan, type Targets } from "../../test/corpus/questions.js";
import { formatArgs } from "./drawQuestion.js";
import type { LimitedRun } from "./runLimited.js";

const LAWS_OF_JSON = [checkDenyingWarnings, checkFaultTables, checkLossCurve];
/** For the plan of one cluster, these read the planner's own objects, which its JSON does not hold. */
const LAWS_OF_SCREEN_AND_BILL = [checkBillTotal, checkShortAnswer, checkTickedFigures];

function readTargets(args: readonly string[]): Targets {
  // The rows of a table have targets of their own.
  if (args.includes("applications.csv")) return {};
  const read = (flag: string) => (args.includes(flag) ? args[args.indexOf(flag) + 1] : undefined);
  const [rto, rpo, availability] = ["--rto", "--rpo", "--availability"].map(read);
  return {
    ...(rto && { rto: parseDuration(rto).value }),
    ...(rpo && { rpo: parseDuration(rpo).value }),
    ...(availability && { unavailability: 1 - Number.parseFloat(availability) / 100 }),
  };
}

/** Lists the violations in what a command printed with `--json`. */
export async function checkLaws(args: readonly string[], { stdout, status }: LimitedRun): Promise<string[]> {
  const command = formatArgs(args);
  const question = { subject: command, prices: "", targets: readTargets(args) };
  const answers: AnsweredSystem["answers"] = [{ question, command, result: JSON.parse(stdout), isMet: status === 0 }];
  const laws = isClusterPlan(question) ? LAWS_OF_JSON : [...LAWS_OF_JSON, ...LAWS_OF_SCREEN_AND_BILL];
  const violations = await checkEach(laws, (law) => law({ answers } as AnsweredSystem));
  return violations.map(({ problem }) => problem);
}

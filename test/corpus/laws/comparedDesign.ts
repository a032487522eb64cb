// `compare` and `run` give one design the same figures, the same total and the same verdicts.
import { findArchitecture } from "../../../src/architectures/registry.js";
import { flattenAndDropFalsy } from "../../../src/input/format/wordingHelpers.js";
import { sampleCases } from "../../sampling.js";
import { type Answer, runCommand } from "../answerSystem.js";
import { checkEach, type Law, type Violation } from "./law.js";

/** CI runs one design in this many. */
const STEP = 4;

/** Writes the `run` of one design of a comparison, which names only its architecture and the size of its work. */
function writeRun({ command, result }: Answer, { design, copies, neededNodes, suggested }): string {
  const { architecture, nodes, scenario } = result.results[design];
  const { sharesLoad, secondSite, defaultNodes } = findArchitecture(architecture)!;
  const files = command.match(/\S+\.yaml/g) ?? [];
  const shared = command.replace(/^compare| \S+\.yaml| --(arch|platform|nodes|services) \S+/g, "");
  if (!suggested && files.length > 0) return `run ${files[design]}${shared}`;
  if (command.includes("--platform")) return `run --platform ${scenario}${shared}`;
  const isOneStatefulService =
    result.unit.state === "stateful" && nodes <= defaultNodes && !shared.includes("--demand");
  return flattenAndDropFalsy(
    `run --arch ${architecture} --nodes ${nodes}${shared}`,
    (sharesLoad || secondSite) &&
      !isOneStatefulService &&
      `--need ${neededNodes / copies} --state ${result.unit.state}`,
  ).join(" ");
}

/** Each interval is a 95% one. Twice their widths keeps chance from failing one of some hundred comparisons. */
const agree = (a, b): boolean =>
  a.mean === null || b.mean === null
    ? a.low <= b.high && b.low <= a.high
    : Math.abs(a.mean - b.mean) <= a.high - a.low + (b.high - b.low) + 1e-6 * a.mean;

async function checkDesign(answer: Answer, purchase): Promise<Violation[]> {
  const command = writeRun(answer, purchase);
  const { result: run } = await runCommand(command);
  const compared = answer.result.results[purchase.design];
  // A run has these figures only if a target asks for them.
  const differs = (part: string, key: string) => run[part] && run[part][key] !== purchase.recovery[part][key];
  const listVerdicts = ({ assessment }) => assessment.targets.map(({ verdict }) => verdict);
  const contradicts = (verdict, i) => [verdict, listVerdicts(run)[i]].toSorted().join() === "met,missed";
  return flattenAndDropFalsy(
    compared.cost.infrastructure !== run.cost.infrastructure && "the cost",
    differs("serverFailure", "recoveryTime") && "the time for a failed server",
    differs("disasterRecovery", "recoveryTime") && "the time for a lost site",
    differs("disasterRecovery", "dataLoss") && "the data that a lost site takes",
    !agree(compared.perService.downtimePerYear, run.perService.downtimePerYear) && "the downtime",
    run.cost.total && !agree(compared.cost.total, run.cost.total) && "the total",
    listVerdicts(compared).some(contradicts) && "a verdict",
  ).map((figure) => ({ problem: `For ${purchase.name}, ${figure} differs.`, commands: [answer.command, command] }));
}

export const checkComparedDesigns: Law = ({ answers }) => {
  const cases = answers
    .filter(({ command }) => command.startsWith("compare"))
    .flatMap((answer) =>
      answer.result.purchases.filter(({ alternative }) => !alternative).map((purchase) => ({ answer, purchase })),
    );
  return checkEach(sampleCases(STEP, cases), ({ answer, purchase }) => checkDesign(answer, purchase));
};

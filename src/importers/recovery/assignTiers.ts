import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { type Message, say } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy, listSome } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import { columnChoice, IGNORED_ROLE } from "../tables/columnChoices.js";
import { nameAllTargets, nameTargets } from "../tables/targetColumns.js";
import { RuleTester, type TierCandidate } from "./ruleTests.js";
import { readStatedTiers } from "./statedTiers.js";
import type { TierTable } from "./tierTable.js";

type Rule = TierTable["rules"][number];

/** Whether a rule is the name of one VM or system. */
const isName = ({ conditions }: Rule): boolean =>
  conditions.every(({ column, pattern }) => column === undefined && !/[*?]/.test(pattern));

/** A tier without rules takes the VM or the system of its own name, and one such as "4h/15m" the VMs with those targets. */
const listImpliedRules = ({ tiers, rules }: TierTable): Rule[] =>
  tiers
    .filter(({ name }) => !rules.some(({ tier }) => tier === name))
    .map(({ name, row }) => ({
      tier: name,
      row,
      text: name,
      conditions: [{ column: undefined, pattern: name.toLowerCase(), isNegated: false }],
    }));

/** Lists the rules that a table states or implies. */
export const listAllRules = (table: TierTable): Rule[] => [...table.rules, ...listImpliedRules(table)];

const MAX_NAMED = 3;

/**
 * Finds the tier of each VM: the one in its own column, or else that of the first rule that matches.
 * @param noun what is assigned, such as "VM".
 * @throws UnparsableFileError if a VM names an unknown tier, or a rule an unknown column.
 */
export function assignTiers(
  vms: readonly TierCandidate[],
  table: TierTable,
  noun: string,
): { readonly assigned: (string | undefined)[]; readonly warnings: Message[] } {
  const tester = new RuleTester(vms, table.file, noun);
  const implied = listImpliedRules(table);
  const last = table.rules.findIndex(({ text }) => text === "*");
  const rules = table.rules.toSpliced(last < 0 ? table.rules.length : last, 0, ...implied);
  const names = new Set(table.tiers.map(({ name }) => name));
  const nameByTargets = (vm: TierCandidate): string =>
    names.has(nameAllTargets(vm)) ? nameAllTargets(vm) : nameTargets(vm);
  const tests = rules.map((rule) => {
    const test = tester.createTest(rule);
    return implied.includes(rule) ? (vm: TierCandidate) => test(vm) || nameByTargets(vm) === rule.tier : test;
  });
  const { stated, warnings } = readStatedTiers(vms, table, tester);
  const matched = vms.map((vm, i) => (stated[i]!.tier ? undefined : rules[tests.findIndex((test) => test(vm))]));
  // A table with a row for each system need not know the tiers that the VMs name.
  const isPerSystem = rules.every(isName) && matched.some(Boolean) && !stated.some(({ tier }) => tier);
  const strays = isPerSystem
    ? []
    : stated.flatMap(({ unknown }, i) => (unknown ? { ...unknown, name: vms[i]!.name } : []));
  if (strays[0]) {
    const { row, name, header, text } = strays[0];
    const more = strays[1] ? `, and ${strays.length - 1} more rows have unknown tiers too` : "";
    const fix = table.rules[0]
      ? say`, add that tier, or use ${columnChoice(IGNORED_ROLE, header)}`
      : ", or add that tier";
    throw new UnparsableFileError(
      { file: row.table.file },
      say`row ${row.line}: ${quoteValueForMessage(name)} is in the tier ${quoteValueForMessage(text)}, which ${table.file} does not have${more}; correct it${fix}`,
      findClosestMatch(
        text,
        table.tiers.map((tier) => tier.name),
      ),
    );
  }
  const assigned = stated.map(({ tier }, i) => tier ?? matched[i]?.tier);
  const used = new Set(matched);
  const filled = new Set(assigned);
  const areAllStated = stated.every(({ tier }) => tier);

  const findProblem = (rule: Rule, i: number): string | false => {
    if (implied.includes(rule)) return !filled.has(rule.tier) && `no ${noun} is in the tier ${rule.tier}`;
    const quoted = quoteValueForMessage(rule.text);
    const folder = rule.conditions.find(({ pattern, isNegated }) => /.[\\/]\*$/.test(pattern) && !isNegated);
    if (folder) {
      const conditions = rule.conditions.map((one) =>
        one === folder ? { ...one, pattern: one.pattern.slice(0, -2) } : one,
      );
      const isInFolder = tester.createTest({ ...rule, conditions });
      const isLater = (other: Rule | undefined) => !other || (rules.indexOf(other) > i && other.text.includes("*"));
      const missed = vms.find(
        (vm, j) => !stated[j]!.tier && assigned[j] !== rule.tier && isInFolder(vm) && isLater(matched[j]),
      );
      if (missed)
        return `${quoted} does not match ${quoteValueForMessage(missed.name)}, which is directly in that folder. To include it, add the rule ${quoteValueForMessage(rule.text.replace(/[\\/]\*(?=["'\s&]|$)/, ""))}`;
    }
    if (used.has(rule)) return false;
    const taken = vms.findIndex(tests[i]!);
    if (taken < 0)
      // Beside a full column of tiers, the names of systems only describe a tier.
      return (
        !(areAllStated && isName(rule) && filled.has(rule.tier)) &&
        `${quoted} matches no ${noun}${/[*?<>]/.test(rule.text) ? "" : ". To match a part of a name, add *"}`
      );
    // A rule for the rest may well have nothing left.
    if (assigned[taken] === rule.tier || (rule.text === "*" && filled.has(rule.tier))) return false;
    return `${quoted} matches only ${noun}s that are already in a tier, such as ${quoteValueForMessage(vms[taken]!.name)} in ${assigned[taken]}. The first rule that matches decides`;
  };

  const problems = rules.map((rule, i) => ({ rule, problem: findProblem(rule, i) })).filter(({ problem }) => problem);
  const further = problems.slice(MAX_NAMED).map(({ rule }) => quoteValueForMessage(rule.text));
  return {
    assigned,
    warnings: flattenAndDropFalsy(
      warnings,
      unique(tester.warnings),
      problems.slice(0, MAX_NAMED).map(({ rule, problem }) => `${rule.row}: ${problem}.`),
      further[0] && `Check ${listSome(further, 4 * MAX_NAMED)} likewise.`,
    ),
  };
}

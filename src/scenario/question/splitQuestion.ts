import { InputError } from "../../input/diagnostics/inputError.js";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { foldCaseAndSeparators as fold } from "../../input/document/foldCaseAndSeparators.js";
import { type ParsedYaml, parseYaml } from "../../input/yaml/parseYaml.js";
import { keepDistinct, listEntries, unique } from "../../kernel/collections.js";
import { convertFlagNotation } from "../expandFlagNotations.js";
import { parseScenarioYaml } from "../parseYamlWithinLimits.js";
import { findPathInNeeds, findPathOutsideNeeds, isOfOneJob, isWithin, namesSubject } from "./flagsOfKeys.js";
import { chooseSubject, findKeyUses, type KeyUse, type Request, type Subject } from "./keyUses.js";
import { checkQuestionKeys, findUnknownKeys, listStatedKeys, type StatedKey } from "./statedKeys.js";
import { listUnjudgedTargets, type UnjudgedTarget } from "./unjudgedTargets.js";

/** A scenario, divided for one job. */
export interface SplitQuestion {
  readonly subject: Subject;
  /** The keys that the job parses itself, each in its original line and column. */
  readonly text: string;
  /** The designs that it takes from `run` or `compare.designs`, each as a scenario. `text` is then the first. */
  readonly sections: readonly string[];
  /** All keys of the scenario. */
  readonly keys: readonly StatedKey[];
  /** Those that are in `text`. */
  readonly read: readonly StatedKey[];
  /** Those that the job takes as flags. */
  readonly flagged: readonly StatedKey[];
  /** The keys and blocks that it does not use. */
  readonly unused: readonly string[];
  /** For `capacity`, the targets among them. */
  readonly unjudgedTargets: readonly UnjudgedTarget[];
  /** The keys in whose place a flag asks another question. */
  readonly replaced: readonly StatedKey[];
  /** Moves a problem to the place of a key. */
  locate(key: StatedKey, problem: Pick<Problem, "message" | "suggestion">): Problem;
}

/**
 * Divides a scenario into what a job parses, what it takes as flags, and what is for other jobs.
 * @throws InputError if a key that the job does not parse is unknown. The parser reports all other problems.
 */
export function splitQuestion(text: string, file: string, request: Request): SplitQuestion {
  const yaml = parseScenarioYaml(text, file);
  const stated = yaml.data === undefined ? [] : listStatedKeys(yaml);
  const subject = chooseSubject(stated, request);
  const findUse = findKeyUses(stated, request);
  const hasDisaster =
    !request.keepsTargets && stated.some(({ path }) => /^(needs\.(survive|today)|tables\.tiers)\b/.test(path));
  const leavesDisasters = request.job === "capacity" && hasDisaster && subject !== "design" && subject !== "stack";
  const keys = stated.flatMap((key) =>
    leavesDisasters ? splitOffDisasters(key, findUse(key)) : [{ key, use: findUse(key) }],
  );
  const select = (...uses: KeyUse[]) => keys.filter(({ use }) => uses.includes(use)).map(({ key }) => key);
  const read = select("read");
  const removed = select("flag", "unused", "replaced");
  const sections = listSections(request.job === "check" ? stated : read, yaml);
  const isRemoved = ({ source }: StatedKey): boolean => removed.some((key) => key.source === source);
  // The parser would not see these in a key that is removed.
  const problems =
    removed.length + sections.length > 0
      ? [...yaml.problems, ...checkQuestionKeys(stated, yaml), ...findUnknownKeys(stated.filter(isRemoved), yaml)]
      : [];
  if (problems.length > 0) throw new InputError(problems);
  const flagged = dropOverruled(select("flag"), read, request);
  const isPlanning = request.job === "plan" || request.job === "capacity";
  const isOpen = isPlanning
    ? subject === "service" || subject === "applications"
    : request.job === "check" && removed.length > 0;
  const lacksNeeds = isOpen && !read.some(({ path }) => /^(needs|gpus|architecture|platform|stack|drill)\b/.test(path));
  const sources = removed.map(({ source }) => source);
  const isChanged = yaml.data !== undefined && (removed.length > 0 || (lacksNeeds && !Array.isArray(yaml.data)));
  const split: SplitQuestion = {
    subject,
    text: isChanged ? yaml.omit(sources, lacksNeeds ? ["needs: {}"] : []) : text,
    sections,
    keys: stated,
    read,
    flagged,
    unused: nameBlocks(
      removed.filter((key) => !flagged.includes(key) && !SILENT_KEYS.test(key.path)),
      stated.filter(({ path }) => !namesSubject(path)),
    ),
    unjudgedTargets: request.job === "capacity" ? listUnjudgedTargets(select("unused")) : [],
    replaced: select("replaced"),
    locate: ({ source }, { message, suggestion }) => yaml.locate({ path: source, message, suggestion }),
  };
  if (subject !== "sections") return split;
  return request.job === "compare" ? { ...split, text: sections[0]! } : enterSection(split, file, request);
}

/** Returns the text of each design under these keys. */
const listSections = (keys: readonly StatedKey[], yaml: ParsedYaml): string[] =>
  keys.flatMap(({ path, source, yaml: value }) => {
    if (path !== "run" && path !== "compare.designs") return [];
    const { data } = parseYaml(value, "");
    return Array.isArray(data) ? data.map((_, i) => yaml.isolate([...source, i])) : yaml.isolate(source);
  });

/** Divides the design under `run`. It takes the targets and prices of the file that it does not state itself. */
function enterSection(outer: SplitQuestion, file: string, request: Request): SplitQuestion {
  const inner = splitQuestion(outer.sections[0]!, file, request);
  const toField = ({ path }: StatedKey): string => findPathOutsideNeeds(path) ?? path;
  const isRestated = (key: StatedKey): boolean => inner.keys.some((own) => toField(own) === toField(key));
  return {
    ...outer,
    text: inner.text,
    read: inner.read,
    flagged: [...outer.flagged.filter((key) => !isRestated(key)), ...inner.flagged],
    unused: [...outer.unused, ...inner.unused.map((path) => `run.${path}`)],
    locate: (key, problem) => (inner.flagged.includes(key) ? inner : outer).locate(key, problem),
  };
}

/** The keys that change no answer. */
const SILENT_KEYS = /^(\$schema|title|description|x-.*|needs|\w+\.subject)$/;

const DISASTER_CLASS = /^(site|region|corruption|ransomware)$/i;

/** Separates the targets for a disaster from an RTO or RPO that has one for each class of failure. */
function splitOffDisasters(key: StatedKey, use: KeyUse): { key: StatedKey; use: KeyUse }[] {
  const isTarget = /\bobjectives\.(rto|rpo)$/.test(key.path) && (use === "read" || use === "flag");
  const targets = isTarget ? listEntries(convertFlagNotation(key.path, parseYaml(key.yaml, "").data)) : [];
  const kept = targets.filter(([name]) => !DISASTER_CLASS.test(name));
  if (kept.length === targets.length) return [{ key, use }];
  const yaml = JSON.stringify(Object.fromEntries(kept));
  return [
    ...(kept.length > 0 ? [{ key: { ...key, yaml, values: [yaml] }, use: "flag" as const }] : []),
    ...targets
      .filter((target) => !kept.includes(target))
      .map(([name]) => ({ key: { ...key, path: `${key.path}.${name}` }, use: "unused" as const })),
  ];
}

/** Of several keys that say the same, keeps the one that is nearest to the job. */
function dropOverruled(flagged: readonly StatedKey[], read: readonly StatedKey[], { job }: Request): StatedKey[] {
  const prefersNeeds = job === "plan" || job === "capacity";
  const rank = ({ path, isOfQuestion }: StatedKey): number =>
    isOfOneJob(path) ? -1 : isOfQuestion ? 0 : isWithin(path, "needs") === prefersNeeds ? 1 : 2;
  const isRead = ({ path }: StatedKey): boolean => {
    const twin = prefersNeeds ? findPathInNeeds(path) : findPathOutsideNeeds(path);
    return read.some((other) => other.path === twin);
  };
  const ranked = flagged.filter((key) => !isRead(key)).toSorted((a, b) => rank(b) - rank(a));
  const kept = keepDistinct(ranked, ({ flag, path }) => flag ?? fold(findPathOutsideNeeds(path) ?? path));
  return flagged.filter((key) => kept.includes(key));
}

/** Names some keys by the outermost blocks that hold no other key. */
function nameBlocks(keys: readonly StatedKey[], all: readonly StatedKey[]): string[] {
  const others = all.filter((key) => !keys.includes(key));
  return unique(
    keys.map(({ path }) => {
      const blocks = path.split(/(?<!\\)\./).map((_, i, parts) => parts.slice(0, i + 1).join("."));
      const block = blocks.find((one) => one !== "needs" && others.every((other) => !isWithin(other.path, one)));
      return (block ?? path).replace(/\.0\b/, "").replaceAll("\\", "");
    }),
  );
}

// Lets a key of a scenario take the notation of its flag.

import { catchInputProblems } from "../input/diagnostics/inputError.js";
import { foldCaseAndSeparators as fold } from "../input/document/foldCaseAndSeparators.js";
import { parseYaml } from "../input/yaml/parseYaml.js";
import { listEntries } from "../kernel/collections.js";
import { withField } from "./commandLineOverrides.js";
import {
  candidateIdToYaml,
  exchangeRateToYaml,
  flagValueToYaml,
  heartbeatToYaml,
  listToYaml,
  partitionsToYaml,
  stallsToYaml,
  toYamlBlock,
} from "./overrides/flagNotation.js";

interface Notation {
  readonly paths: readonly string[];
  /** Matches only texts that the schema would reject. */
  readonly pattern: RegExp;
  readonly toYaml: (text: string) => string;
}

const NOTATIONS: readonly Notation[] = [
  {
    paths: ["objectives.rto", "objectives.rpo", "objectives.compliance"].flatMap((path) => [path, `needs.${path}`]),
    pattern: /\w\s*=/,
    toYaml: (text) => flagValueToYaml("objectives.", text),
  },
  { paths: ["needs.today"], pattern: /\S/, toYaml: candidateIdToYaml },
  { paths: ["fencing"], pattern: /=/, toYaml: toYamlBlock },
  { paths: ["stalls"], pattern: /\d.*[=/, ]|=/, toYaml: stallsToYaml },
  { paths: ["network.partitions"], pattern: /\d|^none$/, toYaml: partitionsToYaml },
  {
    paths: ["detection.heartbeat"],
    pattern: /\d/,
    toYaml: (text) => heartbeatToYaml(text).replace(/^\{heartbeat: (.*)\}$/, "$1"),
  },
  { paths: ["prices.exchange"], pattern: /=/, toYaml: exchangeRateToYaml },
  {
    paths: [
      ...["needs.prices", "needs.sites.distances", "needs.safeguards.waive"],
      ...["repairContracts", "architectures", "platforms", "keep"].map((key) => `needs.constraints.${key}`),
    ],
    pattern: /[a-z\d]\s*,\s*(?!\d{3}\D)|[a-z]\s*,/i,
    toYaml: listToYaml,
  },
];

/** Converts the value of a key if it has the notation of the key's flag. Returns any other value unchanged. */
export function convertFlagNotation(path: string, value: unknown): unknown {
  if (typeof value !== "string") return value;
  const notation = NOTATIONS.find(({ paths, pattern }) => paths.includes(path) && pattern.test(value));
  const converted = notation && catchInputProblems(() => ({ yaml: notation.toYaml(value) }));
  return converted && "yaml" in converted ? (parseYaml(converted.yaml, "").data ?? value) : value;
}

const PATHS = NOTATIONS.flatMap(({ paths }) => paths).map((path) => [path, path.split(".")] as const);

/** Finds the value of a key in any spelling. */
const findValue = (block: unknown, key: string): unknown =>
  Object(block)[key] ?? listEntries(block).find(([name]) => name.length >= key.length && fold(name) === fold(key))?.[1];

/** Converts all such values in a document that need not be normalized. */
export const expandFlagNotations = (document: unknown): unknown =>
  PATHS.reduce((data, [path, keys]) => {
    const value = keys.reduce(findValue, data);
    const converted = convertFlagNotation(path, value);
    return converted === value ? data : withField(data, keys, converted);
  }, document);

// A change may edit hasim.yaml, which says how it is judged. So it is also judged by the hasim.yaml of its base.

import { isObject, listEntries, unique } from "../../kernel/collections.js";
import type { ConfigReviewFinding, RevisionComparison } from "../../results/configImportAndReviewSchemas.js";
import type { ImportedRepository } from "../repository/importRepository.js";
import type { RepositorySettings } from "../settings/parseSettings.js";

const listValues = (value: unknown, path = ""): [key: string, text: string][] =>
  isObject(value) && !Array.isArray(value)
    ? listEntries(value).flatMap(([key, inner]) => listValues(inner, path ? `${path}.${key}` : key))
    : [[path, Array.isArray(value) ? JSON.stringify(value).replaceAll('"', "") : String(value)]];

const isStatement = ([key, text]: readonly [string, string]): boolean =>
  !key.endsWith(".optional") || text !== "unknown";

/** Lists the keys of hasim.yaml that differ. The values of variables are not given, because they may be passwords. */
export function listSettingsChanges(...versions: [ImportedRepository, ImportedRepository]) {
  const [old, now] = versions.map(
    ({ repository }) => new Map(listValues(repository.settings?.getNotation([]) ?? {}).filter(isStatement)),
  );
  return unique([...old!.keys(), ...now!.keys()]).flatMap((key) => {
    const before = old!.get(key);
    const after = now!.get(key);
    const show = (text: string | undefined) => (text === undefined ? null : key.startsWith("variables.") ? "…" : text);
    return before === after ? [] : { key, before: show(before), after: show(after) };
  });
}

/** Returns the base's settings for the files of a change. The variables are the change's, as they belong to its files. */
export const withVariablesOf = (base?: RepositorySettings, own?: RepositorySettings): RepositorySettings | undefined =>
  !own
    ? base
    : {
        ...(base ?? { ...own, scenarioFields: [], nodes: {}, getNotation: () => undefined }),
        variables: own.variables,
        values: { ...base?.values, variables: own.values.variables },
      };

/** Takes from the change's own hasim.yaml what it says about new services, and about those that no file describes. */
export function withNewServices(
  strict: ImportedRepository,
  own: ImportedRepository,
  base: ImportedRepository,
): ImportedRepository {
  const known = new Set(base.services.map(({ name }) => name));
  const described = new Map(own.services.map((service) => [service.name, service]));
  return {
    ...strict,
    services: [
      ...strict.services.map((one) =>
        known.has(one.name) ? one : { ...(described.get(one.name) ?? one), statedNeed: one.statedNeed },
      ),
      ...strict.unmodeled.flatMap(({ name, dependsOn, statedNeed }) =>
        described.has(name) ? { ...described.get(name)!, dependsOn, statedNeed } : [],
      ),
    ],
    unmodeled: strict.unmodeled.filter(({ name }) => !described.has(name)),
  };
}

/** Combines two comparisons of one change. What either finds worse counts, and only what both find better. */
export function keepWorse(own: RevisionComparison, strict: RevisionComparison): RevisionComparison {
  const getIncrease = ({ downtimePerYear: { before, after }, downtimeRange: range }: RevisionComparison): number =>
    after === null
      ? Number.POSITIVE_INFINITY
      : Math.max(after - (before ?? 0), (range?.after?.high ?? after) - (range?.before?.high ?? before ?? 0));
  const isIn = (others: readonly ConfigReviewFinding[], { code, service, severity, file }: ConfigReviewFinding) =>
    others.some(
      (one) => one.code === code && one.severity === severity && (one.service || one.file) === (service || file),
    );
  const targets = [...strict.newlyMissedTargets, ...own.newlyMissedTargets];
  const isFirst = ({ objective, service, target }: (typeof targets)[number], i: number): boolean =>
    i === targets.findIndex((one) => one.objective === objective && one.service === service && one.target === target);
  const usesBaseSettings = getIncrease(strict) > getIncrease(own) + 0.5 || strict.unreadable.after.length > 0;
  return {
    ...(usesBaseSettings ? strict : own),
    usesBaseSettings,
    lostServices: unique([...own.lostServices!, ...strict.lostServices!]),
    newFindings: [...strict.newFindings.filter((one) => !isIn(own.newFindings, one)), ...own.newFindings],
    resolvedFindings: own.resolvedFindings.filter((one) => isIn(strict.resolvedFindings, one)),
    newlyMissedTargets: targets.filter(isFirst),
    newlyMetTargets: strict.newlyMetTargets.length > 0 ? own.newlyMetTargets : [],
  };
}

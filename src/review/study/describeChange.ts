import type { SourceLocation } from "../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, joinWithAnd } from "../../input/format/wordingHelpers.js";
import { unique } from "../../kernel/collections.js";
import type { ImportedDependency, ImportedPool, ImportedService } from "../model/importedService.js";
import { explainNeverWorks } from "../scenario/fatalFindings.js";
import { isImportedWorkload } from "../scenario/pooledServices.js";
import {
  getStackFields,
  importedValueToScenarioNotation,
  listImportedServiceFields,
  summarizeImportedService,
} from "../scenario/toScenario.js";

/** How a service or a pool differs from its earlier version, and the line that makes it so. */
export interface ChangeDescription {
  readonly text: string;
  readonly at: SourceLocation;
  /** Set if `at` is a line of the older version. */
  readonly isRemoval?: boolean;
}

type Described = Pick<ImportedService, "fields" | "domains">;

/** Formats a value of a scenario as words: `{cores: 2, memory: "4GB"}` becomes "2 cores and 4GB". */
function formatValue(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  if ("cores" in value && "memory" in value)
    return `${value.cores} ${value.cores === 1 ? "core" : "cores"} and ${value.memory}`;
  const parts = Array.isArray(value) ? value : Object.entries(value).flat();
  return parts.map(formatValue).join(" ") || "default";
}

const listValues = (item: Described): Map<string, string> =>
  new Map(
    listImportedServiceFields(item).map(([path, value]) => [path, formatValue(importedValueToScenarioNotation(value))]),
  );

const describeValues = (item: Described): string => JSON.stringify([[...listValues(item)].sort(), item.domains ?? []]);

/** The values that decide redundancy. If several values change, the line of one of these is the cause. */
const REDUNDANCY_PATHS = ["managed", "replicas", "nodes", "pods.count", "hosts"];

/** Lists the values that differ, with the setting's name and its line if a file sets it. */
function listChangedFields(before: Described, after: Described) {
  const old = listValues(before);
  const now = listValues(after);
  return unique([...REDUNDANCY_PATHS, ...now.keys(), ...old.keys()])
    .filter((path) => old.get(path) !== now.get(path))
    .map((path) => {
      const { at, origin = "" } = after.fields[path] ?? {};
      const setting = /^[\w.-]+$/.test(origin) ? origin : undefined;
      return {
        path,
        at,
        oldAt: before.fields[path]?.at,
        setting,
        text: `${old.get(path) ?? "default"} → ${now.get(path) ?? "default"}`,
      };
    });
}

const describeEdge = ({ name, fallbacks = [], isSoft }: ImportedDependency): string =>
  joinWithAnd([name, ...fallbacks], "or") + (isSoft ? " (optional)" : "");

/** Returns a text that is equal for two services if their models are, apart from their names and dependencies. */
export const describeModel = (service: ImportedService): string =>
  service.design + describeValues(getEffectiveValues(service));

/** Describes how a pool differs from its earlier version, or returns undefined if its model is the same. */
export function describePoolChange(before: ImportedPool, after: ImportedPool): ChangeDescription | undefined {
  if (describeValues(before) === describeValues(after)) return undefined;
  const fields = listChangedFields(before, after);
  const oldSize = before.replaces?.size;
  const size = after.replaces?.size;
  const known = flattenAndDropFalsy(
    before.summary !== after.summary && `${before.summary} → ${after.summary}`,
    oldSize && size && oldSize !== size && `${oldSize} → ${size}`,
  );
  return { text: known.join(", ") || listFieldChanges(fields), at: fields.find(({ at }) => at)?.at ?? after.at };
}

/** Names the changed settings or, if no file sets one, the changed values of the model. */
function listFieldChanges(fields: ReturnType<typeof listChangedFields>): string {
  const settings = unique(fields.flatMap(({ setting, at, text }) => (setting && at ? `${setting} ${text}` : [])));
  const texts = settings.length > 0 ? settings : fields.map(({ path, text }) => `${path} ${text}`);
  return texts.slice(0, 3).join(", ") || "placed differently";
}

/** Describes how a service differs from its earlier version, or returns undefined if its model is the same. */
export function describeServiceChange(before: ImportedService, after: ImportedService): ChangeDescription | undefined {
  if (after.stub?.isUnmodeled && !before.stub?.isUnmodeled)
    return { text: "still needed, but no longer modeled", at: after.at };
  const fatal = explainNeverWorks(before) === undefined && after.findings?.find(({ isFatal }) => isFatal);
  if (fatal) return { text: "now down", at: fatal.at };
  const listMissing = (from: ImportedService, other: ImportedService): ImportedDependency[] =>
    (from.dependsOn ?? []).filter(
      (edge) => !other.dependsOn?.some((known) => describeEdge(known) === describeEdge(edge)),
    );
  const gained = listMissing(after, before);
  const lost = listMissing(before, after);
  // What follows from a change of the pool is that change's effect.
  const pool = before.pool?.name === after.pool?.name ? after.pool : before.pool;
  const old = getEffectiveValues({ ...before, pool });
  const now = getEffectiveValues(after);
  const fields = listChangedFields(old, now);
  const isSameModel = before.design === after.design && describeValues(old) === describeValues(now);
  if (isSameModel && gained.length + lost.length === 0) return undefined;
  const oldSummary = summarizeImportedService(before);
  const summary = summarizeImportedService(after);
  // A summary gives counts and redundancy, but no instance type.
  const resized = fields.filter(({ path, setting, at }) => /(^|\.)size$/.test(path) && setting && at);
  const hasMoved =
    oldSummary === summary &&
    (before.pool?.name !== after.pool?.name || isImportedWorkload(before) !== isImportedWorkload(after));
  const own = hasMoved
    ? describePlacement(after)
    : oldSummary === summary
      ? listFieldChanges(fields)
      : flattenAndDropFalsy(describeTextChange(oldSummary, summary), resized.length > 0 && listFieldChanges(resized));
  const text = flattenAndDropFalsy(
    !isSameModel && own,
    gained.length > 0 && `now depends on ${joinWithAnd(gained.map(describeEdge))}`,
    lost.length > 0 && `no longer depends on ${joinWithAnd(lost.map(describeEdge))}`,
  ).join("; ");
  if (hasMoved) return { text, at: after.at };
  // A stack has no key for the count of a store with one pod.
  const count = getCount(before)?.value === getCount(after)?.value ? undefined : getCount(after);
  const located = fields.find((field) => field.at);
  const at = (REDUNDANCY_PATHS.includes(located?.path ?? "") ? undefined : count?.at) ?? located?.at ?? gained[0]?.at;
  const removedAt = fields.find(({ oldAt }) => oldAt)?.oldAt ?? lost[0]?.at;
  return !at && removedAt ? { text, at: removedAt, isRemoval: true } : { text, at: at ?? after.at };
}

function describePlacement(service: ImportedService): string {
  if (isImportedWorkload(service)) return `now runs on ${service.pool!.summary}`;
  const zones = (service.domains ?? []).filter(({ kind }) => kind === "zone").map(({ name }) => name);
  return `now runs on nodes of its own${zones.length > 0 ? ` in ${joinWithAnd(zones)}` : ""}`;
}

const getCount = ({ fields }: ImportedService) => fields["pods.count"] ?? fields.nodes;

/** Returns the values that enter the system's model, without those that follow from the service's pool. */
const getEffectiveValues = (service: ImportedService): Described => ({
  fields: getStackFields(service),
  domains: service.pool ? undefined : service.domains,
});

/** Shortens "Kubernetes Deployment with 3 pods" and "Kubernetes Deployment with 1 pod" to "3 pods → 1 pod". */
function describeTextChange(before: string, after: string): string {
  const old = before.split(PHRASE_START);
  const now = after.split(PHRASE_START);
  const common = old.findIndex((phrase, i) => phrase !== now[i]);
  const start = common > 0 && common < now.length && old[0]!.includes(" ") ? common : 0;
  return [old, now]
    .map((phrases) =>
      phrases
        .slice(start)
        .join("")
        .replace(/^(,| with| in| on) /, ""),
    )
    .join(" → ");
}

const PHRASE_START = /(?=, | (?:with|in|on) )/;

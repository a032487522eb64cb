import type { ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { zodIssuesToFindings } from "../../input/diagnostics/zodIssues.js";
import { groupBy, omitUndefined } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { parseScenario, type ScenarioParseResult } from "../../scenario/parseScenario.js";
import {
  isMapping,
  readBlock,
  type ScenarioFields,
  type ServiceFields,
  toScenarioFields,
} from "../../scenario/scenarioFields.js";
import {
  type RawServiceStack,
  type RawStackService,
  stackSectionSchema,
  stackServiceSchema,
} from "../../scenario/stack/stackSchema.js";
import { createScenarioVocabulary } from "../../scenario/vocabulary.js";
import { buildStackClusterDesigns } from "../../study/stack/buildStackClusterDesigns.js";
import type { ServiceStackWithDesigns } from "../../study/stack/clusterDesignsAndDomains.js";
import { applyStackPatches, changesDependencies, getServiceFields } from "./applyStackPatches.js";
import { listEditedServices } from "./changeConflicts.js";
import type { FieldsByName, StackChange, UpgradeFields } from "./stackChange.js";
import type { ParsedStackPlanRequest } from "./stackPlanRequest.js";

type ParsedScenario = Extract<ScenarioParseResult, { scenario: unknown }>;

/**
 * Builds today's stack with any set of changes applied. A plan needs thousands of variations, so every part that they
 * have in common is parsed, checked and built once.
 */
export class StackVariations {
  private readonly scenarios = new Map<string, ScenarioParseResult>();
  private readonly services = new Map<string, RawStackService>();
  private readonly frames = new Map<string, RawServiceStack>();
  private readonly errors = new Map<string, readonly ValidationFinding[]>();
  /** Today's document without the parts that do not describe the stack. */
  private readonly base: ScenarioFields;
  /** An upgrade to a managed service puts the whole stack in a cloud region, whether or not it is bought. */
  private readonly upgrades: readonly UpgradeFields[];

  constructor(private readonly request: ParsedStackPlanRequest) {
    const { expect: _, needs, ...document } = request.document;
    const {
      dataLossCost = document.dataLossCost,
      dataValue = document.dataValue,
      upgrades,
      survive,
      data,
    } = readBlock(needs);
    const safeguards = document.safeguards ? needs?.safeguards : undefined;
    this.base = omitUndefined<ScenarioFields>({
      ...document,
      dataLossCost,
      dataValue,
      needs: (survive ?? data ?? safeguards) && omitUndefined({ survive, data, safeguards }),
    });
    this.upgrades = upgrades ?? [];
  }

  /** Returns the stack with these changes, or null if they do not give a valid one. */
  build(changes: readonly StackChange[]): ServiceStackWithDesigns | null {
    if (listInteractingSubsets(changes).some((subset) => this.check(subset).length > 0)) return null;
    const parsed = this.parseTopLevel(changes);
    if ("problems" in parsed) return null;
    const scenario = parsed.withStack(this.parseStack(this.apply(changes)));
    const query = buildStackClusterDesigns(scenario, scenario.stack!, this.request.survived);
    return "validationErrors" in query ? null : query;
  }

  /** Finds the errors of the stack with these changes. Their paths refer to the changed document. */
  check(changes: readonly StackChange[]): readonly ValidationFinding[] {
    return getOrCompute(this.errors, toKey(changes), () => {
      const document = this.apply(changes);
      const checked = changes.every(isLocalChange(document)) ? keepOnly(document, changes) : document;
      const shape = stackSectionSchema.safeParse(checked.stack, { reportInput: true });
      if (!shape.success) return zodIssuesToFindings(shape.error.issues, ["stack"], createScenarioVocabulary(checked));
      const parsed = this.parseTopLevel([]) as ParsedScenario;
      const errors = parsed.checkStack(shape.data).filter((finding) => !isUnusedSite(finding));
      if (errors.length > 0) return errors;
      const scenario = parsed.withStack(shape.data);
      const query = buildStackClusterDesigns(scenario, scenario.stack!);
      return ("validationErrors" in query ? query.validationErrors : []).map(({ path, service, ...error }) => ({
        ...error,
        path: ["stack", "services", service!, ...path.split(".")],
      }));
    });
  }

  /** Returns the scenario with these changes, as a document that `run` accepts. */
  toDocument(changes: readonly StackChange[]): ScenarioFields {
    const parsed = this.parseTopLevel([]) as ParsedScenario;
    for (let document = this.apply(changes); ; ) {
      const unused = parsed.checkStack(this.parseStack(document)).find(isUnusedSite);
      if (!unused) return this.keepCloudHosting(document);
      document = toScenarioFields(withoutListItem(document, unused.path.slice(0, -1)));
    }
  }

  /** Keeps the upgrades to managed services in a document that has none, so that `run` places it as the plan did. */
  private keepCloudHosting(document: ScenarioFields): ScenarioFields {
    const hasManaged = (services: FieldsByName = {}) => Object.values(services).some((service) => "managed" in service);
    const services = getServiceFields(document);
    const upgrades = this.upgrades.filter(
      ({ add, replace }) =>
        (hasManaged(add) || hasManaged(replace)) && Object.keys(add ?? {}).every((name) => !(name in services)),
    );
    return hasManaged(services) || upgrades.length === 0 ? document : withUpgrades(document, upgrades);
  }

  private apply(changes: readonly StackChange[]): ScenarioFields {
    return applyStackPatches(
      this.base,
      changes.map(({ patch }) => patch),
    );
  }

  /** Parses today's scenario with the changes to its top level. */
  private parseTopLevel(changes: readonly StackChange[]): ScenarioParseResult {
    const outer = changes.filter(({ patch }) => patch.scenario);
    const { fileName, catalog } = this.request.request;
    return getOrCompute(this.scenarios, toKey(outer), () => {
      const document = applyStackPatches(
        this.base,
        outer.map(({ patch: { scenario } }) => ({ scenario })),
      );
      return parseScenario(JSON.stringify(withUpgrades(document, this.upgrades)), fileName, catalog);
    });
  }

  private parseStack(document: ScenarioFields): RawServiceStack {
    const frame = { ...document.stack, services: {} };
    const services = Object.entries(getServiceFields(document)).map(([name, fields]) => [
      name,
      getOrCompute(this.services, JSON.stringify(fields), () => stackServiceSchema.parse(fields)),
    ]);
    return {
      ...getOrCompute(this.frames, JSON.stringify(frame), () => stackSectionSchema.parse(frame)),
      services: Object.fromEntries(services),
    };
  }
}

/** Returns a text that identifies a set of changes. */
export const toKey = (changes: readonly StackChange[]): string =>
  changes
    .map(({ id }) => id)
    .sort()
    .join("\n");

/**
 * Lists the subsets of changes that could be invalid together although each is valid alone: those that edit one
 * service, those that alter dependencies, and those that compete for the capacity of pools.
 */
function listInteractingSubsets(changes: readonly StackChange[]): (readonly StackChange[])[] {
  const edits = changes.flatMap((change) => listEditedServices(change.patch).map((name) => ({ name, change })));
  const perService = [...groupBy(edits, ({ name }) => name).values()].map((same) => same.map(({ change }) => change));
  const usesPools = ({ patch: { pools, add = {}, replace = {}, change = {} } }: StackChange) =>
    pools !== undefined ||
    [add, replace, change].flatMap(Object.values).some((fields) => POOL_KEYS.some((key) => key in fields));
  return [...perService, changes.filter(({ patch }) => changesDependencies(patch)), changes.filter(usesPools)].filter(
    (subset) => subset.length > 1,
  );
}

/** The keys of a service that decide how much of a pool it takes. */
const POOL_KEYS = ["pool", "replicas", "cores", "memory"] satisfies (keyof ServiceFields)[];

/** Whether a change can be checked on the services that it edits, without the others. */
const isLocalChange =
  (document: ScenarioFields) =>
  ({ patch }: StackChange): boolean =>
    !changesDependencies(patch) &&
    !patch.pools &&
    !patch.scenario &&
    document.stack?.pools === undefined &&
    listEditedServices(patch).length > 0;

/** Reduces a stack to the services that the changes edit. */
function keepOnly(document: ScenarioFields, changes: readonly StackChange[]): ScenarioFields {
  const all = getServiceFields(document);
  const services = changes
    .flatMap(({ patch }) => listEditedServices(patch))
    .map((name) => {
      const { dependsOn, recoveryTime, ...own } = all[name]!;
      return [name, own] as const;
    });
  // A service that only combines its dependencies cannot be checked without them.
  if (
    services.some(([name]) => "recoveryTime" in all[name]!) ||
    services.some(([, own]) => Object.keys(own).length === 0)
  )
    return document;
  const { usersSee: _, ...stack } = readBlock(document.stack);
  return { ...document, stack: { ...stack, services: Object.fromEntries(services) } };
}

/** A site may lose its last service through a change. Sites are never added twice, so no other error is at a name. */
const isUnusedSite = ({ path }: ValidationFinding): boolean => path[1] === "sites" && path.at(-1) === "name";

/** Removes the list item at a path, and the list itself if that was its last item. */
function withoutListItem(value: unknown, [key, ...rest]: ValidationFinding["path"]): unknown {
  if (Array.isArray(value)) {
    const items =
      rest.length === 0
        ? value.toSpliced(key as number, 1)
        : value.with(key as number, withoutListItem(value[key as number], rest));
    return items.length > 0 ? items : undefined;
  }
  const block = isMapping(value) ? value : {};
  const { [key as string]: child, ...others } = block;
  const pruned = withoutListItem(child, rest);
  return pruned === undefined ? others : { ...block, [key as string]: pruned };
}

const withUpgrades = (document: ScenarioFields, upgrades: readonly UpgradeFields[]): ScenarioFields => ({
  ...document,
  needs: { ...document.needs, upgrades },
});

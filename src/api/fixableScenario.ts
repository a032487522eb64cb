import { parse, type ScalarTag, stringify, type Tags } from "yaml";
import { serializeDuration } from "../input/units/duration.js";
import type { ConfigFinding, ImportedService } from "../review/model/importedService.js";
import type { ImportedSystem } from "../review/repository/importSystem.js";
import { formatServicesAsScenario, patchImportedService } from "../review/scenario/toScenario.js";
import { draftScenario, type ScenarioDraft } from "../review/study/systemToScenario.js";

/** The fix of a group of alike findings. */
export interface ScenarioFix {
  /** The findings' rule, for a comment in the scenario. */
  readonly code: string;
  /** The fixed service, if the system's scenario leaves it out, as it does the DCS that a Patroni file names. */
  readonly standalone: string | undefined;
  readonly resolves: readonly { readonly service: string; readonly finding: ConfigFinding }[];
}

/** A scenario and its fixes. It goes into pages that users pass on, so it holds no more than those two need. */
interface FixableScenario {
  readonly draft: ScenarioDraft;
  /** The services that only a fix shows. */
  readonly standalone: readonly ImportedService[];
  readonly fixes: readonly ScenarioFix[];
}

/** Keeps what a scenario shows of a service, and drops its addresses, images and other settings. */
function reduceService(service: ImportedService): ImportedService {
  const { name, at, summary, design, fields, stackFields, domains, pool, dependsOn } = service;
  const findings = service.findings?.filter(({ isFatal }) => isFatal);
  return { name, at, summary, design, fields, stackFields, domains, pool, dependsOn, findings };
}

const defineTag = (tag: string, identify: (value: unknown) => boolean, value: unknown): ScalarTag => ({
  tag,
  identify,
  resolve: () => value,
  stringify: () => '""',
});

/**
 * Unlike JSON, YAML keeps shared objects shared, which patches rely on. They also remove a field by setting it to
 * undefined. The only function in a service marks a value as a duration.
 */
const YAML_OPTIONS = {
  keepUndefined: true,
  maxAliasCount: -1,
  customTags: (tags: Tags): Tags => [
    defineTag("!undefined", (value) => value === undefined, undefined),
    defineTag("!duration", (value) => typeof value === "function", serializeDuration),
    ...tags,
  ],
};

/** Writes all that `applyFixes` needs, so that it works without the system's files. */
export function serializeFixableScenario(system: ImportedSystem, fixes: readonly ScenarioFix[]): string {
  const [services, title, heading, fields, options] = draftScenario(system).draft;
  const standalone = system.unmodeled.filter(({ name }) => fixes.some((fix) => fix.standalone === name));
  const fixable: FixableScenario = {
    draft: [services.map(reduceService), title, heading, fields, options],
    standalone: standalone.map(reduceService),
    fixes,
  };
  // A path in it can then be shortened as text.
  return stringify(fixable, {
    ...YAML_OPTIONS,
    lineWidth: 0,
    defaultStringType: "QUOTE_SINGLE",
    defaultKeyType: "PLAIN",
  });
}

/** The scenarios that show some fixes. */
export interface FixedScenarios {
  /** The system with all the fixes. */
  readonly system: string;
  /** What the last fix changes: the system or, if its scenario leaves out the fixed service, that service by itself. */
  readonly after: string;
  /** `after` without the last fix, but with the conditions under which it matters, such as network partitions. */
  readonly before: string;
}

const removesFields = ({ effect }: ConfigFinding): boolean =>
  Object.values(effect?.fixed?.fields ?? {}).includes(undefined);

/**
 * Applies fixes in order.
 * @param serialized the result of `serializeFixableScenario`.
 * @param indexes the positions of the fixes among those that it was given.
 */
export function applyFixes(serialized: string, indexes: readonly number[]): FixedScenarios {
  const fixable: FixableScenario = parse(serialized, YAML_OPTIONS);
  const [services, ...rest] = fixable.draft;
  const fixes = indexes.map((index) => fixable.fixes[index]!);
  // A patch that removes a block comes last. Another one could otherwise bring back a part of it, which is invalid.
  const steps = fixes
    .flatMap((fix) => fix.resolves.map((one) => ({ fix, ...one })))
    .sort((a, b) => Number(removesFields(a.finding)) - Number(removesFields(b.finding)));
  const write = (applied: readonly ScenarioFix[], standalone?: string): string => {
    const patch = (original: ImportedService): ImportedService => {
      let service = original;
      for (const { fix, finding } of steps.filter((step) => step.service === original.name)) {
        service = patchImportedService(service, finding.effect?.conditions);
        if (!applied.includes(fix)) continue;
        const findings = service.findings?.filter((other) => other !== finding);
        service = patchImportedService({ ...service, findings }, finding.effect?.fixed);
      }
      return service;
    };
    const comments = applied.flatMap((fix) =>
      fix.standalone === standalone ? `# With the fix for ${fix.code}.\n` : [],
    );
    const alone = fixable.standalone.filter(({ name }) => name === standalone);
    return (
      comments.join("") +
      (standalone === undefined
        ? formatServicesAsScenario(services.map(patch), ...rest)
        : formatServicesAsScenario(alone.map(patch), standalone))
    );
  };
  const standalone = fixes.at(-1)?.standalone;
  return { system: write(fixes), after: write(fixes, standalone), before: write(fixes.slice(0, -1), standalone) };
}

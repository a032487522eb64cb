import { z } from "zod";
import { findClosestMatch } from "../../input/diagnostics/didYouMean.js";
import type { FieldPathSegment, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { buildDistribution } from "../../input/distributions/buildFromNotation.js";
import { distributionSchema, positiveDistributionSchema } from "../../input/distributions/notationSchema.js";
import { positiveIntegerSchema, strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";
import { forTerminal, say, toTypedText } from "../../input/format/messages/message.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { DisruptionSpec } from "../disruption/serviceWideDisruptionSpec.js";
import { defineScenarioSection, type ScenarioWarning, type SectionValidationContext } from "../scenarioSection.js";
import { hasRollingMaintenance, type MaintenanceRelevantSpecFields } from "./componentReplacements.js";
import type { MaintenanceSpec } from "./maintenanceSpec.js";

const KINDS = ["patching", "upgrade", "keyRenewal", "failoverTest", "replacement", "standstill"] as const;

const schema = z
  .array(
    strictObjectSchema({
      kind: z
        .enum(KINDS)
        .describe(
          "The type of maintenance, which sets the default interval and duration. standstill stops all nodes at once.",
        ),
      every: positiveDistributionSchema
        .optional()
        .describe(
          "Time from the end of one round over all nodes to the start of the next. A plain duration such as 30d is a fixed interval. Default: depends on kind.",
        ),
      takes: distributionSchema
        .optional()
        .describe("How long each node is down for this maintenance, such as 10min. Default: depends on kind."),
      atOnce: positiveIntegerSchema
        .optional()
        .describe(
          "Maximum number of nodes out of service at once, including failed ones. More than one is taken down only if the service stays up. Default: {operations.maintenanceAtOnce}.",
        ),
      moves: distributionSchema
        .optional()
        .describe(
          "Downtime during a planned switchover to another node. Use immediate for live migration. Default: the failover time. With a standby site, the service switches sites only if this is set.",
        ),
      window: positiveDistributionSchema
        .optional()
        .describe(
          "Length of the announced maintenance window, such as 1h. Downtime beyond it counts as unplanned. Default: no limit.",
        ),
      quiet: z
        .boolean()
        .optional()
        .describe(
          "Set to true to start on each node only during the hours of lowest load. Requires pattern.hours. Default: false.",
        ),
      rolling: z
        .boolean()
        .optional()
        .describe(
          "If true, nodes are taken down one at a time, and only while all nodes are up. If false, all nodes stop at once. Default: true, except for standstill.",
        ),
      replaces: z
        .array(z.string())
        .min(1)
        .optional()
        .describe(
          "Failure modes whose components this maintenance replaces, such as [hardware]. Each node's components are replaced when they reach the age given by every, or when they fail. Default: none.",
        ),
    }),
  )
  .min(1)
  .max(KINDS.length)
  .describe(
    "Planned maintenance, such as patching. Each node is taken down in turn, after a switchover to another node. Default: none.",
  );

const AGES_WARNING = say`the exact solver treats age-based replacement as random in time, so it hits the active node up to twice as often${forTerminal(". Use hasim run to simulate the real schedule")}`;
const HOURS_WARNING = say`the exact solver treats quiet hours as ending at random times, so some maintenance falls into busy hours${forTerminal(". Use hasim run to simulate the real schedule")}`;
const FAILED_MOVES_OMISSION = "failed planned switchovers (the failover success rate applies only to failures)";

const NO_HOURS = {
  message: "quiet hours require an hourly load pattern",
  example: "pattern: {hours: [20%, 20%…]}",
};

type Document = {
  readonly maintenance?: z.output<typeof schema> | undefined;
  readonly pattern?: { readonly hours?: readonly number[] | undefined } | undefined;
};
type RawMaintenance = z.output<typeof schema>[number];
type SpecFields = MaintenanceRelevantSpecFields & { readonly nodes: number };

/** The `maintenance:` section of a scenario. */
export const maintenanceSection = defineScenarioSection({
  schema,
  reads: ["node", "nodeClasses", "pattern"],
  spec({ maintenance: raw }: Document, { defaults }): readonly MaintenanceSpec[] | undefined {
    return raw?.map(({ kind, every, takes, moves, window, replaces = [], ...rest }): MaintenanceSpec => {
      const preset = (field: string) => `maintenance.${kind}.${field}`;
      const rolling = rest.rolling ?? kind !== "standstill";
      return {
        origin: kind,
        every: buildDistribution(every ?? defaults.law(preset("every"))),
        takes: buildDistribution(takes ?? defaults.law(preset("takes"))),
        moves: moves === undefined ? undefined : buildDistribution(moves),
        window: window === undefined ? undefined : buildDistribution(window),
        atOnce: rest.atOnce ?? (rolling ? defaults.count(preset("atOnce"), "operations.maintenanceAtOnce") : 1),
        inQuietHours: rest.quiet,
        rolling,
        replaces,
      };
    });
  },
  findings({ maintenance: raw = [], pattern }: Document, context): ValidationFinding[] {
    return raw.flatMap((entry, i) => [
      ...checkDuplicateKind(raw, i),
      ...checkRollingOnlyFields(entry, ["maintenance", i]),
      ...checkModeNames(entry, ["maintenance", i], context),
      ...(entry.quiet && !pattern?.hours ? [{ path: ["maintenance", i, "quiet"], ...NO_HOURS }] : []),
    ]);
  },
  /** A Markov chain does not track the age of components or when off-peak hours end. */
  warnings({ nodes, maintenance: plans = [] }: SpecFields, { isSolved }): ScenarioWarning[] {
    if (!isSolved) return [];
    const isAgeBased = ({ replaces, every }: MaintenanceSpec) => replaces.length > 0 && every.kind !== "exponential";
    return [
      ...(nodes > 1 && plans.some(isAgeBased) ? [{ code: "ages-solved-as-random", ...toTypedText(AGES_WARNING) }] : []),
      ...(plans.some(({ inQuietHours }) => inQuietHours)
        ? [{ code: "hours-solved-as-random", ...toTypedText(HOURS_WARNING) }]
        : []),
    ];
  },
  delays: ({ maintenance: plans = [] }: SpecFields) =>
    plans.flatMap(({ takes, moves }) => (moves ? [takes, moves] : [takes])),
  lifetimes: ({ maintenance: plans = [] }: SpecFields) => plans.map(({ every }) => every),
  omissions(spec: SpecFields): string[] {
    return [
      ...(spec.maintenance ? [] : ["planned maintenance, such as patching and upgrades"]),
      ...(spec.nodes > 1 && hasRollingMaintenance(spec) ? [FAILED_MOVES_OMISSION] : []),
    ];
  },
});

function checkDuplicateKind(raw: readonly RawMaintenance[], i: number): ValidationFinding[] {
  const { kind } = raw[i]!;
  if (raw.findIndex((other) => other.kind === kind) === i) return [];
  return [{ path: ["maintenance", i, "kind"], message: `${kind} is listed twice; merge the two entries` }];
}

/** Rejects fields that apply only to rolling maintenance. */
function checkRollingOnlyFields(
  { kind, rolling = kind !== "standstill", moves, window, replaces, quiet, atOnce }: RawMaintenance,
  path: FieldPathSegment[],
): ValidationFinding[] {
  if (rolling) return [];
  const message = "applies only to rolling maintenance, and this entry stops all nodes at once";
  const fields = Object.entries({ moves, window, atOnce, quiet: quiet || undefined, replaces });
  return fields.filter(([, value]) => value !== undefined).map(([key]) => ({ path: [...path, key], message }));
}

function checkModeNames(
  { replaces = [] }: RawMaintenance,
  path: FieldPathSegment[],
  { modes }: SectionValidationContext,
): ValidationFinding[] {
  return replaces.flatMap((name, i) => {
    if (modes.includes(name)) return [];
    const message = `unknown failure mode ${quoteValueForMessage(name)}`;
    return [{ path: [...path, "replaces", i], message, suggestion: findClosestMatch(name, modes) }];
  });
}

/** Converts maintenance that stops everything at once into service-wide disruptions. */
export const toMaintenanceDisruptions = (plans: readonly MaintenanceSpec[] = []): DisruptionSpec[] =>
  plans
    .filter(({ rolling }) => !rolling)
    .map(({ origin, every, takes }) => ({
      origin,
      disruption: "application",
      every,
      found: immediate(),
      mended: takes,
      mending: "planned",
      losesData: false,
    }));

import { z } from "zod";
import { nearest } from "../../input/diagnostics/nearest.js";
import type { Finding, PathPart } from "../../input/diagnostics/problem.js";
import { quote } from "../../input/diagnostics/problem.js";
import { lawOf } from "../../input/distributions/law.js";
import { lasting, law } from "../../input/distributions/lawNotation.js";
import { block, count } from "../../input/document/fields.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import type { DisruptionSpec } from "../disruption/disruptionSpec.js";
import { type About, section, type Warning } from "../section.js";
import type { MaintenanceSpec } from "./maintenanceSpec.js";
import { hasNodeWork, type Planned } from "./partReplacements.js";

const KINDS = ["patching", "upgrade", "keyRenewal", "failoverTest", "replacement", "standstill"] as const;

const schema = z
  .array(
    block({
      kind: z.enum(KINDS).describe("What is done; decides how often and for how long unless told."),
      every: lasting
        .optional()
        .describe("From the end of one round, of all nodes, to the next; 30d means exactly that."),
      takes: law.optional().describe("How long a node is down for it."),
      atOnce: count
        .optional()
        .describe(
          "Nodes that may be away at once, broken ones among them; 1 unless told, more only while the service stays up.",
        ),
      moves: law
        .optional()
        .describe(
          "How long what a node does stands still while another one takes it over by plan; as in a failover unless told. immediate: it is moved while it runs (live migration).",
        ),
      window: lasting.optional().describe("Announced for so long; what lasts longer counts as unplanned."),
      quiet: z
        .boolean()
        .optional()
        .describe("True: each node waits for the hours in which least is asked (pattern); false: any hour will do."),
      rolling: z
        .boolean()
        .optional()
        .describe("True: one node after another, and only while all are there. False: everything stops at once."),
      replaces: z
        .array(z.string())
        .min(1)
        .optional()
        .describe(
          "Failure modes whose parts are new afterwards: replaced at that age or at their failure, each node for itself.",
        ),
    }),
  )
  .min(1)
  .max(KINDS.length)
  .describe("Planned work: each node is taken down in its turn, after another one has taken over what it does.");

const AGES =
  "replacement at an age is solved as if it came at random moments; it meets whoever serves up to twice as often: simulate (hasim run)";
const HOURS =
  "quiet hours are solved as if they ended at random moments, so that some planned work meets busy ones: simulate (hasim run)";
const SURE = "planned moves that fail: whoever plans one looks first whether it will work (coverage is for failures)";

const NO_HOURS = { message: "needs to know when that is", example: "pattern: {hours: [20%, 20%…]}" };

type Document = {
  readonly maintenance?: z.output<typeof schema> | undefined;
  readonly pattern?: { readonly hours?: readonly number[] | undefined } | undefined;
};
type Written = z.output<typeof schema>[number];
type Whole = Planned & { readonly nodes: number };

/** The `maintenance:` section of a scenario. */
export const maintenance = section({
  schema,
  reads: ["node", "nodeClasses", "pattern"],
  spec({ maintenance: written }: Document, { defaults }): readonly MaintenanceSpec[] | undefined {
    return written?.map(({ kind, every, takes, moves, window, replaces = [], ...said }): MaintenanceSpec => {
      const preset = (field: string) => `maintenance.${kind}.${field}`;
      const rolling = said.rolling ?? kind !== "standstill";
      return {
        origin: kind,
        every: lawOf(every ?? defaults.law(preset("every"))),
        takes: lawOf(takes ?? defaults.law(preset("takes"))),
        moves: moves === undefined ? undefined : lawOf(moves),
        window: window === undefined ? undefined : lawOf(window),
        atOnce: said.atOnce ?? (rolling ? defaults.count(preset("atOnce"), "operations.maintenanceAtOnce") : 1),
        inQuietHours: said.quiet,
        rolling,
        replaces,
      };
    });
  },
  findings({ maintenance: written = [], pattern }: Document, about): Finding[] {
    return written.flatMap((one, i) => [
      ...twice(written, i),
      ...needless(one, ["maintenance", i]),
      ...strangers(one, ["maintenance", i], about),
      ...(one.quiet && !pattern?.hours ? [{ path: ["maintenance", i, "quiet"], ...NO_HOURS }] : []),
    ]);
  },
  /** A Markov chain does not track the age of components or when off-peak hours end. */
  warnings({ nodes, maintenance: plans = [] }: Whole, { isSolved }): Warning[] {
    if (!isSolved) return [];
    const goesByAge = ({ replaces, every }: MaintenanceSpec) => replaces.length > 0 && every.kind !== "exponential";
    return [
      ...(nodes > 1 && plans.some(goesByAge) ? [{ code: "ages-solved-as-random", text: AGES }] : []),
      ...(plans.some(({ inQuietHours }) => inQuietHours) ? [{ code: "hours-solved-as-random", text: HOURS }] : []),
    ];
  },
  delays: ({ maintenance: asked = [] }: Whole) =>
    asked.flatMap(({ takes, moves }) => (moves ? [takes, moves] : [takes])),
  lives: ({ maintenance: asked = [] }: Whole) => asked.map(({ every }) => every),
  leavesOut(spec: Whole): string[] {
    return [
      ...(spec.maintenance ? [] : ["planned work: releases, updates, maintenance"]),
      ...(spec.nodes > 1 && hasNodeWork(spec) ? [SURE] : []),
    ];
  },
});

function twice(written: readonly Written[], i: number): Finding[] {
  const { kind } = written[i]!;
  if (written.findIndex((other) => other.kind === kind) === i) return [];
  return [{ path: ["maintenance", i, "kind"], message: `${kind} is there already; say how often in one place` }];
}

/** Rejects fields that apply only to rolling maintenance. */
function needless(
  { kind, rolling = kind !== "standstill", moves, window, replaces, quiet, atOnce }: Written,
  path: PathPart[],
): Finding[] {
  if (rolling) return [];
  const message = "is for work on one node after another; here everything stops at once";
  const fields = Object.entries({ moves, window, atOnce, quiet: quiet || undefined, replaces });
  return fields.filter(([, value]) => value !== undefined).map(([key]) => ({ path: [...path, key], message }));
}

function strangers({ replaces = [] }: Written, path: PathPart[], { modes }: About): Finding[] {
  return replaces.flatMap((name, i) => {
    if (modes.includes(name)) return [];
    const message = `${quote(name)} is no way in which a node fails`;
    return [{ path: [...path, "replaces", i], message, suggestion: nearest(name, modes) }];
  });
}

/** Converts maintenance that stops everything at once into service-wide disruptions. */
export const standstills = (all: readonly MaintenanceSpec[] = []): DisruptionSpec[] =>
  all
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

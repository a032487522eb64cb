// Every input of a scenario, read from the schema, with two values that are far apart and the scenarios to try them in.

import { getAcceptedInputShapes } from "../../src/input/document/acceptedInputShapes.js";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { clusterSchemaFields } from "../../src/scenario/clusterSchema.js";
import { scenarioSchema } from "../../src/scenario/schema.js";

/** The keys that are no input of the model, the costs or the targets. */
const EXEMPT = [
  /^(\$schema|title|description|seed|expect|needs\.thorough)\b/,
  // The faults and thresholds of a drill.
  /^(drill|experiment)\b/,
  // These repeat other keys, or have lists of their own.
  /inside\.|^needs\.(upgrades|today|prices)\b|^defaults|^prices\.|platform\.(settings|name)/,
];

/** The name under which to try a block with names of the user's choice. */
const NAMES = { failures: "hardware", faults: "hardware", after: "1h", below: "99%", pools: "p", in: "z" };

/** Values of each kind, in rising order. */
const VALUES = [
  ["2s", "1min", "50min", "9h", "5d", "40d", "2y"],
  ["2%", "40%", "60%", "97%"],
  ["$7", "$90000"],
  ["$7/h", "$900/h"],
  ["3/s", "90/s", "290/s", "900/s"],
  ["2GB", "40GB", "90TB"],
  ["1MB/s", "40MB/s", "900MB/s"],
  ["20km", "9000km"],
  ["08:00-09:00", "01:00-23:00"],
  [0, 1, 2, 3, 5, 40],
  [false, true],
  ["$7/core", "$9000/core"],
  ["price=$900", "price=$90000"],
];

/** For these keys, a wider range would make a run take minutes. */
const OWN_VALUES = [
  [/^network\.loss(\.(share|good|toBad))?$/, ["0.001%", "6%"]],
  [/^network\.loss\.(bad|toGood)$/, ["10%", "40%"]],
  [/^network\.loss\.burst$/, [1.02, 1.1]],
  [/^network\.(latency|jitter)$/, ["1ms", "900ms"]],
  [/^needs\.services\.0\.(season|peak|count)$/, [1, 2]],
  [/^needs\.services\.0\.growth$/, ["1%", "15%"]],
  [/^needs\.services\.0\.(demand)$/, ["3/s", "190/s"]],
  [/^needs\.services\.0\.maxUtilization$/, ["60%", "97%"]],
  [/^maintenance\.0\.moves$/, ["2s", "50min"]],
  [/capacityPerNode$/, ["90/s", "900/s"]],
  [/^needs\.siteLossEvery$/, ["2y", "900y"]],
  [/^slo\.window$/, ["7d", "90d"]],
];

function* walk(schema, path: string[]) {
  const key = path.join(".");
  if (EXEMPT.some((pattern) => pattern.test(key))) return;
  // A service that is a cluster has the keys of one.
  if (path.length === 4 && path[1] === "services" && path[0] === "stack" && path[3] in clusterSchemaFields) return;
  const { blocks, record, list, literals, quantity, number, flag } = getAcceptedInputShapes(schema);
  if (quantity || number || flag || literals.size > 1) {
    const kinds = [...VALUES, [...new Set(literals.values())]].map((all) =>
      all.filter((one) => schema.safeParse(one).success),
    );
    const isName = (values) => typeof values[0] === "string" && schema.safeParse("any name").success;
    const own = OWN_VALUES.find(([pattern]) => pattern.test(key))?.[1];
    yield { key, values: own ?? kinds.find((values) => values.length > 1 && !isName(values)) ?? [] };
  }
  if (blocks.some(({ keys }) => keys.has("lognormal"))) return;
  for (const { shape } of blocks)
    for (const [name, inner] of Object.entries(shape)) yield* walk(inner, [...path, name]);
  if (record) yield* walk(record, [...path, NAMES[path.at(-1)] ?? "a"]);
  if (list) yield* walk(list, [...path, "0"]);
}

export const SCHEMA_INPUTS = [...new Map([...walk(scenarioSchema, [])].map((input) => [input.key, input])).values()];

/** The settings of every platform. A protocol is simulated heartbeat by heartbeat, so its times stay short. */
export const PLATFORM_INPUTS = Object.entries(PLATFORM_REGISTRY).flatMap(([platform, { settings }]) =>
  [...walk(settings, [])].map(({ key, values }) => ({
    platform,
    key,
    values:
      values[0] === "2s" ? ["200ms", "1s", "3s", "9s", "25s", "70s", "400s"] : values.filter((value) => value !== 40),
  })),
);

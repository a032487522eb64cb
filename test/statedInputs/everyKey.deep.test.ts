// @module-tag deep
// For each input of a scenario, an extreme value changes the result or gets a warning, and no such warning is false.
import { expect, test } from "vitest";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { sampleCases } from "../sampling.js";
import { PLATFORM_INPUTS, SCHEMA_INPUTS } from "./schemaInputs.js";
import { createPlatformContext, listContexts, toPlanContext, tryInput } from "./tryInput.js";

/** The keys that are read, but may leave a result as it is without a warning. */
const CONDITIONAL = [
  // A restriction that no option violates.
  /^needs\.(constraints|safeguards)\./,
  // They reach the simulation of an overload, whose result is the load at which it begins.
  /^requests\.(maxConnections|queueTimeout|warmup\.share|maxFails|connectRetries)$/,
  // Where one node serves, it decides only whether that node is large enough.
  /^service\.minimum$/,
  // Its description limits it to a single server.
  /mttrIsOutage$/,
  // These differ only with another advertisement interval, and with hundreds of nodes.
  /^(keepalived version|nomad nodes)$/,
];

/** The keys that these scenarios reject with an error. Any other needs an entry in contexts.yaml that accepts it. */
const REFUSED = [
  // A stack supports only some keys of the blocks that it shares with a cluster.
  /^stack\.(services\.a\.objectives|sites|pools\.p\.node)\./,
  // These are valid only together with other values.
  /\.(nodes|fails|window|quiet|downgrades|redundancyZones|takesDown|in\.z|0\.need)$|^replication\.loss|^stack\.pools\.p\.(hosts|size)\./,
];

const listFaults = (key: string) => [
  "misreported",
  ...(CONDITIONAL.some((pattern) => pattern.test(key)) ? [] : ["dropped"]),
];

test("every key has values to try", () => {
  expect([...SCHEMA_INPUTS, ...PLATFORM_INPUTS].filter(({ values }) => values.length < 2)).toEqual([]);
});

test.each(sampleCases(384, SCHEMA_INPUTS))("$key", ({ key, values }) => {
  const isForPlan = /^needs\.(?!data\.)/.test(key);
  const outcomes = listContexts(key).map((document, i) =>
    isForPlan && i === 0 ? tryInput(toPlanContext(document), key, values, "plan") : tryInput(document, key, values),
  );
  expect(outcomes.filter((outcome) => listFaults(key).includes(outcome))).toEqual([]);
  if (!REFUSED.some((pattern) => pattern.test(key)))
    expect(outcomes.some((outcome) => outcome !== "refused")).toBe(true);
});

const TIMES = ["detection", "failover", "restartTime", "startTime", "fencing.action", "mttr"];
const TIMES_ON_PLATFORMS = Object.keys(PLATFORM_REGISTRY).flatMap((platform) =>
  TIMES.map((time) => ({ platform, key: `scenario.${time}`, values: ["2s", "30min"] })),
);

test.each([
  ...sampleCases(TIMES_ON_PLATFORMS.length, TIMES_ON_PLATFORMS),
  ...sampleCases(PLATFORM_INPUTS.length, PLATFORM_INPUTS, 5),
])("$key on $platform", ({ platform, key, values }) => {
  expect(listFaults(`${platform} ${key}`)).not.toContain(tryInput(createPlatformContext(platform), key, values));
});

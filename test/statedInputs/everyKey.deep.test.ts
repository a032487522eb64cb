// @module-tag deep
// For each input of a scenario, an extreme value changes the result or gets a warning, and no such warning is false.
import { expect, test } from "vitest";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { sampleCases } from "../releaseRun.js";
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

const listFaults = (key: string) => [
  "misreported",
  ...(CONDITIONAL.some((pattern) => pattern.test(key)) ? [] : ["dropped"]),
];

test("every key has values to try", () => {
  expect([...SCHEMA_INPUTS, ...PLATFORM_INPUTS].filter(({ values }) => values.length < 2)).toEqual([]);
});

test.each(sampleCases(16, SCHEMA_INPUTS))("$key", ({ key, values }) => {
  const isForPlan = /^needs\.(?!data\.)/.test(key);
  const outcomes = listContexts(key).map((document, i) =>
    isForPlan && i === 0 ? tryInput(toPlanContext(document), key, values, "plan") : tryInput(document, key, values),
  );
  expect(outcomes.filter((outcome) => listFaults(key).includes(outcome))).toEqual([]);
});

const TIMES = ["detection", "failover", "restartTime", "startTime", "fencing.action", "mttr"];
const TIMES_ON_PLATFORMS = Object.keys(PLATFORM_REGISTRY).flatMap((platform) =>
  TIMES.map((time) => ({ platform, key: `scenario.${time}`, values: ["2s", "30min"] })),
);

test.each([...sampleCases(19, TIMES_ON_PLATFORMS), ...sampleCases(37, PLATFORM_INPUTS, 5)])(
  "$key on $platform",
  ({ platform, key, values }) => {
    expect(listFaults(`${platform} ${key}`)).not.toContain(tryInput(createPlatformContext(platform), key, values));
  },
);

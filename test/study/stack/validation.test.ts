import { describe, expect, it } from "vitest";
import { MAX_STACK_SERVICES } from "../../../src/scenario/stack/stackSchema.js";
import { listScenarioProblems } from "../../scenario/fixtures.js";
import { parseStackQuery } from "./parseStack.js";

const services = (...lines: string[]) => ["stack:", "  services:", ...lines.map((line) => `    ${line}`)].join("\n");
const PAIR = "pair: {architecture: active-passive, nodes: 2}";

/** Invalid stacks, each with all the messages that it must produce. */
const INVALID_STACKS: Readonly<Record<string, readonly [text: string, said: readonly RegExp[]]>> = {
  "an unknown name": [
    services(PAIR, "web: {availability: 99%, dependsOn: [piar]}"),
    [/^x\.yaml:4:42 stack\.services\.web\.dependsOn\[0\]: unknown service "piar".*try "pair"$/],
  ],
  "a dependency cycle": [
    services("a: {dependsOn: [b]}", "b: {dependsOn: [{name: a, hard: false}]}"),
    [/stack\.services\.a\.dependsOn: has a dependency cycle: a → b → a/],
  ],
  "more required than listed": [
    services("a: {availability: 99%}", "b: {availability: 99%}", "c: {dependsOn: [{anyOf: [a, b], need: 3}]}"),
    [/dependsOn\[0\]\.need: 3 services must be up, but the dependency lists only 2/],
  ],
  "a cluster with an availability": [
    services("a: {architecture: single, availability: 99%}"),
    [/stack\.services\.a\.availability: is only for external services/],
  ],
  "an empty service": [services("a: {}", PAIR), [/stack\.services\.a: is empty; give it an architecture/]],
  "a typo in a service, along with errors in its other fields": [
    services("web: {architecture: n+1, nodes: 3, takover: 3s, service: {need: 7}}", "x: {dependsOn: [web]}"),
    [/web\.takover: unknown key; try "failover"/, /web\.service\.need: 7 nodes must be up, but there are only 3/],
  ],
  "single-cluster fields next to the stack": [
    `${services(PAIR)}\narchitecture: single\nobjectives: {rto: 5min, rtoFrom: declaration}`,
    [
      /^x\.yaml:4:1 architecture: is not allowed at the top level of a stack/,
      /objectives\.rtoFrom: is not supported in a stack/,
    ],
  ],
  "a workload that its service's dependencies would stall": [
    `${services("a: {architecture: single, batch: {takes: 3h}}", "b: {architecture: single, stream: {}}")}\nrequests: {takes: 1s}`,
    [
      /a\.batch: is not supported in a stack/,
      /b\.stream: is not supported in a stack/,
      /^x\.yaml:5:1 requests: is not supported in a stack/,
    ],
  ],
  "more locations than nodes": [
    `stack:\n  sites: [{name: x, kind: zone}, {name: y, kind: zone}, {name: z, kind: zone}]\n${services("a: {architecture: active-passive, in: [x, y, z]}").replace("stack:\n", "")}`,
    [/stack\.services\.a\.nodes: is missing; give the number of nodes to spread over the sites; try "3"$/],
  ],
  "an unknown location": [
    `stack:\n  sites: [{name: x, kind: zone}, {name: y, kind: zone}]\n${services("a: {architecture: single, in: [x]}").replace("stack:\n", "")}`,
    [/stack\.sites\[1\]\.name: no service is placed in "y"$/],
  ],
  "an error in the shared fields, reported once at its source": [
    `${services(PAIR, "a: {architecture: single}")}\nrepairContract: for-hours`,
    [/^x\.yaml:5:17 repairContract: "for-hours" is not one of/],
  ],
  "cascades from a hard dependency": [
    services(PAIR, "a: {dependsOn: [{name: pair, takesDown: 5%}]}"),
    [/takesDown: is only for soft dependencies.*try "hard: false"/],
  ],
  "more required than there are copies": [
    services("a: {availability: 99%, count: 3}", "b: {dependsOn: [{name: a, need: 3}, {name: a, need: 4}]}"),
    [/dependsOn\[1\]\.need: 4 services must be up, but the dependency lists only 3/],
  ],
  "too many copies": [
    services(`a: {availability: 99%, count: ${MAX_STACK_SERVICES}}`, PAIR),
    [new RegExp(`stack\\.services: has ${MAX_STACK_SERVICES + 1} services, but the limit`)],
  ],
  "a failover without an alternative": [
    services(
      PAIR,
      "a: {availability: 99%, count: 2}",
      "b: {dependsOn: [{name: pair, failover: 5min}, {name: a, failoverSuccess: 90%}, {name: a, need: 1, failover: 1s}]}",
    ),
    [/\[0\]\.failover: has no effect, because "pair" has no alternative/, /\[1\]\.failoverSuccess: .*set need below 2/],
  ],
  "a recovery time without a hard dependency": [
    services(PAIR, "a: {availability: 99%, recoveryTime: 1h, dependsOn: [{name: pair, hard: false}]}"),
    [/a\.recoveryTime: is the time to recover after a hard dependency is back, but the service has none/],
  ],
  "amounts in another currency": [
    services("a: {availability: 99%, price: €100/y, downtimeCost: £5/min}"),
    [/a\.price: is in EUR, but the prices are in USD/, /a\.downtimeCost: is in GBP/],
  ],
  "targets that a service cannot have": [
    services("a: {availability: 99%, objectives: {availability: 100%, rpo: 1s}}"),
    [/a\.objectives\.availability: no design can reach 100%/, /a\.objectives\.rpo: applies only to a stateful cluster/],
  ],
  "services that cannot be placed as written": [
    `${services(
      "a: {availability: 99%, in: [east]}",
      "b: {availability: 99%, in: {x: 2}}",
      "c: {availability: 99%, in: [east, y]}",
      "d: {dependsOn: [a], in: [x]}",
    )}\n  sites: [{name: east, kind: region, inside: [{name: x}, {name: y}]}]`,
    [
      /b\.in: gives node counts.*try "\[x\]"/,
      /c\.in: lists "east" and "y", which is inside/,
      /d\.in: needs something to/,
    ],
  ],
  "outages of zero duration": [
    services("a: {availability: 99%, outage: 0s}"),
    [/stack\.services\.a\.outage: must be greater than zero/],
  ],
};

describe("an invalid stack", () => {
  it.each(Object.entries(INVALID_STACKS))("%s", (_, [text, messages]) => {
    const found = listScenarioProblems(text);
    expect(found, found.join("\n")).toHaveLength(messages.length);
    for (const [i, what] of messages.entries()) expect(found[i]).toMatch(what);
  });
});

it("a service spread over sites gets the default node count of its architecture", () => {
  const text = `stack:
  sites: [{name: x, kind: zone}, {name: y, kind: zone}]
  services: {one: {architecture: single, in: [x]}, two: {architecture: active-passive, in: [x, y]}}`;
  expect(
    parseStackQuery(text).clusters.map((cluster) => cluster!.scenario.spec.sites!.map(({ first, end }) => end - first)),
  ).toEqual([[1], [1, 1]]);
});

it("the defaults of a site that holds only an external service are listed as assumptions", () => {
  const text = `stack:
  sites: [{name: east, kind: region, mttr: 2h}, {name: west, kind: zone, mtbf: 5y}]
  services: {a: {availability: 99%, outage: 1h, in: [east]}, b: {availability: 99%, outage: 1h, in: [west]}}`;
  expect(parseStackQuery(text).stack.assumptions).toMatchObject([
    { what: "site.region.life", service: "a" },
    { what: "site.zone.repair", service: "b" },
  ]);
});

import type { PlaybackScenarioAndFaults } from "./shareLink.js";

/** An entry of the gallery. `icon` is an SVG path in a square of 24. */
interface Example {
  readonly name: string;
  readonly summary: string;
  readonly icon: string;
  readonly setting: PlaybackScenarioAndFaults;
}

const fail = (target: string) => ({ targets: [target], seconds: 4 * 3600 });

/** The examples of the first screen. The page starts with the first. */
export const EXAMPLES: readonly Example[] = [
  {
    name: "A server dies",
    summary: "A standby takes over",
    icon: "M4 4h16v6H4zM4 14h16v6H4zM7 7h1M7 17h1",
    setting: {
      scenario: `title: What happens when a server dies?
architecture: active-passive
nodes: 2
detection: {heartbeat: {every: 1s, misses: 3}}
failover: 5s
downtimeCost: $500/min
`,
    },
  },
  {
    name: "Two primaries",
    summary: "A pair is partitioned",
    icon: "M2 8h6v8H2zM16 8h6v8h-6zM13 3l-2 7 2 4-2 7",
    setting: {
      scenario: `title: What does a network partition do to a pair without quorum?
architecture: active-passive
nodes: 2
detection: {heartbeat: {every: 1s, misses: 3}}
failover: 5s
`,
      faults: [{ at: "2s", kind: "partition", target: "primary", for: "1min" }],
    },
  },
  {
    name: "Retry storm",
    summary: "Errors never stop",
    icon: "M20 12a8 8 0 1 1-3-6M20 3v5h-5M13 8l-3 4h4l-3 4",
    setting: {
      scenario: `title: Do two of three servers carry the load while clients retry?
architecture: active-active
nodes: 3
state: stateless
service: {demand: 120/s, capacityPerNode: 50/s, minimum: 50%}
requests: {takes: 100ms, timeout: 2s, retries: 2}
detection: 3s
failover: 0s
coverage: 100%
experiment:
  lasts: 2min
  faults: [{at: 2s, kind: shutdown, target: one, for: 40s}]
`,
    },
  },
  {
    name: "PostgreSQL",
    summary: "Patroni and a 30s RTO",
    icon: "M5 6c0-4 14-4 14 0s-14 4-14 0v12c0 4 14 4 14 0V6M5 12c0 4 14 4 14 0",
    setting: {
      scenario: `title: Does Patroni with default settings meet a 30-second RTO?
architecture: active-passive
nodes: 2
platform: {name: patroni}
objectives: {rto: 30s}
`,
    },
  },
  {
    name: "Three-tier shop",
    summary: "A zone fails",
    icon: "M12 3l9 4-9 4-9-4zM3 12l9 4 9-4M3 17l9 4 9-4",
    setting: {
      scenario: `title: Does a three-tier shop survive the loss of a zone?
stack:
  sites: [{name: zone a, kind: zone}, {name: zone b, kind: zone}, {name: zone c, kind: zone}]
  services:
    web:
      architecture: active-active
      in: {zone a: 1, zone b: 1, zone c: 1}
      service: {need: 2}
      state: stateless
      dependsOn: [app]
    app:
      architecture: active-active
      in: {zone a: 1, zone b: 1, zone c: 1}
      service: {need: 2}
      state: stateless
      dependsOn: [database, payments, {name: cache, hard: false}]
    database:
      architecture: active-passive
      in: {zone a: 1, zone b: 1}
      failover: 30s
    cache: {architecture: single, in: {zone c: 1}, state: stateless}
    payments: {availability: 99.999%, outage: 10min}
prices: cloud
downtimeCost: $300/min
`,
      outage: fail("site:zone a"),
    },
  },
  {
    name: "Kubernetes",
    summary: "Pods lose their host",
    icon: "M12 2l9 5v10l-9 5-9-5V7zM3 7l9 5 9-5M12 12v10",
    setting: {
      scenario: `title: Which microservices does one Kubernetes node take down?
stack:
  sites:
    - name: eu-west-1
      kind: region
      inside: [{name: zone a, kind: zone}, {name: zone b, kind: zone}, {name: zone c, kind: zone}]
  pools:
    workers: {hosts: 3, cores: 8, in: [zone a, zone b, zone c], platform: {name: kubernetes}}
  services:
    storefront:
      pool: workers
      cores: 1
      replicas: 3
      need: 2
      dependsOn: [catalog, checkout, {name: search, hard: false}]
    catalog: {pool: workers, cores: 1, replicas: 2, need: 1, dependsOn: [database]}
    checkout: {pool: workers, cores: 1, replicas: 2, need: 1, dependsOn: [database, cart, orders queue]}
    search: {pool: workers, cores: 1}
    cart: {pool: workers, cores: 2}
    database: {managed: aws-rds-multi-az, in: [eu-west-1]}
    orders queue: {managed: aws-sqs, in: [eu-west-1]}
prices: cloud
downtimeCost: $300/min
`,
      outage: fail("host:workers:1"),
    },
  },
  {
    name: "Two regions",
    summary: "Traffic switches over",
    icon: "M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18c-5 5-5 13 0 18 5-5 5-13 0-18M3 12h18",
    setting: {
      scenario: `title: How long is the outage when a whole region fails?
stack:
  sites:
    - {name: Virginia, kind: region, inside: [{name: east a, kind: zone}, {name: east b, kind: zone}]}
    - {name: Oregon, kind: region, inside: [{name: west a, kind: zone}, {name: west b, kind: zone}]}
  services:
    shop:
      dependsOn: [{anyOf: [API east, API west], failover: 5min, failoverSuccess: 90%}]
    API east: {managed: aws-lambda, in: [Virginia], dependsOn: [database east]}
    API west: {managed: aws-lambda, in: [Oregon], dependsOn: [database west]}
    database east: {managed: aws-aurora, in: [Virginia]}
    database west: {managed: aws-aurora, in: [Oregon]}
prices: cloud
downtimeCost: $300/min
`,
      outage: fail("site:Virginia"),
    },
  },
];

export const isExampleScenario = (text: string): boolean => EXAMPLES.some(({ setting }) => setting.scenario === text);

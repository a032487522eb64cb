import fc, { type Arbitrary } from "fast-check";
import { ARCHITECTURES } from "../../src/architectures/registry.js";
import { PLATFORM_REGISTRY } from "../../src/platforms/registry.js";
import { MANAGED_PRODUCTS } from "../../src/scenario/managed/managedServices.js";

// Scenarios as users write them, with sections in every combination. Most are valid; `check` tells which.

const oneOf = fc.constantFrom;
const count = (min: number, max: number) => fc.integer({ min, max });
/** Generates a section in which each key is present in one of `rarity` cases. */
const someOf = (fields: Record<string, Arbitrary<unknown>>, rarity = 3): Arbitrary<Record<string, unknown>> =>
  fc
    .record(Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, fc.tuple(count(1, rarity), value)])))
    .map((drawn) =>
      Object.fromEntries(
        Object.entries(drawn).flatMap(([key, [die, value]]) => (die === rarity ? [[key, value]] : [])),
      ),
    );
const merge = (...parts: Arbitrary<object>[]): Arbitrary<Record<string, unknown>> =>
  fc.tuple(...parts).map((drawn) => Object.assign({}, ...drawn));

const objectives = oneOf({ availability: "99.9%" }, { rto: "15min" }, { availability: "99.99%", rto: "4h" });

const surroundings = someOf({
  environment: oneOf("cloud", "datacenter", "server-room", "none"),
  objectives,
  downtimeCost: oneOf("$100/min"),
  slo: oneOf("99.9%"),
});
const releases = someOf(
  { changes: oneOf({ deploys: "20/month", rollout: "canary" }), practices: oneOf(["on-call"]) },
  8,
);

const clusterOptions = someOf(
  {
    mtbf: oneOf("30d", "3y"),
    mttr: oneOf("1h", "2d"),
    platform: oneOf(...Object.keys(PLATFORM_REGISTRY)),
    quorum: oneOf("majority"),
    fencing: oneOf("yes"),
    replication: oneOf({ mode: "sync" }, { mode: "async" }),
    backup: oneOf({ every: "24h" }),
    storage: oneOf({ kind: "raid", units: 4, survives: 1 }),
    maintenance: oneOf([{ kind: "patching" }]),
    ransomware: oneOf({ every: "10y" }),
  },
  6,
);

const zones = (...names: string[]) => names.map((name) => ({ name, kind: "zone" }));

/** Each layout of sites, with the names that can hold nodes and those that can hold a managed service. */
const LAYOUTS = [
  { sites: undefined, inner: [], outer: [] },
  { sites: [{ name: "east", kind: "region" }], inner: ["east"], outer: ["east"] },
  {
    sites: ["east", "west"].map((name) => ({ name, kind: "region" })),
    inner: ["east", "west"],
    outer: ["east", "west"],
  },
  { sites: [{ name: "east", kind: "region", inside: zones("a", "b", "c") }], inner: ["a", "b", "c"], outer: ["east"] },
  { sites: zones("a", "b"), inner: ["a", "b"], outer: ["a", "b"] },
  {
    sites: [
      { name: "east", kind: "region" },
      { name: "office", kind: "room" },
    ],
    inner: ["east", "office"],
    outer: ["east"],
  },
];

const placeIn = (names: readonly string[]): Arbitrary<object> =>
  names.length === 0 ? fc.constant({}) : fc.subarray([...names]).map((some) => (some.length > 0 ? { in: some } : {}));

function anyService({ inner, outer }: (typeof LAYOUTS)[number]): Arbitrary<Record<string, unknown>> {
  const architecture = oneOf("single", "active-passive", "active-active", "quorum", "n+1");
  const ownNodes = merge(fc.record({ architecture }), clusterOptions, placeIn(inner));
  const onPool = merge(
    fc.record({ pool: oneOf("hosts"), replicas: count(1, 3) }),
    someOf(
      { cores: oneOf(2, 8), priority: oneOf("gold", "bronze"), pinnedTo: oneOf("host", "site"), count: oneOf(3) },
      4,
    ),
  );
  const clusterOnPool = fc.record({ architecture, pool: oneOf("hosts") });
  const managed = merge(fc.record({ managed: oneOf(...MANAGED_PRODUCTS.keys()) }), placeIn(outer));
  const external = merge(fc.record({ availability: oneOf("99.9%", "100%") }), placeIn(outer));
  return merge(
    fc.oneof(ownNodes, onPool, onPool, clusterOnPool, managed, managed, external),
    someOf({ objectives, downtimeCost: oneOf("$20/h") }, 6),
  );
}

/** Generates the dependencies of a service on those after it, so that there is no cycle. */
const anyDependencies = (names: readonly string[]): Arbitrary<unknown[]> =>
  fc.oneof(
    fc.constant([...names]),
    fc.subarray([...names]).map((some) => some.map((name, i) => (i === 0 ? { name, hard: false } : name))),
    fc.constant(names.length < 2 ? [...names] : [{ anyOf: names, failover: "5min", failoverSuccess: "90%" }]),
    fc.constant(names.slice(0, 1).map((name) => ({ name, recoveryTime: "10min" }))),
  );

export const anyStackScenario: Arbitrary<object> = fc.tuple(oneOf(...LAYOUTS), count(1, 4)).chain(([layout, size]) => {
  const names = ["web", "api", "db", "queue"].slice(0, size);
  const services = names.map((_, i) =>
    merge(anyService(layout), fc.record({ dependsOn: anyDependencies(names.slice(i + 1)) })),
  );
  const pool = merge(
    someOf(
      { hosts: count(2, 7), cores: oneOf(32), preemption: oneOf(true), platform: oneOf("kubernetes", "vsphere") },
      2,
    ),
    fc.constant(layout.inner.length > 0 ? { in: layout.inner } : {}),
  );
  return fc.tuple(fc.tuple(...services), pool, surroundings, releases).map(([drawn, hosts, ...others]) => ({
    ...Object.assign({}, ...others),
    stack: {
      ...(layout.sites && { sites: layout.sites }),
      ...(drawn.some((service) => service.pool) && { pools: { hosts } }),
      services: Object.fromEntries(names.map((name, i) => [name, drawn[i]])),
    },
  }));
});

export const anyClusterScenario: Arbitrary<object> = merge(
  fc
    .tuple(oneOf(...ARCHITECTURES), count(0, 2), oneOf(undefined, undefined, "rack", "zone", "region"))
    .map(([{ name, defaultNodes }, more, kind]) => {
      const nodes = defaultNodes > 1 ? defaultNodes + more : 1;
      const shares = [Math.ceil(nodes / 2), Math.floor(nodes / 2)].filter((share) => share > 0);
      const sites = shares.map((share, i) => ({ name: `site ${i + 1}`, kind, nodes: share }));
      return { architecture: name, nodes, ...(kind && { sites }) };
    }),
  clusterOptions,
  surroundings,
  releases,
);

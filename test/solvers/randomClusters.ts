import fc, { type Arbitrary } from "fast-check";
import { listScenarioProblems } from "../scenario/fixtures.js";

/** A raw section of a scenario. It is written as JSON, which is valid YAML. */
type RawSection = Record<string, unknown>;

/** Generates distributions with means between two values in hours, log-uniformly. */
type DistributionGenerator = (low: number, high: number) => Arbitrary<unknown>;

const hours = (low: number, high: number): Arbitrary<string> =>
  fc
    .noBias(fc.integer({ min: 0, max: 100 }))
    .map((x) => `${Number((low * (high / low) ** (x / 100)).toPrecision(2))}h`);

const exponential: DistributionGenerator = (low, high) => hours(low, high).map((mean) => ({ exponential: mean }));
const skewed: DistributionGenerator = (low, high) =>
  fc.oneof(
    hours(low, high).map((mean) => ({ weibull: { mean, shape: 2 } })),
    hours(low, high).map((mean) => ({ gamma: { mean, shape: 0.5 } })),
    hours(low, high).map((mean) => ({ lognormal: { mean, sigma: 0.8 } })),
  );

/** The distributions to generate for lifetimes and for all other durations. */
interface Distributions {
  readonly life: DistributionGenerator;
  readonly time: DistributionGenerator;
}

/** Distributions that a Markov chain represents exactly. */
export const EXPONENTIAL_ONLY: Distributions = { life: exponential, time: exponential };

const fixed: DistributionGenerator = (low, high) => hours(low, high).map((mean) => ({ deterministic: mean }));

/** Distributions of any kind. */
export const ANY_DISTRIBUTIONS: Distributions = {
  life: (low, high) => fc.oneof(exponential(low, high), skewed(low, high), fixed(low, high)),
  time: (low, high) => fc.oneof(exponential(low, high), skewed(low, high), hours(low, high)),
};

const sometimes = <T>(value: Arbitrary<T>): Arbitrary<T | undefined> =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: value });
const section = (fields: Record<string, Arbitrary<unknown>>): Arbitrary<RawSection> => fc.record(fields);

const DESIGNS = [
  { architecture: "single", nodes: 1 },
  { architecture: "active-passive", nodes: 2 },
  { architecture: "active-passive", nodes: 3 },
  { architecture: "active-active", nodes: 2, service: { need: 1 } },
  { architecture: "active-active", nodes: 3, service: { need: 2 } },
  { architecture: "n+1", nodes: 3 },
  { architecture: "n+m", nodes: 4, service: { spares: 2 } },
  { architecture: "quorum", nodes: 3 },
  { architecture: "orchestrated", nodes: 3, pods: { count: 3, perNode: 2, need: 2 } },
  { architecture: "active-active", nodes: 3, service: { demand: "200/s", capacityPerNode: "100/s" } },
  { architecture: "multi-site", nodes: 4, service: { need: 1 } },
  { architecture: "pilot-light", nodes: 2 },
  { architecture: "warm-standby", nodes: 4, service: { need: 1 } },
  { architecture: "hot-standby", nodes: 2 },
  { architecture: "backup-and-restore", nodes: 1 },
  { architecture: "training", nodes: 3, service: { spares: 1 } },
] as const;

/** The sections that each architecture always gets, so that their distributions are random too. */
const REQUIRED_SECTIONS: Readonly<Record<string, readonly string[]>> = {
  "multi-site": ["sites"],
  "pilot-light": ["sites", "recovery"],
  "warm-standby": ["sites", "recovery"],
  "hot-standby": ["sites", "recovery"],
  "backup-and-restore": ["backup"],
  training: ["checkpoints"],
};

/** Generates one failure mode of a node. */
function mode({ life, time }: Distributions): Arbitrary<RawSection> {
  const restarts = fc.record({ restart: time(0.01, 0.1), tries: fc.constant(2), helps: fc.constantFrom("0%", "60%") });
  const parts = fc.record({ count: fc.constant(2), swap: time(2, 50), nodeDown: sometimes(time(0.1, 2)) });
  return section({
    life: life(200, 5000),
    detection: time(0.01, 0.5),
    repair: time(0.5, 30),
    crew: fc.boolean(),
    recovery: sometimes(fc.oneof(fc.constant("in-place"), restarts)),
    repeats: sometimes(fc.record({ probability: fc.constant("30%"), after: life(5, 50) })),
    parts: sometimes(parts),
  }).filter((raw) => !(raw.parts && isFixed(raw.life)));
}

/**
 * Two parts with a fixed lifetime that were once renewed together never fail separately again, and reaching that state
 * takes decades.
 */
const isFixed = (distribution: unknown): boolean =>
  typeof distribution === "object" && distribution !== null && "deterministic" in distribution;

/** The optional sections that can be added to a cluster independently of each other. */
const features = ({ life, time }: Distributions): Record<string, Arbitrary<unknown>> => ({
  standby: section({
    factor: fc.constantFrom("0%", "50%", "100%"),
    latent: fc.constantFrom("0%", "30%"),
    test: time(20, 500),
  }),
  commonCause: fc.oneof(
    fc.constant({ beta: "10%" }),
    section({
      every: life(500, 5000),
      perNode: fc.constantFrom("50%", "100%"),
      detection: time(0.01, 0.5),
      repair: time(1, 20),
      crew: fc.boolean(),
    }),
  ),
  autoscaling: section({ launch: time(0.05, 2), capacityError: fc.constantFrom("0%", "20%"), retry: time(0.5, 5) }),
  operator: section({ error: fc.constantFrom("5%", "20%"), detection: time(0.01, 0.5), repair: time(0.1, 5) }),
  workingHours: section({ days: fc.constantFrom(5, 7), hours: fc.constantFrom("8h", "16h"), holidays: fc.constant(0) }),
  spareParts: section({ stock: fc.constantFrom(1, 2), reorder: time(20, 300) }),
  storage: section({
    kind: fc.constant("raid"),
    units: fc.constant(3),
    survives: fc.constant(1),
    life: life(1000, 9000),
    rebuild: time(2, 50),
    unreadable: fc.constantFrom("0%", "10%"),
    restore: time(2, 50),
    head: fc.constant("none"),
  }),
  disruptions: section({
    kind: fc.constantFrom("power", "release"),
    every: life(500, 5000),
    found: time(0.01, 0.5),
    mended: time(0.2, 10),
    perNode: sometimes(fc.constant("50%")),
  }).map((raw) => [raw]),
  corruption: section({ every: life(1000, 9000), found: time(0.1, 2), restore: time(0.5, 10) }),
  cascade: fc.constant({ power: 1 }),
  maintenance: section({
    kind: fc.constant("patching"),
    every: fc.oneof(hours(300, 2000), time(300, 2000)),
    takes: time(0.2, 4),
    moves: sometimes(time(0.01, 0.5)),
    rolling: sometimes(fc.constant(false)),
  }).map((raw) => [raw]),
  sites: section({
    life: life(1000, 9000),
    repair: time(1, 50),
    detection: time(0.01, 0.5),
    restart: time(0.01, 0.5),
    destroys: sometimes(fc.constant(true)),
  }),
  network: section({
    nic: sometimes(section({ life: life(300, 5000), repair: time(0.5, 20) })),
    partitions: fc
      .record({ kind: fc.constantFrom("one", "majority"), life: life(200, 3000), repair: time(0.3, 10) })
      .map((raw) => [raw]),
    detection: time(0.01, 0.3),
    resync: time(0.1, 2),
  }),
  quorum: section({
    policy: fc.constantFrom("majority", "votequorum"),
    stop: time(0.005, 0.2),
    noQuorumPolicy: sometimes(fc.constant("freeze")),
  }),
  fencing: section({
    action: time(0.005, 0.3),
    success: fc.constantFrom("80%", "100%"),
    attempts: fc.constantFrom(1, 2),
    confirm: time(0.3, 4),
    reboot: time(0.05, 0.5),
  }),
  replication: fc.oneof(
    section({ mode: fc.constant("async"), lag: time(0.005, 0.5) }),
    section({
      mode: fc.constant("sync"),
      stall: time(0.005, 0.1),
      line: sometimes(section({ life: life(200, 4000), repair: time(0.5, 20) })),
    }),
  ),
  pattern: fc.constant({ hours: Array.from({ length: 24 }, (_, hour) => (hour < 8 ? "40%" : "100%")) }),
  stragglers: section({
    every: life(200, 3000),
    speed: fc.constant("50%"),
    found: time(0.2, 10),
    repair: time(0.2, 10),
  }),
});

/** The sections that only some architectures have, and always need. */
const architectureSections = ({ time }: Distributions): Record<string, Arbitrary<unknown>> => ({
  recovery: section({
    detect: time(0.01, 0.3),
    declare: time(0.05, 1),
    steps: section({
      name: fc.constant("scaleUp"),
      takes: time(0.02, 1),
      success: fc.constantFrom("80%", "100%"),
    }).map((raw) => [raw]),
    manual: time(0.3, 3),
    failback: fc.oneof(fc.constant("never"), section({ after: time(0.2, 20), takes: time(0.005, 0.3) })),
    comeBack: time(0.05, 1),
  }),
  backup: section({
    every: fc.constant("24h"),
    takes: fc.constant("1h"),
    declare: time(0.1, 2),
    provision: time(0.1, 2),
    restore: time(0.2, 5),
  }),
  checkpoints: section({ every: fc.constant("1h"), takes: fc.constant("1min"), restart: time(0.02, 0.5) }),
});

/** Generates the YAML of a small cluster with the given number of extra sections, chosen among those valid for it. */
export function randomCluster(
  distributions: Distributions,
  sections: number,
  platforms: readonly string[] = [],
): Arbitrary<string> {
  const all = features(distributions);
  const names = Object.keys(all);
  return fc
    .record({
      design: fc.constantFrom(...DESIGNS),
      failures: fc.record({ hardware: mode(distributions), application: sometimes(mode(distributions)) }),
      rest: section({
        detection: distributions.time(0.01, 0.5),
        takeover: distributions.time(0.005, 0.5),
        coverage: fc.constantFrom("80%", "100%"),
        manualRecovery: distributions.time(0.5, 5),
        takeoverFailed: fc.constantFrom("goes back", "waits for a person"),
        crews: fc.constantFrom(1, "unlimited"),
      }),
      platform: platforms.length > 0 ? fc.constantFrom(undefined, ...platforms) : fc.constant(undefined),
      inTurn: fc.shuffledSubarray(names, { minLength: names.length }),
      drawn: fc.record({ ...all, ...architectureSections(distributions) }),
    })
    .map(({ design, failures, rest, platform, inTurn, drawn }) => {
      const getSection = (name: string) =>
        name === "sites" ? twoSites(design.nodes, drawn.sites as RawSection) : drawn[name as keyof typeof drawn];
      const own = (REQUIRED_SECTIONS[design.architecture] ?? []).map((name) => [name, getSection(name)]);
      const raw: RawSection = { ...design, node: { failures }, ...rest, ...Object.fromEntries(own) };
      if (platform !== undefined) raw.platform = { name: platform };
      let missing = sections;
      for (const name of inTurn) {
        if (missing === 0) break;
        if (name in raw || listScenarioProblems(toYaml({ ...raw, [name]: getSection(name) })).length > 0) continue;
        raw[name] = getSection(name);
        missing--;
      }
      return toYaml(raw);
    });
}

const toYaml = (raw: RawSection): string =>
  Object.entries(raw)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join("");

/** Returns two sites with identical failures, with the nodes divided between them. */
function twoSites(nodes: number, site: RawSection): RawSection[] {
  const first = Math.ceil(nodes / 2);
  return [
    { name: "east", nodes: first, ...site },
    { name: "west", nodes: nodes - first, ...site },
  ];
}

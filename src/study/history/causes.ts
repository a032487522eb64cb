/** A cause that the words of an incident may name, and that a model may lack. */
export interface Cause {
  readonly name: string;
  readonly words: RegExp;
  /** What brings it into a scenario. */
  readonly section: string;
  /** How an answer's `notModelled` begins to say that the section is missing. */
  readonly missing: string;
  /** One of several kinds in its section, each of which is an origin of downtime. */
  readonly isKind?: boolean;
  /** The outages of an environment that stand for it. Default: those whose name matches `words`. */
  readonly inEnvironment?: RegExp;
}

const disruption = (kind: string) => ({
  section: `disruptions: [{kind: ${kind}}]`,
  missing: "what stops every node",
  isKind: true,
});

export const PLANNED_WORK: Cause = {
  name: "planned work",
  words: /\bmaintenance\b/i,
  section: "maintenance:",
  missing: "planned work",
};

/** The first whose words are there counts. */
export const CAUSES: readonly Cause[] = [
  { name: "certificates", words: /\b(cert|certs|certificates?)\b/i, ...disruption("certificate") },
  { name: "deploys", words: /\b(deploy\w*|release|roll(ed)?[ -]?(out|back))\b/i, ...disruption("release") },
  { name: "configuration", words: /\b(mis)?config/i, ...disruption("configuration") },
  { name: "DNS", words: /\bdns\b/i, ...disruption("dns") },
  {
    name: "mistakes",
    words: /\b((human|operator)[ _]error|mistake\w*|accidental\w*)\b/i,
    section: "operator:",
    missing: "operator error",
  },
  {
    name: "power or site",
    words: /\b(power(?! suppl)|cooling|overheating|data ?cent(er|re))\b/i,
    section: "sites:",
    missing: "loss of the site",
    inEnvironment: /^(region|zone|facility|room|power)$/,
  },
  {
    name: "network",
    words: /\b(network\w*|router|bgp|isp|fib(er|re))\b/i,
    section: "network:",
    missing: "network partitions",
  },
  { name: "overload", words: /\b(overload\w*|traffic (spike|surge)s?)\b/i, ...disruption("overload") },
  { name: "dependencies", words: /\b(dependenc(y|ies)|third[ -]party)\b/i, ...disruption("dependency") },
  PLANNED_WORK,
];

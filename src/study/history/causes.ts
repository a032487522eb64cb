/** A cause that an incident's description may name and that a model may lack. */
export interface Cause {
  readonly name: string;
  readonly words: RegExp;
  /** The scenario section that models it. */
  readonly section: string;
  /** The start of the `notModelled` entry by which a result reports that the section is missing. */
  readonly missing: string;
  /** True if it is one of several kinds in its section, each a separate origin of downtime. */
  readonly isKind?: boolean;
  /** Matches the environment's outages that represent it. Default: `pattern`. */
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

/** The known causes of incidents. The first whose pattern matches applies. */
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

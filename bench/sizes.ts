/**
 * Generators for scenarios of any size, used by `npm run bench -- scale` and by tests that compare large ones with closed
 * forms.
 */

export const generateList = <T>(count: number, create: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => create(i));

/** Servers and one spare that decide by majority quorum over a network. */
export const quorumClusterScenario = (nodes: number): string =>
  `architecture: n+1\nnodes: ${nodes}\nnetwork: {}\nquorum: {policy: majority}\nhorizon: 1y\n`;

/**
 * Servers in racks of 50, each rack linked to two spines, with one spare per 50. NICs, switches and links fail, and
 * lost nodes are fenced.
 */
export const rackClusterScenario = (nodes: number): string => `architecture: n+m
nodes: ${nodes}
service: {spares: ${nodes / 50}}
network:
  nic: {}
  switch: {}
  racks: [${generateList(nodes / 50, (i) => `{name: r${i}, nodes: 50}`).join(", ")}, {name: a, nodes: 0}, {name: b, nodes: 0}]
  links: [${generateList(nodes / 50, (i) => `{between: [r${i}, a]}, {between: [r${i}, b]}`).join(", ")}]
quorum: {policy: majority}
fencing: {}
horizon: 1y
`;

/** Returns the dependencies of service `s` out of `services`. */
type Shape = (s: number, services: number) => readonly string[];

export const DEPENDENCY_SHAPES = {
  chain: (s, services) => (s + 1 < services ? [`s${s + 1}`] : []),
  /** The first service depends on all others. */
  star: (s, services) => (s === 0 ? generateList(services - 1, (i) => `s${i + 1}`) : []),
  /** All other services depend on the first. */
  hub: (s) => (s === 0 ? [] : ["s0"]),
  /** Layers of five, where each service needs three of the next layer. Users see all of the first layer. */
  layers(s, services) {
    const next = s - (s % 5) + 5;
    return next < services ? [`{anyOf: [${generateList(5, (i) => `s${next + i}`).join(", ")}], need: 3}`] : [];
  },
  /** Each service needs the next one or a distant one, which no decision diagram of usable size can represent. */
  tangle: (s, services) =>
    s + 2 < services ? [`{anyOf: [s${s + 1}, s${s + 2 + ((s * s * 7919) % (services - s - 2))}]}`] : [],
} as const satisfies Record<string, Shape>;

export const EXTERNAL_SERVICE = "availability: 99.999%, outage: 30min";

/** Returns a stack of services with the given dependency shape. `own` gives each service's own settings. */
export function stackScenario(
  services: number,
  shape: Shape,
  own: (s: number) => string = () => EXTERNAL_SERVICE,
): string {
  const lines = generateList(services, (s) => {
    const needs = shape(s, services);
    return `    s${s}: {${own(s)}${needs.length > 0 ? `, dependsOn: [${needs.join(", ")}]` : ""}}\n`;
  });
  return `stack:\n  services:\n${lines.join("")}`;
}

/** Servers with exponential failures and repairs that are down 0.1% of the time, so their chains are solved exactly. */
export const EXPONENTIAL_SERVERS = `node: {failures: {hardware: {mtbf: {exponential: 9990h}, mttr: {exponential: 10h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
`;

/** Returns a single-server scenario with `count` expectations. */
export const expectationsScenario = (count: number, create: (i: number) => string): string =>
  `architecture: single\n${EXPONENTIAL_SERVERS}expect:\n${generateList(count, (i) => `  - {${create(i)}}\n`).join("")}`;

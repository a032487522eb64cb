import { domainNames, everyDomain } from "../../cluster/site/sitesSection.js";
import { knownName } from "../../input/diagnostics/knownName.js";
import { type Finding, MOST_PROBLEMS, type PathPart, quote } from "../../input/diagnostics/problem.js";
import { oneTimeFindings } from "../../objectives/byClass.js";
import { FIELDS_OF_ONE_CLUSTER } from "../../objectives/registry.js";
import type { Written } from "../schema.js";
import { COMMON, isCluster, namedBy, scenarioOfService, seenBy } from "./stackAsked.js";
import {
  MOST_SERVICES,
  tooManyServices,
  type WrittenDependency,
  type WrittenService,
  type WrittenStack,
} from "./stackSchema.js";

/** The error for a stack given to a command that needs a single cluster. */
export const NOT_ONE_CLUSTER: Finding = {
  path: ["stack"],
  message: "is answered by run and solve, and held to its expectations by verify; this asks for one cluster",
  at: "key",
};

/** The top-level keys allowed in a scenario with a stack. All other keys describe one cluster. */
export const OF_THE_WHOLE: readonly string[] = [
  ...["stack", "$schema", "title", "description", "horizon", "warmup", "seed", "objectives", "prices", "expect"],
  ...["environment", "changes", "practices", "calibration", "downtimeCost", "slaCredit", "slo"],
  ...COMMON,
];

const OF_ONE_CLUSTER = "is asked of one cluster, not of a stack: run the service alone";

/** Workload keys, which a stack does not support: the work would also stop whenever a dependency is down. */
const WORK = ["stream", "batch", "requests", "pattern"] as const satisfies readonly (keyof WrittenService)[];

/**
 * Finds errors in a stack and in each of its clusters.
 * @param check finds the errors in a single-cluster scenario.
 */
export function stackFindings(written: Written, stack: WrittenStack, check: (alone: Written) => Finding[]): Finding[] {
  const services = Object.entries(stack.services);
  if (services.length === 0)
    return [{ path: ["stack", "services"], message: "needs at least one service", example: "web: {…}" }];
  if (services.length > MOST_SERVICES)
    return [{ path: ["stack", "services"], message: tooManyServices(services.length), at: "key" }];
  const known = knownAmong(Object.keys(stack.services));
  return [
    ...strayFindings(written),
    ...siteFindings(stack),
    ...services.flatMap(([name, service]) => serviceFindings(written, name, service, check)),
    ...services.flatMap(([name, service]) => dependencyFindings(name, service, known)),
    ...seenFindings(stack, known),
    ...cycleFindings(stack),
  ];
}

type Known = (path: readonly PathPart[], name: string) => Finding[];

/**
 * Creates a check for unknown service names. It stops at `MAX_PROBLEMS`, because each suggestion searches all names.
 */
function knownAmong(names: readonly string[]): Known {
  const all = new Set(names);
  let told = 0;
  return (path, name) => (all.has(name) || told++ >= MOST_PROBLEMS ? [] : knownName("service", path, name, names));
}

function strayFindings(written: Written): Finding[] {
  const stray = Object.entries(written).filter(([key, value]) => value !== undefined && !OF_THE_WHOLE.includes(key));
  const messageOf = (key: string) =>
    (WORK as readonly string[]).includes(key)
      ? OF_ONE_CLUSTER
      : "stands beside stack; say it in the service that it is about";
  const asked = written.objectives ?? {};
  const notAsked = FIELDS_OF_ONE_CLUSTER.filter((key) => key in asked);
  return [
    ...stray.map(([key]): Finding => {
      const suggestion = key === "sites" ? "stack.sites" : undefined;
      return { path: [key], message: messageOf(key), suggestion, at: "key" };
    }),
    ...oneTimeFindings(asked, "a stack as a whole is held against one time"),
    ...notAsked.map((key): Finding => {
      return { path: ["objectives", key], message: OF_ONE_CLUSTER, at: "key" };
    }),
  ];
}

function serviceFindings(
  written: Written,
  name: string,
  service: WrittenService,
  check: (alone: Written) => Finding[],
): Finding[] {
  const path = ["stack", "services", name];
  const { availability, outage } = service;
  if (availability !== undefined && isCluster(service)) {
    const message = "stands beside a cluster, whose availability is what is asked; keep one of them";
    return [{ path: [...path, "availability"], message, at: "key" }];
  }
  if (availability === 0) return [{ path: [...path, "availability"], message: "means that it is never there" }];
  if (outage !== undefined && availability === undefined) {
    const message = "is told of a service that others run, beside its availability";
    return [
      {
        path: [...path, "outage"],
        message,
        example: "availability: 99.95%",
        at: "key",
        reads: [`stack.services.${name}.availability`],
      },
    ];
  }
  const misplaced = placeFindings(path, service, written.stack?.sites ?? []);
  if (misplaced.length > 0 || !isCluster(service)) return misplaced;
  const work = WORK.filter((key) => service[key] !== undefined);
  if (work.length > 0) return work.map((key) => ({ path: [...path, key], message: OF_ONE_CLUSTER, at: "key" }));
  const isOwn = ([key = ""]: readonly PathPart[]) => key in service || !(key in written);
  return check(scenarioOfService(written, name, service)).map((finding) => {
    if (!isOwn(finding.path)) return finding;
    // The sites come from the stack, so report the error at the service's `in`, which says how many nodes are where.
    const own = service.in && finding.path[0] === "sites" ? ["in"] : finding.path;
    return { ...finding, path: [...path, ...own] };
  });
}

/** Checks a service's `in`: the sites must exist, and the service must be able to have any. */
function placeFindings(
  path: readonly PathPart[],
  service: WrittenService,
  sites: NonNullable<WrittenStack["sites"]>,
): Finding[] {
  const { in: places, nodes } = service;
  if (places === undefined) return [];
  const at = [...path, "in"];
  if (!isCluster(service)) return [{ path: at, message: "is told of a cluster, whose nodes are somewhere", at: "key" }];
  if (service.sites) return [{ path: at, message: "stands beside sites of its own; keep one of them", at: "key" }];
  const names = Array.isArray(places) ? places : Object.keys(places);
  const every = everyDomain(sites).map(({ domain }) => domain);
  const known = every.map(({ name }) => name);
  const unknown = names.flatMap((name, i) =>
    knownName("site", [...at, Array.isArray(places) ? i : name], name, known, "there are no stack.sites"),
  );
  if (unknown.length > 0) return unknown.map((finding) => ({ ...finding, reads: ["stack.sites"] }));
  const around = every.find(({ name, inside }) => inside && names.includes(name));
  if (around) {
    const message = `has others inside: say in which of them (${domainNames(around.inside).join(", ")})`;
    return [{ path: at, message: `${quote(around.name)} ${message}` }];
  }
  if (names.some((name, i) => names.indexOf(name) < i)) return [{ path: at, message: "names one of them twice" }];
  if (nodes !== undefined || !Array.isArray(places)) return [];
  return [
    {
      path: [...path, "nodes"],
      message: "is missing: say how many are spread over them",
      suggestion: `${names.length}`,
    },
  ];
}

/** Checks the stack's sites, whose nodes come only from the services placed in them. */
function siteFindings({ sites = [], services }: WrittenStack): Finding[] {
  const used = new Set(
    Object.values(services).flatMap(({ in: of = [] }) => (Array.isArray(of) ? of : Object.keys(of))),
  );
  const every = everyDomain(sites, ["stack", "sites"]);
  return every.flatMap(({ domain, path }, i): Finding[] => {
    const { name, inside } = domain;
    const stray = (["nodes", "crews"] as const).filter((key) => domain[key] !== undefined);
    const message = "is not said here: each service says how many of its nodes are in it, and has crews of its own";
    const twice = every.findIndex((other) => other.domain.name === name) < i;
    const at = [...path, "name"];
    return [
      ...stray.map((key): Finding => ({ path: [...path, key], message, at: "key" })),
      ...(inside || used.has(name) ? [] : [{ path: at, message: `no service is in ${quote(name)}` }]),
      ...(twice ? [{ path: at, message: `${quote(name)} names two sites` }] : []),
    ];
  });
}

function dependencyFindings(name: string, { dependsOn = [] }: WrittenService, known: Known): Finding[] {
  return dependsOn.flatMap((dependency, i): Finding[] => {
    const path = ["stack", "services", name, "dependsOn", i];
    const { names: needed, need } = namedBy(dependency);
    const told = needed.flatMap((one, n) =>
      known(placeOf(path, dependency, n), one).map((finding) => ({
        ...finding,
        reads: [`stack.services.${one}`],
      })),
    );
    return [...told, ...countFindings(path, needed, need), ...softFindings(path, dependency)];
  });
}

/** Returns the path of the n-th name in a dependency. */
function placeOf(path: readonly PathPart[], dependency: WrittenDependency, n: number): readonly PathPart[] {
  if (typeof dependency === "string") return path;
  return dependency.anyOf ? [...path, "anyOf", n] : [...path, "name"];
}

function countFindings(path: readonly PathPart[], names: readonly string[], need: number): Finding[] {
  const twice = names.find((name, i) => names.indexOf(name) < i);
  if (twice !== undefined) return [{ path: [...path, "anyOf"], message: `names ${quote(twice)} twice` }];
  if (need <= names.length) return [];
  return [{ path: [...path, "need"], message: `${need} are needed of ${names.length}`, suggestion: `${names.length}` }];
}

function softFindings(path: readonly PathPart[], dependency: WrittenDependency): Finding[] {
  if (typeof dependency === "string" || dependency.takesDown === undefined || dependency.hard === false) return [];
  const message = "is told of a soft dependency: an outage of a hard one always takes the service down";
  return [{ path: [...path, "takesDown"], message, suggestion: "hard: false", at: "key" }];
}

function seenFindings(stack: WrittenStack, known: Known): Finding[] {
  if (stack.usersSee === undefined) return [];
  const path = (i: number) => ["stack", "usersSee", ...(Array.isArray(stack.usersSee) ? [i] : [])];
  return seenBy(stack).flatMap((name, i) => known(path(i), name));
}

/** Reports the first dependency cycle found. */
function cycleFindings({ services }: WrittenStack): Finding[] {
  const done = new Set<string>();
  const way = new Set<string>();
  const round = (name: string): readonly string[] | undefined => {
    if (way.has(name)) return [...way, name].slice([...way].indexOf(name));
    if (done.has(name) || !Object.hasOwn(services, name)) return undefined;
    way.add(name);
    for (const next of (services[name]!.dependsOn ?? []).flatMap((one) => namedBy(one).names)) {
      const found = round(next);
      if (found) return found;
    }
    way.delete(name);
    done.add(name);
    return undefined;
  };
  for (const name of Object.keys(services)) {
    const found = round(name);
    if (!found) continue;
    const message = `depends on itself: ${found.join(" → ")}`;
    return [{ path: ["stack", "services", found[0]!, "dependsOn"], message }];
  }
  return [];
}

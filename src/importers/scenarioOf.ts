import { designsThat } from "../architectures/registry.js";
import { counted, said } from "../input/format/said.js";
import { placeText } from "../input/source/source.js";
import { writtenDuration } from "../input/units/duration.js";
import { commentedYaml, type Field } from "../input/yaml/commentedYaml.js";
import type { Change, Service, Value } from "./description/service.js";

/** Lists the fields of a service that have a value, with their paths. */
export const valuesOf = ({ fields }: Pick<Service, "fields">): [path: string, value: Value][] =>
  Object.entries(fields).filter((entry): entry is [string, Value] => entry[1] !== undefined);

/** Returns an imported value in scenario notation. */
export const notated = ({ value, written }: Value): unknown => (written ? writtenDuration(Number(value)) : value);

export const nodesOf = ({ fields }: Service): number => Number(fields.nodes?.value ?? 1);

/** Summarizes a service: "Patroni on etcd, ttl 30 s, 3 nodes". */
export const summaryOf = (service: Service): string =>
  said(service.summary, service.design && counted(nodesOf(service), "node")).join(", ");

/**
 * Returns the architecture of a service, or undefined for an external one. A scheduler keeps its architecture even on
 * one node.
 */
export function architectureOf(service: Service): string | undefined {
  const { design } = service;
  if (design === undefined) return undefined;
  const isAlone = nodesOf(service) === 1 && design !== "placesPods";
  return designsThat((traits) => (isAlone ? traits.strategy === "none" : traits[design]))[0];
}

/**
 * Returns a copy of a service with a change applied. A platform setting that counts the nodes follows the new node
 * count.
 */
export function changed(service: Service, { fields = {}, ...others }: Change = {}): Service {
  const isReplaced = (path: string) => Object.keys(fields).some((other) => `${path}.`.startsWith(`${other}.`));
  const given = Object.entries(fields).map(([path, value]) => [path, value === undefined ? value : { value, why: "" }]);
  const nodes = Object.fromEntries(given).nodes ?? service.fields.nodes;
  const kept = valuesOf(service)
    .filter(([path]) => !isReplaced(path))
    .map(([path, value]) => [path, value === service.fields.nodes ? nodes : value]);
  return { ...service, ...others, fields: Object.fromEntries([...kept, ...given]) };
}

/**
 * Formats services as scenario YAML: a cluster for one service, a stack for several. Each value's comment gives its
 * source line.
 */
export function scenarioOf(
  services: readonly Service[],
  title: string,
  heading: readonly string[] = [],
  topFields: readonly Field[] = [],
): string {
  const [first] = services;
  const fields = services.length === 1 && first!.design ? alone(first!) : inStack(services);
  return commentedYaml([{ path: ["title"], value: title }, ...topFields, ...fields], heading);
}

const alone = (service: Service): Field[] =>
  said<Field>(fieldsOf(service), service.domains?.length ? { path: ["sites"], value: service.domains } : undefined);

function inStack(services: readonly Service[]): Field[] {
  const usedBy = ({ domains = [] }: Service) => domains.filter(({ nodes }) => nodes > 0);
  const shared = services.filter((service) => usedBy(service).length === service.domains?.length);
  const sites = new Map(shared.flatMap(usedBy).map(({ name, kind }) => [name, { name, kind }]));
  const names = new Set(services.map(({ name }) => name));
  const each = services.flatMap((service) => {
    const needed = (service.dependsOn ?? []).filter((name) => names.has(name));
    const places = Object.fromEntries(usedBy(service).map(({ name, nodes }) => [name, nodes]));
    // Every site of a stack must hold nodes, so a service with a witness-only site keeps its own sites.
    const isShared = shared.includes(service) && usedBy(service).length > 0;
    const own = said<Field>(
      isShared ? [...fieldsOf(service), { path: ["in"], value: places }] : alone(service),
      needed.length > 0 && { path: ["dependsOn"], value: needed },
    );
    return own
      .filter(({ path }) => path[0] !== "prices")
      .map((field) => ({ ...field, path: ["stack", "services", service.name, ...field.path] }));
  });
  // A stack has one price list.
  const prices = services.flatMap(fieldsOf).find(({ path }) => path[0] === "prices");
  return said<Field>(prices, sites.size > 0 && { path: ["stack", "sites"], value: [...sites.values()] }, each);
}

function fieldsOf(service: Service): Field[] {
  const architecture = architectureOf(service);
  return said<Field>(
    architecture && {
      path: ["architecture"],
      value: architecture,
      comment: `${placeText(service.at)}: ${service.summary}`,
    },
    valuesOf(service).map(([path, value]) => ({
      path: path.split("."),
      value: notated(value),
      comment: originOf(value),
    })),
  );
}

function originOf({ why, at, isAssumed, written }: Value): string | undefined {
  if (isAssumed) return `assumed: ${why}`;
  if (at) return `${placeText(at)}: ${why}`;
  return written ? `${why} is not in the file: its default` : why || undefined;
}

/** Returns the values of a service as a standalone cluster, by scenario path. */
export const valuesIn = (service: Service): Record<string, unknown> =>
  Object.fromEntries(alone(service).map(({ path, value }) => [path.join("."), value]));

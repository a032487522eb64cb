import { designsThat } from "../architectures/registry.js";
import { counted, said } from "../input/format/said.js";
import { placeText } from "../input/source/source.js";
import { writtenDuration } from "../input/units/duration.js";
import { commentedYaml, type Field } from "../input/yaml/commentedYaml.js";
import type { Change, Service, Value } from "./description/service.js";

/** The fields of a service that hold something. */
export const valuesOf = ({ fields }: Pick<Service, "fields">): [path: string, value: Value][] =>
  Object.entries(fields).filter((entry): entry is [string, Value] => entry[1] !== undefined);

/** A value as a scenario has it. */
export const notated = ({ value, written }: Value): unknown => (written ? writtenDuration(Number(value)) : value);

export const nodesOf = ({ fields }: Service): number => Number(fields.nodes?.value ?? 1);

/** "Patroni on etcd, ttl 30 s, 3 nodes". */
export const summaryOf = (service: Service): string =>
  said(service.summary, service.design && counted(nodesOf(service), "node")).join(", ");

/** Undefined of what others run. A scheduler has work to do on one node too. */
export function architectureOf(service: Service): string | undefined {
  const { design } = service;
  if (design === undefined) return undefined;
  const isAlone = nodesOf(service) === 1 && design !== "placesPods";
  return designsThat((traits) => (isAlone ? traits.strategy === "none" : traits[design]))[0];
}

/** The service with something else in it; a platform that counts its nodes goes on doing so. */
export function changed(service: Service, { fields = {}, ...others }: Change = {}): Service {
  const isReplaced = (path: string) => Object.keys(fields).some((other) => `${path}.`.startsWith(`${other}.`));
  const given = Object.entries(fields).map(([path, value]) => [path, value === undefined ? value : { value, why: "" }]);
  const nodes = Object.fromEntries(given).nodes ?? service.fields.nodes;
  const kept = valuesOf(service)
    .filter(([path]) => !isReplaced(path))
    .map(([path, value]) => [path, value === service.fields.nodes ? nodes : value]);
  return { ...service, ...others, fields: Object.fromEntries([...kept, ...given]) };
}

/** The scenario of some services: of one a cluster, of several a stack. Each value has the line it came from. */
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
    // The sites of a stack hold nodes: a service with one for its witness alone keeps its own.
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

/** What a service is by itself, by the paths of a scenario. */
export const valuesIn = (service: Service): Record<string, unknown> =>
  Object.fromEntries(alone(service).map(({ path, value }) => [path.join("."), value]));

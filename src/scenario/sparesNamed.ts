import { ARCHITECTURES } from "../architectures/registry.js";
import type { Finding, PathPart } from "../input/diagnostics/problem.js";
import { alike } from "../input/document/keys.js";

interface Named {
  /** The architecture's registered name. */
  readonly architecture: string;
  readonly spares: number;
}

/**
 * Parses an architecture name that includes the number of spares, such as n+2. Returns undefined for any other name.
 */
export function sparesIn(written: unknown): Named | undefined {
  for (const { name: architecture, namesWithSpares } of ARCHITECTURES) {
    const spares = namesWithSpares?.exec(alike(String(written)))?.[1];
    if (spares !== undefined) return { architecture, spares: Number(spares) };
  }
  return undefined;
}

interface Spared {
  readonly data: unknown;
  readonly findings: readonly Finding[];
}

/** Expands `architecture: n+2` to n+m with two spares, including in each service of a stack. */
export function withSparesNamed(data: unknown, path: readonly PathPart[] = []): Spared {
  if (typeof data !== "object" || data === null) return { data, findings: [] };
  const { architecture, service, stack } = data as Readonly<Record<string, unknown>>;
  const named = sparesIn(architecture);
  if (named) return spared(data, named, (service ?? {}) as object, path);
  const services = (stack as { readonly services?: object } | undefined)?.services;
  if (path.length > 0 || typeof services !== "object" || services === null) return { data, findings: [] };
  const read = Object.entries(services).map(
    ([name, one]) => [name, withSparesNamed(one, ["stack", "services", name])] as const,
  );
  if (read.every(([name, { data }]) => data === (services as Record<string, unknown>)[name]))
    return { data, findings: [] };
  const whole = Object.fromEntries(read.map(([name, { data }]) => [name, data]));
  return {
    data: { ...data, stack: { ...(stack as object), services: whole } },
    findings: read.flatMap(([, { findings }]) => findings),
  };
}

function spared(
  data: object,
  { architecture, spares }: Named,
  service: { readonly spares?: unknown },
  path: readonly PathPart[],
): Spared {
  const { spares: said = spares } = service;
  const whole = { ...data, architecture, service: { ...service, spares: said } };
  if (said === spares) return { data: whole, findings: [] };
  const message = `has ${spares} spares, and service.spares says ${said}; keep one of them`;
  return { data: whole, findings: [{ path: [...path, "architecture"], message, suggestion: architecture }] };
}

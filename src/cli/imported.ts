import { loadCatalogue } from "../api/catalogue.js";
import { inputProblem, requireValid } from "../api/inputProblems.js";
import type { Finding, Service } from "../importers/description/service.js";
import { architectureOf, changed, nodesOf, summaryOf } from "../importers/scenarioOf.js";
import { type System, systemIn } from "../importers/system.js";
import { nearest } from "../input/diagnostics/nearest.js";
import { printable } from "../input/diagnostics/printable.js";
import { quote } from "../input/diagnostics/problem.js";
import { alike } from "../input/document/keys.js";
import { stripCountedNoun } from "../input/document/scalars.js";
import { understoodText } from "../report/review/reviewText.js";
import { OF_THE_WHOLE } from "../scenario/stack/stackChecks.js";
import { importedOf } from "../study/review/imported.js";
import { readSource, standFor } from "./files.js";
import type { Flags } from "./flags/given.js";
import { textStyle } from "./flags/outputFlags.js";
import { overridesOf } from "./flags/scenarioFlags.js";

/**
 * What a command makes of imported files: a stack of dependent services, one cluster, one cluster on a platform, or the
 * requirements for a plan.
 */
export type About = "stack" | "cluster" | "platform" | "needs";

/**
 * Reads the system that `files` describe together, restricted to one service if `service` is given.
 * @throws InputError
 */
export function systemOf(files: readonly string[], service?: unknown): System {
  const system = requireValid(systemIn(files.map(readSource), loadCatalogue()));
  return service === undefined ? system : { ...system, services: [named(system, String(service))], aside: [] };
}

function named({ services }: System, name: string): Service {
  const found = services.find((one) => one.name === name) ?? services.find((one) => alike(one.name) === alike(name));
  if (found) return { ...found, findings: [...(found.findings ?? []), ...(found.toldOfOthers ?? [])] };
  const names = services.map((one) => one.name);
  throw inputProblem("--service", `${quote(name)} is none of these: ${names.join(", ")}`, nearest(name, names));
}

/**
 * Imports config files and makes the first of them read as the resulting scenario. Reports and evidence then embed that
 * scenario, and no passwords.
 * @returns a description of the import.
 * @throws InputError
 */
export function takeAsScenario(files: readonly string[], flags: Flags, about: About): string {
  const system = systemOf(files, flags.service);
  const isOfAll = Object.keys(overridesOf(flags)).every((path) => OF_THE_WHOLE.includes(path.split(".")[0]!));
  const services = about === "stack" && isOfAll ? system.services : [oneOf(system, about)];
  const [first] = services as [Service];
  if (about === "platform" && !first.fields["platform.name"] && flags.platform === undefined)
    throw inputProblem(files[0]!, `has no failover to play (${summaryOf(first)}); hasim check says what it lacks`);
  const others = system.services.filter((one) => !services.includes(one)).map(({ name }) => name);
  const asked = services.map((one) => (about === "needs" ? asToday(one) : one));
  const imported = importedOf({
    ...system,
    services: asked.map((one) => withNodes(onPlatform(one, flags.platform), flags.nodes)),
  });
  standFor(files[0]!, imported.scenario);
  return printable(understoodText(imported, findingsIn(system), others, textStyle().width));
}

export const findingsIn = ({ services, aside }: System): Finding[] =>
  [...services, ...aside].flatMap(({ findings = [] }) => findings);

function oneOf({ services }: System, about: About): Service {
  const clusters = services.filter(({ design, isGuest }) => design && !isGuest);
  const drilled = about === "platform" ? clusters.find(({ fields }) => fields["platform.name"]) : undefined;
  return drilled ?? clusters.find((one) => nodesOf(one) > 1) ?? clusters[0] ?? services[0]!;
}

/** Applies the node count of a flag to a service, spreading the nodes over its failure domains. */
function withNodes(service: Service, given: unknown): Service {
  const nodes = Number(stripCountedNoun(String(given), ["nodes"]));
  if (!Number.isInteger(nodes) || nodes < 1) return service;
  const used = service.domains?.filter((domain) => domain.nodes > 0) ?? [];
  const domains = service.domains?.map((domain) =>
    used.includes(domain)
      ? { ...domain, nodes: Math.max(0, Math.ceil((nodes - used.indexOf(domain)) / used.length)) }
      : domain,
  );
  return changed(service, { domains, fields: { nodes } });
}

/** Drops a service's platform settings if a flag selects another platform, to which they would mean nothing. */
const onPlatform = (service: Service, given: unknown): Service =>
  given === undefined || alike(String(given)) === alike(String(service.fields["platform.name"]?.value))
    ? service
    : changed({ ...service, summary: `${service.summary}, here on ${given}` }, { fields: { platform: undefined } });

/**
 * Marks a service as the current design of a plan. A plan uses only the failure domains it is given, and a region has
 * three zones, so missing ones are added.
 */
function asToday(service: Service): Service {
  const { domains = [] } = service;
  const missing =
    domains.length > 0 && domains.every(({ kind }) => kind === "zone")
      ? ["a second zone", "a third zone"].slice(domains.length - 1)
      : [];
  return changed(service, {
    domains: [...domains, ...missing.map((name) => ({ name, kind: "zone" as const, nodes: 0 }))],
    fields: { "needs.today": { architecture: architectureOf(service), nodes: nodesOf(service) } },
  });
}

import { architectureNamed } from "../architectures/registry.js";
import { MOST_PROBLEMS, type Problem } from "../input/diagnostics/problem.js";
import type { Catalogue } from "../input/presets/presets.js";
import { lineAt, type Place, placeText, type Source, Unreadable } from "../input/source/source.js";
import { readScenario } from "../scenario/readScenario.js";
import type { Format } from "./description/format.js";
import { type LeftOut, Notes } from "./description/notes.js";
import type { Service } from "./description/service.js";
import { inForce } from "./inForce.js";
import { joined, type Told } from "./join.js";
import { FILE_FORMATS } from "./registry.js";
import { scenarioOf, valuesOf } from "./scenarioOf.js";
import type { ImportedSlo } from "./slo/select.js";
import { separateSlos } from "./slo/separate.js";

/** The system that a set of config files describes. */
export interface System {
  readonly files: readonly { readonly file: string; readonly format: string }[];
  /** The modeled services; at least one. */
  readonly services: readonly Service[];
  /** Services that the files only refer to, and that appear in no scenario. */
  readonly aside: readonly Service[];
  readonly leftOut: readonly LeftOut[];
  /** The SLO that Sloth, Pyrra or OpenSLO documents among the files define. */
  readonly slo?: ImportedSlo | undefined;
  /** Where and how the files show that the system runs in a cloud, if they do. */
  readonly cloudEvidence: string | undefined;
}

export const formatOf = (source: Source): Format | undefined => FILE_FORMATS.find((one) => one.recognises(source));

/**
 * Imports other programs' config files as one system, or returns all their problems. Never throws because of their
 * content.
 */
export function systemIn(
  given: readonly Source[],
  catalogue: Catalogue,
): System | { readonly problems: readonly Problem[] } {
  const slos = separateSlos(given);
  if (slos.problems.length > 0) return { problems: slos.problems };
  const sources = given.filter((source) => !slos.dedicated.has(source));
  const notes = new Notes();
  const formats = sources.map(formatOf);
  const told = [...new Set(formats)].flatMap((format) => {
    const own = sources.filter((_, i) => formats[i] === format);
    if (format) return toldBy(format, own, notes);
    notes.problems.push(...own.map(unknownFile));
    return [];
  });
  if (notes.problems.length > 0) return { problems: once(notes.problems).slice(0, MOST_PROBLEMS) };
  const all = joined(told).map((service) => inForce(service, catalogue));
  const problems = all.flatMap((service) => beyondTheModel(service, catalogue));
  if (problems.length > 0) return { problems: once(problems).slice(0, MOST_PROBLEMS) };
  const aside = all.filter(({ standIn }) => standIn?.isAside);
  for (const { at, summary } of aside) notes.leaveOut(at, `outages of ${summary}, of which the files say too little`);
  for (const { at, standIn, format } of told)
    if (standIn?.leavesOut && !aside.some((one) => one.format === format)) notes.leaveOut(at, standIn.leavesOut);
  return {
    files: [
      ...sources.map(({ file }, i) => ({ file, format: formats[i]!.name })),
      ...[...slos.dedicated].map(([{ file }, format]) => ({ file, format })),
    ],
    slo: slos.slo,
    services: all.filter((service) => !aside.includes(service)),
    aside,
    leftOut: once(notes.leftOut),
    cloudEvidence: findCloudEvidence(sources, all),
  };
}

const once = <T>(all: readonly T[]): T[] => [...new Map(all.map((one) => [JSON.stringify(one), one])).values()];

function unknownFile({ file }: Source): Problem {
  const known = FILE_FORMATS.map(({ name }) => name).join(", ");
  return { file, path: "", message: `is no scenario, and no file of a kind that hasim reads (${known})` };
}

function toldBy(format: Format, sources: readonly Source[], notes: Notes): Told[] {
  try {
    const services = format.read(sources, notes);
    if (services.length === 0 && notes.problems.length === 0)
      throw new Unreadable(sources[0]!, `is a file of ${format.name} that describes nothing which serves`);
    return services.map((service) => ({ ...service, format: format.name }));
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    notes.problems.push(error.problem);
    return [];
  }
}

/** Validates a service as a scenario, and reports each error at the source line of the value. */
function beyondTheModel(service: Service, catalogue: Catalogue): Problem[] {
  const read = readScenario(scenarioOf([service], service.name), service.at.file, catalogue);
  const wrong =
    "problems" in read
      ? read.problems
      : service.design
        ? architectureNamed(read.scenario.architecture)!.complaints(read.scenario.spec)
        : [];
  return wrong.map(({ path, message }) => {
    const [, value] = valuesOf(service).find(([field]) => `${path}.`.startsWith(`${field}.`)) ?? [];
    return { ...(value?.at ?? service.at), path: value?.why || path, message };
  });
}

/**
 * Signs that a system runs at a cloud provider. Image registries and object stores are not among them, because servers anywhere
 * use those.
 */
const CLOUD_SIGNS: readonly (readonly [what: string, pattern: RegExp])[] = [
  [
    "a cloud provider's zone",
    /\b(?:(?:us|eu|ap|sa|ca|me|af|il|mx|cn)-(?:gov-)?(?:central|(?:north|south)(?:east|west)?|east|west)-\d[a-f]|(?:us|europe|asia|australia|me|africa|(?:north|south)america)-[a-z]{4,9}\d{1,2}-[a-f])\b/,
  ],
  [
    "a managed Kubernetes service",
    /\b(?:eks\.amazonaws\.com|cloud\.google\.com\/(?:gke-|neg\b|backend-config)|(?:iam|networking)\.gke\.io|kubernetes\.azure\.com)/,
  ],
  [
    "a cloud provider's disk or load balancer",
    /\b(?:kubernetes\.io\/(?:aws-ebs|gce-pd|azure-disk|(?:aws|azure)-load-balancer)|e[bf]s\.csi\.aws\.com|pd\.csi\.storage\.gke\.io|disk\.csi\.azure\.com)/,
  ],
  [
    "a cloud provider's host name",
    /\.(?:(?:ec2|compute)\.internal|(?:rds|elb|cache|compute(?:-1)?)\.amazonaws\.com|cloudapp\.(?:net|azure\.com)|database\.azure\.com)\b/,
  ],
  [
    "a cloud provider's cluster agent",
    /\b(?:fence_(?:aws|azure_arm|gce)|aws-vpc-move-ip|aws[ev]ip|azure-lb|gcp-vpc-move-(?:vip|route))\b/,
  ],
];

/**
 * Describes where and how config files show that a system runs in a cloud, without quoting them. Returns undefined if
 * they do not.
 */
function findCloudEvidence(sources: readonly Source[], services: readonly Service[]): string | undefined {
  const describe = (at: Place, what: string): string => `${placeText(at)}: ${what}`;
  const rented = services.find(({ fields }) => fields.prices?.value === "cloud");
  if (rented) return describe(rented.at, "a cloud provider's machines");
  for (const { file, text } of sources) {
    const code = text.replace(/(?<!\S)#.*/g, "");
    for (const [what, pattern] of CLOUD_SIGNS) {
      const offset = code.search(pattern);
      if (offset >= 0) return describe({ file, line: lineAt(code, offset) }, what);
    }
  }
  return undefined;
}

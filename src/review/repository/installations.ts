// Repositories often hold the same system several times: for each cloud, as one file and as a folder, or for
// environments with unusual names. Such installations are recognized by the services that they define.

import { joinWithAnd } from "../../input/format/wordingHelpers.js";
import { groupBy, sumBy, unique } from "../../kernel/collections.js";
import {
  CLOUD,
  DEFAULT_ENVIRONMENT,
  type EnvironmentError,
  isForDevelopers,
  type SelectedEnvironment,
} from "../catalog/environments.js";
import type { RepositoryDeployable } from "./findDeployables.js";
import type { Footprint } from "./footprints.js";

/** A folder, a project or a file, with what is left in it after the choices among its own contents. */
interface Candidate extends Footprint {
  /** The name under which `--env` selects it. */
  readonly name: string;
  readonly members: readonly RepositoryDeployable[];
  readonly choices: readonly InstallationChoice[];
}

/** One installation that is read instead of another. */
export interface InstallationChoice {
  readonly name: string;
  readonly other: string;
  /** The value of `--env` that selects what is skipped: `gcp/monolith`. */
  readonly selector: string;
  /** Why it is preferred. */
  readonly why: string;
  readonly skipped: readonly RepositoryDeployable[];
}

/** A candidate is compared with at most this many of the preferred ones in its folder. */
const MAX_COMPARED_SIBLINGS = 100;

const RETIRED = /(?:^|[-_.])(?:old|legacy|deprecated|bak|backup|copy|orig)(?:[-_.]|$)/i;

const splitPath = ({ format, file, origin }: RepositoryDeployable): string[] =>
  (format === "CloudFormation" ? file : origin).split("/").filter((part) => part !== ".");

const toName = (part: string): string => part.replace(/\.(ya?ml|json|template)$/, "");

/** Lists the names under which `--env` can select an installation that holds this project or file. */
export const listInstallationNames = (item: RepositoryDeployable): string[] => splitPath(item).map(toName);

/**
 * Chooses among the installations that stand side by side, in each folder from the innermost to the top one.
 * @param requested the names of the installations to prefer.
 * @param root the folder that was passed. Its own name selects nothing.
 * @returns the choices, the outermost first.
 */
export function chooseInstallations(
  deployables: readonly RepositoryDeployable[],
  getFootprint: (deployable: RepositoryDeployable) => Footprint,
  requested: readonly string[],
  root: string,
): readonly InstallationChoice[] {
  const rootDepth = root === "." ? 0 : root.split("/").length;
  const paths = new Map(deployables.map((item) => [item, splitPath(item)]));
  const countRequested = ({ name, choices }: Candidate): number =>
    requested.filter((wanted) => wanted === name || choices.some((choice) => choice.name === wanted)).length;
  // An overlay for development usually runs on a laptop, and a cloud project of that name does not.
  const rankEnvironment = (candidate: Candidate): number =>
    Number(hasEnvironment(candidate)) +
    Number(candidate.hasOwnNetwork && candidate.members.some(({ environment = "" }) => isForDevelopers(environment)));
  const byPreference = (a: Candidate, b: Candidate): number =>
    countRequested(b) - countRequested(a) ||
    Number(RETIRED.test(a.name)) - Number(RETIRED.test(b.name)) ||
    rankEnvironment(b) - rankEnvironment(a) ||
    Number(isGitOps(b)) - Number(isGitOps(a)) ||
    Number(b.isProduction) - Number(a.isProduction) ||
    Number(b.isExposed) - Number(a.isExposed) ||
    countServices(b) - countServices(a) ||
    a.members.length - b.members.length ||
    a.name.length - b.name.length ||
    (a.name < b.name ? -1 : 1);

  function visit(items: readonly RepositoryDeployable[], depth: number, name: string): Candidate {
    const children = [...groupBy(items, (item) => paths.get(item)![depth])].flatMap(([part, inside]) =>
      part === undefined
        ? inside.map((item) => ({ ...getFootprint(item), name, members: [item], choices: [] }))
        : visit(inside, depth + 1, depth < rootDepth ? name : toName(part)),
    );
    // Manifests with one workload each are an installation only together.
    const isLoose = ({ members: [first, second], services }: Candidate): boolean =>
      !second && services.length === 1 && first!.format === "Kubernetes" && paths.get(first!)!.length === depth + 1;
    const rivals = children.filter((child) => child.services.length > 0 && !isLoose(child));
    // If `ec2` and `ecs` hold the same services, so does `lambda`, even though it names them differently.
    const platforms = rivals.filter((one) => one.isExposed && PLATFORM.test(one.name));
    const isPerPlatform = platforms.some((a) => platforms.some((b) => a !== b && areAlternatives(a, b)));
    const excludes = (a: Candidate, b: Candidate): boolean =>
      (isPerPlatform && platforms.includes(a) && platforms.includes(b)) || areAlternatives(a, b);
    const kept: Candidate[] = [];
    const choices: InstallationChoice[] = [];
    for (const rival of [...rivals, combine(name, children.filter(isLoose))].sort(byPreference)) {
      const winner = kept.slice(0, MAX_COMPARED_SIBLINGS).find((other) => excludes(other, rival));
      if (!winner) kept.push(rival);
      else {
        const choice = { name: winner.name, other: rival.name, why: explainChoice(winner, rival) };
        choices.push(
          { ...choice, selector: rival.name, skipped: rival.members },
          ...qualifyChoices(rival).map((inner) => ({ ...inner, ...choice })),
        );
      }
    }
    const winners = kept.map((one) =>
      choices.some((choice) => choice.name === one.name) ? { ...one, choices: qualifyChoices(one) } : one,
    );
    const whole = combine(name, [...winners, ...children.filter(({ services }) => services.length === 0)]);
    // The folder is a rival of others by the names that any of its platforms gives the services.
    const services = [...whole.services, ...(isPerPlatform ? platforms.flatMap((one) => one.services) : [])];
    return { ...whole, services, choices: [...choices, ...whole.choices] };
  }
  return visit(deployables, 0, DEFAULT_ENVIRONMENT).choices;
}

/** Puts a candidate's name before the selectors of its own choices, because a rival may have the same ones. */
const qualifyChoices = ({ name, choices }: Candidate): InstallationChoice[] =>
  choices.map((choice) => ({ ...choice, selector: `${name}/${choice.selector}` }));

const isGitOps = ({ members }: Candidate): boolean => members.some((item) => item.isGitOps);

function explainChoice(winner: Candidate, rival: Candidate): string {
  if (RETIRED.test(rival.name) && !RETIRED.test(winner.name)) return `${rival.name} is named like an old copy`;
  if (isGitOps(winner) && !isGitOps(rival)) return "Argo CD or Flux deploys it";
  if (winner.isProduction) return "its settings call it production";
  return "the same services are defined several times, and this copy is the most complete";
}

/**
 * Adds the installations to what `--env` can select. Without a named environment, the chosen one takes its place.
 * @param request the name that selected an installation, and the flag or file that gives it.
 */
export function describeInstallations(
  environment: SelectedEnvironment | undefined,
  choices: readonly InstallationChoice[],
  request: { readonly name: string; readonly by: string } | undefined,
): SelectedEnvironment | undefined {
  const [first] = choices;
  if (!first) return environment;
  const named = environment?.name === DEFAULT_ENVIRONMENT ? undefined : environment;
  const { name, why } = request ? { name: request.name, why: `${request.by} selects it` } : (named ?? first);
  const others = unique([...choices.map(({ other }) => other), ...(environment?.others ?? [])]);
  return { name, why, others: others.filter((other) => other !== name) };
}

/** Adds the installations to the error about a name that `--env` cannot select. */
export function addInstallations(error: EnvironmentError, choices: readonly InstallationChoice[]): EnvironmentError {
  const names = unique(choices.flatMap(({ name, other }) => [name, other])).sort();
  if (names.length === 0) return error;
  return {
    message: `${error.fault ?? error.message}; its installations are ${joinWithAnd(names)}`,
    suggestion: error.suggestion ?? names[0],
  };
}

const combine = (name: string, parts: readonly Candidate[]): Candidate => ({
  name,
  members: parts.flatMap(({ members }) => members),
  choices: parts.flatMap(({ choices }) => choices),
  services: parts.flatMap(({ services }) => services),
  platforms: parts.flatMap(({ platforms }) => platforms),
  hasOwnNetwork: parts.some(({ hasOwnNetwork }) => hasOwnNetwork),
  isExposed: parts.some(({ isExposed }) => isExposed),
  isProduction: parts.some(({ isProduction }) => isProduction),
});

const countServices = ({ services }: Footprint): number => new Set(services.map(({ key }) => key)).size;

const SHARED_PART = /^(?:bases?|common|shared|components)$/i;
/** Two folders with such names are parts of one system, even if one module gives their services the same names. */
const COMPONENT = /^(?:api|web|admin|auth|analytics|workers?|front-?end|back-?end)$/i;
const REGION = /(?:east|west|north|south|central)-?\d|^(?:primary|secondary|dr)$/;

const hasOnlyManifests = ({ services }: Footprint): boolean =>
  services.every(({ namespace }) => namespace !== undefined);

/** Whether one creates a cluster that the other's manifests can run on. */
const isClusterFor = (cloud: Footprint, manifests: Footprint): boolean =>
  cloud.platforms.includes("Kubernetes") && hasOnlyManifests(manifests);

/** Whether one runs an application on a cloud's container service, and the other one on a cluster that neither creates. */
const areOtherPlatforms = (cloud: Footprint, manifests: Footprint): boolean =>
  cloud.hasOwnNetwork &&
  cloud.platforms.length > 0 &&
  manifests.isExposed &&
  hasOnlyManifests(manifests) &&
  manifests.services.some(({ isApplication }) => isApplication);

/** Whether one serves users from its own machines, and the other one from manifests. */
const isOnMachines = (cloud: Footprint, manifests: Footprint): boolean =>
  cloud.hasOwnNetwork && cloud.isExposed && manifests.isExposed && hasOnlyManifests(manifests);

const hasEnvironment = ({ members }: Candidate): boolean => members.some(({ environment }) => environment);

const listApplicationImages = ({ services }: Footprint): string[] =>
  unique(services.flatMap(({ isApplication, images = [] }) => (isApplication && images[0]) || []));

/**
 * Whether a kustomization or folder without an environment runs the application of one with an environment again,
 * judging by their images. An environment's overlay already includes all that it needs of its own application.
 */
function isSameApplication(named: Candidate, other: Candidate): boolean {
  const isOverlay = named.members.some(({ environment, format }) => environment && format === "Kustomize");
  if (!isOverlay || hasEnvironment(other) || isGitOps(other)) return false;
  const own = listApplicationImages(named);
  const others = listApplicationImages(other);
  const shared = own.filter((image) => others.includes(image) && !WEB_SERVER_IMAGE.test(image));
  return shared.length > 0 && 2 * shared.length >= others.length;
}

const hasChart = ({ members }: Candidate): boolean => members.some(({ format }) => format === "Helm");

/**
 * Whether a chart and plain manifests install the same application. At least half of the smaller set of workloads must
 * match: by name or, if the manifests include a data store, by image.
 */
function isChartOf(chart: Candidate, manifests: Candidate): boolean {
  if (!hasChart(chart) || hasChart(manifests) || !hasOnlyManifests(manifests)) return false;
  if (isGitOps(chart) && isGitOps(manifests)) return false;
  const [own, others] = [chart, manifests].map(({ services }) => services.filter((one) => one.isApplication));
  const hasStore = manifests.services.some(({ key }) => key.startsWith("store "));
  const images = hasStore ? listApplicationImages(chart).filter((image) => !WEB_SERVER_IMAGE.test(image)) : [];
  const shared = others!.filter(
    ({ key, namespace, images: [image = ""] = [] }) =>
      images.includes(image) ||
      own!.some((one) => one.key === key && (!namespace || !one.namespace || namespace === one.namespace)),
  );
  return shared.length > 0 && 2 * shared.length >= Math.min(own!.length, others!.length);
}

/** Images that unrelated applications share. */
export const WEB_SERVER_IMAGE =
  /(?:^|\/)(?:nginx[\w-]*|httpd|caddy|envoy|haproxy|node|python|php|busybox|alpine|ubuntu|oauth2-proxy)$/;

/** Folders named after what runs the application. */
const PLATFORM = /^(?:ec2|vms?|ecs|fargate|lambda|serverless|beanstalk|app-?runner|cloud-?run|app-?service)$/i;

/** Folders named after the tool that deploys them. */
const TOOL = /^(?:terraform|tofu|cfn|cloudformation|sam)$/i;

const EDITION = /[-_](?:ce|ee|oss|community|enterprise|lite|ha|standalone|distributed|minimal)$/;

/** Whether two candidates are editions of one product, such as `shop-ce` and `shop-enterprise`. */
const areEditions = (a: Candidate, b: Candidate): boolean =>
  a.name !== b.name &&
  a.name.replace(EDITION, "") === b.name.replace(EDITION, "") &&
  [a, b].every((one) => hasOnlyManifests(one) && one.services.some(({ isApplication }) => isApplication));

/** Whether two candidates define mostly the same services, and are not parts of one installation. */
function areAlternatives(a: Candidate, b: Candidate): boolean {
  const names = [a.name, b.name].sort();
  const isInCloud = a.hasOwnNetwork && b.hasOwnNetwork;
  const areRegions =
    (isInCloud && names.every((name) => REGION.test(name))) ||
    (a.isProduction && b.isProduction && names[1]!.startsWith(`${names[0]}-`));
  if (areRegions || names.some((name) => SHARED_PART.test(name))) return false;
  if (names[0] !== names[1] && names.every((name) => COMPONENT.test(name))) return false;
  if (isInCloud && names.every((name) => CLOUD.test(name))) return true;
  if (a.isExposed && b.isExposed && names.every((name) => TOOL.test(name))) return true;
  if (areEditions(a, b)) return true;
  if (isClusterFor(a, b) || isClusterFor(b, a)) return false;
  if (areOtherPlatforms(a, b) || areOtherPlatforms(b, a)) return true;
  const byKey = groupBy(a.services, ({ key }) => key);
  const shared = b.services.filter(({ key, namespace, images }) =>
    byKey
      .get(key)
      ?.some(
        (other) =>
          !namespace ||
          !other.namespace ||
          namespace === other.namespace ||
          images!.some((image) => other.images!.includes(image)),
      ),
  );
  const count = unique(shared.map(({ key }) => key)).length;
  if (count > 1 && (isOnMachines(a, b) || isOnMachines(b, a))) return true;
  if (isSameApplication(a, b) || isSameApplication(b, a) || isChartOf(a, b) || isChartOf(b, a)) return true;
  const smaller = Math.min(countServices(a), countServices(b));
  if (2 * count < smaller || count === 0) return false;
  if (isInCloud) return count > 1 || smaller === 1;
  // A second cluster may run only the main application.
  const [only] = shared;
  if (smaller === 1 && a.isExposed && b.isExposed && only!.isApplication && only!.namespace)
    return byKey.get(only!.key)!.some(({ namespace }) => namespace === only!.namespace);
  // Different applications often have a `postgres` and a `redis` each, and cloud services a `service` from one module.
  const applications = sumBy(shared, ({ isApplication }) => Number(isApplication));
  const isSeparated = shared.some(({ key, namespace }) =>
    byKey.get(key)!.every((other) => namespace && other.namespace && namespace !== other.namespace),
  );
  const areManifests = [a, b].every(({ services }) => services.some(({ namespace }) => namespace !== undefined));
  return count > 1 && applications > (areManifests && !isSeparated ? 0 : 1);
}

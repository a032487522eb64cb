// Decides which Compose files are used together, which are alternatives, and which the repository does not deploy.

import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { classifyContainerImage } from "../../catalog/classifyContainerImage.js";
import {
  findSideFolder,
  inferEnvironment,
  isForDevelopers,
  stripEnvironmentFromPath,
} from "../../catalog/environments.js";
import { hasWord } from "../../catalog/words.js";
import { getFileName, getFolder, joinPath, listOuterFolders } from "../../model/paths.js";
import type { Project } from "../../model/project.js";
import { canStart } from "./containers.js";
import type { ComposeApplication } from "./loadApplication.js";

/** In the order in which Compose looks for them. */
export const BASE_NAMES = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
const OVERRIDE_NAME = /^(docker-)?compose\.override\.ya?ml$/;
/** Beside a base file, these are what runs in production. */
const DEPLOYMENT_NAME = /(^|[-_.])(stack|swarm|deploy|release|live)\.ya?ml$/;
const DEPLOYMENT_FOLDER = /^(deploy(ments?)?|infra(structure)?|(dev)?ops|swarm|stack|release)$/;
const PRODUCTION_NAME = /(^|[-_.])(prod|production|prd)[-_.]/;

type ProjectPlan = Omit<Project, "render"> & { readonly merged: readonly string[] };
type Applications = ReadonlyMap<string, ComposeApplication | undefined>;
type ServiceLister = (path: string) => readonly YamlConfigNode[];

const runsApplication = (services: readonly YamlConfigNode[]): boolean =>
  services.some((one) => canStart(one) && !classifyContainerImage(one.get("image").text).product);

function countShared(services: readonly YamlConfigNode[], others: readonly YamlConfigNode[]): number {
  const names = new Set(services.map(({ key }) => key));
  return others.filter(({ key }) => names.has(key)).length;
}

/**
 * Plans the projects of a repository. A file that is in none of them is not deployed.
 * @param paths the Compose files that are not part of another.
 */
export function planComposeProjects(paths: readonly string[], applications: Applications): ProjectPlan[] {
  const listServices: ServiceLister = (path) => applications.get(path)?.services ?? [];
  const byFolder = new Map(
    [...groupBy(paths, getFolder)].map(([folder, files]) => [folder, planFolder(files, listServices)]),
  );
  const mainFolders = new Set(
    [...byFolder].flatMap(([folder, [base]]) =>
      BASE_NAMES.includes(getFileName(base!.path)) && runsApplication(listServices(base!.path)) ? folder : [],
    ),
  );
  const alternatives = findAlternatives(
    [...mainFolders].map((folder) => byFolder.get(folder)![0]!.path),
    listServices,
  );
  return [...byFolder].flatMap(([folder, plans]) => {
    const main = alternatives.get(plans[0]!.path);
    if (main) return [{ ...plans[0]!, path: main, variant: folder }];
    const outer = listOuterFolders(folder).findLast((other) => mainFolders.has(other));
    return outer === undefined ? plans : planNested(plans, byFolder.get(outer)!, applications, listServices);
  });
}

/**
 * Maps a project to a larger one in a neighboring folder that runs the same application on the same port, as
 * `single-node` to `multi-node`. Numbered folders are the hosts of one cluster.
 */
function findAlternatives(paths: readonly string[], listServices: ServiceLister): Map<string, string> {
  const owners = new Map<string, string>();
  const alternatives = new Map<string, string>();
  const candidates = paths
    .filter((path) => !/\d$/.test(getFolder(path)) && !inferEnvironment(getFolder(path).split("/").slice(-2)))
    .sort((a, b) => listServices(b).length - listServices(a).length);
  for (const path of candidates) {
    const keys = listServices(path)
      .filter((service) => service.get("image").exists && runsApplication([service]))
      .flatMap((service) =>
        service.get("ports").entries.map(({ key }) => `${joinPath(path, "../..")} ${service.get("image").text} ${key}`),
      );
    const main = keys.map((key) => owners.get(key)).find(Boolean);
    if (
      main &&
      listServices(main).length > listServices(path).length &&
      2 * keys.filter((key) => owners.get(key) === main).length >= keys.length
    )
      alternatives.set(path, main);
    else for (const key of keys) if (!owners.has(key)) owners.set(key, path);
  }
  return alternatives;
}

/** Finds the file whose name all others repeat along with an environment, as `stack.prod.yml` does that of `stack.yml`. */
const findSharedBase = (paths: readonly string[]): string | undefined =>
  paths.length > 1 && unique(paths.map(stripEnvironmentFromPath)).length === 1
    ? paths.find((path) => !inferEnvironment([], getFileName(path)))
    : undefined;

function planFolder(paths: readonly string[], listServices: ServiceLister): ProjectPlan[] {
  const findNamed = (isMatch: (name: string) => boolean) => paths.find((path) => isMatch(getFileName(path)));
  const base =
    BASE_NAMES.map((wanted) => findNamed((name) => name === wanted)).find(Boolean) ??
    findNamed((name) => /(^|[-_.])(base|common)\.ya?ml$/.test(name)) ??
    findSharedBase(paths);
  if (base === undefined) return planWithoutBase(paths, listServices);
  const override = findNamed((name) => OVERRIDE_NAME.test(name));
  const others = paths.filter((path) => path !== base && path !== override && !BASE_NAMES.includes(getFileName(path)));
  const production = others.filter((path) => PRODUCTION_NAME.test(getFileName(path)));
  const deployment = production[0] ? undefined : findNamed((name) => DEPLOYMENT_NAME.test(name));
  const own = listServices(base);
  /** Whether a file has new services, and either none of the base's or a copy of them all. */
  const addsServices = (path: string): boolean => {
    const started = listServices(path).filter(canStart);
    const shared = countShared(started, own);
    return started.length > shared && (shared === 0 || (shared === own.length && started.length <= 2 * shared));
  };
  const isOption = (path: string): boolean =>
    !DEPLOYMENT_NAME.test(getFileName(path)) && !inferEnvironment([], getFileName(path));
  const isAddOn = (path: string): boolean => isOption(path) && runsApplication(own) && addsServices(path);
  // A file that has no name of its own, or only changes the services of add-ons, is no environment.
  const isFragment = (path: string): boolean =>
    isOption(path) &&
    (!inferEnvironment([], "", getFileName(path)) ||
      (listServices(path).some((service) => !canStart(service)) &&
        !listServices(path).some(canStart) &&
        countShared(listServices(path), own) === 0));
  const planVariant = (files: readonly string[], environment: string | undefined): ProjectPlan => ({
    path: base,
    variant: files[0],
    environment,
    isAddOn: isAddOn(files[0]!),
    merged: standsAlone(files.flatMap(listServices), own, hasWord(getFileName(files[0]!), "swarm"))
      ? files
      : [base, ...files],
  });
  const parts = areParts(production, listServices) ? production : [];
  const nameEnvironment = (variant: string) =>
    DEPLOYMENT_NAME.test(getFileName(variant))
      ? (inferEnvironment([], getFileName(variant)) ?? (variant === deployment ? "prod" : "stack"))
      : undefined;
  return [
    { path: base, merged: override ? [base, override] : [base] },
    ...(parts[0] ? [planVariant(parts, "prod")] : []),
    ...others
      .filter((path) => !parts.includes(path) && !isFragment(path))
      .map((path) => planVariant([path], nameEnvironment(path))),
  ];
}

/** Whether several files each start services of their own, as `compose.prod.app.yml` and `compose.prod.db.yml` do. */
function areParts(paths: readonly string[], listServices: ServiceLister): boolean {
  const started = paths.map((path) => listServices(path).flatMap((service) => (canStart(service) ? service.key : [])));
  return paths.length > 1 && started.every(([name]) => name) && unique(started.flat()).length === started.flat().length;
}

/**
 * Whether a variant is complete: it can start all its services, needs no others, and is more than an addition. A merge
 * keeps the base's volumes, so a variant is also taken alone if it redefines several services that mount the source code.
 * So is one that runs an application and the base's kind of store under other names.
 * @param isStack whether it is for a swarm, which ignores `depends_on`.
 */
function standsAlone(services: readonly YamlConfigNode[], base: readonly YamlConfigNode[], isStack: boolean): boolean {
  const names = new Set(services.filter(canStart).map(({ key }) => key));
  const isComplete = (service: YamlConfigNode) =>
    [service, ...(isStack ? [] : service.get("depends_on").entries)].every(({ key }) => names.has(key));
  const isLarge = countShared(services, base) > 0 && 2 * names.size > base.length;
  const listProducts = (all: readonly YamlConfigNode[]) =>
    all.flatMap((service) => classifyContainerImage(service.get("image").text).product ?? []);
  const isRenamed =
    countShared(services, base) === 0 &&
    runsApplication(services) &&
    listProducts(services).some((product) => listProducts(base).includes(product));
  return services.every(isComplete) && (isLarge || isRenamed || countShared(services, base.filter(mountsSource)) > 1);
}

const mountsSource = (service: YamlConfigNode): boolean =>
  service
    .get("volumes")
    .entries.some(
      ({ text = "" }) => text.includes("/") && joinPath(".", text) === service.get("build", "context").text,
    );

/** Two files that both define this many applications are alternatives, whatever else they have. */
const MIN_REPEATED_APPLICATIONS = 4;

/** Makes files that define mostly the same services variants of one: that for production, a stack file, or else the largest. */
function planWithoutBase(paths: readonly string[], listServices: ServiceLister): ProjectPlan[] {
  const rank = (path: string): number => {
    const name = getFileName(path);
    if (PRODUCTION_NAME.test(name)) return 0;
    if (inferEnvironment([], name)) return 3;
    return DEPLOYMENT_NAME.test(name) && listServices(path).every(canStart) ? 1 : 2;
  };
  const ranked = paths.toSorted((a, b) => rank(a) - rank(b) || listServices(b).length - listServices(a).length);
  // A service that is built without an image name may be the one that another file pulls.
  const built = new Set(
    paths.flatMap(listServices).flatMap((one) => (one.get("build").exists && !one.get("image").exists ? one.key : [])),
  );
  const identify = (service: YamlConfigNode): string =>
    service.get("container_name").text ??
    (built.has(service.key) ? service.key : `${service.key} ${classifyContainerImage(service.get("image").text).name}`);
  const owners = new Map<string, string>();
  const plans = new Map<string, ProjectPlan>();
  for (const path of ranked) {
    const services = listServices(path);
    const [main] = [...groupBy(services, (service) => owners.get(identify(service)))].flatMap(([owner, shared]) =>
      owner &&
      (2 * shared.length > Math.min(services.length, listServices(owner).length) ||
        shared.filter((service) => runsApplication([service])).length >= MIN_REPEATED_APPLICATIONS ||
        shared.some((service) => service.get("container_name").exists))
        ? owner
        : [],
    );
    plans.set(path, { path: main ?? path, variant: main && path, merged: [path] });
    for (const key of services.map(identify)) if (!owners.has(key)) owners.set(key, main ?? path);
  }
  return paths.map((path) => plans.get(path)!);
}

/**
 * Plans the projects in a folder below a main project. One for an environment is a variant of the main project, and one
 * that joins its network runs beside it. The others are add-ons, or run one component for its developers.
 */
function planNested(
  plans: readonly ProjectPlan[],
  main: readonly ProjectPlan[],
  applications: Applications,
  listServices: ServiceLister,
): ProjectPlan[] {
  const base = main[0]!.path;
  const depth = getFolder(base) === "." ? 0 : getFolder(base).split("/").length;
  const folders = getFolder(plans[0]!.path).split("/").slice(depth);
  if (findSideFolder(folders)) return [...plans];
  const getEnvironment = ({ path, variant, environment }: ProjectPlan, within: readonly string[]) =>
    environment ?? inferEnvironment(within, getFileName(path), variant && getFileName(variant));
  const taken = new Set(main.map((plan) => getEnvironment(plan, [])));
  const isDeployment =
    folders.some((name) => DEPLOYMENT_FOLDER.test(name)) &&
    plans.every((plan) => getEnvironment(plan, folders) !== "prod");
  const listNetworks = (path: string) =>
    (applications.get(path)?.documents ?? []).flatMap((file) => file.get("networks").entries);
  const getName = (network: YamlConfigNode): string =>
    firstExistingConfigNode(network.get("name"), network.get("external", "name")).text ?? network.key;
  // Compose prefixes a network's name with that of its project.
  const own = new Set(["default", ...listNetworks(base).map(getName)]);
  const joinsNetwork = (path: string) =>
    listNetworks(path)
      .filter((network) => network.get("external").exists)
      .map(getName)
      .some((name) => own.has(name) || own.has(name.slice(name.indexOf("_") + 1)));
  return plans.flatMap((plan) => {
    // `traefik/keycloak.yml` beside `traefik/web.yml` is an option of the main project, and no environment.
    const isOption = !plan.environment && !inferEnvironment(folders, getFileName(plan.variant ?? plan.path));
    const named = isOption ? undefined : getEnvironment(plan, folders);
    const services = plan.merged.flatMap(listServices);
    const shared = countShared(services, listServices(base));
    const environment = named ?? (isDeployment && 2 * shared >= listServices(base).length ? "prod" : undefined);
    if (shared > 0 && environment && !taken.has(environment))
      return [{ ...plan, path: base, variant: plan.variant ?? plan.path, environment }];
    const isUnreadable = !applications.get(plan.path);
    if (shared === 0 && named && isForDevelopers(named)) return [{ ...plan, isAddOn: true }];
    return isUnreadable || (shared === 0 && (named || plan.merged.some(joinsNetwork))) ? [plan] : [];
  });
}

import type { ImportedTextFile } from "../../input/configFiles/configFileText.js";
import type { PresetCatalog } from "../../input/presets/catalog.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { classifyAuxiliaryRole } from "../catalog/auxiliaryRoles.js";
import {
  DEFAULT_ENVIRONMENT,
  type EnvironmentError,
  filterByEnvironment,
  findRivalEnvironment,
  isForDevelopers,
  type SelectedEnvironment,
  selectEnvironment,
} from "../catalog/environments.js";
import { runsOnContainerService } from "../catalog/serviceTraits.js";
import { composeImporter } from "../formats/compose/importer.js";
import { findSoleMachine } from "../inference/foldHost.js";
import type { ImportProblem } from "../model/configValueReader.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import type { ImportedService } from "../model/importedService.js";
import { getFileName, getFolder } from "../model/paths.js";
import type { ProjectFormat, SkippedFile } from "../model/project.js";
import { describeRole } from "../model/roles.js";
import type { Repository } from "../model/walkTree.js";
import type { RepositorySettings } from "../settings/parseSettings.js";
import { createDeployableReader, isCloudProject, rendersManifests } from "./deployableReader.js";
import { borrowsCloudEnvironment, type DevelopmentCompose, findDevelopmentCompose } from "./developmentCompose.js";
import { findDeployables, isSettingsFile, type RepositoryDeployable } from "./findDeployables.js";
import type { ImportedSystem } from "./importSystem.js";
import { addInstallations, describeInstallations, listInstallationNames } from "./installations.js";
import {
  countChartWorkloads,
  countOwnServices,
  replaceLeftovers,
  suggestEnvironmentWithServices,
} from "./leftovers.js";
import { findGitOpsLeftovers, findLocalManifests } from "./undeployedManifests.js";
import { listUnknownApplications } from "./unknownApplications.js";

/** The system in a repository, and an account of the repository's files. */
export interface ImportedRepository extends ImportedSystem {
  readonly repository: RepositorySummary;
}

interface RepositorySummary {
  readonly roots: readonly string[];
  readonly environment: SelectedEnvironment | undefined;
  readonly developmentCompose?: DevelopmentCompose | undefined;
  /** Files that do not belong to the selected deployment. */
  readonly skipped: readonly SkippedFile[];
  /** Files that belong to it but are in a form that is not read, each with what to do. */
  readonly unsupported: readonly SkippedFile[];
  readonly unreadable: readonly ImportProblem[];
  /** hasim's own scenario files. */
  readonly scenarios: readonly string[];
  readonly settings: RepositorySettings | undefined;
  /** Returns the text of a file, unless it is missing or cannot be read. */
  readFile(path: string): string | undefined;
}

export interface RepositoryImportOptions {
  readonly formats: readonly ProjectFormat[];
  /** The environment to read, and the flag or file that names it. Default: the production one. */
  readonly environment?: { readonly name: string; readonly by: string } | undefined;
  /** Files to import along with the repository's. */
  readonly otherFiles?: readonly ImportedTextFile[];
  readonly settings?: RepositorySettings | undefined;
}

/**
 * Imports one environment of a repository. A file that cannot be read is reported, and the rest is imported. The system
 * may have no services.
 * @throws RepositoryLimitError
 */
export function importRepository(
  repository: Repository,
  catalog: PresetCatalog,
  options: RepositoryImportOptions,
): ImportedRepository | EnvironmentError {
  const contents = findDeployables(repository, options.formats);
  const reader = createDeployableReader(repository, catalog, options.otherFiles, options.settings);
  // Beside examples, Netlify or Vercel most likely publishes the project's documentation.
  const isOnlyExamples = [...contents.deployables, ...contents.unsupported].every(
    ({ file, sideFolder }) => sideFolder || /^(?:netlify\.toml|vercel\.json)$/.test(getFileName(file)),
  );
  const isDeployed = ({ sideFolder }: Pick<RepositoryDeployable, "sideFolder">): boolean =>
    isOnlyExamples || !sideFolder;
  const candidates = contents.deployables.filter((item) => isDeployed(item) && (!item.isAddOn || options.environment));
  // Beside manifests, a Compose file is another way to run the same services. Beside cloud resources, it is for
  // development unless its name says otherwise.
  const hasManifests = candidates.some(rendersManifests);
  const withoutCompose = candidates.filter(
    ({ format, environment }) => format !== composeImporter.name || (environment === "prod" && !hasManifests),
  );
  // A chart is the deployment even if it is not rendered. The figures of a laptop must not stand in for it.
  const unreadCharts = contents.unsupported.filter(
    (item) => isDeployed(item) && getFileName(item.file) === "Chart.yaml",
  );
  const hasUnreadChart = unreadCharts.length > 0;
  const hasCharts = hasUnreadChart || candidates.some(({ format }) => format === "Helm");
  const isComposeSecondary =
    withoutCompose.length < candidates.length && (hasCharts || hasManifests || withoutCompose.some(isCloudProject));
  const attempt = (
    deployables: readonly RepositoryDeployable[],
    chosen?: SelectedEnvironment | EnvironmentError,
  ): ImportedRepository | EnvironmentError => {
    const readOther = (other: string): ImportedSystem => reader.read(filterByEnvironment(deployables, other)).system;
    const named = chosen ?? selectEnvironment(deployables, options.environment);
    // A name that no environment has may be that of an installation.
    const request = named && "message" in named ? options.environment : undefined;
    const requested = options.environment?.name.split("/") ?? [];
    const environment = request ? selectEnvironment(deployables) : named;
    if (environment && "message" in environment) {
      const error = suggestEnvironmentWithServices(named as EnvironmentError, readOther);
      const needsRender = hasUnreadChart && (named as EnvironmentError).candidates && !error.suggestion;
      return needsRender
        ? { ...error, message: `${error.message} with --env, and add --render to read its Helm charts` }
        : error;
    }
    const findOwner = (item: RepositoryDeployable): string | undefined =>
      item.environment ?? (environment && findRivalEnvironment(item.file, environment, repository.files.paths));
    const applicable = filterByEnvironment(deployables, environment?.name).filter(
      (item) => item.environment || !findOwner(item),
    );
    const unrequested = applicable.filter(
      (item) => !request || item.format !== "Kubernetes" || !listInstallationNames(item).includes(requested.at(-1)!),
    );
    const local = findLocalManifests(
      isForDevelopers(environment?.name ?? "") ? [] : unrequested,
      repository.files,
      reader.measure,
    );
    const deployed = applicable.filter((item) => !local.has(item));
    const choices = reader.choose(deployed, requested);
    if (
      request &&
      !requested.every(
        (name) => name === DEFAULT_ENVIRONMENT || applicable.some((item) => listInstallationNames(item).includes(name)),
      )
    )
      return addInstallations(named as EnvironmentError, choices);
    const replaced = new Set(choices.flatMap(({ skipped }) => skipped));
    const preferred = deployed.filter((item) => !replaced.has(item));
    const undeployed = new Map([...local, ...findGitOpsLeftovers(preferred, reader.isBroken, reader.measure)]);
    const selected = new Set(preferred.filter((item) => !undeployed.has(item)));
    const { system, problems } = reader.read([...selected]);
    // Shared files that create nothing in the cloud, such as a state bucket's, only support the one environment that does.
    const [name, rival] = unique(
      deployables.flatMap((item) => (item.format === "Terraform" && item.environment) || []),
    );
    const isShared = !options.environment && environment?.name === DEFAULT_ENVIRONMENT;
    if (isShared && name && name !== DEFAULT_ENVIRONMENT && !rival && !system.services.some(isFromTerraform)) {
      const others = environment.others.filter((other) => other !== name);
      return attempt(deployables, { name, why: "it is the only one with cloud resources", others });
    }
    const better = environment && !chosen && !options.environment && replaceLeftovers(environment, system, readOther);
    if (better) return attempt(deployables, better);
    const read = new Set(system.files.map(({ file }) => file));
    // An overlay is known by its folder, and may be reached both directly and through an Argo CD Application.
    const overlays = new Set([...read].filter((file) => /kustomization\.ya?ml$/.test(file)).map(getFolder));
    const isRead = ({ file }: RepositoryDeployable): boolean => read.has(file) || overlays.has(file);
    const considered = new Set(deployables);
    const explainChoice = (item: RepositoryDeployable): string => {
      if (undeployed.has(item)) return undeployed.get(item)!;
      const choice = choices.find(({ skipped }) => skipped.includes(item));
      if (choice) return `another installation of the same services; select it with --env ${choice.selector}`;
      if (findOwner(item) === environment?.name)
        return "another variant of a project that is read; pass it to check it";
      return findOwner(item)
        ? `belongs to the environment ${findOwner(item)}`
        : `replaced by its variant for the environment ${environment?.name}`;
    };
    const explain = (item: RepositoryDeployable): Omit<SkippedFile, "file"> => {
      if (!isDeployed(item))
        return { reason: `in a folder named ${item.sideFolder}; pass that folder to check it`, kind: "sideFolder" };
      if (item.isAddOn && item.environment)
        return { reason: `adds optional services; to include them, pass --env ${item.environment}` };
      return considered.has(item)
        ? { reason: explainChoice(item) }
        : { reason: SECONDARY_COMPOSE_REASON, kind: "secondaryCompose" };
    };
    // A root module, a chart or a Helmfile is not skipped if it was read with other values.
    const evaluated = new Set(
      [...selected].flatMap(({ format, origin }) => (/Terraform|Helm/.test(format) ? `${format} ${origin}` : [])),
    );
    const skipped = contents.deployables
      .filter((item) => !selected.has(item) && !isRead(item))
      .filter(({ format, file }) => !evaluated.has(`${format} ${file}`))
      .map((item) => ({ file: item.file, ...explain(item) }));
    // Skaffold only deploys the manifests and charts that are read anyway.
    const unread = filterByEnvironment(
      contents.unsupported
        .filter((item) => isDeployed(item) && !read.has(item.file))
        .filter(({ file }) => !(hasManifests && /^skaffold\b/.test(getFileName(file))))
        .map((item) => ({ ...item, format: "", origin: item.file, environment: environment && item.environment })),
      environment?.name,
    );
    const hasApplication = countOwnServices(system) > 0;
    const toolFiles = unread.flatMap(({ file }) => {
      const role = hasApplication && classifyAuxiliaryRole({ name: getFileName(getFolder(file)) });
      return role ? [{ file, reason: `part of ${describeRole(role)}, which users do not depend on` }] : [];
    });
    const isFixture = !options.environment && isForDevelopers(environment?.name ?? "");
    const isBesideChart =
      !system.services.some(isFromTerraform) &&
      unreadCharts.some(
        ({ file }) =>
          countChartWorkloads(getFolder(file), repository.files) > (isFixture ? 1 : 2) * countOwnServices(system),
      );
    const isForTool = new Set(toolFiles.map(({ file }) => file));
    const developmentCompose = findDevelopmentCompose([...selected], system, repository.files);
    // Do not report a development Compose file under the name of the cloud code's environment.
    const isUnnamed = developmentCompose && borrowsCloudEnvironment([...selected], system);
    return {
      ...system,
      omissions: [...system.omissions, ...contents.omissions.filter(({ at }) => read.has(at.file))],
      // If the chart is not rendered, do not report the tools and stray manifests beside it as the system.
      ...(hasUnreadChart && (!hasApplication || isBesideChart) && { services: [], entryPoints: [], omissions: [] }),
      repository: {
        roots: repository.roots,
        environment: describeInstallations(
          isUnnamed ? undefined : environment,
          choices.filter(({ skipped }) => request || !skipped.every(isRead)),
          request,
        ),
        developmentCompose,
        skipped: [
          ...skipped,
          ...toolFiles,
          ...contents.unused.filter(({ file }) => !read.has(file)),
          ...repository.skipped,
          ...repository.files.paths
            .filter((file) => isSettingsFile(file) && file !== options.settings?.file)
            .map((file) => ({ file, reason: "only the hasim.yaml at the top is read; move it, or pass its folder" })),
        ],
        unsupported: generalizeReasons(unread.filter(({ file }) => !isForTool.has(file))),
        unreadable: [...contents.unreadable, ...problems],
        scenarios: contents.scenarios,
        settings: options.settings,
        readFile: (path) => ignoreUnparsable(() => repository.files.read(path)),
      },
    };
  };
  const first = attempt(isComposeSecondary ? withoutCompose : candidates);
  // Even the Compose file for production is only another way to run what the cloud code runs, in containers or in
  // modules that are not in the repository.
  const others = withoutCompose.filter(({ format }) => format !== composeImporter.name);
  if (others.length < withoutCompose.length && !("message" in first)) {
    if (first.services.some(runsCloudContainers)) return attempt(others);
    const cloud = first.repository.developmentCompose && attempt(others);
    if (cloud && hasUnknownApplication(cloud)) return cloud;
  }
  const isComposeNeeded =
    "message" in first
      ? options.environment !== undefined
      : !hasCharts && first.services.every(({ auxiliaryRole }) => auxiliaryRole);
  if (!isComposeSecondary) return first;
  if (isComposeNeeded) {
    const both = attempt(candidates);
    return !("message" in both) && both.repository.developmentCompose && hasUnknownApplication(first) ? first : both;
  }
  if ("message" in first || hasManifests || hasCharts || !findSoleMachine(first.services)) return first;
  // One bare virtual machine runs the Compose project, unless that has a stand-in for a managed database.
  const both = attempt(candidates);
  const hasManagedStore = first.services.some(({ engine }) => engine);
  return "message" in both || (hasManagedStore && both.services.some(({ isGuest, engine }) => isGuest && engine))
    ? first
    : both;
}

/** Puts FILE for the path in the advice that several files share, so that they are listed together. */
function generalizeReasons(files: readonly SkippedFile[]): SkippedFile[] {
  const generalize = ({ reason, generalReason = reason }: SkippedFile): string => generalReason;
  const groups = groupBy(files, generalize);
  return files.map((item) => ({
    file: item.file,
    ...(item.kind && { kind: item.kind }),
    reason: groups.get(generalize(item))!.length > 1 ? generalize(item) : item.reason,
  }));
}

const SECONDARY_COMPOSE_REASON =
  "another way to run the system (Compose), and not in the estimates; pass the file to check it";

/** Whether users reach a service that the files only refer to. */
const hasUnknownApplication = (system: ImportedSystem | EnvironmentError): boolean =>
  !("message" in system) && listUnknownApplications(system).length > 0;

const isFromTerraform = ({ at, pool }: ImportedService): boolean =>
  pool?.replaces !== undefined || /\.(tf|tofu|hcl|tfvars)(\.json)?$/.test(at.file);

const runsCloudContainers = (service: ImportedService): boolean =>
  service.kubernetesNodes !== undefined || runsOnContainerService(service);

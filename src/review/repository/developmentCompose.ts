import { composeImporter, DOCKER_HOST } from "../formats/compose/importer.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import type { RepositoryFiles } from "../model/project.js";
import { isCloudProject } from "./deployableReader.js";
import type { RepositoryDeployable } from "./findDeployables.js";
import type { ImportedSystem } from "./importSystem.js";

/** A Compose file that was read although it may be for development. */
export interface DevelopmentCompose {
  readonly file: string;
  /** What suggests that: "it runs a mock server". */
  readonly reason: string;
}

export const MOCK_IMAGE = /\bimage: *\S{0,200}(?:mockserver|wiremock|localstack|azurite|fake-gcs|emulator)/;

const SIGNS: readonly (readonly [reason: string, pattern: RegExp])[] = [
  ["it runs a mock server", MOCK_IMAGE],
  ["it runs a development server", /\b(?:(?:npm run|yarn|pnpm) (?:start:)?dev|nodemon|manage\.py runserver)\b/],
  ["it sets a development mode", /\b(?:NODE|RAILS|APP|FLASK)_ENV(?:: *|=)["']?(?:dev|development|local)\b/],
  ["its routes are for localhost", /\bHost\(`localhost`\)/],
  ["it mounts the source code", /- ["']?\.(?:\/|\/src\/?)?:\/(?:app|code|src|usr\/src)\b/],
];

/** Whether no file but a Compose file defines a service. */
function hasOnlyComposeServices({ services, files }: ImportedSystem): boolean {
  const others = new Set(files.flatMap(({ file, format }) => (format === composeImporter.name ? [] : file)));
  return !services.some(({ at }) => others.has(at.file));
}

const hasOnlyStores = (system: ImportedSystem): boolean =>
  hasOnlyComposeServices(system) && system.services.every(({ engine, name }) => engine || name === DOCKER_HOST);

const isCloudEnvironment = (item: RepositoryDeployable): boolean => isCloudProject(item) && Boolean(item.environment);

/** Whether only cloud code without services has the selected environment, so that its name does not describe the system. */
export const borrowsCloudEnvironment = (selected: readonly RepositoryDeployable[], system: ImportedSystem): boolean =>
  selected.some(isCloudEnvironment) &&
  selected.every((item) => isCloudProject(item) || !item.environment) &&
  hasOnlyComposeServices(system);

/**
 * Finds a Compose file that shows signs of being for a developer's machine. One that is named after an environment is
 * assumed to be deployed there, unless cloud code deploys that environment too.
 */
export function findDevelopmentCompose(
  selected: readonly RepositoryDeployable[],
  system: ImportedSystem,
  { read }: RepositoryFiles,
): DevelopmentCompose | undefined {
  const projects = selected.filter(({ format }) => format === composeImporter.name);
  if (projects.some(({ environment }) => environment) && !selected.some(isCloudEnvironment)) return undefined;
  return projects.flatMap(({ file }) => {
    const text = (ignoreUnparsable(() => read(file)) ?? "").replace(/#.*/g, "");
    const reason =
      SIGNS.find(([, pattern]) => pattern.test(text))?.[0] ??
      (selected.some(isCloudProject) && hasOnlyStores(system)
        ? "it runs only data stores, beside cloud code"
        : undefined) ??
      (borrowsCloudEnvironment(selected, system) && "the cloud code beside it has environments of its own");
    return reason ? { file, reason } : [];
  })[0];
}

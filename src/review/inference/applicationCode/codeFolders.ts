import { groupBy, unique } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { findAddressesInFile } from "../../catalog/addresses.js";
import { classifyContainerImage } from "../../catalog/classifyContainerImage.js";
import { findSideFolder } from "../../catalog/environments.js";
import { toWords } from "../../catalog/words.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import type { CalledAddress, ImportedService } from "../../model/importedService.js";
import { getFileName, getRelativePath, isInFolder, joinPath } from "../../model/paths.js";
import type { RepositoryFiles } from "../../model/project.js";

/** A folder with the code of one program. */
export interface CodeFolder {
  readonly path: string;
  /** Empty for the top of the repository, whose name depends on the checkout. */
  readonly name: string;
  readonly hasDockerfile: boolean;
  /** Lists the addresses in the settings that are built into the program. */
  listCalls(): readonly CalledAddress[];
}

/** Settings that end up in an image: those of Spring Boot, ASP.NET Core and nginx, unless they are for development. */
const BUILT_IN_SETTINGS =
  /(?:^|\/)(?:src\/main\/resources\/application(?:-(?:prod|production|docker|k8s|kubernetes))?\.(?:properties|ya?ml)|appsettings(?:\.Production)?\.json|(?:nginx\/)?(?:nginx|default)\.conf(?:\.template)?)$/;

/** A longer file is not searched. */
const MAX_FILE_LENGTH = 100_000;

/** Spring's `${NAME:default}`. */
const PLACEHOLDER_WITH_DEFAULT = /\$\{[\w.-]{1,100}:([^${}\n]{1,300})\}/g;

function readCalls(file: string, files: RepositoryFiles): CalledAddress[] {
  const key = getFileName(file);
  const text = ignoreUnparsable(() => files.read(file, "verbatim")) ?? "";
  if (text.length > MAX_FILE_LENGTH) return [];
  return findAddressesInFile({ key, text: text.replace(PLACEHOLDER_WITH_DEFAULT, "$1"), at: { file, line: 1 } }).filter(
    ({ host }) => host,
  );
}

/** Lists the folders that have built-in settings, apart from examples and tests. Reads no file yet. */
export function listCodeFolders(files: RepositoryFiles, roots: readonly string[]): CodeFolder[] {
  const settings = files.paths.filter((file) => BUILT_IN_SETTINGS.test(file));
  const byFolder = groupBy(settings, (file) => file.replace(BUILT_IN_SETTINGS, "") || ".");
  return [...byFolder].flatMap(([path, own]) => {
    const root = roots.find((one) => one === path || isInFolder(path, one)) ?? ".";
    if (path !== root && findSideFolder(getRelativePath(root, path).split("/"))) return [];
    const read = memoize((file: string) => readCalls(file, files));
    return {
      path,
      name: path === root ? "" : getFileName(path),
      hasDockerfile: files.has(joinPath(path, "Dockerfile")),
      listCalls: () => own.flatMap((file) => read(file)),
    };
  });
}

/** Reduces a name to what a folder, an image, a workload and its Service have in common: `orders` for `orders-service`. */
export const toCommonName = (name: string): string =>
  toWords(name).replace(/(?:-(?:service|svc|srv|deployment|deploy|depl))+$/, "");

/** Finds the folder that each application is built from, by its Dockerfile or its name. The only image is built at the top. */
export function matchCodeFolders(
  applications: readonly ImportedService[],
  folders: readonly CodeFolder[],
): Map<string, CodeFolder | undefined> {
  const byDockerfile = new Map(folders.map((folder) => [joinPath(folder.path, "Dockerfile"), folder]));
  const byName = groupBy(folders, ({ name }) => toCommonName(name));
  const top = folders.filter(({ name, hasDockerfile }) => name === "" && hasDockerfile);
  const hasOneImage = unique(applications.map(({ program }) => program?.image)).length === 1;
  const findFolder = ({ name, program }: ImportedService): CodeFolder | undefined => {
    if (program?.dockerfile) return byDockerfile.get(program.dockerfile.replace(/[.-]prod(?:uction)?$/, ""));
    const image = toCommonName(classifyContainerImage(program?.image).name);
    if (/^(?:nginx|caddy|httpd)$/.test(image)) return undefined;
    const named = [image, toCommonName(name), image.replace(/^[^-]*-/, "")]
      .filter(Boolean)
      .map((key) => byName.get(key))
      .find(Boolean);
    const [folder, other] = named ?? (hasOneImage ? top : []);
    return other ? undefined : folder;
  };
  return new Map(applications.map((service) => [service.name, findFolder(service)]));
}

import {
  type ImportedTextFile,
  isLoopbackOrWildcardHost,
  type SourceLocation,
} from "../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { findAddressesInFile } from "../../catalog/addresses.js";
import { inferEnvironment } from "../../catalog/environments.js";
import { ImportDiagnostics } from "../../model/configValueReader.js";
import type { EvidenceBasis } from "../../model/evidence.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import type { CalledAddress, ImportedService } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { getFileName, getFolder, joinPath, listOuterFolders } from "../../model/paths.js";
import { elasticsearchImporter } from "../elasticsearch/importer.js";
import { etcdImporter } from "../etcd/importer.js";
import { galeraImporter } from "../galera/importer.js";
import { haproxyImporter } from "../haproxy/importer.js";
import { kafkaImporter } from "../kafka/importer.js";
import { keepalivedImporter } from "../keepalived/importer.js";
import { listNginxTargets, nginxImporter } from "../nginx/importer.js";
import { patroniImporter } from "../patroni/importer.js";
import { rabbitmqImporter } from "../rabbitmq/importer.js";
import { isKafkaSample } from "../recognized/clusterlessFiles.js";
import { sentinelImporter } from "../sentinel/importer.js";
import { groupByKey } from "../shared/replicaZonesAndFindings.js";
import { zookeeperImporter } from "../zookeeper/importer.js";
import type { ComposeApplication, ComposeFolder } from "./loadApplication.js";

const DAEMON_IMPORTERS: readonly ConfigFileImporter[] = [
  haproxyImporter,
  keepalivedImporter,
  patroniImporter,
  zookeeperImporter,
  etcdImporter,
  sentinelImporter,
  galeraImporter,
  rabbitmqImporter,
  nginxImporter,
  kafkaImporter,
  elasticsearchImporter,
];

/** Finds the importer of a daemon that may run in a container. */
export const findDaemonImporter = (source: ImportedTextFile): ConfigFileImporter | undefined =>
  DAEMON_IMPORTERS.find((importer) => importer.recognizes(source));

const CONFIG_FILE = /(\.(conf|cfg|cnf|properties|template|ya?ml|toml|ini)|Caddyfile)$/;
/** What is taken from a whole folder, which may be an application's source code. */
const DAEMON_FILE =
  /(\.(conf|cfg|cnf)(\.template)?|(^|\/)(Caddyfile|server\.properties|(patroni|elasticsearch|opensearch)\.ya?ml))$/;
const MAX_MOUNTED_FILES = 50;
/** Where nginx and OpenResty look for their configuration. */
const NGINX_FOLDER = /^\/(?:etc|usr\/local\/openresty|opt\/bitnami)\/nginx(?:\/|$)/;
/** What is kept there, but holds no routes. */
const NOT_ROUTES =
  /\b(?:ssl|tls|certs?|certificates|pem|crt|key|html|logs?|lua|types|vhost\.d)\b|passwd|dhparam|_params/;

/** Lists the files and folders of the host that a service mounts as nginx's configuration, whatever their names. */
export const listNginxMounts = (volumes: YamlConfigNode): { path: string; at: SourceLocation }[] =>
  volumes.entries.flatMap(({ key, text = "", at }) =>
    text.includes("/") && NGINX_FOLDER.test(key) && !NOT_ROUTES.test(key) ? { path: joinPath(".", text), at } : [],
  );

/** Lists the files that a Dockerfile copies into nginx's configuration. */
function listCopiedNginxFiles(context: string, dockerfile: string, folder: ComposeFolder): string[] {
  const text = ignoreUnparsable(() => folder.peek?.(dockerfile)) ?? "";
  return [...text.matchAll(/^(?:COPY|ADD) +(?:--(?!from)\S+ +)*([\w./-]+) +(\S+)/gm)]
    .filter(([, , target]) => NGINX_FOLDER.test(target!) && !NOT_ROUTES.test(target!))
    .map(([, source]) => joinPath(context, source!))
    .flatMap((path) => [path, ...["", "/conf.d", "/includes"].flatMap((inner) => folder.list(path + inner))])
    .filter((file) => !NOT_ROUTES.test(getFileName(file)) && !/\.sh$|Dockerfile/.test(file));
}

/** Lists the config files of each service: its bind mounts and `configs`, and those beside or in its Dockerfile. */
export function listMountedConfigs(
  { services, documents }: ComposeApplication,
  folder: ComposeFolder,
): Map<string, ImportedTextFile[]> {
  const configs = new Map(
    documents
      .flatMap((document) => document.get("configs").entries)
      .map((config) => [config.key, joinPath(getFolder(config.at.file), config.get("file").text ?? "-")]),
  );
  const listPaths = (service: YamlConfigNode): string[] => {
    const [context, dockerfile = "Dockerfile"] = ["context", "dockerfile"].map((key) => service.get("build", key).text);
    const mounts = service
      .get("volumes")
      .entries.flatMap(({ key, text = "" }) => (text.includes("/") ? { path: joinPath(".", text), target: key } : []));
    const named = service.get("configs").items.flatMap((item) => {
      const path = configs.get(item.text ?? item.get("source").text ?? "");
      return path ? { path, target: item.get("target").text ?? "" } : [];
    });
    // The project's own folder holds the files of all services.
    const folders = [
      ...mounts.map(({ path }) => path),
      ...(context ? [getFolder(joinPath(context, dockerfile))] : []),
    ].filter((path) => path !== getFolder(service.at.file));
    const listIn = (path: string) =>
      [...folder.list(path), ...folder.list(`${path}/conf.d`)].filter((file) => DAEMON_FILE.test(file));
    const found = unique([
      ...[...mounts, ...named].flatMap(({ path, target }) =>
        CONFIG_FILE.test(path) || CONFIG_FILE.test(target) ? path : [],
      ),
      ...folders.flatMap(listIn),
      ...(context ? listCopiedNginxFiles(context, joinPath(context, dockerfile), folder) : []),
      // A folder that has no file with the usual ending may be `sites-enabled`.
      ...listNginxMounts(service.get("volumes")).flatMap(({ path }) =>
        listIn(path)[0] || path === getFolder(service.at.file)
          ? []
          : [path, ...folder.list(path).filter((file) => !NOT_ROUTES.test(getFileName(file)))],
      ),
    ]);
    // A stack file names a finished image, which is usually built from the folder of the service's name.
    return found[0] || context ? found : listIn(joinPath(getFolder(service.at.file), service.key));
  };
  return new Map(
    services.map((service) => [
      service.key,
      listPaths(service)
        .slice(0, MAX_MOUNTED_FILES)
        .flatMap((path) => ignoreUnparsable(() => folder.open(path)) ?? []),
    ]),
  );
}

/**
 * Lists the config files in a project's folder for a daemon that one of its containers runs. They would describe that
 * daemon a second time. Those of a named environment may be for other machines, and stay.
 */
export function listUnmountedConfigs(
  paths: readonly string[],
  applications: readonly ComposeApplication[],
  folder: ComposeFolder,
): { file: string; reason: string }[] {
  const names = new Map(
    [...groupBy(applications, ({ sources }) => getFolder(sources[0]!.file))].map(([path, group]) => [
      path,
      group
        .flatMap(({ services }) => services.map((one) => `${one.key} ${one.get("image").text}`.toLowerCase()))
        .join(),
    ]),
  );
  return paths.flatMap((file) => {
    const home =
      DAEMON_FILE.test(file) || file.endsWith(".properties")
        ? listOuterFolders(file).find((path) => names.has(path))
        : undefined;
    const source = home && ignoreUnparsable(() => folder.open(file));
    const daemon = source && findDaemonImporter(source)?.name;
    if (!daemon || !names.get(home)!.includes(daemon.toLowerCase().split(" ").at(-1)!)) return [];
    const inner = getFolder(file)
      .split("/")
      .slice(home === "." ? 0 : home.split("/").length);
    const reason = `${daemon} runs in a container that does not mount it; pass the file to check it`;
    return inferEnvironment(inner, getFileName(file)) ? [] : [{ file, reason }];
  });
}

/** What the config files of a service's containers say. */
export interface MountedConfig {
  readonly calls: readonly CalledAddress[];
  /** The services that the daemons' importers make of them. */
  readonly daemons: readonly ImportedService[];
}

/** Reads a service's config files. Many are templates that an entrypoint fills in, so one that is invalid is passed over. */
export function readMountedConfigs(sources: readonly ImportedTextFile[]): MountedConfig {
  const parts = groupByKey(
    sources.filter((source) => !isKafkaSample(source)),
    findDaemonImporter,
  ).map((group): MountedConfig => {
    const importer = findDaemonImporter(group[0]);
    if (importer === nginxImporter)
      return {
        calls: ignoreUnparsable(() => listNginxTargets(group)) ?? group.flatMap(listPossibleAddresses),
        daemons: [],
      };
    if (!importer) return { calls: group.flatMap(listPossibleAddresses), daemons: [] };
    const daemons = ignoreUnparsable(() => importer.parse(group, new ImportDiagnostics())) ?? [];
    const basis: EvidenceBasis = importer === haproxyImporter ? { kind: "route", via: "proxy" } : { kind: "member" };
    const origin = importer === haproxyImporter ? "backend" : importer.name;
    const calls = daemons.flatMap(({ name, stub, hosts = [], at }) =>
      stub
        ? hosts
            .filter((host) => !isLoopbackOrWildcardHost(host))
            .map((host) => ({
              host,
              at,
              basis,
              origin,
              isUncertain: true,
              backend: importer === haproxyImporter ? name : undefined,
            }))
        : [],
    );
    return { calls, daemons };
  });
  return { calls: parts.flatMap(({ calls }) => calls), daemons: parts.flatMap(({ daemons }) => daemons) };
}

const listPossibleAddresses = ({ file, text }: ImportedTextFile): CalledAddress[] =>
  findAddressesInFile({ key: getFileName(file), text, at: { file, line: 1 } }).map((call) => ({
    ...call,
    isUncertain: true,
  }));

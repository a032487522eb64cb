import type { ImportedTextFile, SourceLocation } from "../../../input/configFiles/configFileText.js";
import { flattenAndDropFalsy, formatCountWithNoun } from "../../../input/format/wordingHelpers.js";
import { groupBy } from "../../../kernel/collections.js";
import { memoize } from "../../../kernel/memoize.js";
import { findStoreKind } from "../../catalog/storeKinds.js";
import { toWords } from "../../catalog/words.js";
import type { ImportDiagnostics } from "../../model/configValueReader.js";
import { type ConfigFinding, createAssumedValue, type ImportedService } from "../../model/importedService.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";
import { withoutBeforeAfterSpec } from "../../model/listHelpers.js";
import { findTopFolder, getFileName, getFolder, getRelativePath, joinPath } from "../../model/paths.js";
import { RULES } from "../../model/rules.js";
import { createFinding } from "../../rules/findings.js";
import { connectComposeGroups } from "./connections.js";
import {
  type ComposeContainer,
  type ComposeDeployment,
  definesContainers,
  parseComposeDeployment,
  type RenderedComposeFile,
} from "./containers.js";
import { findSwarmPlacementConstraint, hasContainerRestartPolicy } from "./findings.js";
import { composeGroupToService, HOST_FAILURES } from "./groupToService.js";
import { loadComposeApplication } from "./loadApplication.js";
import { readMountedConfigs } from "./mountedConfigs.js";
import { buildComposePlatformFields } from "./platforms.js";
import { type ComposeReplicaGroup, groupComposeReplicas } from "./replicaGroups.js";
import { placeOnSwarm } from "./swarmPool.js";

/** Matches a top-level `services:` mapping. In a CI file, `services` is a list. */
const SERVICES = /^["']?services["']? *:(?![ \t]*\n\s*-)|^\s{0,200}\{[\s\S]{0,5000}?"services" *: *\{/m;
const SERVICE_KEY = /(^[ \t]+|[{,] ?)"?(image|build|extends|deploy|restart|ports|environment|volumes)"? *:|: !reset\b/m;
const FILE_NAME = /compose[^/\\]*\.ya?ml$/;
/** Matches an `include:` that begins with a Compose file. A CI file includes templates. */
const INCLUDE = /^include *:[\s[-]{1,200}(path *:[\s[-]{1,200})?["']?[\w./-]{0,200}compose[\w.-]{0,100}\.ya?ml/m;

export const composeImporter: ConfigFileImporter = {
  name: "Compose",
  files: "`compose.yml` and its overrides, Swarm stack files, `docker compose config`",
  extracts: "replicas, restart policies, dependencies, published ports, placement, volumes",
  recognizes: ({ file, text }) =>
    (FILE_NAME.test(file)
      ? SERVICE_KEY.test(text) || /^(include|services) *:/m.test(text)
      : (/^["']?services|"services"/m.test(text) && SERVICES.test(text) && SERVICE_KEY.test(text)) ||
        (INCLUDE.test(text) && !/^stages *:/m.test(text))) &&
    !/^apiVersion:|^[ \t]*\{\s*"(apiVersion|kind)"/m.test(text),
  parse: parseServices,
};

export const DOCKER_HOST = "Docker host";

/** Imports each project of a repository on its own, and named files as one. All share one host or swarm. */
function parseServices(sources: readonly ImportedTextFile[], notes: ImportDiagnostics): ImportedService[] {
  const named = sources.filter((source) => !("application" in source));
  const open = (path: string) => named.find(({ file }) => joinPath(".", file) === path);
  const rendered = sources.filter((source): source is RenderedComposeFile => "application" in source);
  for (const { file, application } of rendered)
    if (application.services[0] && !definesContainers(application))
      notes.problems.push({
        file,
        path: "",
        message: "has no service with an image, and hasim did not find a file that it overrides",
      });
  const projects = flattenAndDropFalsy<
    Pick<RenderedComposeFile, "file" | "application"> & Partial<RenderedComposeFile>
  >(
    named[0] && {
      file: named[0].file,
      application: loadComposeApplication(named, new Map(), { open, list: () => [] }, notes),
    },
    rendered.filter(({ application }) => definesContainers(application)),
  ).map(({ file, application, mounted }) => {
    const deployment = parseComposeDeployment(application, mounted, notes);
    return { file, deployment, groups: groupComposeReplicas(deployment.containers) };
  });
  const namesakes = groupBy(
    projects.flatMap(({ groups }) => groups),
    ({ name }) => name,
  );
  const files = projects.map(({ file }) => file);
  const services = projects.flatMap(({ file, deployment, groups }) =>
    buildServices(deployment, groups, ({ name }) =>
      namesakes.get(name)!.length > 1 ? `${nameProject(file, files)}-${name}` : name,
    ),
  );
  const listContainers = (isSwarm: boolean) =>
    projects.flatMap(({ deployment }) => (deployment.isSwarm === isSwarm ? deployment.containers : []));
  for (const isSwarm of [false, true]) noteUnmodeledItems(listContainers(isSwarm), isSwarm, notes);
  const guests = listContainers(false);
  return flattenAndDropFalsy<ImportedService>(
    guests[0] && buildHostService(guests[0].at, guests.length),
    placeOnSwarm(services, listContainers(true)),
  );
}

/** Names a project by its short name or, if another has that too, by what tells their paths apart. */
function nameProject(file: string, all: readonly string[]): string {
  const namesakes = all.filter((other) => getShortName(other) === getShortName(file)).sort();
  const path = namesakes.length > 1 ? getRelativePath(findTopFolder(namesakes), file) : "";
  return toWords(path.replace(/(?:docker-)?(?:compose|stack)\b|\.ya?ml$/g, "")) || getShortName(file);
}

/** Names a project after its file or, if that has a usual name, after its folder. */
const getShortName = (file: string): string =>
  getFileName(file)
    .replace(/(docker-)?(compose|stack).*|\.ya?ml$/, "")
    .replace(/[-_.]$/, "") || getFileName(getFolder(file)).replace(/^\.$/, "main");

function buildServices(
  deployment: ComposeDeployment,
  groups: readonly ComposeReplicaGroup[],
  getOwnName: (group: ComposeReplicaGroup) => string,
): ImportedService[] {
  const { isSwarm } = deployment;
  const readConfigs = memoize(({ members }: ComposeReplicaGroup) =>
    readMountedConfigs([...new Set(members.flatMap(({ configFiles }) => configFiles))]),
  );
  const sentinels = groups.find(({ role }) => role === "sentinels");
  const caches = groups
    .filter(
      ({ name, members }) => members[0].software.isCache || findStoreKind(name.replace(/\d+$/, ""))?.name === "Redis",
    )
    .filter(({ role }) => role !== "sentinels");
  const monitored = sentinels && (caches.find(({ role }) => role === "standbys") ?? caches[0]);
  // A client that asks the sentinels for the master needs the master.
  const getName = (group: ComposeReplicaGroup) =>
    getOwnName(monitored && group.role === "sentinels" ? monitored : group);
  const connections = connectComposeGroups(deployment, groups, getName, (group) => readConfigs(group).calls);
  const services = groups.map((group): ImportedService => {
    const watchers = group === monitored && group.role === "standbys" ? sentinels : undefined;
    const { daemons } = readConfigs(group);
    const platform = buildComposePlatformFields(group, watchers, watchers ? readConfigs(watchers).daemons : daemons);
    const service = composeGroupToService({ ...group, name: getOwnName(group) }, isSwarm, platform);
    const { dependsOn, ...others } = connections.get(group)!;
    const isPart = group.role === "sentinels" && groups.some(({ role }) => role !== "sentinels");
    return {
      ...service,
      ...(isPart ? { stub: { formats: [], isUnmodeled: true }, auxiliaryRole: "failoverManager" } : others),
      dependsOn: flattenAndDropFalsy(
        dependsOn,
        !isSwarm && {
          name: DOCKER_HOST,
          kind: "host",
          at: service.at,
          basis: { kind: "runsOn" } as const,
          origin: "runs on the Docker host",
        },
      ),
      findings: [...service.findings!, ...listConfigFindings(daemons)],
    };
  });
  if (monitored?.role !== "standbys") return services;
  // The sentinels are part of the model of the service that they watch.
  const [watcher, watched] = [sentinels!, monitored].map((group) => services[groups.indexOf(group)]!);
  return services
    .filter((service) => service !== watcher)
    .map((one) =>
      one === watched
        ? { ...one, findings: [...one.findings!, ...watcher!.findings!.map(withoutBeforeAfterSpec)] }
        : one,
    );
}

const listConfigFindings = (daemons: readonly ImportedService[]): ConfigFinding[] => {
  // The Compose file decides how many containers there are, and where they run.
  const all = daemons.flatMap(({ findings = [] }) => findings).filter(({ code }) => !RULES[code].isAboutTopology);
  return [...groupBy(all, ({ text }) => text).values()].map(([first]) => withoutBeforeAfterSpec(first));
};

function noteUnmodeledItems(containers: readonly ComposeContainer[], isSwarm: boolean, notes: ImportDiagnostics): void {
  const envFiles = containers.flatMap(({ missingEnvFiles }) => missingEnvFiles);
  for (const [path = "", [{ at }]] of groupBy(envFiles, ({ text }) => text))
    notes.omit(
      at,
      `The variables in ${getFileName(path)}, which is not among the files, and the services that only they name.`,
    );
  const check = containers.map(({ get }) => get("healthcheck")).find(({ exists }) => exists);
  const remark =
    isSwarm || containers.some(({ software }) => software.name.endsWith("autoheal"))
      ? ""
      : " Outside a swarm, Docker does not restart unhealthy containers.";
  if (check) notes.omit(check.at, `Hung processes, and the healthcheck that detects them.${remark}`);
  if (isSwarm && containers.length > 1)
    notes.omit(
      containers[0]!.at,
      "The swarm's managers, constraints on a node's role or labels, and differences between restart delays of under a minute.",
    );
  const pins = containers.flatMap(
    (one) => findSwarmPlacementConstraint(one, /node\.(hostname|id|labels\S*)\s*==/) ?? [],
  );
  const shared = [...groupBy(pins, ({ text }) => text).values()].find(({ length }) => length > 1);
  if (shared)
    notes.omit(
      shared[0].at,
      "Several services pinned on the same node. Its outages may be counted once per service, which overstates the downtime.",
    );
  const manual = containers.find((container) => !hasContainerRestartPolicy(container, isSwarm));
  if (manual)
    notes.omit(manual.at, "The time until an operator starts containers without a restart policy after a reboot.");
}

const buildHostService = (at: SourceLocation, count: number): ImportedService => ({
  name: DOCKER_HOST,
  at,
  summary: `Docker host for ${formatCountWithNoun(count, "Compose service")}`,
  design: "standbysFollow",
  fields: { nodes: createAssumedValue(1, "a single host, because the file has no swarm settings"), ...HOST_FAILURES },
  findings: [
    createFinding("one-host", {
      at,
      text: "All containers, including replicas, run on one host. If that host fails, they all go down.",
      change: "Add a standby host to fail over to.",
      effect: { metric: "downtime", fixed: { fields: { nodes: 2 } } },
    }),
  ],
});
